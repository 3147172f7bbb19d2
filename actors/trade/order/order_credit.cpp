#include "actors/trade/order/order_credit.hpp"

#include <algorithm>

#include "actors/money/balance.hpp"
#include "actors/trade/order/order_amounts.hpp"
#include "actors/trade/order/order_labels.hpp"
#include "actors/trade/order/order_shares.hpp"
#include "base/bug.hpp"
#include "base/variant.hpp"

namespace resalehub::order {
namespace {

using balance::credit_purpose;

constexpr std::size_t credit_waiters_max = 8;

credit_state credit_of(const state& s) { return s.credit.value_or(credit_state{}); }

void store_credit(draft& d, const credit_state& credit) {
  if (credit != credit_of(d.s)) d.add(credit_changed{credit});
}

std::int64_t postage_debt_of(const state& s) { return ledger::shares_of(sale_of(s)).postage_debt; }

/// Returns what the seller will owe beyond today's debt if all labels are used and all refunds
/// paid.
std::int64_t postage_at_risk(const state& s) {
  if (!s.labels) return 0;
  auto worst = s;
  for (auto& [number, link] : worst.labels.value().links) link.is_followed = link.may_cost();
  return std::max<std::int64_t>(
      shares_after_refunds(std::move(worst)).postage_debt - postage_debt_of(s), 0);
}

/// Returns the price of the buyer's return labels that no refund has paid yet.
std::int64_t unpaid_return_labels(const state& s) {
  if (!s.labels || has_bug(bug::return_labels_on_credit)) return 0;
  auto owed = -s.labels->withheld;
  for (const auto& [number, link] : s.labels->links)
    if (link.is_paid_by_buyer && link.may_cost()) owed += price_of_label(s, link);
  return std::max<std::int64_t>(owed, 0);
}

bool does_buyer_pay_return(const state& s) {
  return s.latest_return && s.latest_return->postage_paid_by == postage_payer::buyer;
}

send draw_on_credit(const draft& d, const user_id& person, balance::use_credit use,
                    std::string tag = {}) {
  use.currency = balance::currency_of_credit(d.s.details.total.currency, d.ctx.format);
  return send_to(balance::derive_id(person), use, std::move(tag));
}

void start_request(draft& d, credit_request request, credit_purpose purpose, std::int64_t price) {
  const auto& sold = d.s.details;
  request.number = d.s.version;
  d.add_effect(draw_on_credit(d, request.is_for_buyer ? sold.buyer : sold.seller,
                              {.purpose = purpose, .amount = request.amount, .label_price = price},
                              std::to_string(request.number)));
  auto credit = credit_of(d.s);
  credit.asked = std::move(request);
  store_credit(d, credit);
}

std::optional<credit_step> step_of(const draft& d, const command& c) {
  if (is_one_of<request_label>(c)) return credit_step::label;
  if (is_one_of<request_return_label>(c)) return credit_step::return_label;
  if (is_one_of<cancel>(c) && d.who == role::buyer && refundable(d.s) > 0)
    return credit_step::cancel;
  return std::nullopt;
}

/// A second tap on the same button shares the answer of the first.
refusal join_request(draft& d, credit_step step) {
  auto credit = credit_of(d.s);
  auto& asked = credit.asked.value();
  if (std::ranges::count(asked.waiting, d.ctx.request) > 0) return {};
  if (asked.step != step || asked.waiting.size() == credit_waiters_max)
    return problem{code::overloaded, "another step of this order is still in progress"};
  asked.waiting.push_back(d.ctx.request);
  store_credit(d, credit);
  return {};
}

refusal request_label_credit(draft& d, const command& c, credit_request request) {
  auto bought = d;
  auto price = d.s.details.delivery_fee;
  if (const auto* outbound = std::get_if<request_label>(&c)) {
    TRY_VOID(handle(bought, *outbound));
    // The label is bought after the answer, from this address.
    d.add(return_address_set{{outbound->body.from}});
  } else {
    TRY_VOID(handle(bought, request_return_label{}));
    price = price_of_return_label(d.s);
    request.is_for_buyer = does_buyer_pay_return(d.s);
    if (!request.is_for_buyer) {
      // The refund of the items takes away the earning that would pay for the labels.
      const auto& items = d.s.latest_return.value().items;
      refund_items(bought, items, refund_for_items(d.s, items), false, refund_cause::returned);
      assign_refunded_parts(d.s, bought);
    }
  }
  const auto credit = credit_of(d.s);
  request.amount =
      std::max<std::int64_t>(request.is_for_buyer ? unpaid_return_labels(bought.s) - credit.of_buyer
                                                  : postage_at_risk(bought.s) - credit.of_seller,
                             0);
  start_request(d, std::move(request), credit_purpose::label, price);
  return {};
}

void send_refund(draft& d, const history_entry& refund, std::int64_t amount) {
  d.add_effect(
      send_to(d.s.details.payment.value(),
              payment::request_refund{.id = refund.refund_id.value(),
                                      .amount = {amount, d.s.details.total.currency},
                                      .reason = std::string{name_of(refund.cause.value())}}));
}

/// Sends the unsent refunds, less `missing`, which the oldest ones bear. When the payment reports a
/// lowered refund, the order asks for the rest as a `remainder`. Of that it sends at least the
/// price of a label, so that a refund has few parts.
void send_covered_refunds(draft& d, credit_state& credit, std::int64_t missing) {
  for (const auto& entry : d.s.history) {
    if (!entry.refund_id || !credit.unsent.contains(*entry.refund_id)) continue;
    const auto amount = entry.amount.value().amount;
    const auto lacking = std::clamp<std::int64_t>(missing, 0, amount);
    missing -= lacking;
    const auto part_min = entry.cause == refund_cause::remainder ? d.s.details.delivery_fee : 1;
    if (lacking > 0 && amount - lacking < part_min) continue;
    send_refund(d, entry, amount - lacking);
    credit.unsent.erase(*entry.refund_id);
  }
}

/// Lowers `reserved` to what is `needed`, and returns the difference.
std::int64_t release_excess(std::int64_t& reserved, std::int64_t needed) {
  const auto excess = std::max<std::int64_t>(reserved - needed, 0);
  reserved -= excess;
  return excess;
}

/// The debt and the end of its reservation are one command, so that no credit is free between them.
void charge_seller(const state& before, draft& d, std::int64_t released) {
  const auto& sold = d.s.details;
  const money change{postage_debt_of(d.s) - postage_debt_of(before), sold.total.currency};
  if (change.amount != 0) {
    balance::charge_postage charge{.shipment = d.s.labels.value().links.rbegin()->second.id,
                                   .cost = change};
    if (released > 0) charge.released_credit = released;
    d.add_effect(send_to(balance::derive_id(sold.seller), charge));
    if (has_bug(bug::postage_charged_again))
      std::get<send>(d.made.effects.back()).is_idempotent = true;
  } else if (released > 0) {
    d.add_effect(
        draw_on_credit(d, sold.seller, {.purpose = credit_purpose::refund, .amount = -released}));
  }
}

}  // namespace

const char* safeguard_against(const state& s, role who, std::string_view action_name) {
  if (!s.details.terms.safeguards) return nullptr;
  if (action_name == action<refund> && who == role::seller && s.phase == phase::completed)
    return "the earning of this order was released, so only support can refund it now";
  if (action_name == action<request_return_label> && who == role::buyer &&
      s.phase == phase::returning && s.details.label && does_buyer_pay_return(s) &&
      !has_bug(bug::return_labels_on_credit) && !has_return_label(s) &&
      withholdable_part(s, refund_for_items(s, s.latest_return.value().items)) <
          unpaid_return_labels(s) + price_of_return_label(s))
    return "the refund for the items would not pay for a label, so send them back in another way";
  return nullptr;
}

result<bool> ask_for_credit(draft& d, const command& c) {
  const auto step = d.s.details.terms.safeguards ? step_of(d, c) : std::nullopt;
  if (!step) return false;
  d.made.reply = {.content = reply_deferred{}};
  credit_request request{.number = 0,
                         .step = *step,
                         .is_for_buyer = step == credit_step::cancel,
                         .amount = 0,
                         .waiting = {d.ctx.request}};
  if (credit_of(d.s).asked) {
    TRY_VOID(join_request(d, *step));
  } else if (step == credit_step::cancel) {
    request.amount = balance::estimated_payment_fee({refundable(d.s), d.s.details.total.currency});
    request.reason = std::get<cancel>(c).reason;
    start_request(d, std::move(request), credit_purpose::cancellation, 0);
  } else {
    TRY_VOID(request_label_credit(d, c, std::move(request)));
  }
  return true;
}

void buy_due_label(draft& d) {
  const request_label again{{d.s.return_address.value().address}};
  if (!d.s.details.terms.safeguards) handle(d, again);
  else if (!credit_of(d.s).asked)
    request_label_credit(
        d, again, {.number = 0, .step = credit_step::label, .is_for_buyer = false, .amount = 0});
}

std::optional<credit_request> take_credit_answer(draft& d, const receive_answer& c) {
  auto credit = credit_of(d.s);
  auto asked = std::exchange(credit.asked, std::nullopt);
  if (!asked || c.tag != std::to_string(asked->number)) return std::nullopt;
  if (!c.refused && asked->step != credit_step::cancel &&
      asked->step != credit_step::unaccepted_parcel)
    (asked->is_for_buyer ? credit.of_buyer : credit.of_seller) += asked->amount;
  if (c.refused && asked->step == credit_step::refund) {
    credit.is_refused = true;
    const auto again = d.ctx.now + d.s.details.terms.time_to_send_back() / 14;
    d.add_effect(set_timer_at<command>("credit", again, ask_for_credit_again{}));
  }
  if (!c.refused && asked->step == credit_step::refund) credit.is_delay_announced = false;
  store_credit(d, credit);
  const auto delayed =
      std::min(postage_at_risk(d.s) - credit.of_seller, refunds_without_credit(d.s));
  if (asked->step == credit_step::refund && delayed > 0 && !credit.is_delay_announced)
    d.add(refund_delayed{delayed});
  return asked;
}

void give_back_cancellation(draft& d, const credit_request& granted) {
  d.add_effect(draw_on_credit(
      d, d.s.details.buyer, {.purpose = credit_purpose::cancellation, .amount = -granted.amount}));
}

refusal handle(draft& d, const ask_for_credit_again&) {
  auto credit = credit_of(d.s);
  credit.is_refused = false;
  store_credit(d, credit);
  return {};
}

void award_refunds(draft& d) {
  if (!d.s.details.terms.safeguards || !d.s.labels) return;
  auto credit = credit_of(d.s);
  credit.is_awarded = true;
  store_credit(d, credit);
}

bool release_waiting_refunds(draft& d, const command& c) {
  if (!is_one_of<refund>(c) || d.who != role::staff || refundable(d.s) > 0) return false;
  const auto unsent = credit_of(d.s).unsent;
  const auto oldest = std::ranges::find_if(d.s.history, [&](const history_entry& one) {
    return one.refund_id && unsent.contains(*one.refund_id);
  });
  if (oldest == d.s.history.end()) return false;
  const payment::refund_view released{.id = oldest->refund_id.value(),
                                      .payment_id = d.s.details.payment.value(),
                                      .order_id = d.s.id,
                                      .status = payment::refund_phase::requested,
                                      .amount = oldest->amount.value(),
                                      .reason = std::string{name_of(oldest->cause.value())},
                                      .created_at = oldest->occurred_at};
  d.made.reply = {.content = reply_value{released}, .created = true};
  award_refunds(d);
  return true;
}

void send_or_queue_refund(draft& d, const history_entry& refund) {
  const bool may_wait = d.s.details.terms.safeguards && (d.s.labels || credit_of(d.s).asked);
  if (!may_wait || d.who == role::staff || credit_of(d.s).is_awarded)
    return send_refund(d, refund, refund.amount.value().amount);
  auto credit = credit_of(d.s);
  credit.unsent.insert(refund.refund_id.value());
  store_credit(d, credit);
}

std::int64_t refunds_without_credit(const state& s) {
  std::int64_t sum = 0;
  if (!s.credit || !s.credit->is_refused) return sum;
  for (const auto& entry : s.history)
    if (entry.refund_id && s.credit->unsent.contains(*entry.refund_id))
      sum += entry.amount.value().amount;
  return sum;
}

void update_credit(const state& before, draft& d) {
  if (!d.s.labels && !d.s.credit) return;
  if (!d.s.details.terms.safeguards) return charge_seller(before, d, 0);
  const auto price = d.s.details.delivery_fee;
  if (awaits_label_payer(d.s) && !credit_of(d.s).asked)
    start_request(d,
                  {.number = 0,
                   .step = credit_step::unaccepted_parcel,
                   .is_for_buyer = true,
                   .amount = price},
                  credit_purpose::unaccepted_parcel, price);
  auto credit = credit_of(d.s);
  const auto at_risk = postage_at_risk(d.s);
  // A new debt spends its reservation, which would otherwise also cover a refund that waits.
  const auto spent =
      std::clamp<std::int64_t>(postage_debt_of(d.s) - postage_debt_of(before), 0, credit.of_seller);
  credit.of_seller -= spent;
  // A request has counted on the rest, so that stays until its answer.
  charge_seller(before, d, spent + (credit.asked ? 0 : release_excess(credit.of_seller, at_risk)));
  if (credit.asked) return store_credit(d, credit);
  if (const auto released = release_excess(credit.of_buyer, unpaid_return_labels(d.s)))
    d.add_effect(draw_on_credit(d, d.s.details.buyer,
                                {.purpose = credit_purpose::label, .amount = -released}));

  const auto missing = credit.is_awarded ? 0 : at_risk - credit.of_seller;
  const bool must_ask = missing > 0 && !credit.unsent.empty() && !credit.is_refused;
  if (!must_ask) send_covered_refunds(d, credit, missing);
  store_credit(d, credit);
  // It asks for one label at a time, because all of them may cost more than the whole credit.
  if (const auto part = std::min(missing, price); must_ask)
    start_request(d,
                  {.number = 0, .step = credit_step::refund, .is_for_buyer = false, .amount = part},
                  credit_purpose::refund, price);
}

void apply_event(state& s, const credit_changed& e) { s.credit = e.credit; }
void apply_event(state& s, const refund_delayed&) {
  if (s.credit) s.credit->is_delay_announced = true;
}

}  // namespace resalehub::order
