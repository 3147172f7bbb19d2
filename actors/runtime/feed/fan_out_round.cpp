#include "actors/runtime/feed/fan_out_round.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "actors/entity/row_key.hpp"

namespace resalehub {
namespace {

/// The commands of a round share the queues of other partitions with the requests of clients.
constexpr std::size_t round_accounts_max = 1024;

}  // namespace

fan_out_round::fan_out_round(entity_router& entities, keys::partition_number partition,
                             std::uint64_t after, std::uint64_t last)
    : entities_(entities),
      partition_(partition),
      range_(feed_range(partition, after, std::min<std::size_t>(last - after, round_events_max))),
      until_(after) {}

void fan_out_round::read(std::vector<feed_mark> awaited, steady_instant deadline) {
  awaited_ = std::move(awaited);
  scan request;
  if (awaited_.empty()) {
    request = make_event_scan(range_);
  } else {
    request.index = fanned_out_index;
    request.partition = awaited_.back().partition;
  }
  request.deadline = read_deadline_ = deadline;
  request.sink = shared_from_this();
  ++outstanding_;
  entities_.list(std::move(request));
}

void fan_out_round::deliver_scan(scan_response response) {
  const auto& rows = response.outcome;
  if (rows && awaited_.empty()) stored_ = events_in_rows(range_, *rows);
  else if (rows && row_key::leading_number(rows->at(0).value) >= awaited_.back().seq)
    read({awaited_.begin(), awaited_.end() - 1}, read_deadline_);
  --outstanding_;
}

void fan_out_round::send(std::span<feed_event> events, const event_filter& is_wanted,
                         steady_instant deadline) {
  std::map<user_id, std::vector<feed_event>> by_account;
  for (auto& event : events.first(std::min(events.size(), range_.limit))) {
    if (by_account.size() >= round_accounts_max) break;
    for (const auto& account : std::exchange(event.accounts, {}))
      if (is_wanted(account, event.seq)) by_account[account].push_back(event);
    until_ = event.seq;
  }
  for (const auto& [account, own] : by_account) {
    auto& made = commands_.emplace_back();
    made.account = account;
    made.first_entity = own.front().entity;
    made.first_at = own.front().at;
    made.first_seq = own.front().seq;
    made.last_seq = own.back().seq;
  }
  has_sent_ = true;
  outstanding_ += commands_.size();
  std::uint64_t ticket = 0;
  for (auto& [account, own] : by_account)
    entities_.send(
        {.to = event_log_of(account),
         .by = runtime_caller,
         .body = pack_command(append_events{.partition = partition_, .events = std::move(own)}),
         .deadline = deadline,
         .ticket = ticket++,
         .sink = shared_from_this()});
}

void fan_out_round::deliver(std::vector<response_envelope> batch) {
  for (const auto& [ticket, outcome] : batch) commands_[ticket].is_accepted = outcome.ok();
  outstanding_ -= batch.size();
}

bool fan_out_round::is_full() const {
  return commands_.size() >= round_accounts_max || until_ == range_.after + round_events_max;
}

}  // namespace resalehub
