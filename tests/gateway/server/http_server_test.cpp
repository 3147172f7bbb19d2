#include <catch2/catch.hpp>

#include "gateway/server/connection_pace.hpp"
#include "tests/gateway/server/http_server_fixture.hpp"

namespace resalehub {
namespace {

const std::string host = "Host: shop.test\r\n";
std::string get_request(const std::string& target, const std::string& fields = "") {
  return "GET " + target + " HTTP/1.1\r\n" + host + fields + "\r\n";
}
std::string post(const std::string& fields, const std::string& body) {
  return "POST /echo HTTP/1.1\r\n" + host + fields + "\r\n" + body;
}

using std::chrono::seconds;

/// Advances the server's clock until something arrives, and returns everything until the connection
/// is closed. One step may not be enough, because the server may not have started to wait yet.
std::string response_after(http_server_fixture& world, raw_client& client, seconds by) {
  do world.clock.advance(by);
  while (!client.readable_within(500));
  return client.read_to_end();
}

}  // namespace

// -- errors, timeouts and limits ---

TEST_CASE("after a framing error no further request is handled") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send(post("Content-Length: 5\r\nTransfer-Encoding: chunked\r\n", "0\r\n\r\n") +
              get_request("/now"));
  auto responses = client.read_to_end();
  CHECK(status_of(responses) == 400);
  CHECK(contains(responses, "\"code\":\"ambiguous_framing\""));
  CHECK(contains(responses, "\r\nConnection: close\r\n"));
  CHECK(responses.find("HTTP/1.1", 1) == std::string::npos);
  CHECK(world.application.handled == 0);
  CHECK(world.application.last_status == 400);
}

TEST_CASE("an error that is not about framing keeps the connection open") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send("BREW / HTTP/1.1\r\n" + host + "\r\n" + get_request("/now?a"));
  CHECK(status_of(client.read_response()) == 501);
  CHECK(contains(client.read_response(), "now a"));
}

TEST_CASE("a stream that is cut short ends without the last chunk") {
  http_server_fixture world;
  raw_client whole(world.port), cut(world.port);
  whole.send(get_request("/stream"));
  CHECK(whole.read_to_end().ends_with("4\r\npart\r\n0\r\n\r\n"));
  cut.send(get_request("/stream?fails"));
  CHECK(cut.read_to_end().ends_with("4\r\npart\r\n"));
}

TEST_CASE("an error response to HEAD has no content") {
  for (const auto& head :
       {"HEAD /now HTTP/1.1\r\n" + host + "bad\r\n\r\n", "HEAD /now HTTP/2.0\r\n" + host + "\r\n",
        "HEAD /" + std::string(10'000, 'x') + " HTTP/1.1\r\n" + host + "\r\n"}) {
    http_server_fixture world;
    raw_client client(world.port);
    client.send(head);
    CHECK(client.read_to_end().ends_with("\r\n\r\n"));
  }
}

TEST_CASE("an absolute target overrides the Host header") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send("GET http://shop.test:80/host HTTP/1.1\r\nHost: evil.example\r\n\r\n");
  CHECK(contains(client.read_response(), "shop.test:80"));
}

TEST_CASE("TRACE is answered with the methods that are allowed") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send("TRACE / HTTP/1.1\r\n" + host + "\r\n");
  auto response = client.read_response();
  CHECK(status_of(response) == 405);
  CHECK(contains(response, "\r\nAllow: GET, HEAD, POST"));
}

TEST_CASE("a body that ends early runs no handler") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send(post("Content-Length: 9\r\n", "hello"));
  client.finish_sending();
  CHECK(client.read_to_end().empty());
  CHECK(world.application.handled == 0);
  CHECK(world.server.metrics().aborted_requests == 1);
}

TEST_CASE("a body over the limit is refused before it is read, also with 100-continue") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send(post("Expect: 100-continue\r\nContent-Length: 1048577\r\n", ""));
  CHECK(status_of(client.read_to_end()) == 413);
}

TEST_CASE("a client that is still sending can read the error response") {
  http_server_fixture world;
  raw_client client(world.port);
  client.try_send(post("Transfer-Encoding: chunked\r\n", "1;" + std::string(1'000'000, 'a')));
  CHECK(status_of(client.read_to_end()) == 400);
}

