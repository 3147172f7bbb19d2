// Tests of the format gate and of retiring a node. A node of the previous version is one that
// reports the previous format; tests/process/releases/test_upgrade.py runs the real program.

#include <catch2/catch.hpp>

#include "actors/entity/typed_entity.hpp"
#include "cluster/node/format_gate.hpp"
#include "tests/simulation/kit/test_cluster.hpp"

/// The newest format has added a command, a field and a query to this entity.
namespace resalehub::bell {

struct state {
  std::uint64_t version = 0;
};
struct ring {
  since_format<data_format, std::int64_t> volume = {};
};
struct mute {
  static constexpr std::uint32_t since_format = data_format;
};
struct count_rings {};
struct count_mutes {
  static constexpr std::uint32_t since_format = data_format;
};
struct used {};
using command = std::variant<ring, mute>;
using query = std::variant<count_rings, count_mutes>;
using event = std::variant<used>;
RESALEHUB_DESCRIBE(state, version)
RESALEHUB_DESCRIBE(ring, volume)

result<decision<event>> decide(const state&, const command&, const context&) {
  return decision<event>{.events = {used{}}};
}
void apply(state& s, const event&) { ++s.version; }
result<answer> ask(const state& s, const query&, const context&) {
  return answer{std::to_string(s.version)};
}
const entity_kind kind{
    .prefix = "bel", .name = "bell", .make_entity = make_entity<state, command, event, query>};

}  // namespace resalehub::bell

using namespace resalehub;
using namespace resalehub::simulation;

namespace {

/// Three nodes of the previous version, and a fourth that has not joined.
class old_cluster : public test_cluster {
 public:
  old_cluster(std::uint64_t seed, milliseconds delay)
      : test_cluster({.seed = seed, .machines = 4, .absent_machines = {4}}) {
    cluster().options_of_nodes().format_delay = delay;
    for (machine_number machine = 1; machine <= 4; ++machine)
      stored(machine).program_format = stored(machine).directory_format = oldest_written_format;
    register_kind(bell::kind);
    start_cluster();
  }

  persisted_node& stored(machine_number machine) { return cluster().at(machine).persisted; }
  /// Restarts a node with another version, unless that would refuse its directory.
  void install(machine_number machine, std::uint32_t format) {
    stop_machine(machine);
    stored(machine).program_format = std::max(format, stored(machine).directory_format);
    start_machine(machine);
  }
  int count_marked() {
    int count = 0;
    for (machine_number machine = 1; machine <= 4; ++machine)
      count += stored(machine).directory_format == data_format;
    return count;
  }
  int count_open() {
    int count = 0;
    for (machine_number machine = 1; machine <= 4; ++machine)
      count += cluster().is_up(machine) &&
               cluster().at(machine).running->actors().cluster_format() == data_format;
    return count;
  }
};

controller::view read_controller(test_cluster& nodes) {
  const auto response = nodes.query(controller_id(), controller::query{controller::read{}});
  controller::view record;
  REQUIRE((response && unpack(response->bytes, record)));
  return record;
}

}  // namespace

TEST_CASE("the gate opens after the last upgrade and the delay, and then keeps old nodes out") {
  old_cluster nodes(1, milliseconds{3000});
  for (const auto machine : {1u, 2u}) nodes.install(machine, data_format);
  nodes.run_for(milliseconds{5000});
  nodes.install(3, data_format);
  nodes.run_for(milliseconds{2900});
  CHECK(nodes.count_marked() + nodes.count_open() == 0);
  nodes.run_until("the gate is open", [&] { return nodes.count_open() == 3; });

  nodes.add_machine(4);
  nodes.run_for(milliseconds{5000});
  CHECK(read_controller(nodes).nodes.size() == 3);
  nodes.stored(4).program_format = data_format;
  nodes.run_until("the upgraded node has joined", [&] { return nodes.count_open() == 4; });
}

TEST_CASE("without a delay an upgrade waits for the operator, and for the removal of a lost node") {
  old_cluster nodes(2, milliseconds{0});
  for (const auto machine : {1u, 2u, 3u}) nodes.install(machine, data_format);
  nodes.run_for(milliseconds{5000});
  CHECK(nodes.count_marked() == 0);
  nodes.stop_machine(3);
  nodes.cluster().at(2).running->actors().open_format_gate();
  nodes.run_for(milliseconds{5000});
  CHECK(nodes.count_open() == 0);
  REQUIRE(nodes.execute(controller_id(),
                        controller::command{controller::remove_dead{nodes.stored(3).node}}));
  nodes.run_until("the gate is open", [&] { return nodes.count_open() == 2; });
}

TEST_CASE("a rollback or an old joiner at the end of an upgrade never meets the new format") {
  std::set<int> outcomes;
  for (std::uint32_t seed = 0; seed < 16; ++seed) {
    INFO("seed " << seed);
    old_cluster nodes(seed, milliseconds{1000});
    for (const auto machine : {1u, 2u, 3u}) nodes.install(machine, data_format);
    nodes.run_until("a directory is marked", [&] { return nodes.count_marked() > 0; });
    nodes.run_for(milliseconds{seed * seed * 3});
    if (seed % 2 == 0) nodes.install(1 + seed % 3, oldest_written_format);
    else nodes.add_machine(4);
    nodes.run_for(milliseconds{3000});
    const auto record = read_controller(nodes);
    const auto members = static_cast<int>(record.nodes.size());
    if (nodes.count_marked() < members) CHECK(nodes.count_open() == 0);
    outcomes.insert(nodes.count_open());

    for (int machine = 1; machine <= members; ++machine) nodes.install(machine, data_format);
    nodes.run_until("the gate is open", [&] { return nodes.count_open() >= members; });
  }
  CHECK((outcomes.contains(0) && outcomes.contains(3)));
}

