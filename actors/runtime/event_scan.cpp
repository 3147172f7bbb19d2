#include "actors/runtime/event_scan.hpp"

#include "actors/entity/row_key.hpp"
#include "actors/runtime/index_rows_port.hpp"
#include "base/check.hpp"

namespace resalehub {

scan make_event_scan(const event_range& range) {
  scan request;
  request.index = range.index;
  request.from = row_key::ascending(range.after + 1);
  // Each row has at most `events_per_row_max` events, so no row of the range has a greater key.
  request.to = row_key::ascending(range.after + range.limit + events_per_row_max);
  request.limit = static_cast<std::uint32_t>(range.limit);
  request.slot = range.slot;
  return request;
}

std::vector<feed_event> events_in_rows(const event_range& range,
                                       const std::vector<listed_row>& rows) {
  std::vector<feed_event> events;
  for (const auto& row : rows) read_event_row(row.value, range.after, events);
  if (events.size() > range.limit) events.resize(range.limit);
  return events;
}

void account_events_port::perform(const std::string&, const std::string& request,
                                  steady_instant deadline, callback done) {
  account_events_request wanted{};
  check(unpack(request, wanted), "a rule's request for events can be read");
  event_range range{.index = account_events_index(wanted.account),
                    .slot = wanted.account.slot,
                    .after = wanted.after,
                    .limit = wanted.limit};
  auto rows = make_event_scan(range);
  rows.deadline = deadline;
  rows.sink = make_port_scan_sink(
      [range](const auto& found) { return packed(events_in_rows(range, found)); }, std::move(done));
  entities_.list(std::move(rows));
}

}  // namespace resalehub
