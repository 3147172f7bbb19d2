#include "gateway/auth/webauthn.hpp"

#include "gateway/auth/base64url.hpp"
#include "gateway/auth/digest.hpp"
#include "gateway/auth/json_members.hpp"

namespace resalehub::webauthn {

relying_party relying_party_of(std::string_view site_url) {
  const auto host_at = site_url.find("//") + 2;
  std::string origin{site_url.substr(0, site_url.find('/', host_at))};
  const auto host = origin.substr(host_at, origin.find(':', host_at) - host_at);
  if (host != "127.0.0.1" && host != "0.0.0.0") return {.id = host, .origin = origin};
  return {.id = "localhost", .origin = origin.replace(host_at, host.size(), "localhost")};
}

std::optional<ceremony> read_ceremony(const relying_party& party, std::string_view type,
                                      std::string_view client_data,
                                      std::string_view authenticator_data) {
  const auto json = from_base64url(client_data).value_or("");
  const json_members client{json};
  if (client.get("type") != type || client.get("origin") != party.origin ||
      client.get<bool>("crossOrigin"))
    return std::nullopt;
  // The data starts with the hash of the party's id, the flags and a big-endian counter.
  constexpr std::size_t flags_at = 32, count_at = 33, count_bytes = 4;
  constexpr int user_present_and_verified = 0b101;
  const auto data = from_base64url(authenticator_data).value_or("");
  if (data.size() < count_at + count_bytes || !data.starts_with(sha256_digest(party.id)) ||
      (data[flags_at] & user_present_and_verified) != user_present_and_verified)
    return std::nullopt;
  std::uint32_t count = 0;
  for (const char byte : data.substr(count_at, count_bytes))
    count = count << 8 | static_cast<std::uint8_t>(byte);
  return ceremony{.challenge = client.get("challenge"),
                  .sign_count = count,
                  .signed_bytes = data + sha256_digest(json)};
}

}  // namespace resalehub::webauthn
