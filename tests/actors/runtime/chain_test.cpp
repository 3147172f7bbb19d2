#include <catch2/catch.hpp>

#include "tests/support/tally_fixture.hpp"

using namespace resalehub;
using namespace resalehub::testing;

namespace {

const auto chain_sender = numbered(1);
const auto chain_receiver = numbered(2);

}  // namespace

TEST_CASE("a delivery inside a partition and its answer share the sender's log entry") {
  tally_fixture node;
  node.send(chain_sender, tally::increase{10});
  const auto entries = node.counters.batches.load();
  SECTION("accepted") {
    node.send(chain_sender, tally::increase_other{chain_receiver, 4});
    CHECK(node.read(chain_sender) == "14 rings 0, done 4 rings 0");
  }
  SECTION("refused") {
    node.send(chain_sender, tally::increase_other{chain_receiver, -4});
    CHECK(node.read(chain_sender) == "6 rings 0, refused");
  }
  node.advance(milliseconds{500});
  CHECK(node.counters.batches.load() == entries + 1);
  CHECK(node.rows_stored(family::requests) == 0);
}

TEST_CASE("a chain takes effect once or not at all, wherever a limit and a crash cut it") {
  simulated_node_options options;
  options.limits.chain_steps_max = GENERATE(0, 1, 2);
  options.limits.batch_bytes_max = GENERATE(1, 1 << 20);  // 1: each decision closes its batch
  for (bool was_cut = true; was_cut; ++options.seed) {
    tally_fixture node{options};
    node.run();
    auto request = node.command(chain_sender, tally::increase_other{chain_receiver, 4});
    request.deadline = node.clock.steady_now() + milliseconds{1000};
    node.send(request);
    for (auto steps = options.seed; steps > 0 && was_cut; --steps) was_cut = node.step();
    node.crash();
    node.start();
    node.advance(milliseconds{500});
    CAPTURE(options.seed, options.limits.chain_steps_max, options.limits.batch_bytes_max);
    const bool is_lost = was_cut && node.read(chain_sender) == "0 rings 0";
    CHECK(node.read(chain_receiver) == (is_lost ? "0 rings 0" : "4 rings 0"));
    if (!is_lost) CHECK(node.read(chain_sender) == "4 rings 0, done 4 rings 0");
    CHECK(node.rows_stored(family::queue) == 0);
  }
}

TEST_CASE("a chain goes on when one of its entities fails") {
  const auto failing = GENERATE(chain_sender, chain_receiver);
  const int steps_before = GENERATE(range(0, 8));
  tally_fixture node;
  node.run();
  const auto send_now = [&](request_envelope request) {
    request.deadline = node.clock.steady_now() + milliseconds{1000};
    node.send(std::move(request));
  };
  send_now(node.command(chain_sender, tally::increase_other{chain_receiver, 4}));
  for (int step = 0; step < steps_before; ++step) node.step();
  send_now(node.command(failing, tally::throw_exception{}));
  node.advance(milliseconds{1000});
  CHECK(node.read(chain_receiver) == "4 rings 0");
  CHECK(node.read(chain_sender) == "4 rings 0, done 4 rings 0");
}
