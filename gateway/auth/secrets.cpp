#include "gateway/auth/secrets.hpp"

#include <sodium.h>

#include <algorithm>

#include "base/check.hpp"
#include "gateway/auth/base64url.hpp"

namespace resalehub {
namespace {

constexpr std::size_t mac_size = 16;
constexpr char derivation_context[crypto_kdf_CONTEXTBYTES + 1] = "resalhub";

struct numbered_key {
  std::uint64_t number;
  secret_key secrets::*key;
};

/// Another number would invalidate everything that a key has signed.
constexpr numbered_key key_numbers[] = {
    {.number = 1, .key = &secrets::signing_seed},  {.number = 2, .key = &secrets::refresh},
    {.number = 3, .key = &secrets::cursor},        {.number = 4, .key = &secrets::ticket},
    {.number = 5, .key = &secrets::fingerprint},   {.number = 6, .key = &secrets::csrf},
    {.number = 7, .key = &secrets::device},        {.number = 10, .key = &secrets::unsubscribe},
    {.number = 11, .key = &secrets::web_push},     {.number = 14, .key = &secrets::webhook},
    {.number = 15, .key = &secrets::guest},        {.number = 40, .key = &secrets::api_key},
    {.number = 41, .key = &secrets::picture},      {.number = 51, .key = &secrets::code},
    {.number = 52, .key = &secrets::signed_value}, {.number = 53, .key = &secrets::oidc},
    {.number = 54, .key = &secrets::bank},         {.number = 55, .key = &secrets::upload},
    {.number = 56, .key = &secrets::advertising},
};

constexpr bool is_unique(const numbered_key& row) {
  return std::ranges::count(key_numbers, row.number, &numbered_key::number) == 1 &&
         std::ranges::count(key_numbers, row.key, &numbered_key::key) == 1;
}
static_assert(std::ranges::all_of(key_numbers, is_unique), "A number or a key is listed twice.");
static_assert(std::size(key_numbers) == sizeof(secrets) / sizeof(secret_key) - 1,
              "Each key except `cluster` needs a number.");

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
  secrets all{};
  all.cluster = cluster_secret;
  for (const auto& [number, key] : key_numbers) all.*key = derive_key(cluster_secret, number);
  return all;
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
