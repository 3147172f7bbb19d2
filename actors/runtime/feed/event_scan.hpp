#pragma once
/// Reads public events with scans (actors/ports/event_rows.hpp has the rows). Used by the fan-out,
/// by the gateway and, through a port, by rules. Any thread.

#include "actors/ports/event_rows.hpp"
#include "actors/runtime/request.hpp"

namespace resalehub {

/// The first `limit` events of an index whose `seq` is greater than `after`.
struct event_range {
  std::string index;
  std::optional<slot_number> slot;  ///< any slot of the partition
  std::uint64_t after;
  std::size_t limit;
  std::optional<keys::partition_number> partition = {};  ///< instead of `slot`, for a feed
};
event_range feed_range(keys::partition_number partition, std::uint64_t after, std::size_t limit);

/// Returns the scan for a range, without deadline and sink.
scan make_event_scan(const event_range& range);
/// Returns the scan for the first row after `range.after`, however many events were deleted before
/// it. Use it if `make_event_scan` finds no row.
scan make_next_row_scan(const event_range& range);
std::vector<feed_event> events_in_rows(const event_range& range,
                                       const std::vector<listed_row>& rows);

/// Returns the scan of the barriers that concern the events of a feed after `after`.
scan make_barrier_scan(keys::partition_number partition, std::uint64_t after);
std::vector<feed_barrier> barriers_in_rows(const std::vector<listed_row>& rows);

/// Carries out the effect `read_account_events`. The answer skips deleted events.
routed_call scan_account_events;
using account_events_port = routed_port<scan_account_events>;

}  // namespace resalehub
