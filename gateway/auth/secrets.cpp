#include "gateway/auth/secrets.hpp"

#include <sodium.h>

#include "base/check.hpp"
#include "gateway/auth/base64url.hpp"

namespace resalehub {
namespace {

constexpr std::size_t mac_size = 16;
constexpr char derivation_context[crypto_kdf_CONTEXTBYTES + 1] = "resalhub";

secret_key derive_key(const secret_key& from, std::uint64_t number) {
  static_assert(crypto_kdf_KEYBYTES == sizeof(secret_key));
  secret_key out;
  const int failed =
      crypto_kdf_derive_from_key(out.data(), out.size(), number, derivation_context, from.data());
  check(failed == 0, "libsodium derives a key of 32 bytes");
  return out;
}

}  // namespace

secrets derive_secrets(const secret_key& cluster_secret) {
  check(sodium_init() >= 0, "libsodium starts");
  return {.cluster = cluster_secret,
          .signing_seed = derive_key(cluster_secret, 1),
          .refresh = derive_key(cluster_secret, 2),
          .api_key = derive_key(cluster_secret, 40),
          .cursor = derive_key(cluster_secret, 3),
          .advertising = derive_key(cluster_secret, 41),
          .ticket = derive_key(cluster_secret, 4),
          .fingerprint = derive_key(cluster_secret, 5),
          .upload = derive_key(cluster_secret, 40),
          .picture = derive_key(cluster_secret, 41),
          .guest = derive_key(cluster_secret, 15),
          .code = derive_key(cluster_secret, 51),
          .signed_value = derive_key(cluster_secret, 52),
          .oidc = derive_key(cluster_secret, 53),
          .csrf = derive_key(cluster_secret, 6),
          .device = derive_key(cluster_secret, 7),
          .unsubscribe = derive_key(cluster_secret, 10),
          .web_push = derive_key(cluster_secret, 11),
          .webhook = derive_key(cluster_secret, 14),
          .bank = derive_key(cluster_secret, 54)};
}

std::string mac_of(const secret_key& key, std::string_view message) {
  std::string out(mac_size, '\0');
  crypto_generichash(reinterpret_cast<unsigned char*>(out.data()), out.size(),
                     reinterpret_cast<const unsigned char*>(message.data()), message.size(),
                     key.data(), key.size());
  return out;
}

bool equals_in_constant_time(std::string_view a, std::string_view b) {
  return a.size() == b.size() && sodium_memcmp(a.data(), b.data(), a.size()) == 0;
}

std::string to_signed_text(const secret_key& key, std::string_view message) {
  std::string bytes{message};
  bytes += mac_of(key, message);
  return to_base64url(bytes);
}

bool verify_signed_text(const secret_key& key, std::string_view text, std::string& message) {
  auto bytes = from_base64url(text);
  if (!bytes || bytes->size() < mac_size) return false;
  const std::string_view all = *bytes;
  const auto body = all.substr(0, all.size() - mac_size);
  if (!equals_in_constant_time(mac_of(key, body), all.substr(body.size()))) return false;
  message.assign(body);
  return true;
}

void append_u64(std::string& out, std::uint64_t value) {
  for (int shift = 56; shift >= 0; shift -= 8) out += static_cast<char>(value >> shift & 255);
}

std::uint64_t u64_at(std::string_view bytes, std::size_t offset) {
  std::uint64_t value = 0;
  for (std::size_t i = 0; i < 8; ++i)
    value = value << 8 | static_cast<std::uint8_t>(bytes[offset + i]);
  return value;
}

}  // namespace resalehub
