#include "actors/trade/order/order.hpp"

#include "actors/accounts/picture_use.hpp"
#include "actors/catalog/listing/listing.hpp"
#include "actors/entity/channels.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/money/earning.hpp"
#include "actors/money/payment.hpp"
#include "actors/shipping/shipment.hpp"
#include "actors/trade/dispute/dispute.hpp"
#include "actors/trade/fee_preview.hpp"
#include "actors/trade/order/order_amounts.hpp"
#include "actors/trade/order/order_lists.hpp"
#include "actors/trade/order/order_view.hpp"
#include "actors/trade/order/tracking_links.hpp"
#include "tests/actors/market/fee_samples.hpp"
#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::order {

using namespace given_words;
DECLARE_RULES()

namespace {

using given_order = given<state, command, event, query>;
using order_outcome = command_outcome<state, event>;
using std::chrono::days;

const auto self = nth<order_id>(1);
const auto purchase = nth<checkout_id>(1);
const auto charge = nth<payment_id>(1);
const auto ann = nth<user_id>(1);  // sells
const auto bob = nth<user_id>(2);  // buys
const auto ann_gone = nth<departure::departure_id>(1);
const auto bob_gone = nth<departure::departure_id>(2);
const parcel box{"DHL", "0034"};
const user::address workshop{"Ann", "Hauptstraße 1", {}, "10115", "Berlin", "DE"};
const user::address flat{"Ann", "Ringweg 2", {}, "20095", "Hamburg", "DE"};
const std::vector<picture_id> cracks{nth<picture_id>(1), nth<picture_id>(2)};
const open_dispute complaint{.claim = {.reason = dispute::reason::damaged}, .terms = {}};

money cents(std::int64_t amount) { return {amount, *currency::from_text("EUR")}; }

/// Three cups at 400 with coupons of 150 and 50, a pot at 2000, and 500 for the delivery.
details sold(shipping_method method = shipping_method::standard) {
  return {.group = group_of(purchase),
          .payment = charge,
          .buyer = bob,
          .seller = ann,
          .lines = {{1, {nth<listing_id>(1), ann, "Cup", 3, cents(400)}},
                    {2, {nth<listing_id>(2), ann, "Pot", 1, cents(2000)}}},
          .discounts = {{1, {.seller = 150, .marketplace = 50}}},
          .delivery = method,
          .delivery_fee = 500,
          .total = cents(3500),
          .placed_at = noon,
          .terms = {.commission_bp = 1000}};
}
const std::vector<chosen_line> one_cup{{"1", 1}};

/// The cups have a buyer's fee of 90 each and a seller's fee of 5 %; the pot has no fees.
details sold_with_fees() {
  auto sale = sold();
  sale.lines[0].category = "bikes";
  sale.lines[0].fees = market::bike_fees;
  sale.lines[1].category = "pots";
  sale.lines[1].fees.emplace();
  sale.total = cents(3500 + 270);
  return sale;
}

/// Lamps with a commission of 10 %, of whose price the marketplace pays `coupon`.
details sold_lamps(std::int64_t each, std::int64_t coupon, std::int64_t shipping,
                   std::int64_t count = 1) {
  auto sale = sold();
  sale.lines = {{1, {nth<listing_id>(1), ann, "Lamp", count, cents(each)}}};
  sale.discounts = {{1, {.marketplace = coupon}}};
  sale.delivery_fee = shipping;
  sale.total = cents(each * count - coupon + shipping);
  if (sale.total.amount == 0) sale.payment.reset();
  return sale;
}

details sold_as(seller_kind kind) {
  auto sale = sold();
  for (auto& line : sale.lines)
    line.seller_terms = seller_terms_for({.private_return_days = 3}, kind, 1);
  return sale;
}

given_order absent() { return {self}; }
given_order paid() { return absent().after(purchase, place{sold()}); }
given_order to_pick_up() { return absent().after(purchase, place{sold(shipping_method::pickup)}); }
given_order shipped() { return paid().after(ann, ship{box}); }
given_order received(const details& sale = sold()) {
  return absent().after(purchase, place{sale}).after(ann, ship{box}).after(bob, confirm_receipt{});
}

const auto reconciler = nth<reconciliation_id>(1);
given_order paid_with_safeguards(details sale = sold()) {
  sale.terms.safeguards.emplace();
  return absent().after(purchase, place{sale});
}

given_order paid_to_business() {
  return absent().after(purchase, place{sold_as(seller_kind::business)});
}
given_order received_from_business() { return received(sold_as(seller_kind::business)); }
const withdraw from_one_cup{{one_cup}, workshop};
const withdraw from_all{{}, workshop};

/// Returns an order of a business in each phase in which the buyer may withdraw.
std::vector<given_order> withdrawable_orders() {
  const auto on_its_way = paid_to_business().after(ann, ship{box});
  const auto asked = received_from_business().after(bob, request_return{{"Ugly"}, workshop});
  const auto approved = given_order{asked}.after(ann, approve_return{});
  return {paid_to_business(),
          paid_to_business().after(ann, accept{}),
          on_its_way,
          given_order{on_its_way}.after(ann, mark_delivered{}),
          given_order{on_its_way}.after(bob, complaint),
          received_from_business(),
          asked,
          approved,
          given_order{approved}.after(bob, ship_return{box}),
          given_order{approved}.after(ann, receive_return{{true, one_cup}})};
}

/// Returns the commands of one type that a decision sends.
template <class Sent>
std::vector<Sent> sent(const order_outcome& d) {
  std::vector<Sent> found;
  for (const auto& one : d.effects<send>())
    if (std::variant<Sent> c; unpack(one.command, c)) found.push_back(std::get<Sent>(c));
  return found;
}
std::int64_t refunded_by(const order_outcome& d) {
  std::int64_t sum = 0;
  for (const auto& one : sent<payment::request_refund>(d)) sum += one.amount.amount;
  return sum;
}
std::int64_t restocked_by(const order_outcome& d) {
  std::int64_t sum = 0;
  for (const auto& one : sent<listing::restock>(d)) sum += one.quantity;
  return sum;
}

/// Lets the payment report that all requested refunds have reached the buyer.
void settle_refunds(given_order& one) {
  report_payment report{.version = one.state().reported.version + 1};
  for (const auto& entry : one.state().history) {
    if (!entry.refund_id) continue;
    report.refunded += entry.amount->amount;
    report.refunds.insert(*entry.refund_id);
  }
  if (one.state().details.payment) one.after(charge, report);
}
ledger::sale_shares shares_in(const given_order& one) {
  return ledger::shares_of(sale_of(one.state()));
}
std::int64_t earning_after(given_order one, const refund_body& body) {
  settle_refunds(one.after(ann, refund{body}));
  return shares_in(one).earning;
}
fee_comparison preview_of(const given_order& one, std::vector<market::fee_rule> rules) {
  fee_preview preview{std::move(rules)};
  preview.add(unpack_trusted<state>(one.ask(operator_caller, read_amounts{})->bytes));
  return preview.comparisons().at(0);
}

std::vector<tried_command<command>> all_commands(const state& s) {
  const auto quarrel = s.disputes.empty() ? nth<dispute_id>(1) : s.disputes.back();
  std::vector<tried_command<command>> all{{role::saga, purchase, place{sold()}},
                                          {role::saga, quarrel, end_dispute{3000}},
                                          {role::saga, quarrel, demand_refund{}},
                                          {role::saga, quarrel, demand_return{}},
                                          {role::saga, quarrel, demand_replacement{}},
                                          {role::saga, ann_gone, end_trade{}},
                                          {role::saga, bob_gone, end_trade{}},
                                          {role::system, self, remind{s.reminder.value_or(noon)}},
                                          {role::system, self, expire{s.deadline.value_or(noon)}}};
  for (const auto& c : std::vector<command>{
           accept{}, ship{box}, hand_over{{s.pickup_code}}, mark_delivered{}, confirm_receipt{},
           cancel{}, request_return{{"Too small", one_cup}}, approve_return{},
           reject_return{{"Used"}}, cancel_return{}, ship_return{box}, receive_return{{true}},
           refund{{.lines = one_cup}}, complaint, waive_return{}, set_return_address{{workshop}},
           from_all, from_one_cup})
    all.insert(all.end(),
               {{role::buyer, bob, c}, {role::seller, ann, c}, {role::staff, operator_caller, c}});
  return all;
}

}  // namespace

