#include "cluster/network/tls_links.hpp"

#include <ifaddrs.h>

#include <fstream>
#include <future>

#include "cluster/network/link_frames.hpp"
#include "tests/cluster/network/links_fixture.hpp"
#include "tests/cluster/network/relay.hpp"

using namespace resalehub;

namespace {

/// Nodes 1 and 2, connected through a proxy.
struct proxied_pair {
  explicit proxied_pair(link_options options = fast_options())
      : one(authority.certified("n1", options), node_called(1)),
        proxy(one.port),
        two(authority.certified("n2", options), node_called(2)) {
    one.links->set_peers({two.as_peer()});
    two.links->set_peers({{1, "n1", proxy.address()}});
    REQUIRE(becomes_true(
        [&] { return one.listener.connections == 1 && two.listener.connections == 1; }));
  }

  certificate_fixture authority;
  linked_node one;
  relay proxy;
  linked_node two;
};

/// Sends all messages, and waits while the lane is full.
void send_all(linked_node& from, node_number to, lane way, const std::vector<std::string>& all) {
  for (const auto& text : all)
    REQUIRE(becomes_true([&] { return from.links->send(to, way, text); }));
}

std::vector<std::string> numbered(int count) {
  std::vector<std::string> out;
  for (int i = 0; i < count; ++i) out.push_back("message " + std::to_string(i));
  return out;
}

std::vector<std::string> texts(recording_listener& listener, node_number from) {
  std::vector<std::string> out;
  for (const auto& one : listener.messages())
    if (one.from == from) out.push_back(one.text);
  return out;
}

/// An IPv4 address of this machine other than 127.x.x.x; empty if it has none.
std::string external_address() {
  ifaddrs* all = nullptr;
  std::string found;
  if (::getifaddrs(&all) != 0) return found;
  for (auto* one = all; one != nullptr && found.empty(); one = one->ifa_next) {
    if (one->ifa_addr == nullptr || one->ifa_addr->sa_family != AF_INET) continue;
    char text[INET_ADDRSTRLEN];
    const auto* v4 = reinterpret_cast<const sockaddr_in*>(one->ifa_addr);
    ::inet_ntop(AF_INET, &v4->sin_addr, text, sizeof text);
    if (!std::string_view(text).starts_with("127.")) found = text;
  }
  ::freeifaddrs(all);
  return found;
}

}  // namespace

TEST_CASE("links without certificates are allowed on loopback addresses only") {
  linked_node one(fast_options(), node_called(1)), two(fast_options(), node_called(2));
  auto refused = one.links->listen("0.0.0.0", 0);
  REQUIRE_FALSE(refused);
  CHECK(refused.problem().detail.find("links.certificate") != std::string::npos);
  one.links->set_peers({two.as_peer()});
  two.links->set_peers({one.as_peer()});
  REQUIRE(becomes_true([&] { return two.listener.connections == 1; }));
  send_all(two, 1, lane::urgent, numbered(100));
  REQUIRE(becomes_true([&] { return one.listener.arrivals == 100; }));
  CHECK(texts(one.listener, 2) == numbered(100));
  if (const auto outside = external_address(); !outside.empty()) {
    const int listener = ::socket(AF_INET, SOCK_STREAM, 0);
    sockaddr_in here{};
    here.sin_family = AF_INET;
    ::inet_pton(AF_INET, outside.c_str(), &here.sin_addr);
    REQUIRE(::bind(listener, reinterpret_cast<sockaddr*>(&here), sizeof here) == 0);
    REQUIRE(::listen(listener, 4) == 0);
    socklen_t size = sizeof here;
    ::getsockname(listener, reinterpret_cast<sockaddr*>(&here), &size);
    two.links->set_peers({{1, "n1", outside + ":" + std::to_string(ntohs(here.sin_port))}});
    CHECK(becomes_true([&] { return two.refused(link_fault::not_loopback) > 0; }));
    ::close(listener);
  }
}

