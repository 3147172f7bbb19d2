#pragma once
/// Moves leaderships between the existing voters: first away from nodes that are leaving or
/// unwell and back to their homes, then to equal numbers of leaders, then to equal load. The
/// last step of `placement::next_actions`, which is its only caller. A pure function.

#include <set>
#include <vector>

#include "cluster/placement/placement.hpp"

namespace resalehub::placement {

/// Returns at most `actions_max` transfers of leaderships. Skips the partitions in `busy`, which
/// get another action in this round. Also skips partitions with learners, unless a leaving node
/// leads them.
std::vector<action> balance_leaderships(const cluster_view& view,
                                        const std::set<partition_number>& busy,
                                        std::size_t actions_max);

}  // namespace resalehub::placement