TEST_CASE("a slowly sent head is refused after ten seconds") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send(get_request("/now") + "GET / HT");
  client.read_response();
  auto response = response_after(world, client, seconds(11));
  CHECK(status_of(response) == 408);
  CHECK(contains(response, "request_timeout"));
  CHECK(world.server.metrics().timed_out == 1);
}

TEST_CASE("a slowly sent body is refused by its rate") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send(post("Expect: 100-continue\r\nTransfer-Encoding: chunked\r\n", ""));
  CHECK(status_of(client.read_response(false)) == 100);
  client.send("5;");  // the line before a chunk counts as body
  CHECK(status_of(response_after(world, client, seconds(6))) == 408);
  CHECK(world.application.handled == 0);
}

TEST_CASE("a fast start of a body does not buy a long silence") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send(post("Content-Length: 1000000\r\n", std::string(999'999, 'x')));
  const auto sent_us = world.clock.monotonic_us();
  CHECK(status_of(response_after(world, client, seconds(16))) == 408);
  CHECK(world.clock.monotonic_us() - sent_us < 300'000'000);  // the average would allow 976 s
}

TEST_CASE("a static body keeps its place among pipelined responses") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send(get_request("/now?1") + get_request("/static") + "HEAD /static HTTP/1.1\r\n" + host +
              "\r\n" + get_request("/now?2"));
  CHECK(client.read_response().ends_with("now 1"));
  CHECK(client.read_response().ends_with("\r\n\r\n" + std::string(1'000'000, 's')));
  CHECK(contains(client.read_response(false), "\r\nContent-Length: 1000000\r\n"));
  CHECK(client.read_response().starts_with("HTTP/1.1 200"));
}

TEST_CASE("an idle connection is closed without a response") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send(get_request("/now"));
  client.read_response();
  CHECK(response_after(world, client, seconds(31)).empty());
}

TEST_CASE("a client that does not read is disconnected after a minute") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send(get_request("/big"));
  client.read_bytes(10);  // the rest does not fit into the socket buffers
  while (world.server.metrics().write_timeouts == 0) {
    world.clock.advance(seconds(61));
    std::this_thread::yield();
  }
  CHECK(client.read_to_end().size() < 8'000'000);
}

TEST_CASE("a connection over the limit gets an error response") {
  auto limits = testing::standard_limits();
  limits.connections = 2;
  http_server_fixture world(limits);
  raw_client first(world.port), second(world.port);
  first.send(get_request("/now"));
  first.read_response();
  second.send(get_request("/now"));
  second.read_response();
  raw_client third(world.port);
  third.try_send(get_request("/now"));
  auto response = third.read_to_end();
  CHECK(status_of(response) == 503);
  CHECK(contains(response, "overloaded"));
  CHECK(contains(response, "\r\nRetry-After: 1\r\n"));
  CHECK(world.server.metrics().rejected == 1);
  first.disconnect();
  // The server accepts another connection when it has noticed that the first one is closed.
  int status = 503;
  while (status == 503) {
    raw_client again(world.port);
    again.try_send(get_request("/now", "Connection: close\r\n"));
    status = status_of(again.read_to_end());
  }
  CHECK(status == 200);
}

TEST_CASE("connections above the rate limit wait; open ones are not affected") {
  auto limits = testing::standard_limits();
  limits.connections_per_second = 2;
  http_server_fixture world(limits);
  raw_client first(world.port), second(world.port), third(world.port);
  first.send(get_request("/now"));
  first.read_response();
  second.send(get_request("/now"));
  second.read_response();
  third.send(get_request("/now"));
  first.send(get_request("/now"));
  first.read_response();
  CHECK(world.application.handled == 3);
  CHECK(status_of(third.read_response()) == 200);
}

