#include "actors/modules/module.hpp"
#include "actors/money/earning.hpp"
#include "actors/money/payment_books.hpp"
#include "actors/money/payment_restore.hpp"
#include "actors/money/payout.hpp"
#include "actors/ports/payout.hpp"
#include "actors/verify/state_checks.hpp"

namespace resalehub {
namespace verify {
namespace {

void add_past_sale(comparisons& sums, const earning_id& id, const earning::past_sale& past) {
  const auto sale = past_sale_part(past.seller, past.placed_at);
  sums.add_term({past.order, topic::past_sale_listed, sale}, 1);
  sums.add_claim({past.order, topic::past_sale_has_order, sale}, 1, {past.order, id});
}

/// No order may bear more than concerned it while another one bears less.
void check_division(comparisons& sums, const payment_id& id, const payment::division& divided) {
  std::int64_t excess = 0;
  std::int64_t spared = 0;
  for (std::size_t n = 0; n < std::min(divided.parts.size(), divided.concerned.size()); ++n) {
    excess += std::max<std::int64_t>(divided.parts[n] - divided.concerned[n], 0);
    spared += std::max<std::int64_t>(divided.concerned[n] - divided.parts[n], 0);
  }
  expect(sums, invariant::refunds_attributed, id,
         "the part of " + divided.reference + " that another order bears", std::min(excess, spared),
         0);
}

void add_refunds_of_payment(comparisons& sums, const payment_id& id, const payment::state& s) {
  for (const auto& [ordered, claim] : s.claims)
    sums.add_term({ordered, topic::noted_claim}, claim.amount);
  for (const auto& one : s.divisions) check_division(sums, id, one);
  if (s.refunds.empty() && s.chargebacks.empty()) return;
  const auto positions = payment::positions_of(s);
  for (std::size_t n = 0; n < positions.size(); ++n) {
    const auto ordered = s.details.shares[n].order.value_or(order_id{});
    const auto& one = positions[n];
    sums.add_term({ordered, topic::borne_refunds}, one.refunded + one.refunded_by_provider);
    sums.add_term({ordered, topic::borne_chargebacks}, one.charged_back);
  }
  for (const auto& one : s.refunds)
    if (one.order && one.provider_reference.empty())
      sums.add_claim({*one.order, topic::refund_requested, to_text(one.id)}, 1, {*one.order, id});
}

void add_payment(comparisons& sums, const payment_id& id, const payment::state& s) {
  const auto totals = payment::totals_of(s);
  const auto unit = s.details.amount.currency.text();
  sums.add_claim({id, topic::posted_at_provider, unit}, totals.at_provider());
  if (s.lost_orders) {
    std::int64_t earnings = 0;
    for (const auto& [seller, earning] : payment::earnings_of_lost_sales(s)) earnings += earning;
    sums.add_claim({id, topic::earning_in_payouts}, earnings);
  }
  if (s.phase != payment::phase::captured) {
    if (totals.captured == 0 ||
        (s.lost_orders && !has_lost_orders(s, payment::lost_order_choice::refund)))
      return;
    std::int64_t kept = 0;
    for (const auto& one : payment::positions_of(s))
      kept += one.kept() - one.submitted - one.waiting;
    if (kept > 0) sums.add_claim({id, topic::unrefunded_money}, kept);
    return;
  }
  if (const auto& bought = s.details.extra) {
    sums.add_term({*bought, topic::captured_share, to_text(id)}, totals.captured);
    return sums.add_claim({id, topic::money_without_order, unit}, -totals.withheld, {id, *bought});
  }
  for (const auto& share : s.details.shares)
    if (share.order)
      sums.add_term({*share.order, topic::captured_share, to_text(id)}, share.amount);
  if (totals.captured == 0) return;
  std::vector<entity_id> named{id, s.checkout};
  for (const auto& share : s.details.shares) {
    const auto ordered = share.order.value_or(order_id{});
    named.push_back(ordered);
    sums.add_claim({ordered, topic::share_has_order, to_text(id) + to_text(s.checkout)}, 1,
                   {id, s.checkout, ordered});
  }
  sums.add_claim({id, topic::money_without_order, unit}, -totals.withheld, std::move(named));
  add_refunds_of_payment(sums, id, s);
}

void add_earning(comparisons& sums, const earning_id& id, const earning::state& s) {
  if (s.past) add_past_sale(sums, id, *s.past);
  if (s.past && s.phase == earning::phase::absent) return;
  const auto owner = balance::derive_id(s.latest.seller);
  const auto unit = s.latest.amount.currency.text();
  sums.add_term({id, topic::booked_earning},
                s.booked.pending + s.booked.frozen + s.booked.available);
  sums.add_term({owner, topic::pending_amount, unit}, s.booked.pending);
  sums.add_term({owner, topic::frozen_amount, unit}, s.booked.frozen);
  sums.involve(owner, id);
  sums.add_claim({s.order, topic::earning_in_payouts}, s.booked.available, {id});
}

void add_payout(comparisons& sums, const payout_id& id, const payout::state& s) {
  const auto [amount, unit] = s.details.amount;
  const auto paid = s.is_transfer_posted || s.phase == payout::phase::paid ? amount : 0;
  const auto carried = s.carried_to ? amount : 0;
  sums.add_term({id, topic::payout_exists}, 1);
  sums.add_claim({id, topic::payout_items}, amount);
  sums.add_claim({id, topic::carried_amount}, carried);
  sums.add_claim({id, topic::money_to_bank, unit.text()}, amount - paid - carried);
}

void add_balance(comparisons& sums, const balance_id& id, const balance::state& s) {
  for (auto one : s.currencies) {
    const auto [pending, frozen, available] = one.sums;
    const auto unit = one.currency.text();
    sums.add_claim({id, topic::pending_amount, unit}, pending);
    sums.add_claim({id, topic::frozen_amount, unit}, frozen);
    sums.add_claim({id, topic::seller_balance, unit}, pending + frozen + available);
    sums.add_claim({balance::next_payout_id(id, one), topic::unclaimed_items}, available, {id});
    while (one.payouts-- > 0) {
      const auto made = balance::next_payout_id(id, one);
      sums.add_claim({made, topic::payout_exists}, 1, {id, made});
    }
  }
}

}  // namespace
}  // namespace verify

constexpr notification_rule money_notifications[] = {
    {"payment.action_required", audience::buyer, "updates", "/checkouts/{checkout_id}"},
    {"payment.failed", audience::buyer, "payments", "/checkouts/{checkout_id}"},
    {"payment.chargeback_updated", audience::buyer, "updates", "/checkouts/{checkout_id}"},
    {"payment.charged_back", audience::buyer, "payments", "/checkouts/{checkout_id}"},
    {"refund.succeeded", audience::buyer, "payments", "/orders/{order_id}"},
    {"refund.failed", audience::buyer, "payments", "/orders/{order_id}"},
    {"earning.available", audience::seller, "updates", "/sell/payouts"},
    {"payout.created", audience::seller, "updates", "/sell/payouts"},
    {"payout.paid", audience::seller, "payouts", "/sell/payouts"},
    {"payout.failed", audience::seller, "payouts", "/sell/payouts"},
    {"payout.cancelled", audience::seller, "payouts", "/sell/payouts"},
    {"payout.kept", audience::seller, "payouts", "/sell/payouts"},
    {"payout.returned", audience::seller, "payouts", "/sell/payouts"},
    {"balance.written_off", audience::seller, "payouts", "/sell/payouts"},
    {"payout_account.link_created", audience::seller, "payouts", "/sell/payouts"},
    {"payout_account.updated", audience::seller, "payouts", "/sell/payouts"},
};

RESALEHUB_KINDS(money_kinds, payment, provider_event, books, earning, balance, payout_account,
                bank_account, payout, reconciliation, sandbox_bank, sandbox_charge)

area_module money_module() {
  return {.kinds = money_kinds(),
          .ports = {psp::port, payout_port::name},
          .notifications = money_notifications,
          .checks = {
              verify::check_states<verify::add_payment>, verify::check_states<verify::add_earning>,
              verify::check_states<verify::add_payout>, verify::check_states<verify::add_balance>}};
}

}  // namespace resalehub
