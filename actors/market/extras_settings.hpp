#pragma once
/// The prices of the things that sellers buy from the market (docs/rules/extras.md).
/// actors/extras/prices.hpp looks them up. Values, any thread.

#include <optional>
#include <vector>

#include "base/bounded.hpp"
#include "base/described.hpp"
#include "base/money.hpp"

namespace resalehub::market {

inline constexpr std::size_t extra_prices_max = 50;
inline constexpr std::int64_t featured_per_page_max = 6;

/// The prices in a category and its children, including VAT. An extra without a price is not sold.
struct extra_prices {
  std::optional<text<1, 64, text_form::printable_ascii>> category = {};  ///< empty: all others
  /// For each seller in any 30 days. Without a `listing_fee` and a `pass`, all listings are free.
  bounded_integer<0, 1000> free_listings = 0;
  std::optional<price> listing_fee = {};
  std::optional<price> bump = {};
  std::optional<price> featured = {};
  bounded_integer<1, 90> featured_days = 7;
  std::optional<price> pass = {};
  bounded_integer<1, 366> pass_days = 30;
  static constexpr bool has_defaults = true;
};
RESALEHUB_DESCRIBE(extra_prices, category, free_listings, listing_fee, bump, featured,
                   featured_days, pass, pass_days)

struct extras_settings {
  bool on = false;
  std::vector<extra_prices> prices = {};  ///< only those of a listing's nearest category apply
  bounded_integer<1, featured_per_page_max> featured_per_page = 2;
  static constexpr bool has_defaults = true;
};
RESALEHUB_DESCRIBE(extras_settings, on, prices, featured_per_page)

}  // namespace resalehub::market
