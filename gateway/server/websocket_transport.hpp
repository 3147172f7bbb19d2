#pragma once
/// The stream that Beast's WebSocket reads from and writes to. Received bytes pass through
/// frame_validator first. Written bytes are collected in memory, and websocket_session sends them,
/// so that many frames go out in one write. Used by websocket_session.cpp only, on the connection's
/// loop.

#include <boost/asio/async_result.hpp>
#include <boost/asio/buffer.hpp>
#include <boost/asio/compose.hpp>
#include <boost/asio/error.hpp>
#include <boost/asio/post.hpp>
#include <boost/beast/core/buffer_traits.hpp>
#include <boost/beast/websocket/teardown.hpp>
#include <functional>
#include <string>
#include <utility>

#include "gateway/server/frame_validator.hpp"
#include "gateway/server/http_session.hpp"

namespace resalehub {

class websocket_transport {
 public:
  using executor_type = loop_executor;
  using error_code = boost::system::error_code;

  websocket_transport(client_transport socket, std::shared_ptr<session_loop> loop)
      : socket_(std::move(socket)), loop_(std::move(loop)), validator_(loop_->limits()) {}

  executor_type get_executor() { return socket_.get_executor(); }
  client_transport& socket() { return socket_; }
  std::string& outgoing_bytes() { return outbound_; }
  const std::optional<protocol_violation>& violation() const { return validator_.violation(); }
  std::int64_t last_received_us() const { return last_received_us_; }

  /// Beast first reads `early_bytes`, which arrived with the handshake, and then from the socket.
  void start(std::string early_bytes) {
    early_bytes_ = std::move(early_bytes);
    last_received_us_ = loop_->now_us();
  }
  /// Sets a function that is called after every write to outgoing_bytes().
  void set_on_written(std::function<void()> written) { on_written_ = std::move(written); }

  // -- called by Beast ---

  template <class Buffers, class Handler>
  auto async_read_some(const Buffers& buffers, Handler&& handler) {
    return boost::asio::async_compose<Handler, void(error_code, std::size_t)>(
        read_operation<Buffers>{*this, buffers}, handler, socket_);
  }

  template <class Buffers, class Handler>
  auto async_write_some(const Buffers& buffers, Handler&& handler) {
    auto count = append(buffers);
    return boost::asio::async_compose<Handler, void(error_code, std::size_t)>(
        [count, posted = false](auto& self) mutable {
          if (std::exchange(posted, true)) return self.complete({}, count);
          auto executor = self.get_executor();
          boost::asio::post(executor, std::move(self));
        },
        handler, socket_);
  }

  template <class Buffers>
  std::size_t write_some(const Buffers& buffers, error_code& error) {
    error = {};
    return append(buffers);
  }
  template <class Buffers>
  std::size_t write_some(const Buffers& buffers) {
    return append(buffers);
  }

  /// Beast requires synchronous reads to compile, but never calls them.
  template <class Buffers>
  std::size_t read_some(const Buffers&, error_code& error) {
    error = boost::asio::error::operation_not_supported;
    return 0;
  }
  template <class Buffers>
  std::size_t read_some(const Buffers&) {
    throw boost::system::system_error(boost::asio::error::operation_not_supported);
  }

 private:
  template <class Buffers>
  struct read_operation {
    websocket_transport& transport;
    Buffers buffers;
    bool started = false;

    template <class Self>
    void operator()(Self& self, error_code error = {}, std::size_t count = 0) {
      if (!std::exchange(started, true)) {
        if (transport.early_bytes_.empty() && !transport.violation())
          return transport.socket_.async_read_some(buffers, std::move(self));
        auto executor = self.get_executor();
        return boost::asio::post(executor, std::move(self));
      }
      if (!error && count == 0) count = transport.read_early_bytes(buffers);
      if (!error) count = transport.validate_received(buffers, count);
      if (!error && count == 0) error = boost::asio::error::connection_aborted;
      self.complete(error, count);
    }
  };

  template <class Buffers>
  std::size_t append(const Buffers& buffers) {
    auto before = outbound_.size();
    for (auto at = boost::asio::buffer_sequence_begin(buffers);
         at != boost::asio::buffer_sequence_end(buffers); ++at) {
      boost::asio::const_buffer one = *at;
      outbound_.append(static_cast<const char*>(one.data()), one.size());
    }
    if (on_written_) on_written_();
    return outbound_.size() - before;
  }

  template <class Buffers>
  std::size_t read_early_bytes(const Buffers& buffers) {
    auto count = boost::asio::buffer_copy(buffers, boost::asio::buffer(early_bytes_));
    early_bytes_.erase(0, count);
    if (early_bytes_.empty()) std::string().swap(early_bytes_);
    return count;
  }

  /// Validates the `count` bytes that have just been read and returns how many Beast may see.
  template <class Buffers>
  std::size_t validate_received(const Buffers& buffers, std::size_t count) {
    last_received_us_ = loop_->now_us();
    std::size_t passed = 0;
    for (auto at = boost::asio::buffer_sequence_begin(buffers);
         at != boost::asio::buffer_sequence_end(buffers) && passed < count; ++at) {
      boost::asio::mutable_buffer one = *at;
      auto size = std::min(one.size(), count - passed);
      auto good =
          validator_.validate({static_cast<const char*>(one.data()), size}, last_received_us_);
      passed += good;
      if (good < size) break;
    }
    return passed;
  }

  client_transport socket_;
  std::shared_ptr<session_loop> loop_;
  frame_validator validator_;
  std::string early_bytes_;
  std::string outbound_;
  std::function<void()> on_written_;
  std::int64_t last_received_us_ = 0;
};

// Beast finds these functions by name to close the connection. The teardown functions do nothing,
// because the session first sends the rest of outgoing_bytes() and then closes the socket itself.
inline void teardown(boost::beast::role_type, websocket_transport&,
                     boost::system::error_code& error) {
  error = {};
}
template <class Handler>
void async_teardown(boost::beast::role_type, websocket_transport& transport, Handler&& handler) {
  boost::asio::post(transport.get_executor(), [handler = std::forward<Handler>(handler)]() mutable {
    handler(boost::system::error_code{});
  });
}
inline void beast_close_socket(websocket_transport& transport) {
  boost::system::error_code ignored;
  transport.socket().close(ignored);
}

}  // namespace resalehub
