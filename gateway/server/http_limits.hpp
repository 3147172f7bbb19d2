#pragma once
/// The limits of one listener and its connections. Members without a default value are set from
/// configuration options, see http_server_settings.hpp.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "gateway/server/client_address.hpp"

namespace resalehub {

struct http_limits {
  std::size_t request_line_bytes;
  std::size_t header_block_bytes;
  std::size_t header_fields;
  std::size_t body_bytes;
  /// A PUT with a Content-Length may be this large if the application admits it.
  std::size_t large_body_bytes = 0;
  /// Size limit for the chunk extensions of all chunks of one body together.
  std::size_t chunk_extension_bytes = 256;
  std::vector<std::string> host_names;  ///< hosts that the Host header may name; empty: any
  /// Reverse proxies that are trusted to report the client's address.
  trusted_proxies proxies{};
  /// Responses over this listener's own TLS have the header Strict-Transport-Security.
  bool has_strict_transport = false;
  bool logs_addresses = false;

  /// Time limit for receiving a request's head, and for a TLS handshake.
  std::int64_t header_ms;
  /// For how long a request body may fall behind the minimum rate.
  std::int64_t body_grace_ms;
  std::int64_t body_bytes_per_second_min;  ///< of requests and responses
  std::int64_t idle_ms;   ///< a connection without a request is closed after this time
  std::int64_t write_ms;  ///< for how long a response may fall behind the minimum rate
  /// Time for the client to read the last response before the connection is closed.
  std::int64_t linger_ms = 2'000;
  std::size_t requests_per_connection;
  std::size_t connections;
  std::size_t buffer_bytes;  ///< of all requests and responses that wait for their clients
  /// Limit for new connections per second; further ones wait in the kernel's queue.
  std::size_t connections_per_second;

  std::size_t websocket_message_bytes;
  std::size_t websocket_queue_bytes;
  std::uint32_t websocket_fragments;
  std::uint32_t websocket_pings_per_second;
  std::int64_t websocket_ping_ms;  ///< interval between pings to a client
  std::int64_t websocket_dead_ms;  ///< a client that sends nothing for this time is disconnected
  std::int64_t websocket_close_ms = 2'000;  ///< how long to wait for the client's close frame
};

}  // namespace resalehub