TEST_CASE("an order is placed once, by a checkout", "[order]") {
  absent().when(bob, place{sold()}).refused(code::not_found);
  paid().when(nth<checkout_id>(2), place{sold()}).refused(code::already_exists);
  CHECK(paid().when(purchase, place{sold()}).then().made().effects.empty());
  const auto d = absent().when(purchase, place{sold()}).then_a<placed>();
  CHECK(d.effects<push>().at(0).channel == user_channel(bob));
  CHECK_THAT(d.effects<push>().at(0).body, Catch::Contains(R"("allowed_actions":["cancel"])"));
  CHECK(d.effects<push>().at(1).channel == user_channel(ann));
  CHECK(row_key::id_at_end<order_id>(paid().rows().at(0).key) == self);
  // The commission is 10 % of 3200 - 150. The seller does not pay for the marketplace's coupon.
  CHECK(sent<earning::report>(d).at(0).amount == cents(3050 - 305 + 500));
}

TEST_CASE("each side sees only its own part of an order", "[order]") {
  const auto one = to_pick_up();
  CHECK(one.ask(nth<user_id>(3), read{}).problem().code == code::not_found);
  CHECK(absent().ask({}, read{}).problem().code == code::not_found);
  CHECK_THAT(one.view_for(bob),
             Catch::Contains(one.state().pickup_code) && Catch::Contains(R"("commission":null)"));
  CHECK_THAT(one.view_for(ann), Catch::Contains(R"("pickup_code":null)") &&
                                    Catch::Contains(R"("commission":{"amount":305)"));
  for (const auto& tried : all_commands(one.state()))
    one.when(nth<user_id>(3), tried.command).refused(code::not_found);
}

TEST_CASE("an order takes every transition of its table and no other", "[order]") {
  const auto with_chargeback = [](const state& s) {
    auto all = all_commands(s);
    if (s.details.terms.safeguards)
      return decltype(all){{role::saga, reconciler, note_restore{noon}}};
    all.push_back({role::saga, charge, report_payment{.version = 1, .charged_back = 3500}});
    all.push_back({role::saga, charge, report_payment{.version = 2}});
    all.push_back({role::seller, ann, receive_return{{true, one_cup}}});
    all.push_back({role::buyer, bob, request_cancellation{{cancel_reason::mistake}}});
    all.push_back({role::seller, ann, decline_cancellation{}});
    all.push_back({role::seller, ann, correct_tracking{{"UPS", std::to_string(s.version)}}});
    if (!s.details.label) return all;
    all = {{role::seller, ann, request_label{{workshop}}},
           {role::seller, ann, cancel_label{}},
           {role::seller, ann, accept{}},
           {role::buyer, bob, request_return{{"Ugly"}}},
           {role::seller, ann, approve_return{}},
           {role::buyer, bob, request_return_label{}}};
    auto moved = flat;
    moved.line1.value += std::to_string(s.version);
    all.push_back({role::buyer, bob, change_address{{moved}}});
    all.push_back({role::seller, ann, replace_label{{shipment::derive_id(self, 0)}}});
    using enum shipment::phase;
    if (s.phase == phase::returning) {
      const carrier_port::address_fault fault{carrier_port::parcel_side::recipient,
                                              carrier_port::address_field::city};
      all.push_back({role::saga, shipment::derive_id(self, 1),
                     report_shipment{.version = s.version, .phase = failed, .fault = fault}});
      all.push_back({role::system, self, expire{s.deadline.value_or(noon)}});
    }
    for (const std::uint32_t label : {0U, 1U})
      for (const auto scan : {in_transit, delivered, returned})
        all.push_back({role::saga, shipment::derive_id(self, label),
                       report_shipment{s.version, scan, "DHL", "0034"}});
    return all;
  };
  const auto returning =
      received().after(bob, request_return{{"Ugly"}}).after(ann, approve_return{});
  auto with_label = sold();
  with_label.address = flat;
  with_label.label.emplace();
  std::vector<given_order> starts{absent(), to_pick_up(), to_pick_up().after(ann, accept{}),
                                  returning, absent().after(purchase, place{with_label})};
  for (const auto& one : withdrawable_orders()) starts.push_back(one);
  starts.push_back(paid_with_safeguards());
  // The last two are retries of a command after which a waiting withdrawal has started its return.
  check_transitions(
      starts, with_chargeback,
      {"disputed refund", "received cancel", "refunded receive_return",
       "return_rejected receive_return", "returning confirm_receipt", "returning request_return"});
}

TEST_CASE("the seller is reminded, and an order that is not shipped is cancelled", "[order]") {
  auto one = paid().at(noon + days{2}).after(ann, accept{});
  const auto d = one.when(self, remind{noon + days{3}}).then_a<reminded>();
  CHECK(d.effects<set_timer>().at(0).at == noon + days{14});
  CHECK(refunded_by(one.when(self, expire{noon + days{14}})) == 3500);
  one.after(ann, ship{box}).when(self, expire{noon + days{14}}).then();
}

TEST_CASE("after a restore, the seller has time to report a parcel again", "[order]") {
  const note_restore restored{noon + days{13}};
  auto one = paid_with_safeguards(sold_as(seller_kind::business)).at(noon + days{13});
  one.after(reconciler, restored).when(reconciler, restored).then();
  CHECK(one.when(bob, request_cancellation{{cancel_reason::mistake}}).state().cancellation_request);
  CHECK(std::ranges::count(view_of(one.state(), bob).allowed_actions, "cancel") == 0);
  CHECK(refunded_by(one.when(bob, from_all)) == 0);
  one.after(bob, from_all).when(self, expire{noon + days{14}}).then();
  CHECK(refunded_by(one.when(self, expire{noon + days{16}})) == 3500);

  shipped().when(reconciler, restored).then();
  CHECK(refunded_by(paid().after(reconciler, restored).when(bob, cancel{})) == 3500);
}

TEST_CASE("cancelling repeatedly refunds and restocks once", "[order]") {
  const auto d = paid().when(bob, cancel{});
  CHECK(refunded_by(d) == 3500);
  CHECK(restocked_by(d) == 4);
  CHECK(paid().after(bob, cancel{}).when(ann, cancel{}).then().made().effects.empty());
}

