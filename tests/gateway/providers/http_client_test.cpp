#include "gateway/providers/http_client.hpp"

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <atomic>
#include <catch2/catch.hpp>
#include <future>
#include <thread>

#include "gateway/providers/async_client.hpp"

using namespace resalehub;

namespace {

/// Accepts one connection, reads one request and sends `response`. If that is empty, it waits until
/// the client closes the connection.
class one_response_server {
 public:
  explicit one_response_server(std::string response) : response_(std::move(response)) {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof address;
    REQUIRE(::bind(listener_, reinterpret_cast<sockaddr*>(&address), size) == 0);
    REQUIRE(::listen(listener_, 1) == 0);
    REQUIRE(::getsockname(listener_, reinterpret_cast<sockaddr*>(&address), &size) == 0);
    url = "http://127.0.0.1:" + std::to_string(ntohs(address.sin_port)) + "/path?a=b";
    thread_ = std::thread([this] { serve(); });
  }
  ~one_response_server() {
    if (thread_.joinable()) thread_.join();
    ::close(listener_);
  }

  /// Waits until the connection is closed.
  const std::string& request() {
    thread_.join();
    return request_;
  }

  void wait_for_connection() { accepted_.get_future().wait(); }

  std::string url;

 private:
  void serve() {
    const int connection = ::accept(listener_, nullptr, nullptr);
    accepted_.set_value();
    char bytes[4096];
    while (response_.empty() || !is_complete()) {
      const auto count = ::recv(connection, bytes, sizeof bytes, 0);
      if (count <= 0) break;
      request_.append(bytes, static_cast<std::size_t>(count));
    }
    ::send(connection, response_.data(), response_.size(), MSG_NOSIGNAL);
    ::close(connection);
  }
  bool is_complete() const {
    return request_.ends_with(request_.starts_with("POST") ? "}" : "\r\n\r\n");
  }

  int listener_ = ::socket(AF_INET, SOCK_STREAM, 0);
  std::string response_;
  std::string request_;
  std::promise<void> accepted_;
  std::thread thread_;
};

client_request get(const std::string& url) {
  return {.method = "GET",
          .url = url,
          .fields = {},
          .body = {},
          .timeout = milliseconds{10'000},
          .response_bytes_max = 10};
}

struct settable_clock final : clock_port {
  instant now() const override { return {}; }
  std::int64_t monotonic_us() const override { return seconds * 1'000'000; }
  std::atomic<std::int64_t> seconds{0};
};

std::future<result<client_response>> start_request(async_client& client, client_request request) {
  auto outcome = std::make_shared<std::promise<result<client_response>>>();
  client.send(std::move(request), [outcome](auto response) { outcome->set_value(response); });
  return outcome->get_future();
}

}  // namespace

TEST_CASE("a request is sent with its header fields and its body") {
  one_response_server server("HTTP/1.1 409 Conflict\r\nContent-Length: 2\r\n\r\nno");
  auto request = get(server.url);
  request.method = "POST";
  request.fields = {"Content-Type: application/json", "Idempotency-Key: 1"};
  request.body = "{\"a\":1}";
  http_client client;
  const auto response = client.send(request);
  REQUIRE(response);
  CHECK(response->status == 409);
  CHECK(response->body == "no");
  const auto& received = server.request();
  CHECK(received.starts_with("POST /path?a=b HTTP/1.1\r\n"));
  CHECK(received.find("\r\nContent-Type: application/json\r\n") != std::string::npos);
  CHECK(received.find("\r\nIdempotency-Key: 1\r\n") != std::string::npos);
  CHECK(received.find("Expect") == std::string::npos);
  CHECK(received.ends_with("\r\n\r\n{\"a\":1}"));
}

TEST_CASE("a redirect is returned, not followed") {
  one_response_server server(
      "HTTP/1.1 302 Found\r\nLocation: http://127.0.0.1:1/\r\nContent-Length: 0\r\n\r\n");
  const auto response = http_client{}.send(get(server.url));
  REQUIRE(response);
  CHECK(response->status == 302);
}

TEST_CASE("a response without a length ends with the connection") {
  one_response_server server("HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n0123456789");
  const auto response = http_client{}.send(get(server.url));
  REQUIRE(response);
  CHECK(response->body == "0123456789");
}

TEST_CASE("a response that is too large is an error") {
  one_response_server server("HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n0123456789a");
  const auto response = http_client{}.send(get(server.url));
  REQUIRE_FALSE(response);
  CHECK(response.problem().detail == "the response is larger than 10 bytes");
}

TEST_CASE("a server that does not respond in time is an error") {
  one_response_server server("");
  auto request = get(server.url);
  request.timeout = milliseconds{50};
  const auto response = http_client{}.send(request);
  REQUIRE_FALSE(response);
  CHECK(response.problem().detail == "no complete response within 50 ms");
}

TEST_CASE("a refused connection and other protocols are errors") {
  const auto refused = http_client{}.send(get("http://127.0.0.1:1/"));
  REQUIRE_FALSE(refused);
  CHECK(refused.problem().detail == "Connection refused");
  CHECK_FALSE(http_client{}.send(get("file:///etc/passwd")));
}

TEST_CASE("a silent server does not delay the other requests of an asynchronous client") {
  one_response_server silent("");
  one_response_server busy("HTTP/1.1 429 No\r\nRetry-After:  7 \r\nContent-Length: 0\r\n\r\n");
  settable_clock clock;
  async_client client({.connections_max = 2, .queued_max = 2}, clock);
  auto unanswered = start_request(client, get(silent.url));
  silent.wait_for_connection();
  CHECK(start_request(client, get(busy.url)).get()->fields.at("retry-after") == "7");
  client.stop();
  CHECK(unanswered.get().problem().code == code::overloaded);
  CHECK(start_request(client, get(busy.url)).get().problem().code == code::overloaded);
}

TEST_CASE("requests beyond the limit of connections wait in a bounded queue") {
  one_response_server silent("");
  settable_clock clock;
  async_client client({.connections_max = 1, .queued_max = 1}, clock);
  start_request(client, get(silent.url));
  silent.wait_for_connection();
  const auto refused = get("http://127.0.0.1:1/");  // would end with provider_error
  auto queued = start_request(client, refused);
  CHECK(start_request(client, refused).get().problem().code == code::overloaded);
  SECTION("until their timeout") { clock.seconds = 11; }
  SECTION("until the client stops") { client.stop(); }
  CHECK(queued.get().problem().code == code::overloaded);
}

TEST_CASE("a queued request starts when a connection is free") {
  settable_clock clock;
  async_client client({.connections_max = 1, .queued_max = 100}, clock);
  std::vector<std::future<result<client_response>>> all;
  for (int n = 0; n < 100; ++n) all.push_back(start_request(client, get("http://127.0.0.1:1/")));
  for (auto& one : all) CHECK(one.get().problem().detail == "Connection refused");
}
