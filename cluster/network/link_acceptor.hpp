#pragma once
/// The socket on which a node accepts connections of other nodes. It accepts a limited number per
/// second, so that a flood of new connections leaves processor time for the established ones. Used
/// on the links' thread.

#include <boost/asio/basic_socket_acceptor.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <functional>

#include "base/ports.hpp"
#include "cluster/network/link_connection.hpp"

namespace resalehub {

using link_timer = boost::asio::basic_waitable_timer<
    std::chrono::steady_clock, boost::asio::wait_traits<std::chrono::steady_clock>, link_executor>;

class link_acceptor {
 public:
  using accepted_callback = std::function<void(link_socket)>;

  link_acceptor(link_executor executor, clock_port& clock, std::int64_t accepts_per_s_max,
                accepted_callback accepted);

  /// Binds the address and starts to accept. Call it once.
  boost::system::error_code listen(const boost::asio::ip::tcp::endpoint& endpoint);
  std::uint16_t port() const { return socket_.local_endpoint().port(); }

 private:
  link_task<void> run_accept_loop();
  std::chrono::microseconds time_until_next_accept();

  clock_port& clock_;
  const std::int64_t accepts_per_s_max_;
  const accepted_callback accepted_;
  boost::asio::basic_socket_acceptor<boost::asio::ip::tcp, link_executor> socket_;
  link_timer pause_;
  std::int64_t second_ends_us_ = 0;
  std::int64_t accepted_in_second_ = 0;
};

}  // namespace resalehub
