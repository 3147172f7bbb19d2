#include "storage/keys.hpp"

#include <catch2/catch.hpp>

using namespace resalehub;

namespace {

entity_id entity(slot_number slot, std::uint8_t first, std::uint8_t last) {
  entity_id made;
  made.kind = kind_prefix{"lst"};
  made.slot = slot;
  made.unique.front() = first;
  made.unique.back() = last;
  return made;
}

}  // namespace

TEST_CASE("numbers in keys sort numerically", "[keys]") {
  const auto some = entity(7, 1, 2);
  CHECK(keys::entity_record_key(255, some) < keys::entity_record_key(256, some));
  CHECK(keys::event_key(1, some, 255) < keys::event_key(1, some, 256));
  CHECK(keys::event_key(1, some, UINT64_MAX) < keys::event_key(1, entity(7, 1, 3), 0));
  CHECK(keys::entity_record_key(1, entity(255, 9, 9)) <
        keys::entity_record_key(1, entity(256, 0, 0)));
  CHECK(keys::outbox_key(1, some, 255) < keys::outbox_key(1, some, 256));
  CHECK(keys::idempotency_record_key(1, 255, request_id{}) < keys::idempotency_day_prefix(1, 256));
  CHECK(keys::day_of_idempotency_record(keys::idempotency_record_key(1, 255, request_id{})) == 255);
}

TEST_CASE("an event's key starts with its record's key", "[keys]") {
  const auto some = entity(7, 1, 2);
  const auto record = keys::entity_record_key(3, some);
  CHECK(keys::event_key(3, some, 9).substr(0, record.size()) == record);
  CHECK(record.substr(0, 2) == keys::partition_prefix(3));
}

TEST_CASE("timers sort by their due time, also before 1970", "[keys]") {
  const auto some = entity(7, 1, 2);
  CHECK(keys::timer_key(1, {-1}, some, "b") < keys::timer_key(1, {0}, some, "a"));
  CHECK(keys::timer_key(1, {255}, some, "b") < keys::timer_key(1, {256}, some, "a"));
}

TEST_CASE("timer and outbox keys can be parsed", "[keys]") {
  const auto some = entity(31'000, 1, 255);
  for (const std::int64_t due : {INT64_MIN, std::int64_t{-5}, std::int64_t{0}, INT64_MAX}) {
    const auto key = keys::timer_key(9, {due}, some, "expire");
    const auto parts = keys::parse_timer(key);
    CHECK(parts.due.unix_ms == due);
    CHECK(parts.entity == some);
    CHECK(parts.name == "expire");
  }
  const auto key = keys::outbox_key(9, some, 0x0102030405060708);
  const auto parts = keys::parse_outbox(key);
  CHECK(parts.entity == some);
  CHECK(parts.number == 0x0102030405060708);
}

TEST_CASE("an index row's key can be parsed after the index name", "[keys]") {
  const std::string key("a\0b", 3);
  CHECK(keys::key_after_index_name(keys::index_row_key(0, "by_price", key)) == key);
  CHECK(keys::index_row_key(1, "a", "z") < keys::index_row_key(1, "ab", "a"));
}

TEST_CASE("index rows are found in a partition whose number contains a zero byte", "[keys]") {
  CHECK(keys::key_after_index_name(keys::index_row_key(256, "open", "k")) == "k");
}

TEST_CASE("a prefix range ends after the last key with that prefix", "[keys]") {
  using namespace std::string_literals;
  CHECK(keys::prefix_end_key("ab") == "ac");
  CHECK(keys::prefix_end_key("a\xff\xff") == "b");
  CHECK(keys::prefix_end_key("\x7f") == "\x80");
  CHECK(keys::prefix_end_key("\xff\xff").empty());
  CHECK(keys::prefix_end_key("").empty());
  CHECK(keys::prefix_end_key("\0"s) == "\1");
}
