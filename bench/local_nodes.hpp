#pragma once
/// A cluster of server processes on this machine, started with `resalehub up`. Benchmarks can kill
/// and restart single nodes. One thread.

#include <deque>
#include <string>
#include <vector>

#include "bench/harness.hpp"

namespace resalehub::bench {

struct local_process {
  std::string name;  ///< "n1"
  pid_t id = 0;
  endpoint http, admin;
  std::vector<std::string> command;  ///< starts this node again
};

class local_nodes {
 public:
  /// Starts the nodes with their data below `place`, and waits until all partitions are replicated
  /// and balanced.
  local_nodes(const settings& all, const std::filesystem::path& place, std::size_t count);
  local_nodes(const local_nodes&) = delete;
  local_nodes& operator=(const local_nodes&) = delete;
  /// Stops the nodes without a handover. A killed node would not write the compiler's profile.
  ~local_nodes();

  const std::vector<local_process>& nodes() const { return nodes_; }
  /// The admin listener of the first node.
  const endpoint& admin() const { return nodes_.front().admin; }
  /// The public HTTP endpoints.
  std::vector<endpoint> endpoints() const;
  std::vector<endpoint> endpoints_without(std::size_t which) const;

  /// Sends SIGKILL and does not wait.
  void kill(std::size_t which);
  /// Waits for the end of the killed process and starts a new one. Does not wait until it is ready.
  void start(std::size_t which, const std::vector<std::string>& more_flags = {});
  bool ready(std::size_t which) const;
  void wait_until_ready(std::size_t which) const;
  /// Adds a node and waits until it is ready.
  void add();

  /// Returns whether no split or merge is due, and the nodes have similar numbers of replicas and
  /// of leaderships. Small numbers may differ by 1; from a mean of 10 on, by 2 or a tenth of the
  /// mean.
  bool balanced() const;
  void wait_until_balanced() const;
  double used_s() const;  ///< processor time of all nodes
  /// The response of the node's admin server. Empty if it does not answer.
  std::string admin_response(std::size_t which, const std::string& path) const;
  std::uint64_t log_bytes(std::size_t which) const;  ///< size of the log on the disk

 private:
  std::vector<std::string> up_command(std::vector<std::string> words) const;
  void read_nodes_from(child_process& up, const std::filesystem::path& printed);

  std::filesystem::path program_, folder_, config_;
  std::vector<local_process> nodes_;
  std::deque<child_process> processes_;
};

/// The usage of all nodes together, and of this process.
usage usage_of(const local_nodes& nodes);
void wait_until_quiet(const local_nodes& nodes);

}  // namespace resalehub::bench
