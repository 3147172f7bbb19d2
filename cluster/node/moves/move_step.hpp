#pragma once
/// The parts that both sides of a split or merge share (docs/internals/cluster.md): the steps that
/// the source's slot_sender sends to the target's slot_receiver, and the scan of a partition's
/// rows.

#include <string>

#include "actors/entity/index_rule.hpp"
#include "actors/ports/event_rows.hpp"
#include "actors/runtime/host/delivery_marks.hpp"
#include "actors/runtime/host/slot_ownership.hpp"
#include "actors/runtime/totals/filled_ranges.hpp"

namespace resalehub {

enum class move_action {
  begin,   ///< the target erases the rows of an earlier attempt
  write,   ///< the target stores `rows`, unless it is short of disk space
  flush,   ///< the target stores `rows` in any case, because requests wait
  adopt,   ///< the source has released `slots`, and the target starts to serve them
  report,  ///< an operator asks the source for the bytes that it has copied, as a packed number
};
BOOST_DESCRIBE_ENUM(move_action, begin, write, flush, adopt, report)

/// The body of a request with `request_mode::move`.
struct move_step {
  move_action action = move_action::report;
  move_fence fence = {};
  std::string rows = {};  ///< an uncompressed write_list with keys of the target
  slot_range slots = {};
  std::vector<feed_mark> earlier_events = {};  ///< of the adopted entities
  filled_ranges filled = {};                   ///< those of them that are in the totals
  since_format<9, delivery_marks> marks = {};  ///< of the source, if it has any
};
RESALEHUB_DESCRIBE(move_step, action, fence, rows, slots, earlier_events, filled, marks)

/// The position of a scan over all column families of a partition.
struct partition_cursor {
  int family_number = 0;
  std::string key;

  bool is_at_end() const { return family_number == family_count; }
};

struct scanned_writes {
  write_list rows;
  partition_cursor next;
};

struct counted_rows {
  std::uint64_t bytes = 0;
  partition_cursor next = {};
};

/// Reads about `bytes` of the source's rows, and returns the target's copies of those that move.
scanned_writes read_copies(const state_store& store, index_rule_lookup rules, const slot_move& move,
                           partition_cursor from, std::size_t bytes);
/// Reads about `bytes` of rows, and returns erasures of those whose slots are not `owned`.
scanned_writes read_foreign_rows(const state_store& store, index_rule_lookup rules,
                                 keys::partition_number partition, slot_range owned,
                                 partition_cursor from, std::size_t bytes);
/// Reads about `bytes` of rows, and adds up those that belong to a slot. Others, like the feed,
/// stay in their partition.
counted_rows count_movable_rows(const state_store& store, index_rule_lookup rules,
                                keys::partition_number partition, partition_cursor from,
                                std::size_t bytes);
/// Returns the writes of a log entry of the source that the target must repeat.
write_list copy_writes(std::string_view entry, index_rule_lookup rules, const slot_move& move);

}  // namespace resalehub
