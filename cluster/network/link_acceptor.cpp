#include "cluster/network/link_acceptor.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <utility>

#include "cluster/network/as_error.hpp"

namespace resalehub {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

/// Pause after a connection could not be accepted, for example because the process has too many
/// open files.
constexpr std::chrono::milliseconds pause_after_failure{100};

}  // namespace

link_acceptor::link_acceptor(link_executor executor, clock_port& clock,
                             std::int64_t accepts_per_s_max, accepted_callback accepted)
    : clock_(clock),
      accepts_per_s_max_(accepts_per_s_max),
      accepted_(std::move(accepted)),
      socket_(executor),
      pause_(executor) {}

error_code link_acceptor::listen(const tcp::endpoint& endpoint) {
  error_code error;
  socket_.open(endpoint.protocol(), error);
  if (!error) socket_.set_option(tcp::acceptor::reuse_address(true), error);
  if (!error) socket_.bind(endpoint, error);
  if (!error) socket_.listen(tcp::acceptor::max_listen_connections, error);
  if (!error) {
    asio::co_spawn(socket_.get_executor(), run_accept_loop(), asio::detached);
    return error;
  }
  error_code ignored;
  socket_.close(ignored);  // close the socket, so that the caller can try another port
  return error;
}

link_task<void> link_acceptor::run_accept_loop() {
  for (;;) {
    if (const auto wait = time_until_next_accept(); wait.count() > 0) {
      pause_.expires_after(wait);
      co_await pause_.async_wait(as_error);
      continue;
    }
    auto [error, socket] = co_await socket_.async_accept(as_error);
    if (error) {
      pause_.expires_after(pause_after_failure);
      co_await pause_.async_wait(as_error);
    } else {
      accepted_(std::move(socket));
    }
  }
}

/// Returns how long to wait before the next connection may be accepted.
std::chrono::microseconds link_acceptor::time_until_next_accept() {
  const auto now = clock_.monotonic_us();
  if (now >= second_ends_us_) {
    second_ends_us_ = now + 1'000'000;
    accepted_in_second_ = 0;
  }
  const bool is_full = accepted_in_second_ >= accepts_per_s_max_;
  if (!is_full) ++accepted_in_second_;
  return std::chrono::microseconds{is_full ? second_ends_us_ - now : 0};
}

}  // namespace resalehub
