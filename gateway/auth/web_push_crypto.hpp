#pragma once
/// The cryptography of web push: the shop identifies itself with VAPID (RFC 8292), and encrypts
/// each message for one browser (RFC 8291). A private key is a P-256 scalar; a public key is an
/// uncompressed point of 65 bytes. Any thread.

#include <optional>

#include "gateway/auth/secrets.hpp"

namespace resalehub {

std::string p256_public_key(const secret_key& private_key);

/// Returns the value of the Authorization field: a JWT with these claims, signed with ES256.
std::string vapid_authorization(const secret_key& private_key, std::string_view claims_json);

/// Push services accept bodies of 4096 bytes, of which the encryption takes 103.
inline constexpr std::size_t web_push_bytes_max = 3993;

struct web_push_secrets {
  std::string browser_key;  ///< the browser's public key
  std::string auth;         ///< the browser's authentication secret
  secret_key private_key;   ///< random, for one message only
  std::string salt;         ///< 16 random bytes
};

/// Returns the body in the encoding aes128gcm, or nothing if `browser_key` is not on the curve.
std::optional<std::string> encrypt_web_push(std::string_view text, const web_push_secrets& with);

}  // namespace resalehub
