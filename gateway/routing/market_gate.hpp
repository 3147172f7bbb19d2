#pragma once
/// Decides whether a closed market admits a caller to what `route::open_to` names. The dispatcher,
/// the server's pages and the live channel all ask here. Call the coroutines on the request's loop.

#include "gateway/routing/request_context.hpp"

namespace resalehub {

/// `rights` is null for a visitor or a guest.
bool is_admitted(const market::active_settings& settings, circle wanted,
                 const access_rights* rights);

/// Returns true if the market admits anybody, so that the caller need not be known. Returns false
/// until the node has read the settings, because its defaults are those of an open market.
bool admits_anybody(const gateway_services& shared, circle wanted);

/// Waits while the node has not read the settings, or they are in doubt (settings_copy.hpp).
/// Refuses with shard_unavailable at the deadline.
task<std::optional<problem>> wait_for_settings(loop_state& loop, steady_instant deadline);

/// Refuses a visitor with unauthenticated, and a signed-in person with members_only. It also reads
/// the token of a route that needs none, but leaves `context.caller` as it is.
task<std::optional<problem>> check_market_gate(const request_context& context, circle wanted);

problem members_only_problem(circle wanted);

/// Keeps a response out of shared caches. A browser may keep a picture for an hour.
void forbid_shared_caching(http_response& response);

}  // namespace resalehub
