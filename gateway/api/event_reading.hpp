#pragma once
/// Reads public events for the routes of events, streams and consumers. Call all functions on the
/// request's loop.

#include "actors/feed/event_view.hpp"
#include "actors/runtime/event_scan.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

/// An event for operators and consumers. Its `seq` counts the events of the partition.
struct partition_event {
  event_view event;
  std::uint16_t partition;
};
RESALEHUB_DESCRIBE(partition_event, event, partition)

inline constexpr std::string_view event_example_values = R"({
  "type": "listing.published",
  "entity": {"type": "listing", "id": "lst_VF413HFM8DKN4HV8VW6KXXS31Z5N3", "version": 2}
})";

event_range account_event_range(const user_id& account, std::uint64_t after, std::size_t limit);
task<result<std::vector<feed_event>>> read_events(loop_state& loop, const event_range& range);

/// Returns the `seq` of the last event of each partition, or why it could not be read.
task<std::vector<result<std::uint64_t>>> read_feed_ends(loop_state& loop);

}  // namespace resalehub
