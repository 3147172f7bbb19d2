#pragma once
/// Checks that the request for a WebSocket is a well-formed handshake (RFC 6455 section 4.2.1). The
/// session calls it before it asks the application whether the client may connect.

#include <optional>

#include "gateway/server/http_message.hpp"
#include "gateway/server/request_head.hpp"

namespace resalehub {

/// Returns the error response, or nullopt for a valid handshake.
std::optional<http_response> check_websocket_handshake(const request_head& head,
                                                       const http_request& request);

/// Returns a 426 response that names the supported protocol and version (RFC 9110 section 15.5.22).
http_response upgrade_required_response(std::string detail, const http_request& request);

/// Returns whether Sec-WebSocket-Protocol contains this subprotocol.
bool offers_subprotocol(const http_request& request, std::string_view name);

}  // namespace resalehub
