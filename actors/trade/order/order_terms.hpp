#pragma once
/// The marketplace's rules for an order and for a dispute. The gateway takes them from the options
/// and the settings; the entity stores them when it is created, so no later change affects it.
/// Values, any thread.

#include <cstdint>
#include <optional>
#include <string_view>

#include "actors/accounts/payout_hold.hpp"
#include "base/data_format.hpp"
#include "base/described.hpp"
#include "base/money.hpp"
#include "base/time.hpp"
#include "base/type_traits.hpp"

namespace resalehub::order {

/// The amounts of `market::safeguard_settings` at the start of the checkout.
struct frozen_safeguards {
  std::int64_t postage_without_fee = 0;
  std::int64_t coupon_budget = 0;
  since_format<10, currency> budget_currency = {};  ///< empty: that of the purchase
};
RESALEHUB_DESCRIBE(frozen_safeguards, postage_without_fee, coupon_budget, budget_currency)

struct terms {
  /// The seller's fee, in hundredths of a percent, for the lines without `sale_line::fees`.
  std::int64_t commission_bp = 0;
  milliseconds ship_ms = std::chrono::days{14};
  milliseconds receive_ms = std::chrono::days{14};
  milliseconds return_ms = std::chrono::days{14};
  milliseconds hold_ms = {};
  /// `hold_ms` counts from the end of the return period, and not from the receipt.
  bool holds_until_completed = false;
  std::optional<balance::first_sales_hold> first_sales = {};
  /// The listings have no way of delivery. It is set only if the order has an address all the same.
  bool is_delivery_arranged = false;
  since_format<8, frozen_safeguards> safeguards = {};  ///< empty: not agreed
  /// The buyer can recall the payment for this long after the purchase, so the earning waits.
  since_format<8, milliseconds> recall_ms = {};
  since_format<8, bool> has_vat_record = {};        ///< set by the order; see vat_record.hpp
  since_format<9, milliseconds> send_back_ms = {};  ///< empty: `ship_ms`
  static constexpr std::string_view packed_only_if_set[] = {"holds_until_completed", "first_sales",
                                                            "is_delivery_arranged"};

  /// Returns how long the buyer has to send an approved return.
  milliseconds time_to_send_back() const { return send_back_ms.value_or(ship_ms); }
};
RESALEHUB_DESCRIBE(terms, commission_bp, ship_ms, receive_ms, return_ms, hold_ms,
                   holds_until_completed, first_sales, is_delivery_arranged, safeguards, recall_ms,
                   has_vat_record, send_back_ms)

struct dispute_terms {
  milliseconds response_ms;
  milliseconds review_ms;
  milliseconds appeal_ms;
  milliseconds limit_ms;
};
RESALEHUB_DESCRIBE(dispute_terms, response_ms, review_ms, appeal_ms, limit_ms)

}  // namespace resalehub::order