TEST_CASE("links with an invalid certificate do not start") {
  certificate_fixture authority;
  real_clock clock;
  real_entropy entropy;
  auto options = authority.certified("n1");
  CHECK(tls_links::make(options, node_called(1), {clock, entropy}));
  CHECK_FALSE(tls_links::make(options, node_called(2), {clock, entropy}));
  options.files.key.clear();
  CHECK_FALSE(tls_links::make(options, node_called(1), {clock, entropy}));
}

TEST_CASE("two nodes share one connection and receive messages in order") {
  certificate_fixture authority;
  linked_node one(authority.certified("n1"), node_called(1, 11));
  linked_node two(authority.certified("n2"), node_called(2, 22));
  CHECK_FALSE(one.links->send(2, lane::urgent, "nobody is there"));
  two.links->set_peers({one.as_peer(), two.as_peer()});
  one.links->set_peers({one.as_peer(), two.as_peer()});
  REQUIRE(
      becomes_true([&] { return one.listener.connections == 1 && two.listener.connections == 1; }));
  CHECK(one.listener.events() == std::vector<std::string>{"+2 22"});
  CHECK(two.listener.events() == std::vector<std::string>{"+1 11"});
  send_all(one, 2, lane::urgent, numbered(3000));
  send_all(two, 1, lane::bulk, numbered(3000));
  REQUIRE(
      becomes_true([&] { return one.listener.arrivals == 3000 && two.listener.arrivals == 3000; }));
  CHECK(texts(one.listener, 2) == numbered(3000));
  CHECK(texts(two.listener, 1) == numbered(3000));
  CHECK(one.listener.messages()[0].incarnation == 22);
  CHECK(one.links->metrics().connections == 1);
  CHECK(two.links->metrics().connections == 1);
}

TEST_CASE("three nodes are fully connected; a removed peer is disconnected") {
  certificate_fixture authority;
  linked_node one(authority.certified("n1"), node_called(1));
  linked_node two(authority.certified("n2"), node_called(2));
  linked_node three(authority.certified("n3"), node_called(3));
  const std::vector<peer> all{one.as_peer(), two.as_peer(), three.as_peer()};
  for (auto* node : {&one, &two, &three}) node->links->set_peers(all);
  for (auto* node : {&one, &two, &three})
    REQUIRE(becomes_true([&] { return node->listener.connections == 2; }));
  for (auto* from : {&one, &two, &three})
    for (auto* to : {&one, &two, &three})
      if (from != to) send_all(*from, to->identity.node, lane::urgent, numbered(50));
  for (auto* node : {&one, &two, &three})
    REQUIRE(becomes_true([&] { return node->listener.arrivals == 100; }));
  CHECK(texts(three.listener, 1) == numbered(50));
  CHECK(texts(three.listener, 2) == numbered(50));

  one.links->set_peers({one.as_peer(), two.as_peer()});
  REQUIRE(becomes_true([&] { return one.listener.disconnections == 1; }));
  REQUIRE(
      becomes_true([&] { return one.refused(link_fault::unknown_node) > 0; }));  // it dials again
  CHECK_FALSE(one.links->send(3, lane::urgent, "you were removed"));
  CHECK(one.links->send(2, lane::urgent, "you were not"));
}

TEST_CASE("a lost connection is reported and made again") {
  proxied_pair pair;
  pair.proxy.cut();
  REQUIRE(becomes_true(
      [&] { return pair.one.listener.connections == 2 && pair.two.listener.connections == 2; }));
  CHECK(pair.one.listener.events() == std::vector<std::string>{"+2 7", "-2", "+2 7"});
  send_all(pair.one, 2, lane::urgent, numbered(10));
  send_all(pair.two, 1, lane::urgent, numbered(10));
  CHECK(becomes_true(
      [&] { return pair.one.listener.arrivals == 10 && pair.two.listener.arrivals == 10; }));
}

