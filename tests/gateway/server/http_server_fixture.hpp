#pragma once
/// For the tests of gateway/server: an HTTP server on a loopback port with a small application, and
/// a client that sends and receives raw bytes. Tests can advance the server's clock, so that none
/// waits for a timeout.

#include <arpa/inet.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <atomic>
#include <catch2/catch.hpp>
#include <chrono>
#include <future>
#include <random>
#include <string>

#include "gateway/server/http_server.hpp"
#include "gateway/server/websocket_handshake.hpp"
#include "tests/support/standard_limits.hpp"

namespace resalehub {

class advanceable_clock final : public clock_port {
 public:
  instant now() const override { return {784'111'777'000}; }  // Sun, 06 Nov 1994 08:49:37 GMT
  std::int64_t monotonic_us() const override {
    auto since = std::chrono::steady_clock::now().time_since_epoch();
    return advanced_us_ + std::chrono::duration_cast<std::chrono::microseconds>(since).count();
  }
  void advance(std::chrono::microseconds by) { advanced_us_ += by.count(); }

 private:
  std::atomic<std::int64_t> advanced_us_{0};
};

class counted_entropy final : public entropy_port {
 public:
  std::uint64_t next() override { return ++state_; }
  void fill_with_random_bytes(void* bytes, std::size_t count) override {
    auto* to = static_cast<char*>(bytes);
    for (std::size_t i = 0; i < count; ++i) to[i] = static_cast<char>(next());
  }

 private:
  std::atomic<std::uint64_t> state_{0};
};

/// Echoes every message. The messages "close", "throw" and "flood <count>" also do that.
class echo_session final : public websocket_handler {
 public:
  explicit echo_session(std::atomic<int>& open_websockets) : open_websockets_(open_websockets) {
    ++open_websockets_;
  }
  ~echo_session() override { --open_websockets_; }
  void opened(std::shared_ptr<websocket_sender> sender) override { sender_ = std::move(sender); }
  task<void> receive(std::string_view text) override {
    if (text == "close") sender_->close(4401, "ended");
    if (text == "throw") throw std::runtime_error("a bug");
    if (text.starts_with("flood ")) {
      auto shared = std::make_shared<const std::string>(1000, 'f');
      for (int left = std::stoi(std::string(text.substr(6))); left > 0; --left)
        sender_->send(shared);
      co_return;
    }
    sender_->send(std::make_shared<const std::string>(text));
  }
  void draining() override { sender_->send(std::make_shared<const std::string>("draining")); }
  void closed() override { sender_.reset(); }

 private:
  std::atomic<int>& open_websockets_;
  std::shared_ptr<websocket_sender> sender_;
};

class one_part_stream final : public body_stream {
 public:
  explicit one_part_stream(bool fails) : fails_(fails) {}
  task<std::string> next() override { co_return std::exchange(part_, {}); }
  void end() override {}
  bool is_cut_short() const override { return fails_; }

 private:
  std::string part_ = "part";
  bool fails_;
};

class test_application final : public http_application {
 public:
  task<http_response> respond(http_request& request) override {
    ++handled;
    if (request.path == "/now") co_return http_response{.body = "now " + request.query};
    if (request.path == "/host")
      co_return http_response{.body = std::string{request.field("host").value_or("none")}};
    if (request.path == "/nothing") co_return http_response{.status = 204};
    if (request.path == "/secret") co_return http_response{.status = 401};
    if (request.path == "/big") co_return http_response{.body = std::string(8'000'000, 'b')};
    if (request.path == "/static") {
      static const std::string shared(1'000'000, 's');
      co_return http_response{.static_body = shared};
    }
    if (request.path == "/stream")
      co_return http_response{.stream =
                                  std::make_shared<one_part_stream>(request.query == "fails")};
    if (request.path == "/throw") throw std::runtime_error("a bug");
    http_response response{.content_type = "text/plain", .fields = {{"X-Bad", "a\r\nb"}}};
    response.body = std::string(name_of(request.method)) + " " + request.path + " " + request.body;
    co_return response;
  }
  bool is_websocket_path(std::string_view path) const override { return path == "/v1/ws"; }
  task<upgrade_result> upgrade(http_request& request) override {
    if (request.query != "ticket=good")
      co_return to_response(problem{code::unauthenticated, "No ticket."}, request);
    websocket_accepted accepted{std::make_unique<echo_session>(open_websockets), ""};
    const char* supported = "resalehub.v1.json";
    if (offers_subprotocol(request, supported)) accepted.subprotocol = supported;
    co_return accepted;
  }
  void on_response(const access_log_entry& entry) override {
    ++responses;
    last_status = entry.status;
  }

  std::atomic<int> handled{0}, responses{0}, last_status{0}, open_websockets{0};
};

/// A TCP client with blocking calls. The test fails if nothing arrives for five seconds.
class raw_client {
 public:
  explicit raw_client(std::uint16_t port) : socket_(::socket(AF_INET, SOCK_STREAM, 0)) {
    sockaddr_in to{};
    to.sin_family = AF_INET;
    to.sin_port = htons(port);
    to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    REQUIRE(::connect(socket_, reinterpret_cast<sockaddr*>(&to), sizeof to) == 0);
  }
  ~raw_client() { disconnect(); }
  raw_client(const raw_client&) = delete;

  void send(const std::string& bytes) {
    REQUIRE(::send(socket_, bytes.data(), bytes.size(), MSG_NOSIGNAL) ==
            static_cast<ssize_t>(bytes.size()));
  }
  /// Also when the server may have closed the connection already.
  void try_send(const std::string& bytes) {
    (void)!::send(socket_, bytes.data(), bytes.size(), MSG_NOSIGNAL);
  }
  void finish_sending() { ::shutdown(socket_, SHUT_WR); }
  void disconnect() {
    if (socket_ >= 0) ::close(socket_);
    socket_ = -1;
  }

  /// Returns the next response with its body. Pass false for responses without one (to HEAD, and
  /// 100).
  std::string read_response(bool has_body = true) {
    std::size_t head_end;
    while ((head_end = buffer_.find("\r\n\r\n")) == std::string::npos) REQUIRE(receive());
    std::size_t size = head_end + 4;
    if (auto at = buffer_.find("\r\nContent-Length: "); has_body && at < head_end)
      size += std::stoul(buffer_.substr(at + 18));
    return read_bytes(size);
  }
  std::string read_bytes(std::size_t count) {
    while (buffer_.size() < count) REQUIRE(receive());
    auto out = buffer_.substr(0, count);
    buffer_.erase(0, count);
    return out;
  }
  bool readable_within(int wait_ms) {
    pollfd wait{socket_, POLLIN, 0};
    return ::poll(&wait, 1, wait_ms) == 1;
  }
  /// Returns everything until the server closes the connection.
  std::string read_to_end() {
    while (receive()) {
    }
    return std::exchange(buffer_, {});
  }
  /// Returns the first byte and the payload of the next WebSocket frame.
  std::pair<int, std::string> read_frame() {
    auto head = read_bytes(2);
    std::size_t size = static_cast<unsigned char>(head[1]);
    if (size == 126) {
      auto more = read_bytes(2);
      size = static_cast<unsigned char>(more[0]) << 8 | static_cast<unsigned char>(more[1]);
    }
    return {static_cast<unsigned char>(head[0]), read_bytes(size)};
  }
  /// Skips frames until the close frame and returns its code.
  int read_close_code() {
    for (;;) {
      auto [first, payload] = read_frame();
      if (first != 0x88) continue;
      REQUIRE(payload.size() >= 2);
      return static_cast<unsigned char>(payload[0]) << 8 | static_cast<unsigned char>(payload[1]);
    }
  }

 private:
  bool receive() {
    pollfd wait{socket_, POLLIN, 0};
    REQUIRE(::poll(&wait, 1, 5000) == 1);
    char bytes[65536];
    auto count = ::recv(socket_, bytes, sizeof bytes, 0);
    if (count > 0) buffer_.append(bytes, static_cast<std::size_t>(count));
    return count > 0;
  }

  int socket_;
  std::string buffer_;
};

/// A running server. The destructor stops it.
struct http_server_fixture {
  explicit http_server_fixture(http_limits limits = testing::standard_limits(),
                               std::size_t loop_count = 1, tls_files tls = {})
      : loops(loop_count), server({loops, application, clock, entropy, limits, tls}) {
    port = server.listen("127.0.0.1", 0).value();
    loops.start();
  }
  ~http_server_fixture() {
    if (!stop_called) stop(milliseconds{0});
    loops.stop();
  }

  /// Returns whether the server has stopped. Sessions that are left after `within` are closed.
  bool stop(milliseconds within) {
    stop_called = true;
    std::promise<void> stopped;
    server.stop(within, [&] { stopped.set_value(); });
    return stopped.get_future().wait_for(std::chrono::seconds(5)) == std::future_status::ready;
  }

  advanceable_clock clock;
  counted_entropy entropy;
  test_application application;
  loop_group loops;
  http_server server;
  std::uint16_t port = 0;
  bool stop_called = false;
};

inline int status_of(const std::string& response) {
  return response.size() < 12 ? 0 : std::stoi(response.substr(9, 3));
}
inline bool contains(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

}  // namespace resalehub
