#pragma once
/// The order's rules for correcting its address (docs/rules/labels.md). A correction never voids a
/// label by itself. Only the seller knows whether the parcel has left with it, and a buyer could
/// otherwise get both the parcel and the refund for an unsent order. Pure functions, any thread.

#include "actors/trade/order/order_draft.hpp"

namespace resalehub::order {

std::uint32_t count_address_changes(const state& s);
bool may_change_address(const state& s);
bool has_destination(const state& s, const destination& wanted);
/// Returns true if the address has changed since this label was asked for.
bool is_outdated(const state& s, const label_link& outbound);
/// Returns true if the carrier has refused the buyer's present address.
bool awaits_address(const state& s);

refusal handle(draft& d, const change_address& c);
/// Completes a decision: announces a refusal, and undoes the changes that the parcel has missed.
void follow_label_address(draft& d);

void apply_event(state& s, const address_changed& e);
void apply_event(state& s, const address_refused& e);
void apply_event(state& s, const address_change_missed& e);

}  // namespace resalehub::order
