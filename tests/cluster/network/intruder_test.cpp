// Threats to the port where other nodes connect: clients without a valid certificate, with a wrong
// hello, with frames that are too large, and clients that are silent or flood the port.

#include <openssl/ssl.h>

#include <cerrno>
#include <csignal>
#include <fstream>
#include <memory>
#include <optional>

#include "base/encoding/message_pack.hpp"
#include "cluster/network/link_frames.hpp"
#include "tests/cluster/network/links_fixture.hpp"
#include "tests/cluster/network/relay.hpp"

using namespace resalehub;

namespace {

/// A blocking TLS client with any certificate, or none, that can send any bytes to a node.
class intruder {
 public:
  explicit intruder(std::uint16_t port, const tls_files& files = {})
      : context_(SSL_CTX_new(TLS_client_method()), SSL_CTX_free), socket_(connect_to(port)) {
    std::signal(SIGPIPE, SIG_IGN);  // OpenSSL writes to connections that the node has closed
    if (!files.certificate.empty()) {
      REQUIRE(SSL_CTX_use_certificate_chain_file(context_.get(), files.certificate.c_str()) == 1);
      REQUIRE(SSL_CTX_use_PrivateKey_file(context_.get(), files.key.c_str(), SSL_FILETYPE_PEM) ==
              1);
    }
    const timeval timeout{10, 0};
    ::setsockopt(socket_, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
    session_.reset(SSL_new(context_.get()));
    SSL_set_fd(session_.get(), socket_);
    has_tls_ = SSL_connect(session_.get()) == 1;
  }
  ~intruder() { ::close(socket_); }
  intruder(const intruder&) = delete;

  /// The client's side of the handshake succeeded; the node may still refuse the certificate.
  bool has_tls() const { return has_tls_; }
  void send_bytes(std::string_view bytes) {
    SSL_write(session_.get(), bytes.data(), static_cast<int>(bytes.size()));
  }
  void send(const link_hello& hello) { send_bytes(frame_of(packed(hello))); }
  /// Sends the header of a frame with this payload length, but no payload.
  void announce(std::size_t payload_bytes) {
    std::string header;
    for (int shift = 24; shift >= 0; shift -= 8)
      header += static_cast<char>(payload_bytes >> shift & 0xFF);
    send_bytes(header);
  }

  /// Returns the node's hello, or nothing if it closed the connection.
  std::optional<link_hello> read_hello() {
    for (;;) {
      if (const auto frame = incoming_.take()) {
        link_hello hello;
        return unpack(*frame, hello) ? std::optional(hello) : std::nullopt;
      }
      const auto space = incoming_.receive_buffer();
      const int count = SSL_read(session_.get(), space.data(), static_cast<int>(space.size()));
      if (count <= 0) return std::nullopt;
      incoming_.on_bytes_received(static_cast<std::size_t>(count));
    }
  }
  /// Waits until the node closes the connection; returns false after ten seconds without data.
  bool is_closed() {
    char bytes[4096];
    int count;
    while ((count = SSL_read(session_.get(), bytes, sizeof bytes)) > 0) {
    }
    return SSL_get_error(session_.get(), count) != SSL_ERROR_WANT_READ;
  }
  /// Like `is_closed`, but returns false if the node has closed the connection in an orderly way.
  bool is_reset() {
    errno = 0;
    return is_closed() && errno == ECONNRESET;
  }

 private:
  std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> context_;
  std::unique_ptr<SSL, decltype(&SSL_free)> session_{nullptr, SSL_free};
  int socket_;
  bool has_tls_ = false;
  frame_reader incoming_{hello_bytes_max};
};

/// Node 1 is attacked while it is connected to node 2, which must not be disturbed. Node 3 is a
/// peer, too, but does not run: the intruder may use its certificate.
struct attacked_cluster {
  explicit attacked_cluster(link_options options = fast_options())
      : one(authority.certified("n1", options), node_called(1)),
        two(authority.certified("n2"), node_called(2)) {
    one.links->set_peers({two.as_peer(), {3, "n3", "127.0.0.1:1"}});
    two.links->set_peers({one.as_peer()});
    REQUIRE(becomes_true(
        [&] { return one.listener.connections == 1 && two.listener.connections == 1; }));
  }
  ~attacked_cluster() {
    CHECK(one.listener.disconnections == disconnections_of_3);
    CHECK(one.listener.arrivals == 0);
  }

  link_hello hello_of(node_number node) const {
    return {.version = link_version,
            .cluster = "c1",
            .node = node,
            .name = "n" + std::to_string(node),
            .incarnation = 9,
            .refused = ""};
  }
  /// Returns true if node 1 refuses this hello for the expected reason.
  bool refuses(const std::string& certificate, const link_hello& hello, link_fault why) {
    const auto before = one.refused(why);
    intruder client(one.port, authority.files(certificate));
    REQUIRE(client.has_tls());
    client.send(hello);
    const auto reply = client.read_hello();
    return reply && !reply->refused.empty() && client.is_closed() && counts(why, before + 1);
  }
  bool counts(link_fault why, std::uint64_t count) {
    return becomes_true([&] { return one.refused(why) == count; });
  }
  void expect_disconnections_of_3(int count) {
    CHECK(becomes_true([&] { return one.listener.disconnections == count; }));
    const auto events = one.listener.events();
    CHECK(std::count(events.begin(), events.end(), "-3") == count);
    disconnections_of_3 = count;
  }

