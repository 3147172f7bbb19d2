#include "gateway/auth/refresh_token.hpp"

namespace resalehub {
namespace {

constexpr std::size_t refresh_numbers_size = 24;
constexpr std::size_t refresh_token_size_max = 512;

std::string issue_mac_token(std::string_view prefix, const secret_key& key,
                            const session_claims& claims) {
  std::string message;
  append_u64(message, claims.generation);
  append_u64(message, static_cast<std::uint64_t>(claims.issued_at.unix_ms));
  append_u64(message, claims.session);
  message += to_text(claims.user);
  return std::string{prefix} + to_signed_text(key, message);
}

std::optional<session_claims> read_mac_token(std::string_view prefix, const secret_key& key,
                                             std::string_view token) {
  std::string message;
  if (token.size() > refresh_token_size_max || !token.starts_with(prefix) ||
      !verify_signed_text(key, token.substr(prefix.size()), message) ||
      message.size() < refresh_numbers_size)
    return std::nullopt;
  const std::string_view all = message;
  const auto user = id_from_text<user_id>(all.substr(refresh_numbers_size));
  if (!user) return std::nullopt;
  return session_claims{.user = *user,
                        .session = u64_at(all, 16),
                        .generation = u64_at(all, 0),
                        .issued_at = {static_cast<std::int64_t>(u64_at(all, 8))},
                        .expires_at = {}};
}

}  // namespace

std::string issue_refresh_token(const secret_key& key, const session_claims& claims) {
  return issue_mac_token("rt_", key, claims);
}
std::optional<session_claims> read_refresh_token(const secret_key& key, std::string_view token) {
  return read_mac_token("rt_", key, token);
}

std::string issue_api_key(const secret_key& key, const session_claims& claims) {
  return issue_mac_token("rk_", key, claims);
}
std::optional<session_claims> read_api_key(const secret_key& key, std::string_view token) {
  return read_mac_token("rk_", key, token);
}

}  // namespace resalehub
