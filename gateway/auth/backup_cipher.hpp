#pragma once
/// Encrypts and authenticates backups with the option backup.secret, on their way from a node and
/// where they are stored. The nonce is a keyed hash of the content, so equal contents give equal
/// bytes. Any thread may use it.

#include <optional>

#include "base/result.hpp"
#include "gateway/auth/secrets.hpp"

namespace resalehub {

class backup_cipher {
 public:
  /// Fails if the secret is too short.
  static result<backup_cipher> make(std::string_view secret);

  /// Returns a hash that reveals nothing about the content without the secret.
  std::string hash_of(std::string_view content) const;
  std::string encrypt(std::string_view content) const;
  /// Returns nothing if the bytes are damaged or were encrypted with another secret.
  std::optional<std::string> decrypt(std::string_view bytes) const;

 private:
  secret_key hash_key_{};
  secret_key encryption_key_{};
};

}  // namespace resalehub
