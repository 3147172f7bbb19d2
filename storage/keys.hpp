#pragma once
/// Builds and parses the keys of the state store; their layout is the grammar below. Integers are
/// big-endian, so keys sort like their numbers. Every key starts with its partition, so a partition
/// is one range of keys in each column family. The parsers fail a check() on a malformed key.
///
///   partition := u16                 entity := slot u16, ulid 16 bytes, kind u32
///   records   := partition entity                         -> stored_entity_record
///   events    := partition entity version u64             -> stored_commit (version after it)
///   rows      := partition index-name 0x00 key             -> value
///   requests  := partition day u32 request 16 bytes        -> idempotency_record
///   queue     := partition 't' due entity name            -> timer: packed command
///              | partition 'o' entity number u64           -> outbox: packed send or call
///   due       := u64 milliseconds with its sign bit flipped, so that times before 1970 sort first

#include <cstdint>
#include <string>
#include <string_view>

#include "base/id.hpp"

namespace resalehub::keys {

using partition_number = std::uint16_t;

std::string partition_prefix(partition_number partition);
/// Returns the prefix that the records, or the events, of the entities in one slot have in common.
std::string slot_prefix(partition_number partition, slot_number slot);
std::string entity_record_key(partition_number partition, const entity_id& entity);
std::string event_key(partition_number partition, const entity_id& entity, std::uint64_t version);
std::string index_row_key(partition_number partition, std::string_view index, std::string_view key);
std::string idempotency_record_key(partition_number partition, std::uint32_t day,
                                   const request_id& id);
/// Returns the prefix that the keys of one day's idempotency records have in common.
std::string idempotency_day_prefix(partition_number partition, std::uint32_t day);
std::string timer_key(partition_number partition, instant due, const entity_id& entity,
                      std::string_view name);
std::string outbox_key(partition_number partition, const entity_id& entity, std::uint64_t number);

/// timer_prefix() and outbox_prefix() return the prefix that the keys of a partition's timers, or
/// of its outbox rows, have in common.
std::string timer_prefix(partition_number partition);
std::string outbox_prefix(partition_number partition);

/// Returns the smallest key that is greater than every key with this prefix, or "" if there is
/// none.
std::string prefix_end_key(std::string_view prefix);

partition_number partition_of_key(std::string_view key);
bool is_in_index(std::string_view row_key, std::string_view index);
entity_id entity_of_event(std::string_view key);
/// Returns the version that the entity has after the events of this row.
std::uint64_t version_of_event(std::string_view key);
/// Returns the part of an index row's key that comes after the index name.
std::string_view key_after_index_name(std::string_view key);
std::uint32_t day_of_idempotency_record(std::string_view key);

/// Returns true for the key of a timer, false for the key of an outbox row.
bool is_timer(std::string_view queue_key);
struct timer_parts {
  instant due;
  entity_id entity;
  std::string_view name;
};
timer_parts parse_timer(std::string_view key);
struct outbox_parts {
  entity_id entity;
  std::uint64_t number = 0;
};
outbox_parts parse_outbox(std::string_view key);

}  // namespace resalehub::keys
