#include "gateway/routing/cursor.hpp"

namespace resalehub {
namespace {

constexpr std::size_t scope_size = 16;
constexpr std::size_t head_size = 8 + scope_size;
constexpr std::size_t cursor_size_max = 2048;

}  // namespace

std::string issue_cursor(const secret_key& key, std::string_view scope, std::string_view last_key,
                         instant expires_at) {
  std::string message;
  append_u64(message, static_cast<std::uint64_t>(expires_at.unix_ms));
  message += mac_of(key, scope);
  message += last_key;
  return to_signed_text(key, message);
}

std::string without_expiry(const secret_key& key, std::string_view cursor) {
  std::string issued;
  check(verify_signed_text(key, cursor, issued), "the cursor is one that this node has issued");
  std::string message;
  append_u64(message, INT64_MAX);
  return to_signed_text(key, message + issued.substr(message.size()));
}

result<std::string> read_cursor(const secret_key& key, std::string_view scope,
                                std::string_view text, instant now) {
  problem refused{
      code::invalid_cursor,
      "This cursor does not belong to this list with these filters. Start without a cursor."};
  std::string message;
  if (text.size() > cursor_size_max || !verify_signed_text(key, text, message) ||
      message.size() < head_size)
    return refused;
  if (!equals_in_constant_time(std::string_view{message}.substr(8, scope_size), mac_of(key, scope)))
    return refused;
  if (now.unix_ms >= static_cast<std::int64_t>(u64_at(message, 0)))
    return problem{code::cursor_expired, "The cursor has expired. Start again without a cursor."};
  return message.substr(head_size);
}

}  // namespace resalehub
