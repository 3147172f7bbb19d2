#pragma once
/// Tickets with which browsers open a WebSocket, because they cannot send an Authorization header
/// with it. A ticket contains the claims of the access token that it was issued for, and a MAC, so
/// any node can read it. It is valid once: to redeem it, the gateway sends a request to the user
/// entity. The id of that request is derived from the ticket, and the entity refuses a second
/// request with the same id. Pure functions.

#include <string>
#include <string_view>

#include "gateway/auth/access_token.hpp"

namespace resalehub {

struct ticket_content {
  session_claims claims;  ///< the claims of the access token; `issued_at` is not set
  request_id use;         ///< id of the request that redeems the ticket
};

/// `nonce` must differ between the tickets of a session.
std::string issue_ticket(const secret_key& key, const session_claims& claims, std::uint64_t nonce,
                         instant expires_at);
/// Returns the content of the ticket. Fails with `unauthenticated` if it is invalid or has expired.
result<ticket_content> read_ticket(const secret_key& key, std::string_view ticket, instant now);

}  // namespace resalehub
