#pragma once
/// The cancellation of an order, and the buyer's request for one (docs/rules/orders.md). The buyer
/// can ask once. The request moves no deadline, and shipping ends it, so it cannot hold up a sale.
/// Pure functions for the files of the order.

#include "actors/trade/order/order_draft.hpp"

namespace resalehub::order {

void restrict_cancellation_actions(const state& s, std::vector<std::string>& names);
bool is_cancellation_request_retry(const state& s, const command& c);

refusal handle(draft& d, const request_cancellation& c);
refusal handle(draft& d, const decline_cancellation& c);
refusal handle(draft& d, const cancel& c);

void apply_event(state& s, const cancellation_request_changed& e);
void apply_event(state& s, const cancel_cause_noted& e);

/// Returns nothing unless the order was cancelled in this market.
std::optional<cancellation_view> cancellation_view_of(const state& s);

}  // namespace resalehub::order
