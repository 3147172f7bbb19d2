#pragma once
/// Computes the amounts paid for an order's items, and the refundable remainder. Amounts are
/// minor units of the order's currency. Pure functions for the rules of the order.

#include "actors/trade/order.hpp"

namespace resalehub::order {

std::int64_t quantity_of(const quantities& items, std::uint32_t line_number);
quantities unrefunded_items(const state& s);
/// Checks the lines of a request against the unrefunded items. Without lines, returns all of these.
result<quantities> choose_items(const state& s,
                                const std::optional<std::vector<chosen_line>>& lines);

/// Returns the price of a line with the buyer's fee, less the coupons.
std::int64_t paid_for_line(const details& sold, const sale_line& line);
/// Returns what the lines and the delivery cost, which must be the order's total.
std::int64_t total_by_lines(const details& sold);
/// Returns the sum of the refunds that were requested and have not reached the buyer yet.
std::int64_t pending_refunds(const state& s);
std::int64_t refundable(const state& s);
/// Returns what was paid for unrefunded items, but at most `refundable`. The last items of an order
/// get all that is left, which includes the delivery fee.
std::int64_t refund_for_items(const state& s, const quantities& items);
bool is_fully_refunded(const state& s);

/// Returns the sale as it would be with the fees of `lines`, which otherwise equal the order's. The
/// same pieces and the same share of the rest count as refunded.
ledger::sale sale_with_fees_of(const state& s, const std::vector<sale_line>& lines);

payment_phase payment_status_of(const state& s);
totals_view totals_of(const state& s);

}  // namespace resalehub::order
