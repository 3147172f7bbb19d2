#pragma once
/// The checks that the registration and the use of a passkey have in common (Web Authentication
/// Level 2, section 7). Pure functions, any thread.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace resalehub::webauthn {

struct relying_party {
  std::string id;  ///< the host name
  std::string origin;
};
/// Browsers refuse passkeys for an IP address, so 127.0.0.1 and 0.0.0.0 become localhost.
relying_party relying_party_of(std::string_view site_url);

struct ceremony {
  std::string challenge;  ///< base64url
  std::uint32_t sign_count;
  std::string signed_bytes;
};
/// Reads the two parts, which are base64url. Returns nothing unless they have this `type`, belong
/// to this party and to no frame in another site, and the authenticator has verified the user.
std::optional<ceremony> read_ceremony(const relying_party& party, std::string_view type,
                                      std::string_view client_data,
                                      std::string_view authenticator_data);

}  // namespace resalehub::webauthn
