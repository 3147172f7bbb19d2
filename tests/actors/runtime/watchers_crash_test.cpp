#include <catch2/catch.hpp>
#include <cstdlib>

#include "actors/catalog/watchers.hpp"
#include "actors/catalog/wishlist.hpp"
#include "actors/community/inbox.hpp"
#include "tests/support/marketplace_fixture.hpp"

using namespace resalehub;
using namespace resalehub::testing;

TEST_CASE("each of many watchers gets one alert after a crash during the sweep", "[wishes]") {
  const std::size_t count = std::getenv("RESALEHUB_FULL_SIZE") != nullptr ? 10'000 : 200;
  marketplace_fixture market;
  const auto ann = market.sign_up_seller("ann");
  const auto bike = market.publish(ann, "bike", 3);
  const wishlist::add wish{*market.quote(bike)};
  std::vector<user_id> people;
  while (people.size() < count) {
    const auto name = std::to_string(people.size());
    people.push_back({derive_slot("watcher", name), derive_ulid("watcher", name)});
    REQUIRE(market.send<wishlist::command>(wishlist::derive_id(people.back()), people.back(), wish)
                ->ok());
  }
  market.node.advance(milliseconds{1000});

  REQUIRE(market.send<listing::command>(bike, ann, listing::adjust_stock{{-1}})->ok());
  const auto deliveries = [&] { return market.node.rows_stored(family::queue); };
  while (deliveries() < 2) REQUIRE(market.node.step());
  for (int steps = GENERATE(0, 300, 900); steps > 0 && market.node.step(); --steps)
    REQUIRE(deliveries() <= watchers::page_size);
  market.node.crash();
  market.node.start();
  market.node.advance(milliseconds{30'000});
  for (const auto& one : people)
    REQUIRE(market.node.rows_of(inbox::notifications_index(one), one.slot).size() == 1);
}
