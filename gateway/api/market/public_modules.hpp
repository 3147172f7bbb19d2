#pragma once
/// The settings of the optional modules that the storefront has. A member is null while its module
/// is off. Values and a pure function, any thread.

#include "actors/extras/prices.hpp"
#include "actors/market/active_settings.hpp"

namespace resalehub::market {

struct public_modules {
  //! The paid extras for listings. Null if the market has none.
  std::optional<extras_settings> extras;
  //! The rules of a closed market. Null in an open one.
  std::optional<membership_settings> membership;
  //! The rules for auctions. Null if the market has none.
  std::optional<auction_settings> auctions;
  //! False if sellers cannot run campaigns. Null means true.
  since_format<9, bool> paid_clicks;
};
RESALEHUB_DESCRIBE_GROUP(public_modules, extras, membership, auctions, paid_clicks)

inline public_modules public_modules_of(const active_settings& settings) {
  public_modules out;
  if (const auto* sold = extras::settings_in(&settings)) out.extras = *sold;
  if (const auto* rules = settings.membership()) out.membership = *rules;
  if (settings.has_checkout()) out.auctions = settings.document().auctions;
  out.paid_clicks = settings.document().paid_clicks;
  return out;
}

}  // namespace resalehub::market
