#pragma once
/// Writes to the log when the replicas of a dead or full node are being rebuilt on other nodes,
/// when no node can take them, and when they are rebuilt. Each of these lines appears once for a
/// failure, on the node that runs the cluster. Only its controller actor calls this.

#include <map>

#include "cluster/placement/controller.hpp"

namespace resalehub {

class replacement_log {
 public:
  /// Call this in every round of placement.
  void update(const controller::view& record, const placement::cluster_view& cluster);

 private:
  struct logged_lines {
    bool is_rebuilding = false;
    bool lacks_spare = false;
  };

  std::map<node_number, logged_lines> failures_;
};

}  // namespace resalehub