TEST_CASE("both ends notice a silent connection, and use it again when it recovers") {
  proxied_pair pair;
  const auto begin = std::chrono::steady_clock::now();
  pair.proxy.pause();
  REQUIRE(becomes_true([&] {
    return pair.one.listener.disconnections == 1 && pair.two.listener.disconnections == 1;
  }));
  const auto took = std::chrono::steady_clock::now() - begin;
  CHECK(took > std::chrono::milliseconds(400));
  CHECK(pair.one.refused(link_fault::heartbeat_timeout) == 1);
  CHECK_FALSE(pair.one.links->send(2, lane::urgent, "into the void"));
  pair.proxy.resume();
  CHECK(becomes_true(
      [&] { return pair.one.listener.connections == 2 && pair.two.listener.connections == 2; }));
}

TEST_CASE("an idle link stays connected") {
  proxied_pair pair;
  const auto before = pair.two.links->metrics().bytes_sent.load();
  const auto heartbeats = 30 * frame_header_bytes;
  REQUIRE(becomes_true([&] { return pair.two.links->metrics().bytes_sent > before + heartbeats; }));
  CHECK(pair.one.listener.disconnections == 0);
  CHECK(pair.two.listener.disconnections == 0);
}

TEST_CASE("a peer that does not read fills its lane, which then refuses messages") {
  auto options = fast_options();
  options.dead_ms = 60'000;
  options.queue_bytes_max = {2 << 20, 1 << 20};
  proxied_pair pair(options);
  pair.proxy.pause();
  const std::string chunk(100'000, 'x');
  std::size_t taken = 0;
  while (taken < 1000 && pair.two.links->send(1, lane::bulk, chunk)) ++taken;
  REQUIRE(taken < 1000);  // the lane, one batch and the kernel's buffers are full
  CHECK(pair.two.links->send(1, lane::urgent, "urgent"));
  CHECK_FALSE(pair.two.links->send(1, lane::urgent, std::string(2 << 20, 'x')));
  CHECK(pair.two.links->metrics().sends_refused >= 2);
  pair.proxy.resume();
  REQUIRE(becomes_true([&] { return pair.one.listener.arrivals == static_cast<int>(taken) + 1; }));
  CHECK(pair.one.listener.messages().back().text != "urgent");
}

TEST_CASE("a message above the size limit is refused, one at the limit is accepted") {
  proxied_pair pair;
  const auto most = fast_options().message_bytes_max;
  CHECK_FALSE(pair.two.links->send(1, lane::urgent, std::string(most + 1, 'x')));
  CHECK(pair.two.links->send(1, lane::urgent, std::string(most, 'x')));
  REQUIRE(becomes_true([&] { return pair.one.listener.arrivals == 1; }));
  CHECK(pair.one.listener.messages()[0].text.size() == most);
}

TEST_CASE("a snapshot of 64 MiB does not delay urgent messages") {
  certificate_fixture authority;
  linked_node one(authority.certified("n1"), node_called(1));
  linked_node two(authority.certified("n2"), node_called(2));
  one.links->set_peers({two.as_peer()});
  two.links->set_peers({one.as_peer()});
  REQUIRE(becomes_true([&] { return two.listener.connections == 1; }));
  constexpr int chunks = 256;
  const std::string chunk(256 * 1024, 'x');
  int urgent = 0, sent = 0;
  std::chrono::steady_clock::duration worst{0};
  while (sent < chunks) {
    while (sent < chunks && two.links->send(1, lane::bulk, chunk)) ++sent;
    const auto begin = std::chrono::steady_clock::now();
    REQUIRE(two.links->send(1, lane::urgent, "u" + std::to_string(urgent++)));
    const auto newest = "u" + std::to_string(urgent - 1);
    REQUIRE(becomes_true([&] { return one.listener.newest_short() == newest; }));
    worst = std::max(worst, std::chrono::steady_clock::now() - begin);
  }
  REQUIRE(becomes_true([&] { return one.listener.arrivals == chunks + urgent; }));
  const auto worst_ms = std::chrono::duration_cast<std::chrono::milliseconds>(worst).count();
  INFO("worst of " << urgent << ": " << worst_ms << " ms");
  CHECK(urgent > 10);
  CHECK(worst_ms < 500);
  CHECK(one.listener.disconnections == 0);
}

TEST_CASE("a restarted node replaces its previous connection") {
  certificate_fixture authority;
  linked_node one(authority.certified("n1"), node_called(1));
  linked_node old(authority.certified("n2"), node_called(2, 5));
  one.links->set_peers({old.as_peer()});
  old.links->set_peers({one.as_peer()});
  REQUIRE(becomes_true([&] { return one.listener.connections == 1; }));
  linked_node fresh(authority.certified("n2"), node_called(2, 6));
  fresh.links->set_peers({one.as_peer()});
  REQUIRE(becomes_true([&] { return one.listener.connections == 2; }));
  CHECK(one.listener.events() == std::vector<std::string>{"+2 5", "-2", "+2 6"});
  REQUIRE(becomes_true([&] { return one.refused(link_fault::old_incarnation) > 0; }));
  CHECK(becomes_true([&] { return old.refused(link_fault::refused_by_peer) > 0; }));
  CHECK(one.listener.connections == 2);
}

TEST_CASE("a node without a number can send a join request") {
  certificate_fixture authority;
  linked_node one(authority.certified("n1"), node_called(1));
  linked_node joiner(authority.certified("n2"), {.cluster = "", .name = "n2", .incarnation = 3});
  std::promise<result<std::string>> answered;
  joiner.links->request_join({"127.0.0.1:1", one.as_peer().address}, "let me in",
                             [&](result<std::string> answer) { answered.set_value(answer); });
  auto answer = answered.get_future();
  REQUIRE(answer.wait_for(std::chrono::seconds(10)) == std::future_status::ready);
  CHECK(answer.get().value() == "reply to n2: let me in");
  CHECK(one.listener.connections == 0);
  CHECK(becomes_true([&] { return one.links->metrics().half_open == 0; }));
}

TEST_CASE("a node of another cluster is refused with the reason") {
  certificate_fixture authority;
  linked_node one(authority.certified("n1"), node_called(1));
  linked_node stranger(authority.certified("n2"), {.cluster = "c2", .name = "n2"});
  std::promise<result<std::string>> answered;
  stranger.links->request_join({one.as_peer().address}, "let me in",
                               [&](result<std::string> answer) { answered.set_value(answer); });
  auto answer = answered.get_future();
  REQUIRE(answer.wait_for(std::chrono::seconds(10)) == std::future_status::ready);
  const auto said = answer.get();
  REQUIRE_FALSE(said);
  CHECK(said.problem().detail.find("another cluster") != std::string::npos);
  CHECK(becomes_true([&] { return one.refused(link_fault::other_cluster) == 1; }));
}

TEST_CASE("renewed certificates are used for new connections; existing ones stay") {
  certificate_fixture old_authority, new_authority;
  temporary_directory folder;
  const tls_files installed{.certificate = folder.path + "/node.pem",
                            .key = folder.path + "/node.key",
                            .authority = folder.path + "/ca.pem"};
  const auto install = [&](const tls_files& from) {
    const auto overwrite = std::filesystem::copy_options::overwrite_existing;
    std::filesystem::copy_file(from.certificate, installed.certificate, overwrite);
    std::filesystem::copy_file(from.key, installed.key, overwrite);
    std::filesystem::copy_file(from.authority, installed.authority, overwrite);
  };
  install(old_authority.files("n1"));
  auto options = fast_options();
  options.files = installed;
  linked_node one(options, node_called(1));
  linked_node two(old_authority.certified("n2"), node_called(2));
  linked_node three(new_authority.certified("n3"), node_called(3));
  one.links->set_peers({two.as_peer(), three.as_peer()});
  two.links->set_peers({one.as_peer()});
  three.links->set_peers({one.as_peer()});
  REQUIRE(becomes_true([&] { return two.listener.connections == 1; }));
  REQUIRE(becomes_true([&] { return three.refused(link_fault::foreign_authority) > 0; }));

  std::ofstream(installed.certificate) << "not a certificate";
  REQUIRE(becomes_true([&] { return one.links->metrics().reloads_failed > 0; }));
  install(new_authority.files("n1"));
  REQUIRE(becomes_true([&] { return three.listener.connections == 1; }));
  CHECK(one.links->metrics().reloads > 0);
  CHECK(two.listener.disconnections == 0);
}
