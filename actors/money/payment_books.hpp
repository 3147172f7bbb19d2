#pragma once
/// Computes from a payment's refunds and chargebacks how much money has gone back to the buyer, and
/// which orders bear it. Amounts are minor units. Pure functions, any thread.

#include <vector>

#include "actors/money/ledger.hpp"
#include "actors/money/payment.hpp"

namespace resalehub::payment {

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

/// Returns the position of an order in `details::shares`; their number if it has no share.
std::uint32_t share_number(const state& s, const std::optional<order_id>& order);

ledger::payment_totals totals_of(const state& s);
/// Returns one position for each share. Together they bear all money that has gone back, up to the
/// captured amount.
std::vector<share_position> positions_of(const state& s);

/// Divides money that has gone back without naming an order. It goes first to the orders whose
/// refunds are waiting, because it replaces these, and then in proportion to what the orders keep.
std::vector<share> divide_among_orders(const state& s, std::int64_t amount);

/// Returns the status for clients.
phase status_of(const state& s);

}  // namespace resalehub::payment