TEST_CASE("a flood of connections from one address delays no other address") {
  connection_pace pace{50};
  for (steady_instant now{5000}; now < steady_instant{25'000}; now = now + milliseconds{100}) {
    milliseconds flood_waits{};
    for (int i = 0; i < 400; ++i) flood_waits = pace.take_turn("flood", now);
    CHECK((flood_waits > seconds(1) && flood_waits <= seconds(10)));
    CHECK(pace.take_turn("visitor", now) == milliseconds{});
  }
  for (int i = 0; i < 50; ++i) CHECK(pace.take_turn("flood", {60'000}) == milliseconds{});
}

// -- responses ---

TEST_CASE("every response has the required headers") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send(get_request("/now?x=1"));
  auto response = client.read_response();
  CHECK(status_of(response) == 200);
  CHECK(contains(response, "\r\nDate: Sun, 06 Nov 1994 08:49:37 GMT\r\n"));
  CHECK(contains(response, "\r\nContent-Type: application/json\r\n"));
  CHECK(contains(response, "\r\nContent-Length: 7\r\n"));
  CHECK(contains(response, "\r\nRequest-Id: "));
  CHECK(contains(response, "\r\nCache-Control: no-store\r\n"));
  CHECK(contains(response, "\r\nX-Content-Type-Options: nosniff\r\n"));
  CHECK_FALSE(contains(response, "\r\nServer:"));
  CHECK_FALSE(contains(response, "\r\nConnection:"));
  CHECK(response.ends_with("\r\n\r\nnow x=1"));
}

TEST_CASE("HEAD has no content, 204 no length, 401 a WWW-Authenticate header") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send("HEAD /now HTTP/1.1\r\n" + host + "\r\n");
  CHECK(contains(client.read_response(false), "\r\nContent-Length: 4\r\n"));
  client.send(get_request("/nothing"));
  CHECK_FALSE(contains(client.read_response(), "Content-Length"));
  client.send(get_request("/secret"));
  CHECK(contains(client.read_response(), "\r\nWWW-Authenticate: Bearer\r\n"));
}

TEST_CASE("a response header cannot contain a line break") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send(get_request("/else"));
  CHECK(contains(client.read_response(), "\r\nX-Bad: a  b\r\n"));
}

TEST_CASE("an exception of the application gives a 500 response") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send(get_request("/throw") + get_request("/now?after"));
  auto response = client.read_response();
  CHECK(status_of(response) == 500);
  CHECK(contains(response, "\"effect\":\"none\""));
  CHECK(contains(client.read_response(), "now after"));
}

TEST_CASE("bodies with a length or in chunks may arrive byte by byte") {
  http_server_fixture world;
  raw_client client(world.port);
  for (const auto& request :
       {post("Content-Length: 5\r\n", "hello"),
        post("Transfer-Encoding: chunked\r\n", "2;x\r\nhe\r\n3\r\nllo\r\n0\r\n\r\n")}) {
    for (char byte : request) client.send(std::string(1, byte));
    CHECK(client.read_response().ends_with("POST /echo hello"));
  }
  client.send(post("Content-Length: 1000000\r\n", std::string(1'000'000, 'x')));
  CHECK(client.read_response().ends_with("POST /echo " + std::string(1'000'000, 'x')));
}

TEST_CASE("an empty chunked body may arrive in pieces") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send(post("Transfer-Encoding: chunked\r\n", "0\r\n"));
  client.send("\r");
  client.send("\n");
  CHECK(status_of(client.read_response()) == 200);
}

TEST_CASE("a client that expects 100-continue gets it before the response") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send(post("Expect: 100-continue\r\nContent-Length: 5\r\n", ""));
  CHECK(client.read_response(false) == "HTTP/1.1 100 Continue\r\n\r\n");
  client.send("hello");
  CHECK(client.read_response().ends_with("POST /echo hello"));
}

TEST_CASE("500 pipelined requests are answered in order") {
  http_server_fixture world;
  raw_client client(world.port);
  std::string requests;
  for (int i = 0; i < 500; ++i)
    requests += i % 2 == 0 ? get_request("/now?" + std::to_string(i))
                           : get_request("/later" + std::to_string(i));
  client.send(requests);
  for (int i = 0; i < 500; ++i) {
    auto response = client.read_response();
    auto number = std::to_string(i);
    REQUIRE(response.ends_with(i % 2 == 0 ? "now " + number : "GET /later" + number + " "));
  }
}

