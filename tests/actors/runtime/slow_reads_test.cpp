// Requests that arrive while a read of the state store has not finished.

#include "tests/support/tally_fixture.hpp"

using namespace resalehub;
using namespace resalehub::testing;

namespace {

/// A restarted node with one stored tally, which has the total 1 and an alarm in a second.
struct slow_reads_fixture : tally_fixture {
  explicit slow_reads_fixture(std::uint64_t seed) : tally_fixture({.seed = seed}) {
    response_to(keyed(stored, tally::increase{1}, "first"));
    send(stored, tally::start_alarm{clock.at + milliseconds{1000}});
    crash();
    start();
  }
  void submit(request_envelope request) {
    request.ticket = ++tickets;
    request.sink = sink;
    request.deadline = clock.steady_now() + milliseconds{10'000};
    send(std::move(request));
  }
  /// Lets all reads finish, and returns the responses in the order of the requests.
  std::vector<std::string> finish() {
    reads_stalled = false;
    advance(milliseconds{300});
    std::vector<std::string> texts;
    for (const auto& [ticket, outcome] : sink->all)
      texts.emplace_back(outcome ? outcome->bytes
                                 : std::string(code_row_of(outcome.problem().code).name));
    return texts;
  }

  const tally::tally_id stored = numbered(1);
  const std::shared_ptr<recording_sink> sink = std::make_shared<recording_sink>();
  std::uint64_t tickets = 0;
};

using response_texts = std::vector<std::string>;

}  // namespace

TEST_CASE("commands keep their order while their entity and their records are read") {
  slow_reads_fixture node(GENERATE(range(1u, 9u)));
  node.reads_stalled = true;
  response_texts expected;
  for (int total = 2; total < 20; ++total) {
    node.submit(node.keyed(node.stored, tally::increase{1}, std::to_string(total)));
    node.submit(node.keyed(node.stored, tally::increase{1}, "first"));
    expected.insert(expected.end(), {std::to_string(total) + " rings 0", "1 rings 0"});
  }
  node.run();
  CHECK(node.sink->all.empty());
  CHECK(node.finish() == expected);
}

TEST_CASE("the lookup of a reused key delays no query and refuses no true retry for good") {
  slow_reads_fixture node(1);
  node.read(node.stored);
  node.reads_stalled = true;
  node.submit(node.keyed(node.stored, tally::increase{2}, "first"));
  node.submit(node.keyed(node.stored, tally::increase{1}, "first"));
  CHECK(node.read(node.stored) == "1 rings 0");
  CHECK(node.finish() == response_texts{"idempotency_key_reused", "idempotency_in_progress"});
}

TEST_CASE("a due timer does not fire if a command queued before it cancels it") {
  slow_reads_fixture node(GENERATE(range(1u, 17u)));
  node.reads_stalled = true;
  node.submit(node.command(node.stored, tally::stop_alarm{}));
  node.clock.at = node.clock.at + milliseconds{1000};
  node.advance(milliseconds{100});
  node.finish();
  CHECK(node.read(node.stored) == "1 rings 0");
}

TEST_CASE("a chain whose receiver loads slowly continues through the outbox") {
  slow_reads_fixture node(GENERATE(range(1u, 5u)));
  const auto sender = numbered(2);
  node.send(sender, tally::increase{1});
  node.reads_stalled = true;
  node.submit(node.command(sender, tally::increase_other{node.stored, 4}));
  node.advance(milliseconds{200});
  CHECK(node.sink->all.size() == 1);
  node.finish();
  CHECK(node.read(node.stored) == "5 rings 0");
  CHECK(node.read(sender) == "5 rings 0, done 5 rings 0");
}
