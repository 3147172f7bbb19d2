#include "gateway/server/http_server.hpp"

#include <netinet/tcp.h>

#include <atomic>
#include <boost/asio/basic_socket_acceptor.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <utility>

#include "cluster/network/as_error.hpp"
#include "gateway/server/client_address.hpp"
#include "gateway/server/connection_pace.hpp"
#include "gateway/server/http_session.hpp"

namespace resalehub {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;
using loop_timer =
    asio::basic_waitable_timer<std::chrono::steady_clock,
                               asio::wait_traits<std::chrono::steady_clock>, loop_executor>;

/// How long to pause after a failed accept: probably no file descriptor is free.
constexpr milliseconds accept_error_pause{100};
constexpr std::chrono::seconds files_check_every{5};
/// The kernel takes no further bytes of a response while so many are unsent. Otherwise it would
/// keep megabytes for each client that does not read, outside of our budget.
constexpr int unsent_bytes_max = 32 * 1024;
constexpr std::size_t accepts_per_round = 128;

std::string display_address(const asio::ip::address& address) {
  if (address.is_v6() && address.to_v6().is_v4_mapped()) return client_limit_key(address);
  return address.to_string();
}

}  // namespace

/// Accepts connections on the listening socket and distributes them over the loops. Runs on the
/// first loop.
class connection_acceptor : public std::enable_shared_from_this<connection_acceptor> {
 public:
  connection_acceptor(loop_group& loops, std::vector<std::shared_ptr<session_loop>> session_loops,
                      tls_files tls)
      : socket_(loops.at(0)),
        pause_(loops.at(0)),
        files_timer_(loops.at(0)),
        has_tls_(!tls.empty()),
        tls_context_(make_http_tls_context(std::move(tls))),
        session_loops_(std::move(session_loops)) {}

  error_code bind(const tcp::endpoint& endpoint) {
    error_code error;
    socket_.open(endpoint.protocol(), error);
    if (!error) socket_.set_option(tcp::acceptor::reuse_address(true), error);
    if (!error) socket_.non_blocking(true, error);
    if (!error)  // accepted sockets inherit the option
      ::setsockopt(socket_.native_handle(), IPPROTO_TCP, TCP_NOTSENT_LOWAT, &unsent_bytes_max,
                   sizeof unsent_bytes_max);
    if (!error) socket_.bind(endpoint, error);
    if (!error) socket_.listen(tcp::acceptor::max_listen_connections, error);
    return error;
  }
  result<done> load_certificate() { return tls_context_.load(); }
  void reload_certificate() {
    if (has_tls_) tls_context_.reload();
  }
  std::uint16_t port() const { return socket_.local_endpoint().port(); }

  /// Accepts connections until close() is called. The parameter keeps this object alive.
  task<void> accept_connections(std::shared_ptr<connection_acceptor>) {
    for (std::size_t turn = 0; socket_.is_open(); ++turn) {
      auto& loop = session_loops_[turn % session_loops_.size()];
      // A round of a busy loop takes long, so one connection in each would be too few.
      error_code error = asio::error::would_block;
      tcp_socket socket{loop->executor()};
      if (turn % accepts_per_round != 0) socket_.accept(socket, error);
      if (error) std::tie(error) = co_await socket_.async_accept(socket, as_error);
      if (!error) {
        handle_connection(std::move(socket), loop);
      } else if (socket_.is_open()) {
        pause_.expires_after(accept_error_pause);
        co_await pause_.async_wait(as_error);
      }
    }
  }

  // The parameter keeps this object alive.
  task<void> watch_certificate_files(std::shared_ptr<connection_acceptor>) {
    while (has_tls_ && socket_.is_open()) {
      files_timer_.expires_after(files_check_every);
      co_await files_timer_.async_wait(as_error);
      if (socket_.is_open() && tls_context_.files_changed()) tls_context_.reload();
    }
  }

  void close() {
    error_code ignored;
    files_timer_.cancel();
    socket_.close(ignored);
    pause_.cancel();
  }