TEST_CASE("a connection serves a thousand requests, then closes") {
  auto limits = testing::standard_limits();
  limits.requests_per_connection = 3;
  http_server_fixture world(limits);
  raw_client client(world.port);
  client.send(get_request("/now") + get_request("/now") + get_request("/now") +
              get_request("/now"));
  auto responses = client.read_to_end();
  CHECK(world.application.handled == 3);
  CHECK(responses.find("Connection: close") > responses.rfind("HTTP/1.1"));
}

TEST_CASE("a peer that asks to close is answered and closed") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send(get_request("/now", "Connection: keep-alive\r\nConnection: close\r\n") +
              get_request("/now"));
  auto response = client.read_to_end();
  CHECK(contains(response, "\r\nConnection: close\r\n"));
  CHECK(world.application.handled == 1);
}

TEST_CASE("an HTTP/1.0 connection is closed unless it asks for keep-alive") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send("GET /now HTTP/1.0\r\nConnection: keep-alive\r\n\r\n");
  CHECK(contains(client.read_response(), "\r\nConnection: keep-alive\r\n"));
  client.send("GET /now HTTP/1.0\r\n\r\n");
  CHECK(contains(client.read_to_end(), "\r\nConnection: close\r\n"));
}

TEST_CASE("OPTIONS * lists the supported methods") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send("OPTIONS * HTTP/1.1\r\n" + host + "\r\n");
  auto response = client.read_response();
  CHECK(status_of(response) == 204);
  CHECK(contains(response, "\r\nAllow: GET, "));
}

TEST_CASE("several loops share the connections") {
  http_server_fixture world(testing::standard_limits(), 3);
  std::vector<std::unique_ptr<raw_client>> clients;
  for (int i = 0; i < 9; ++i) clients.push_back(std::make_unique<raw_client>(world.port));
  for (auto& client : clients) client->send(get_request("/now?a"));
  for (auto& client : clients) CHECK(status_of(client->read_response()) == 200);
  clients.clear();
  CHECK(world.stop(milliseconds{1000}));
}

// -- shutdown ---

TEST_CASE("a stop closes idle connections and accepts no more") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send(get_request("/now"));
  client.read_response();
  CHECK(world.stop(milliseconds{1000}));
  CHECK(client.read_to_end().empty());
}

TEST_CASE("a stop waits for running requests up to a limit") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send(post("Expect: 100-continue\r\nContent-Length: 5\r\n", ""));
  client.read_response(false);
  SECTION("the request ends in time") {
    std::promise<void> stopped;
    world.server.stop(milliseconds{60'000}, [&] { stopped.set_value(); });
    client.send("hello");
    CHECK(contains(client.read_to_end(), "\r\nConnection: close\r\n"));
    client.disconnect();
    CHECK(stopped.get_future().wait_for(seconds(5)) == std::future_status::ready);
  }
  SECTION("the request does not end in time") {
    CHECK(world.stop(milliseconds{10}));
    CHECK(client.read_to_end().empty());
  }
}

TEST_CASE("the accepting loop is destroyed after the handlers of all other loops") {
  std::vector<std::size_t> destroyed;
  {
    loop_group loops(3);
    for (std::size_t n = 0; n < loops.size(); ++n) {
      const std::shared_ptr<void> guard(nullptr, [&, n](void*) { destroyed.push_back(n); });
      boost::asio::post(loops.executor(n), [guard] {});
    }
  }
  REQUIRE(destroyed.size() == 3);
  CHECK(destroyed.back() == 0);
}

TEST_CASE("an unavailable address is reported as an error") {
  http_server_fixture world;
  loop_group loops(1);
  http_server second({loops, world.application, world.clock, world.entropy, {}});
  auto refused = second.listen("127.0.0.1", world.port);
  REQUIRE_FALSE(refused.ok());
  CHECK(contains(refused.problem().detail, "Cannot listen on 127.0.0.1 port"));
  CHECK_FALSE(second.listen("nowhere", 0).ok());
}

}  // namespace resalehub

TEST_CASE("the response to a connection over the limit ignores other clients' requests") {
  auto limits = testing::standard_limits();
  limits.connections = 1;
  http_server_fixture world(limits);
  raw_client first(world.port);
  first.send("HEAD /now HTTP/1.1\r\n" + host + "\r\n");
  first.read_response(false);
  raw_client second(world.port);
  CHECK(contains(second.read_to_end(), "overloaded"));  // a response to HEAD would have no body
}
