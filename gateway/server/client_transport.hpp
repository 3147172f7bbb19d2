#pragma once
/// A client's connection as a byte stream: a TCP socket, with TLS on top when the listener has a
/// certificate. HTTP and WebSocket sessions use both kinds in the same way. No call blocks. Used
/// only on the thread of the connection's event loop.

#include <boost/asio/associated_executor.hpp>
#include <boost/asio/async_result.hpp>
#include <boost/asio/basic_stream_socket.hpp>
#include <boost/asio/buffer.hpp>
#include <boost/asio/compose.hpp>
#include <boost/asio/error.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/beast/core/buffer_traits.hpp>
#include <memory>
#include <utility>

#include "gateway/server/loop.hpp"
#include "gateway/server/tls_channel.hpp"

namespace resalehub {

using tcp_socket = boost::asio::basic_stream_socket<boost::asio::ip::tcp, loop_executor>;

class client_transport {
 public:
  using executor_type = loop_executor;
  using error_code = boost::system::error_code;
  using wait_type = tcp_socket::wait_type;

  /// `socket` must be in non-blocking mode. `channel` is null for a connection without TLS.
  client_transport(tcp_socket socket, std::unique_ptr<tls_channel> channel)
      : socket_(std::move(socket)), channel_(std::move(channel)) {}

  executor_type get_executor() { return socket_.get_executor(); }
  bool is_open() const { return socket_.is_open(); }
  bool is_tls() const { return channel_ != nullptr; }
  void cancel(error_code& error) { socket_.cancel(error); }
  void close(error_code& error) { socket_.close(error); }
  /// Closes the connection, and drops the bytes that the kernel has not sent.
  void reset() {
    error_code ignored;
    socket_.set_option(tcp_socket::linger{true, 0}, ignored);
    socket_.close(ignored);
  }
  void shutdown_send(error_code& error) {
    if (uses_channel()) channel_->send_close_notify();
    socket_.shutdown(tcp_socket::shutdown_send, error);
  }

  /// Continues the TLS handshake. On would_block, wait for the socket in `direction` and call
  /// again.
  void perform_handshake(wait_type& direction, error_code& error) {
    const auto step = channel_->perform_handshake();
    direction = step == tls_outcome::wants_write ? tcp_socket::wait_write : tcp_socket::wait_read;
    error = to_error_code(step);
  }

  std::size_t read_some(boost::asio::mutable_buffer buffer, error_code& error) {
    if (!uses_channel()) [[likely]]
      return socket_.read_some(buffer, error);
    std::size_t count = 0;
    const auto step = channel_->read(buffer.data(), buffer.size(), count);
    read_wants_write_ = step == tls_outcome::wants_write;
    error = to_error_code(step);
    return count;
  }
  std::size_t write_some(boost::asio::const_buffer bytes, error_code& error) {
    if (!uses_channel()) [[likely]]
      return socket_.write_some(bytes, error);
    std::size_t count = 0;
    const auto step = channel_->write(bytes.data(), bytes.size(), count);
    write_wants_read_ = step == tls_outcome::wants_read;
    error = to_error_code(step);
    return count;
  }

  /// Completes when `operation` (wait_read or wait_write) can make progress.
  template <class Token>
  auto async_wait(wait_type operation, Token&& token) {
    return boost::asio::async_initiate<Token, void(error_code)>(
        [this, operation](auto handler) {
          if (operation == tcp_socket::wait_read && channel_ && channel_->has_decrypted_bytes())
            return post_completion(std::move(handler));
          socket_.async_wait(direction_to_wait_for(operation), std::move(handler));
        },
        token);
  }

  template <class Buffers, class Handler>
  void async_read_some(const Buffers& buffers, Handler&& handler) {
    if (!channel_) [[likely]]
      return void(socket_.async_read_some(buffers, std::forward<Handler>(handler)));
    boost::asio::async_compose<Handler, void(error_code, std::size_t)>(
        tls_read_operation<Buffers>{*this, buffers}, handler, socket_);
  }

 private:
  /// The channel keeps the number of a closed socket, which another connection may have by now.
  bool uses_channel() const { return channel_ && socket_.is_open(); }

  template <class Buffers>
  struct tls_read_operation {
    client_transport& transport;
    Buffers buffers;
    bool waited = false;

    template <class Self>
    void operator()(Self& self, error_code error = {}) {
      std::size_t count = 0;
      if (waited && !error) {
        count = transport.read_some(first_nonempty_buffer(buffers), error);
        if (error != boost::asio::error::would_block) return self.complete(error, count);
        error = {};
      }
      if (error) return self.complete(error, 0);
      waited = true;
      transport.async_wait(tcp_socket::wait_read, std::move(self));
    }
  };

  template <class Buffers>
  static boost::asio::mutable_buffer first_nonempty_buffer(const Buffers& buffers) {
    for (auto at = boost::asio::buffer_sequence_begin(buffers);
         at != boost::asio::buffer_sequence_end(buffers); ++at)
      if (boost::asio::mutable_buffer one = *at; one.size() > 0) return one;
    return {};
  }

  template <class Handler>
  void post_completion(Handler handler) {
    auto executor = boost::asio::get_associated_executor(handler, get_executor());
    boost::asio::post(
        executor, [handler = std::move(handler)]() mutable { std::move(handler)(error_code{}); });
  }

  /// Returns what to wait for on the socket. A TLS read may first have to write to the socket, and
  /// a TLS write may first have to read from it.
  wait_type direction_to_wait_for(wait_type operation) const {
    if (operation == tcp_socket::wait_read && read_wants_write_) return tcp_socket::wait_write;
    if (operation == tcp_socket::wait_write && write_wants_read_) return tcp_socket::wait_read;
    return operation;
  }

  static error_code to_error_code(tls_outcome step) {
    switch (step) {
      case tls_outcome::done: return {};
      case tls_outcome::wants_read:
      case tls_outcome::wants_write: return boost::asio::error::would_block;
      case tls_outcome::ended: return boost::asio::error::eof;
      case tls_outcome::failed: break;
    }
    return boost::asio::error::connection_reset;
  }

  tcp_socket socket_;
  std::unique_ptr<tls_channel> channel_;
  bool read_wants_write_ = false;
  bool write_wants_read_ = false;
};

}  // namespace resalehub
