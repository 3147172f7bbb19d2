#pragma once
/// What the admin API needs from a node besides its entities:
/// `gateway/api/operations/cluster_admin.cpp` calls it, node_actors implements it. The functions
/// may be called from any thread and do not wait.

#include <functional>
#include <memory>
#include <vector>

#include "cluster/network/node_messages.hpp"
#include "cluster/node/cluster_view.hpp"
#include "cluster/node/health/diagnosis.hpp"

namespace resalehub {

struct own_replica {
  stored_membership stored;  ///< has no members if the node lacks a replica
  std::uint64_t applied = 0;
};

/// The cluster as one node sees it now.
struct cluster_status {
  node_number self = 0;
  std::vector<node_number> leaders;     ///< the leader of each partition; 0 if it is unknown
  std::vector<node_number> connected;   ///< other nodes with a connection to this one
  std::vector<std::string> homes = {};  ///< the home of each partition; may be empty
  format_reports formats = {};          ///< of this node and connected ones, while the gate is shut
  std::vector<node_load> loads = {};    ///< of this node and connected ones
  roster known = {};
  std::vector<own_replica> replicas = {};  ///< for each partition
};

class cluster_admin {
 public:
  virtual ~cluster_admin() = default;
  /// Receives the cluster's status. It is called once, on an actor's thread, unless the node stops
  /// first.
  using cluster_status_callback = std::function<void(cluster_status)>;
  virtual void request_cluster_status(cluster_status_callback callback) = 0;

  virtual std::shared_ptr<const local_cluster_view> local_view() const = 0;
  virtual std::shared_ptr<const cluster_health> health() const = 0;
  /// The fault is lost if the node is not connected.
  virtual void inject_fault(node_number into, node_fault fault) = 0;
  /// Sends a command to the node that leads the command's partition. It may be ignored, see
  /// replica_command.
  virtual void send_replica_command(node_number leader, replica_command command) = 0;
  /// Starts to open the format gate without waiting for the delay (format_gate.hpp).
  virtual void open_format_gate() = 0;
  /// Has this node remove erased data from its files (node_purge.hpp).
  virtual void request_purge() = 0;
  virtual bool is_purge_pending() const = 0;
};

}  // namespace resalehub
