#include "actors/verify/verifier.hpp"

#include <algorithm>

#include "actors/community/room.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/ports/event_rows.hpp"

namespace resalehub::verify {
namespace {

// Rows in one scan, which must fit into a message between nodes.
constexpr std::uint32_t small_rows_max = 1000;
constexpr std::uint32_t large_rows_max = 50;

template <class T>
T decoded_row(std::string_view value) {
  T out{};
  check(unpack(value, out), "a stored row can be read");
  return out;
}

}  // namespace

verifier::verifier(std::uint32_t partitions, instant now) : partitions_(partitions), now_(now) {
  add_ranges(audit_index, small_rows_max);
  add_ranges(ledger::transactions_index, small_rows_max);
  add_ranges(balance::items_index, small_rows_max);
  add_ranges(feed_index, large_rows_max);
}

void verifier::add_ranges(std::string_view index, std::uint32_t limit) {
  for (std::uint16_t partition = 0; partition < partitions_; ++partition)
    ranges_.push_back({.partition = partition, .index = std::string{index}, .limit = limit});
}

void verifier::add_row(const std::string& key, const std::string& value) {
  auto& range = ranges_.front();
  range.from = key + '\0';
  if (range.index == audit_index) {
    add_entity(decoded_row<audited_entity>(value));
  } else if (range.index == ledger::transactions_index) {
    collected_bytes_ += value.size();
    facts_.transactions.push_back(decoded_row<ledger::transaction>(value));
  } else if (range.index == balance::items_index) {
    collected_bytes_ += value.size();
    facts_.payout_items.push_back(decoded_row<balance::payout_item>(value));
  } else if (range.index == feed_index) {
    add_feed_row(value);
  } else {
    auto& messages = facts_.messages[room_of_index_.at(range.index)];
    ++messages.count;
    messages.last_seq = row_key::leading_number(key).value_or(0);
  }
}

void verifier::add_entity(audited_entity audit) {
  const auto id = audit.id;
  auto state = std::exchange(audit.state, {});
  const auto [at, is_new] = facts_.entities.try_emplace(id, entity_facts{.audit = audit});
  if (is_new) collected_bytes_ += sizeof *at;
  if (!is_second_pass_) {
    if (!room_id::has_same_kind(id)) return;
    const auto index = room::messages_index(room_id{id});
    room_of_index_[index] = id;
    ranges_.push_back(
        {.partition = ranges_.front().partition, .index = index, .limit = large_rows_max});
    return;
  }
  auto& known = at->second;
  known.has_changed = is_new || known.audit.version != audit.version;
  // A delivery can start, and a timer can fire, without an event.
  known.audit.is_busy |= audit.is_busy;
  std::erase_if(known.audit.overdue_timers, [&](const std::string& name) {
    return std::count(audit.overdue_timers.begin(), audit.overdue_timers.end(), name) == 0;
  });
  // An erasure rewrites an entity without changing its version.
  if (audit.stale_projections.empty()) known.audit.stale_projections.clear();
  if (!is_state_checked(id.kind)) return;
  collected_bytes_ += state.size();
  known.audit.state = std::move(state);
}

void verifier::add_feed_row(const std::string& value) {
  std::vector<feed_event> events;
  read_event_row(value, 0, events);
  for (const auto& event : events)
    for (const auto& account : event.accounts) {
      auto& feed = facts_.feeds[{account, ranges_.front().partition}];
      feed.last = event.position;
      if (event.at + fan_out_delay_max < now_) feed.last_due = event.position;
    }
}

void verifier::end_page(std::size_t rows) {
  const auto& range = ranges_.front();
  if (range.index == audit_index ? rows > 0 : rows == range.limit) return;
  ranges_.pop_front();
  if (ranges_.empty() && !std::exchange(is_second_pass_, true))
    add_ranges(audit_index, small_rows_max);
}

}  // namespace resalehub::verify
