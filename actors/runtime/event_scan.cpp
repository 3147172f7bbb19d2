#include "actors/runtime/event_scan.hpp"

#include "actors/entity/row_key.hpp"
#include "base/check.hpp"

namespace resalehub {
namespace {

class account_events_sink final : public scan_sink {
 public:
  account_events_sink(event_range range, external_port::callback done)
      : range_(std::move(range)), done_(std::move(done)) {}
  void deliver_scan(scan_response response) override {
    if (response.outcome) done_(packed(events_in_rows(range_, *response.outcome)));
    else done_(std::move(response.outcome).problem());
  }

 private:
  event_range range_;
  external_port::callback done_;
};

}  // namespace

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
  rows.sink = std::make_shared<account_events_sink>(std::move(range), std::move(done));
  entities_.list(std::move(rows));
}

}  // namespace resalehub
