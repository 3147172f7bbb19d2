#include "actors/runtime/partition_feed.hpp"

#include <algorithm>
#include <atomic>
#include <map>

#include "actors/entity/row_key.hpp"
#include "actors/runtime/event_scan.hpp"
#include "actors/runtime/runtime_metrics.hpp"
#include "base/bug.hpp"

namespace resalehub {
namespace {

constexpr std::size_t round_events_max = 2048;
/// The commands of a round share the queues of other partitions with the requests of clients.
constexpr std::size_t round_accounts_max = 128;

std::string fanned_out_key(keys::partition_number partition) {
  return keys::index_row_key(partition, "feed_fanned_out", "");
}

}  // namespace

feed_positions read_feed_positions(const state_store& store, keys::partition_number partition) {
  const auto prefix = keys::index_row_key(partition, feed_index, "");
  std::vector<feed_event> newest;
  store.scan(
      {family::rows, prefix, keys::prefix_end_key(prefix), state_store::scan_order::descending},
      [&](std::string_view, std::string_view value) {
        read_event_row(value, 0, newest);
        return false;
      });
  if (newest.empty()) return {};
  const auto fanned_out = store.get(family::rows, fanned_out_key(partition));
  return {.last = newest.back().position,
          .fanned_out = row_key::leading_number(fanned_out.value_or("")).value_or(0),
          .slot = newest.back().entity.slot};
}

// -- one round of the fan-out ---------------------------------------------------------------------

/// Responses arrive on the threads of other actors, and each changes only its own command. The
/// partition's actor uses the round only while no response is outstanding.
class fan_out_round final : public scan_sink,
                            public response_sink,
                            public std::enable_shared_from_this<fan_out_round> {
 public:
  fan_out_round(entity_router& entities, keys::partition_number partition,
                const feed_positions& from)
      : entities_(entities),
        partition_(partition),
        range_{.index = std::string{feed_index},
               .slot = from.slot,
               .after = from.fanned_out,
               .limit = round_events_max},
        until_(from.fanned_out) {}

  void start(steady_instant deadline) {
    auto request = make_event_scan(range_);
    request.deadline = deadline_ = deadline;
    request.sink = shared_from_this();
    ++outstanding_;
    entities_.list(std::move(request));
  }

  /// After a failed scan, the round is complete without any events.
  void deliver_scan(scan_response response) override {
    if (response.outcome) make_commands(events_in_rows(range_, *response.outcome));
    send_unaccepted_commands(deadline_);
    --outstanding_;
  }

  void send_unaccepted_commands(steady_instant deadline) {
    for (std::size_t i = 0; i < commands_.size(); ++i) {
      if (commands_[i].is_accepted) continue;
      request_envelope request;
      request.to = commands_[i].to;
      request.body = commands_[i].body;
      request.deadline = deadline;
      request.ticket = i;
      request.sink = shared_from_this();
      ++outstanding_;
      entities_.send(std::move(request));
    }
  }

  void deliver(std::vector<response_envelope> batch) override {
    for (const auto& [ticket, outcome] : batch)
      commands_[ticket].is_accepted = outcome.ok() || has_bug(bug::fan_out_not_retried);
    outstanding_ -= batch.size();
  }

  bool is_waiting() const { return outstanding_ > 0; }
  bool is_complete() const {
    return std::all_of(commands_.begin(), commands_.end(),
                       [](const log_command& one) { return one.is_accepted; });
  }
  bool is_full() const {
    return commands_.size() >= round_accounts_max || until_ == range_.after + range_.limit;
  }
  std::uint64_t until() const { return until_; }

 private:
  struct log_command {
    event_log_id to;
    std::string body;
    bool is_accepted = false;
  };

  void make_commands(std::vector<feed_event> events) {
    std::map<user_id, std::vector<feed_event>> by_account;
    for (auto& event : events) {
      if (by_account.size() >= round_accounts_max) break;
      for (const auto& account : std::exchange(event.accounts, {}))
        by_account[account].push_back(event);
      until_ = event.position;
    }
    for (auto& [account, own] : by_account) {
      const std::variant<append_events> command{
          append_events{.partition = partition_, .events = std::move(own)}};
      commands_.push_back({.to = event_log_of(account), .body = packed(command)});
    }
  }

  entity_router& entities_;
  keys::partition_number partition_;
  event_range range_;
  std::uint64_t until_;  ///< position of the round's last event
  steady_instant deadline_;
  std::vector<log_command> commands_;
  std::atomic<std::size_t> outstanding_ = 0;
};

// -- the feed -------------------------------------------------------------------------------------

void partition_feed::start_at(const feed_positions& stored) {
  positions_ = stored;
  stored_fanned_out_ = stored.fanned_out;
  unwritten_.clear();
  round_.reset();
  next_attempt_ = ports_.clock->steady_now();
}

void partition_feed::append(std::vector<feed_event> events, write_list& rows) {
  for (auto& event : events) {
    event.position = event.seq = ++positions_.last;
    positions_.slot = event.entity.slot;
    unwritten_.push_back(std::move(event));
    if (unwritten_.size() == events_per_row_max) write_rows(rows);
    count(ports_.metrics, &runtime_metrics::feed_events);
  }
}

void partition_feed::write_rows(write_list& rows) {
  for (const auto& row : make_event_rows(feed_index, unwritten_))
    rows.put(family::rows, keys::index_row_key(partition_, row.index, row.key), row.value);
  unwritten_.clear();
  if (stored_fanned_out_ == positions_.fanned_out) return;
  stored_fanned_out_ = positions_.fanned_out;
  rows.put(family::rows, fanned_out_key(partition_), row_key::ascending(stored_fanned_out_));
}

void partition_feed::fan_out() {
  if (round_ && round_->is_waiting()) return;
  const auto now = ports_.clock->steady_now();
  if (round_ && round_->is_complete()) {
    positions_.fanned_out = round_->until();
    if (round_->is_full()) next_attempt_ = now;
    round_.reset();
  }
  if (positions_.fanned_out == positions_.last || now < next_attempt_) return;
  next_attempt_ = now + limits_.fan_out_interval;
  const auto deadline = now + limits_.delivery_deadline;
  if (round_) {
    count(ports_.metrics, &runtime_metrics::fan_out_retries);
    round_->send_unaccepted_commands(deadline);
  } else {
    round_ = std::make_shared<fan_out_round>(*ports_.entities, partition_, positions_);
    round_->start(deadline);
  }
}

}  // namespace resalehub
