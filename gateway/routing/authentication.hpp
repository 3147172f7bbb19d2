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

/// How recently the user entity must have confirmed a session. A change of the account that this
/// node has learnt of always causes a new check.
enum class freshness {
  for_reading,  ///< auth.session_recheck_ms; twice that while the user entity cannot be reached
  for_writing,  ///< auth.write_recheck_ms
  exact,        ///< during this request
};

/// Returns the caller's session or API key, or nothing for a request without a token. Fails with
/// unauthenticated, token_expired or session_revoked, with forbidden if a request that signs in by
/// cookie lacks its CSRF token, and with the runtime's problem if a needed check fails.
task<result<std::optional<cached_session>>> authenticate(loop_state& loop,
                                                         const http_request& request,
                                                         freshness wanted);

/// Returns the user whose genuine token or key the request has, without asking whether its session
/// has ended. So the result may decide how resources are shared, but never an access.
std::optional<user_id> find_signed_user(loop_state& loop, const http_request& request);

/// Returns whether authenticate() takes the access token from a cookie.
bool uses_cookie_auth(const http_request& request);

bool is_fresh(const loop_state& loop, const cached_session& session, freshness wanted);
/// Returns the time before which all sessions have ended: that of the last restore, or 1970.
instant sessions_valid_since(const gateway_services& shared);
/// Asks the user entity for the rights of a session. Fails with session_revoked if it has ended,
/// or if its number now belongs to another session or key.
task<result<cached_session>> check_session(loop_state& loop, session_claims claims,
                                           steady_instant deadline);

/// Marks a WebSocket ticket as used and returns its session. Any node may have issued the ticket.
/// The user entity records the use, so a second attempt fails with unauthenticated on every node.
/// Fails with session_revoked if the session has ended.
task<result<session_claims>> redeem_ticket(loop_state& loop, std::string_view ticket);

/// Returns the guest if the header Authorization has a valid guest token.
std::optional<session_claims> authenticate_guest(const loop_state& loop,
                                                 const http_request& request);

}  // namespace resalehub
