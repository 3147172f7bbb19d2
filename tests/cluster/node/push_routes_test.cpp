#include "cluster/node/push_routes.hpp"

#include <catch2/catch.hpp>

#include "tests/support/simulated_node.hpp"

namespace resalehub {
namespace {

/// A node with one peer, whose messages wait until `deliver_to`.
struct pushing_node final : links, push_sink {
  static constexpr node_number other = 7;

  void start(link_listener&) override {}
  void stop() override {}
  void set_peers(std::vector<peer>) override {}
  bool send(node_number, lane, std::string message) override {
    if (!is_full) sent.push_back(std::get<remote_pushes>(*decode_node_message(message)));
    return !is_full;
  }
  void publish(std::vector<push> batch) override {
    for (const auto& one : batch) seen += one.channel + " ";
  }
  void on_pushes_lost() override { seen += "lost "; }
  void on_link_restored() override { seen += "restored "; }

  void deliver_to(pushing_node& receiver) {
    for (auto& one : std::exchange(sent, {})) receiver.routes.receive(other, std::move(one));
  }

  bool is_full = false;
  std::vector<remote_pushes> sent;
  std::string seen;
  testing::test_clock clock;
  runtime_metrics counters;
  message_sender sender{*this, counters};
  push_routes routes{sender, clock, this};
};

}  // namespace

TEST_CASE("a push goes to the nodes that listen to its channel") {
  pushing_node client, leader;
  const auto exchange = [&] {
    client.routes.tick();
    client.deliver_to(leader);
    leader.routes.tick();
    leader.routes.publish({{.channel = "room:1"}, {.channel = "room:2"}, {.channel = "all"}});
    leader.deliver_to(client);
    client.routes.tick();
    return std::exchange(client.seen, {});
  };
  const auto bucket = push_routes::bucket_of("room:1");
  const auto listen = [&] { client.routes.listen(bucket, [&] { client.seen += "listens "; }); };

  leader.routes.on_connected(pushing_node::other);
  CHECK(exchange() == "room:1 room:2 all ");  // as to a node of an older version
  client.routes.on_connected(pushing_node::other);
  leader.routes.on_connected(pushing_node::other);
  CHECK(exchange() == "lost all ");

  SECTION("until its last listener has gone") {
    listen();
    listen();
    CHECK(client.seen.empty());
    CHECK(exchange() == "listens listens room:1 all ");
    client.routes.stop_listening(bucket);
    CHECK(exchange() == "room:1 all ");
    client.routes.stop_listening(bucket);
    CHECK(exchange() == "all ");
  }
  SECTION("a slow peer delays a listener only for a time, and then counts as a loss") {
    listen();
    client.clock.at.unix_ms += push_routes::acknowledgement_wait.count();
    CHECK(exchange() == "listens room:1 all lost ");
  }
  SECTION("a report that has met a full queue is repeated") {
    client.is_full = true;
    listen();
    client.is_full = false;
    CHECK(exchange() == "listens room:1 all ");
  }
  SECTION("so is an acknowledgement") {
    leader.is_full = true;
    listen();
    CHECK(exchange().empty());
    leader.is_full = false;
    CHECK(exchange() == "listens room:1 all lost ");
  }
}

TEST_CASE("only a first link, or a new link to the same process, may end a cut") {
  pushing_node node;
  const auto connect = [&](node_number peer, std::uint64_t incarnation) {
    node.routes.on_disconnected(peer);
    node.routes.check_for_restored_link(peer, incarnation);
    node.routes.on_connected(peer);
    return std::exchange(node.seen, {});
  };
  CHECK(connect(1, 5) == "restored ");
  CHECK(connect(2, 5).empty());
  CHECK(connect(2, 6).empty());
  CHECK(connect(2, 6) == "restored ");
  node.routes.on_disconnected(1);
  CHECK(connect(2, 7) == "restored ");
}

TEST_CASE("the bucket of a channel is the same in all versions") {
  CHECK(push_routes::bucket_of("123456789") == 0xcbf43926 % (1u << 18));
}

}  // namespace resalehub
