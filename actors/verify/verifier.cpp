#include "actors/verify/verifier.hpp"

#include <utility>

#include "actors/community/room.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/ports/event_rows.hpp"

namespace resalehub::verify {
namespace {

// Rows in one scan, which must fit into a message between nodes.
constexpr std::uint32_t small_rows_max = 1000;
constexpr std::uint32_t large_rows_max = 50;
/// The positions of this many accounts are collected before they are passed on.
constexpr std::size_t feed_accounts_max = 1000;

template <class T>
T decoded_row(std::string_view value) {
  return unpack_trusted<T>(value, "a stored row can be read");
}

}  // namespace

verifier::verifier(std::uint32_t partitions, instant now) : partitions_(partitions), now_(now) {
  add_ranges(audit_index, small_rows_max);
  add_ranges(ledger::transactions_index, small_rows_max);
  add_ranges(balance::items_index, small_rows_max);
  add_ranges(feed_index, large_rows_max);
  add_ranges(unfilled_slots_index, small_rows_max);
  add_ranges(totals_index, small_rows_max);
}

void verifier::add_ranges(std::string_view index, std::uint32_t limit) {
  for (std::uint16_t partition = 0; partition < partitions_; ++partition)
    ranges_.push_back({.partition = partition, .index = std::string{index}, .limit = limit});
}

void verifier::add_row(const std::string& key, const std::string& value, fact_sink& facts) {
  auto& range = ranges_.front();
  range.from = key + '\0';
  if (range.index == audit_index) {
    const auto entity = decoded_row<audited_entity>(value);
    if (pass_ == pass::first && room_id::has_same_kind(entity.id))
      rooms_of_page_.push_back(entity.id);
    facts.add_entity(entity, pass_);
  } else if (range.index == ledger::transactions_index) {
    facts.add_transaction(decoded_row<ledger::transaction>(value));
  } else if (range.index == balance::items_index) {
    facts.add_payout_item(decoded_row<balance::payout_item>(value));
  } else if (range.index == feed_index) {
    add_feed_row(value);
  } else if (range.index == unfilled_slots_index) {
    facts.add_unfilled_slots(decoded_row<std::uint32_t>(value));
  } else if (range.index == totals_index) {
    facts.add_totals({key, decoded_row<figure_sums>(value)});
  } else {
    ++messages_.count;
    messages_.last_seq = row_key::leading_number(key).value_or(0);
  }
}

void verifier::add_feed_row(const std::string& value) {
  std::vector<feed_event> events;
  read_event_row(value, 0, events);
  for (const auto& event : events)
    for (const auto& account : event.accounts) {
      const feed_facts empty{.account = account, .partition = ranges_.front().partition};
      auto& feed = feeds_.try_emplace(account, empty).first->second;
      feed.last = event.position;
      if (event.at + fan_out_delay_max < now_) feed.last_due = event.position;
    }
}

void verifier::end_page(std::size_t rows, fact_sink& facts) {
  const auto range = ranges_.front();
  const bool has_short_pages = range.index == audit_index || range.index == totals_index;
  const bool is_last = has_short_pages ? rows == 0 : rows != range.limit;
  if (range.index == unfilled_slots_index && rows == 0) facts.add_unfilled_slots(slots_max);
  if (is_last || feeds_.size() >= feed_accounts_max)
    for (const auto& [account, feed] : std::exchange(feeds_, {})) facts.add_feed(feed);
  if (is_last && !range.room.is_none())
    facts.add_messages(range.room, std::exchange(messages_, {}));
  if (is_last) ranges_.pop_front();
  // Messages are read before the next page of entities, so that no list of all rooms is needed.
  for (const auto& room : std::exchange(rooms_of_page_, {}))
    ranges_.push_front({.partition = range.partition,
                        .index = room::messages_index(room_id{room}),
                        .limit = large_rows_max,
                        .room = room});
  if (ranges_.empty() && std::exchange(pass_, pass::second) == pass::first)
    add_ranges(audit_index, small_rows_max);
}

}  // namespace resalehub::verify
