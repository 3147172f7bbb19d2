#pragma once
/// The transitions of an order, and the questions about its state that its rules and views share.
/// Pure functions for the files of the order.

#include "actors/money/earning.hpp"
#include "actors/trade/order/order.hpp"

namespace resalehub::order {

inline constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<place>, role::saga, phase::paid},

    {phase::paid, action<accept>, role::seller, phase::accepted},
    {phase::paid, action<ship>, role::seller, phase::shipped},
    {phase::paid, action<request_label>, role::seller, phase::accepted},
    {phase::paid, action<hand_over>, role::seller, phase::received},
    {phase::paid, action<confirm_receipt>, role::buyer, phase::received},
    {phase::paid, action<cancel>, role::buyer, phase::cancelled},
    {phase::paid, action<cancel>, role::seller, phase::cancelled},
    {phase::paid, action<cancel>, role::staff, phase::cancelled},
    {phase::paid, action<expire>, role::system, phase::cancelled},
    {phase::paid, action<end_trade>, role::saga, phase::cancelled},
    {phase::paid, action<refund>, role::seller, phase::paid},
    {phase::paid, action<refund>, role::staff, phase::paid},
    {phase::paid, action<fully_refunded>, role::system, phase::refunded},

    {phase::accepted, action<ship>, role::seller, phase::shipped},
    {phase::accepted, action<request_label>, role::seller, phase::accepted},
    {phase::accepted, action<cancel_label>, role::seller, phase::accepted},
    {phase::accepted, action<hand_over>, role::seller, phase::received},
    {phase::accepted, action<confirm_receipt>, role::buyer, phase::received},
    {phase::accepted, action<cancel>, role::seller, phase::cancelled},
    {phase::accepted, action<cancel>, role::staff, phase::cancelled},
    {phase::accepted, action<request_cancellation>, role::buyer, phase::accepted},
    {phase::accepted, action<decline_cancellation>, role::seller, phase::accepted},
    {phase::accepted, action<expire>, role::system, phase::cancelled},
    {phase::accepted, action<end_trade>, role::saga, phase::cancelled},
    // Replaces a cancellation if the seller owes a replacement for only some of the items.
    {phase::accepted, action<advanced>, role::system, phase::received},
    // The rows for `advanced` by `saga` follow a shipment's report of scans.
    {phase::accepted, action<advanced>, role::saga, phase::shipped},
    {phase::accepted, action<refund>, role::seller, phase::accepted},
    {phase::accepted, action<refund>, role::staff, phase::accepted},
    {phase::accepted, action<fully_refunded>, role::system, phase::refunded},

    {phase::shipped, action<correct_tracking>, role::seller, phase::shipped},
    {phase::shipped, action<mark_delivered>, role::seller, phase::delivered},
    {phase::shipped, action<mark_delivered>, role::staff, phase::delivered},
    {phase::shipped, action<confirm_receipt>, role::buyer, phase::received},
    {phase::shipped, action<open_dispute>, role::buyer, phase::disputed},
    {phase::shipped, action<open_dispute>, role::staff, phase::disputed},
    {phase::shipped, action<expire>, role::system, phase::received},
    {phase::shipped, action<advanced>, role::saga, phase::delivered},
    // The parcel has come back, or is lost at the deadline.
    {phase::shipped, action<advanced>, role::system, phase::cancelled},
    {phase::shipped, action<refund>, role::seller, phase::shipped},
    {phase::shipped, action<refund>, role::staff, phase::shipped},
    {phase::shipped, action<fully_refunded>, role::system, phase::refunded},

    {phase::delivered, action<confirm_receipt>, role::buyer, phase::received},
    {phase::delivered, action<request_return>, role::buyer, phase::return_requested},
    {phase::delivered, action<open_dispute>, role::buyer, phase::disputed},
    {phase::delivered, action<open_dispute>, role::staff, phase::disputed},
    {phase::delivered, action<expire>, role::system, phase::received},
    {phase::delivered, action<advanced>, role::saga, phase::cancelled},
    {phase::delivered, action<refund>, role::seller, phase::delivered},
    {phase::delivered, action<refund>, role::staff, phase::delivered},
    {phase::delivered, action<fully_refunded>, role::system, phase::refunded},

    {phase::received, action<request_return>, role::buyer, phase::return_requested},
    {phase::received, action<waive_return>, role::buyer, phase::completed},
    // Follows the receipt of a return of which some items are missing.
    {phase::received, action<advanced>, role::system, phase::return_rejected},
    {phase::received, action<expire>, role::system, phase::completed},
    {phase::received, action<refund>, role::seller, phase::received},
    {phase::received, action<refund>, role::staff, phase::received},
    {phase::received, action<fully_refunded>, role::system, phase::refunded},

    {phase::completed, action<expire>, role::system, phase::closed},
    {phase::completed, action<refund>, role::seller, phase::completed},
    {phase::completed, action<refund>, role::staff, phase::completed},
    {phase::completed, action<fully_refunded>, role::system, phase::refunded},

    {phase::closed, action<refund>, role::staff, phase::closed},

    {phase::refunded, action<sale_restored>, role::system, phase::closed},

    {phase::return_requested, action<approve_return>, role::seller, phase::returning},
    {phase::return_requested, action<reject_return>, role::seller, phase::return_rejected},
    {phase::return_requested, action<cancel_return>, role::buyer, phase::received},
    {phase::return_requested, action<end_trade>, role::saga, phase::received},
    {phase::return_requested, action<expire>, role::system, phase::returning},
    {phase::return_requested, action<fully_refunded>, role::system, phase::refunded},

    {phase::return_rejected, action<cancel_return>, role::buyer, phase::received},
    {phase::return_rejected, action<end_trade>, role::saga, phase::received},
    {phase::return_rejected, action<open_dispute>, role::buyer, phase::disputed},
    {phase::return_rejected, action<open_dispute>, role::staff, phase::disputed},
    {phase::return_rejected, action<expire>, role::system, phase::received},
    {phase::return_rejected, action<fully_refunded>, role::system, phase::refunded},

    {phase::returning, action<ship_return>, role::buyer, phase::return_shipped},
    {phase::returning, action<request_return_label>, role::buyer, phase::returning},
    {phase::returning, action<advanced>, role::saga, phase::return_shipped},
    {phase::returning, action<open_dispute>, role::buyer, phase::disputed},
    {phase::returning, action<receive_return>, role::seller, phase::received},
    {phase::returning, action<set_return_address>, role::seller, phase::returning},
    {phase::returning, action<cancel_return>, role::buyer, phase::received},
    {phase::returning, action<end_trade>, role::saga, phase::received},
    {phase::returning, action<expire>, role::system, phase::received},
    // The seller has not corrected a refused address by the deadline.
    {phase::returning, action<advanced>, role::system, phase::return_rejected},
    {phase::returning, action<fully_refunded>, role::system, phase::refunded},

    {phase::return_shipped, action<receive_return>, role::seller, phase::received},
    {phase::return_shipped, action<open_dispute>, role::seller, phase::disputed},
    {phase::return_shipped, action<open_dispute>, role::staff, phase::disputed},
    {phase::return_shipped, action<expire>, role::system, phase::received},
    // The parcel goes back to the buyer, or has not arrived by the deadline.
    {phase::return_shipped, action<advanced>, role::system, phase::return_rejected},
    {phase::return_shipped, action<fully_refunded>, role::system, phase::refunded},

    {phase::disputed, action<end_dispute>, role::saga, phase::received},
    {phase::disputed, action<demand_refund>, role::saga, phase::received},
    {phase::disputed, action<demand_return>, role::saga, phase::returning},
    {phase::disputed, action<demand_replacement>, role::saga, phase::accepted},

    {phase::paid, action<change_address>, role::buyer, phase::paid},
    {phase::accepted, action<change_address>, role::buyer, phase::accepted},
    {phase::accepted, action<replace_label>, role::seller, phase::accepted},

    // Only with the safeguards; see order_restore.hpp.
    {phase::paid, action<restore_noted>, role::system, phase::accepted},

    // See withdrawal.hpp.
    {phase::paid, action<withdraw>, role::buyer, phase::paid},
    {phase::accepted, action<withdraw>, role::buyer, phase::accepted},
    {phase::shipped, action<withdraw>, role::buyer, phase::shipped},
    {phase::delivered, action<withdraw>, role::buyer, phase::delivered},
    {phase::received, action<withdraw>, role::buyer, phase::received},
    {phase::return_requested, action<withdraw>, role::buyer, phase::return_requested},
    {phase::return_rejected, action<withdraw>, role::buyer, phase::return_rejected},
    {phase::returning, action<withdraw>, role::buyer, phase::returning},
    {phase::return_shipped, action<withdraw>, role::buyer, phase::return_shipped},
    {phase::disputed, action<withdraw>, role::buyer, phase::disputed},
    {phase::paid, action<withdrawal_carried_out>, role::system, phase::cancelled},
    {phase::accepted, action<withdrawal_carried_out>, role::system, phase::cancelled},
    {phase::delivered, action<withdrawal_carried_out>, role::system, phase::returning},
    {phase::received, action<withdrawal_carried_out>, role::system, phase::returning},
    {phase::return_requested, action<withdrawal_carried_out>, role::system, phase::returning},
});

std::optional<role> role_of(const state& s, const entity_id& caller);
std::optional<instant> first_time_of(const state& s, milestone type);
std::int64_t count_of(const state& s, milestone type);

bool awaits_seller(const state& s);
bool awaits_replacement(const state& s);
bool was_sent(const state& s);
bool is_return_unsent(const state& s);
bool is_return_open(const state& s);
bool has_ended_unsent(const state& s);
/// Returns true if the buyer may send items back, but does not know where to.
bool lacks_return_address(const state& s);
/// Returns true if the buyer can dispute an approved return. Getting its label accepts its terms.
bool may_dispute_return_terms(const state& s);
/// Returns the items of the return or the dispute that takes this step now; none for other steps.
quantities items_of_step(const state& s, milestone type);
std::int64_t disputed_amount(const state& s);
std::vector<picture_id> return_photos(const state& s);
/// Returns when a parcel that is on its way can be reported as not received.
std::optional<instant> late_at(const state& s);
earning::order_stage stage_of(const state& s);

/// Returns the actions of the table whose further conditions hold.
std::vector<std::string> allowed_actions(const state& s, role who);
/// Returns what happens at the deadline of a phase that has one.
milestone milestone_at_deadline(phase now);

}  // namespace resalehub::order
