#pragma once
/// The keys with which the gateway signs tokens and cursors, and functions to sign with them. All
/// keys are derived from the secret that the nodes of a cluster share, so each node accepts what
/// another one has signed. Never log them.

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace resalehub {

using secret_key = std::array<std::uint8_t, 32>;

struct secrets {
  secret_key cluster;       ///< the source of the others; only backups use it
  secret_key signing_seed;  ///< seed of the Ed25519 key that signs access tokens
  secret_key refresh;       ///< key for the MAC of refresh tokens
  secret_key api_key;       ///< key for the MAC of API keys
  secret_key cursor;        ///< key for the MAC of list cursors
  secret_key advertising;   ///< key for the MAC of the tokens of sponsored places
  secret_key ticket;        ///< key for the MAC of WebSocket tickets
  secret_key fingerprint;   ///< key for the hash of request bodies, which may contain passwords
  secret_key upload;        ///< key for the MAC of upload addresses
  secret_key picture;       ///< key for the hash in the id of a picture
  secret_key guest;         ///< key for the MAC of guest tokens
  secret_key code;          ///< key from which one-time codes and their hashes are derived
  secret_key signed_value;  ///< key for the MAC of the values in signed_value.hpp
  secret_key oidc;          ///< key from which the secrets of an OpenID Connect flow are derived
  secret_key csrf;          ///< key for CSRF tokens
  secret_key device;        ///< key for the hash of client addresses
  secret_key unsubscribe;   ///< key for the MAC of unsubscribe links
  secret_key web_push;      ///< private P-256 key that identifies the shop to push services
  secret_key webhook;       ///< key from which the secrets of webhook endpoints are derived
  secret_key bank;          ///< key for the hash of the fingerprints of bank accounts
};

secrets derive_secrets(const secret_key& cluster_secret);

/// Returns a message authentication code of 16 bytes.
std::string mac_of(const secret_key& key, std::string_view message);
/// Compares secrets in a time that does not depend on where they differ.
bool equals_in_constant_time(std::string_view a, std::string_view b);

/// Returns the message and its MAC as base64url.
std::string to_signed_text(const secret_key& key, std::string_view message);
/// Checks the result of to_signed_text() and stores its message in `message`. Returns false if the
/// text or its MAC is invalid.
bool verify_signed_text(const secret_key& key, std::string_view text, std::string& message);

/// Appends a number as 8 bytes, big-endian, so that the bytes sort like the numbers.
void append_u64(std::string& out, std::uint64_t value);
std::uint64_t u64_at(std::string_view bytes, std::size_t offset);

}  // namespace resalehub
