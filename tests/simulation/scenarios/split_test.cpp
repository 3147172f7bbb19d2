// Splits and merges, with faults at chosen moments.

#include <catch2/catch.hpp>

#include "actors/entity/typed_entity.hpp"
#include "actors/runtime/host/slot_ownership.hpp"
#include "actors/runtime/stored_entity.hpp"
#include "tests/simulation/kit/test_cluster.hpp"
#include "tests/simulation/workloads/account_entity.hpp"

/// An entity that answers a command from a timer, three seconds later.
namespace resalehub::simulation::slow_replies {

struct state {
  request_id waiting;
};
struct start {};
struct finish {};
struct started {
  request_id request;
};
RESALEHUB_DESCRIBE(state, waiting)
RESALEHUB_DESCRIBE(started, request)
using command = std::variant<start, finish>;
using event = std::variant<started>;

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  if (std::holds_alternative<finish>(c))
    return decision<event>{.deferred_replies = {{.request = s.waiting}}};
  decision<event> d{.reply = {.content = reply_deferred{}}};
  if (s.waiting == ctx.request) return d;
  d.events = {started{ctx.request}};
  d.effects = {set_timer{"finish", ctx.now + milliseconds{3000}, packed(command{finish{}})}};
  return d;
}
void apply(state& s, const event& e) { s.waiting = std::get<started>(e).request; }
result<answer> ask(const state&, const accounts::query&, const context&) { return answer{}; }
std::string view_json(const state&, const entity_id&) { return "{}"; }

const entity_kind kind{.prefix = "slow",
                       .name = "slow",
                       .make_entity = make_entity<state, command, event, accounts::query>};

}  // namespace resalehub::simulation::slow_replies

namespace resalehub::simulation {
namespace {

/// A cluster of two partitions. A split of partition 1 moves one of its accounts to partition 2.
struct splitting_bank : test_cluster {
  const accounts::account_id elsewhere{100, derive_ulid("elsewhere")};
  const accounts::account_id staying{20'000, derive_ulid("staying")};
  const accounts::account_id moving{30'000, derive_ulid("moving")};
  std::vector<std::uint64_t> transfers;

  explicit splitting_bank(const cluster_options& options) : test_cluster(options) {
    register_kind(accounts::kind());
    register_kind(slow_replies::kind);
    REQUIRE(execute(moving, accounts::command{accounts::open{100'000}}));
    run_for(milliseconds{1000});  // until the controller has recorded the members
  }

  void start(const controller::command& move) { REQUIRE(execute(controller_id(), move)); }

  bool is_moving() {
    controller::view record;
    REQUIRE(unpack(query(controller_id(), controller::query{})->bytes, record));
    return record.map.move.has_value();
  }

  void transfer() {
    transfers.push_back(5 * transfers.size() + 1);  // multiples of five would be refused
    const accounts::send_transfer sent{{transfers.back(), 1, {staying, elsewhere}}};
    REQUIRE(execute(moving, accounts::command{sent}));
  }

  void wait_for_move(const std::function<void()>& meanwhile = [] {}) {
    for (int polls = 0; is_moving(); ++polls) {
      REQUIRE(polls < 1000);
      meanwhile();
      run_for(milliseconds{20});
    }
  }

  void check_transfers() {
    run_for(milliseconds{12'000});  // longer than an attempt of a delivery
    for (const auto& id : {moving, staying, elsewhere}) {
      accounts::state found;
      REQUIRE(unpack(query(id, accounts::query{})->bytes, found));
      auto& numbers = id == elsewhere ? found.received : found.answered;
      std::sort(numbers.begin(), numbers.end());
      CHECK(numbers == transfers);
    }
  }

  const state_store& store_of(machine_number machine) {
    return *cluster().at(machine).running->actors().shared_context().ports.state;
  }

  void check_moved_to(keys::partition_number owner) {
    check_transfers();
    for (keys::partition_number p = 0; p < 3; ++p) {
      CHECK(read_slot_ownership(store_of(1), p, 2).slots.contains(moving.slot) == (p == owner));
      const auto stored = read_entity(store_of(1), p, moving);
      CHECK((stored.record || !stored.commits.empty()) == (p == owner));
    }
  }
};

}  // namespace

TEST_CASE("a split and a merge finish, at whichever commit a leader crashes", "[split]") {
  const auto victim = static_cast<keys::partition_number>(GENERATE(1, 2));
  const int commit = GENERATE(1, 2, 3);  // each side of a move has at least three
  CAPTURE(victim, commit);
  splitting_bank bank({.seed = 8, .limits = size_limits::small});
  bank.inject(drop(message<accounts::deposit>()));  // so that an outbox row moves
  bank.transfer();
  bank.kill_partition_leader(victim, commit);
  bank.start(controller::split{1});
  bank.wait_for_move();
  bank.check_moved_to(2);
  bank.kill_partition_leader(victim, commit);
  bank.start(controller::merge{2});
  bank.wait_for_move();
  bank.check_moved_to(1);
  CHECK(bank.all_faults_happened());
}

TEST_CASE("transfers take effect once while their sender moves back and forth", "[split]") {
  const std::uint64_t seed = GENERATE(0, 1, 7);  // also the limit on the steps of a chain
  splitting_bank bank({.seed = seed, .limits = size_limits::small});
  for (int round = 0; round < 2; ++round) {
    bank.start(controller::split{1});
    bank.wait_for_move([&] { bank.transfer(); });
    bank.start(controller::merge{2});
    bank.wait_for_move([&] { bank.transfer(); });
  }
  bank.check_moved_to(1);
}

TEST_CASE("a delivery that both partitions of a split attempt takes effect once", "[split]") {
  splitting_bank bank({.seed = 8, .limits = size_limits::small});
  bank.inject(delay(message<accounts::deposit>(), milliseconds{5000}));
  bank.transfer();
  bank.start(controller::split{1});
  bank.wait_for_move();
  bank.check_moved_to(2);
  CHECK(bank.all_faults_happened());
}

TEST_CASE("a deferred reply reaches its client from the new partition", "[split]") {
  splitting_bank bank({.seed = 1});  // with some seeds, a leadership transfer ends the request
  const auto machine = static_cast<machine_number>(GENERATE(1, 2, 3));
  bank.start(controller::split{1});
  request_envelope request;
  request.to = {slow_replies::kind.prefix, bank.moving.slot, derive_ulid("slow")};
  request.body = packed(slow_replies::command{});
  const auto response = bank.send_once(machine, request);
  REQUIRE(response);
  INFO((response->ok() ? "" : response->problem().detail));
  REQUIRE(response->ok());
  CHECK((*response)->version == 1);
  CHECK((*response)->commit.value().partition == 2);
}

TEST_CASE("nodes that have missed a split find the new partition", "[split]") {
  splitting_bank bank({.seed = 4, .machines = 4, .absent_machines = {4}});
  bank.stop_machine(3);
  bank.start(controller::split{1});
  bank.wait_for_move([&] { bank.transfer(); });
  bank.inject(drop(message<roster>({.times = 2, .to_machine = 3})));
  bank.start_machine(3);
  bank.add_machine(4);
  for (const machine_number machine : {3, 4})
    CHECK(bank.query(bank.moving, accounts::query{}, {.machine = machine}));
  CHECK(bank.all_faults_happened());

  for (machine_number machine = 1; machine <= 4; ++machine) {
    bank.crash_machine(machine);
    bank.cluster().at(machine).persisted.known.map = {};  // nodes store it in the background
  }
  bank.check_transfers();
}

}  // namespace resalehub::simulation
