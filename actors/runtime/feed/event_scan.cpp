#include "actors/runtime/feed/event_scan.hpp"

#include "actors/entity/row_key.hpp"
#include "actors/runtime/ports/index_rows_port.hpp"

namespace resalehub {

event_range feed_range(keys::partition_number partition, std::uint64_t after, std::size_t limit) {
  return {.index = std::string{feed_index},
          .slot = {},
          .after = after,
          .limit = limit,
          .partition = partition};
}

scan make_event_scan(const event_range& range) {
  scan request;
  request.index = range.index;
  request.from = row_key::ascending(range.after + 1);
  // Each row has at most `events_per_row_max` events, so no row of the range has a greater key.
  request.to = row_key::ascending(range.after + range.limit + events_per_row_max);
  request.limit = static_cast<std::uint32_t>(range.limit);
  request.slot = range.slot;
  request.partition = range.partition;
  return request;
}

scan make_next_row_scan(const event_range& range) {
  auto request = make_event_scan(range);
  request.to.clear();
  request.limit = 1;
  return request;
}

std::vector<feed_event> events_in_rows(const event_range& range,
                                       const std::vector<listed_row>& rows) {
  std::vector<feed_event> events;
  for (const auto& row : rows) read_event_row(row.value, range.after, events);
  if (events.size() > range.limit) events.resize(range.limit);
  return events;
}

scan make_barrier_scan(keys::partition_number partition, std::uint64_t after) {
  scan request;
  request.index = feed_barriers_index;
  request.from = row_key::ascending(after);
  request.limit = UINT32_MAX;  // a split or merge adds only a few
  request.partition = partition;
  return request;
}

std::vector<feed_barrier> barriers_in_rows(const std::vector<listed_row>& rows) {
  std::vector<feed_barrier> barriers;
  for (const auto& row : rows) barriers.push_back(read_barrier_row(row.value));
  return barriers;
}

void scan_account_events(entity_router& entities, const std::string& request,
                         steady_instant deadline, external_port::callback done) {
  auto wanted =
      unpack_trusted<account_events_request>(request, "a rule's request for events can be read");
  event_range range{.index = account_events_index(wanted.account),
                    .slot = wanted.account.slot,
                    .after = wanted.after,
                    .limit = wanted.limit};
  const auto read = [&entities, range, deadline](scan rows, external_port::callback then) {
    rows.deadline = deadline;
    rows.sink = make_port_scan_sink(
        [range](const auto& found) { return packed(events_in_rows(range, found)); },
        std::move(then));
    entities.list(std::move(rows));
  };
  read(make_event_scan(range), [read, range, done = std::move(done)](result<std::string> events) {
    if (events && *events == packed(std::vector<feed_event>{}))
      read(make_next_row_scan(range), done);
    else done(std::move(events));
  });
}

}  // namespace resalehub
