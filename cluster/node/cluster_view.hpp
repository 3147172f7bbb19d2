#pragma once
/// A node's local view of its cluster. It needs no request, so it is available when the cluster
/// cannot answer. The peer router publishes it as a whole; any thread may read a published one.

#include <map>
#include <optional>
#include <string>

#include "cluster/network/membership.hpp"
#include "cluster/network/restore_record.hpp"
#include "storage/market_record.hpp"

namespace resalehub {

struct local_cluster_view {
  std::string cluster;  ///< the id of the cluster
  market_record market;
  steady_instant started_at;              ///< of this node
  std::map<std::string, bool> connected;  ///< for the name of each other node
  std::optional<restore_record> restore;
  std::map<node_number, std::string> names = {};  ///< of all nodes that were not removed

  bool is_unconfirmed() const { return restore && !restore->is_confirmed; }
  bool is_money_paused() const { return restore && restore->is_money_paused(); }
};

}  // namespace resalehub
