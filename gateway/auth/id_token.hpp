#pragma once
/// Validates the ID token of an OpenID Connect provider (OpenID Connect Core, section 3.1.3.7).
/// The only algorithm is RS256, which every provider must support. Pure function, any thread.

#include <optional>

#include "base/time.hpp"
#include "gateway/auth/json_members.hpp"

namespace resalehub {

struct id_token_rules {
  std::string issuer;
  std::string client_id;
  std::string nonce;
  std::vector<raw_json> keys;  ///< the provider's JSON Web Keys
};

/// Returns the claims of a valid token. They have a subject.
std::optional<json_members> read_id_token(std::string_view token, const id_token_rules& rules,
                                          instant now);

}  // namespace resalehub
