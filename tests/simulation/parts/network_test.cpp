#include "tests/simulation/network.hpp"

#include <catch2/catch.hpp>

#include "tests/simulation/fault_effects.hpp"

namespace resalehub::simulation {
namespace {

/// Records the events that it receives, in order.
class recording_endpoint final : public endpoint {
 public:
  void on_connected(machine_number peer, const identity& who) override {
    received += "+" + std::to_string(peer) + "/" + std::to_string(who.incarnation) + " ";
  }
  void on_disconnected(machine_number peer, const identity&) override {
    received += "-" + std::to_string(peer) + " ";
  }
  void on_message(machine_number, const identity& who, std::string message) override {
    received += message + " ";
    if (who.incarnation != 1) received += "from another life ";
    ++messages;
  }
  void on_join_request(std::string, std::string, std::function<void(std::string)> reply) override {
    reply("");
  }
  std::string take() { return std::exchange(received, {}); }

  std::string received;
  int messages = 0;
};

/// Two or more machines that are connected to each other.
struct connected_machines {
  explicit connected_machines(std::uint64_t seed = 1, std::uint32_t machines = 2)
      : simulated_network(time, log, {.seed = seed}), endpoints(machines + 1), count(machines) {
    for (machine_number machine = 1; machine <= machines; ++machine) join(machine, 1);
    pass(5'000);
    for (auto& one : endpoints) one.take();
  }
  void join(machine_number machine, std::uint64_t incarnation) {
    simulated_network.attach(machine, {machine, "node", incarnation}, endpoints[machine]);
    std::map<machine_number, identity> others;
    for (machine_number other = 1; other <= count; ++other) others[other] = {other, "node"};
    simulated_network.set_peers(machine, others);
  }
  void pass(std::int64_t ms) { time.run_until(time.now() + ms * millisecond_ns); }
  void begin(fault_kind kind, std::int64_t duration_ms, std::int64_t strength = 0) {
    const fault one{.kind = kind,
                    .machines = {1},
                    .others = {2},
                    .duration_ms = duration_ms,
                    .strength = strength};
    REQUIRE(apply_fault(one, simulated_network, time));
  }
  bool send(const std::string& message, lane way = lane::urgent) {
    return simulated_network.send(1, 2, way, message);
  }
  std::string at(machine_number machine) { return endpoints[machine].take(); }

  timeline time;
  trace log;
  network simulated_network;
  std::vector<recording_endpoint> endpoints;
  std::uint32_t count;
};

TEST_CASE("nothing is sent without a connection") {
  timeline time;
  trace log;
  network simulated_network(time, log, {});
  recording_endpoint one, two;
  simulated_network.attach(1, {1, "node", 1}, one);
  simulated_network.attach(2, {2, "node", 1}, two);
  CHECK_FALSE(simulated_network.send(1, 2, lane::urgent, "early"));
  simulated_network.set_peers(1, {{2, {2, "node"}}});
  time.run_until(10 * second_ns);
  CHECK_FALSE(simulated_network.send(1, 2, lane::urgent, "one end wants it"));
  simulated_network.set_peers(2, {{1, {1, "another name"}}});
  time.run_until(20 * second_ns);
  CHECK_FALSE(simulated_network.send(1, 2, lane::urgent, "not the one who was meant"));
  simulated_network.set_peers(2, {{1, {1, "node"}}});
  time.run_until(30 * second_ns);
  CHECK(simulated_network.send(1, 2, lane::urgent, "now"));
  time.run_until(31 * second_ns);
  CHECK(two.received == "+1/1 now ");
}

TEST_CASE("a full queue refuses messages until it drains") {
  connected_machines w;
  w.begin(fault_kind::slow_link, 60'000, 100'000);
  const std::string big(1 << 20, 'x');
  int sent = 0;
  while (w.send(big, lane::bulk)) ++sent;
  CHECK(sent == 3);
  CHECK(w.send("small"));
  w.pass(60'000);
  CHECK(w.send(big, lane::bulk));
}

TEST_CASE("messages in one connection arrive once and in order") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    connected_machines w(seed);
    w.begin(fault_kind::delay_spike, 500, 100'000);
    std::string expected;
    for (int i = 0; i < 200; ++i) {
      const auto text = std::to_string(i);
      REQUIRE(w.send(text));
      expected += text + " ";
      w.pass(5);
    }
    w.pass(10'000);
    CHECK(w.at(2) == expected);
    CHECK(w.at(1).empty());
  }
}

TEST_CASE("a reset loses messages in flight, notifies both sides, and they reconnect") {
  connected_machines w;
  CHECK(w.send("lost"));
  w.begin(fault_kind::reset, 0);
  w.pass(10'000);
  CHECK(w.at(1) == "-2 +2/1 ");
  CHECK(w.at(2) == "-1 +1/1 ");
  CHECK(w.send("after"));
  w.pass(1'000);
  CHECK(w.at(2) == "after ");
}

TEST_CASE("bytes delayed by a short block arrive after it") {
  connected_machines w;
  w.begin(fault_kind::one_way_block, 800);
  CHECK(w.send("held"));
  CHECK(w.simulated_network.send(2, 1, lane::urgent, "back"));
  w.pass(700);
  CHECK(w.at(2).empty());
  CHECK(w.at(1) == "back ");
  w.pass(1'000);
  CHECK(w.at(2) == "held ");
}

TEST_CASE("a long one-way block breaks the connection for both until it ends") {
  connected_machines w;
  w.begin(fault_kind::one_way_block, 10'000);
  CHECK(w.send("gone"));
  w.pass(900);
  CHECK(w.at(2).empty());
  w.pass(8'000);
  CHECK(w.at(1) == "-2 ");
  CHECK(w.at(2) == "-1 ");
  CHECK_FALSE(w.send("no connection"));
  w.pass(5'000);
  CHECK(w.at(1) == "+2/1 ");
  CHECK(w.at(2) == "+1/1 ");
}

TEST_CASE("a third machine stays connected to both sides of a partition") {
  connected_machines w(1, 3);
  w.begin(fault_kind::partition, 10'000);
  w.pass(9'000);
  CHECK(w.at(1) == "-2 ");
  CHECK(w.at(2) == "-1 ");
  CHECK(w.at(3).empty());
  CHECK(w.simulated_network.send(1, 3, lane::urgent, "a"));
  CHECK(w.simulated_network.send(3, 2, lane::urgent, "b"));
  w.pass(500);
  CHECK(w.at(3) == "a ");
  CHECK(w.at(2) == "b ");
}

TEST_CASE("a corrupted frame is detected, dropped and closes its connection") {
  connected_machines w;
  w.begin(fault_kind::corruption, 500, 1'000'000);
  CHECK(w.send("garbled"));
  w.pass(10'000);
  CHECK(w.at(2) == "-1 +1/1 ");
  CHECK(w.simulated_network.counts().corrupted == 1);
}

TEST_CASE("nothing arrives after a vanished message, and both sides are disconnected") {
  connected_machines w;
  w.begin(fault_kind::silent_loss, 100, 1'000'000);
  CHECK(w.send("vanishes"));
  w.pass(200);
  CHECK(w.send("behind"));
  w.pass(10'000);
  CHECK(w.at(2) == "-1 +1/1 ");
  CHECK(w.at(1) == "-2 +2/1 ");
}

TEST_CASE("a message lost with its connection is reported as a disconnection") {
  connected_machines w;
  w.begin(fault_kind::message_loss, 100, 1'000'000);
  CHECK(w.send("lost"));
  w.pass(10'000);
  CHECK(w.at(2) == "-1 +1/1 ");
  CHECK(w.simulated_network.counts().lost == 1);
}

TEST_CASE("late messages of a broken connection arrive after the next one opened") {
  connected_machines w;
  w.begin(fault_kind::late_delivery, 20'000, 1'000'000);
  CHECK(w.send("old"));
  w.begin(fault_kind::reset, 0);
  w.pass(10'000);
  CHECK(w.at(2) == "-1 +1/1 old ");
  CHECK(w.simulated_network.counts().late == 1);
}

TEST_CASE("only matching late messages of earlier connections expire") {
  connected_machines w;
  w.begin(fault_kind::late_delivery, 30'000, 1'000'000);
  w.simulated_network.expire_late_messages([](std::string_view one) { return one == "key"; });
  CHECK(w.send("other"));
  for (const auto* expected : {"-1 +1/1 other ", "-1 +1/1 key "}) {
    CHECK(w.send("key"));
    w.begin(fault_kind::reset, 0);
    w.pass(10'000);
    CHECK(w.at(2) == expected);
  }
}

TEST_CASE("duplicated messages arrive again, but only in a later connection") {
  connected_machines w;
  w.begin(fault_kind::duplication, 20'000, 1'000'000);
  CHECK(w.send("twice"));
  w.pass(1'000);
  CHECK(w.at(2) == "twice ");
  w.begin(fault_kind::reset, 0);
  w.pass(10'000);
  CHECK(w.at(2) == "-1 +1/1 twice ");
}

TEST_CASE("messages carry their sender's incarnation; those to an earlier one are lost") {
  connected_machines w;
  w.begin(fault_kind::late_delivery, 30'000, 1'000'000);
  CHECK(w.send("old"));
  CHECK(w.simulated_network.send(2, 1, lane::urgent, "to the dead"));
  w.simulated_network.detach(1);
  w.join(1, 2);
  w.pass(15'000);
  CHECK(w.at(2) == "-1 +1/2 old ");
  CHECK(w.at(1) == "+2/1 ");
}

TEST_CASE("peers are notified when a process dies and when it restarts") {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    connected_machines w(seed);
    w.simulated_network.detach(1);
    w.pass(4'000);
    CHECK(w.at(2) == "-1 ");
    w.join(1, 2);
    w.pass(4'000);
    CHECK(w.at(2) == "+1/2 ");
    CHECK(w.at(1) == "+2/1 ");
  }
}

TEST_CASE("a paused machine receives all messages afterwards, in order") {
  connected_machines w;
  CHECK(w.simulated_network.send(2, 1, lane::urgent, "first"));
  w.simulated_network.pause(1);
  w.pass(500);
  CHECK(w.at(1).empty());
  w.simulated_network.resume(1);
  w.pass(100);
  CHECK(w.at(1) == "first ");
  w.simulated_network.pause(1);
  w.pass(10'000);
  CHECK(w.at(2) == "-1 ");
  CHECK(w.at(1).empty());
  w.simulated_network.heal();
  w.pass(4'000);
  CHECK(w.at(1) == "-2 +2/1 ");
  CHECK(w.at(2) == "+1/1 ");
}

TEST_CASE("after healing all machines are connected and no fault remains") {
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    connected_machines w(seed, 5);
    random_stream random(seed, "storm");
    for (int step = 0; step < 150; ++step) {
      const auto kind = static_cast<fault_kind>(random.below(10));
      const auto some = machine_set{static_cast<machine_number>(random.between(1, 5))};
      apply_fault({.kind = kind,
                   .machines = some,
                   .others = machine_set::first(5) - some,
                   .duration_ms = random.between(0, 6'000),
                   .strength = random.between(1, 200'000)},
                  w.simulated_network, w.time);
      const auto from = static_cast<machine_number>(random.between(1, 5));
      if (random.chance(50'000)) {
        w.simulated_network.detach(from);
        w.join(from, 1);
      }
      if (random.chance(50'000)) w.simulated_network.pause(from);
      if (random.chance(100'000)) w.simulated_network.resume(from);
      for (machine_number to = 1; to <= 5; ++to)
        if (to != from) static_cast<void>(w.simulated_network.send(from, to, lane::bulk, "m"));
      w.pass(random.between(1, 300));
    }
    w.simulated_network.heal();
    w.pass(20'000);
    for (machine_number machine = 1; machine <= 5; ++machine) w.at(machine);
    for (machine_number from = 1; from <= 5; ++from)
      for (machine_number to = 1; to <= 5; ++to)
        if (to != from) REQUIRE(w.simulated_network.send(from, to, lane::urgent, "x"));
    w.pass(1'000);
    for (machine_number machine = 1; machine <= 5; ++machine) CHECK(w.at(machine) == "x x x x ");
    CHECK(w.time.empty());
  }
}

TEST_CASE("equal seeds and actions give equal traces, other seeds different ones") {
  const auto hash_of_run = [](std::uint64_t seed) {
    connected_machines w(seed);
    for (int i = 0; i < 50; ++i) {
      static_cast<void>(w.send(std::to_string(i)));
      w.pass(20);
    }
    return w.log.hash();
  };
  const auto first_hash = hash_of_run(1);
  CHECK(hash_of_run(1) == first_hash);
  CHECK(hash_of_run(2) != first_hash);
}

}  // namespace
}  // namespace resalehub::simulation
