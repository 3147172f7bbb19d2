#pragma once
/// The part of the settings that refuses or holds what releases before 0.4.0 accepted
/// (docs/market/safeguards.md). Nothing here applies unless `on` is set. Amounts are minor units,
/// in whichever currency a deal has. Values, any thread.

#include "base/bounded.hpp"
#include "base/described.hpp"

namespace resalehub::market {

struct safeguard_settings {
  using amount = bounded_integer<0, 1'000'000'000>;

  bool on = false;
  /// The most that the market advances to one person: labels and advertising that no earning
  /// covers, and the costs of orders that the person has cancelled or whose parcel came back.
  amount credit = 5000;
  /// The part of a seller's own postage above this amount bears the seller's fee.
  amount postage_without_fee = 2000;
  /// The most that one coupon of the market may cost it.
  amount coupon_budget = 50'000;
  /// A debt in one currency holds the payouts in all, and so does a new bank account for a time.
  bool payout_checks = true;
  /// A bundle discount is counted again when the buyer withdraws from pieces that were not sent.
  bool bundle_recount = true;
  /// A role counts only in a session that was opened with a second factor.
  bool staff_second_factor = true;
  static constexpr bool has_defaults = true;
};
RESALEHUB_DESCRIBE(safeguard_settings, on, credit, postage_without_fee, coupon_budget,
                   payout_checks, bundle_recount, staff_second_factor)

}  // namespace resalehub::market
