#pragma once
/// An HTTP/1.1 server on one port, plain or with TLS. It accepts connections, limits their number
/// and distributes them over the event loops. A node has two, the public and the admin listener, on
/// the same loops.

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/result.hpp"
#include "gateway/server/loop_group.hpp"
#include "gateway/server/session_loop.hpp"
#include "gateway/server/tls_server_context.hpp"

namespace resalehub {

class connection_acceptor;

struct http_server_parts {
  loop_group& loops;  ///< loops, application, clock and entropy must outlive the server
  http_application& application;
  clock_port& clock;
  entropy_port& entropy;
  http_limits limits;
  tls_files tls = {};  ///< certificate and key files; if empty, the server uses plain HTTP
};

class http_server {
 public:
  explicit http_server(http_server_parts parts);
  ~http_server();

  /// Opens the port and starts to accept connections, before or after the loops start. Returns the
  /// port number; if `port` is 0, the system chooses one. If it fails, the problem's detail tells
  /// the operator why.
  result<std::uint16_t> listen(const std::string& address, std::uint16_t port);

  /// Closes the port, finishes the running requests and closes WebSockets with code 1012. Closes
  /// connections that are still open after `within`. Then calls `stopped`, on one of the loops.
  /// Call it once, from any thread.
  void stop(milliseconds within, std::function<void()> stopped);

  /// Reads the certificate files again, for new connections. The server also does this by itself
  /// within seconds after the files have changed. If they are invalid, it keeps the old
  /// certificate. Any thread.
  void reload_certificate();

  const http_server_metrics& metrics() const { return context_->metrics; }

 private:
  loop_group& loops_;
  std::shared_ptr<http_server_context> context_;
  std::vector<std::shared_ptr<session_loop>> session_loops_;
  std::shared_ptr<connection_acceptor> acceptor_;
};

}  // namespace resalehub