TEST_CASE("a command, field or query of the new format is refused until the gate is open") {
  old_cluster nodes(3, milliseconds{0});
  for (const auto machine : {1u, 2u, 3u}) nodes.install(machine, data_format);
  const entity_id door{.kind = bell::kind.prefix, .slot = 1, .unique = {1}};
  const auto execute = [&](const bell::command& c) { return nodes.execute(door, c); };
  const auto ask = [&](const bell::query& q) { return nodes.query(door, q); };
  const auto refusal = require_format(oldest_written_format, data_format)->detail;
  CHECK(execute(bell::ring{}));
  CHECK(execute(bell::ring{3}).problem().detail == refusal);
  CHECK(execute(bell::mute{}).problem().detail == refusal);
  CHECK(ask(bell::count_mutes{}).problem().detail == refusal);
  CHECK(ask(bell::count_rings{})->bytes == "1");

  nodes.cluster().at(1).running->actors().open_format_gate();
  nodes.run_until("the gate is open", [&] { return nodes.count_open() == 3; });
  CHECK(execute(bell::ring{3}));
  CHECK(execute(bell::mute{}));
  CHECK(ask(bell::count_mutes{})->bytes == "3");
}

TEST_CASE("a key from before the gate is recognised at every node after it") {
  old_cluster nodes(GENERATE(1u, 2u, 3u), milliseconds{0});
  for (const auto machine : {1u, 2u, 3u}) nodes.install(machine, data_format);
  const entity_id door{.kind = bell::kind.prefix, .slot = 1, .unique = {1}};
  const auto send = [&](machine_number to, const request_envelope& request) {
    for (;; nodes.run_for(milliseconds{100}))
      if (const auto got = nodes.send_once(to, request);
          got && (*got || !got->problem().retryable()))
        return *got;
  };
  request_envelope request{.to = door, .mode = request_mode::keyed};
  request.body = packed(bell::command{bell::ring{}});
  const request_identity former{.id = derive_request_id("former"), .fingerprint = 1};
  request.id = former.id;
  request.fingerprint = former.fingerprint;
  CHECK(send(1, request));

  nodes.cluster().at(1).running->actors().open_format_gate();
  nodes.run_until("the gate is open", [&] { return nodes.count_open() == 3; });
  nodes.crash_machine(nodes.leader_of(door));
  request.id = derive_request_id("present");
  for (const auto machine : {1u, 2u, 3u}) {
    request.fingerprint = 2;
    request.second_identity = former;
    CHECK(send(machine, request));
    request.fingerprint = 3;
    request.second_identity = request_identity{.id = former.id, .fingerprint = 4};
    CHECK(send(machine, request).problem().code == code::idempotency_key_reused);
  }
  CHECK(nodes.query(door, bell::query{bell::count_rings{}})->bytes == "1");
}

TEST_CASE("a delivery of the new format passes a node that has not learned of the open gate") {
  const request_envelope delivery{.to = {.kind = bell::kind.prefix},
                                  .by = {.kind = order_id::kind, .unique = {1}},
                                  .body = packed(bell::command{bell::mute{}})};
  const auto find_bell = [](kind_prefix) { return &bell::kind; };
  CHECK_FALSE(check_request_format(delivery, oldest_written_format, find_bell));
}

TEST_CASE("a format is retired if the directory or the stored roster has it") {
  constexpr auto retired = oldest_written_format - 1;
  CHECK(find_retired_format(retired, {}) == retired);
  CHECK(find_retired_format(data_format, {.version = 1, .format = retired}) == retired);
  CHECK_FALSE(require_format(retired, oldest_written_format));
  CHECK(require_format(retired, data_format));
  CHECK_FALSE(find_retired_format(oldest_written_format, {}));
  CHECK_FALSE(find_retired_format(data_format, {.version = 1, .format = oldest_written_format}));
}

TEST_CASE("a drained node can be removed although an earlier move is recorded late") {
  test_cluster nodes({.machines = 4, .absent_machines = {4}});
  const auto is_move_recorded = [&] {
    const auto all = read_controller(nodes).partitions;
    return std::any_of(all.begin(), all.end(),
                       [](const auto& one) { return !one.members.learners.empty(); });
  };
  nodes.add_machine(4);
  for (bool moves = false; !moves;) {
    REQUIRE(nodes.cluster().time().now() < 60 * second_ns);
    nodes.run_for(milliseconds{10});
    for (const auto& one : nodes.partitions()) moves = moves || !one.learners.empty();
  }
  nodes.drain_machine(4);
  REQUIRE_FALSE(is_move_recorded());
  while (!is_move_recorded()) REQUIRE(nodes.cluster().time().now() < 60 * second_ns);
  CHECK(nodes.execute(controller_id(), controller::command{controller::remove{4}}));
  nodes.run_for(milliseconds{3000});
  for (const auto& one : nodes.partitions()) {
    CHECK(one.learners.empty());
    CHECK_THAT(one.voters, Catch::UnorderedEquals(std::vector<machine_number>{1, 2, 3}));
  }
}
