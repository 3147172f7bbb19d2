#include "actors/money/balance.hpp"
#include "actors/shipping/shipment.hpp"
#include "actors/trade/order/order_amounts.hpp"
#include "tests/support/given.hpp"
#include "tests/support/market_facts.hpp"

namespace resalehub::order {

using namespace given_words;
DECLARE_RULES()

namespace labelled {
namespace {

using ledger::account_kind;
using stage = shipment::phase;

const auto this_order = nth<order_id>(1);
const auto its_payment = nth<payment_id>(1);
const auto seller = nth<user_id>(1);
const auto buyer = nth<user_id>(2);
const user::address home{"Ann", "Hauptstraße 1", {}, "10115", "Berlin", "DE"};
const request_label get_label{{home}};
const report_shipment void_accepted{.phase = stage::voiding, .is_void_accepted = true};

change_address move_to(const char* street, const char* country = "DE") {
  return {{{"Bob", street, {}, "50667", "Köln", country}}};
}
replace_label replace(std::uint32_t number) { return {{shipment::derive_id(this_order, number)}}; }
report_shipment refusal_of(carrier_port::parcel_side side) {
  return {.phase = stage::failed,
          .fault = carrier_port::address_fault{side, carrier_port::address_field::house_number}};
}

/// An order of two lamps at 1000, with 500 for the delivery and a commission of 10 %. It adds up
/// what its decisions post and send.
class sale_with_label {
 public:
  sale_with_label() {
    const auto euros = *currency::from_text("EUR");
    details sold{.payment = its_payment,
                 .buyer = buyer,
                 .seller = seller,
                 .lines = {{1, {nth<listing_id>(1), seller, "Lamp", 2, {1000, euros}}}},
                 .delivery_fee = 500,
                 .address = home,
                 .total = {2500, euros},
                 .placed_at = noon,
                 .terms = {.commission_bp = 1000}};
    sold.label.emplace();
    run(nth<checkout_id>(1), place{sold});
  }

  sale_with_label& run(const entity_id& caller, const command& c) {
    const auto outcome = rules.when(caller, c);
    REQUIRE(call_decide(rules.state(), c, rules.context_of(caller)).ok());
    rules.after(caller, c);
    for (const auto& row : outcome.effects<store_row>()) {
      if (row.index != ledger::transactions_index) continue;
      std::int64_t sum = 0;
      for (const auto& entry : unpack_trusted<ledger::transaction>(row.value).entries) {
        posted[entry.account] += entry.amount;
        sum += entry.amount;
      }
      CHECK(sum == 0);
    }
    for (const auto& one : outcome.effects<send>()) {
      if (std::variant<shipment::buy> sent; unpack(one.command, sent)) ++purchases;
      if (std::variant<shipment::void_label> sent; unpack(one.command, sent)) ++voids;
      if (std::variant<balance::charge_postage> sent; unpack(one.command, sent))
        debt += std::get<0>(sent).cost.amount;
      if (std::variant<payment::request_refund> sent; unpack(one.command, sent)) {
        reported_.refunded += std::get<0>(sent).amount.amount;
        reported_.refunds.insert(std::get<0>(sent).id);
      }
    }
    return *this;
  }
  sale_with_label& report(stage now, std::uint32_t number = 0) {
    return run(shipment::derive_id(this_order, number),
               report_shipment{++reports_, now, "DHL", "0034"});
  }
  sale_with_label& report(report_shipment news, std::uint32_t number = 0) {
    news.version = ++reports_;
    return run(shipment::derive_id(this_order, number), news);
  }
  sale_with_label& deliver() {
    return run(seller, get_label).report(stage::ready).report(stage::delivered);
  }
  sale_with_label& start_return(postage_payer payer, std::int64_t lamps) {
    return run(buyer, request_return{{"Too dark", {{{"1", lamps}}}}})
        .run(seller, approve_return{{.postage_paid_by = payer}})
        .run(buyer, request_return_label{});
  }
  /// Lets the payment report that all refunds have arrived, and returns their sum.
  std::int64_t settle(std::int64_t charged_back = 0) {
    ++reported_.version;
    reported_.charged_back = charged_back;
    const auto sent = reported_;
    run(its_payment, sent);
    CHECK(posted[account_kind::payment] == sent.refunded + charged_back - 2500);
    return sent.refunded;
  }
  /// Lets the payment report that all refunds have arrived, except this part of them.
  sale_with_label& settle_all_but(std::int64_t owed) {
    auto sent = reported_;
    sent.version = ++reported_.version;
    sent.refunded -= owed;
    sent.refunding = owed;
    return run(its_payment, sent);
  }
  phase status() const { return rules.state().phase; }

