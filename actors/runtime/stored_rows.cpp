#include "actors/runtime/stored_rows.hpp"

#include "base/encoding/message_pack.hpp"
#include "storage/keys.hpp"

namespace resalehub {

std::string encoded(const stored_entity_record& value) { return packed(value); }
std::string encoded(const stored_commit& value) { return packed(value); }
std::string encoded(const std::vector<stored_commit>& row) {
  return row.size() == 1 ? packed(row.front()) : packed(row);
}
std::string encoded(const stored_history_base& value) { return packed(value); }
std::string encoded(const idempotency_record& value) { return packed(value); }
std::string encoded(const queued_effect& value) { return packed(value); }
std::string encoded(const receive_answer& value) {
  return packed(std::variant<receive_answer>{value});
}

stored_entity_record decode_entity_record(std::string_view bytes) {
  return unpack_trusted<stored_entity_record>(bytes);
}

std::vector<stored_commit> decode_commits(std::string_view key, std::string_view bytes) {
  std::string buffer;
  check(expand_compact_form(bytes, buffer), "a row of events can be expanded");
  std::vector<stored_commit> commits;
  const bool is_array =
      packing::message_pack_reader{bytes}.peek_kind() == packing::message_pack_reader::kind::array;
  check(
      is_array ? unpack(bytes, commits) && !commits.empty() : unpack(bytes, commits.emplace_back()),
      "a row of events can be decoded");
  std::uint64_t events = 0;
  for (auto& commit : commits) commit.version = events += commit.events.size();
  if (const auto last = keys::version_of_event(key); last != first_row_version)
    for (auto& commit : commits) commit.version += last - events;
  return commits;
}

stored_history_base decode_history_base(std::string_view bytes) {
  return unpack_trusted<stored_history_base>(bytes);
}
idempotency_record decode_idempotency_record(std::string_view bytes) {
  return unpack_trusted<idempotency_record>(bytes);
}
queued_effect decode_queued_effect(std::string_view bytes) {
  return unpack_trusted<queued_effect>(bytes);
}

}  // namespace resalehub
