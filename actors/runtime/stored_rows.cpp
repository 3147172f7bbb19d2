#include "actors/runtime/stored_rows.hpp"

#include "base/message_pack.hpp"

namespace resalehub {

std::string encoded(const stored_entity_record& value) { return packed(value); }
std::string encoded(const stored_commit& value) { return packed(value); }
std::string encoded(const stored_history_base& value) { return packed(value); }
std::string encoded(const idempotency_record& value) { return packed(value); }
std::string encoded(const queued_effect& value) { return packed(value); }
std::string encoded(const receive_answer& value) {
  return packed(std::variant<receive_answer>{value});
}

stored_entity_record decode_entity_record(std::string_view bytes) {
  return unpack_trusted<stored_entity_record>(bytes);
}
stored_commit decode_commit(std::string_view bytes) { return unpack_trusted<stored_commit>(bytes); }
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
