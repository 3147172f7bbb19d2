#pragma once
/// Applies the settings of the market to the sale of a listing: whether it can be bought, and
/// which fees apply. Carts, offers and checkouts ask here. Pure functions, any thread.

#include <optional>
#include <string_view>

#include "actors/catalog/listing.hpp"
#include "actors/market/fee_formula.hpp"

namespace resalehub {

/// Returns null if there are no settings, or if the cluster's format cannot store what follows from
/// them. The functions below then find no obstacle and no rules.
const market::active_settings* settings_for_sales(const settings_pointer& settings,
                                                  std::uint32_t format);
inline const market::active_settings* settings_for_sales(const context& ctx) {
  return settings_for_sales(ctx.settings, ctx.format);
}

BOOST_DEFINE_ENUM_CLASS(sale_obstacle, classified_ad, currency_not_allowed)

std::optional<sale_obstacle> find_sale_obstacle(const market::active_settings* settings,
                                                const listing::quote& quote);
/// Returns `forbidden`, with the obstacle as `reason`.
problem sale_obstacle_problem(sale_obstacle obstacle);
std::optional<problem> check_can_be_sold(const context& ctx, const listing::quote& quote);

std::optional<market::listing_fees> fees_in_force(const market::active_settings* settings,
                                                  const listing::quote& quote);

}  // namespace resalehub
