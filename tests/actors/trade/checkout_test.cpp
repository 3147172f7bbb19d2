#include "actors/entity/row_key.hpp"
#include "actors/trade/order/order.hpp"
#include "tests/actors/market/fee_samples.hpp"
#include "tests/actors/trade/checkout_given.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::checkout {

using namespace checkout_words;

// -- refusals -------------------------------------------------------------------------------------

TEST_CASE("an invalid checkout is refused") {
  auto one = of(bike, ann);
  SECTION("without lines") { absent().when(bob, start{}).refused(code::validation_failed); }
  SECTION("the buyer's own listing") {
    absent().when(ann, start{{}, {{one, 1}}}).refused(code::forbidden);
  }
  SECTION("a listing that is not on sale") {
    one.sale_status = listing::sale_status::off_sale;
    absent().when(bob, start{{}, {{one, 1}}}).refused(code::not_found);
  }
  SECTION("a sold out listing") {
    one.sale_status = listing::sale_status::sold_out;
    absent().when(bob, start{{}, {{one, 1}}}).refused(code::insufficient_stock);
  }
  SECTION("more than the available quantity") {
    const auto refusal = absent().when(bob, start{{}, {{one, 6}}});
    refusal.refused(code::insufficient_stock);
    CHECK((refusal.refusal().meta ==
           std::vector<meta_entry>{{"available", std::int64_t{5}}, {"listing_id", to_text(bike)}}));
  }
  SECTION("items that cost more than the largest amount") {
    one.unit_price.amount = money_amount_max;
    absent().when(bob, start{{}, {{one, 2}}}).refused(code::out_of_range);
  }
  SECTION("two currencies") {
    auto other = of(lamp, ann);
    other.unit_price = dollars;
    absent().when(bob, start{{}, {{one, 1}, {other, 1}}}).refused(code::currency_mismatch);
  }
  SECTION("the same id in another request") {
    open_one()
        .with_request_id(nth_request(2))
        .when(bob, start{bob_cart, wanted()})
        .refused(code::already_exists);
  }
}

TEST_CASE("a checkout is created from a cart, or from a listing and a quantity") {
  CHECK(check_field_combination({}).has_value());
  CHECK(check_field_combination({id_text{"a"}, id_text{"b"}, 1}).has_value());
  CHECK(check_field_combination({id_text{"a"}, {}, 1}).has_value());
  CHECK(check_field_combination({{}, id_text{"b"}, {}}).has_value());
  CHECK(!check_field_combination({id_text{"a"}, {}, {}}));
  CHECK(!check_field_combination({{}, id_text{"b"}, 1}));
}

TEST_CASE("an expired reservation is over before its timer fires") {
  auto late = reserved_one().at(noon + reservation_ms);
  late.when(bob, complete{"pm_card_visa", reservation_ms}).refused(code::reservation_expired);
  late.when(bob, reserve{reservation_ms}).refused(code::reservation_expired);
}

TEST_CASE("a card number is refused as payment method") {
  reserved_one()
      .when(bob, complete{"4242424242424242", reservation_ms})
      .refused(code::validation_failed);
  reserved_one().when(bob, complete{{}, reservation_ms}).refused(code::validation_failed);
}

TEST_CASE("users cannot send the checkout's internal commands") {
  for (const auto& c :
       std::vector<command>{expire_reservation{1}, retry_step{complete_cart}, was_captured}) {
    paying().when(bob, c).refused(code::not_found);
    paying().when(ann, c).refused(code::not_found);
  }
}

TEST_CASE("a second payment during a running one is refused") {
  paying()
      .with_request_id(nth_request(2))
      .when(bob, complete{"pm_card_visa", reservation_ms})
      .refused(code::invalid_transition);
  completing_one()
      .with_request_id(nth_request(2))
      .when(bob, complete{"pm_card_visa", reservation_ms})
      .refused(code::invalid_transition);
}

// -- cancel ---------------------------------------------------------------------------------------

