#include "actors/catalog/listing/listing.hpp"
#include "actors/trade/order/order.hpp"
#include "tests/actors/trade/checkout_given.hpp"

namespace resalehub::checkout {

using namespace checkout_words;

// -- reserving ------------------------------------------------------------------------------------

TEST_CASE("a reservation is complete when every listing has confirmed") {
  const auto d = open_one().when(bob, reserve{reservation_ms});
  d.then(reserving_for()).is_deferred();
  CHECK(steps_of(d) == steps{hold_lamp, hold_bike});
  CHECK(d.effects<set_timer>().at(0).at == noon + reservation_ms);

  auto g = reserving_one();
  g.when(self, accepted(hold_bike)).then(line_held{1});
  const auto last = g.after(self, accepted(hold_bike)).when(self, accepted(hold_lamp));
  last.then(line_held{2}, reserved{}).completes_deferred(nth_request(1));
  // The end is counted from the beginning: no listing can shift it by a late answer.
  CHECK(last.effects<set_timer>().empty());
  CHECK(last.state().expires_at == noon + reservation_ms);
  g.at(noon + reservation_ms)
      .when(self, accepted(hold_lamp))
      .then(line_held{2}, releasing_started{release_target::expired});
}

TEST_CASE("a reservation without an answer from a listing expires") {
  auto g = reserving_one().after(self, accepted(hold_bike));
  g.when(self, expire_reservation{0}).then();  // of an earlier round
  const bool is_cancelled = GENERATE(false, true);
  if (is_cancelled) g.with_request_id(nth_request(2)).after(bob, cancel{});
  const auto where = is_cancelled ? release_target::cancelled : release_target::expired;
  const auto d = g.when(self, expire_reservation{1});
  d.then(releasing_started{where});
  CHECK(steps_of(d) == steps{release_bike});
  g.after(self, expire_reservation{1}).after(self, accepted(release_bike));
  CHECK(g.state().phase == (is_cancelled ? phase::cancelled : phase::expired));
  g.when(self, accepted(hold_lamp)).then(orphan_reservation_released{1, 2});
}

// -- taking over the buyer's own reservation ------------------------------------------------------

namespace {

constexpr step take_bike{.kind = step_kind::take_over, .attempt = 1, .number = 1};
const auto earlier = nth<checkout_id>(9);

receive_answer held_by_earlier(const step& hold = hold_bike) {
  return refused(
      hold, problem{code::insufficient_stock, "no"}.with("your_checkout_id", to_text(earlier)));
}

}  // namespace

TEST_CASE("stock that the buyer has reserved in another checkout is taken over") {
  auto g = reserving_one().after(self, accepted(hold_lamp));
  const auto d = g.when(self, held_by_earlier()).then(take_over_started{1, earlier});
  CHECK(steps_of(d) == steps{take_bike});
  CHECK(d.effects<send>()[0].to == earlier);
  g.after(self, held_by_earlier());
  g.when(self, held_by_earlier()).then();  // a repeated answer
  // A late success of the refused `hold` is not the one that counts.
  g.when(self, accepted(hold_bike)).then(orphan_reservation_released{1, 1});
  const auto outcome = GENERATE(accepted(take_bike), refused(take_bike, code::checkout_completed));
  const auto again = g.when(self, outcome).then(take_over_finished{1});
  constexpr step hold_bike_again{.kind = step_kind::hold, .attempt = 2, .number = 1};
  CHECK(steps_of(again) == steps{hold_bike_again});
  g.after(self, outcome);
  g.when(self, accepted(hold_bike)).then(orphan_reservation_released{1, 1});
  g.when(self, accepted(hold_bike_again)).then(line_held{1}, reserved{});
  // A checkout that has kept the stock is not asked again.
  g.when(self, held_by_earlier(hold_bike_again)).then_a<line_refused, releasing_started>();
}

TEST_CASE("a checkout that is failing or being cancelled takes over nothing") {
  auto failing = reserving_one().after(self, refused(hold_lamp, code::price_changed));
  CHECK(steps_of(failing.when(self, held_by_earlier())).empty());
  auto being_cancelled = after_start(reserving_for(), cancel_requested{second});
  being_cancelled.when(self, held_by_earlier()).then_a<line_refused>();
}

TEST_CASE("a checkout gives way to a later one of the same buyer") {
  const auto later = nth<checkout_id>(8);
  const give_way asked{bob, noon + milliseconds{1}};
  const auto other_request = [](given_checkout g) { return g.with_request_id(nth_request(2)); };
  const deferred_request by_later{nth_request(2), later};
  other_request(reserved_one())
      .when(later, asked)
      .then(cancel_requested{by_later}, releasing_started{release_target::cancelled})
      .is_deferred();
  other_request(paying())
      .when(later, asked)
      .then(cancel_requested{by_later}, voiding_started{release_target::cancelled});
  open_one().when(later, asked).then();
  expired_one().when(later, asked).then();
  other_request(completed_one()).when(later, asked).refused(code::checkout_completed);
  reserved_one()
      .when(later, give_way{bob, noon - milliseconds{1}})
      .refused(code::invalid_transition);
  reserved_one().when(later, give_way{ann, asked.reserving_since}).refused(code::not_found);
  reserved_one().when(bob, asked).refused(code::not_found);
}

// -- requests that run already --------------------------------------------------------------------

TEST_CASE("a retry of a running request is deferred without a second effect") {
  CHECK(reserving_one()
            .when(bob, reserve{reservation_ms})
            .then()
            .is_deferred()
            .made()
            .effects.empty());
  CHECK(paying()
            .when(bob, complete{"pm_card_visa", reservation_ms})
            .then()
            .is_deferred()
            .made()
            .effects.empty());
}

TEST_CASE("one refused line releases the others after all have answered") {
  auto g = reserving_one().after(self, refused(hold_bike, code::insufficient_stock));
  CHECK(g.state().phase == phase::reserving);
  const auto d = g.when(self, accepted(hold_lamp));
  d.then(line_held{2}, releasing_started{release_target::open});
  CHECK(steps_of(d) == steps{release_lamp});
  g.after(self, accepted(hold_lamp))
      .when(self, accepted(release_lamp))
      .then(line_released{2}, reopened{})
      .completes_deferred(nth_request(1), code::insufficient_stock);
}

TEST_CASE("nothing is released when every line was refused") {
  auto g = reserving_one().after(self, refused(hold_bike, code::price_changed));
  g.when(self, refused(hold_lamp, code::insufficient_stock))
      .then(line_refused{2,
                         problem{code::insufficient_stock, "no"}.with("listing_id", to_text(lamp))},
            releasing_started{release_target::open}, reopened{})
      .completes_deferred(nth_request(1), code::price_changed);
}

TEST_CASE("an unexpected answer changes nothing") {
  reserving_one().after(self, accepted(hold_bike)).when(self, accepted(hold_bike)).then();
  reserved_one().when(self, accepted(hold_bike)).then();
  reserved_one().when(charge, was_captured).then();
  completed_one().when(self, cart_answer(true)).then();
}

TEST_CASE("stock held after its reservation has failed is released") {
  const auto d = open_one()
                     .after(bob, reserve{reservation_ms})
                     .after(self, refused(hold_bike, code::insufficient_stock))
                     .after(self, refused(hold_lamp, code::insufficient_stock))
                     .when(self, accepted(hold_bike));
  d.then(orphan_reservation_released{1, 1});
  listing::command sent;
  REQUIRE(unpack(d.effects<send>().at(0).command, sent));
  CHECK((std::get<listing::release>(sent) == listing::release{1}));
}

// -- paying ---------------------------------------------------------------------------------------

TEST_CASE("completing an open checkout reserves first, then pays") {
  auto g = open_one();
  g.when(bob, complete{"pm_card_visa", reservation_ms})
      .then(reserving_for("pm_card_visa"))
      .is_deferred();
  const auto d = g.after(bob, complete{"pm_card_visa", reservation_ms})
                     .after(self, accepted(hold_bike))
                     .when(self, accepted(hold_lamp));
  d.then(line_held{2}, reserved{}, payment_started{first, "pm_card_visa"});
  CHECK(d.made().deferred_replies.empty());
  CHECK(steps_of(d) == steps{claim_cart});
}

TEST_CASE("a purchase that costs nothing needs no payment") {
  auto free = begun();
  free.purchase.total = {0, ten.currency};
  for (auto& line : free.purchase.lines) line.item.unit_price = free.purchase.total;
  const bool has_cart = GENERATE(true, false);
  if (!has_cart) free.purchase.cart.reset();
  auto g = with({free}).after(bob, complete{{}, reservation_ms}).after(self, accepted(hold_bike));
  g.after(self, accepted(hold_lamp));
  constexpr step check_buyer{.kind = step_kind::check_buyer, .attempt = 1};
  const auto d = g.when(self, accepted(has_cart ? claim_cart : check_buyer));
  CHECK(sent_to_payments(d).empty());
  CHECK(d.state().phase == phase::completing);
  CHECK_FALSE(d.state().charge);
  CHECK(d.state().orders.size() == 2);
}

TEST_CASE("a declined payment keeps the reservation for another payment method") {
  const auto d = paying().when(charge, has_failed);
  d.then(payment_dropped{}, payment_refused{})
      .completes_deferred(nth_request(1), code::payment_declined);
  CHECK(d.state().phase == phase::reserved);
  const auto again = paying()
                         .after(charge, has_failed)
                         .with_request_id(nth_request(2))
                         .when(bob, complete{"pm_card_visa", reservation_ms});
  again.then(payment_started{second, "pm_card_visa"});
  CHECK(steps_of(again) == steps{{.kind = step_kind::claim_cart, .attempt = 2}});
}

TEST_CASE("a checkout allows ten payment attempts") {
  const complete again{"pm_card_visa", reservation_ms};
  std::vector<event> history{begun(), reserving_for(), line_held{1}, line_held{2}, reserved{}};
  for (int attempt = 0; attempt < 10; ++attempt) {
    with(history).when(bob, again).then_a<payment_started>();
    history.insert(history.end(), {payment_started{second, "pm_card_visa"}, payment_refused{}});
  }
  with(history).when(bob, again).refused(code::limit_exceeded);
}

TEST_CASE("a payment that needs authentication keeps the reservation") {
  paying()
      .when(charge, needs_action)
      .then(payment_refused{})
      .completes_deferred(nth_request(1), code::payment_action_required);
}

TEST_CASE("a payment is captured after its second step only if the checkout still wants it") {
  auto g = paying().after(charge, needs_action).with_request_id(nth_request(2));
  constexpr step claim_again{.kind = step_kind::claim_cart, .attempt = 2};
  SECTION("the cart is claimed again first") {
    CHECK(steps_of(g.when(charge, was_authorized).then(payment_resumed{})) == steps{claim_again});
    g.after(charge, was_authorized);
    CHECK(sent_to_payments(g.when(self, accepted(claim_again))) == "capture");
    CHECK(sent_to_payments(g.when(self, refused(claim_again, code::checkout_completed))) ==
          "cancel");
  }
  SECTION("the reports overtake each other") {
    CHECK(sent_to_payments(paying().when(charge, was_authorized)) == "capture");
    paying().after(charge, was_authorized).when(charge, needs_action).then();
  }
  SECTION("the buyer has chosen another method") {
    const complete other{"pm_card_visa", reservation_ms};
    CHECK(sent_to_payments(g.when(bob, other)) == "cancel");
    g.after(bob, other).when(charge, was_authorized).then();
  }
  SECTION("the reservation has expired") {
    CHECK(sent_to_payments(g.when(self, expire_reservation{1})) == "cancel");
  }
  SECTION("the buyer has changed the delivery") {
    update moved{};
    moved.body.address.emplace().country = "DE";
    moved.body.address->postal_code = "20095";
    CHECK(sent_to_payments(g.when(bob, moved)) == "cancel");
  }
}

TEST_CASE("a refusal by the provider is no decline, and a failed second step is kept") {
  paying()
      .when(charge, report_payment{payment_outcome::failed, std::string{psp::provider_refused}})
      .completes_deferred(nth_request(1), code::payment_refused);
  auto g = paying().after(charge, needs_action).after(charge, has_failed);
  CHECK(view_of(g.state(), bob).decline_code == "generic_decline");
  CHECK(view_of(g.state(), bob).dropped_payment_id == charge);
  g.with_request_id(nth_request(2)).after(bob, complete{"pm_card_visa", reservation_ms});
  CHECK(!view_of(g.state(), bob).decline_code);
}

TEST_CASE("the items stay reserved while a debit is clearing") {
  const report_payment is_clearing{payment_outcome::clearing};
  paying().when(charge, is_clearing).completes_deferred(nth_request(1), code::payment_pending);
  const instant days_later = noon + std::chrono::days{5};
  auto g = paying().after(charge, is_clearing).at(days_later).with_request_id(nth_request(2));
  g.when(charge, is_clearing).then();
  g.when(self, expire_reservation{1}).then();
  g.when(bob, cancel{}).refused(code::payment_pending);
  g.when(bob, complete{"pm_card_visa", reservation_ms}).refused(code::payment_pending);
  g.when(charge, was_captured).then_a<payment_captured>();
  CHECK(g.when(charge, has_failed).effects<set_timer>().at(0).at == days_later);
  CHECK(g.after(charge, has_failed).when(self, expire_reservation{1}).state().phase ==
        phase::releasing);
  CHECK(voiding_one().after(charge, is_clearing).when(charge, has_failed).state().phase ==
        phase::releasing);
}

TEST_CASE("a captured payment creates one order per seller and closes the cart") {
  const auto d = paying().when(charge, was_captured);
  d.then_a<payment_captured>();
  CHECK(steps_of(d) == steps{order_from_eve, order_from_ann, complete_cart});
  CHECK(d.effects<cancel_timer>().at(0).timer == "hold");
  REQUIRE(d.state().orders.size() == 2);
  CHECK(d.state().orders[0].seller == ann);
  CHECK(d.state().orders[0].order_id != d.state().orders[1].order_id);
  CHECK(d.state().orders[0].order_id.slot == bob.slot);
  for (const int line : {0, 1})
    CHECK(d.effects<send>().at(line).command == packed_as<listing::command>(listing::convert{1}));
  order::command sent;
  REQUIRE(unpack(d.effects<send>().at(3).command, sent));
  CHECK((std::get<order::place>(sent).details.total == money{2000, ten.currency}));

  auto g = completing_one().after(self, cart_answer(true));
  for (const auto& one : {close_cart, order_from_ann}) g.after(self, accepted(one));
  g.when(self, accepted(order_from_eve))
      .then(step_finished{order_from_eve}, completed{})
      .completes_deferred(nth_request(1));
  // A repeated answer must not release stock whose conversion is still on its way.
  g.after(self, accepted(order_from_eve)).when(self, accepted(hold_bike)).then();
}

TEST_CASE("the cart is claimed before its checkout is paid") {
  SECTION("accepted: the charge follows") {
    const auto d =
        claiming().when(self, accepted(claim_cart)).then_a<cart_claimed, charge_started>();
    CHECK(sent_to_payments(d) == "start");
  }
  SECTION("refused: nothing is charged, and the stock stays reserved") {
    const auto d = claiming().when(self, refused(claim_cart, code::invalid_transition));
    d.then(payment_refused{}).completes_deferred(nth_request(1), code::invalid_transition);
    CHECK(sent_to_payments(d).empty());
  }
  SECTION("refused for a reason that stays: the stock is released at once") {
    const auto changed = problem{code::invalid_transition, "no"}.with(
        "next_step", std::string{cart::start_another_checkout});
    const problem bought{code::checkout_completed, "no"};
    const auto why = GENERATE(false, true) ? changed : bought;
    const auto d = claiming().when(self, refused(claim_cart, why));
    d.then(payment_refused{}, releasing_started{release_target::cancelled})
        .completes_deferred(nth_request(1), why.code);
    CHECK(d.effects<send>().size() == 3);  // unclaim, and a release for each line
  }
  SECTION("unclaimed when the payment is declined") {
    const auto d = paying().when(charge, has_failed);
    cart::command sent;
    REQUIRE(unpack(d.effects<send>().at(0).command, sent));
    CHECK(std::get<cart::unclaim>(sent).attempt == 1);
  }
  SECTION("unclaimed when the answer comes too late") {
    const auto d = expired_one().when(self, accepted(claim_cart));
    cart::command sent;
    REQUIRE(unpack(d.effects<send>().at(0).command, sent));
    CHECK(std::get<cart::unclaim>(sent).attempt == 1);
  }
}

TEST_CASE("a cart with remaining lines stays open") {
  SECTION("empty: the buyer's account closes it") {
    const auto d = completing_one().when(self, cart_answer(true));
    d.then(step_finished{complete_cart}, cart_emptied{});
    CHECK(steps_of(d) == steps{close_cart});
  }
  SECTION("not empty: no further step") {
    const auto d = completing_one().when(self, cart_answer(false));
    d.then(step_finished{complete_cart});
    CHECK(steps_of(d).empty());
  }
  SECTION("unreadable answer: the step is retried") {
    completing_one()
        .when(self, accepted(complete_cart))
        .then(step_refused{complete_cart, code::internal});
  }
}

TEST_CASE("a refused completion step is retried before the checkout completes") {
  completing_one()
      .when(self, refused(order_from_ann, code::internal))
      .then(step_refused{order_from_ann, code::internal});
  completing_one().when(self, retry_step{order_from_ann}).then(step_retried{order_from_ann});
}

// -- the timer ------------------------------------------------------------------------------------

TEST_CASE("a reservation expires") {
  SECTION("reserved: the stock is released") {
    const auto d = reserved_one()
                       .when(self, expire_reservation{1})
                       .then(releasing_started{release_target::expired});
    CHECK(steps_of(d) == steps{release_lamp, release_bike});
    releasing_one()
        .after(self, accepted(release_bike))
        .when(self, accepted(release_lamp))
        .then(line_released{2}, expired{});
  }
  SECTION("awaiting payment: the payment is cancelled first") {
    const auto d =
        paying().when(self, expire_reservation{1}).then(voiding_started{release_target::expired});
    CHECK(sent_to_payments(d) == "cancel");
    const auto g = voiding_one().after(charge, has_failed).after(self, accepted(release_bike));
    g.when(self, accepted(release_lamp))
        .then(line_released{2}, expired{})
        .completes_deferred(nth_request(1), code::reservation_expired);
  }
  SECTION("awaiting payment: the payment was captured in the meantime") {
    voiding_one().when(charge, was_captured).then_a<payment_captured>();
    voiding_one().when(nth<payment_id>(2), was_captured).then();
  }
  SECTION("the timer of an earlier reservation does nothing") {
    reserved_one().when(self, expire_reservation{0}).then();
  }
  SECTION("a late timer does nothing") {
    for (const auto& g : {open_one(), voiding_one(), releasing_one(), completing_one(),
                          completed_one(), expired_one(), cancelled_one()})
      g.when(self, expire_reservation{1}).then();
  }
}

}  // namespace resalehub::checkout
