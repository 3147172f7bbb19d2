#include "actors/trade/order/order_shares.hpp"

#include <algorithm>
#include <array>

#include "actors/trade/order/order_amounts.hpp"

namespace resalehub::order {
namespace {

/// Returns `amount` * `part` / `whole`, rounded to the nearest minor unit.
std::int64_t fraction_of(std::int64_t amount, std::int64_t part, std::int64_t whole) {
  return part == 0 ? 0 : ledger::split(amount, {part, whole - part})[0];
}

/// The money of some pieces, without the delivery fee.
struct piece_sums {
  std::int64_t price = 0;   ///< paid by the buyer, without the buyer's fee
  std::int64_t coupon = 0;  ///< paid by the marketplace
  std::int64_t commission = 0;
  std::int64_t buyer_fee = 0;
};

/// Prices the order as if the pieces `refunded` had never been sold.
piece_sums sums_without(const quantities& refunded, const details& sold,
                        const std::vector<sale_line>& lines, const quantities& surcharges = {}) {
  const market::fee_formula commission{.percent_bp = sold.terms.commission_bp};
  piece_sums sums;
  std::vector<market::sold_pieces> pieces;
  pieces.reserve(lines.size());
  for (const auto& line : lines) {
    const auto quantity = line.item.quantity;
    const auto gone = quantity_of(refunded, line.number);
    // This rounds like `refund_for_items`.
    const auto kept_of = [&](std::int64_t all) { return all - all * gone / quantity; };
    const auto [by_seller, by_marketplace] = discount_on(sold, line);
    const auto price =
        kept_of(line.item.unit_price.amount * quantity - by_seller - by_marketplace) +
        quantity_of(surcharges, line.number) * (quantity - gone);
    const auto coupon = kept_of(by_marketplace);
    sums.price += price;
    sums.coupon += coupon;
    sums.buyer_fee += unit_buyer_fee(line) * (quantity - gone);
    pieces.push_back({.formula = line.fees ? line.fees->seller : commission,
                      .quantity = quantity - gone,
                      .amount = price + coupon});
  }
  sums.commission = market::seller_fee(pieces);
  return sums;
}

piece_sums sums_of_unrefunded(const state& s, const std::vector<sale_line>& lines) {
  return sums_without(s.refunded_items, s.details, lines, s.surcharges.value_or(quantities{}));
}

/// Returns the seller's fee on this much of the delivery fee. A seller's own postage above the
/// limit of the safeguards bears the percentages of both sides, as a price would.
std::int64_t fee_on_postage(const details& sold, const std::vector<sale_line>& lines,
                            std::int64_t postage) {
  const auto& guards = sold.terms.safeguards;
  if (!guards || sold.label || postage <= guards->postage_without_fee) return 0;
  const auto percent_of = [](const auto& formula) { return formula ? formula->percent_bp : 0; };
  market::fee_formula highest;
  for (const auto& line : lines)
    highest.percent_bp = std::max(
        highest.percent_bp, line.fees ? percent_of(line.fees->seller) + percent_of(line.fees->buyer)
                                      : sold.terms.commission_bp);
  return market::seller_fee(
      std::array{market::sold_pieces{.formula = highest,
                                     .quantity = 1,
                                     .amount = postage - guards->postage_without_fee}});
}

/// Returns what is left while only a part of the money for the refunded parts has gone back. The
/// price is not computed.
piece_sums sums_during_refund(const state& s, const std::vector<sale_line>& lines) {
  const auto owed = paid_for_refunded_parts(s);
  const auto all = sums_without({}, s.details, lines);
  auto kept = sums_of_unrefunded(s, lines);
  for (const auto member : {&piece_sums::coupon, &piece_sums::commission, &piece_sums::buyer_fee})
    kept.*member += fraction_of(all.*member - kept.*member, owed - returned_amount(s), owed);
  return kept;
}

/// Returns what is left after `reduction` has gone back beyond the refunded parts. It is taken from
/// the price and the buyer's fee of the other pieces, and then from the delivery fee. The price is
/// not computed.
piece_sums sums_after_reduction(const state& s, const std::vector<sale_line>& lines,
                                std::int64_t reduction) {
  auto kept = sums_of_unrefunded(s, lines);
  if (reduction == 0) return kept;
  const auto real = sums_of_unrefunded(s, s.details.lines);
  const auto of_seller = real.price + s.details.delivery_fee - s.refunded_shipping;
  const auto value = real.price + real.coupon + real.buyer_fee;
  const auto from_fee = std::max(fraction_of(real.buyer_fee, std::min(reduction, value), value),
                                 reduction - of_seller);
  const auto from_price = std::min(reduction - from_fee, real.price);
  kept.buyer_fee -= real.buyer_fee > 0 ? fraction_of(kept.buyer_fee, from_fee, real.buyer_fee)
                                       : fraction_of(kept.buyer_fee, from_price, value);
  // The marketplace gives back only from what it has earned. So a reduction never costs the seller
  // more than the buyer gets, and the two cannot turn a coupon into cash.
  const auto earned = std::max<std::int64_t>(kept.commission - kept.coupon, 0);
  kept.commission -= fraction_of(earned, from_price, real.price);
  return kept;
}

ledger::sale_shares shares_by_parts(const state& s, const std::vector<sale_line>& lines) {
  const auto paid = s.details.total.amount - returned_amount(s);
  if (paid == 0 && is_fully_refunded(s)) return {};
  const auto reduction = returned_amount(s) - paid_for_refunded_parts(s);
  const auto kept_with = [&](const std::vector<sale_line>& fees) {
    return reduction < 0 ? sums_during_refund(s, fees) : sums_after_reduction(s, fees, reduction);
  };
  const auto kept = kept_with(lines);
  const auto without_fee = paid - kept_with(s.details.lines).buyer_fee;
  const auto postage = std::min(s.details.delivery_fee - s.refunded_shipping, without_fee);
  const auto commission = std::min(kept.commission + fee_on_postage(s.details, lines, postage),
                                   without_fee + kept.coupon);
  return {.paid = without_fee + kept.buyer_fee,
          .marketplace_discount = kept.coupon,
          .earning = without_fee + kept.coupon - commission,
          .commission = commission,
          .buyer_fee = kept.buyer_fee};
}

/// Returns how much of the buyer's fee of `lines` has gone back, for an order without
/// `counts_parts`. The ledger divides the rest of its refunds in proportion to the payment.
std::int64_t returned_buyer_fee(const state& s, const std::vector<sale_line>& lines) {
  if (returned_amount(s) == 0 && s.refunded_items.empty()) return 0;
  const auto fee_of_others = sums_without(s.refunded_items, s.details, lines).buyer_fee;
  const auto fee_of_refunded = buyer_fee_of(lines) - fee_of_others;
  const auto paid_for_refunded = paid_for_refunded_parts(s);
  const auto for_refunded = std::min(returned_amount(s), paid_for_refunded);
  const auto fee = for_refunded == paid_for_refunded
                       ? fee_of_refunded
                       : fraction_of(fee_of_refunded, for_refunded, paid_for_refunded);
  return fee + fraction_of(fee_of_others, returned_amount(s) - for_refunded,
                           s.details.total.amount - paid_for_refunded);
}

/// Moves the postage out of the earning. A used label costs its price whatever is refunded
/// later; otherwise two people could send parcels for free by refunding each order.
void take_postage(ledger::sale_shares& shares, const state& s) {
  const label_state none;
  const auto& labels = s.labels ? *s.labels : none;
  const auto pay = [&](const label_link& link, bool may_owe) {
    const auto fee = link.price.value_or(s.details.delivery_fee);
    const auto covered = std::min(fee, shares.earning);
    const auto debt = may_owe ? fee - covered : 0;
    shares.earning -= covered;
    shares.postage += covered + debt;
    shares.postage_debt += debt;
  };
  const auto hold = [&](std::int64_t fee) {
    const auto held = std::min(fee, shares.earning);
    shares.postage_held += held;
    shares.earning -= held;
  };
  const auto take_outbound = [&] {
    const auto outbound = labels.links.find(0);
    if (outbound != labels.links.end() && outbound->second.is_used()) {
      pay(outbound->second, !outbound->second.was_undelivered);
    } else if (!labels.is_sent_without_label) {
      hold(s.details.delivery_fee);
    }
  };
  if (!labels.pays_outbound_last) take_outbound();
  for (const auto& [number, link] : labels.links)
    if (number > 0 && link.is_used() && !link.is_paid_by_buyer) pay(link, true);
  if (labels.pays_outbound_last) take_outbound();
  // A cancelled label works until the carrier has voided it, which may be after the payout.
  for (const auto& [number, link] : labels.links)
    if (s.details.terms.safeguards && link.is_given_up && link.may_cost() && !link.is_used() &&
        (number > 0 ? !link.is_paid_by_buyer : labels.is_sent_without_label))
      hold(link.price.value_or(s.details.delivery_fee));
  shares.paid += withheld_postage(s);
  shares.postage += withheld_postage(s);
}

/// Returns the state in which the parts of the pending refunds are still sold, if there are any.
std::optional<state> before_pending_refunds(const state& s) {
  std::optional<state> earlier;
  if (!s.parts_by_refund) return earlier;
  for (const auto& [id, parts] : *s.parts_by_refund) {
    if (!is_pending(s, id)) continue;
    if (!earlier) earlier = s;
    earlier->refunded_items = without(earlier->refunded_items, parts.items);
    earlier->refunded_shipping -= parts.shipping;
    if (auto& labels = earlier->labels) labels->withheld -= parts.withheld;
    if (auto& surcharges = earlier->surcharges) surcharges = without(*surcharges, parts.surcharges);
  }
  return earlier;
}

ledger::sale sale_of_settled(const state& s, const std::vector<sale_line>& lines) {
  const auto& sold = s.details;
  const auto all = sums_without({}, sold, lines);
  ledger::sale sale{
      .payment = sold.payment.value_or(payment_id{}),
      .seller = sold.seller,
      .paid = {sold.total.amount - buyer_fee_of(sold.lines) + all.buyer_fee, sold.total.currency},
      .marketplace_discount = all.coupon,
      .commission = all.commission + fee_on_postage(sold, lines, sold.delivery_fee),
      .is_undone = s.phase == phase::cancelled || s.phase == phase::refunded,
      .buyer_fee = all.buyer_fee};
  if (s.counts_parts || sold.label) {
    sale.remaining = shares_by_parts(s, lines);
    if (sold.label) take_postage(*sale.remaining, s);
    sale.returned = sale.paid.amount - sale.remaining->paid;
    sale.returned_buyer_fee = all.buyer_fee - sale.remaining->buyer_fee;
  } else {
    sale.returned_buyer_fee = returned_buyer_fee(s, lines);
    sale.returned =
        returned_amount(s) - returned_buyer_fee(s, sold.lines) + sale.returned_buyer_fee;
  }
  return sale;
}

}  // namespace

ledger::sale sale_with_fees_of(const state& s, const std::vector<sale_line>& lines) {
  const auto earlier = before_pending_refunds(s);
  return sale_of_settled(earlier ? *earlier : s, lines);
}

ledger::sale sale_of(const state& s) {
  if (s.imported)
    return {.payment = {}, .seller = s.details.seller, .paid = {0, s.details.total.currency}};
  return s.phase == phase::absent ? ledger::sale{} : sale_with_fees_of(s, s.details.lines);
}

std::int64_t earning_when_placed(details sold) {
  state s{};
  s.details = std::move(sold);
  s.phase = phase::paid;
  return ledger::shares_of(sale_of(s)).earning;
}

std::int64_t posted_withheld_postage(const state& s) {
  const auto earlier = before_pending_refunds(s);
  return withheld_postage(earlier ? *earlier : s);
}

ledger::sale_shares shares_after_refunds(state s) {
  s.reported.refunded += pending_refunds(s);
  s.reported.refunding = 0;
  s.history.clear();
  s.parts_by_refund.reset();
  return ledger::shares_of(sale_of(s));
}

money earning_after_refunds(const state& s) {
  return {shares_after_refunds(s).earning, s.details.total.currency};
}

}  // namespace resalehub::order
