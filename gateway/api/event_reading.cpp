#include "gateway/api/event_reading.hpp"

#include "actors/entity/row_key.hpp"

namespace resalehub {

event_range account_event_range(const user_id& account, std::uint64_t after, std::size_t limit) {
  return {.index = account_events_index(account),
          .slot = account.slot,
          .after = after,
          .limit = limit};
}

task<result<std::vector<feed_event>>> read_events(loop_state& loop, const event_range& range) {
  if (range.limit == 0) co_return std::vector<feed_event>{};
  auto request = make_event_scan(range);
  request.deadline = loop.shared.deadline();
  const auto rows = co_await loop.entities->scan_index(std::move(request));
  if (!rows) co_return rows.problem();
  co_return events_in_rows(range, *rows);
}

task<std::vector<result<std::uint64_t>>> read_feed_ends(loop_state& loop) {
  std::vector<scan> requests;
  for (std::uint16_t partition = 0; partition < loop.shared.ports.partitions.count(); ++partition) {
    auto& last_row = requests.emplace_back(make_event_scan(feed_range(partition, 0, 1)));
    last_row.to = row_key::ascending(UINT64_MAX);
    last_row.descending = true;
    last_row.deadline = loop.shared.deadline();
  }
  const auto responses = co_await loop.entities->scan_all(std::move(requests));
  std::vector<result<std::uint64_t>> ends;
  for (const auto& rows : responses) {
    if (!rows) ends.emplace_back(rows.problem());
    else ends.emplace_back(rows->empty() ? 0 : *row_key::leading_number(rows->front().key));
  }
  co_return ends;
}

}  // namespace resalehub
