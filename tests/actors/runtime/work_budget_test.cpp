// Counts what the market's most frequent actions cost, on a simulated node with four partitions.
// The counts repeat exactly, so a feature that adds work fails here. If that work is needed, raise
// the figure in the same commit and give the reason in its message.

#include <catch2/catch.hpp>

#include "actors/trade/order.hpp"
#include "tests/actors/market/fee_samples.hpp"
#include "tests/support/marketplace_fixture.hpp"

namespace resalehub::testing {
namespace {

struct work {
  std::uint64_t decisions = 0;
  std::uint64_t log_entries = 0;
  std::uint64_t rows = 0;       ///< that stay in the state store
  std::uint64_t log_bytes = 0;  ///< a budget has 3 % to spare, for other versions of LZ4
};

/// Lets deliveries and the fan-out of events finish, so that they count, too.
work total_work(simulated_node& node) {
  node.advance(milliseconds{2000});
  work total{.decisions = node.counters.commits.load(),
             .log_entries = node.counters.batches.load(),
             .log_bytes = node.counters.batch_bytes.load()};
  for (const auto column_family :
       {family::records, family::events, family::rows, family::requests, family::queue})
    total.rows += node.rows_stored(column_family);
  return total;
}

/// Counts the second run of `action`, because the first also creates entities such as an inbox.
void check_work(simulated_node& node, const std::function<void()>& action, const work& budget) {
  action();
  const auto before = total_work(node);
  action();
  const auto after = total_work(node);
  REQUIRE(after.decisions > before.decisions);
  CHECK(after.decisions - before.decisions <= budget.decisions);
  CHECK(after.log_entries - before.log_entries <= budget.log_entries);
  CHECK(after.rows - before.rows <= budget.rows);
  CHECK(after.log_bytes - before.log_bytes <= budget.log_bytes);
}

}  // namespace

TEST_CASE("a purchase stays within its budget of work") {
  marketplace_fixture market;
  const auto buyer = market.sign_up("bob");
  const auto bicycle = market.publish(market.sign_up_seller("ann"), "Bicycle", 10);
  check_work(market.node, [&] { market.buy(buyer, bicycle); },
             {.decisions = 27, .log_entries = 9, .rows = 55, .log_bytes = 6'200});
}

TEST_CASE("fee rules of both payers add at most 5 % to the budget of a purchase") {
  auto document = market::settings_with_fees();
  document.categories.push_back({.id = "things", .names = {{"en", "Things"}}});
  for (auto& rule : document.fees) rule.category.reset();
  document.fees.back().floor = 100;
  document.fees.back().cap = 5000;
  market::settings_copy settings{market::default_settings()};
  settings.install(document, 1);
  marketplace_fixture market{{.settings = &settings}};
  const auto buyer = market.sign_up("bob");
  const auto bicycle = market.publish(market.sign_up_seller("ann"), "Bicycle", 10);
  order_id bought;
  check_work(market.node, [&] { bought = market.buy(buyer, bicycle); },
             {.decisions = 27, .log_entries = 9, .rows = 55, .log_bytes = 6'480});
  const auto shown = market.read<order::query>(bought, buyer, order::read{});
  CHECK(decode_any_format<order::view>((*shown)->bytes)->totals.buyer_fee.amount == 150);
}

TEST_CASE("a chat message stays within its budget of work") {
  marketplace_fixture market;
  const auto buyer = market.sign_up("bob");
  const auto seller = market.sign_up_seller("ann");
  const auto bicycle = market.publish(seller, "Bicycle", 1);
  const auto chat = room::derive_id(buyer, bicycle, {});
  const room::open opening{{.listing = bicycle, .buyer = buyer, .seller = seller}};
  REQUIRE(market.send<room::command>(chat, buyer, opening)->ok());
  int messages = 0;
  const auto post = [&] {
    const auto key = std::to_string(++messages);
    REQUIRE(
        market.send<room::command>(chat, buyer, room::post{key, "Is it still there?"}, key)->ok());
  };
  check_work(market.node, post, {.decisions = 3, .log_entries = 3, .rows = 11, .log_bytes = 1'350});
}

TEST_CASE("a published listing stays within its budget of work") {
  marketplace_fixture market;
  const auto seller = market.sign_up_seller("ann");
  check_work(market.node, [&] { market.publish(seller, "Bicycle", 1); },
             {.decisions = 5, .log_entries = 3, .rows = 15, .log_bytes = 1'850});
}

}  // namespace resalehub::testing
