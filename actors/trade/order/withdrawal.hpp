#pragma once
/// The buyer's right to withdraw from the sale of a business (docs/rules/duties.md). An order
/// records a timely withdrawal in every phase, and nobody answers it. It is carried out as soon as
/// the phase allows: items that the seller still has are refunded, and those that the buyer has get
/// an approved return. It waits while a parcel is on its way, or another return or a dispute is
/// running. Pure functions for the files of the order.

#include "actors/trade/order/order_draft.hpp"

namespace resalehub::order {

/// Article 13(1) of Directive 2011/83/EU; § 357(1) BGB.
inline constexpr milliseconds withdrawal_refund_time = std::chrono::days{14};

bool is_sold_by_business(const state& s);
/// Returns the time after the receipt in which the buyer may ask for a return or withdraw.
milliseconds return_period(const state& s);
void restrict_by_seller_kind(const state& s, std::vector<std::string>& names);

refusal handle(draft& d, const withdraw& c);
/// Call it after each command that has changed the order.
void carry_out_withdrawals(draft& d);
/// Returns when a return that the seller does not confirm is refunded. Beyond its `refund_due_at`,
/// a business may wait only for the proof of sending. A carrier's scan is that proof. A tracking
/// number from the buyer may be invented, so the seller gets a short time to check it.
instant deadline_of_sent_return(const state& s, const history_entry& sent);

void apply_event(state& s, const withdrawn& e);
void apply_event(state& s, const withdrawals_taken_up&);

std::optional<withdrawal_view> withdrawal_view_of(const state& s);
withdrawal_data data_of_withdrawal(const state& s, const withdrawn& e, const event_data& order);

}  // namespace resalehub::order
