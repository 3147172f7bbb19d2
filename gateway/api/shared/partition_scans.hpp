#pragma once
/// Reads an index from the leader of each partition. Unlike a merged scan, that sees every change
/// which was acknowledged before, so a page that reloads after a live message is not out of date.
/// Used on the request's loop.

#include <vector>

#include "gateway/routing/request_context.hpp"

namespace resalehub {

/// Returns one scan for each partition. Those without slots keep their totals, so they count, too.
std::vector<scan> scans_of_all_partitions(const request_context& context, scan wanted);

/// Returns the first `wanted.limit` rows in ascending order: of `wanted.slot`, or else of all
/// partitions of trade. No leader proves its leadership, so a deposed one may answer.
task<result<std::vector<listed_row>>> read_current_rows(loop_state& loop, scan wanted);

/// Counts the slots whose figures and indexes are not filled in yet after an upgrade.
task<result<std::int64_t>> count_unfilled_slots(const request_context& context);
/// Returns true if the indexes of data format 9 have the rows of all entities. That is false during
/// an upgrade and shortly after it, and then stays true.
task<bool> has_newest_indexes(const request_context& context);
/// Returns true if the indexes that this data format has added have the rows of all entities of the
/// slot. It costs one read of the slot's partition.
task<result<bool>> is_slot_filled_in(const request_context& context, slot_number slot,
                                     std::uint32_t format);

}  // namespace resalehub