TEST_CASE("a checkout is cancelled") {
  const auto cancelling = [](given_checkout g) { return g.with_request_id(nth_request(2)); };
  SECTION("open: at once") {
    open_one().when(bob, cancel{}).then(cancelled{});
    cancelled_one().when(bob, cancel{}).then();
  }
  SECTION("reserving: after every listing has answered") {
    auto g = cancelling(reserving_one());
    g.when(bob, cancel{}).then(cancel_requested{second}).is_deferred();
    g.after(bob, cancel{}).after(self, accepted(hold_bike));
    g.when(self, accepted(hold_lamp))
        .then(line_held{2}, releasing_started{release_target::cancelled});
    g.after(self, accepted(hold_lamp)).after(self, accepted(release_bike));
    g.when(self, accepted(release_lamp))
        .then(line_released{2}, cancelled{})
        .completes_deferred(nth_request(1), code::invalid_transition)
        .completes_deferred(nth_request(2));
  }
  SECTION("reserved: the stock is released") {
    const auto d = cancelling(reserved_one()).when(bob, cancel{});
    d.then(cancel_requested{second}, releasing_started{release_target::cancelled}).is_deferred();
    CHECK(d.effects<cancel_timer>().size() == 1);
  }
  SECTION("awaiting payment: the payment is cancelled first") {
    auto g = cancelling(paying());
    g.when(bob, cancel{})
        .then(cancel_requested{second}, voiding_started{release_target::cancelled});
    g.after(bob, cancel{})
        .when(charge, has_failed)
        .then(payment_dropped{}, releasing_started{release_target::cancelled});
  }
  SECTION("awaiting payment: refused if the payment was captured") {
    auto g = cancelling(paying())
                 .after(bob, cancel{})
                 .after(charge, was_captured)
                 .after(self, cart_answer(true));
    for (const auto& one : {close_cart, order_from_ann}) g.after(self, accepted(one));
    g.when(self, accepted(order_from_eve))
        .completes_deferred(nth_request(1))
        .completes_deferred(nth_request(2), code::checkout_completed);
  }
  SECTION("releasing after a failed reservation") {
    auto g = cancelling(reserving_one()
                            .after(self, refused(hold_bike, code::insufficient_stock))
                            .after(self, accepted(hold_lamp)));
    g.after(bob, cancel{})
        .when(self, accepted(release_lamp))
        .then(line_released{2}, cancelled{})
        .completes_deferred(nth_request(1), code::insufficient_stock)
        .completes_deferred(nth_request(2));
  }
}

// -- show -----------------------------------------------------------------------------------------

TEST_CASE("a buyer's checkouts are listed newest first") {
  const auto rows = absent().when(bob, start{{}, wanted()}).effects<store_row>();
  REQUIRE(rows.size() == 1);
  CHECK(rows[0].index == buyer_checkouts_index(bob));
  CHECK(rows[0].key == row_key::newest_first(noon, self));
}

TEST_CASE("only the buyer can see a checkout") {
  CHECK(open_one().ask(ann, read{}).problem().code == code::not_found);
  CHECK(open_one().ask({}, read{}).problem().code == code::not_found);
  const auto json = open_one().view_for(bob);
  CHECK(
      json.starts_with(R"({"id":")" + to_text(self) + R"(","status":"open","lines":[{"id":"1",)"));
  CHECK(
      json.ends_with(R"("totals":{"items":{"amount":3000,"currency":"EUR"},)"
                     R"("discount":{"amount":0,"currency":"EUR"},)"
                     R"("shipping":{"amount":0,"currency":"EUR"},)"
                     R"("total":{"amount":3000,"currency":"EUR"},)"
                     R"("buyer_fee":{"amount":0,"currency":"EUR"}},"reservation_expires_at":null,)"
                     R"("order_group_id":null,"order_ids":[],"payment_id":null,)"
                     R"("created_at":"2026-01-01T12:00:00.000Z",)"
                     R"("version":1,)"
                     R"("allowed_actions":["reserve","complete","cancel","update"],)"
                     R"("is_payment_clearing":false,"decline_code":null,)"
                     R"("dropped_payment_id":null,"bundle_discounts":[],"seller_terms":[],)"
                     R"("other_offer_ids":null})"));
  CHECK(reserved_one().view_for(bob).find(
            R"("reservation_expires_at":"2026-01-01T12:15:00.000Z")") != std::string::npos);
  CHECK(completed_one().view_for(bob).find(R"("order_ids":[")" + to_text(nth<order_id>(1))) !=
        std::string::npos);
}

