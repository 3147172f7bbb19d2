#pragma once
/// Chooses few nodes whose replicas cover the partitions of a search, because each node that is
/// asked has a fixed cost. A pure function, which the request_forwarder calls for each search.

#include <map>
#include <vector>

#include "cluster/network/membership.hpp"
#include "storage/keys.hpp"

namespace resalehub {

using partitions_by_node = std::map<node_number, std::vector<keys::partition_number>>;

/// Takes the replicas of `self`, and then always the node that adds the most partitions. `turn`
/// decides among equal nodes, so that consecutive numbers spread the load. Afterwards, `wanted` has
/// the partitions that no node offers.
partitions_by_node cover_partitions(std::vector<keys::partition_number>& wanted,
                                    const partitions_by_node& offered, node_number self,
                                    std::uint64_t turn);

}  // namespace resalehub
