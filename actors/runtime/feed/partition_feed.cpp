#include "actors/runtime/feed/partition_feed.hpp"

#include <algorithm>
#include <atomic>
#include <iterator>
#include <map>

#include "actors/entity/row_key.hpp"
#include "actors/runtime/feed/event_scan.hpp"
#include "actors/runtime/runtime_metrics.hpp"
#include "base/bug.hpp"

namespace resalehub {
namespace {

constexpr std::size_t round_events_max = 4096;
/// The commands of a round share the queues of other partitions with the requests of clients.
constexpr std::size_t round_accounts_max = 1024;
/// A fan-out that lags behind by more events reads them from the state store.
constexpr std::size_t recent_events_max = 2 * round_events_max;
constexpr int position_partition_shift = 44;

std::string fanned_out_key(keys::partition_number partition) {
  return keys::index_row_key(partition, fanned_out_index, "");
}

std::vector<feed_mark> marks_awaited_after(const feed_positions& feed, std::uint64_t seq) {
  std::vector<feed_mark> marks;
  for (const auto& barrier : feed.barriers)
    if (barrier.after == seq) marks.push_back(barrier.awaited);
  return marks;
}

/// A round ends at the next barrier. It leaves out later events too, which may follow a new one.
std::size_t count_events_of_next_round(const feed_positions& feed) {
  const auto barrier = feed.barriers.lower_bound({.after = feed.fanned_out + 1, .awaited = {}});
  const auto end = barrier == feed.barriers.end() ? feed.last : barrier->after;
  return std::min<std::size_t>(end - feed.fanned_out, round_events_max);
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
  const auto fanned_out = store.get(family::rows, fanned_out_key(partition));
  return {.last = newest.empty() ? 0 : newest.back().seq,
          .fanned_out = row_key::leading_number(fanned_out.value_or("")).value_or(0),
          .barriers = read_feed_barriers(store, partition)};
}

std::set<feed_barrier> read_feed_barriers(const state_store& store,
                                          keys::partition_number partition) {
  std::set<feed_barrier> barriers;
  const auto first = keys::index_row_key(partition, feed_barriers_index, "");
  store.scan({family::rows, first, keys::prefix_end_key(first)},
             [&](std::string_view, std::string_view value) {
               barriers.insert(read_barrier_row(value));
               return true;
             });
  return barriers;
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
        range_(feed_range(partition, from.fanned_out, count_events_of_next_round(from))),
        awaited_(marks_awaited_after(from, from.fanned_out)),
        until_(from.fanned_out) {}

  void start(steady_instant deadline) {
    scan request;
    if (awaited_.empty()) {
      request = make_event_scan(range_);
    } else {
      request.index = fanned_out_index;
      request.partition = awaited_.back().partition;
    }
    request.deadline = deadline_ = deadline;
    request.sink = shared_from_this();
    ++outstanding_;
    entities_.list(std::move(request));
  }

  /// Starts with the first of `committed`, which must be the next event, and empties the accounts
  /// of those that it takes. Returns false and does nothing if the round must wait at a barrier
  /// first.
  bool try_start_with(std::span<feed_event> committed, steady_instant deadline) {
    if (!awaited_.empty()) return false;
    make_commands(committed.first(std::min(committed.size(), range_.limit)));
    send_unaccepted_commands(deadline);
    return true;
  }

  /// After a failed scan or at a closed barrier, the round is complete without any events.
  void deliver_scan(scan_response response) override {
    const auto& rows = response.outcome;
    if (rows && awaited_.empty()) {
      auto events = events_in_rows(range_, *rows);
      make_commands(events);
      send_unaccepted_commands(deadline_);
    } else if (rows && row_key::leading_number(rows->at(0).value) >= awaited_.back().seq) {
      awaited_.pop_back();
      start(deadline_);
    }
    --outstanding_;
  }

  void send_unaccepted_commands(steady_instant deadline) {
    for (std::size_t i = 0; i < commands_.size(); ++i) {
      if (commands_[i].is_accepted) continue;
      request_envelope request;
      request.to = commands_[i].to;
      request.by = runtime_caller;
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
    return commands_.size() >= round_accounts_max || until_ == range_.after + round_events_max;
  }
  std::uint64_t until() const { return until_; }

 private:
  struct log_command {
    event_log_id to;
    std::string body;
    bool is_accepted = false;
  };

  void make_commands(std::span<feed_event> events) {
    std::map<user_id, std::vector<feed_event>> by_account;
    for (auto& event : events) {
      if (by_account.size() >= round_accounts_max) break;
      for (const auto& account : std::exchange(event.accounts, {}))
        by_account[account].push_back(event);
      until_ = event.seq;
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
  std::vector<feed_mark> awaited_;
  std::uint64_t until_;  ///< `seq` of the round's last event
  steady_instant deadline_;
  std::vector<log_command> commands_;
  std::atomic<std::size_t> outstanding_ = 0;
};

// -- the feed -------------------------------------------------------------------------------------

void partition_feed::start_at(const feed_positions& stored) {
  positions_ = stored;
  stored_fanned_out_ = stored.fanned_out;
  committed_ = stored.last;
  unwritten_.clear();
  recent_.clear();
  round_.reset();
  next_attempt_ = ports_.clock->steady_now();
}

void partition_feed::append(std::vector<feed_event> events, write_list& rows) {
  for (auto& event : events) {
    event.position = event.seq = ++positions_.last;
    // An adopted entity may have had this `seq` in another feed, and event ids must not repeat.
    if (!positions_.barriers.empty())
      event.position += (std::uint64_t{partition_} + 1) << position_partition_shift;
    unwritten_.push_back(std::move(event));
    if (unwritten_.size() == events_per_row_max) write_rows(rows);
    count(ports_.metrics, &runtime_metrics::feed_events);
  }
}

void partition_feed::write_rows(write_list& rows) {
  for (auto& row : make_event_rows(feed_index, unwritten_))
    rows.put(family::rows, keys::index_row_key(partition_, row.index, row.key),
             to_compact_form(std::move(row.value)));
  if (recent_.size() + unwritten_.size() > recent_events_max) recent_.clear();
  std::ranges::move(unwritten_, std::back_inserter(recent_));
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
  if (positions_.fanned_out >= committed_ || now < next_attempt_) return;
  next_attempt_ = now + limits_.fan_out_interval;
  const auto deadline = now + limits_.delivery_deadline;
  if (round_) {
    count(ports_.metrics, &runtime_metrics::fan_out_retries);
    round_->send_unaccepted_commands(deadline);
  } else {
    start_round(deadline);
  }
}

void partition_feed::start_round(steady_instant deadline) {
  const auto drop_recent_up_to = [this](std::uint64_t seq) {
    recent_.erase(recent_.begin(), std::ranges::upper_bound(recent_, seq, {}, &feed_event::seq));
  };
  round_ = std::make_shared<fan_out_round>(*ports_.entities, partition_, positions_);
  const auto after = positions_.fanned_out;
  drop_recent_up_to(after);
  const bool has_next_event = !recent_.empty() && recent_.front().seq == after + 1;
  if (has_next_event &&
      round_->try_start_with(std::span{recent_}.first(committed_ - after), deadline))
    drop_recent_up_to(round_->until());
  else round_->start(deadline);
}

listed_row partition_feed::fanned_out_row() const {
  return {.partition = partition_, .key = {}, .value = row_key::ascending(positions_.fanned_out)};
}

std::vector<feed_mark> partition_feed::end_marks() const {
  // A reader reaches the last event without passing the barriers that follow it.
  auto marks = marks_awaited_after(positions_, positions_.last);
  marks.push_back({.partition = partition_, .seq = positions_.last});
  return marks;
}

void partition_feed::add_barriers(const std::vector<feed_mark>& marks, write_list& rows) {
  for (const auto& mark : marks) {
    feed_barrier barrier{.after = positions_.last, .awaited = mark};
    if (has_bug(bug::feed_barrier_ignored)) barrier.awaited.seq = 0;
    positions_.barriers.insert(barrier);
    const auto row = make_barrier_row(barrier);
    rows.put(family::rows, keys::index_row_key(partition_, row.index, row.key), row.value);
  }
}

}  // namespace resalehub
