#include "actors/trade/order/order.hpp"

#include <algorithm>

#include "actors/accounts/picture_use.hpp"
#include "actors/accounts/user/user.hpp"
#include "actors/community/room.hpp"
#include "actors/entity/channels.hpp"
#include "actors/entity/outage_rules.hpp"
#include "actors/entity/push_types.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/staff_list.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/money/earning.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/order/cancellation.hpp"
#include "actors/trade/order/order_address.hpp"
#include "actors/trade/order/order_adoption.hpp"
#include "actors/trade/order/order_amounts.hpp"
#include "actors/trade/order/order_credit.hpp"
#include "actors/trade/order/order_draft.hpp"
#include "actors/trade/order/order_events.hpp"
#include "actors/trade/order/order_labels.hpp"
#include "actors/trade/order/order_lists.hpp"
#include "actors/trade/order/order_restore.hpp"
#include "actors/trade/order/order_shares.hpp"
#include "actors/trade/order/order_view.hpp"
#include "actors/trade/order/sending_stop.hpp"
#include "actors/trade/order/vat_record.hpp"
#include "actors/trade/order/withdrawal.hpp"
#include "base/encoding/json.hpp"
#include "base/variant.hpp"

namespace resalehub::order {

namespace {

using order::handle;  // the overloads below would hide those of the other files

// -- decide: delivery -----------------------------------------------------------------------------

std::string make_pickup_code(const context& ctx) {
  return std::to_string(100'000 + ctx.random_bits % 900'000);
}

refusal handle(draft& d, const place& c) {
  const checkout_id checkout{d.ctx.caller};
  if (d.s.phase != phase::absent) {
    if (d.s.checkout == checkout) return {};
    return problem{code::already_exists, "this order belongs to another checkout"};
  }
  placed e{.id = order_id{d.ctx.self}, .checkout = checkout, .details = c.details};
  if (vat_record::is_duty_on(d.ctx)) e.details.terms.has_vat_record = true;
  if (c.details.delivery == shipping_method::pickup) e.pickup_code = make_pickup_code(d.ctx);
  d.add(std::move(e));
  return {};
}

refusal handle(draft& d, const accept&) { return d.advance(milestone::accepted); }
refusal handle(draft& d, const mark_delivered&) { return d.advance(milestone::delivered); }
refusal handle(draft& d, const confirm_receipt&) { return d.advance(milestone::received); }
refusal handle(draft& d, const waive_return&) { return d.advance(milestone::completed); }

refusal handle(draft& d, const ship& c) {
  d.add(shipment_recorded{c.body});
  return d.advance(milestone::shipped);
}

refusal handle(draft& d, const correct_tracking& c) {
  if (c.body == d.s.shipment) return {};
  if (d.s.tracking_corrections.value_or(0) >= tracking_corrections_max)
    return problem{code::limit_exceeded, "the tracking number was corrected too often"};
  d.add(tracking_corrected{c.body});
  return {};
}

refusal handle(draft& d, const hand_over& c) {
  const auto& entered = c.body.code.value;
  if (entered == d.s.pickup_code) return d.advance(milestone::received);
  if (!d.s.wrong_codes.contains(entered)) d.add(wrong_code_entered{entered});
  return {};
}

void refund_undelivered_items(draft& d) {
  refund_items(d, unrefunded_items(d.s), refundable(d.s), false, refund_cause::cancelled);
}

refusal handle(draft& d, const report_shipment& c) {
  if (follow_shipment(d, c)) refund_undelivered_items(d);
  return {};
}

/// Opens the order's conversation unless it exists. Every room of a person who is restricted for
/// fraud, also a new one, warns its other member.
void warn_partner(draft& d) {
  const auto& sold = d.s.details;
  const room::link_deal link{.listing = sold.lines.front().item.listing_id,
                             .buyer = sold.buyer,
                             .seller = sold.seller,
                             .order = d.s.id};
  d.add_effect(send_to(room::derive_id(link.buyer, link.listing, d.ctx.parts), link));
}

/// Does what the person could have done. All other steps that they owe end at their deadlines.
refusal handle(draft& d, const end_trade& c) {
  const auto gone = role_of(d.s, departure::person_of(d.ctx.caller));
  if (!gone) return entity_not_found();
  if (c.warns_partner && open_since(d.s)) warn_partner(d);
  if (c.keeps_order) return {};
  if (d.s.phase == phase::paid || (d.s.phase == phase::accepted && gone == role::seller))
    return handle(d, cancel{});
  if (gone == role::buyer && is_return_unsent(d.s)) return d.advance(milestone::return_cancelled);
  return {};
}

// -- decide: disputes -----------------------------------------------------------------------------

refusal handle(draft& d, const open_dispute& c) {
  const auto& sold = d.s.details;
  const auto late = late_at(d.s);
  if (d.who == role::buyer && c.claim.reason == dispute::reason::not_received && late &&
      d.ctx.now < *late)
    return invalid_field("/reason", code::out_of_range, "the parcel is not late yet")
        .with("late_at", to_rfc3339(*late));
  // Every review gets its whole time, which must therefore not exceed the limit of the dispute.
  auto terms = c.terms;
  terms.review_ms = std::min(terms.review_ms, terms.limit_ms);
  TRY_VOID(link_dispute(d, c));
  dispute::open opening{.details = {.id = d.s.disputes.back(),
                                    .order_id = d.s.id,
                                    .buyer = {.id = sold.buyer},
                                    .seller = {.id = sold.seller},
                                    .title = title_of(d.s, as_line_quantities(d.s.disputed_items)),
                                    .amount = {disputed_amount(d.s), sold.total.currency},
                                    .claim = c.claim,
                                    .opened_by = d.who,
                                    .opened_at = d.ctx.now,
                                    .lines = d.named_lines(d.s.disputed_items)},
                        .terms = terms,
                        .report = report_for_dispute(d.s),
                        .conversation = c.conversation,
                        .photos = c.photos};
  add_return_to_evidence(d.s, opening);
  offer_return_address(d, c.saved_address);
  d.made.effects.push_back(send_to(opening.details.id, opening));
  d.made.reply = {.content = reply_value{dispute::first_view(opening, d.ctx.caller)},
                  .created = true};
  return d.advance(milestone::disputed);
}

refusal handle(draft& d, const end_dispute& c) {
  if (c.is_awarded) award_refunds(d);
  d.advance(milestone::dispute_ended);
  if (c.reduced_price)
    refund_amount(d, disputed_amount(d.s) - *c.reduced_price, refund_cause::dispute);
  return {};
}
refusal handle(draft& d, const demand_refund& c) {
  if (c.is_awarded) award_refunds(d);
  refund_disputed_items(d);
  return d.advance(milestone::dispute_ended);
}
refusal handle(draft& d, const demand_return& c) {
  if (c.is_awarded) award_refunds(d);
  return_changed e{{.items = d.s.disputed_items}};
  if (d.s.latest_return) e.latest.kind = d.s.latest_return->kind;
  d.add(std::move(e));
  return start_return(d, postage_payer::seller);
}
refusal handle(draft& d, const demand_replacement&) {
  if (d.s.details.delivery == shipping_method::pickup)
    d.add(pickup_code_renewed{make_pickup_code(d.ctx)});
  return d.advance(milestone::dispute_ended);
}

// -- decide: timers -------------------------------------------------------------------------------

refusal handle(draft& d, const remind& c) {
  if (c.due != d.s.reminder || d.s.stopped_at || postpone_receipt(d)) return {};
  d.add(reminded{
      d.entry(awaits_seller(d.s) ? milestone::ship_reminded : milestone::receipt_reminded)});
  return {};
}

refusal handle(draft& d, const expire& c) {
  if (c.due != d.s.deadline || d.s.stopped_at || postpone_receipt(d)) return {};
  if (is_parcel_lost(d.s)) {
    end_undelivered(d);
    refund_undelivered_items(d);
    return {};
  }
  if (end_undelivered_return(d)) return {};
  const auto next = milestone_at_deadline(d.s.phase);
  if (next == milestone::cancelled) return handle(d, cancel{});
  if (next == milestone::return_approved) return start_return(d, payer_of_return(d.s));
  if (next == milestone::returned) return handle(d, receive_return{{.restock = false}});
  return d.advance(next);
}

// -- decide: steps that have waited for credit ----------------------------------------------------

refusal check_action(const draft& d) {
  auto why = table.check_allowed(d.s.phase, d.action, d.who, allowed_actions(d.s, d.who));
  if (const auto* reason = safeguard_against(d.s, d.who, d.action); why && reason != nullptr)
    why->detail = reason;
  return why;
}

/// The order may have changed while it waited, so the step is checked again.
template <class Command>
refusal take_waiting_step(draft& d, role who, const Command& c) {
  d.who = who;
  d.action = action<Command>;
  TRY_VOID(check_action(d));
  return handle(d, c);
}

refusal take_waiting_step(draft& d, const credit_request& granted) {
  if (granted.step == credit_step::label)
    return take_waiting_step(d, role::seller, request_label{{d.s.return_address.value().address}});
  if (granted.step == credit_step::return_label)
    return take_waiting_step(d, role::buyer, request_return_label{});
  auto why = take_waiting_step(d, role::buyer, cancel{.reason = granted.reason});
  if (why) give_back_cancellation(d, granted);
  return why;
}

/// The buyer does not learn whether the seller's credit or their own is used up.
problem credit_problem(credit_step step) {
  const auto* detail = "the market sells no label for this return: send the items in another way";
  if (step == credit_step::label)
    detail = "debts or cancelled labels have used up your credit: ship without a label";
  if (step == credit_step::cancel)
    detail = "the costs of your last 90 days have used up your credit: ask the seller to cancel";
  return problem{code::credit_exhausted, detail}.with("reason", std::string{name_of(step)});
}

refusal handle(draft& d, const receive_answer& c) {
  const auto asked = take_credit_answer(d, c);
  if (!asked || asked->step == credit_step::refund) return {};
  if (asked->step == credit_step::unaccepted_parcel) {
    if (assign_unaccepted_parcel(d, !c.refused)) refund_undelivered_items(d);
    return {};
  }
  const auto why = c.refused ? refusal{credit_problem(asked->step)} : take_waiting_step(d, *asked);
  const auto& by = asked->step == credit_step::label ? d.s.details.seller : d.s.details.buyer;
  for (const auto& request : asked->waiting) {
    auto& reply =
        d.made.deferred_replies.emplace_back(deferred_reply{.request = request, .by = by});
    if (why) reply.content = *why;
  }
  return {};
}

// -- decide: before and after every command -------------------------------------------------------

bool is_dispute_outcome(const command& c) {
  return is_one_of<end_dispute, demand_refund, demand_return, demand_replacement>(c);
}

/// Returns the role in which the caller sends this command, or nothing if the caller has none.
std::optional<role> sender_role(const state& s, const command& c, const context& ctx) {
  if (ctx.caller == ctx.self) return role::system;
  if (is_one_of<report_payment>(c) && s.details.payment != payment_id{ctx.caller})
    return std::nullopt;
  if (is_one_of<place, adopt, report_payment, end_trade, report_shipment, note_restore>(c) ||
      is_dispute_outcome(c))
    return role::saga;
  return role_of(s, ctx.caller);
}

/// Returns true if the command repeats the one that has led to the current phase.
bool is_retry(const state& s, const command& c) {
  if (is_cancellation_request_retry(s, c)) return true;
  if (is_one_of<request_label, cancel_label, replace_label, request_return_label>(c))
    return is_label_retry(s, c);
  if (const auto* one = std::get_if<correct_tracking>(&c))
    return s.tracking_corrections && one->body == s.shipment;
  if (const auto* one = std::get_if<change_address>(&c))
    return s.address_changes && has_destination(s, one->body);
  // `open_dispute` and `withdraw` have an idempotency key, so their retries do not reach the rules.
  if (s.last_action != action_of(c) || is_one_of<open_dispute, withdraw, set_return_address>(c))
    return false;
  if (const auto* one = std::get_if<ship>(&c)) return one->body == s.shipment;
  if (const auto* one = std::get_if<ship_return>(&c)) return one->body == s.latest_return->shipment;
  if (const auto* one = std::get_if<request_return>(&c)) {
    const auto items = choose_items(unrefunded_items(s), one->body.lines);
    return items && *items == s.latest_return->items && one->body.kind == s.latest_return->kind;
  }
  return true;
}

/// A chargeback names no order, so the payment must know which of its orders has a complaint.
void update_claim(draft& d) {
  const auto& s = d.s;
  if (!s.details.payment || (s.disputes.empty() && !s.latest_return)) return;
  payment::note_claim claim{.order_version = s.version + 1, .is_open = true};
  if (s.phase == phase::disputed || awaits_replacement(s)) {
    claim.amount = std::max<std::int64_t>(disputed_amount(s), 0);
  } else if (is_return_open(s)) {
    claim.amount = refund_for_items(s, s.latest_return->items);
  } else {
    claim.is_open = false;
    if (!s.disputes.empty() || count_of(s, milestone::return_rejected) > 0 ||
        count_of(s, milestone::return_incomplete) > 0 ||
        count_of(s, milestone::return_undelivered) > 0)
      claim.amount = s.details.total.amount;
  }
  if (s.claim && s.claim->amount == claim.amount && s.claim->is_open == claim.is_open) return;
  d.add(claim_changed{claim});
  d.made.effects.push_back(send_to(*s.details.payment, claim));
}

/// Completes a decision from data format 7 on.
void report_consequences(const state& before, draft& d) {
  for (auto& e : d.made.events)
    if (auto* requested = std::get_if<refund_requested>(&e))
      requested->earning = earning_after_refunds(d.s);
  update_claim(d);
  if (!d.s.details.discounts.empty() && has_ended_unsent(d.s) && !has_ended_unsent(before))
    d.made.effects.push_back(send_to(d.s.checkout, checkout::report_cancelled{}));
}

push update_for(const state& s, const user_id& side, role who) {
  return push_types::own_order_updated.to(
      user_channel(side),
      {.order_id = s.id, .status = s.phase, .allowed_actions = allowed_actions(s, who)});
}

/// Returns how long the earning waits if the buyer keeps the items now.
milliseconds earning_hold_of(const details& sold, instant now) {
  if (!sold.terms.recall_ms) return sold.terms.hold_ms;
  return std::max(sold.terms.hold_ms, sold.placed_at + *sold.terms.recall_ms - now);
}

void add_effects_of_change(const state& before, const state& s, const context& ctx,
                           std::vector<effect>& effects) {
  if (s.reminder != before.reminder || s.deadline != before.deadline ||
      s.stopped_at != before.stopped_at)
    effects.push_back(deadline_timer(s));
  const auto old_sale = sale_of(before);
  const auto sale = sale_of(s);
  ledger::post_sale(effects, ctx, old_sale, sale, s.details.buyer);
  vat_record::record_sale(before, s, effects);
  if (sale != old_sale || stage_of(s) != stage_of(before))
    effects.push_back(earning::report_from_order(ctx, sale, stage_of(s), s.details.placed_at,
                                                 earning_hold_of(s.details, ctx.now),
                                                 s.details.terms.first_sales));
  picture::report_uses<picture::count_private_use>(return_photos(before), return_photos(s),
                                                   effects);
  effects.push_back(update_for(s, s.details.buyer, role::buyer));
  effects.push_back(update_for(s, s.details.seller, role::seller));
  effects.push_back(push_types::order_updated.to("order:" + to_text(s.id),
                                                 {.order_id = s.id, .status = s.phase}, s.version));
}

}  // namespace

RESALEHUB_SENDERS(
    sent<accept, ship, hand_over, confirm_receipt, request_return, approve_return, reject_return,
         cancel_return, ship_return, receive_return, waive_return, set_return_address,
         request_label, cancel_label, request_return_label, withdraw, change_address, replace_label,
         request_cancellation, decline_cancellation, correct_tracking>{sent_by::person},
    sent<report_shipment>{sent_by::entity<shipment_id>},
    sent<mark_delivered, cancel, refund>{sent_by::person | sent_by::operator_ |
                                         sent_by::entity<approval_id>},
    sent<open_dispute>{sent_by::person | sent_by::operator_},
    sent<place>{sent_by::entity<checkout_id>}, sent<report_payment>{sent_by::entity<payment_id>},
    sent<end_dispute, demand_refund, demand_return, demand_replacement>{
        sent_by::entity<dispute_id>},
    sent<end_trade>{sent_by::entity<departure::departure_id>},
    sent<remind, expire, receive_answer, ask_for_credit_again>{sent_by::self},
    sent<note_restore>{sent_by::entity<reconciliation_id>}, sent<adopt>{sent_by::operator_})

/// A free order earns no trust, because two accounts of one person could complete it at no cost.
static void report_completion(const state& before, draft& d) {
  const auto& sold = d.s.details;
  if (before.phase == phase::completed || d.s.phase != phase::completed || sold.total.amount == 0)
    return;
  for (const auto& party : {sold.buyer, sold.seller})
    d.add_effect(send_to(party, note_completed_order{}));
}

static result<decision<event>> decide_command(const state& s, const command& c,
                                              const context& ctx) {
  const auto who = sender_role(s, c, ctx);
  if (!who) return entity_not_found();
  if (s.imported) return keep_imported_order(s, *who);
  draft d{{.s = s, .ctx = ctx}, *who, action_of(c)};
  if (release_waiting_refunds(d, c)) {
    update_credit(s, d);
    add_effects_of_change(s, d.s, ctx, d.made.effects);
    return std::move(d.made);
  }
  if (d.who == role::saga || d.who == role::system) {
    d.made.reply = empty_reply();
    if (is_dispute_outcome(c) && (s.phase != phase::disputed || ctx.caller != s.disputes.back()))
      return std::move(d.made);
  } else if (auto why = check_action(d)) {
    if (why->code == code::not_found) return *std::move(why);
    if (is_retry(s, c)) return decision<event>{};
    if (is_one_of<refund>(c) && (s.phase == phase::disputed || s.reported.is_chargeback_open))
      return problem{code::order_in_dispute, "no refund is possible until the case is decided"};
    return *std::move(why);
  }
  TRY_VOID(check_restore_is_noted(d));
  note_label_emails(d, c);
  TRY(waits_for_credit, ask_for_credit(d, c));
  if (waits_for_credit) return std::move(d.made);
  if (auto why = visit_one([&](const auto& one) { return handle(d, one); }, c))
    return *std::move(why);
  if (d.made.events.empty() || d.s.imported) return std::move(d.made);
  carry_out_withdrawals(d);
  if (is_fully_refunded(d.s) && table.next(d.s.phase, fully_refunded{}, role::system)) {
    mark_refunded(d, unrefunded_items(d.s), !was_sent(d.s));
    d.add(fully_refunded{ctx.now});
  }
  update_sending_stop(d, d.s.reported);
  assign_refunded_parts(s, d);
  update_labels(s, d);
  update_credit(s, d);
  report_consequences(s, d);
  report_completion(s, d);
  add_effects_of_change(s, d.s, ctx, d.made.effects);
  return std::move(d.made);
}

std::optional<instant> open_since(const state& s) {
  if (!s.deadline && s.phase != phase::disputed) return std::nullopt;
  return s.details.placed_at;
}

/// One timer serves first the reminder and then the deadline.
effect deadline_timer(const state& s) {
  if (s.stopped_at) return cancel_timer{"next"};
  if (s.reminder) return set_timer_at<command>("next", *s.reminder, remind{*s.reminder});
  if (s.deadline) return set_timer_at<command>("next", *s.deadline, expire{*s.deadline});
  return cancel_timer{"next"};
}

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  return outage_rules<state, event, apply>::decide(
      s, ctx, [&](const state& extended, const context& later) {
        return decide_command(extended, c, later);
      });
}

