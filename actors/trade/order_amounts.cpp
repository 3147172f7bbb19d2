#include "actors/trade/order_amounts.hpp"

#include <algorithm>

namespace resalehub::order {

std::int64_t quantity_of(const quantities& items, std::uint32_t line_number) {
  const auto found = items.find(line_number);
  return found == items.end() ? 0 : found->second;
}

quantities unrefunded_items(const state& s) {
  quantities items;
  for (const auto& [number, item] : s.details.lines)
    if (const auto left = item.quantity - quantity_of(s.refunded_items, number); left > 0)
      items[number] = left;
  return items;
}

result<quantities> choose_items(const state& s,
                                const std::optional<std::vector<chosen_line>>& lines) {
  auto left = unrefunded_items(s);
  if (!lines) return left;
  if (lines->empty()) return invalid_field("/lines", code::out_of_range, "name at least one line");
  quantities chosen;
  for (const auto& line : *lines) {
    const auto found = std::find_if(left.begin(), left.end(), [&](const auto& one) {
      return std::to_string(one.first) == line.line_id.value;
    });
    if (found == left.end() || line.quantity.value > found->second)
      return invalid_field("/lines", code::out_of_range,
                           "these items are not in the order, or were refunded already");
    found->second -= line.quantity.value;
    chosen[found->first] += line.quantity.value;
  }
  return chosen;
}

std::int64_t paid_for_line(const details& sold, const sale_line& line) {
  const auto listed = line.item.unit_price.amount * line.item.quantity;
  const auto discount = sold.discounts.find(line.number);
  if (discount == sold.discounts.end()) return listed;
  return listed - discount->second.seller - discount->second.marketplace;
}

namespace {

std::int64_t returned_amount(const state& s) {
  return std::min(s.reported.refunded + s.reported.charged_back, s.details.total.amount);
}

}  // namespace

std::int64_t pending_refunds(const state& s) {
  auto sum = s.reported.refunding;
  for (const auto& entry : s.history)
    if (entry.refund_id && !s.reported.refunds.contains(*entry.refund_id))
      sum += entry.amount->amount;
  return sum;
}

std::int64_t refundable(const state& s) {
  return std::max<std::int64_t>(0,
                                s.details.total.amount - returned_amount(s) - pending_refunds(s));
}

std::int64_t refund_for_items(const state& s, const quantities& items) {
  if (items == unrefunded_items(s)) return refundable(s);
  std::int64_t sum = 0;
  for (const auto& line : s.details.lines) {
    // Rounding the running total makes the refunds of a line add up to what was paid for it.
    const auto paid = paid_for_line(s.details, line);
    const auto before = quantity_of(s.refunded_items, line.number);
    const auto after = before + quantity_of(items, line.number);
    sum += paid * after / line.item.quantity - paid * before / line.item.quantity;
  }
  return std::min(sum, refundable(s));
}

bool is_fully_refunded(const state& s) {
  return s.details.total.amount == 0 ? unrefunded_items(s).empty() : refundable(s) == 0;
}

ledger::sale sale_of(const state& s) {
  if (s.phase == phase::absent) return {};
  const auto& sold = s.details;
  std::int64_t marketplace_discount = 0;
  for (const auto& [number, discount] : sold.discounts)
    marketplace_discount += discount.marketplace;
  const auto sellers_price = sold.total.amount - sold.delivery_fee + marketplace_discount;
  return {.payment = sold.payment.value_or(payment_id{}),
          .seller = sold.seller,
          .paid = sold.total,
          .marketplace_discount = marketplace_discount,
          .commission = ledger::commission_on(sellers_price, sold.terms.commission_bp),
          .returned = returned_amount(s),
          .is_undone = s.phase == phase::cancelled || s.phase == phase::refunded};
}

payment_phase payment_status_of(const state& s) {
  if (s.reported.is_chargeback_open) return payment_phase::chargeback_open;
  if (pending_refunds(s) > 0) return payment_phase::refund_pending;
  if (s.reported.charged_back > 0) return payment_phase::charged_back;
  if (s.reported.refunded == 0) return payment_phase::captured;
  return refundable(s) > 0 ? payment_phase::partially_refunded : payment_phase::refunded;
}

totals_view totals_of(const state& s) {
  const auto& sold = s.details;
  const auto items = sum_line_totals(sold.lines).value();
  const auto unit = sold.total.currency;
  return {.items = items,
          .discount = {items.amount + sold.delivery_fee - sold.total.amount, unit},
          .shipping = {sold.delivery_fee, unit},
          .total = sold.total,
          .refunded = {returned_amount(s), unit},
          .refundable = {refundable(s), unit}};
}

}  // namespace resalehub::order
