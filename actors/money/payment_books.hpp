#pragma once
/// Computes from a payment's refunds and chargebacks how much money has gone back to the buyer, and
/// which orders bear it. Amounts are minor units. Pure functions, any thread.

#include <vector>

#include "actors/money/ledger.hpp"
#include "actors/money/payment.hpp"

namespace resalehub::payment {

/// The index of the payments whose debit is clearing. A provider may list their money already.
inline constexpr std::string_view clearing_index = "payments/clearing";

/// The money of one share. `kept()` is never negative.
struct share_position {
  std::int64_t paid = 0;
  std::int64_t refunded = 0;  ///< at the order's request
  std::int64_t refunded_by_provider = 0;
  std::int64_t charged_back = 0;
  std::int64_t submitted = 0;  ///< refunds whose outcome is not known yet
  std::int64_t waiting = 0;    ///< refunds for which `is_waiting` is true

  std::int64_t kept() const { return paid - refunded - refunded_by_provider - charged_back; }
};

/// Returns true if the refund is owed, and certainly not on its way.
bool is_waiting(const refund& one);
bool has_open_chargeback(const state& s);
/// Returns null if the payment has no chargeback with this reference.
const chargeback* find_chargeback(const state& s, std::string_view reference);
/// Returns what the buyer has finally got back through a chargeback.
std::int64_t lost_amount(const psp::chargeback_report& one);

/// Returns the position of an order in `details::shares`; their number if it has no share.
std::uint32_t share_number(const state& s, const std::optional<order_id>& order);

ledger::payment_totals totals_of(const state& s);
/// Returns one position for each share. Together they bear all money that has gone back, up to the
/// captured amount, except what a chargeback takes beyond the share of the order that it concerns.
std::vector<share_position> positions_of(const state& s);

/// Divides money that has gone back without naming an order. It goes to the orders in these steps:
/// 1. those whose refunds are waiting, because it replaces these;
/// 2. those with an open claim, and then those with an ended one, up to the claim;
/// 3. the one order that has exactly the rest left;
/// 4. all, in proportion to what they have left.
division divide_among_orders(const state& s, std::string reference, std::int64_t amount);
/// Returns the share whose whole price a chargeback repeats although the order has refunded some of
/// it, if no other order is as likely. `divide_among_orders` would burden the others with it.
std::optional<std::uint32_t> find_share_charged_twice(const state& s, std::int64_t amount);
/// Returns the parts above 0 with their orders.
std::vector<share> shares_of(const state& s, const division& divided);

/// Returns the status for clients.
phase status_of(const state& s);

}  // namespace resalehub::payment
