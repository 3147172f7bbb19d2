#include "actors/market/fees.hpp"

namespace resalehub::market {

listing_fees match_fees(std::span<const fee_rule> rules, std::string_view category,
                        const currency& unit) {
  listing_fees fees;
  for (const auto& rule : rules) {
    auto& formula = rule.payer == fee_payer::seller ? fees.seller : fees.buyer;
    if (formula || (rule.currency && *rule.currency != unit)) continue;
    if (rule.category && !is_within_category(category, rule.category->value)) continue;
    formula = fee_formula{.percent_bp = rule.percent_bp.value,
                          .fixed = rule.fixed.value,
                          .floor = rule.floor.value,
                          .cap = rule.cap ? std::optional{rule.cap->value} : std::nullopt};
  }
  return fees;
}

listing_fees fees_for(const active_settings& settings, std::string_view category,
                      const currency& unit) {
  if (settings.way_to_sell_in(category) == way_to_sell::contact) return {};
  return match_fees(settings.document().fees, category, unit);
}

money buyer_price(const active_settings& settings, std::string_view category, const money& price) {
  const auto fee = buyer_fee(fees_for(settings, category, price.currency), price.amount);
  return {price.amount + fee, price.currency};
}

}  // namespace resalehub::market
