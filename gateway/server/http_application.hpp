#pragma once
/// The interface between the HTTP server (sockets, bytes, framing) and the application behind it
/// (routes, authorisation, JSON). request_dispatcher implements it. All calls for one connection
/// come from that connection's event loop, one at a time; calls for different connections may come
/// from different loops at the same time.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "base/result.hpp"
#include "gateway/server/http_message.hpp"
#include "gateway/server/loop.hpp"

namespace resalehub {

/// The body of a response that is sent in parts. The server calls it on the connection's loop.
class body_stream {
 public:
  virtual ~body_stream() = default;
  /// Waits for the next part; an empty one ends the body. Called when the previous part is written.
  virtual task<std::string> next() = 0;
  /// Makes the running or the following `next` return an empty part soon. Called at least once for
  /// every stream whose `next` was called.
  virtual void end() = 0;
  /// Returns true if the body that has ended is incomplete. It then gets no last chunk, so the
  /// client reports a failure.
  virtual bool is_cut_short() const { return false; }
};

/// Sends messages to one WebSocket client. Implemented by the server. Call it on the connection's
/// loop only; other threads post to executor(). After the connection has ended, calls do nothing.
class websocket_sender {
 public:
  virtual ~websocket_sender() = default;
  /// Queues a text message. Many senders may share the same text. Queued messages go out in one
  /// write. If the client reads so slowly that more than limits.websocket_queue_bytes are queued,
  /// the connection is closed with code 4430.
  virtual void send(std::shared_ptr<const std::string> text) = 0;
  /// Closes the connection after the queued messages. `reason` is cut to 123 bytes, the most that a
  /// close frame can hold.
  virtual void close(std::uint16_t code, std::string_view reason) = 0;
  virtual loop_executor executor() const = 0;
};

/// Receives the messages of one WebSocket client. Implemented by the application. The server owns
/// it and destroys it after closed().
class websocket_handler {
 public:
  virtual ~websocket_handler() = default;
  virtual void opened(std::shared_ptr<websocket_sender> sender) = 0;
  /// Handles one text message: valid UTF-8 of at most limits.websocket_message_bytes. The server
  /// reads the next message when the task has ended; `text` is valid until then.
  virtual task<void> receive(std::string_view text) = 0;
  /// Called when the server shuts down, before it closes the connection with code 1012. Messages
  /// sent now still reach the client.
  virtual void draining() {}
  /// Called once when the connection has ended; no other call follows.
  virtual void closed() = 0;
};

struct websocket_accepted {
  std::unique_ptr<websocket_handler> session;
  std::string subprotocol;  ///< value of the header Sec-WebSocket-Protocol; empty: leave it out
  std::string user = {};    ///< for whom the connection counts; empty: for its address
};
using upgrade_result = std::variant<http_response, websocket_accepted>;

/// One request and its response, for the access log and the metrics. The views are valid during the
/// call only.
struct access_log_entry {
  http_method method;
  std::string_view path;  ///< empty if the request head was refused before the path was known
  std::string_view route;
  std::string_view request_id;
  /// Trace context as a traceparent header; empty if respond() was not called for the request.
  std::string_view trace;
  std::string_view remote_address;
  int status;
  std::size_t received_bytes;
  std::size_t sent_bytes;
  /// Time from the last byte of the request to the first byte of the response.
  std::int64_t took_us;
};

class http_application {
 public:
  virtual ~http_application() = default;

  /// Handles a request and returns its response. `request` stays valid until the task ends, and its
  /// members may be moved out. If the task throws, the client gets a 500 response. A POST without a
  /// body length has neither content-length nor transfer-encoding among its fields, so that a route
  /// that needs a body can answer 411.
  virtual task<http_response> respond(http_request& request) = 0;

  /// Returns the user whom the head of the request proves, or else an empty text. Must not block
  /// or throw.
  virtual std::string find_user(const http_request&, const loop_executor&) { return {}; }

  /// Decides by its head whether a PUT may have more than limits.body_bytes, before the body is
  /// read. Returns the refusal, if any. Must not block or throw.
  virtual std::optional<problem> check_large_body(const http_request&, std::uint64_t /*bytes*/) {
    return problem{code::payload_too_large, "The body is too large."};
  }

  /// Returns whether a GET of this path is a WebSocket handshake. Other methods go to respond().
  virtual bool is_websocket_path(std::string_view path) const = 0;

  /// Checks origin, ticket and subprotocol of a WebSocket handshake. The server has already checked
  /// that the handshake is well-formed. Called only for paths for which is_websocket_path() returns
  /// true.
  virtual task<upgrade_result> upgrade(http_request& request) = 0;

  /// Adds headers to every response, including errors that the server itself detects. If the
  /// request head was refused, `request` contains at most its method and Origin. Must not block or
  /// throw.
  virtual void add_common_headers(const http_request&, http_response&) const {}

  /// Called after every response, including errors that the server itself detects. Must not block
  /// or throw.
  virtual void on_response(const access_log_entry&) {}
};

}  // namespace resalehub
