#include "app/settings_follower.hpp"

#include <catch2/catch.hpp>

#include "actors/entity/row_key.hpp"
#include "actors/market/market.hpp"
#include "actors/market/presets.hpp"

namespace resalehub {
namespace {

struct followed_market final : entity_router, push_sink {
  void send(request_envelope) override { FAIL("the follower asks no entity"); }
  void list(scan request) override { reads.push_back(std::move(request)); }
  void publish(std::vector<push> batch) override { passed_on += batch.size(); }

  /// Returns the number of reads that have been started so far.
  std::size_t tick() {
    follower.tick(*this, {});
    return reads.size();
  }
  void answer(result<std::vector<listed_row>> rows) {
    reads.back().sink->deliver_scan({.outcome = std::move(rows)});
  }
  void answer_revision(std::uint64_t revision) {
    answer(std::vector<listed_row>{
        {.key = row_key::ascending(revision), .value = packed(market::default_settings())}});
  }
  void announce() {
    follower.publish({{.channel = std::string{market::settings_channel}}, {.channel = "other"}});
  }

  std::vector<scan> reads;
  std::size_t passed_on = 0;
  market::settings_copy copy{market::default_settings()};
  settings_follower follower{copy, *this};
};

}  // namespace

TEST_CASE("a node reads the settings until it has them, and then no more") {
  followed_market node;
  CHECK(node.tick() == 1);
  CHECK(node.tick() == 1);
  node.answer(problem{code::shard_unavailable, "no leader"});
  CHECK_FALSE(node.copy.is_loaded());
  CHECK(node.tick() == 2);
  node.answer(std::vector<listed_row>{});
  CHECK(node.copy.is_loaded());
  CHECK(node.tick() == 2);
}

TEST_CASE("a revision that is announced during a read causes another read") {
  followed_market node;
  node.tick();
  node.announce();
  node.answer_revision(3);
  CHECK(node.passed_on == 1);
  CHECK(node.tick() == 2);
  CHECK(node.reads.back().from == row_key::ascending(4));
  node.answer_revision(4);
  CHECK(node.copy.current()->revision() == 4);
}

TEST_CASE("a node reads the settings again when it may have missed an announcement") {
  followed_market node;
  node.tick();
  node.answer_revision(1);
  node.follower.on_pushes_lost();
  CHECK(node.tick() == 2);
  node.answer(problem{code::shard_unavailable, "no leader"});
  CHECK_FALSE(node.copy.is_in_doubt());
}

TEST_CASE("only a read that starts after a doubt clears it") {
  followed_market node;
  node.tick();
  if (GENERATE(true, false)) node.announce();
  else node.follower.on_link_restored();
  node.answer_revision(1);
  CHECK(node.copy.is_in_doubt());
  CHECK(node.tick() == 2);
  node.answer(problem{code::shard_unavailable, "no leader"});
  CHECK(node.copy.is_in_doubt());
  CHECK(node.tick() == 3);
  node.answer(std::vector<listed_row>{});
  CHECK_FALSE(node.copy.is_in_doubt());
  CHECK(node.tick() == 3);
}

}  // namespace resalehub