TEST_CASE("only the seller can keep the items of a cancelled order off sale", "[order]") {
  CHECK(restocked_by(paid().when(ann, cancel{.restock = false})) == 0);
  CHECK(restocked_by(paid().when(bob, cancel{.restock = false})) == 4);
}

TEST_CASE("a cancelled order says who has cancelled it, and why", "[order]") {
  const auto says = [](const std::string& by, const std::string& cause) {
    return Catch::Contains(R"("cancellation":{"by":")" + by + R"(","cause":")" + cause);
  };
  CHECK_THAT(paid().after(ann, cancel{cancel_reason::item_gone}).view_for(bob),
             says("seller", "item_gone"));
  CHECK_THAT(paid().after(operator_caller, cancel{}).view_for(bob), says("staff", "unstated"));
  CHECK_THAT(paid().after(self, expire{noon + days{14}}).view_for(bob), says("system", "not_sent"));
  CHECK_THAT(paid().after(ann_gone, end_trade{}).view_for(bob), says("system", "account_closed"));
  CHECK_THAT(paid_to_business().after(bob, from_all).view_for(ann), says("system", "withdrawn"));
}

TEST_CASE("the buyer asks to cancel once, and cannot hold up the sale", "[order]") {
  const request_cancellation asking{{cancel_reason::mistake}};
  auto one = paid().after(ann, accept{});
  one.when(ann, decline_cancellation{}).refused(code::invalid_transition);
  one.at(noon + days{1}).after(bob, asking).when(bob, asking).then();
  CHECK(one.state().deadline == noon + days{14});
  CHECK(one.when(ann, ship{box}).state().phase == phase::shipped);
  one.after(ann, decline_cancellation{}).when(ann, decline_cancellation{}).then();
  one.when(bob, asking).refused(code::invalid_transition);
}

TEST_CASE("a refund is what was paid for those lines, not the list price", "[order]") {
  auto one = received();
  const refund cup{{.lines = one_cup}};
  for (const auto expected : {333, 333, 334}) {
    CHECK(refunded_by(one.when(ann, cup)) == expected);
    one.after(ann, cup);
  }
  one.when(ann, cup).refused(code::validation_failed);
  one.when(ann, refund{{.amount = cents(2501)}}).refused(code::refund_exceeds_captured);
  const auto rest = one.when(ann, refund{});
  CHECK(refunded_by(rest) == 2500);
  CHECK(restocked_by(rest) == 0);
  CHECK(rest.state().phase == phase::refunded);
}

TEST_CASE("a refund freezes the earning until it is settled, then lowers it", "[order]") {
  const refund fifth{{.amount = cents(700)}};
  const auto asked = received().when(ann, fifth);
  CHECK(sent<earning::report>(asked).at(0).stage == earning::order_stage::contested);
  const report_payment settled{.version = 5,
                               .refunded = 700,
                               .refunds = {sent<payment::request_refund>(asked).at(0).id}};
  auto one = received().after(ann, fifth);
  const auto report = sent<earning::report>(one.when(charge, settled)).at(0);
  CHECK(report.stage == earning::order_stage::received);
  // The marketplace gives back 700 / 3000 of its commission of 305, less its coupon of 50.
  CHECK(report.amount == cents(3245 - 700 + 60));
  one.after(charge, settled).when(charge, report_payment{.version = 4}).then();
  CHECK(refundable(one.state()) == 2800);
}

TEST_CASE("the deadline of an unsent order waits while the bank doubts its payment", "[order]") {
  auto one = paid();
  const auto due = *one.state().deadline;
  one.after(charge, report_payment{.version = 1, .is_under_inquiry = true});
  CHECK(one.at(due).when(self, expire{due}).state().phase == one.state().phase);
  const auto resumed = one.at(due + days{3}).when(charge, report_payment{.version = 2});
  CHECK(resumed.state().deadline == due + days{3} + one.state().details.terms.ship_ms);
  CHECK_FALSE(resumed.effects<set_timer>().empty());
}

TEST_CASE("a cancelled order refunds what a lowered refund has left unpaid", "[order]") {
  auto one = paid().after(bob, cancel{});
  const std::set refunds{*one.state().history.back().refund_id};
  const report_payment lowered{.version = 1,
                               .refunded = 100,
                               .refunding = 3400,
                               .refunds = refunds};
  CHECK(refunded_by(one.when(charge, lowered)) == 0);
  const report_payment too_little{.version = 2, .refunding = 3400, .refunds = refunds};
  CHECK(refunded_by(one.after(charge, lowered).when(charge, too_little)) == 100);
  const report_payment later{.version = 3, .refunded = 3400, .refunds = refunds};
  CHECK(refunded_by(one.after(charge, too_little).when(charge, later)) == 0);
}

TEST_CASE("the pick-up code has limited tries, and a retry uses none", "[order]") {
  auto one = to_pick_up();
  const hand_over right{{one.state().pickup_code}};
  one.when(ann, ship{box}).refused(code::invalid_transition);
  for (const auto* wrong : {"000001", "000001", "000002", "000003", "000004"})
    one.after(ann, hand_over{{wrong}});
  CHECK(one.when(ann, right).state().phase == phase::received);
  one.after(ann, hand_over{{"000005"}}).when(ann, right).refused(code::invalid_transition);
  CHECK(one.when(bob, confirm_receipt{}).state().phase == phase::received);
}

TEST_CASE("a parcel can be disputed as missing only when it is late", "[order]") {
  const open_dispute missing{.claim = {.reason = dispute::reason::not_received}, .terms = {}};
  shipped().at(noon + days{6}).when(bob, missing).refused(code::validation_failed);
  shipped().at(noon + days{7}).when(bob, missing).then_a<dispute_linked, advanced, claim_changed>();
  auto replaced = shipped().at(noon + days{7}).after(bob, missing);
  replaced.after(replaced.state().disputes.back(), demand_replacement{}).after(ann, ship{box});
  replaced.when(bob, missing).refused(code::validation_failed);
}

TEST_CASE("a dispute does not refund what a chargeback has returned", "[order]") {
  auto one = shipped().after(bob, complaint);
  const auto quarrel = one.state().disputes.back();
  one.when(ann, refund{}).refused(code::order_in_dispute);
  one.when(nth<dispute_id>(9), demand_refund{}).then();
  one.after(charge, report_payment{.version = 1, .charged_back = 1000});
  CHECK(refunded_by(one.when(quarrel, end_dispute{3500 - 800})) == 0);
  CHECK(refunded_by(one.when(quarrel, end_dispute{3500 - 1200})) == 200);
  CHECK(refunded_by(one.when(quarrel, demand_refund{})) == 2500);
  CHECK(one.when(quarrel, demand_refund{}).state().phase == phase::refunded);
}

TEST_CASE("an order is completed after its return has expired punctually", "[order]") {
  auto one = received().after(bob, request_return{{"Too small"}}).after(ann, approve_return{});
  const auto due = *one.state().deadline;
  const auto next = one.at(due).when(self, expire{due}).effects<set_timer>().at(0).at;
  CHECK(next > due);
  one.after(self, expire{due});
  CHECK(one.when(self, expire{next}).state().phase == phase::completed);
}

