#include "actors/trade/pricing.hpp"

#include <algorithm>

#include "actors/money/ledger.hpp"

namespace resalehub::pricing {

// No sum in this file overflows, even with the highest fee and the most expensive shipping for
// every line. A buyer's fee is at most the price and a fixed part, which is less than the highest
// price.
static_assert(money_amount_max * (3 * line_quantity_max + 1) <
              INT64_MAX / std::int64_t{sale_lines_max});

const shipping_option* find_option(const shipping_options& options, shipping_method method) {
  const auto found = std::find_if(options.begin(), options.end(),
                                  [&](const shipping_option& one) { return one.method == method; });
  return found != options.end() ? &*found : nullptr;
}

namespace {

std::int64_t list_amount(const line_price& one) {
  return one.line.item.unit_price.amount * one.line.item.quantity;
}

/// Rounds down.
std::int64_t percent_of(std::int64_t amount, std::int64_t percent) {
  return amount / 100 * percent + amount % 100 * percent / 100;
}

/// Spreads each seller's discount for the number of items over that seller's lines.
std::vector<bundle_discount_view> apply_bundle_discounts(std::vector<line_price>& lines,
                                                         const currency& in) {
  std::map<user_id, std::vector<line_price*>> by_seller;
  for (auto& one : lines)
    if (one.line.bundle_percent_off > 0) by_seller[one.line.item.seller_id].push_back(&one);
  std::vector<bundle_discount_view> granted;
  for (const auto& [seller, covered] : by_seller) {
    std::vector<std::int64_t> weights;
    std::int64_t listed = 0;
    for (const auto* one : covered) listed += weights.emplace_back(list_amount(*one));
    const auto percent = covered.front()->line.bundle_percent_off;
    const money discount{percent_of(listed, percent), in};
    const auto parts = ledger::split(discount.amount, weights);
    for (std::size_t i = 0; i < covered.size(); ++i) covered[i]->seller_discount = parts[i];
    granted.push_back({.seller_id = seller, .percent_off = percent, .amount = discount});
  }
  return granted;
}

/// Returns the discount on items that are `listed` at one amount, of which `left` is still to pay.
std::int64_t discount_of(const coupon::create_body& rules, const money& listed, std::int64_t left) {
  if (const auto& minimum = rules.minimum_spend)
    if (minimum->value.currency != listed.currency || listed.amount < minimum->value.amount)
      return 0;
  if (const auto& percent = rules.percent_off) return percent_of(left, percent->value);
  const auto& fixed = rules.amount_off->value;
  return fixed.currency == listed.currency ? std::min(fixed.amount, left) : 0;
}

/// Spreads the discount of a coupon over its lines, and returns it.
money apply_coupon(const coupon::terms& terms, std::vector<line_price>& lines, const currency& in) {
  std::vector<line_price*> covered;
  std::vector<std::int64_t> weights;
  money listed{0, in};
  std::int64_t left = 0;
  for (auto& one : lines) {
    if (terms.seller_id && terms.seller_id != one.line.item.seller_id) continue;
    covered.push_back(&one);
    listed.amount += list_amount(one);
    left += weights.emplace_back(list_amount(one) - one.seller_discount);
  }
  const money discount{discount_of(terms.rules, listed, left), in};
  if (discount.amount == 0) return discount;
  const auto parts = ledger::split(discount.amount, weights);
  for (std::size_t i = 0; i < covered.size(); ++i)
    (terms.seller_id ? covered[i]->seller_discount : covered[i]->marketplace_discount) += parts[i];
  return discount;
}

}  // namespace

void grant_bundle_discounts(std::vector<sale_line>& lines,
                            const bundle_discount::by_seller& discounts) {
  for (const auto& [seller, list] : discounts) {
    std::int64_t pieces = 0;
    for (const auto& line : lines)
      if (line.item.seller_id == seller) pieces += line.item.quantity;
    for (auto& line : lines)
      if (line.item.seller_id == seller) line.bundle_percent_off = list.percent_off_for(pieces);
  }
}

purchase_price price_purchase(const std::vector<sale_line>& lines,
                              const std::vector<coupon::terms>& coupons,
                              const std::vector<shipment>& shipments, const currency& in) {
  const money zero{0, in};
  purchase_price out{.orders = {},
                     .coupons = std::vector<discount_view>(coupons.size()),
                     .totals = {.items = zero,
                                .discount = zero,
                                .shipping = zero,
                                .total = zero,
                                .buyer_fee = zero}};
  std::vector<line_price> priced;
  for (const auto& line : lines) priced.push_back({.line = line});
  out.bundle_discounts = apply_bundle_discounts(priced, in);
  for (const bool of_seller : {true, false})
    for (std::size_t i = 0; i < coupons.size(); ++i)
      if (coupons[i].seller_id.has_value() == of_seller)
        out.coupons[i] = {.code = coupons[i].rules.code.value,
                          .amount = apply_coupon(coupons[i], priced, in)};

  const order_price empty{.lines = {},
                          .method = shipping_method::standard,
                          .shipping = zero,
                          .total = zero};
  auto& totals = out.totals;
  for (auto& one : priced) {
    auto& order = out.orders.try_emplace(one.line.item.seller_id, empty).first->second;
    const auto discount = one.seller_discount + one.marketplace_discount;
    const auto fee = unit_buyer_fee(one.line) * one.line.item.quantity;
    totals.buyer_fee.amount += fee;
    totals.items.amount += list_amount(one);
    totals.discount.amount += discount;
    order.total.amount += list_amount(one) + fee - discount;
    order.lines.push_back(std::move(one));
  }
  for (const auto& one : shipments) {
    auto& order = out.orders.at(one.seller_id);
    order.method = one.method;
    order.shipping = find_option(one.options, one.method)->price.value;
    order.total.amount += order.shipping.amount;
    totals.shipping.amount += order.shipping.amount;
  }
  totals.total.amount = totals.items.amount + totals.buyer_fee.amount - totals.discount.amount +
                        totals.shipping.amount;
  return out;
}

}  // namespace resalehub::pricing
