#include <catch2/catch.hpp>

#include "tests/gateway/server/frames.hpp"
#include "tests/gateway/server/http_server_fixture.hpp"

namespace resalehub {
namespace {

using std::chrono::seconds;

struct handshake {
  std::string line = "GET /v1/ws?ticket=good HTTP/1.1";
  std::string host = "Host: shop.test\r\n";
  std::string upgrade = "Upgrade: websocket\r\n";
  std::string connection = "Connection: Upgrade\r\n";
  std::string key = "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n";
  std::string version = "Sec-WebSocket-Version: 13\r\n";
  std::string more = "";

  std::string bytes() const {
    return line + "\r\n" + host + upgrade + connection + key + version + more + "\r\n";
  }
};

std::string response_to(const handshake& request) {
  http_server_fixture world;
  raw_client client(world.port);
  client.send(request.bytes());
  return client.read_response();
}

/// A server with a client that has an open WebSocket.
struct websocket_fixture : http_server_fixture {
  explicit websocket_fixture(http_limits limits = testing::standard_limits())
      : http_server_fixture(limits), client(port) {
    client.send(handshake{}.bytes());
    REQUIRE(status_of(client.read_response()) == 101);
  }
  int close_code_after(const std::string& bytes) {
    client.try_send(bytes);
    return client.read_close_code();
  }
  raw_client client;
};

std::string text(std::string_view payload) { return frame(0x81, payload); }
constexpr int text_first = 0x81;

std::string close_with_code(int code) {
  return frame(0x88, std::string{static_cast<char>(code >> 8), static_cast<char>(code)});
}

}  // namespace

// -- the handshake ---

TEST_CASE("a malformed handshake is refused") {
  SECTION("version 12") {
    auto response = response_to({.version = "Sec-WebSocket-Version: 12\r\n"});
    CHECK(status_of(response) == 426);
    CHECK(contains(response, "\r\nSec-WebSocket-Version: 13\r\n"));
    CHECK(contains(response, "\r\nUpgrade: websocket\r\n"));
  }
  SECTION("no version") { CHECK(status_of(response_to({.version = ""})) == 400); }
  SECTION("two versions") {
    CHECK(status_of(response_to({.more = "Sec-WebSocket-Version: 13\r\n"})) == 400);
  }
  SECTION("no key") { CHECK(status_of(response_to({.key = ""})) == 400); }
  SECTION("other keys") {
    for (const auto* key : {"abc", "dGhlIHNhbXBsZSBub25jZQ", "dGhlIHNhbXBsZSBub25jZR==",
                            "dGhlIHNhbXBsZSBub25jZQ=a", "dGhlIHNhbXBsZSBub25jZSE="})
      CHECK(status_of(response_to({.key = std::string("Sec-WebSocket-Key: ") + key + "\r\n"})) ==
            400);
  }
  SECTION("two keys") {
    CHECK(status_of(response_to({.more = "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n"})) ==
          400);
  }
  SECTION("HTTP/1.0") {
    CHECK(status_of(response_to({.line = "GET /v1/ws?ticket=good HTTP/1.0"})) == 400);
  }
  SECTION("no Host") { CHECK(status_of(response_to({.host = ""})) == 400); }
  SECTION("no Upgrade") { CHECK(status_of(response_to({.upgrade = ""})) == 400); }
  SECTION("no Connection") { CHECK(status_of(response_to({.connection = ""})) == 400); }
  SECTION("no ticket") { CHECK(status_of(response_to({.line = "GET /v1/ws HTTP/1.1"})) == 401); }
  SECTION("a body") { CHECK(status_of(response_to({.more = "Content-Length: 5\r\n"})) == 400); }
}

TEST_CASE("a valid handshake is accepted with the requested subprotocol") {
  auto response = response_to({.more = "Sec-WebSocket-Protocol: other, resalehub.v1.json\r\n"
                                       "Sec-WebSocket-Extensions: permessage-deflate\r\n"});
  CHECK(status_of(response) == 101);
  CHECK(contains(response, "\r\nSec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n"));
  CHECK(contains(response, "\r\nSec-WebSocket-Protocol: resalehub.v1.json\r\n"));
  CHECK_FALSE(contains(response, "Sec-WebSocket-Extensions"));
  CHECK_FALSE(contains(response, "Server:"));
}

TEST_CASE("the connection serves requests after a refused handshake") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send(handshake{.key = ""}.bytes() + "GET /now HTTP/1.1\r\nHost: a\r\n\r\n");
  CHECK(status_of(client.read_response()) == 400);
  CHECK(status_of(client.read_response()) == 200);
}