TEST_CASE("a replacement is picked up with a new code", "[order]") {
  auto one = to_pick_up().after(bob, confirm_receipt{}).after(bob, request_return{{"Broken"}});
  one.after(ann, reject_return{{"Used"}}).after(bob, complaint);
  one.after(one.state().disputes.back(), demand_replacement{});
  CHECK(one.when(ann, hand_over{{one.state().pickup_code}}).state().phase == phase::received);
}

TEST_CASE("a dispute about a return concerns only the returned items", "[order]") {
  auto one = received().after(bob, request_return{{"Too small", one_cup}});
  one.after(ann, approve_return{}).after(bob, ship_return{box});
  CHECK(sent<dispute::open>(one.when(ann, complaint)).at(0).details.amount == cents(333));
  const auto quarrel = one.after(ann, complaint).state().disputes.back();
  const auto d = one.when(quarrel, demand_refund{});
  CHECK(refunded_by(d) == 333);
  CHECK(d.state().phase == phase::received);
  CHECK(refunded_by(one.when(quarrel, end_dispute{333 - 100})) == 100);
  CHECK((one.when(quarrel, demand_return{}).state().latest_return->items == quantities{{1, 1}}));
  one.after(charge, report_payment{.version = 1, .charged_back = 300});
  CHECK(refunded_by(one.when(quarrel, demand_refund{})) == 33);
}

TEST_CASE("each way of approving a return gives the buyer an address and a payer", "[order]") {
  auto one = received().after(bob, request_return{{"Too small"}, flat});
  const auto seen_by_buyer = [](const state& s) { return *view_of(s, bob).return_; };
  CHECK_FALSE(seen_by_buyer(one.state()).address);

  const approve_return chosen{{.address = workshop, .postage_paid_by = postage_payer::seller}};
  const auto by_seller = seen_by_buyer(one.when(ann, chosen).state());
  CHECK((by_seller.address == workshop && by_seller.postage_paid_by == postage_payer::seller));
  const auto by_deadline = seen_by_buyer(one.when(self, expire{*one.state().deadline}).state());
  CHECK((by_deadline.address == flat && by_deadline.postage_paid_by == postage_payer::buyer));

  auto quarrel = complaint;
  quarrel.saved_address = flat;
  auto disputed = shipped().after(bob, quarrel);
  const auto by_dispute =
      seen_by_buyer(disputed.when(disputed.state().disputes.back(), demand_return{}).state());
  CHECK((by_dispute.address == flat && by_dispute.postage_paid_by == postage_payer::seller));

  auto nowhere = workshop;
  nowhere.postal_code = "";
  one.when(ann, approve_return{{.address = nowhere}}).refused(code::validation_failed);
}

TEST_CASE("a seller cannot let a return lapse by naming no address", "[order]") {
  auto one = received().after(bob, request_return{{"Ugly", one_cup}}).after(ann, approve_return{});
  CHECK((view_of(one.state(), ann).needs_action && !view_of(one.state(), bob).needs_action));
  CHECK(sent<dispute::open>(one.when(bob, complaint)).at(0).details.amount == cents(333));

  one.at(noon + days{10}).after(ann, set_return_address{{flat}});
  CHECK(one.state().deadline == noon + days{24});
  CHECK((!view_of(one.state(), ann).needs_action && view_of(one.state(), bob).needs_action));
  one.when(bob, complaint).refused(code::invalid_transition);
  one.when(ann, set_return_address{{flat}}).then();
  one.when(ann, set_return_address{{workshop}}).then_a<return_address_set>();
}

TEST_CASE("the pieces that an approval leaves out can be disputed afterwards", "[order]") {
  auto one = received().after(bob, request_return{{"Ugly", std::vector<chosen_line>{{"1", 3}}}});
  CHECK_FALSE(call_decide(one.state(),
                          command{approve_return{{.lines = std::vector<chosen_line>{{"2", 1}}}}},
                          one.context_of(ann)));
  one.after(ann, approve_return{{.lines = one_cup, .reason = "Two are used"}});
  const auto line = view_of(one.state(), bob).lines.at(0);
  CHECK((line.return_quantity == 1 && line.declined_quantity == 2));
  CHECK(refunded_by(one.when(ann, receive_return{{true}})) == 333);
  one.after(ann, receive_return{{true}});
  CHECK(one.state().phase == phase::return_rejected);
  CHECK(sent<dispute::open>(one.when(bob, complaint)).at(0).details.amount == cents(667));
}

TEST_CASE("the photos of a return are kept privately, and pass to its dispute", "[order]") {
  const auto changes = [](const order_outcome& d) {
    std::vector<std::int64_t> all;
    for (const auto& one : sent<picture::count_private_use>(d)) all.push_back(one.change);
    return all;
  };
  auto one = received();
  one.when(bob, request_return{{"Broken", {}, std::vector(2, cracks[0])}})
      .refused(code::validation_failed);
  const request_return with_photos{{"Broken", {}, cracks}};
  CHECK(changes(one.when(bob, with_photos)) == std::vector<std::int64_t>{1, 1});
  one.after(bob, with_photos).after(ann, reject_return{{"Used"}});
  CHECK(view_of(one.state(), ann).return_->photos.size() == 2);

  const auto opening = sent<dispute::open>(one.when(bob, complaint)).at(0);
  CHECK(opening.conversation.at(0).text == "Broken");
  CHECK((opening.photos == std::vector<dispute::attachment>{{cracks[0], 0}, {cracks[1], 0}}));
  const auto quarrel = one.after(bob, complaint).state().disputes.back();
  CHECK(changes(one.when(quarrel, demand_return{})) == std::vector<std::int64_t>{-1, -1});
}

TEST_CASE("a typed tracking number is corrected until the delivery", "[order]") {
  const correct_tracking other{{"UPS", "1Z9"}};
  paid().when(ann, other).refused(code::invalid_transition);
  shipped().when(bob, other).refused(code::not_found);
  shipped().after(ann, mark_delivered{}).when(ann, other).refused(code::invalid_transition);
  auto one = shipped().after(ann, other);
  CHECK(one.state().shipment == other.body);
  CHECK(one.state().deadline == shipped().state().deadline);
  CHECK(one.when(ann, other).then().made().events.empty());
  one.when(ann, ship{box}).refused(code::invalid_transition);
  for (std::int64_t count = 1; count < tracking_corrections_max; ++count)
    one = one.after(ann, correct_tracking{{"UPS", std::to_string(count)}});
  one.when(ann, other).refused(code::limit_exceeded);
}

TEST_CASE("an order that is not new has a row for each side that it waits for", "[order]") {
  const auto waits = [](const given_order& one, const user_id& person, role side) {
    return std::ranges::any_of(one.rows(), [&](const index_row& row) {
      return row.index == due_index.name && row.key.starts_with(due_prefix(person, side));
    });
  };
  for (const auto& one : withdrawable_orders()) {
    if (one.state().phase == phase::paid) continue;
    CAPTURE(name_of(one.state().phase));
    CHECK(waits(one, ann, role::seller) == view_of(one.state(), ann).needs_action);
    CHECK(waits(one, bob, role::buyer) == view_of(one.state(), bob).needs_action);
  }
  CHECK(paid().rows().size() == 2);  // in the lists of the staff and of the buyer
  CHECK(waits(paid().after(ann, accept{}), ann, role::seller));
  CHECK_FALSE(waits(shipped(), ann, role::seller));
}

