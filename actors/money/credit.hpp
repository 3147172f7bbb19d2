#pragma once
/// A person's credit (docs/rules/safeguards.md). The person's balance decides on it, so that all
/// their orders and extras share the limit. It has two parts with the same limit each: advances,
/// which the person can repay, and costs, which the market bears and forgets after a time. Amounts
/// are minor units. They are stored in their own currency, and compared with the limit by
/// `rough_worth`; one without a currency counts in the main one. Values and pure functions, any
/// thread.

#include <cstdint>
#include <vector>

#include "actors/entity/ids.hpp"
#include "base/data_format.hpp"
#include "base/described.hpp"
#include "base/money.hpp"
#include "base/time.hpp"
#include "base/type_traits.hpp"

namespace resalehub::balance {

/// The first two are advances, and the others costs.
enum class credit_purpose {
  label,              ///< needs room for the label's price, even if it reserves less
  refund,             ///< reserves the postage that the refund leaves unpaid
  cancellation,       ///< is possible while any credit is left
  unaccepted_parcel,  ///< the label of a parcel that a buyer has not accepted
  extra,              ///< the payment of an extra that is open, refunded or charged back
  chargeback,         ///< that the market has lost
};
BOOST_DESCRIBE_ENUM(credit_purpose, label, refund, cancellation, unaccepted_parcel, extra,
                    chargeback)

inline bool is_advance(credit_purpose purpose) { return purpose <= credit_purpose::refund; }

inline constexpr milliseconds cost_memory = std::chrono::days{90};
/// Beyond this number, the oldest cost is added to the next one.
inline constexpr std::size_t costs_max = 500;

/// The provider reports its fees only with the daily comparison, so these are the prices of a card
/// from abroad and of a chargeback.
inline std::int64_t estimated_payment_fee(const money& paid) {
  return paid.amount * 3 / 100 + rough_worth({25, currency::euro()}, paid.currency);
}
inline std::int64_t estimated_chargeback_fee(currency unit) {
  return rough_worth({1500, currency::euro()}, unit);
}

/// Returns the value of `use_credit::currency`.
inline since_format<10, currency> currency_of_credit(currency unit, std::uint32_t cluster_format) {
  if (!has_format<10>(cluster_format)) return {};
  return unit;
}

/// Refused with credit_exhausted. A negative amount gives credit back, and is never refused.
struct use_credit {
  credit_purpose purpose;
  std::int64_t amount;
  /// A person who has used no credit gets one label, even if it costs more than the limit.
  std::int64_t label_price = 0;
  /// The cost cannot be avoided, so it is not refused.
  resalehub::since_format<9, bool> has_arisen = {};
  resalehub::since_format<10, resalehub::currency> currency = {};
  static constexpr std::uint32_t since_format = 8;
};
/// Sent by staff. The person's costs no longer count.
struct forgive_costs {
  static constexpr std::uint32_t since_format = 9;
};
RESALEHUB_DESCRIBE(use_credit, purpose, amount, label_price, has_arisen, currency)

/// The cost of one order, extra or payment. As an event, it adds its amount to that cost.
//! A cost that the market has borne for a person. It uses their credit, but is no debt.
struct counted_cost {
  entity_id source_id;  //!< The order, extra or payment that caused the cost.
  //! `cancellation`: the fee of a cancelled order's payment; `unaccepted_parcel`: the label of a
  //! parcel that came back; `extra`: an extra's open or reversed payment; `chargeback`: a lost one.
  credit_purpose purpose;
  //! In minor units. It can be negative for a moment, while credit is being given back.
  std::int64_t amount;
  instant counts_until;  //!< When the cost stops using the credit.
  //! The currency of `amount`. Null: the main currency.
  since_format<10, resalehub::currency> currency = {};
};
struct costs_forgiven {
  static constexpr std::string_view audit_action = "balance.costs_forgiven";
};
RESALEHUB_DESCRIBE(counted_cost, source_id, purpose, amount, counts_until, currency)

/// A person's used credit, apart from a negative balance and the `counted_cost`s. As an event, it
/// replaces the old value.
struct credit_use {
  std::int64_t reserved = 0;
  std::int64_t cancellations = 0;  ///< all costs from before data format 9
  instant cancellations_until = {};
  since_format<10, std::vector<money>> parts = {};  ///< those of `reserved` with a known currency
};
RESALEHUB_DESCRIBE(credit_use, reserved, cancellations, cancellations_until, parts)

/// A negative amount ends a reservation.
void reserve(credit_use& use, std::int64_t amount, std::optional<currency> unit);
/// Returns all reservations in minor units of `main`.
std::int64_t reserved_worth(const credit_use& use, currency main);
/// Returns the costs with their amounts in `main`.
std::vector<counted_cost> costs_in(std::vector<counted_cost> costs, currency main);

/// Also drops the costs that have ended when `change` arises. The oldest cost comes first.
void add_cost(std::vector<counted_cost>& costs, const counted_cost& change);
/// Returns the time from which the chargebacks among `costs` add up to less than `limit`, or 0.
instant end_of_chargebacks(const std::vector<counted_cost>& costs, std::int64_t limit);

struct read_credit {  ///< Sent by the person or by staff.
  static constexpr std::uint32_t since_format = 9;
};
struct used_credit {
  //! The postage and other amounts that the market has advanced to you, in minor units.
  std::int64_t advances = 0;
  //! The costs that you have caused the market and that still count, in minor units.
  std::int64_t costs = 0;
  //! The single costs, each with the time until which it counts.
  std::vector<counted_cost> counted_costs = {};
};
RESALEHUB_DESCRIBE_GROUP(used_credit, advances, costs, counted_costs)

}  // namespace resalehub::balance
