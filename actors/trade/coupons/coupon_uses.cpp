#include "actors/trade/coupons/coupon_uses.hpp"

#include <algorithm>
#include "actors/trade/coupons/coupon.hpp"

namespace resalehub::checkout {

std::map<std::uint32_t, coupon_limit> coupon_limits_of(const purchase& contents) {
  std::map<std::uint32_t, coupon_limit> limits;
  auto line = static_cast<std::uint32_t>(contents.lines.size());
  for (const auto& [rules, seller] : contents.coupons) {
    const auto& name = rules.code.value;
    limits[++line] = {.code = name,
                      .is_per_person = false,
                      .uses_max = rules.uses_max.value_or(coupon::uses_limit_max).value};
    if (!rules.uses_per_person_max) continue;
    coupon_limit personal_limit{.code = name,
                                .is_per_person = true,
                                .uses_max = rules.uses_per_person_max->value};
    limits[++line] = personal_limit;
    personal_limit.is_per_email = true;
    if (contents.email_key) limits[++line] = personal_limit;
  }
  return limits;
}

entity_id counter_of(const coupon_limit& limit, const purchase& contents, market_parts parts) {
  const auto shared = coupon::derive_id(limit.code, parts);
  if (!limit.is_per_person) return shared;
  if (!limit.is_per_email) return coupon_counter::derive_id(limit.code, contents.buyer);
  return coupon_counter::coupon_counter_id{
      shared.slot, derive_ulid("coupon_counter", limit.code, contents.email_key.value())};
}

std::optional<coupon_counter::budget_claim> budget_claim_of(const coupon_limit& limit,
                                                            const purchase& contents) {
  const auto& guards = contents.terms.safeguards;
  if (!guards || limit.is_per_person) return std::nullopt;
  for (std::size_t n = 0; n < contents.coupons.size(); ++n)
    if (const auto& used = contents.coupons[n];
        used.rules.code.value == limit.code && !used.seller_id)
      return {{.discount = rough_worth(price_of(contents).coupons[n].amount,
                                       guards->budget_currency.value_or(contents.total.currency)),
               .budget = guards->coupon_budget}};
  return std::nullopt;
}

namespace {

/// Returns the orders that the coupon has discounted and that were not cancelled.
std::vector<order_id> orders_using(const coupon::terms& used, const state& s) {
  const auto is_discounted = [&](const pricing::line_price& one) {
    return used.seller_id ? used.seller_id == one.line.item.seller_id
                          : one.marketplace_discount > 0;
  };
  const auto prices = price_of(s.purchase);
  std::vector<order_id> found;
  for (const auto& [placed, seller] : s.orders)
    if (!s.cancelled_orders.contains(placed) &&
        std::ranges::any_of(prices.orders.at(seller).lines, is_discounted))
      found.push_back(placed);
  return found;
}

}  // namespace

std::vector<effect> give_back_coupons(const state& s, const order_id& cancelled,
                                      market_parts parts) {
  std::vector<effect> effects;
  for (const auto& used : s.purchase.coupons) {
    if (orders_using(used, s) != std::vector{cancelled}) continue;
    for (const auto& [line, limit] : coupon_limits_of(s.purchase)) {
      if (limit.code != used.rules.code.value) continue;
      coupon_counter::give_back use;
      if (const auto claim = budget_claim_of(limit, s.purchase)) use.discount = claim->discount;
      effects.emplace_back(send_to_one_of<coupon::coupon_id, coupon_counter::coupon_counter_id>(
          counter_of(limit, s.purchase, parts), use));
    }
  }
  return effects;
}

}  // namespace resalehub::checkout
