#pragma once
/// The order's rules for shipping labels (docs/rules/labels.md). The order decides which labels
/// exist and who pays for them; a `shipment` buys each and reports its scans. An order has at most
/// one valid label to the buyer, and one for each approved return. Pure functions, any thread.

#include "actors/trade/order/order_draft.hpp"

namespace resalehub::order {

/// Returns the label for the way to the buyer, or null.
const label_link* find_outbound_label(const state& s);
/// Returns true if the parcel to the buyer has a label of the market, whose scans move the order.
bool follows_label(const state& s);
/// Removes the actions that the order's labels rule out.
void restrict_label_actions(const state& s, role who, std::vector<std::string>& names);
/// Returns true if one of the four commands below asks for what the order has done already.
bool is_label_retry(const state& s, const command& c);
/// Returns true if the order is cancelled at its deadline, instead of counting as received.
bool is_parcel_lost(const state& s);
/// Moves the deadline and returns true if the parcel's latest scan is a failed delivery. The parcel
/// then arrives after all, goes back or counts as lost, and that decides the order.
bool postpone_receipt(draft& d);
/// Returns true while the label for the way to the buyer is being bought, or is ready for use.
bool has_unscanned_label(const state& s);
/// Returns true if the latest return has a label that has not failed.
bool has_return_label(const state& s);
/// Returns true if the return waits because the carrier has refused the address of the seller.
bool is_return_address_refused(const state& s);
/// Returns true if the parcel to the buyer has come back, and `assign_unaccepted_parcel` is due.
bool awaits_label_payer(const state& s);
/// Returns true if the return is not refunded at its deadline, because its label has not arrived.
bool is_return_undelivered(const state& s);

std::int64_t price_of_label(const state& s, const label_link& link);
std::int64_t price_of_return_label(const state& s);
/// Gives a return that is being approved the smallest label that carries its items.
void fit_return_label(const draft& d, return_case& approved);

void apply_event(state& s, const labels_changed& e);

/// Stores the e-mail addresses of a command that asks for a label, whose purchase may have to wait.
void note_label_emails(draft& d, const command& c);
refusal handle(draft& d, const request_label& c);
refusal handle(draft& d, const cancel_label& c);
refusal handle(draft& d, const replace_label& c);
refusal handle(draft& d, const request_return_label& c);

/// Takes the report of the shipment `d.ctx.caller`, and moves the order with its scans. Returns
/// true if the parcel has come back: the order is then cancelled, and the caller refunds it.
bool follow_shipment(draft& d, const report_shipment& report);
/// Decides who pays the label of a parcel that has come back: the market if the buyer has credit,
/// else the buyer if the refund covers it, else the seller. Returns the same as `follow_shipment`.
bool assign_unaccepted_parcel(draft& d, bool has_credit);
/// Cancels the order because its parcel is lost. The caller refunds it.
void end_undelivered(draft& d);
/// Ends the return without a refund and returns true, if `is_return_undelivered`.
bool end_undelivered_return(draft& d);

/// Returns how much of a refund of `amount` can pay for the buyer's labels. With safeguards in its
/// terms, that leaves out the money that pays for the seller's labels, or one postage would pay for
/// both.
std::int64_t withholdable_part(const state& s, std::int64_t amount);
/// Keeps what the buyer owes for labels from a refund of `amount`, and returns the rest.
std::int64_t withhold_return_postage(draft& d, std::int64_t amount, refund_cause cause);
/// Completes every decision that has events. It voids the labels that are no longer needed,
/// buys a replacement that is due, and tells a shipment that its parcel was received.
void update_labels(const state& before, draft& d);

std::optional<labels_view> labels_view_of(const state& s, role who);

}  // namespace resalehub::order
