#pragma once
/// Computes what the seller and the marketplace keep of an order (docs/rules/fees.md#refunds).
/// Money that has gone back counts first for the refunded pieces and the refunded delivery fee; any
/// further money lowers the price of the other pieces. The shares follow from the totals, so many
/// small refunds end exactly like one large one. A refund changes nothing until its money has gone
/// back. Pure functions, any thread.

#include "actors/trade/order/order.hpp"

namespace resalehub::order {

/// Returns the sale as it would be with the fees of `lines`, which otherwise equal the order's. The
/// same pieces and the same share of the rest count as refunded.
ledger::sale sale_with_fees_of(const state& s, const std::vector<sale_line>& lines);

/// Returns the earning of a new order. The delivery fee of a parcel with a label is no part of it.
std::int64_t earning_when_placed(details sold);

/// Returns `withheld_postage` without that of pending refunds, as the shares have it.
std::int64_t posted_withheld_postage(const state& s);
/// Returns the shares that are left when all pending refunds are paid.
ledger::sale_shares shares_after_refunds(state s);
/// Returns the earning that is left when all pending refunds are paid.
money earning_after_refunds(const state& s);

}  // namespace resalehub::order
