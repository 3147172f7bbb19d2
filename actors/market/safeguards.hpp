#pragma once
/// The limits and switches against fraud and abuse that every market has
/// (docs/rules/safeguards.md). Rules and handlers use the values of `active_settings::safeguards`,
/// and never ask for `on`. Values, any thread.

#include "base/bounded.hpp"
#include "base/data_format.hpp"
#include "base/described.hpp"
#include "base/money.hpp"
#include "base/type_traits.hpp"

namespace resalehub::market {

//! Limits against fraud and abuse. In a deal of another currency, an amount counts at a fixed,
//! rounded exchange rate.
struct safeguard_settings {
  using amount = bounded_integer<0, money_amount_max>;

  //! False lifts the limits below and turns the switches off, for load tests and imports. A market
  //! with real money refuses that. Like the other switches, it defaults to true.
  bool on = true;
  //! The most that the market advances to one person, such as for labels, and separately the most
  //! that it bears in costs, such as of cancellations. Default: 5000.
  amount credit = 5000;
  //! The part of a seller's own postage above this amount bears fees. Default: 2000.
  amount postage_without_fee = 2000;
  //! The most that one coupon of the market may cost it. Default: 50000.
  amount coupon_budget = 50'000;
  //! A debt in one currency holds the payouts in all, and so does a new bank account for a time.
  bool payout_checks = true;
  //! A bundle discount is counted again when the buyer withdraws from unsent pieces.
  bool bundle_recount = true;
  //! A staff role counts only in a session that was opened with a second factor.
  bool staff_second_factor = true;
  //! Only staff may have a name that resembles the market's, or a word such as "support".
  bool reserved_names = true;
  //! A newcomer's links, one text to several people and repeated listings wait for staff.
  bool spam_holds = true;
  bool mixed_pages = true;  //!< No seller fills a page of the newest listings.
  //! A newcomer may write about this many listings a day, a member 3 and a regular 10 times as
  //! many. Default: 30.
  bounded_integer<1, 100'000> contacts_per_day = 30;
  //! A newcomer may reserve this many pieces without paying, a member 3 and a regular 10 times as
  //! many. Default: 10.
  bounded_integer<1, 100'000> unpaid_pieces = 10;
  //! Beyond this many sign-ups and visitors' forms an hour in the whole market, each needs a proof
  //! of work. Default: 30.
  bounded_integer<0, 1'000'000> forms_per_hour = 30;
  //! After this many declined payments an hour in the whole market, buyers with several declines of
  //! their own must wait. Default: 50.
  bounded_integer<1, 1'000'000> declines_per_hour = 50;
  //! The currency of `credit`, `postage_without_fee` and `coupon_budget`, which are minor units.
  //! Null: an amount that has its default is in euros, and any other in the main currency.
  since_format<10, resalehub::currency> currency = {};
  static constexpr bool has_defaults = true;

  /// Returns one of the three amounts of the safeguards in force in minor units of `unit`. A lifted
  /// amount is lifted in every currency.
  std::int64_t worth_of(amount own, resalehub::currency unit) const {
    if (own.value == money_amount_max) return own.value;
    return rough_worth({own.value, currency.value_or(unit)}, unit);
  }
};
RESALEHUB_DESCRIBE(safeguard_settings, on, credit, postage_without_fee, coupon_budget,
                   payout_checks, bundle_recount, staff_second_factor, reserved_names, spam_holds,
                   mixed_pages, contacts_per_day, unpaid_pieces, forms_per_hour, declines_per_hour,
                   currency)

/// The option and the payment mode, which decide with the owner's choice whether safeguards are on.
struct safeguard_policy {
  bool is_on_by_default = true;  ///< for a document without safeguards
  bool is_required = false;      ///< they are on whatever the document says
  bool operator==(const safeguard_policy&) const = default;
};

/// Returns the values that apply, with all amounts in the main currency.
safeguard_settings safeguards_in_force(const std::optional<safeguard_settings>& chosen,
                                       safeguard_policy policy, currency main);

}  // namespace resalehub::market