// -- the tests of every entity --------------------------------------------------------------------

TEST_CASE("every command in every phase of a checkout is accepted or refused by name") {
  std::vector<std::pair<std::string, given_checkout>> phases{
      {"absent", absent()},           {"open", open_one()},
      {"reserving", reserving_one()}, {"reserved", reserved_one()},
      {"paying", paying()},           {"voiding", voiding_one()},
      {"releasing", releasing_one()}, {"completing", completing_one()},
      {"completed", completed_one()}, {"expired", expired_one()},
      {"cancelled", cancelled_one()}};
  for (auto& [name, g] : phases) g.with_request_id(nth_request(3));
  CHECK(matrix<given_checkout, command>(phases, {{bob, start{bob_cart, wanted()}},
                                                 {bob, reserve{reservation_ms}},
                                                 {bob, complete{"pm_card_visa", reservation_ms}},
                                                 {bob, cancel{}},
                                                 {self, expire_reservation{1}},
                                                 {self, retry_step{charge_bob}},
                                                 {self, accepted(hold_bike)}}) ==
        "start: ok already_exists already_exists already_exists already_exists already_exists "
        "already_exists already_exists already_exists already_exists already_exists\n"
        "reserve: not_found ok invalid_transition - invalid_transition reservation_expired "
        "reservation_expired invalid_transition checkout_completed reservation_expired "
        "invalid_transition\n"
        "complete: not_found ok invalid_transition ok invalid_transition reservation_expired "
        "reservation_expired invalid_transition checkout_completed reservation_expired "
        "invalid_transition\n"
        "cancel: not_found ok ok ok ok ok ok checkout_completed checkout_completed "
        "reservation_expired -\n"
        "expire_reservation: not_found - ok ok ok - - - - - -\n"
        "retry_step: not_found - - - ok - - - - - -\n"
        "receive_answer: not_found ok ok - - - - - - ok ok\n");
}

