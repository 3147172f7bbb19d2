#include "actors/trade/coupons/coupon.hpp"

#include "actors/market/presets.hpp"
#include "actors/trade/coupons/coupon_uses.hpp"
#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::coupon {

using namespace given_words;
using namespace std::chrono_literals;
DECLARE_RULES()

namespace {

using given_coupon = given<state, command, event, query>;

const auto ann = nth<user_id>(1);
const auto bob = nth<user_id>(2);
const auto first = nth<checkout_id>(1);
const auto second = nth<checkout_id>(2);
const create once{{.code = "Once", .percent_off = 10, .uses_max = 1, .expires_at = noon + 1h}};

given_coupon absent() { return {derive_id("ONCE", {})}; }
given_coupon active() { return absent().after(ann, once); }
coupon_counter::hold use_in(std::uint32_t round) { return {round, bob, 1}; }

}  // namespace

TEST_CASE("a coupon needs a free code and one kind of discount", "[coupon]") {
  absent().when(ann, create{{.code = "a/b", .percent_off = 10}}).refused(code::validation_failed);
  absent().when(ann, create{{.code = "ONCE"}}).refused(code::validation_failed);
  absent().at(noon + 1h).when(ann, once).refused(code::validation_failed);
  active().when(ann, once).then();
  active().when(bob, once).refused(code::already_exists);
  active().when(bob, disable{}).refused(code::not_found);
}

TEST_CASE("reserved and paid uses count against the limit of a coupon", "[coupon]") {
  auto held = active().after(first, use_in(2));
  held.when(second, use_in(1)).refused(code::coupon_unavailable);
  held.when(first, use_in(1)).then();
  held.when(first, listing::release{1}).then();
  held.after(first, listing::release{2})
      .after(second, use_in(1))
      .after(second, listing::convert{1});
  held.when(second, listing::convert{1}).then();
  held.when(first, use_in(3)).refused(code::coupon_unavailable);
}

TEST_CASE("a coupon that has ended can only be used by checkouts that hold it", "[coupon]") {
  active().at(noon + 1h).when(first, use_in(1)).refused(code::coupon_unavailable);
  active().after(ann, disable{}).when(first, use_in(1)).refused(code::coupon_unavailable);
  const auto ended = active().after(first, use_in(1)).after(ann, disable{});
  CHECK(ended.when(first, listing::convert{1}).state().uses.used == 1);
}

TEST_CASE("a use comes back with the last order that the coupon has discounted", "[coupon]") {
  const auto cyd = nth<user_id>(3);
  const money ten{1000, *currency::from_text("EUR")};
  checkout::state bought{};
  bought.purchase.buyer = bob;
  bought.purchase.total = ten;
  bought.purchase.lines = {{1, {nth<listing_id>(1), ann, "Cup", 1, ten}},
                           {2, {nth<listing_id>(2), cyd, "Pot", 1, ten}}};
  bought.purchase.coupons = {{{.code = "ANN", .percent_off = 10}, ann},
                             {{.code = "ALL", .percent_off = 10, .uses_per_person_max = 1}}};
  bought.purchase.email_key = "key";
  bought.orders = {{nth<order_id>(1), ann}, {nth<order_id>(2), cyd}};

  const auto of_ann = checkout::give_back_coupons(bought, nth<order_id>(1), {});
  REQUIRE(of_ann.size() == 1);
  CHECK(std::get<send>(of_ann[0]).to == derive_id("ANN", {}));
  CHECK(checkout::give_back_coupons(bought, nth<order_id>(2), {}).empty());
  bought.cancelled_orders = {nth<order_id>(1)};
  CHECK(checkout::give_back_coupons(bought, nth<order_id>(2), {}).size() == 3);

  auto overtaken = active().after(first, use_in(1)).after(first, coupon_counter::give_back{});
  CHECK(overtaken.after(first, listing::convert{1}).state().uses.used == 0);
}

TEST_CASE("the uses of the market's coupon in two currencies share one budget", "[coupon]") {
  auto settings = market::default_settings();
  settings.safeguards = market::safeguard_settings{.coupon_budget = 1500};
  const terms half{{.code = "HALF", .percent_off = 50}};
  const auto use_for = [&](const money& price) {
    const listing::quote cup{
        nth<listing_id>(1), ann, "Cup", price, 5, listing::sale_status::on_sale, 2};
    const auto ctx = absent().in_market(settings).context_of(bob);
    const auto plan = checkout::plan_purchase({.lines = {{cup, 1}}, .coupons = {half}}, ctx);
    REQUIRE(plan.ok());
    const auto limit = checkout::coupon_limits_of(*plan).begin()->second;
    return coupon_counter::hold{1, bob, limit.uses_max,
                                checkout::budget_claim_of(limit, *plan).value()};
  };
  const auto forints = *currency::from_text("HUF");
  auto shared = given_coupon{derive_id("HALF", {})}.after(operator_caller, create{half.rules});
  shared.after(first, use_for({800'000, forints}));  // takes off the worth of 10 euros
  shared.when(second, use_for({1000, currency::euro()})).then_a<counted>();
  shared.when(second, use_for({1002, currency::euro()})).refused(code::coupon_unavailable);
  shared.when(second, use_for({400'000, forints})).then_a<counted>();
  shared.when(second, use_for({400'800, forints})).refused(code::coupon_unavailable);
}

TEST_CASE("a coupon takes every transition and no other", "[coupon]") {
  check_transitions<given_coupon>({absent()}, [](const state&) {
    return std::vector<tried_command<command>>{{role::owner, ann, once},
                                               {role::owner, ann, disable{}}};
  });
}

TEST_CASE("golden bytes of coupon events decode", "[coupon]") {
  const coupon_counter::use_ended paid{first, true};
  check_golden<event>("coupon", {created{{once.body, ann}, noon}, disabled{}, counted{paid}});
  check_golden<coupon_counter::event>(
      "coupon_counter",
      {coupon_counter::use_reserved{first, {1, bob}}, paid, coupon_counter::use_given_back{},
       coupon_counter::use_reserved{first, {1, bob, 500}}, coupon_counter::use_given_back{500}});
}

}  // namespace resalehub::coupon