// -- kind -----------------------------------------------------------------------------------------

/// The seller writes texts only in a return or a dispute, so a purchase needs no row for the
/// seller. An imported sale has no earning, so the order itself is in the seller's export.
std::vector<user_id> data_owners(const state& s) {
  if (!s.latest_return && s.disputes.empty() && !s.return_address && !s.imported)
    return {s.details.buyer};
  return {s.details.buyer, s.details.seller};
}
user_id data_owner(const state& s, by_seller) { return s.details.seller; }
user_id data_owner(const state& s, const seller_address&) { return s.details.seller; }
user_id data_owner(const state& s, const label_body&) { return s.details.seller; }
user_id data_owner(const state& s, const replacement_body&) { return s.details.seller; }
user_id data_owner(const state& s, email_of_seller) { return s.details.seller; }
bool has_open_money(const state& s) {
  if (s.credit && !s.credit->unsent.empty()) return true;
  return !s.imported && s.phase != phase::completed && s.phase != phase::closed &&
         s.phase != phase::cancelled && s.phase != phase::refunded;
}

RESALEHUB_ENTITY_KIND("order", .transitions = table.describe(), .event_types = public_event_types(),
                      .hidden = {"pickup_code"}, .personal_data = personal_data_use::exported_view,
                      .at_trial_end = trial_fate::removed_unless_imported,
                      .timers_move_money = true,
                      .indexes = {staff_list::rule,
                                  due_index,
                                  sale_entries_rule,
                                  {"orders", row_slot::id_ends_key},
                                  {"vat_records", row_slot::id_ends_key},
                                  {"ledger", row_slot::id_text_starts_key}},
                      .reads_settings = true)

}  // namespace resalehub::order