 private:
  void handle_connection(tcp_socket socket, const std::shared_ptr<session_loop>& loop) {
    error_code error;
    auto peer = socket.remote_endpoint(error);
    if (!error) socket.non_blocking(true, error);
    if (!error) socket.set_option(tcp::no_delay(true), error);
    if (error) return;  // the client has already disconnected
    auto& metrics = loop->metrics();
    auto caller = loop->limits().proxies.contains(peer.address())
                      ? std::string{unnamed_client}
                      : client_limit_key(peer.address());
    auto place = std::make_unique<holding>(loop->accounts());
    metrics.accepted.fetch_add(1, std::memory_order_relaxed);
    const bool allowed = place->hold(held_resource::connections, caller, 1);
    if (!allowed) {
      metrics.rejected.fetch_add(1, std::memory_order_relaxed);
      if (has_tls_) return;  // a 503 would first need a costly TLS handshake
      place->release();
      if (!place->hold(held_resource::refusals, unnamed_client, 1)) return;
    }
    const auto wait = allowed && caller != unnamed_client
                          ? pace_.take_turn(caller, {loop->now_us() / 1000})
                          : milliseconds{};
    std::unique_ptr<tls_channel> channel;
    if (has_tls_)
      channel = std::make_unique<tls_channel>(tls_context_.get(), socket.native_handle());
    client_transport transport(std::move(socket), std::move(channel));
    accepted_connection connection{.socket = std::move(transport),
                                   .remote_address = display_address(peer.address()),
                                   .caller = std::move(caller),
                                   .place = std::move(place),
                                   .wait = wait};
    asio::post(loop->executor(), [allowed, loop, connection = std::move(connection)]() mutable {
      allowed ? http_session::start(loop, std::move(connection))
              : http_session::reject_as_overloaded(loop, std::move(connection));
    });
  }

  asio::basic_socket_acceptor<tcp, loop_executor> socket_;
  loop_timer pause_;
  loop_timer files_timer_;
  const bool has_tls_;
  reloadable_tls_context tls_context_;
  std::vector<std::shared_ptr<session_loop>> session_loops_;
  connection_pace pace_{session_loops_.front()->limits().connections_per_second};
};

http_server::http_server(http_server_parts parts)
    : loops_(parts.loops),
      context_(std::make_shared<http_server_context>(parts.application, parts.clock, parts.entropy,
                                                     std::move(parts.limits))) {
  for (std::size_t i = 0; i < loops_.size(); ++i)
    session_loops_.push_back(std::make_shared<session_loop>(context_, loops_.executor(i)));
  acceptor_ = std::make_shared<connection_acceptor>(loops_, session_loops_, std::move(parts.tls));
}

http_server::~http_server() = default;

result<std::uint16_t> http_server::listen(const std::string& address, std::uint16_t port) {
  TRY_VOID(acceptor_->load_certificate());
  error_code error;
  auto parsed = asio::ip::make_address(address, error);
  if (!error) error = acceptor_->bind({parsed, port});
  if (error)
    return problem{code::internal, "Cannot listen on " + address + " port " + std::to_string(port) +
                                       ": " + error.message() + "."};
  asio::co_spawn(loops_.executor(0), acceptor_->accept_connections(acceptor_), asio::detached);
  asio::co_spawn(loops_.executor(0), acceptor_->watch_certificate_files(acceptor_), asio::detached);
  return acceptor_->port();
}

void http_server::reload_certificate() {
  asio::post(loops_.executor(0), [acceptor = acceptor_] { acceptor->reload_certificate(); });
}

void http_server::stop(milliseconds within, std::function<void()> stopped) {
  asio::post(loops_.executor(0), [acceptor = acceptor_] { acceptor->close(); });
  auto left = std::make_shared<std::atomic<std::size_t>>(session_loops_.size());
  auto drained = [left, stopped = std::move(stopped)] {
    if (left->fetch_sub(1) == 1) stopped();
  };
  for (auto& loop : session_loops_)
    asio::post(loop->executor(), [loop, within, drained] { loop->stop(within, drained); });
}

}  // namespace resalehub
