#include "actors/ports/event_rows.hpp"

#include <algorithm>

#include "actors/entity/row_key.hpp"

namespace resalehub {

std::string account_events_index(const user_id& account) { return "events/" + to_text(account); }

std::vector<store_row> make_event_rows(std::string_view index, std::span<const feed_event> events) {
  std::vector<store_row> rows;
  while (!events.empty()) {
    const auto part = events.first(std::min(events.size(), events_per_row_max));
    events = events.subspan(part.size());
    std::string value;
    packing::put_array_size(value, part.size());
    for (const auto& event : part) pack(value, event);
    rows.push_back({.index = std::string{index},
                    .key = row_key::ascending(part.back().seq),
                    .value = std::move(value)});
  }
  return rows;
}

void read_event_row(std::string_view value, std::uint64_t after, std::vector<feed_event>& events) {
  auto stored =
      unpack_trusted<std::vector<feed_event>>(value, "a row of public events can be read");
  for (auto& event : stored)
    if (event.seq > after) events.push_back(std::move(event));
}

store_row make_barrier_row(const feed_barrier& barrier) {
  return {.index = std::string{feed_barriers_index},
          .key = row_key::ascending(barrier.after) + packed(barrier.awaited),
          .value = packed(barrier)};
}

feed_barrier read_barrier_row(std::string_view value) {
  return unpack_trusted<feed_barrier>(value, "a barrier of a feed can be read");
}

call_port read_account_events(const account_events_request& request, std::string tag) {
  return {.port = std::string{events_port},
          .key = {},
          .request = packed(request),
          .tag = std::move(tag)};
}

}  // namespace resalehub