TEST_CASE("any accepted sequence keeps a checkout's amounts consistent") {
  const auto draw = [](std::mt19937_64& random, const state& s) -> std::pair<entity_id, command> {
    const auto answer = [&]() -> command {
      if (s.pending_steps.empty()) return expire_reservation{s.round};
      const auto pending = static_cast<long>(random() % s.pending_steps.size());
      const auto& one = *std::next(s.pending_steps.begin(), pending);
      if (random() % 5 == 0) return refused(one, code::insufficient_stock);
      if (one == complete_cart) return cart_answer(random() % 2 == 0);
      return accepted(one);
    };
    if (s.charge && random() % 3 == 0) {
      const report_payment reports[] = {has_failed, needs_action, was_authorized, was_captured};
      return {s.charge->id, reports[random() % (s.phase == phase::reserved ? 3 : 4)]};
    }
    switch (random() % 24) {
      case 0: return {bob, start{bob_cart, wanted()}};
      case 1:
      case 2: return {bob, reserve{milliseconds{20'000}}};
      case 3:
      case 4: return {bob, complete{"pm_card_visa", milliseconds{20'000}}};
      case 5:
        return {bob, random() % 8 == 0 ? command{cancel{}} : command{reserve{reservation_ms}}};
      case 6: return {self, random() % 4 == 0 ? command{expire_reservation{s.round}} : answer()};
      default: return {self, answer()};
    }
  };
  std::map<phase, int> ends;
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    phase last = phase::absent;
    walk(absent(), seed, draw, [&](const state& s) {
      const bool waits = s.phase == phase::reserving || s.phase == phase::awaiting_payment ||
                         s.phase == phase::voiding || s.phase == phase::releasing ||
                         s.phase == phase::completing;
      REQUIRE(waits == !s.pending_steps.empty());
      REQUIRE((waits || !s.waiting));
      REQUIRE((waits || s.cancelling.empty()));
      REQUIRE((s.phase == phase::completing || s.phase == phase::completed) ==
              (s.charge && s.group));
      if (s.phase == phase::open || s.phase == phase::expired || s.phase == phase::cancelled ||
          s.phase == phase::completed)
        REQUIRE(s.held_lines.empty());
      if (s.phase == phase::reserved || s.phase == phase::awaiting_payment ||
          s.phase == phase::voiding || s.phase == phase::completing)
        REQUIRE(s.held_lines.size() == s.purchase.lines.size());
      last = s.phase;
    });
    ++ends[last];
  }
  CHECK(ends[phase::completed] > 20);
  CHECK(ends[phase::expired] > 20);
  CHECK(ends[phase::cancelled] > 20);
}

TEST_CASE("a checkout takes every transition and no other") {
  // The API documents reservation_expired and checkout_completed for these.
  std::set<std::string> exceptions{"reserved reserve", "completing cancel"};
  for (const std::string from : {"voiding", "releasing", "expired", "completed"})
    for (const auto* name : {"reserve", "complete", "cancel", "update", "extend"})
      exceptions.insert(from + ' ' + name);
  const auto commands = [](const state& s) {
    std::vector<tried_command<command>> all;
    for (const auto& c : std::vector<command>{
             start{{}, {{of(bike, ann), 1}}}, reserve{reservation_ms},
             complete{"pm_card_visa", reservation_ms}, cancel{}, update{}, extend{reservation_ms}})
      all.push_back({role::buyer, bob, c});
    all.push_back({role::system, self, expire_reservation{s.round}});
    for (const auto& report : {needs_action, was_authorized, has_failed})
      if (s.charge) all.push_back({role::saga, s.charge->id, report});
    // A payment captures only while its checkout waits for that.
    if (s.charge && (s.phase == phase::awaiting_payment || s.phase == phase::voiding))
      all.push_back({role::saga, s.charge->id, was_captured});
    for (const auto& one : s.pending_steps) {
      all.push_back({role::system, self, accepted(one)});
      all.push_back({role::system, self, refused(one, code::insufficient_stock)});
    }
    return all;
  };
  check_transitions<given_checkout>({absent(), releasing_one()}, commands, exceptions);
}

namespace {

/// Two bikes at 10.00.
start start_in_category(std::string category, std::optional<money> seen_price = {}) {
  auto quote = of(bike, ann);
  quote.category = std::move(category);
  return {.lines = {{quote, 2, seen_price}}, .terms = {.commission_bp = 1000}};
}
given_checkout in_market_with_fees() { return absent().in_market(market::settings_with_fees()); }

}  // namespace

TEST_CASE("a checkout keeps the fee rules of its start, and passes them to the order", "[fees]") {
  auto wanted = start_in_category("bikes");
  wanted.coupons = {{{.code = "HALF", .percent_off = 50}}};
  auto one = in_market_with_fees().after(bob, wanted);
  const auto frozen = one.state().purchase;
  CHECK(frozen.lines.at(0).category == "bikes");
  CHECK(frozen.lines.at(0).fees == market::bike_fees);
  const auto totals = view_of(one.state(), bob).totals;
  CHECK(totals.buyer_fee.amount == 300);
  CHECK(totals.total.amount == 2000 + 300 - 1000);

  const user::address home{.name = "Bob",
                           .line1 = "Kai 1",
                           .postal_code = "20095",
                           .city = "Hamburg",
                           .country = "DE"};
  one.in_market(market::settings_with_fees(30), 2).after(bob, update{{.address = home}});
  CHECK(one.state().purchase.total == totals.total);
  const auto paying =
      with({started{self, one.state().purchase}, reserving_for(), line_held{1}, line_held{2},
            reserved{}, payment_started{first, "pm_card_visa"}, charging})
          .in_market(market::settings_with_fees(30), 2);
  const auto to_order = paying.when(charge, was_captured).effects<send>().back();
  const auto sold =
      std::get<order::place>(unpack_trusted<std::variant<order::place>>(to_order.command)).details;
  CHECK((sold.lines == frozen.lines));
  CHECK(sold.total == totals.total);
}

TEST_CASE("a checkout refuses another price than the buyer has seen", "[fees]") {
  const money with_fee{1150, ten.currency};
  in_market_with_fees().when(bob, start_in_category("bikes", with_fee)).then_a<started>();
  const auto d = in_market_with_fees().when(bob, start_in_category("bikes", ten));
  CHECK((d.refused(code::price_changed).refusal().meta.at(1) == meta_entry{"new", with_fee}));
}

TEST_CASE("the checkout of an offer has the offer's fee rules", "[fees]") {
  auto wanted = start_in_category("bikes");
  wanted.offer = nth<offer_id>(1);
  CHECK(in_market_with_fees().when(bob, wanted).state().purchase.total.amount == 2000);
  wanted.lines[0].offer_fees = {.buyer = market::fee_formula{.fixed = 7}};
  CHECK(in_market_with_fees().when(bob, wanted).state().purchase.total.amount == 2014);
}

TEST_CASE("the checkout of a bundle reserves once, at its offer, and gets no discount",
          "[bundles]") {
  start wanted{.lines = {{of(bike, ann), 1}, {of(lamp, ann), 1}},
               .discounts = {{ann, {{{2, 10}}}}}};
  CHECK(absent().when(bob, wanted).state().purchase.total.amount == 1800);
  wanted.offer = nth<offer_id>(1);
  const auto d = absent().after(bob, wanted).when(bob, reserve{reservation_ms});
  CHECK(d.state().purchase.total.amount == 2000);
  CHECK(steps_of(d) == steps{hold_bike});
  CHECK(d.effects<send>().at(0).to == *wanted.offer);
}

TEST_CASE("a checkout has only the commission before settings are saved", "[fees]") {
  const auto unsaved = absent().in_market(market::default_settings(), 0);
  CHECK(!unsaved.when(bob, start_in_category("bikes")).state().purchase.lines.at(0).fees);
}

TEST_CASE("a checkout refuses ads, and currencies and countries that the market lacks", "[fees]") {
  in_market_with_fees().when(bob, start_in_category("books")).refused(code::forbidden);
  auto in_dollars = start_in_category("bikes");
  in_dollars.lines[0].listing.unit_price = dollars;
  in_market_with_fees().when(bob, in_dollars).refused(code::forbidden);
  const user::address abroad{.name = "Bob",
                             .line1 = "Quai 1",
                             .postal_code = "75001",
                             .city = "Paris",
                             .country = "FR"};
  const auto d =
      open_one().in_market(market::settings_with_fees()).when(bob, update{{.address = abroad}});
  CHECK(d.refused(code::validation_failed).refusal().errors.at(0).pointer == "/address/country");
}

TEST_CASE("golden bytes of checkout events decode") {
  check_golden<event>(
      "checkout",
      {begun(),
       updated{{}, {{ann, {{shipping_method::pickup, ten}}, shipping_method::pickup}}, thirty},
       extended{noon},
       reserving_for("pm_card_visa"),
       line_held{1},
       line_refused{2, problem{code::insufficient_stock, "no"}.with("available", std::int64_t{1})},
       take_over_started{1, nth<checkout_id>(9)},
       take_over_finished{1},
       reserved{},
       payment_started{first, "pm_card_visa"},
       charging,
       payment_resumed{},
       payment_dropped{},
       payment_refused{},
       voiding_started{release_target::expired},
       paid(),
       cancel_requested{second},
       releasing_started{release_target::cancelled},
       line_released{1},
       reopened{},
       expired{},
       cancelled{},
       step_finished{complete_cart},
       step_refused{order_from_ann, code::internal},
       step_retried{order_from_ann},
       orphan_reservation_released{1, 2},
       completed{},
       cart_emptied{},
       cart_claimed{},
       buyer_check_started{},
       buyer_checked{},
       order_cancelled{nth<order_id>(1)},
       clearing_started{},
       adopted{self, {begun().purchase, phase::completed, noon, group, paid().orders}, 9},
       adopted_open{self, begun().purchase, 4},
       lease_asked{step_kind::replace_rival, nth<checkout_id>(9)},
       lease_granted{true},
       lease_refused{problem{code::too_much_reserved, "no"}},
       lease_asked{.kind = step_kind::check_payer, .payer = quota::lease_ref{self, 2}},
       payer_checked{},
       payment_yielded{},
       decline_counted{},
       decline_noted{"generic_decline"}});
}

}  // namespace resalehub::checkout
