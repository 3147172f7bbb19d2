#pragma once
/// Refresh tokens, with which a client gets a new access token. They contain the session's claims
/// and a MAC, so the server stores no secret, and equal claims give equal tokens. Pure functions.

#include <optional>
#include <string>
#include <string_view>

#include "gateway/auth/access_token.hpp"

namespace resalehub {

std::string issue_refresh_token(const secret_key& key, const session_claims& claims);
/// Returns the claims of the token, or nullopt if no node of this cluster issued it. The user
/// entity must still check whether the session accepts the generation in the claims.
std::optional<session_claims> read_refresh_token(const secret_key& key, std::string_view token);

/// The secret of an API key has the same form, with another prefix and another MAC key.
std::string issue_api_key(const secret_key& key, const session_claims& claims);
std::optional<session_claims> read_api_key(const secret_key& key, std::string_view token);

}  // namespace resalehub
