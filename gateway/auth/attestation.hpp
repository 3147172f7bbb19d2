#pragma once
/// Reads the attestation object of a new passkey (Web Authentication Level 2, section 6.5), which
/// is CBOR. The shop asks for no attestation, so the statement in it is skipped. Pure function, any
/// thread.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace resalehub::webauthn {

enum class key_algorithm : std::uint8_t { es256, eddsa, rs256 };

struct attested_credential {
  std::string authenticator_data;
  std::string id;
  key_algorithm algorithm;
  std::string x_or_modulus;
  std::string y_or_exponent;  ///< empty for EdDSA
};

/// Returns nothing if the object is malformed, has no credential, or has a key for another
/// algorithm or curve. The numbers of the key are not checked.
std::optional<attested_credential> read_attestation(std::string_view object);

}  // namespace resalehub::webauthn
