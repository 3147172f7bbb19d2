#include "actors/trade/sale_terms.hpp"

#include "actors/market/fees.hpp"

namespace resalehub {

std::optional<sale_obstacle> find_sale_obstacle(const market::active_settings* settings,
                                                const listing::quote& quote) {
  if (settings == nullptr) return std::nullopt;
  if (settings->way_to_sell_in(quote.category) == market::way_to_sell::contact)
    return sale_obstacle::classified_ad;
  if (!settings->allows_currency(quote.unit_price.currency))
    return sale_obstacle::currency_not_allowed;
  return std::nullopt;
}

problem sale_obstacle_problem(sale_obstacle obstacle) {
  const auto* detail = obstacle == sale_obstacle::classified_ad
                           ? "this listing is a classified ad: contact its seller to buy it"
                           : "this market does not sell in the currency of this listing";
  return problem{code::forbidden, detail}.with("reason", std::string{name_of(obstacle)});
}

std::optional<problem> check_can_be_sold(const context& ctx, const listing::quote& quote) {
  const auto obstacle = find_sale_obstacle(ctx.settings.get(), quote);
  return obstacle ? std::optional{sale_obstacle_problem(*obstacle)} : std::nullopt;
}

std::optional<market::listing_fees> fees_in_force(const market::active_settings* settings,
                                                  const listing::quote& quote) {
  if (settings == nullptr) return std::nullopt;
  return market::fees_for(*settings, quote.category, quote.unit_price.currency);
}

}  // namespace resalehub