  certificate_fixture authority;
  linked_node one, two;
  int disconnections_of_3 = 0;
};

/// A sanitizer does not reuse freed memory at once. It reports leaks itself.
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
constexpr bool keeps_freed_memory = true;
#else
constexpr bool keeps_freed_memory = false;
#endif

std::size_t resident_bytes() {
  std::ifstream in("/proc/self/statm");
  std::size_t all = 0, resident = 0;
  in >> all >> resident;
  return resident * 4096;
}

}  // namespace

TEST_CASE("a client without a certificate is refused") {
  attacked_cluster cluster;
  intruder client(cluster.one.port);
  client.send(cluster.hello_of(3));
  CHECK_FALSE(client.read_hello());
  CHECK(cluster.counts(link_fault::no_certificate, 1));
}

TEST_CASE("a certificate of another authority and a self-signed one are refused") {
  attacked_cluster cluster;
  certificate_fixture foreign;
  intruder client(cluster.one.port, foreign.files("n3"));
  client.send(cluster.hello_of(3));
  CHECK_FALSE(client.read_hello());
  CHECK(cluster.counts(link_fault::foreign_authority, 1));
  intruder authority_itself(
      cluster.one.port, {.certificate = foreign.path + "/ca.pem", .key = foreign.path + "/ca.key"});
  CHECK_FALSE(authority_itself.read_hello());
  CHECK(cluster.counts(link_fault::foreign_authority, 2));
}

TEST_CASE("an expired certificate and one that is not yet valid are refused") {
  attacked_cluster cluster;
  auto& authority = cluster.authority;
  const auto now = authority.clock.now();
  const validity_period over{{now.unix_ms - 10 * 86'400'000LL}, 5};
  const validity_period early{{now.unix_ms + 10 * 86'400'000LL}, 5};
  REQUIRE(make_node_certificate(authority.path, "n3", over, authority.entropy));
  REQUIRE(make_node_certificate(authority.path, "n4", early, authority.entropy));
  intruder client(cluster.one.port, authority.files("n3"));
  client.send(cluster.hello_of(3));
  CHECK_FALSE(client.read_hello());
  CHECK(cluster.counts(link_fault::expired, 1));
  intruder hasty(cluster.one.port, authority.files("n4"));
  CHECK_FALSE(hasty.read_hello());
  CHECK(cluster.counts(link_fault::expired, 2));
}

TEST_CASE("a valid certificate with a wrong hello is refused") {
  attacked_cluster cluster;
  const auto good = cluster.hello_of(3);
  auto named = good;
  named.name = "n2";
  CHECK(cluster.refuses("n3", named, link_fault::wrong_name));
  CHECK(cluster.refuses("n3", cluster.hello_of(2), link_fault::wrong_name));
  auto numbered = good;
  numbered.node = 2;  // its own name with the number of another node
  CHECK(cluster.refuses("n3", numbered, link_fault::wrong_name));
  numbered.node = 77;
  CHECK(cluster.refuses("n3", numbered, link_fault::unknown_node));
  auto foreign = good;
  foreign.cluster = "c2";
  CHECK(cluster.refuses("n3", foreign, link_fault::other_cluster));
  foreign.cluster = "";
  CHECK(cluster.refuses("n3", foreign, link_fault::other_cluster));
  auto later = good;
  later.version = 2;
  CHECK(cluster.refuses("n3", later, link_fault::other_version));
  auto old = cluster.hello_of(2);
  old.incarnation = 6;  // node 2 is connected with 7
  CHECK(cluster.refuses("n2", old, link_fault::old_incarnation));
  CHECK(cluster.one.listener.connections == 1);

  intruder welcome(cluster.one.port, cluster.authority.files("n3"));
  welcome.send(good);
  const auto reply = welcome.read_hello();
  REQUIRE(reply);
  CHECK(reply->refused.empty());
  CHECK(reply->name == "n1");
  CHECK(becomes_true([&] { return cluster.one.listener.connections == 2; }));
  cluster.one.links->set_peers({cluster.two.as_peer()});
  CHECK(welcome.is_closed());
  cluster.expect_disconnections_of_3(1);
}

TEST_CASE("a connection from a lower node number to a higher one is refused") {
  certificate_fixture authority;
  linked_node nine(authority.certified("n9"), node_called(9));
  nine.links->set_peers({{3, "n3", "127.0.0.1:1"}});
  intruder client(nine.port, authority.files("n3"));
  client.send({.version = link_version,
               .cluster = "c1",
               .node = 3,
               .name = "n3",
               .incarnation = 9,
               .refused = ""});
  CHECK(client.read_hello()->refused != "");
  CHECK(becomes_true([&] { return nine.refused(link_fault::wrong_direction) == 1; }));
}

TEST_CASE("an invalid hello is refused, and a large one before it is received") {
  attacked_cluster cluster;
  intruder garbled(cluster.one.port, cluster.authority.files("n3"));
  garbled.send_bytes(frame_of("\xDF\xFF\xFF\xFF\xFF is the header of a huge map"));
  CHECK(garbled.is_closed());
  CHECK(cluster.counts(link_fault::malformed, 1));
  intruder large(cluster.one.port, cluster.authority.files("n3"));
  large.announce(hello_bytes_max + 1);
  CHECK(large.is_closed());
  CHECK(cluster.counts(link_fault::large_frame, 1));
}

TEST_CASE("a peer that announces a frame above the limit is disconnected at once") {
  attacked_cluster cluster;
  int times = 0;
  for (const auto size : {fast_options().message_bytes_max + 1, std::size_t{0xFFFF'FFFF}}) {
    intruder client(cluster.one.port, cluster.authority.files("n3"));
    client.send(cluster.hello_of(3));
    REQUIRE(client.read_hello());
    client.announce(size);
    CHECK(client.is_closed());
    CHECK(cluster.counts(link_fault::large_frame, ++times));
  }
  cluster.expect_disconnections_of_3(2);
}

TEST_CASE("a peer that stops in the middle of a frame is disconnected") {
  attacked_cluster cluster;
  intruder client(cluster.one.port, cluster.authority.files("n3"));
  client.send(cluster.hello_of(3));
  REQUIRE(client.read_hello());
  client.announce(5);
  client.send_bytes("four");
  CHECK(client.is_closed());
  CHECK(cluster.counts(link_fault::heartbeat_timeout, 1));
  cluster.expect_disconnections_of_3(1);
}

TEST_CASE("a silent peer gets a reset, which needs no acknowledgement of earlier bytes") {
  attacked_cluster cluster;
  intruder client(cluster.one.port, cluster.authority.files("n3"));
  client.send(cluster.hello_of(3));
  REQUIRE(client.read_hello());
  CHECK(client.is_reset());
  cluster.expect_disconnections_of_3(1);
}

TEST_CASE("plain bytes are refused") {
  attacked_cluster cluster;
  int count = 0;
  for (const std::string bytes : {"GET / HTTP/1.1\r\nHost: here\r\n\r\n", "\x16\x03\x01\xFF\xFF",
                                  "anything at all, as long as it is no TLS at all ........"}) {
    const int plain = connect_to(cluster.one.port);
    REQUIRE(::send(plain, bytes.data(), bytes.size(), MSG_NOSIGNAL) > 0);
    ::shutdown(plain, SHUT_WR);
    char reply[256];
    while (::recv(plain, reply, sizeof reply, 0) > 0) {
    }
    ::close(plain);
    ++count;
  }
  CHECK(becomes_true([&] {
    return cluster.one.refused(link_fault::protocol_error) +
               cluster.one.refused(link_fault::connection_lost) ==
           static_cast<std::uint64_t>(count);
  }));
  CHECK(cluster.one.refused(link_fault::protocol_error) >= 2);
}

TEST_CASE("silent connections are limited in number and time, and do not delay peers") {
  auto options = fast_options();
  options.half_open_max = 8;
  attacked_cluster cluster(options);
  intruder half_hello(cluster.one.port, cluster.authority.files("n3"));
  half_hello.announce(100);
  CHECK(half_hello.is_closed());
  CHECK(cluster.counts(link_fault::handshake_timeout, 1));
  std::vector<int> silent;
  for (int i = 0; i < 100; ++i) silent.push_back(connect_to(cluster.one.port));
  REQUIRE(becomes_true([&] { return cluster.one.refused(link_fault::too_many_pending) >= 90; }));
  CHECK(cluster.one.links->metrics().half_open <= 9);
  intruder welcome(cluster.one.port, cluster.authority.files("n3"));
  welcome.send(cluster.hello_of(3));
  CHECK(welcome.read_hello());
  CHECK(becomes_true([&] { return cluster.one.links->metrics().half_open == 0; }));
  CHECK(cluster.one.refused(link_fault::handshake_timeout) > 1);
  for (const int one : silent) ::close(one);
  cluster.one.links->set_peers({cluster.two.as_peer()});
  CHECK(welcome.is_closed());
  cluster.expect_disconnections_of_3(1);
}

TEST_CASE("a flood of invalid connections leaks no memory") {
  attacked_cluster cluster;
  certificate_fixture foreign;
  const auto files = foreign.files("n3");
  const auto attack = [&](int times) {
    for (int i = 0; i < times; ++i) {
      intruder client(cluster.one.port, files);
      const int plain = connect_to(cluster.one.port);
      (void)!::send(plain, "GET / HTTP/1.1\r\n\r\n", 18, MSG_NOSIGNAL);
      ::close(plain);
    }
    REQUIRE(becomes_true([&] { return cluster.one.links->metrics().half_open == 0; }));
  };
  attack(50);
  const auto before = resident_bytes();
  attack(300);
  if (!keeps_freed_memory) CHECK(resident_bytes() < before + (3 << 20));
  CHECK(cluster.one.refused(link_fault::foreign_authority) >= 350);
}
