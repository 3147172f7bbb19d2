// Single faults of the kit on the market's own entities.

#include <catch2/catch.hpp>

#include "actors/money/balance.hpp"
#include "actors/money/payment.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "tests/simulation/stories/market_stories.hpp"

namespace resalehub::simulation {
namespace {

using namespace std::chrono_literals;

auto count_decided(const test_market& market, const std::string& name) {
  return std::ranges::count_if(market.messages(), [&](const message_record& one) {
    return one.what == message_record::fate::decided && one.name() == name;
  });
}

TEST_CASE("a fault hits its own type, not another kind's command of that name") {
  test_market market{{.has_chains = GENERATE(false, true)}};
  small_shop shop{market};
  market.inject(drop(message<payment::start>()));
  const auto checkout = shop.check_out({{"listing_id", shop.listing}, {"quantity", 1}});
  CHECK_FALSE(market.all_faults_happened());
  market.kill_entity(*entity_id_from_text(shop.listing));
  shop.pay(checkout);
  CHECK(market.all_faults_happened());
}

TEST_CASE("a fault that cannot hit is refused, and one that has not hit stays in the report") {
  test_market market{{.flaky = flaky_providers::all}};
  CHECK_THROWS_WITH(market.inject(drop(message<payment::start>({.to_kind = order_id::kind}))),
                    Catch::Contains("no selected kind"));
  CHECK_THROWS_WITH(market.inject(drop(message<payment::state>())),
                    Catch::Contains("no selected kind"));
  CHECK_THROWS_WITH(market.inject(drop(message<payment::start>({.from_machine = 4}))),
                    Catch::Contains("no such machine"));
  market.inject(drop(message<payment::start>()));
  market.end_faults();
  CHECK_FALSE(market.all_faults_happened());
  CHECK_THAT(market.fault_report(), Catch::Contains("the payment provider is flaky"));
}

TEST_CASE("an exception after the commit does not repeat the decision") {
  test_market market;
  market.inject(throw_in_handler(message<balance::book>(), moment::after_commit));
  small_shop{market}.buy();
  CHECK(market.all_faults_happened());
  CHECK(count_decided(market, "balance.book") == 1);
}

TEST_CASE("a held timer fires at its release") {
  test_market market;
  small_shop shop{market};
  const auto checkout = shop.check_out({{"listing_id", shop.listing}, {"quantity", 1}});
  shop.buyer.post(checkout + "/reserve");
  const auto timer = market.hold(message<checkout::expire_reservation>());
  market.skip(1h);
  CHECK(count_decided(market, "checkout.expire_reservation") == 0);
  CHECK_THAT(draw_text(market.messages()), Catch::Contains("expire_reservation: STILL WAITS"));
  market.release(timer);
  market.come_to_rest();
  CHECK(count_decided(market, "checkout.expire_reservation") == 1);
  shop.buyer.get(checkout).expect("/status", "expired");
}

TEST_CASE("a kind that was down catches up") {
  test_market market;
  small_shop shop{market};
  market.take_down(balance_id::kind, 20s);
  shop.buy();
  CHECK(market.all_faults_happened());
  CHECK(count_decided(market, "balance.book") == 0);
  market.run_for(20s);
  CHECK(market.verify().violations.empty());
  CHECK(count_decided(market, "balance.book") == 1);
}

TEST_CASE("a late copy has happened only when it has arrived") {
  test_market market;
  market.inject(duplicate_late(message<balance::book>(), 5s));
  small_shop{market}.buy();
  CHECK_FALSE(market.all_faults_happened());
  market.run_for(6s);
  CHECK(market.all_faults_happened());
  CHECK_THAT(draw_text(market.messages()), Catch::Contains("book: the copy arrives"));
  CHECK(count_decided(market, "balance.book") == 1);
}

TEST_CASE("explore fails if it has not tested what it names") {
  const auto failure_of = [](const story& prelude) {
    const auto tell = [&](test_market& market) {
      prelude(market);
      market.sign_up("buyer");
    };
    return explore(tell, {.prints = false}).failure;
  };
  CHECK_THAT(failure_of([](auto& market) { market.end_faults(); }),
             Catch::Contains("has hit nothing"));
  CHECK_THAT(failure_of([](auto& market) { market.inject(drop(message<balance::book>())); }),
             Catch::Contains("has not happened: book"));
  CHECK_THAT(failure_of([](auto&) { throw std::out_of_range("no item"); }),
             Catch::Contains("seed 1") && Catch::Contains("no item"));
}

}  // namespace
}  // namespace resalehub::simulation
