#pragma once
/// Lists rows of several partitions from this node's state store, merged in key order. It runs on a
/// thread of the state_reader, for node_context::list_local_rows. The newest commits may be missing
/// in the rows: a commit appears after at most a heartbeat and a round of the applier.

#include <atomic>
#include <vector>

#include "cluster/network/node_messages.hpp"

namespace resalehub {

/// Returns the first `limit` rows of all partitions together, or `shard_unavailable` if one of them
/// is not up to date here, as `readable` says for each partition.
result<std::vector<listed_row>> merge_partition_rows(
    const state_store& store, const remote_scan& request,
    const std::vector<std::atomic<bool>>& readable);

}  // namespace resalehub
