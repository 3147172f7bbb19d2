#pragma once
/// Applies the settings of the market to the sale of a listing: whether it can be bought, and
/// which fees apply. Carts, offers and checkouts ask here. With null settings there is no obstacle
/// and no fee rule. Pure functions, any thread.

#include <optional>
#include <string_view>

#include "actors/catalog/listing/listing.hpp"
#include "actors/market/fee_formula.hpp"

namespace resalehub {

BOOST_DEFINE_ENUM_CLASS(sale_obstacle, classified_ad, currency_not_allowed)

std::optional<sale_obstacle> find_sale_obstacle(const market::active_settings* settings,
                                                const listing::quote& quote);
/// Returns `forbidden`, with the obstacle as `reason`.
problem sale_obstacle_problem(sale_obstacle obstacle);
std::optional<problem> check_can_be_sold(const context& ctx, const listing::quote& quote);

std::optional<market::listing_fees> fees_in_force(const market::active_settings* settings,
                                                  const listing::quote& quote);

}  // namespace resalehub
