#include "gateway/auth/psp_signature.hpp"

#include <algorithm>
#include <charconv>
#include <vector>

#include "gateway/auth/digest.hpp"
#include "gateway/auth/secrets.hpp"

namespace resalehub {
namespace {

std::string psp_mac_of(std::string_view secret, std::int64_t seconds, std::string_view body) {
  const auto message = std::to_string(seconds).append(".").append(body);
  return to_hex(hmac_sha256(secret, message));
}

}  // namespace

std::string make_psp_signature(std::string_view secret, std::string_view body, instant at) {
  const auto seconds = at.unix_ms / 1000;
  return "t=" + std::to_string(seconds) + ",v1=" + psp_mac_of(secret, seconds, body);
}

std::optional<problem> check_psp_signature(std::string_view secret, std::string_view header,
                                           std::string_view body, instant now) {
  std::int64_t seconds = 0;
  std::vector<std::string_view> candidates;
  while (!header.empty()) {
    const auto part = header.substr(0, header.find(','));
    header.remove_prefix(std::min(header.size(), part.size() + 1));
    if (part.starts_with("t="))
      std::from_chars(part.data() + 2, part.data() + part.size(), seconds);
    if (part.starts_with("v1=")) candidates.push_back(part.substr(3));
  }
  constexpr std::int64_t tolerance_s = 300;
  const auto now_s = now.unix_ms / 1000;
  if (seconds < now_s - tolerance_s || seconds > now_s + tolerance_s)
    return problem{code::invalid_signature, "The signature needs a time within five minutes."};
  const auto expected = psp_mac_of(secret, seconds, body);
  for (const auto one : candidates)
    if (!secret.empty() && equals_in_constant_time(one, expected)) return std::nullopt;
  return problem{code::invalid_signature, "The signature does not match the body."};
}

}  // namespace resalehub
