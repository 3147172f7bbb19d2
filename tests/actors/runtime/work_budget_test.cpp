// Counts what the market's most frequent actions cost, on a simulated node with a few partitions.
// The counts repeat exactly, so a feature that adds work fails here. If that work is needed, raise
// the figure in the same commit and give the reason in its message.

#include <catch2/catch.hpp>

#include "actors/trade/order/order.hpp"
#include "tests/actors/market/fee_samples.hpp"
#include "tests/support/buyer_quota.hpp"
#include "tests/support/marketplace_fixture.hpp"

namespace resalehub::testing {
namespace {

struct work {
  std::uint64_t decisions = 0;
  std::uint64_t log_entries = 0;
  std::uint64_t rows = 0;        ///< that stay in the state store
  std::uint64_t row_writes = 0;  ///< puts and erasures in the log entries
  std::uint64_t row_bytes = 0;   ///< of their keys and values, before compression
  std::uint64_t log_bytes = 0;   ///< a budget has 3 % to spare, for other versions of LZ4
};

/// Lets deliveries and the fan-out of events finish, so that they count, too.
work total_work(simulated_node& node) {
  node.advance(milliseconds{2000});
  work total{.decisions = node.counters.commits.load(),
             .log_entries = node.counters.batches.load(),
             .row_writes = node.counters.batch_rows.load(),
             .row_bytes = node.counters.batch_row_bytes.load(),
             .log_bytes = node.counters.batch_bytes.load()};
  for (const auto column_family :
       {family::records, family::events, family::rows, family::requests, family::queue})
    total.rows += node.rows_stored(column_family);
  return total;
}

/// Leaves out the first run of `action`, which also creates entities such as an inbox. The random
/// order of the node's steps decides whether two decisions share a row, so the least of three
/// further runs counts.
void check_work(simulated_node& node, const std::function<void()>& action, const work& budget) {
  std::array<work, 4> totals;
  for (auto& total : totals) {
    action();
    total = total_work(node);
  }
  const auto least = [&](std::uint64_t work::*figure) {
    auto found = UINT64_MAX;
    for (std::size_t run = 1; run < totals.size(); ++run)
      found = std::min(found, totals[run].*figure - totals[run - 1].*figure);
    return found;
  };
  REQUIRE(least(&work::decisions) > 0);
  CHECK(least(&work::decisions) <= budget.decisions);
  CHECK(least(&work::log_entries) <= budget.log_entries);
  CHECK(least(&work::rows) <= budget.rows);
  CHECK(least(&work::row_writes) <= budget.row_writes);
  CHECK(least(&work::row_bytes) <= budget.row_bytes);
  CHECK(least(&work::log_bytes) <= budget.log_bytes);
}

}  // namespace

TEST_CASE("a purchase stays within its budget of work") {
  marketplace_fixture market;
  const auto buyer = market.sign_up("bob");
  const auto bicycle = market.publish(market.sign_up_seller("ann"), "Bicycle", 10);
  check_work(market.node, [&] { market.buy(buyer, bicycle); },
             {.decisions = 26,
              .log_entries = 8,
              .rows = 45,
              .row_writes = 59,
              .row_bytes = 8'000,
              .log_bytes = 5'120});
}

TEST_CASE("a purchase by cart, in seven requests, stays within its budget of work") {
  marketplace_fixture market{{.partitions = 3}};
  const auto buyer = market.sign_up("bob");
  std::vector<user_id> sellers;  // one in each partition, starting with the next after the buyer's
  for (int number = 0; sellers.size() < 3; ++number) {
    const auto name = "seller" + std::to_string(number);
    const auto slot = user::id_for_signup(name, name + "@example.org").slot;
    if (initial_partition_of(slot, 3) ==
        (initial_partition_of(buyer.slot, 3) + 1 + sellers.size()) % 3)
      sellers.push_back(market.sign_up_seller(name));
  }
  work budget{.decisions = 60,
              .log_entries = 17,
              .rows = 102,
              .row_writes = 126,
              .row_bytes = 18'550,
              .log_bytes = 10'550};
  SECTION("from three sellers") {}
  SECTION("from one seller") {
    sellers.assign(3, user_id{sellers.front()});
    budget = {.decisions = 44,
              .log_entries = 14,
              .rows = 68,
              .row_writes = 90,
              .row_bytes = 13'000,
              .log_bytes = 7'860};
  }
  std::vector<listing_id> wanted;
  for (const auto& seller : sellers) wanted.push_back(market.publish(seller, "Bicycle", 10));
  const auto buy = [&] {
    const auto cart = market.open_cart(buyer);
    for (const auto& listing : wanted) {
      const cart::add_item item{*market.quote(listing), 1};
      REQUIRE(market.send<cart::command>(cart, buyer, item, to_text(listing))->ok());
    }
    const auto id = market.start(buyer, wanted, cart);
    REQUIRE(market.send<checkout::command>(id, buyer, checkout::reserve{hold_for}, "hold")->ok());
    const checkout::complete pay{"pm_card_visa", hold_for};
    REQUIRE(market.send<checkout::command>(id, buyer, pay, "pay")->ok());
  };
  check_work(market.node, buy, budget);
}

TEST_CASE("a purchase in one request stays within its budget of work") {
  marketplace_fixture market;
  const auto buyer = market.sign_up("bob");
  const auto bicycle = market.publish(market.sign_up_seller("ann"), "Bicycle", 10);
  int purchases = 0;
  const auto buy = [&] {
    const auto key = std::to_string(++purchases);
    const checkout::start start{.lines = {{*market.quote(bicycle), 1}},
                                .complete = checkout::completion{"pm_card_visa", hold_for},
                                .quota = quota_facts_of(buyer)};
    const checkout_id id{buyer.slot, derive_ulid("checkout", key)};
    REQUIRE(market.send<checkout::command>(id, buyer, start, key)->ok());
  };
  check_work(market.node, buy,
             {.decisions = 25,
              .log_entries = 7,
              .rows = 43,
              .row_writes = 57,
              .row_bytes = 7'650,
              .log_bytes = 4'860});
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
             {.decisions = 26,
              .log_entries = 8,
              .rows = 45,
              .row_writes = 59,
              .row_bytes = 8'200,
              .log_bytes = 5'320});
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
  check_work(market.node, post,
             {.decisions = 3,
              .log_entries = 3,
              .rows = 8,
              .row_writes = 9,
              .row_bytes = 1'200,
              .log_bytes = 1'010});
}

TEST_CASE("a published listing stays within its budget of work") {
  marketplace_fixture market;
  const auto seller = market.sign_up_seller("ann");
  check_work(market.node, [&] { market.publish(seller, "Bicycle", 1); },
             {.decisions = 5,
              .log_entries = 3,
              .rows = 16,
              .row_writes = 24,
              .row_bytes = 3'400,
              .log_bytes = 1'720});
}

}  // namespace resalehub::testing
