#pragma once
/// Decides which web pages may use the API from a browser: which origins may open the live channel,
/// and which may read responses (CORS, part of the Fetch standard). Allowed origins are compared
/// exactly, and cookies are not allowed. Pure functions, any thread.

#include <string_view>

#include "gateway/routing/gateway_options.hpp"
#include "gateway/server/http_message.hpp"

namespace resalehub {

/// Returns whether the origin of a WebSocket handshake is allowed. A request without Origin does
/// not come from a browser and is allowed. So are the configured origins and the origin of the
/// Host header.
bool is_origin_allowed(const gateway_options& options, const http_request& request);

/// Allows the page to read this response if its origin is configured.
void add_cors_headers(const gateway_options& options, const http_request& request,
                      http_response& response);

/// Answers a preflight request from a configured origin; returns nothing for all other requests.
/// `methods` are those that the path supports, written as in the Allow header.
std::optional<http_response> preflight_response(const gateway_options& options,
                                                const http_request& request,
                                                std::string_view methods);

}  // namespace resalehub