TEST_CASE("the stored entry of a sale equals the one from its view", "[order]") {
  auto sale = sold();
  sale.address = flat;
  const auto one = received(sale);
  const auto rows = one.rows();
  const auto stored = std::ranges::find(rows, sale_entries_index(ann), &index_row::index);
  REQUIRE(stored != rows.end());
  CHECK(stored->value == packed(entry_of(view_of(one.state(), ann), role::seller)));
}

TEST_CASE("the number of a known carrier becomes a link", "[order]") {
  CHECK(tracking_url_of(" ups  Express", "1Z 999") == "https://www.ups.com/track?tracknum=1Z999");
  CHECK(tracking_url_of("Mondial-Relay", "1")->starts_with("https://www.mondialrelay.fr/"));
  CHECK(tracking_url_of("Correos Express", "1") != tracking_url_of("Correos", "1"));
  CHECK_FALSE(tracking_url_of("Upstairs neighbour", "1"));
  CHECK_FALSE(tracking_url_of("DHL", "1&next=elsewhere"));
  CHECK_FALSE(tracking_url_of("DHL", " "));
  const auto shown = view_of(shipped().state(), bob).fulfilment;
  CHECK(shown.tracking_url->ends_with("=0034"));
  CHECK(shown.late_at == noon + days{7});
  CHECK((shown.is_arranged && !view_of(to_pick_up().state(), bob).fulfilment.is_arranged));
}

TEST_CASE("a replacement that is not sent refunds only the disputed items", "[order]") {
  auto one = received().after(bob, request_return{{"Broken", one_cup}});
  one.after(ann, reject_return{{"Used"}}).after(bob, complaint);
  one.after(one.state().disputes.back(), demand_replacement{});
  const auto d = one.when(self, expire{*one.state().deadline});
  CHECK(refunded_by(d) == 333);
  CHECK(restocked_by(d) == 0);
  CHECK(d.state().phase == phase::received);
  one.after(ann, refund{{.lines = std::vector<chosen_line>{{"2", 1}}}});
  CHECK(refunded_by(one.when(ann, cancel{})) == 333);
  one.after(ann, refund{{.lines = one_cup}});
  CHECK(refunded_by(one.when(ann, cancel{})) == 0);
  one.after(ann, cancel{}).when(ann, cancel{}).then();
}

TEST_CASE("no sequence of commands refunds or restocks more than was sold", "[order]") {
  std::mt19937_64 random{1};
  for (int run = 0; run < 150; ++run) {
    auto one = run % 2 == 0 ? paid() : shipped();
    if (run >= 100) one = run % 2 == 0 ? paid_to_business() : received_from_business();
    std::int64_t amount = 0;
    std::int64_t items = 0;
    for (int step = 0; step < 150; ++step) {
      const auto all = all_commands(one.state());
      const auto& tried = all[random() % all.size()];
      const auto d = one.when(tried.caller, tried.command);
      if (d.state().version == one.state().version) continue;
      amount += refunded_by(d);
      items += restocked_by(d);
      one.after(tried.caller, tried.command);
    }
    REQUIRE(items <= 4);
    REQUIRE(amount <= 3500);
    REQUIRE((amount == 3500) == sale_of(one.state()).is_undone);
    state restored;
    REQUIRE((unpack(packed(one.state()), restored) && restored == one.state()));
  }
}

TEST_CASE("an order posts both fees of the rules that it keeps", "[order][fees]") {
  const auto d = absent().when(purchase, place{sold_with_fees()});
  // 5 % of 1200 - 150 is 52.5.
  CHECK(sent<earning::report>(d).at(0).amount == cents(3050 - 52 + 500));
  const auto posted = unpack_trusted<ledger::transaction>(d.effects<store_row>().at(0).value);
  CHECK(posted.entries.back().amount == 52 + 270);
  const auto shown = view_of(d.state(), ann);
  CHECK(shown.commission == cents(52));
  CHECK(shown.totals.buyer_fee == cents(270));
  CHECK(shown.totals.discount == cents(200));
  CHECK(shown.lines.at(0).buyer_unit_price == cents(490));
  CHECK(shown.lines.at(0).paid == cents(1470 - 200));
}

TEST_CASE("a refunded piece returns its own buyer's fee, which the marketplace pays",
          "[order][fees]") {
  auto one = absent().after(purchase, place{sold_with_fees()});
  const refund cup{{.lines = one_cup}};
  CHECK(refunded_by(one.when(ann, cup)) == 333 + 90);
  CHECK(shares_in(one.after(ann, cup)).buyer_fee == 270);
  settle_refunds(one);
  CHECK(shares_in(one).buyer_fee == 180);
  settle_refunds(one.after(ann, refund{{.lines = std::vector<chosen_line>{{"2", 1}}}}));
  CHECK(shares_in(one).buyer_fee == 180);
  // A third of the two cups, which are worth 881 with their fees and the marketplace's coupon.
  settle_refunds(one.after(ann, refund{{.amount = cents(294)}}));
  CHECK(shares_in(one).buyer_fee == 120);
  settle_refunds(one.after(ann, refund{}));
  CHECK((shares_in(one).fees() == 0 && shares_in(one).earning == 0));
}

TEST_CASE("an order whose buyer paid only the fee is taken back in full", "[order][fees]") {
  auto sale = sold_with_fees();
  sale.lines.pop_back();
  sale.discounts = {{1, {.marketplace = 1200}}};
  sale.delivery_fee = 0;
  sale.total = cents(270);
  auto one = absent().after(purchase, place{sale});
  CHECK(shares_in(one).earning == 1140);
  CHECK(refunded_by(one.when(bob, cancel{})) == 270);
  settle_refunds(one.after(bob, cancel{}));
  const auto left = shares_in(one);
  CHECK(
      (left.paid == 0 && left.marketplace_discount == 0 && left.earning == 0 && left.fees() == 0));
}

TEST_CASE("the preview applies other rules to the pieces that the buyer has kept",
          "[order][fees]") {
  auto one = absent().after(purchase, place{sold_with_fees()});
  CHECK(one.ask(ann, read_amounts{}).problem().code == code::not_found);
  settle_refunds(one.after(ann, refund{{.lines = one_cup}}));
  const auto other = preview_of(one, {{.payer = market::fee_payer::buyer, .percent_bp = 1000}});
  CHECK(other.sales == 3500 - 333);
  CHECK((other.earned == fee_income{.seller_fees = 35, .buyer_fees = 180}));
  CHECK((other.would_earn == fee_income{.seller_fees = 0, .buyer_fees = 2 * 40 + 200}));
}

