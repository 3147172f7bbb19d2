#include "gateway/auth/guest_token.hpp"

namespace resalehub {

std::string issue_guest_token(const secret_key& key, const user_id& guest, instant expires_at) {
  std::string message;
  append_u64(message, static_cast<std::uint64_t>(expires_at.unix_ms));
  return std::string{guest_token_prefix} + to_signed_text(key, message + to_text(guest));
}

std::optional<session_claims> read_guest_token(const secret_key& key, std::string_view token,
                                               instant now) {
  constexpr std::size_t time_size = 8;
  std::string message;
  if (!token.starts_with(guest_token_prefix) ||
      !verify_signed_text(key, token.substr(guest_token_prefix.size()), message) ||
      message.size() < time_size)
    return std::nullopt;
  const instant expires_at{static_cast<std::int64_t>(u64_at(message, 0))};
  const auto guest = id_from_text<user_id>(std::string_view{message}.substr(time_size));
  if (!guest || now >= expires_at) return std::nullopt;
  return session_claims{.user = *guest, .issued_at = {}, .expires_at = expires_at};
}

}  // namespace resalehub
