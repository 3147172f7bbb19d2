#include "storage/keys.hpp"

#include <algorithm>

#include "base/check.hpp"
#include "storage/big_endian.hpp"

namespace resalehub::keys {
namespace {

constexpr std::size_t partition_bytes = 2;
constexpr std::size_t entity_bytes = 2 + 16 + 4;
constexpr char timer_kind = 't';
constexpr char outbox_kind = 'o';
constexpr std::size_t longest_fixed_key = 2 + 1 + 8 + entity_bytes + 8;

/// Flips the sign bit, so that times before 1970 sort before later ones.
std::uint64_t encode_due_time(instant due) {
  return static_cast<std::uint64_t>(due.unix_ms) ^ (std::uint64_t{1} << 63);
}

instant decode_due_time(std::uint64_t number) {
  return {static_cast<std::int64_t>(number ^ (std::uint64_t{1} << 63))};
}

template <class Bytes>
void append_array(std::string& key, const Bytes& bytes) {
  key.append(reinterpret_cast<const char*>(bytes.data()), bytes.size());
}

void append_entity_id(std::string& key, const entity_id& entity) {
  append_big_endian(key, entity.slot);
  append_array(key, entity.unique);
  append_big_endian(key, entity.kind.packed);
}

entity_id read_entity_id(std::string_view key, std::size_t offset) {
  entity_id entity;
  entity.slot = big_endian_at<slot_number>(key, offset);
  std::copy_n(key.data() + offset + 2, entity.unique.size(), entity.unique.begin());
  entity.kind = kind_prefix{big_endian_at<std::uint32_t>(key, offset + 18)};
  return entity;
}

}  // namespace

std::string partition_prefix(partition_number partition) {
  std::string key;
  key.reserve(longest_fixed_key);
  append_big_endian(key, partition);
  return key;
}

std::string slot_prefix(partition_number partition, slot_number slot) {
  auto key = partition_prefix(partition);
  append_big_endian(key, slot);
  return key;
}

std::string entity_record_key(partition_number partition, const entity_id& entity) {
  auto key = partition_prefix(partition);
  append_entity_id(key, entity);
  return key;
}

std::string event_key(partition_number partition, const entity_id& entity, std::uint64_t version) {
  auto key = entity_record_key(partition, entity);
  append_big_endian(key, version);
  return key;
}

std::string index_row_key(partition_number partition, std::string_view index,
                          std::string_view key) {
  check(index.find('\0') == std::string_view::npos, "an index name contains no zero byte");
  std::string whole;
  whole.reserve(partition_bytes + index.size() + 1 + key.size());
  append_big_endian(whole, partition);
  whole.append(index).push_back('\0');
  whole.append(key);
  return whole;
}

std::string idempotency_record_key(partition_number partition, std::uint32_t day,
                                   const request_id& id) {
  auto key = idempotency_day_prefix(partition, day);
  append_array(key, id.bytes);
  return key;
}

std::string idempotency_day_prefix(partition_number partition, std::uint32_t day) {
  auto key = partition_prefix(partition);
  append_big_endian(key, day);
  return key;
}

std::string timer_key(partition_number partition, instant due, const entity_id& entity,
                      std::string_view name) {
  auto key = timer_prefix(partition);
  append_big_endian(key, encode_due_time(due));
  append_entity_id(key, entity);
  key.append(name);
  return key;
}

std::string outbox_key(partition_number partition, const entity_id& entity, std::uint64_t number) {
  auto key = outbox_prefix(partition);
  append_entity_id(key, entity);
  append_big_endian(key, number);
  return key;
}

std::string timer_prefix(partition_number partition) {
  auto key = partition_prefix(partition);
  key.push_back(timer_kind);
  return key;
}

std::string outbox_prefix(partition_number partition) {
  auto key = partition_prefix(partition);
  key.push_back(outbox_kind);
  return key;
}

std::string prefix_end_key(std::string_view prefix) {
  const auto last = prefix.find_last_not_of('\xff');
  if (last == std::string_view::npos) return {};
  std::string after(prefix.substr(0, last + 1));
  after.back() = static_cast<char>(after.back() + 1);
  return after;
}

partition_number partition_of_key(std::string_view key) {
  return big_endian_at<partition_number>(key, 0);
}

bool is_in_index(std::string_view row_key, std::string_view index) {
  const auto end = sizeof(partition_number) + index.size();
  return row_key.size() > end && row_key[end] == '\0' && row_key.substr(0, end).ends_with(index);
}

entity_id entity_of_event(std::string_view key) {
  check(key.size() == partition_bytes + entity_bytes + 8, "an event's key is well-formed");
  return read_entity_id(key, partition_bytes);
}

std::uint64_t version_of_event(std::string_view key) {
  constexpr std::size_t version_at = partition_bytes + entity_bytes;
  check(key.size() == version_at + 8, "an event's key is well-formed");
  return big_endian_at<std::uint64_t>(key, version_at);
}

std::string_view key_after_index_name(std::string_view key) {
  const auto end_of_name = key.find('\0', partition_bytes);
  check(end_of_name != std::string_view::npos, "a row's key contains its index name");
  return key.substr(end_of_name + 1);
}

std::uint32_t day_of_idempotency_record(std::string_view key) {
  return big_endian_at<std::uint32_t>(key, partition_bytes);
}

bool is_timer(std::string_view queue_key) {
  return queue_key.size() > partition_bytes && queue_key[partition_bytes] == timer_kind;
}

timer_parts parse_timer(std::string_view key) {
  constexpr std::size_t name_at = partition_bytes + 1 + 8 + entity_bytes;
  check(key.size() >= name_at && is_timer(key), "a timer's key is well-formed");
  return {decode_due_time(big_endian_at<std::uint64_t>(key, partition_bytes + 1)),
          read_entity_id(key, partition_bytes + 9), key.substr(name_at)};
}

outbox_parts parse_outbox(std::string_view key) {
  constexpr std::size_t number_at = partition_bytes + 1 + entity_bytes;
  check(key.size() == number_at + 8 && key[partition_bytes] == outbox_kind,
        "an outbox key is well-formed");
  return {read_entity_id(key, partition_bytes + 1), big_endian_at<std::uint64_t>(key, number_at)};
}

}  // namespace resalehub::keys
