#include <catch2/catch.hpp>

#include "tests/support/marketplace_fixture.hpp"

using namespace resalehub;
using namespace resalehub::testing;

namespace {

/// Bob buys one item each from Ann and Cyd, from his cart.
struct purchase {
  explicit purchase(std::uint64_t seed, const std::string& method)
      : market({.seed = seed}), method(method) {
    ann = market.sign_up_seller("ann");
    cyd = market.sign_up_seller("cyd");
    bob = market.sign_up("bob");
    bike = market.publish(ann, "bike", 1);
    lamp = market.publish(cyd, "lamp", 5);
    cart = market.open_cart(bob);
    market.send<cart::command>(cart, bob, cart::add_item{*market.quote(bike), 1}, "add bike");
    market.send<cart::command>(cart, bob, cart::add_item{*market.quote(lamp), 1}, "add lamp");
    checkout = market.start(bob, {bike, lamp}, cart);
    market.node.run();
  }

  request_envelope complete() {
    auto request = market.request_to<checkout::command>(
        checkout, bob, checkout::complete{method, hold_for}, "complete");
    request.deadline = market.node.clock.steady_now() + milliseconds{10'000};
    return request;
  }

  /// Completes the checkout and crashes the node after this many further decisions, which are
  /// synced or not. Returns false if the purchase finished before that.
  bool kill_after(std::uint64_t commits, bool synced) {
    const auto until = market.node.commits() + commits;
    market.node.send(complete());
    while (market.node.commits() < until)
      if (!market.node.step()) return false;
    if (synced) market.node.run_disk();
    market.node.crash();
    market.node.start();
    return true;
  }

  marketplace_fixture market;
  std::string method;
  user_id ann, cyd, bob;
  listing_id bike, lamp;
  cart_id cart;
  checkout_id checkout;
};

/// Once nothing is in progress, payments, orders and stock must agree.
void check_consistency(purchase& p) {
  p.market.node.advance(milliseconds{200'000});  // longer than every reservation and retry
  const auto captures = p.market.captures();
  const auto bike = *p.market.quote(p.bike);
  const auto lamp = *p.market.quote(p.lamp);
  CAPTURE(captures, bike.available, lamp.available);
  CHECK(captures <= 1);
  CHECK(p.market.orders(p.bob) == 2 * captures);  // one order per seller
  CHECK(bike.available == (captures == 1 ? 0 : 1));
  CHECK(lamp.available == (captures == 1 ? 4 : 5));
  const auto found = verify::check_invariants(p.market.collect_facts());
  CHECK(to_json(found.violations) + to_json(found.in_flight) == "[][]");
}

}  // namespace

TEST_CASE("a purchase completes or is undone when killed after any commit") {
  const bool synced = GENERATE(false, true);
  const bool repeated = GENERATE(false, true);
  bool killed = true;
  for (std::uint64_t commits = 1; killed; ++commits) {
    purchase p{commits, "pm_card_visa"};
    killed = p.kill_after(commits, synced);
    CAPTURE(commits, synced, repeated, killed);
    if (repeated) {
      std::optional<result<answer>> outcome;
      for (int tries = 0; tries < 50 && !outcome; ++tries) {
        outcome = p.market.node.response_to(p.complete());
        p.market.node.advance(milliseconds{200});
      }
      REQUIRE(outcome);
      CHECK(outcome->ok());
      check_consistency(p);
      CHECK(p.market.captures() == 1);
    } else {
      check_consistency(p);
    }
    REQUIRE(commits < 100);
  }
}

TEST_CASE("a declined or unanswered purchase is undone when killed after any commit") {
  const std::string method = GENERATE(as<std::string>{}, "pm_card_visa_chargeDeclined",
                                      "pm_sandbox_timeout", "pm_card_authenticationRequired");
  bool killed = true;
  for (std::uint64_t commits = 1; killed; ++commits) {
    purchase p{commits, method};
    killed = p.kill_after(commits, true);
    CAPTURE(commits, method);
    check_consistency(p);
    CHECK(p.market.captures() == 0);
    REQUIRE(commits < 100);
  }
}

TEST_CASE("of many concurrent buyers, as many succeed as there are items") {
  const std::int64_t stock = GENERATE(1, 10);
  marketplace_fixture market{{.seed = 5}};
  const auto ann = market.sign_up_seller("ann");
  const auto bike = market.publish(ann, "bike", stock);
  std::vector<std::pair<user_id, checkout_id>> purchases;
  for (int n = 0; n < 40; ++n) {
    const auto buyer = market.sign_up("buyer" + std::to_string(n));
    purchases.emplace_back(buyer, market.start(buyer, {bike}));
  }
  for (const auto& [buyer, id] : purchases) {
    auto request = market.request_to<checkout::command>(
        id, buyer, checkout::complete{"pm_card_visa", hold_for}, "complete");
    request.deadline = market.node.clock.steady_now() + milliseconds{10'000};
    market.node.send(std::move(request));
  }
  market.node.advance(milliseconds{5000});
  CHECK(market.captures() == static_cast<std::size_t>(stock));
  CHECK(market.quote(bike)->available == 0);
  std::size_t orders = 0;
  for (const auto& [buyer, id] : purchases) orders += market.orders(buyer);
  CHECK(orders == static_cast<std::size_t>(stock));
}
