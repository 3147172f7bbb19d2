#pragma once
/// Settings for the tests of carts, offers and checkouts.

#include "actors/market/fee_formula.hpp"
#include "actors/market/presets.hpp"

namespace resalehub::market {

/// Sells in euros to Germany. Books are classified ads. For bikes, sellers pay 5 %, and buyers 0.50
/// and the given percentage.
inline market_settings settings_with_fees(std::int64_t buyer_percent = 10) {
  auto settings = default_settings();
  settings.countries = {"DE"};
  settings.currencies = {settings.currency};
  settings.categories = {
      {.id = "bikes", .names = {{"en", "Bikes"}}},
      {.id = "books", .names = {{"en", "Books"}}, .way_to_sell = way_to_sell::contact}};
  settings.fees = {{.payer = fee_payer::seller, .category = "bikes", .percent_bp = 500},
                   {.payer = fee_payer::buyer,
                    .category = "bikes",
                    .currency = settings.currency,
                    .percent_bp = 100 * buyer_percent,
                    .fixed = 50}};
  return settings;
}

/// The fees of a bicycle under `settings_with_fees()`.
inline const listing_fees bike_fees{.seller = fee_formula{.percent_bp = 500},
                                    .buyer = fee_formula{.percent_bp = 1000, .fixed = 50}};

}  // namespace resalehub::market
