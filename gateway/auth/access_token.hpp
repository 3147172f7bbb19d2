#pragma once
/// Issues and verifies access tokens: JWTs signed with Ed25519. Only the exact header and the exact
/// set and order of claims that issue() writes are accepted, so none of the known attacks with
/// other algorithms or headers applies. Equal claims give equal tokens: a retried sign-up gets the
/// same token again. Immutable, so any thread may use it.
///
/// Each period of `key_rotation_s` has its own key, which all nodes derive from the seed. A token
/// must be signed with the key of its `iat`, so an old key can only make tokens that have expired.

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "actors/entity/ids.hpp"
#include "base/result.hpp"
#include "gateway/auth/secrets.hpp"

namespace resalehub {

struct access_token_rules {
  std::string issuer;    ///< value of the JWT claim `iss`
  std::string audience;  ///< value of the JWT claim `aud`
  std::int64_t lifetime_s;
  std::int64_t key_rotation_s;
  std::int64_t clock_skew_s = 30;  ///< how much the clocks of two nodes may differ
};

/// The user and the session that a token belongs to. All three kinds of token (access, refresh,
/// WebSocket ticket) carry them.
struct session_claims {
  user_id user;
  std::uint64_t session = 0;     ///< number of the session in the user entity
  std::uint64_t generation = 0;  ///< how often the session's tokens have been refreshed
  instant issued_at;
  instant expires_at;
  bool is_api_key = false;  ///< `session` is then the number of the key

  /// A guest has an id, but neither an account nor a session.
  bool is_guest() const { return session == 0; }
  friend bool operator==(const session_claims&, const session_claims&) = default;
};

secret_key signing_seed_of_period(const secret_key& seed, std::int64_t period);

class access_token_signer {
 public:
  access_token_signer(const secret_key& seed, access_token_rules rules);

  /// Ignores `claims.expires_at`: a token expires `lifetime_s` after it was issued.
  std::string issue(const session_claims& claims) const;
  /// Returns the claims of a valid token. Fails with token_expired if it has expired, and with
  /// unauthenticated if it is not valid.
  result<session_claims> verify(std::string_view token, instant now) const;

  /// Returns a JSON Web Key Set (RFC 7517) with the current key, the next one, and earlier ones
  /// whose tokens may still be valid.
  std::string key_set_json(instant now) const;
  std::int64_t lifetime_s() const { return rules_.lifetime_s; }

 private:
  secret_key seed_;
  access_token_rules rules_;
};

}  // namespace resalehub
