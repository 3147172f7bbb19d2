#pragma once
/// `resalehub up`: runs a cluster of several processes on this machine, for trying it out and for
/// tests. It starts the nodes, waits until they are ready, reports those that end, and stops all of
/// them when it is stopped. Runs on the main thread.

#include <cstdint>
#include <string>

#include "app/stop_signals.hpp"
#include "base/ports.hpp"
#include "cluster/network/reloadable_tls_context.hpp"

namespace resalehub {

struct up_options {
  std::string folder;             ///< the cluster's folder; see local_cluster.hpp
  std::string config_file;        ///< TOML file with options for all nodes; may be empty
  std::string token;              ///< the option admin.token; if empty, no token is sent
  tls_files tls;                  ///< for admin listeners that demand a client certificate
  std::int64_t nodes = 3;         ///< number of nodes of a new cluster
  std::int64_t http_base = 8081;  ///< public port of the first node of a new cluster
  bool add = false;               ///< add one node to a running cluster and start only that node
  bool json = false;              ///< print the nodes as JSON
};

struct up_ports {
  clock_port& clock;
  entropy_port& entropy;
  stop_signals& signals;
  char** environment;  ///< this process's environment variables, passed on to the nodes
};

/// Runs until all nodes have ended. Returns the exit code.
int run_up(const up_options& options, const up_ports& ports);

/// Called by a node, on any thread. Returns false unless `up_pid` is the parent of this process.
bool ask_up_for_node(std::int64_t up_pid);

}  // namespace resalehub
