#pragma once
/// Checks the signatures of passkeys and of OpenID Connect providers. The key decides the
/// algorithm, never the message: ECDSA on P-256 or RSA (PKCS #1 v1.5), both with SHA-256, or
/// Ed25519. Values, any thread.

#include <openssl/types.h>

#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace resalehub {

inline constexpr int p256_number_bytes = 32;

template <class T>
using openssl_pointer = std::unique_ptr<T, void (*)(T*)>;

inline const unsigned char* input_bytes(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}
inline unsigned char* output_bytes(std::string& text) {
  return reinterpret_cast<unsigned char*>(text.data());
}

/// The functions that read a key return nothing for other algorithms, and for RSA keys outside of
/// 2048 to 4096 bits.
class public_key {
 public:
  /// Reads a SubjectPublicKeyInfo.
  static std::optional<public_key> from_der(std::string_view der);
  /// Takes big-endian numbers.
  static std::optional<public_key> from_rsa(std::string_view modulus, std::string_view exponent);
  /// Takes the big-endian coordinates of a point on the curve.
  static std::optional<public_key> from_p256(std::string_view x, std::string_view y);
  static std::optional<public_key> from_ed25519(std::string_view bytes);

  /// Returns the SubjectPublicKeyInfo.
  std::string to_der() const;

  /// An ECDSA signature must be in DER.
  bool has_signed(std::string_view message, std::string_view signature) const;
  /// Like `has_signed`, but an ECDSA signature is its two numbers, as in a JSON Web Token.
  bool has_signed_token(std::string_view message, std::string_view signature) const;

 private:
  explicit public_key(openssl_pointer<EVP_PKEY> key) : key_(std::move(key)) {}
  static std::optional<public_key> if_supported(openssl_pointer<EVP_PKEY> key);

  openssl_pointer<EVP_PKEY> key_;
};

}  // namespace resalehub
