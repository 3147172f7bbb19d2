#pragma once
/// Writes to the log when the replicas of a dead or full node are being rebuilt on other nodes, or
/// no node can take them. Each line appears once for a failure, on the node that runs the cluster.
/// Only its controller actor calls this. `health_watch` logs the end, on every node.

#include <map>
#include <set>
#include <utility>

#include "cluster/placement/controller.hpp"

namespace resalehub {

class replacement_log {
 public:
  /// Call this in every round of placement.
  void update(const controller::view& record, const placement::cluster_view& cluster);

 private:
  /// For each failed node, the pairs of `is_dead` and `has_spare` that were logged.
  std::map<node_number, std::set<std::pair<bool, bool>>> logged_;
};

}  // namespace resalehub
