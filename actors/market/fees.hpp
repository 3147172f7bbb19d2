#pragma once
/// Finds the fee rules that apply to a listing (docs/rules/fees.md). Pure functions, any thread.

#include <span>
#include <string_view>

#include "actors/market/active_settings.hpp"
#include "actors/market/fee_formula.hpp"

namespace resalehub::market {

/// Returns for each payer the first rule that matches the category and the currency.
listing_fees match_fees(std::span<const fee_rule> rules, std::string_view category,
                        const currency& unit);

/// Returns the rules in force for a listing. A classified ad has none, because nobody pays for it
/// through the market.
listing_fees fees_for(const active_settings& settings, std::string_view category,
                      const currency& unit);

/// Returns the price that buyers see: the seller's price of one piece with the buyer's fee.
money buyer_price(const active_settings& settings, std::string_view category, const money& price);

}  // namespace resalehub::market
