// The orders and checkouts of an imported market.

#include "actors/entity/row_key.hpp"
#include "actors/money/earning.hpp"
#include "actors/trade/checkout/checkout_adoption.hpp"
#include "actors/trade/order/order.hpp"
#include "actors/trade/order/order_adoption.hpp"
#include "tests/actors/trade/checkout_given.hpp"

namespace resalehub {
namespace {

/// Returns each command of a protocol with its default values, and with each caller that its
/// senders admit.
template <class Command, class State>
std::vector<std::pair<entity_id, Command>> every_admitted_command(const State& s,
                                                                  const entity_id& self) {
  using given_words::nth;
  const std::vector<entity_id> callers{self,
                                       operator_caller,
                                       staff_caller,
                                       nth<user_id>(1),
                                       nth<user_id>(2),
                                       nth<checkout_id>(2),
                                       nth<order_id>(2),
                                       nth<payment_id>(1),
                                       nth<dispute_id>(1),
                                       nth<shipment_id>(1),
                                       nth<approval_id>(1),
                                       nth<reconciliation_id>(1),
                                       nth<departure::departure_id>(1),
                                       nth<departure::departure_id>(2)};
  std::vector<std::pair<entity_id, Command>> all;
  for (const auto& codec : layout_of<Command>->of.variant.alternatives) {
    Command one{};
    codec.emplace(&one);
    const auto before = all.size();
    for (const auto& caller : callers)
      if (senders_of(s, one).includes(caller, self)) all.emplace_back(caller, one);
    CAPTURE(codec.name);
    CHECK(all.size() > before);
  }
  return all;
}

}  // namespace

namespace order {

using namespace given_words;
DECLARE_RULES()
bool has_open_money(const state& s);

namespace {
namespace past_words {

using given_past = given<state, command, event, query>;
const auto id = nth<order_id>(1);
const auto seller = nth<user_id>(1);
const auto buyer = nth<user_id>(2);
const instant long_ago = noon - milliseconds{std::chrono::days{700}};

money euro_cents(std::int64_t amount) { return {amount, *currency::from_text("EUR")}; }

/// Two cups at 400 less 100, a buyer's fee of 50 and 500 for the delivery.
past_order cups(phase status = phase::shipped) {
  return {.checkout = nth<checkout_id>(1),
          .details = {.group = nth<order_group_id>(1),
                      .buyer = buyer,
                      .seller = seller,
                      .lines = {{3, {nth<listing_id>(1), seller, "Cup", 2, euro_cents(400)}}},
                      .discounts = {{3, {.seller = 100}}},
                      .delivery_fee = 500,
                      .total = euro_cents(1250),
                      .placed_at = long_ago},
          .status = status,
          .status_at = long_ago + milliseconds{1000},
          .amounts = {.buyer_fee = 50, .commission = 70}};
}
given_past imported(const past_order& past) {
  return given_past{id}.after(operator_caller, adopt{past});
}

}  // namespace past_words
}  // namespace

TEST_CASE("an imported order only tells the seller's list about itself, once", "[order][history]") {
  namespace past = past_words;
  past::given_past{past::id}.when(past::buyer, adopt{past::cups()}).refused(code::not_found);
  const auto first = past::given_past{past::id}.when(operator_caller, adopt{past::cups(), 4});
  first.then_a<adopted>();
  CHECK(first.made().reply.created);
  CHECK(first.state().version == 4);
  REQUIRE(first.made().effects.size() == 1);
  const auto sent = first.effects<send>().at(0);
  CHECK(sent.to == earning::derive_id(past::seller, past::id));
  CHECK(sent.command ==
        packed_as<earning::command>(earning::list_past_sale{past::seller, past::long_ago}));

  const auto second =
      past::imported(past::cups()).when(operator_caller, adopt{past::cups(phase::paid)});
  CHECK_FALSE(second.then().made().reply.created);
}

TEST_CASE("no command changes an imported order, in any status", "[order][history]") {
  namespace past = past_words;
  for (const auto status :
       {phase::paid, phase::accepted, phase::shipped, phase::delivered, phase::received,
        phase::completed, phase::closed, phase::cancelled, phase::refunded, phase::disputed}) {
    const auto sale = past::imported(past::cups(status));
    const auto& s = sale.state();
    CAPTURE(name_of(status));
    REQUIRE(s.phase == status);
    CHECK_FALSE(has_open_money(s));
    CHECK(ledger::shares_of(sale_of(s)) == ledger::sale_shares{});
    for (const auto& viewer : std::vector<entity_id>{past::buyer, past::seller, staff_caller}) {
      const auto shown = view_of(s, viewer);
      CHECK((shown.is_imported && !shown.needs_action && !shown.fulfilment.late_at));
      CHECK((shown.allowed_actions.empty() && shown.timers.empty()));
    }
    for (const auto& [caller, one] : every_admitted_command<command>(s, past::id)) {
      CAPTURE(name_of_alternative(one), to_text(caller));
      const auto made = call_decide(s, one, sale.context_of(caller));
      if (user_id::has_same_kind(caller)) sale.when(caller, one).refused(code::invalid_transition);
      else if (made) CHECK((made->events.empty() && made->effects.empty()));
    }
  }
}

TEST_CASE("an imported order shows the amounts of its record", "[order][history]") {
  namespace past = past_words;
  auto record = past::cups();
  const auto of_seller = view_of(past::imported(record).state(), past::seller);
  const auto& totals = of_seller.totals;
  CHECK(std::vector{totals.items.amount, totals.discount.amount, totals.buyer_fee.amount,
                    totals.shipping.amount, totals.total.amount, totals.refundable.amount,
                    totals.refundable_shipping.amount} ==
        std::vector<std::int64_t>{800, 100, 50, 500, 1250, 0, 0});
  CHECK(of_seller.commission == past::euro_cents(70));
  CHECK(of_seller.earning == past::euro_cents(1130));
  CHECK(of_seller.payment_status == payment_phase::captured);
  CHECK_FALSE(view_of(past::imported(record).state(), past::buyer).commission.has_value());

  record.amounts.refunded = 400;
  const auto refunded = view_of(past::imported(record).state(), past::seller);
  CHECK(refunded.payment_status == payment_phase::partially_refunded);
  CHECK(refunded.totals.refunded == past::euro_cents(400));
  CHECK_FALSE(refunded.earning.has_value());
}

TEST_CASE("an order that contradicts itself is not imported", "[order][history]") {
  namespace past = past_words;
  const std::vector<std::pair<std::string, void (*)(past_order&)>> faults{
      {"/total", [](past_order& one) { ++one.details.total.amount; }},
      {"/refunded", [](past_order& one) { one.amounts.refunded = 1251; }},
      {"/commission", [](past_order& one) { one.amounts.commission = 1201; }},
      {"/seller", [](past_order& one) { one.details.seller = one.details.buyer; }},
      {"/id", [](past_order& one) { ++one.details.buyer.slot; }},
      {"/status", [](past_order& one) { one.status = phase::returning; }},
      {"/status_at", [](past_order& one) { one.status_at = instant{}; }},
      {"/lines", [](past_order& one) { one.details.lines.clear(); }},
      {"/lines/0/quantity", [](past_order& one) { one.details.lines[0].item.quantity = 0; }},
      {"/lines/1/number",
       [](past_order& one) { one.details.lines.resize(2, one.details.lines[0]); }},
  };
  for (const auto& [pointer, spoil] : faults) {
    auto record = past::cups();
    spoil(record);
    const auto outcome = past::given_past{past::id}.when(operator_caller, adopt{record});
    CHECK(outcome.refused(code::validation_failed).refusal().errors.at(0).pointer == pointer);
  }
}

}  // namespace order

namespace checkout {

TEST_CASE("an ended checkout is imported as it was, and stays so", "[checkout][history]") {
  namespace words = checkout_words;
  const std::vector<past_checkout> ended{
      {words::begun().purchase, phase::completed, {}, words::group, words::paid().orders},
      {words::begun().purchase, phase::expired, given_words::noon},
      {words::begun().purchase, phase::cancelled}};
  for (const auto& past : ended) {
    words::given_checkout entity{words::self};
    CHECK(entity.when(operator_caller, adopt{past, 9}).then_a<adopted>().made().reply.created);
    const auto shown = view_of(entity.after(operator_caller, adopt{past, 9}).state(), words::bob);
    CHECK((shown.status == past.status && shown.version == 9 && shown.allowed_actions.empty()));
    CHECK((shown.reservation_expires_at == past.expires_at && shown.order_group_id == past.group));
    CHECK(shown.order_ids.size() == past.orders.size());
    for (const auto& [caller, one] : every_admitted_command<command>(entity.state(), words::self)) {
      CAPTURE(given_words::name_of_alternative(one), to_text(caller));
      const auto made = call_decide(entity.state(), one, entity.context_of(caller));
      if (made) CHECK((made->events.empty() && made->effects.empty() && !made->reply.created));
    }
  }
}

TEST_CASE("an open checkout goes on after its import, and one in progress is refused",
          "[checkout][history]") {
  namespace words = checkout_words;
  past_checkout past{words::begun().purchase, phase::open};
  words::given_checkout{words::self}
      .after(operator_caller, adopt{past, 4})
      .when(words::bob, reserve{words::reservation_ms})
      .then_a<reserving_started>();
  for (const auto status : {phase::reserved, phase::completing, phase::completed}) {
    past.status = status;  // a completed one lacks its orders
    words::given_checkout{words::self}
        .when(operator_caller, adopt{past})
        .refused(code::validation_failed);
  }
}

}  // namespace checkout
}  // namespace resalehub
