#pragma once
/// One WebSocket connection. Beast implements the protocol on top of websocket_transport, which
/// checks the client's frames first and collects outgoing frames so that many go out in one write.
/// Runs on the connection's event loop.

#include <memory>
#include <string>

#include "gateway/server/http_application.hpp"

namespace resalehub {

class session_loop;
struct accepted_connection;

struct websocket_handover {
  websocket_accepted accepted;
  http_request request;  ///< the handshake, which check_websocket_handshake() has accepted
  /// Bytes that arrived with the handshake; the first frames begin with them.
  std::string early_bytes;
};

/// Takes over a connection from http_session and serves it until one side closes it.
void start_websocket(std::shared_ptr<session_loop> loop, accepted_connection connection,
                     websocket_handover start);

}  // namespace resalehub