TEST_CASE("no sequence of commands unbalances the fees or the preview", "[order][fees]") {
  std::mt19937_64 random{1};
  for (int run = 0; run < 50; ++run) {
    auto one = absent().after(purchase, place{sold_with_fees()}).after(ann, ship{box});
    for (int step = 0; step < 100; ++step) {
      auto all = all_commands(one.state());
      all.push_back({role::seller, ann,
                     refund{{.amount = cents(1 + static_cast<std::int64_t>(random() % 900))}}});
      all.push_back({role::seller, ann, refund{{.shipping = cents(170)}}});
      const auto& tried = all[random() % all.size()];
      if (one.when(tried.caller, tried.command).state().version == one.state().version) continue;
      one.after(tried.caller, tried.command);
      if (random() % 2 == 0) settle_refunds(one);
      const auto now = shares_in(one);
      REQUIRE(now.paid == 3770 - one.state().reported.refunded);
      REQUIRE(now.paid + now.marketplace_discount == now.earning + now.fees());
      REQUIRE(std::min({now.earning, now.commission, now.buyer_fee}) >= 0);
      const auto same = preview_of(one, market::settings_with_fees().fees);
      REQUIRE((same.would_earn == fee_income{now.commission, now.buyer_fee}));
    }
  }
}

TEST_CASE("a refund of the delivery fee costs the seller just that", "[order][fees]") {
  const refund_body half{.shipping = cents(250)};
  CHECK(earning_after(received(sold_lamps(10'000, 10'000, 500)), half) == 9250);
  CHECK(earning_after(received(sold_lamps(10'000, 9000, 1000)), half) == 9750);
  CHECK(earning_after(received(sold_lamps(10'000, 0, 500)), half) == 9250);

  auto one = received(sold_lamps(10'000, 10'000, 500));
  one.when(ann, refund{{.shipping = cents(501)}}).refused(code::validation_failed);
  one.when(ann, refund{{.amount = cents(1), .shipping = cents(1)}})
      .refused(code::validation_failed);
  settle_refunds(one.after(ann, refund{half}).after(ann, refund{{.amount = cents(250)}}));
  CHECK(one.state().phase == phase::received);
  CHECK(shares_in(one).earning == 9000);
}

TEST_CASE("a price reduction costs the seller at most its amount", "[order][fees]") {
  const auto earning = [](const details& sale, std::int64_t amount) {
    return earning_after(received(sale), {.amount = cents(amount)});
  };
  CHECK(earning(sold_lamps(10'000, 0, 2000), 5000) == 6500);
  CHECK(earning(sold_lamps(10'000, 9000, 1000), 1000) == 9000);
  CHECK(earning(sold_lamps(2000, 1000, 500), 500) == 1800);
  CHECK(earning(sold_lamps(10'000, 9000, 1000), 2000) == 0);
}

TEST_CASE("pieces that a coupon has paid in full can be refunded", "[order][fees]") {
  auto one = received(sold_lamps(4000, 8000, 0, 2));
  const auto d = one.when(operator_caller, refund{{.lines = one_cup}});
  CHECK(sent<earning::report>(d).at(0).amount == cents(3600));
  CHECK(d.state().history.back().cause == refund_cause::by_operator);
  CHECK(one.after(operator_caller, refund{}).state().phase == phase::refunded);
  CHECK((shares_in(one).earning == 0 && shares_in(one).marketplace_discount == 0));
}

TEST_CASE("after a refund of pieces, the shares are those of a sale of the others",
          "[order][fees]") {
  for (const std::int64_t coupon : {0, 100, 399, 400}) {
    const auto cups = [&](std::int64_t count) {
      auto sale = sold_lamps(400, coupon * count, 500, count);
      sale.lines[0].fees = market::bike_fees;
      sale.total.amount += 90 * count;
      return received(sale);
    };
    auto one = cups(3);
    for (const std::int64_t kept : {2, 1}) {
      settle_refunds(one.after(ann, refund{{.lines = one_cup}}));
      CHECK((shares_in(one) == shares_in(cups(kept))));
    }
  }
}

TEST_CASE("an order with a refund of an earlier version keeps its calculation", "[order][fees]") {
  given_order one{
      self,
      {placed{self, purchase, sold()}, payment_reported{{.version = 1, .refunded = 700}}}};
  CHECK(shares_in(one).earning == 3245 * 4 / 5);
  one.after(charge, report_payment{.version = 2, .refunded = 1400});
  CHECK(shares_in(one).earning == 3245 * 3 / 5);
}

TEST_CASE("an order tells its payment what the buyer complains about", "[order]") {
  const auto claim_of = [](const order_outcome& d) {
    const auto claim = sent<payment::note_claim>(d).at(0);
    return std::pair{claim.amount, claim.is_open};
  };
  const request_return cup{{"Too small", one_cup}};
  CHECK((claim_of(received().when(bob, cup)) == std::pair<std::int64_t, bool>{333, true}));
  CHECK(claim_of(received().after(bob, cup).when(bob, cancel_return{})).first == 0);
  auto one = shipped().after(bob, complaint);
  CHECK((claim_of(one.when(one.state().disputes.back(), end_dispute{})) ==
         std::pair<std::int64_t, bool>{3500, false}));
}

TEST_CASE("the history has what banks and the provider have moved", "[order]") {
  auto one = received();
  const auto entry_after = [&](const report_payment& report) {
    const auto last = one.after(charge, report).state().history.back();
    return std::string{name_of(last.type)} + ' ' + std::to_string(last.amount.value().amount);
  };
  CHECK(entry_after({.version = 1, .charged_back = 400}) == "charged_back 400");
  CHECK(entry_after({.version = 2}) == "chargeback_reversed 400");
  CHECK(entry_after({.version = 3, .refunded = 300, .refunded_by_provider = 300}) ==
        "refunded_by_provider 300");
  CHECK(entry_after({.version = 4, .refunding = 300}) == "refund_reversed 300");
}

TEST_CASE("a late win restores a sale, unless the buyer was owed the money", "[order]") {
  const report_payment lost{.version = 1, .charged_back = 3500};
  const report_payment won{.version = 2};
  const auto kept = received().after(charge, lost).when(charge, won);
  CHECK(kept.state().phase == phase::closed);
  CHECK(sent<earning::report>(kept).at(0).amount == cents(3245));
  CHECK(refunded_by(kept) == 0);
  CHECK(refunded_by(paid().after(charge, lost).when(charge, won)) == 3500);

  auto one = received().after(ann, refund{{.amount = cents(700)}});
  const std::set replaced{*one.state().history.back().refund_id};
  one.after(charge, report_payment{.version = 1, .charged_back = 900, .refunds = replaced});
  CHECK(refunded_by(one.when(charge, report_payment{.version = 2, .refunds = replaced})) == 700);
}

TEST_CASE("a return refunds what has arrived, and the buyer can dispute the rest", "[order]") {
  auto one = received().after(bob, request_return{{"Ugly", std::vector<chosen_line>{{"1", 3}}}});
  one.after(ann, approve_return{}).after(bob, ship_return{box});
  const auto arrived = [](const char* line, std::int64_t count) {
    return receive_return{{true, std::vector<chosen_line>{{line, count}}}};
  };
  one.when(ann, arrived("2", 1)).refused(code::validation_failed);
  CHECK(one.when(ann, arrived("1", 3)).state().phase == phase::received);
  const auto d = one.when(ann, arrived("1", 2));
  CHECK((refunded_by(d) == 666 && restocked_by(d) == 2));
  one.after(ann, arrived("1", 2)).when(ann, arrived("1", 2)).then();
  CHECK(sent<dispute::open>(one.when(bob, complaint)).at(0).details.amount == cents(334));
}

TEST_CASE("further returns are limited, and do not extend the return period", "[order]") {
  const request_return cup{{"Too small", one_cup}};
  auto one = shipped().after(ann, mark_delivered{});
  for (std::int64_t n = 0; n < returns_max; ++n) {
    one.at(noon + days{n}).after(bob, cup).after(bob, cancel_return{});
    CHECK(one.state().deadline == noon + days{14});
  }
  one.when(bob, cup).refused(code::invalid_transition);
}

TEST_CASE("giving up the return period completes the order, and keeps the time for reviews",
          "[order]") {
  shipped().when(bob, waive_return{}).refused(code::invalid_transition);
  auto one = received().at(noon + days{1}).after(bob, waive_return{});
  CHECK(one.state().phase == phase::completed);
  CHECK(one.state().deadline == noon + days{21});
  one.when(bob, request_return{{"Too small"}}).refused(code::invalid_transition);
}

TEST_CASE("a held earning waits until the buyer can no longer return the items", "[order]") {
  auto sale = sold();
  sale.terms.holds_until_completed = true;
  auto one = absent().after(purchase, place{sale}).after(ann, ship{box});
  CHECK(sent<earning::report>(one.when(bob, confirm_receipt{})).empty());
  one.after(bob, confirm_receipt{});
  const auto stage_after = [&](const entity_id& caller, const command& c) {
    return sent<earning::report>(one.when(caller, c)).at(0).stage;
  };
  CHECK(stage_after(bob, waive_return{}) == earning::order_stage::received);
  CHECK(stage_after(self, expire{*one.state().deadline}) == earning::order_stage::received);
  one.after(bob, request_return{{"Too small"}});
  CHECK(stage_after(bob, cancel_return{}) == earning::order_stage::open);
}

TEST_CASE("an inquiry freezes the earning, and still allows a refund", "[order]") {
  const report_payment asked{.version = 1, .is_under_inquiry = true};
  auto one = received();
  const auto d = one.when(charge, asked).then_a<inquiry_opened, payment_reported>();
  CHECK(sent<earning::report>(d).at(0).stage == earning::order_stage::contested);
  CHECK(refunded_by(one.after(charge, asked).when(ann, refund{})) == 3500);
  CHECK(sent<earning::report>(one.when(charge, report_payment{.version = 2})).at(0).stage ==
        earning::order_stage::received);
}

TEST_CASE("an order ends what a person who is gone would have to do", "[order]") {
  paid().when(nth<departure::departure_id>(3), end_trade{}).refused(code::not_found);
  const auto accepted = paid().after(ann, accept{});
  CHECK(refunded_by(accepted.when(ann_gone, end_trade{})) == 3500);
  CHECK(refunded_by(paid().when(bob_gone, end_trade{})) == 3500);
  accepted.when(bob_gone, end_trade{}).then();
  shipped().when(ann_gone, end_trade{}).then();
  const auto returning = received().after(bob, request_return{{"Too small"}});
  returning.when(ann_gone, end_trade{}).then();
  CHECK(returning.when(bob_gone, end_trade{}).state().phase == phase::received);
}

TEST_CASE("the review of a dispute is no longer than its limit", "[order]") {
  auto hurried = complaint;
  hurried.terms = {days{3}, days{5}, days{7}, days{2}};
  CHECK(sent<dispute::open>(shipped().when(bob, hurried)).at(0).terms.review_ms == days{2});
}

TEST_CASE("only the sale of a business can be withdrawn from, by its buyer", "[order]") {
  paid().when(bob, from_all).refused(code::invalid_transition);
  received(sold_as(seller_kind::private_)).when(bob, from_all).refused(code::invalid_transition);
  paid_to_business().when(ann, from_all).refused(code::not_found);
  std::set<phase> phases;
  for (const auto& one : withdrawable_orders()) {
    phases.insert(one.state().phase);
    CHECK(one.when(bob, from_all).state().withdrawals.size() == 1);
  }
  CHECK(phases.size() == 10);
}

TEST_CASE("a withdrawal before the sending is refunded at once, with the delivery", "[order]") {
  auto one = paid_to_business().after(ann, accept{});
  const auto part = one.when(bob, from_one_cup);
  CHECK(std::pair{refunded_by(part), restocked_by(part)} ==
        std::pair<std::int64_t, std::int64_t>{333, 1});
  CHECK(part.state().phase == phase::accepted);
  const auto rest = one.after(bob, from_one_cup).when(bob, from_all);
  CHECK(std::pair{refunded_by(rest), restocked_by(rest)} ==
        std::pair<std::int64_t, std::int64_t>{3500 - 333, 3});
  CHECK(rest.state().phase == phase::cancelled);
}

TEST_CASE("a withdrawal waits for the parcel, and then its return is approved", "[order]") {
  auto one = paid_to_business().after(ann, ship{box});
  CHECK(refunded_by(one.when(bob, from_all)) == 0);
  CHECK(one.after(bob, from_all).state().phase == phase::shipped);
  one.when(bob, from_all).refused(code::invalid_transition);
  CHECK(one.after(ann, mark_delivered{}).when(bob, complaint).state().phase == phase::disputed);
  CHECK(one.after(bob, confirm_receipt{}).state().phase == phase::returning);
  CHECK_THAT(one.view_for(bob), Catch::Contains("Hauptstraße 1"));
  CHECK(refunded_by(one.when(ann, receive_return{{true}})) == 3500);
}

TEST_CASE("a withdrawal waits while a label may be on a parcel", "[order]") {
  auto sale = sold_as(seller_kind::business);
  sale.address = flat;
  sale.label.emplace();
  auto one = absent().after(purchase, place{sale}).after(ann, request_label{{workshop}});
  CHECK(one.after(bob, from_all).state().phase == phase::accepted);
  CHECK(refunded_by(one.when(ann, cancel_label{})) == 3500);
  const report_shipment arrived{1, shipment::phase::delivered, "DHL", "0034"};
  CHECK(one.after(shipment::derive_id(self, 0), arrived).state().phase == phase::delivered);
  CHECK(one.after(bob, confirm_receipt{}).state().phase == phase::returning);
}

TEST_CASE("each kind of seller has its period, and a withdrawal has all of day 14", "[order]") {
  CHECK(received(sold_as(seller_kind::private_)).state().deadline == noon + days{3});
  auto one = received_from_business();
  const auto end = noon + days{15};
  CHECK(one.state().deadline == end);
  CHECK(one.at(end - milliseconds{1}).when(bob, from_all).state().phase == phase::returning);
  one.at(end).when(bob, from_all).refused(code::invalid_transition);
}

TEST_CASE("a business cannot refuse a return, and its buyer cannot give the right up", "[order]") {
  auto one = received_from_business();
  one.when(bob, waive_return{}).refused(code::invalid_transition);
  one.after(bob, request_return{{"Ugly"}});
  one.when(ann, reject_return{{"No"}}).refused(code::invalid_transition);
  one.when(ann, approve_return{{.lines = one_cup}}).refused(code::validation_failed);
  auto of_private = received(sold_as(seller_kind::private_)).after(bob, request_return{{"Ugly"}});
  CHECK(of_private.after(ann, reject_return{{"No"}}).state().phase == phase::return_rejected);
}

TEST_CASE("a retry of one return's receipt does not refund the next withdrawal", "[order]") {
  auto one = received_from_business().after(bob, from_one_cup).after(bob, from_all);
  CHECK(refunded_by(one.when(ann, receive_return{{true}})) == 333);
  CHECK(one.after(ann, receive_return{{true}}).state().phase == phase::returning);
  CHECK(one.when(ann, receive_return{{true}}).made().events.empty());
  one.after(bob, ship_return{box});
  CHECK(refunded_by(one.when(ann, receive_return{{true}})) == 3500 - 333);
}

TEST_CASE("after five partial withdrawals only all that is left can follow", "[order]") {
  auto sale = sold_lamps(100, 0, 0, 8);
  sale.lines[0].seller_terms = seller_terms_for({}, seller_kind::business, 1);
  auto one = absent().after(purchase, place{sale});
  for (std::size_t n = 0; n < partial_withdrawals_max; ++n) one.after(bob, from_one_cup);
  one.when(bob, from_one_cup).refused(code::limit_exceeded);
  CHECK(refunded_by(one.when(bob, from_all)) == 300);
}

TEST_CASE("every milestone of an order is a declared public event", "[order]") {
  std::set<std::string_view> declared;
  for (const auto& type : find_entity_kind(order_id::kind)->event_types) declared.insert(type.name);
  boost::mp11::mp_for_each<boost::describe::describe_enumerators<milestone>>(
      [&](auto one) { CHECK(declared.contains("order." + std::string{one.name})); });
}

TEST_CASE("golden bytes of order events decode", "[order]") {
  const history_entry entry{milestone::refund_requested, role::seller, noon, nth<refund_id>(1),
                            cents(5)};
  auto with_cause = entry;
  with_cause.cause = refund_cause::returned;
  check_golden<event>(
      "order",
      {placed{self, purchase, sold(), "123456"},
       placed{self, purchase, sold_with_fees()},
       advanced{"ship", phase::shipped, entry},
       fully_refunded{noon},
       reminded{entry},
       outages_counted{std::chrono::hours{2}, noon},
       shipment_recorded{box},
       tracking_corrected{box},
       receipt_postponed{noon},
       wrong_code_entered{"000000"},
       return_changed{{{{1, 2}}, "Too small", "Used", box}},
       dispute_linked{nth<dispute_id>(1)},
       items_refunded{{{1, 2}}, true},
       refund_requested{entry},
       payment_reported{{1, 2, 3, 4, true, {nth<refund_id>(1)}}},
       pickup_code_renewed{"123456"},
       chargeback_opened{},
       refund_requested{with_cause, cents(7)},
       parts_counted{},
       shipping_refunded{5},
       money_moved{entry},
       ended_by_chargeback{{{1, 2}}},
       sale_restored{},
       claim_changed{{1, 2, true}},
       inquiry_opened{},
       return_changed{{{{1, 1}}, "Broken", {}, {}, cracks, postage_payer::seller, {{1, 2}}}},
       return_address_set{{workshop}},
       placed{self, purchase, sold_as(seller_kind::business)},
       withdrawn{entry, {{1, 2}}},
       withdrawals_taken_up{},
       adopted{self, {purchase, sold(), phase::shipped, noon, box, {90, 5, 300}}, 2},
       withdrawal_carried_out{{"withdraw", phase::returning, entry}},
       labels_changed{{.links = {{0, {.id = nth<shipment_id>(1)}}}, .withheld = 5}},
       labels_changed{{.pays_outbound_last = true}},
       parts_assigned{nth<refund_id>(1), {{{1, 2}}, 3, 4, {{2, 5}}}},
       bundle_recounted{{{1, 50}}},
       refund_delayed{490},
       cancelled_label_used{490},
       address_changed{{flat}, noon},
       address_refused{noon},
       address_change_missed{1},
       emails_noted{{"bob@example.com", "ann@example.com"}},
       cancellation_request_changed{{cancel_reason::mistake, noon, true}},
       cancel_cause_noted{"item_gone"},
       restore_noted{noon, noon},
       credit_changed{{1,
                       2,
                       {nth<refund_id>(1)},
                       credit_request{7, credit_step::label, true, 490, {nth_request(1)}},
                       true}},
       sending_stopped{noon},
       sending_resumed{noon}});
}

TEST_CASE("the seller pays the way back of a fault, unless they deny it with a reason", "[order]") {
  const auto asked = [](return_kind kind) {
    return received().after(bob, request_return{{.reason = "Cracked", .kind = kind}, workshop});
  };
  const auto payer = [](const given_order& one) {
    return one.state().latest_return.value().postage_paid_by.value();
  };
  using enum return_kind;
  approve_return answer{{.postage_paid_by = postage_payer::buyer}};
  const expire silence{asked(faulty).state().deadline.value()};
  CHECK(payer(asked(faulty).after(ann, approve_return{})) == postage_payer::seller);
  CHECK(payer(asked(faulty).after(ann, answer)) == postage_payer::seller);
  CHECK(payer(asked(faulty).after(self, silence)) == postage_payer::seller);
  CHECK(payer(asked(unwanted).after(self, silence)) == postage_payer::buyer);
  answer.body.reason = "They were whole";
  auto denied = asked(faulty).after(ann, answer);
  CHECK(payer(denied) == postage_payer::buyer);
  CHECK(denied.after(bob, complaint).state().phase == phase::disputed);
  asked(unwanted).after(ann, answer).when(bob, complaint).refused(code::invalid_transition);
}

TEST_CASE("a dispute can be about some lines, but not about a part of a return", "[order]") {
  auto about_pot = complaint;
  about_pot.lines = std::vector<chosen_line>{{"2", 1}};
  auto one = shipped().after(bob, about_pot);
  const auto dispute = one.state().disputes.back();
  one.after(dispute, demand_refund{});
  CHECK(one.state().refunded_items == quantities{{2, 1}});
  CHECK(pending_refunds(one.state()) == 2000);
  received()
      .after(bob, request_return{{"Ugly"}, workshop})
      .after(ann, approve_return{})
      .after(bob, ship_return{box})
      .when(ann, about_pot)
      .refused(code::validation_failed);
}

TEST_CASE("the refund after a withdrawal waits only for the proof of sending", "[order]") {
  const auto deadline = [](days sent_after, const parcel& sent) {
    auto one = received_from_business().after(bob, from_all);
    return one.at(noon + sent_after).after(bob, ship_return{sent}).state().deadline.value();
  };
  CHECK(deadline(days{10}, box) == noon + days{14});
  CHECK(deadline(days{13}, box) == noon + days{15});
  CHECK(deadline(days{10}, parcel{"DHL"}) == noon + days{24});
}

TEST_CASE("a business bears the loss of a scanned return after a withdrawal", "[order]") {
  auto sale = sold_as(seller_kind::business);
  sale.address = flat;
  sale.label.emplace();
  const auto label = shipment::derive_id(self, 1);
  auto one = received(sale).after(bob, from_all).after(bob, request_return_label{});
  one.at(noon + days{13}).after(label, report_shipment{1, shipment::phase::lost, "DHL", "0034"});
  auto guarded = one.state();
  guarded.details.terms.safeguards.emplace();
  const auto timer = view_of(guarded, bob).timers.at(0);
  CHECK(timer.type == milestone::returned);
  CHECK(timer.due_at == noon + days{14});
}

}  // namespace resalehub::order