TEST_CASE("frames sent directly after the handshake are not lost") {
  http_server_fixture world;
  raw_client client(world.port);
  client.send(handshake{}.bytes() + text("one") + text("two").substr(0, 4));
  CHECK(status_of(client.read_response()) == 101);
  CHECK(client.read_frame() == std::pair{text_first, std::string("one")});
  client.send(text("two").substr(4));
  CHECK(client.read_frame() == std::pair{text_first, std::string("two")});
}

// -- protocol violations ---

TEST_CASE("a protocol violation closes the connection with its code") {
  websocket_fixture world;
  auto closes = [&](const std::string& bytes) { return world.close_code_after(bytes); };
  SECTION("unmasked") { CHECK(closes(std::string("\x81\x02hi")) == 1002); }
  SECTION("RSV1") { CHECK(closes(frame(0xC1, "x")) == 1002); }
  SECTION("RSV2") { CHECK(closes(frame(0xA1, "x")) == 1002); }
  SECTION("RSV3") { CHECK(closes(frame(0x91, "x")) == 1002); }
  SECTION("opcode 3") { CHECK(closes(frame(0x83, "x")) == 1002); }
  SECTION("opcode 15") { CHECK(closes(frame(0x8F, "x")) == 1002); }
  SECTION("long ping") { CHECK(closes(frame(0x89, std::string(126, 'p'))) == 1002); }
  SECTION("fragmented close") { CHECK(closes(frame(0x08, "")) == 1002); }
  SECTION("fragmented ping") { CHECK(closes(frame(0x09, "p")) == 1002); }
  SECTION("continuation first") { CHECK(closes(frame(0x80, "x")) == 1002); }
  SECTION("new data inside") { CHECK(closes(frame(0x01, "x") + text("y")) == 1002); }
  SECTION("bad UTF-8") { CHECK(closes(text("\xC3\x28")) == 1007); }
  SECTION("cut code point") { CHECK(closes(frame(0x01, "\xE2\x82") + frame(0x80, "x")) == 1007); }
  SECTION("over 64 KiB") { CHECK(closes(text(std::string(65537, 'x'))) == 1009); }
  SECTION("over 64 KiB in two fragments") {
    const std::string half(40'000, 'x');
    CHECK(closes(frame(0x01, half) + frame(0x80, half)) == 1009);
  }
  SECTION("2^63-1") {
    CHECK(closes(std::string("\x81\xFF\x7F\xFF\xFF\xFF\xFF\xFF\xFF\xFF"
                             "mask",
                             14)) == 1009);
  }
  SECTION("2^63") {
    auto code =
        closes(std::string("\x81\xFF\x80\0\0\0\0\0\0\0"
                           "mask",
                           14));
    CHECK((code == 1002 || code == 1009));
  }
  SECTION("length 5 in 64 bits") {
    CHECK(closes(std::string("\x81\xFF\0\0\0\0\0\0\0\x05"
                             "maskhello",
                             19)) == 1002);
  }
  SECTION("length 1 in 16 bits") {
    CHECK(closes(std::string("\x81\xFE\x00\x01"
                             "maskx",
                             9)) == 1002);
  }
  SECTION("close payload of 1 byte") { CHECK(closes(frame(0x88, "x")) == 1002); }
  SECTION("code 1005") { CHECK(closes(close_with_code(1005)) == 1002); }
  SECTION("code 2999") { CHECK(closes(close_with_code(2999)) == 1002); }
  SECTION("bad reason") { CHECK(closes(frame(0x88, "\x03\xE8\xFF")) == 1007); }
  SECTION("code 5000") { CHECK(closes(close_with_code(5000)) == 1002); }
  SECTION("code 65535") { CHECK(closes(close_with_code(65535)) == 1002); }
  SECTION("2,000 empty fragments") {
    std::string bytes = frame(0x01, "");
    for (int i = 0; i < 2000; ++i) bytes += frame(0x00, "");
    CHECK(closes(bytes) == 4400);
  }
  SECTION("1,000 pings") {
    std::string bytes;
    for (int i = 0; i < 1000; ++i) bytes += frame(0x89, "p");
    CHECK(closes(bytes) == 4429);
  }
  SECTION("1,000 pongs") {
    std::string bytes;
    for (int i = 0; i < 1000; ++i) bytes += frame(0x8A, "p");
    CHECK(closes(bytes) == 4429);
  }
  SECTION("binary") { CHECK(closes(frame(0x82, "x")) == 4400); }
  SECTION("messages before the violation are handled") {
    world.client.send(text("good") + frame(0x82, "bad"));
    CHECK(world.client.read_frame() == std::pair{text_first, std::string("good")});
    CHECK(world.client.read_close_code() == 4400);
  }
  world.client.disconnect();
  while (world.application.open_websockets > 0) std::this_thread::yield();
}

// -- messages, close, shutdown ---

TEST_CASE("messages are echoed in order, fragments are joined, pings are answered") {
  websocket_fixture world;
  world.client.send(text("a") + frame(0x01, "b") + frame(0x89, "ping") + frame(0x80, "c") +
                    text(std::string(65536, 'x')));
  CHECK(world.client.read_frame().second == "a");
  std::vector<std::string> next{world.client.read_frame().second, world.client.read_frame().second};
  CHECK(next == std::vector<std::string>{"ping", "bc"});
  world.client.send(close_with_code(1000));
}

TEST_CASE("frames may arrive byte by byte") {
  websocket_fixture world;
  for (const char byte : text("slow") + frame(0x82, "binary")) world.client.try_send({byte});
  CHECK(world.client.read_frame().second == "slow");
  CHECK(world.client.read_close_code() == 4400);
}

TEST_CASE("a close is answered with the same code, and the session ends") {
  websocket_fixture world;
  world.client.send(close_with_code(3001));
  CHECK(world.client.read_close_code() == 3001);
  world.client.finish_sending();
  CHECK(world.client.read_to_end().empty());
  while (world.application.open_websockets > 0) std::this_thread::yield();
}

TEST_CASE("the application can close the connection after its last message") {
  websocket_fixture world;
  world.client.send(text("close"));
  CHECK(world.client.read_close_code() == 4401);
  world.client.send(close_with_code(4401));
  CHECK(world.client.read_to_end().empty());
  while (world.application.open_websockets > 0) std::this_thread::yield();
}

TEST_CASE("an exception of the application closes the connection with 1011") {
  websocket_fixture world;
  CHECK(world.close_code_after(text("throw")) == 1011);
}

TEST_CASE("an unresponsive client is pinged, then closed with 4408") {
  websocket_fixture world;
  world.client.send(text("here"));
  world.client.read_frame();
  world.clock.advance(seconds(26));
  CHECK(world.client.read_frame().first == 0x89);
  world.clock.advance(seconds(35));
  CHECK(world.client.read_close_code() == 4408);
}

TEST_CASE("a client that does not read is closed with 4430, and its queue is freed") {
  websocket_fixture world;
  world.client.send(text("flood 1000") + text("flood 20000"));
  while (world.server.metrics().slow_consumers == 0) std::this_thread::yield();
  CHECK(world.client.read_close_code() == 4430);
}

TEST_CASE("a connection lost inside a frame frees its session") {
  websocket_fixture world;
  world.client.send(text("whole"));
  world.client.read_frame();
  world.client.send(text("half").substr(0, 7));
  CHECK(world.application.open_websockets == 1);
  world.client.disconnect();
  while (world.application.open_websockets > 0) std::this_thread::yield();
}

TEST_CASE("a stop notifies clients and closes with 1012") {
  websocket_fixture world;
  world.client.send(text("here"));
  world.client.read_frame();
  std::promise<void> stopped;
  world.server.stop(milliseconds{60'000}, [&] { stopped.set_value(); });
  CHECK(world.client.read_frame().second == "draining");
  CHECK(world.client.read_close_code() == 1012);
  world.client.send(close_with_code(1012));
  world.client.disconnect();
  CHECK(stopped.get_future().wait_for(seconds(5)) == std::future_status::ready);
}

TEST_CASE("a stop disconnects a client that does not close") {
  websocket_fixture world;
  CHECK(world.stop(milliseconds{10}));
  while (world.application.open_websockets > 0) std::this_thread::yield();
}

}  // namespace resalehub
