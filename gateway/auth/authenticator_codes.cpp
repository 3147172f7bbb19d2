#include "gateway/auth/authenticator_codes.hpp"

#include <openssl/hmac.h>
#include <openssl/sha.h>

#include "base/check.hpp"
#include "gateway/auth/digest.hpp"

namespace resalehub {
namespace {

constexpr std::int64_t totp_step_ms = 30'000;

/// RFC 4648. Bits that do not fill a letter are left out.
std::string to_base32(std::string_view bytes) {
  constexpr std::string_view letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
  std::string out;
  std::uint32_t pending = 0;
  int bits = 0;
  for (const char c : bytes) {
    pending = pending << 8 | static_cast<unsigned char>(c);
    for (bits += 8; bits >= 5; bits -= 5) out += letters[pending >> (bits - 5) & 31];
  }
  return out;
}

std::string normalize_entered_code(std::string_view entered) {
  auto out = lowercased(entered);
  std::erase_if(out, [](char c) { return c == ' ' || c == '-'; });
  return out;
}

}  // namespace

std::string totp_code(std::string_view key, std::int64_t step) {
  std::string counter;
  append_u64(counter, static_cast<std::uint64_t>(step));
  std::array<unsigned char, SHA_DIGEST_LENGTH> mac{};
  const auto* written = HMAC(EVP_sha1(), key.data(), static_cast<int>(key.size()),
                             reinterpret_cast<const unsigned char*>(counter.data()), counter.size(),
                             mac.data(), nullptr);
  check(written != nullptr, "OpenSSL offers HMAC with SHA-1");
  const std::size_t offset = mac.back() & 15U;
  std::uint32_t number = 0;
  for (std::size_t i = 0; i < 4; ++i) number = number << 8 | mac.at(offset + i);
  constexpr std::uint32_t codes = 1'000'000;
  return std::to_string(codes + (number & 0x7fff'ffffU) % codes).substr(1);
}

authenticator_codes::authenticator_codes(const secrets& keys, const user_id& account,
                                         std::uint64_t seed)
    : root_(hmac_sha256(std::string(keys.code.begin(), keys.code.end()),
                        "authenticator " + to_text(account) + ' ' + std::to_string(seed))) {}

std::string authenticator_codes::app_key() const {
  return hmac_sha256(root_, "key").substr(0, SHA_DIGEST_LENGTH);
}

std::string authenticator_codes::key_text() const { return to_base32(app_key()); }

std::string authenticator_codes::recovery_code(std::uint32_t number) const {
  const auto letters = to_base32(hmac_sha256(root_, "recovery " + std::to_string(number)));
  return letters.substr(0, 5) + '-' + letters.substr(5, 5);
}

std::optional<std::int64_t> authenticator_codes::find_step(std::string_view entered,
                                                           instant now) const {
  const auto digits = normalize_entered_code(entered);
  const auto present = now.unix_ms / totp_step_ms;
  for (const auto step : {present + 1, present, present - 1})
    if (equals_in_constant_time(digits, totp_code(app_key(), step))) return step;
  return std::nullopt;
}

std::optional<std::uint32_t> authenticator_codes::find_recovery_code(
    std::string_view entered) const {
  const auto letters = normalize_entered_code(entered);
  for (std::uint32_t number = 0; number < recovery_code_count; ++number)
    if (equals_in_constant_time(letters, normalize_entered_code(recovery_code(number))))
      return number;
  return std::nullopt;
}

}  // namespace resalehub
