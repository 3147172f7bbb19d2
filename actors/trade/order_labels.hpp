#pragma once
/// The order's rules for shipping labels (docs/market/labels.md). The order decides which labels
/// exist and who pays for them; a `shipment` buys each and reports its scans. An order has at most
/// one shipment to the buyer, and one for each approved return. Pure functions, any thread.

#include "actors/trade/order_draft.hpp"

namespace resalehub::order {

/// Removes the actions that the order's labels rule out.
void restrict_label_actions(const state& s, role who, std::vector<std::string>& names);
/// Returns true if one of the three commands below asks for what the order has done already.
bool is_label_retry(const state& s, const command& c);
/// Returns true if the order is cancelled at its deadline, instead of counting as received.
bool is_parcel_lost(const state& s);
/// Returns true while the label for the way to the buyer is being bought, or is ready for use.
bool has_unscanned_label(const state& s);
/// Returns true if the latest return has a label that has not failed.
bool has_return_label(const state& s);
/// Returns true while a label that the seller would pay is neither used nor voided.
bool has_unvoided_label(const state& s);
/// Returns true if the return is not refunded at its deadline, because its label has not arrived.
bool is_return_undelivered(const state& s);

std::int64_t price_of_label(const state& s, const label_link& link);
std::int64_t price_of_return_label(const state& s);
/// Gives a return that is being approved the smallest label that carries its items.
void fit_return_label(const draft& d, return_case& approved);

void apply_event(state& s, const labels_changed& e);

refusal handle(draft& d, const request_label& c);
refusal handle(draft& d, const cancel_label& c);
refusal handle(draft& d, const request_return_label& c);

/// Takes the report of the shipment `d.ctx.caller`, and moves the order with its scans. Returns
/// true if the parcel has come back: the order is then cancelled, and the caller refunds it.
bool follow_shipment(draft& d, const report_shipment& report);
/// Cancels the order because its parcel is lost. The caller refunds it.
void end_undelivered(draft& d);
/// Ends the return without a refund and returns true, if `is_return_undelivered`.
bool end_undelivered_return(draft& d);

/// Keeps what the buyer owes for return labels from a refund of `amount`, and returns the rest.
std::int64_t withhold_return_postage(draft& d, std::int64_t amount);
/// Completes every decision that has events. It voids the labels that are no longer needed, and
/// tells a shipment that its parcel was received.
void update_labels(const state& before, draft& d);

std::optional<labels_view> labels_view_of(const state& s, role who);

}  // namespace resalehub::order
