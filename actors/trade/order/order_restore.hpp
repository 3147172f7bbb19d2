#pragma once
/// The rules for an order whose parcel may have left after the backup from which the market was
/// restored. Its sender is asked to report the parcel again. With the safeguards, the sender gets
/// time for that, and meanwhile the buyer cannot end the order alone. Pure functions for the files
/// of the order.

#include "actors/trade/order/order_draft.hpp"

namespace resalehub::order {

/// At least this much of the deadline is left after a restore.
inline constexpr milliseconds time_to_report_parcel_again = std::chrono::days{3};

/// Returns true if the order must not be treated as unsent, although it has no shipment.
bool may_have_lost_shipment(const state& s);
/// Refuses the buyer's cancellation or withdrawal of an unsent order with the safeguards, from a
/// restore until `note_restore` arrives.
refusal check_restore_is_noted(const draft& d);
/// Returns the refund that the original market has paid for the return which was open in the
/// backup. An order allows no other refund during a return, so every refund that the provider has
/// reported since `restored_at` counts. Returns 0 once that return has ended.
std::int64_t lost_refund_of_return(const state& s);

refusal handle(draft& d, const note_restore& c);
void apply_event(state& s, const restore_noted& e);

}  // namespace resalehub::order
