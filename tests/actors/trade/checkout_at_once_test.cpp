// A checkout that one command creates, reserves and pays.

#include "tests/actors/market/fee_samples.hpp"
#include "tests/actors/trade/checkout_given.hpp"

namespace resalehub::checkout {

using namespace checkout_words;

namespace {

constexpr step check_bob{.kind = step_kind::check_buyer, .attempt = 1};
const meta_entry names_checkout{"checkout_id", to_text(self)};

money euro_cents(std::int64_t amount) { return {amount, ten.currency}; }

start bike_at_once(std::optional<money> expected_total = {}) {
  return {.lines = {{of(bike, ann), 1}},
          .complete = completion{.payment_method = "pm_card_visa",
                                 .reservation_ms = reservation_ms,
                                 .expected_total = expected_total}};
}

start parcel_at_once() {
  auto wanted = bike_at_once();
  wanted.lines[0].listing.shipping_options = {{shipping_method::standard, euro_cents(490)},
                                              {shipping_method::pickup, euro_cents(0)}};
  return wanted;
}

given_checkout charging_at_once() {
  return absent()
      .after(bob, bike_at_once())
      .after(self, accepted(hold_bike))
      .after(self, accepted(check_bob));
}

/// Checks that the first request is refused, and that the refusal names the checkout.
void check_named_refusal(const command_outcome<state, event>& d, code why, phase left_in) {
  d.completes_deferred(nth_request(1), why);
  CHECK((std::get<problem>(d.made().deferred_replies.at(0).content).meta.back() == names_checkout));
  CHECK(d.state().phase == left_in);
}

}  // namespace

TEST_CASE("a purchase at once reserves in its first decision and replies in its last") {
  const auto begin = absent().when(bob, bike_at_once(ten));
  begin.then_a<started, reserving_started>().is_deferred();
  CHECK(steps_of(begin) == steps{hold_bike});
  CHECK(begin.effects<store_row>().size() == 1);
  CHECK(begin.effects<set_timer>().at(0).at == noon + reservation_ms);

  auto g = charging_at_once();
  g.after(g.state().charge->id, was_captured);
  const auto end = g.when(self, accepted(order_from_ann));
  end.then(step_finished{order_from_ann}, completed{}).completes_deferred(nth_request(1));
  CHECK(end.made().deferred_replies.at(0).created);
}

TEST_CASE("a purchase at once that cannot be paid creates nothing") {
  const auto refused_field = [](const start& wanted) {
    return absent()
        .when(bob, wanted)
        .refused(code::validation_failed)
        .refusal()
        .errors.at(0)
        .pointer;
  };
  auto wanted = parcel_at_once();
  CHECK(refused_field(wanted) == "/address");
  wanted.delivery = update_body{.shipments = {{{to_text(ann), shipping_method::express}}}};
  CHECK(refused_field(wanted) == "/shipments");
  wanted = bike_at_once();
  wanted.complete->payment_method = "4242424242424242";
  CHECK(refused_field(wanted) == "/complete/payment_method");
  wanted.complete->payment_method.reset();
  CHECK(refused_field(wanted) == "/complete/payment_method");
  wanted.lines[0].listing.unit_price.amount = 0;
  absent().when(bob, wanted).then_a<started, reserving_started>();
}

TEST_CASE("the expected total includes the fee, the discount and the chosen shipping") {
  auto wanted = parcel_at_once();
  wanted.lines[0].listing.category = "bikes";
  wanted.coupons = {{{.code = "HALF", .percent_off = 50}}};
  wanted.delivery = update_body{.address = user::address{.name = "Bob",
                                                         .line1 = "Kai 1",
                                                         .postal_code = "20095",
                                                         .city = "Hamburg",
                                                         .country = "DE"}};
  const auto g = absent().in_market(market::settings_with_fees());
  const auto by_post = euro_cents(1000 + 150 - 500 + 490);
  wanted.complete->expected_total = by_post;
  CHECK((g.when(bob, wanted).is_deferred().state().purchase.address == wanted.delivery->address));

  wanted.delivery = update_body{.shipments = {{{to_text(ann), shipping_method::pickup}}}};
  CHECK((g.when(bob, wanted).refused(code::price_changed).refusal().meta ==
         std::vector<meta_entry>{{"old", by_post}, {"new", euro_cents(650)}}));
  absent().when(bob, bike_at_once(dollars)).refused(code::price_changed);
}

TEST_CASE("a later refusal of a purchase at once names its checkout") {
  auto reserving = absent().after(bob, bike_at_once());
  check_named_refusal(reserving.when(self, refused(hold_bike, code::insufficient_stock)),
                      code::insufficient_stock, phase::open);
  check_named_refusal(reserving.when(self, expire_reservation{1}), code::reservation_expired,
                      phase::expired);
  const auto banned = reserving.after(self, accepted(hold_bike))
                          .when(self, refused(check_bob, code::account_suspended));
  check_named_refusal(banned, code::account_suspended, phase::reserved);
  CHECK(sent_to_payments(banned).empty());

  const auto g = charging_at_once();
  const auto payment = g.state().charge->id;
  check_named_refusal(g.when(payment, has_failed), code::payment_declined, phase::reserved);
  check_named_refusal(g.when(payment, needs_action), code::payment_action_required,
                      phase::reserved);
  check_named_refusal(g.when(payment, report_payment{payment_outcome::clearing}),
                      code::payment_pending, phase::awaiting_payment);
}

TEST_CASE("a retry of a purchase at once buys nothing again") {
  // The gateway sends no lines if it cannot read the listing any more.
  const auto retry = GENERATE(false, true) ? bike_at_once() : start{.complete = completion{}};
  auto g = charging_at_once();
  const auto payment = g.state().charge->id;
  CHECK(g.when(bob, retry).then().is_deferred().made().effects.empty());
  SECTION("after its record has expired, a paid one is shown") {
    g.after(payment, was_captured).after(self, accepted(order_from_ann));
    CHECK(std::holds_alternative<reply_view>(g.when(bob, retry).then().made().reply.content));
  }
  SECTION("and an unpaid one is refused") {
    const auto d = g.after(payment, has_failed).when(bob, retry);
    CHECK((d.refused(code::invalid_transition).refusal().meta.at(0) == names_checkout));
  }
}

}  // namespace resalehub::checkout
