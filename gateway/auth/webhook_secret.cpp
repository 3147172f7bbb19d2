#include "gateway/auth/webhook_secret.hpp"

#include <sodium.h>

namespace resalehub {
namespace {

secret_key webhook_hmac(const secret_key& key, std::string_view message) {
  static_assert(crypto_auth_hmacsha256_KEYBYTES == sizeof(secret_key));
  static_assert(crypto_auth_hmacsha256_BYTES == sizeof(secret_key));
  secret_key mac;
  crypto_auth_hmacsha256(mac.data(), reinterpret_cast<const unsigned char*>(message.data()),
                         message.size(), key.data());
  return mac;
}

std::string to_padded_base64(const secret_key& bytes) {
  char text[2 * sizeof bytes];
  return sodium_bin2base64(text, sizeof text, bytes.data(), bytes.size(),
                           sodium_base64_VARIANT_ORIGINAL);
}

}  // namespace

webhook_secret::webhook_secret(const secrets& keys, const entity_id& endpoint,
                               std::uint64_t version)
    : key_(webhook_hmac(keys.webhook, to_text(endpoint) + '.' + std::to_string(version))) {}

std::string webhook_secret::text() const { return "whsec_" + to_padded_base64(key_); }

std::string webhook_secret::sign(const std::string& id, const std::string& timestamp,
                                 const std::string& body) const {
  return "v1," + to_padded_base64(webhook_hmac(key_, id + '.' + timestamp + '.' + body));
}

}  // namespace resalehub