  given<state, command, event, query> rules{this_order};
  std::map<account_kind, std::int64_t> posted;
  int purchases = 0;
  int voids = 0;
  std::int64_t debt = 0;

 private:
  report_payment reported_;
  std::uint64_t reports_ = 0;
};

}  // namespace

TEST_CASE("the postage is held until the label is scanned", "[order][label]") {
  sale_with_label one;
  CHECK(one.posted[account_kind::postage_held] == 500);
  one.rules.when(buyer, get_label).refused(code::not_found);
  one.run(seller, get_label).run(seller, get_label).report(stage::ready).run(seller, get_label);
  CHECK((one.purchases == 1 && one.status() == phase::accepted));

  one.rules.at(noon + std::chrono::days{2});
  CHECK(one.report(stage::in_transit).status() == phase::shipped);
  CHECK(one.rules.state().deadline == noon + std::chrono::days{30});
  CHECK(one.rules.state().shipment == parcel{"DHL", "0034"});
  CHECK((one.posted[account_kind::postage_held] == 0 && one.posted[account_kind::postage] == 500));
  CHECK(one.posted[account_kind::seller] == 1800);
  one.rules.when(seller, mark_delivered{}).refused(code::invalid_transition);
  one.rules.when(seller, get_label).refused(code::invalid_transition);

  CHECK(one.report(stage::delivered).status() == phase::delivered);
  one.rules.when(shipment::derive_id(this_order, 0), report_shipment{1, stage::ready}).then();
  one.rules.when(nth<shipment_id>(9), report_shipment{99, stage::returned}).then();
}

TEST_CASE("only a failed label can be asked for again", "[order][label]") {
  sale_with_label one;
  for (int n = 0; n < 10; ++n) one.run(seller, get_label).report(stage::failed);
  CHECK(one.purchases == 10);
  one.rules.when(seller, get_label).refused(code::invalid_transition);

  sale_with_label voided;
  voided.run(seller, get_label).run(seller, cancel_label{}).run(seller, cancel_label{});
  CHECK(voided.voids == 1);
  voided.report(stage::voided).rules.when(seller, get_label).refused(code::invalid_transition);
}

TEST_CASE("the buyer changes the address three times, within the country", "[order][label]") {
  sale_with_label one;
  one.rules.when(seller, move_to("Ring 1")).refused(code::not_found);
  one.rules.when(buyer, move_to("Ring 1", "FR")).refused(code::validation_failed);
  for (const auto* street : {"Ring 1", "Ring 1", "Ring 2", "Ring 3", "Ring 3"})
    one.run(buyer, move_to(street));
  CHECK(one.rules.state().details.address == move_to("Ring 3").body.address);
  one.rules.when(buyer, move_to("Ring 4")).refused(code::invalid_transition);
  sale_with_label{}
      .deliver()
      .rules.when(buyer, move_to("Ring 1"))
      .refused(code::invalid_transition);
}

TEST_CASE("a label is replaced once the carrier has accepted its cancellation", "[order][label]") {
  sale_with_label one;
  one.run(seller, get_label).report(stage::ready).run(buyer, move_to("Ring 1"));
  CHECK(one.voids == 0);
  one.run(seller, replace(0)).run(seller, replace(0)).report(stage::voiding);
  one.rules.when(seller, get_label).refused(code::invalid_transition);
  CHECK((one.voids == 1 && one.purchases == 1));
  one.report(void_accepted).report(stage::ready, 101).run(seller, replace(0));
  CHECK((one.voids == 1 && one.purchases == 2));

  SECTION("the parcel leaves with the new label") {
    CHECK(one.report(stage::in_transit, 101).status() == phase::shipped);
    CHECK(one.posted[account_kind::seller] == 1800);
    CHECK(one.report(stage::delivered).status() == phase::shipped);
    CHECK((one.posted[account_kind::seller] == 1300 && one.posted[account_kind::postage] == 1000));
    CHECK(one.rules.state().details.address == move_to("Ring 1").body.address);
  }
  SECTION("the parcel leaves with the old label") {
    CHECK(one.report(stage::in_transit).status() == phase::shipped);
    CHECK((one.voids == 2 && one.rules.state().details.address == home));
    CHECK(one.report(stage::voided, 101).report(stage::delivered).status() == phase::delivered);
    CHECK((one.posted[account_kind::seller] == 1800 && one.posted[account_kind::postage] == 500));
  }
  SECTION("the replacements are limited") {
    for (const std::uint32_t number : {101U, 102U})
      one.run(seller, replace(number)).report(stage::voided, number);
    one.rules.when(seller, replace(103)).refused(code::invalid_transition);
  }
  SECTION("a cancelled order buys no further label") {
    one.run(seller, replace(101)).run(seller, cancel{}).report(stage::voided, 101);
    CHECK((one.purchases == 2 && one.settle() == 2500 && one.debt == 0));
  }
}

TEST_CASE("a refused address of the buyer does not use up the seller's time", "[order][label]") {
  using enum carrier_port::parcel_side;
  using std::chrono::days;
  sale_with_label one;
  one.rules.at(noon + days{13});
  one.run(seller, get_label).report(refusal_of(sender));
  CHECK(one.rules.state().deadline == noon + days{14});
  one.run(seller, get_label).report(refusal_of(recipient));
  one.rules.at(noon + days{19});
  one.run(seller, get_label).report(refusal_of(recipient));
  CHECK((one.rules.state().deadline == noon + days{20} && !one.rules.state().reminder));
  one.run(buyer, move_to("Ring 1"));
  CHECK((one.rules.state().deadline == noon + days{26} && one.purchases == 4));
}

TEST_CASE("a seller who ships without the label gets the delivery fee", "[order][label]") {
  CHECK(sale_with_label{}.run(seller, ship{{"UPS"}}).posted[account_kind::seller] == 2300);

  sale_with_label one;
  one.run(seller, get_label).report(stage::ready).run(seller, ship{{"UPS"}});
  CHECK((one.voids == 1 && one.posted[account_kind::seller] == 2300));
  // The label is used after all. It does not move the order, which has another parcel.
  CHECK(one.report(stage::delivered).status() == phase::shipped);
  CHECK(one.posted[account_kind::seller] == 1800);

  sale_with_label same;
  same.run(seller, get_label).report(stage::ready).run(seller, ship{{"DHL", "0034"}});
  CHECK((same.voids == 0 && same.posted[account_kind::seller] == 1800));
  CHECK(same.report(stage::delivered).status() == phase::delivered);
}

TEST_CASE("a cancellation voids the label, and the seller pays for a used one", "[order][label]") {
  sale_with_label one;
  one.run(seller, get_label).run(seller, cancel{});
  CHECK((one.voids == 1 && one.settle() == 2500));
  for (const auto& [account, sum] : one.posted) CHECK(sum == 0);
  CHECK(one.report(stage::in_transit).status() == phase::cancelled);
  CHECK((one.debt == 500 && one.posted[account_kind::seller] == -500));
  CHECK(one.posted[account_kind::postage] == 500);
}

TEST_CASE("the rest of an earning pays for a used label before a void one", "[order][label]") {
  const auto debt = [](bool has_old_labels) {
    sale_with_label one;
    if (has_old_labels) one.rules.after_event(labels_changed{});  // without `pays_outbound_last`
    one.run(seller, get_label).report(stage::ready);
    one.run(seller, replace(0)).report(void_accepted).report(stage::ready, 101);
    one.run(seller, cancel{}).report(stage::voided, 101).settle_all_but(500);
    return one.report(stage::in_transit).debt;
  };
  CHECK(debt(false) == 0);
  CHECK(debt(true) == 500);  // as its postings say
}

TEST_CASE("a refund or chargeback after the delivery leaves the postage paid", "[order][label]") {
  sale_with_label refunded;
  refunded.deliver().run(seller, refund{{.order_id = to_text(this_order)}});
  CHECK((refunded.settle() == 2500 && refunded.debt == 500));

  sale_with_label disputed;
  disputed.deliver().settle(2500);
  CHECK((disputed.debt == 500 && disputed.posted[account_kind::postage] == 500));
  disputed.settle(0);
  CHECK((disputed.debt == 0 && disputed.posted[account_kind::seller] == 1800));
}

TEST_CASE("a parcel that is lost or comes back is refunded at the market's cost",
          "[order][label]") {
  sale_with_label back;
  CHECK(back.run(seller, get_label).report(stage::returned).status() == phase::cancelled);

  sale_with_label lost;
  lost.run(seller, get_label).report(stage::in_transit).report(stage::lost);
  CHECK(view_of(lost.rules.state(), buyer).timers.at(0).type == milestone::cancelled);
  auto found = lost;
  const expire due{*lost.rules.state().deadline};
  CHECK(lost.run(this_order, due).status() == phase::cancelled);
  CHECK(found.report(stage::in_transit).run(this_order, due).status() == phase::received);

  for (auto* one : {&back, &lost}) {
    CHECK((one->settle() == 2500 && one->debt == 0));
    for (const auto& [account, sum] : one->posted) CHECK(sum == 0);
  }
}

TEST_CASE("an order whose delivery has failed waits for the parcel", "[order][label]") {
  sale_with_label one;
  one.run(seller, get_label)
      .report(report_shipment{.phase = stage::in_transit, .has_failed_delivery = true});
  const auto first = one.rules.state().deadline.value();
  const auto wait = one.rules.state().details.terms.receive_ms;
  one.run(this_order, remind{one.rules.state().reminder.value()});
  CHECK(one.rules.state().deadline == first + wait);
  CHECK(one.run(this_order, expire{first + wait}).status() == phase::shipped);

  auto back = one;
  CHECK(back.report(stage::returned).status() == phase::cancelled);
  auto lost = one;
  CHECK(lost.report(stage::lost).run(this_order, expire{first + 2 * wait}).status() ==
        phase::cancelled);
  // The carrier is asked for eight periods, and the first deadline came after two.
  for (int periods = 2; periods < 6; ++periods)
    CHECK(one.run(this_order, expire{first + periods * wait}).status() == phase::shipped);
  CHECK(one.run(this_order, expire{first + 6 * wait}).status() == phase::received);
}

TEST_CASE("a return does not lapse while the seller's address is refused", "[order][label]") {
  using enum carrier_port::parcel_side;
  for (const auto side : {sender, recipient}) {
    sale_with_label one;
    one.deliver().start_return(postage_payer::buyer, 1).report(refusal_of(side), 1);
    one.run(this_order, expire{one.rules.state().deadline.value()});
    CHECK(one.status() == (side == recipient ? phase::return_rejected : phase::received));
  }
}

TEST_CASE("a return label is paid from the buyer's refund, or by the seller", "[order][label]") {
  const receive_return arrival{{.restock = true}};
  sale_with_label by_buyer;
  by_buyer.deliver().start_return(postage_payer::buyer, 1).run(buyer, request_return_label{});
  CHECK(by_buyer.purchases == 2);
  CHECK(by_buyer.report(stage::in_transit, 1).status() == phase::return_shipped);
  CHECK(by_buyer.run(seller, arrival).settle() == 500);
  CHECK(by_buyer.posted[account_kind::seller] == 900);
  CHECK(by_buyer.posted[account_kind::postage] == 1000);
  const auto shown = view_of(by_buyer.rules.state(), buyer);
  CHECK((shown.totals.refunded.amount == 500 && shown.labels->withheld.amount == 500));
  CHECK((shown.totals.refundable.amount == 1500 && !shown.labels->postage));

  sale_with_label everything;
  everything.deliver().start_return(postage_payer::buyer, 2).report(stage::delivered, 1);
  CHECK(
      (everything.run(seller, arrival).settle() == 2000 && everything.status() == phase::refunded));
  CHECK(everything.settle(500) == 2000);  // the bank takes back what was withheld
  CHECK(everything.posted[account_kind::postage] == 500);

  sale_with_label by_seller;
  by_seller.deliver().start_return(postage_payer::seller, 1).report(stage::in_transit, 1);
  CHECK(by_seller.run(seller, arrival).settle() == 1000);
  CHECK((by_seller.posted[account_kind::seller] == 400 && by_seller.debt == 0));

  sale_with_label unused;
  unused.deliver().start_return(postage_payer::buyer, 1).report(stage::ready, 1);
  CHECK((unused.run(seller, arrival).settle() == 1000 && unused.voids == 1));
}

TEST_CASE("verify finds postage that is not posted and a label that is not voided", "[label]") {
  sale_with_label one;
  one.run(seller, get_label).report(stage::ready).run(seller, cancel{});
  const auto id = shipment::derive_id(this_order, 0);
  const auto euros = one.rules.state().details.total.currency;
  shipment::state bought{.id = id,
                         .details = {.order = this_order, .currency = euros},
                         .phase = stage::ready,
                         .rate = carrier_port::rate{"dhl", "DHL", {400, euros}},
                         .label = shipment::label{}};
  const auto findings = [&] {
    verify::market_facts facts;
    for (const auto when : {verify::pass::first, verify::pass::second}) {
      facts.add_entity({.id = this_order, .state = packed(one.rules.state())}, when);
      facts.add_entity({.id = bought.id, .state = packed(bought)}, when);
    }
    return to_json(verify::check_invariants(facts).violations);
  };
  using Catch::Contains;
  CHECK_THAT(findings(), Contains("the posted postage that is held is 0, not 500") &&
                             Contains("the posted cost of the label is 0, not 400") &&
                             Contains("was not voided") && !Contains("has not asked"));
  bought.is_void_wanted = true;
  CHECK_THAT(findings(), !Contains("was not voided"));
  bought.id = shipment::derive_id(this_order, 1);
  CHECK_THAT(findings(), Contains("has not asked") && Contains("the shipment is not ready"));
}

}  // namespace labelled
}  // namespace resalehub::order
