#pragma once
/// Finds the session to which an access token or a WebSocket ticket belongs. The token is in the
/// header Authorization or, if that is missing, in a cookie. The signature of an
/// access token is checked once; after that, the session is in the loop's cache. At intervals the
/// user entity is asked whether a cached session still exists. Call all functions on the given
/// loop.

#include <optional>
#include <string_view>

#include "gateway/routing/loop_state.hpp"
#include "gateway/server/http_message.hpp"

namespace resalehub {

/// Returns the caller's session, or nothing for a request without access token. Fails with
/// unauthenticated, token_expired or session_revoked, and with forbidden if a request that signs in
/// by cookie needs a CSRF token and does not have it. While the user entity cannot be reached, a
/// session that was checked recently is still accepted.
task<result<std::optional<session_claims>>> authenticate(loop_state& loop,
                                                         const http_request& request);

/// Returns whether authenticate() takes the access token from a cookie.
bool uses_cookie_auth(const http_request& request);

/// Asks the user entity whether the session still exists.
task<result<bool>> is_session_active(loop_state& loop, session_claims claims);

/// Marks a WebSocket ticket as used and returns its session. Any node may have issued the ticket.
/// The user entity records the use, so a second attempt fails with unauthenticated on every node.
/// Fails with session_revoked if the session has ended.
task<result<session_claims>> redeem_ticket(loop_state& loop, std::string_view ticket);

/// Returns the guest if the header Authorization has a valid guest token.
std::optional<session_claims> authenticate_guest(const loop_state& loop,
                                                 const http_request& request);

}  // namespace resalehub
