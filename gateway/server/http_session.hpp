#pragma once
/// One HTTP connection: reads requests, passes them to the application one after the other, and
/// writes the responses in the same order. A successful WebSocket handshake hands the connection
/// over to websocket_session. Lives on its event loop's thread. An idle connection holds only its
/// socket; buffers and parsers are borrowed from the loop while a request is served. They count
/// for the request's caller once they are large, or have waited for the client until a check of the
/// timeouts. So a usual request does not use the shared accounts.

#include <cstdint>
#include <memory>
#include <string>

#include "gateway/server/client_transport.hpp"
#include "gateway/server/response_bytes.hpp"
#include "gateway/server/session_loop.hpp"

namespace resalehub {

/// The kernel keeps about so much for a client that does not read.
inline constexpr std::size_t blocked_socket_bytes = 128 * 1024;

struct accepted_connection {
  client_transport socket;
  std::string remote_address;
  std::string caller;  ///< for whom `place` counts
  std::unique_ptr<holding> place;
  milliseconds wait = {};  ///< until its turn (connection_pace.hpp)
};

class http_session final : public server_session,
                           public std::enable_shared_from_this<http_session> {
 public:
  /// Use start() or reject_as_overloaded(); the constructor is public for std::make_shared only.
  http_session(std::shared_ptr<session_loop> loop, accepted_connection connection);

  /// Serves the connection until one side closes it. The session keeps itself alive.
  static void start(std::shared_ptr<session_loop> loop, accepted_connection connection);
  /// Refuses a connection that exceeds a limit: sends 503 and closes it.
  static void reject_as_overloaded(std::shared_ptr<session_loop> loop,
                                   accepted_connection connection);

  void check_timeouts(std::int64_t now_us) override;
  void drain() override;
  void close_now() override;
  void give_way() override;

 private:
  enum class phase : std::uint8_t {
    tls_handshake,
    idle,
    head,
    body,
    responding,
    writing,
    lingering
  };
  enum class parse_step : std::uint8_t { need_more, request, handshake, refused };

  // `self` keeps the session alive while run() or send_overloaded() runs.
  task<void> run(std::shared_ptr<http_session> self, milliseconds wait);
  task<void> send_overloaded(std::shared_ptr<http_session> self);
  task<void> perform_tls_handshake();
  task<void> serve_requests();
  task<bool> await_rest_of_request();
  task<void> respond();
  task<void> stream_body(bool is_chunked);
  task<void> upgrade();
  task<void> flush();
  task<void> wait_for_client_close();

  bool receive();
  parse_step parse();
  parse_step parse_body();
  parse_step classify_request_or_handshake();
  void copy_head_to_request();
  parse_step refuse(const request_refusal& refusal);
  void queue_response(http_response&& response);
  void queue_timeout_response();
  connection_header connection_header_of_response() const;
  bool try_flush();
  void enter_phase(phase next, std::int64_t limit_ms);
  void extend_deadline(std::int64_t& deadline_us, std::size_t moved_bytes,
                       std::int64_t limit_ms) const;

  void identify_caller();
  bool hold_buffers();
  void release_request();

  std::shared_ptr<session_loop> loop_;
  client_transport socket_;
  std::string remote_address_;
  std::string peer_caller_;  ///< for whom the connection counts between requests
  std::string caller_;       ///< of the present request; empty until `identify_caller`
  std::unique_ptr<holding> place_;
  holding buffers_;  ///< declared before the workspace, so that it outlives the memory
  std::unique_ptr<request_workspace> workspace_;  ///< null while no request is served
  std::shared_ptr<body_stream> stream_;           ///< null unless a body is being streamed
  std::int64_t deadline_us_ = 0;                  ///< when the current phase times out
  std::int64_t request_complete_us_ = 0;          ///< when the last byte of the request was parsed
  std::uint32_t requests_ = 0;                    ///< number of requests served on this connection
  phase phase_ = phase::tls_handshake;
  bool is_caller_known_ = false;  ///< `caller_` is a user
  bool open_ = true;              ///< the connection may serve another request
  bool expired_ = false;          ///< the current wait was cancelled by a timeout or by close_now()
  bool lingers_ = false;  ///< before closing, give the client time to read the last response
};

}  // namespace resalehub
