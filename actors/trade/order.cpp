#include "actors/trade/order.hpp"

#include <algorithm>

#include "actors/catalog/listing.hpp"
#include "actors/entity/channels.hpp"
#include "actors/entity/decision_draft.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/money/earning.hpp"
#include "actors/money/payment.hpp"
#include "actors/trade/dispute.hpp"
#include "actors/trade/order_amounts.hpp"
#include "base/json.hpp"
#include "base/variant.hpp"

namespace resalehub::order {

std::string buyer_orders_index(const user_id& buyer) { return "orders/" + to_text(buyer); }

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<place>, role::saga, phase::paid},

    {phase::paid, action<accept>, role::seller, phase::accepted},
    {phase::paid, action<ship>, role::seller, phase::shipped},
    {phase::paid, action<hand_over>, role::seller, phase::received},
    {phase::paid, action<confirm_receipt>, role::buyer, phase::received},
    {phase::paid, action<cancel>, role::buyer, phase::cancelled},
    {phase::paid, action<cancel>, role::seller, phase::cancelled},
    {phase::paid, action<cancel>, role::staff, phase::cancelled},
    {phase::paid, action<expire>, role::system, phase::cancelled},
    {phase::paid, action<refund>, role::seller, phase::paid},
    {phase::paid, action<refund>, role::staff, phase::paid},
    {phase::paid, action<fully_refunded>, role::system, phase::refunded},

    {phase::accepted, action<ship>, role::seller, phase::shipped},
    {phase::accepted, action<hand_over>, role::seller, phase::received},
    {phase::accepted, action<confirm_receipt>, role::buyer, phase::received},
    {phase::accepted, action<cancel>, role::seller, phase::cancelled},
    {phase::accepted, action<cancel>, role::staff, phase::cancelled},
    {phase::accepted, action<expire>, role::system, phase::cancelled},
    // Replaces a cancellation if the seller owes a replacement for only some of the items.
    {phase::accepted, action<advanced>, role::system, phase::received},
    {phase::accepted, action<refund>, role::seller, phase::accepted},
    {phase::accepted, action<refund>, role::staff, phase::accepted},
    {phase::accepted, action<fully_refunded>, role::system, phase::refunded},

    {phase::shipped, action<mark_delivered>, role::seller, phase::delivered},
    {phase::shipped, action<mark_delivered>, role::staff, phase::delivered},
    {phase::shipped, action<confirm_receipt>, role::buyer, phase::received},
    {phase::shipped, action<open_dispute>, role::buyer, phase::disputed},
    {phase::shipped, action<open_dispute>, role::staff, phase::disputed},
    {phase::shipped, action<expire>, role::system, phase::received},
    {phase::shipped, action<refund>, role::seller, phase::shipped},
    {phase::shipped, action<refund>, role::staff, phase::shipped},
    {phase::shipped, action<fully_refunded>, role::system, phase::refunded},

    {phase::delivered, action<confirm_receipt>, role::buyer, phase::received},
    {phase::delivered, action<request_return>, role::buyer, phase::return_requested},
    {phase::delivered, action<open_dispute>, role::buyer, phase::disputed},
    {phase::delivered, action<open_dispute>, role::staff, phase::disputed},
    {phase::delivered, action<expire>, role::system, phase::received},
    {phase::delivered, action<refund>, role::seller, phase::delivered},
    {phase::delivered, action<refund>, role::staff, phase::delivered},
    {phase::delivered, action<fully_refunded>, role::system, phase::refunded},

    {phase::received, action<request_return>, role::buyer, phase::return_requested},
    {phase::received, action<expire>, role::system, phase::completed},
    {phase::received, action<refund>, role::seller, phase::received},
    {phase::received, action<refund>, role::staff, phase::received},
    {phase::received, action<fully_refunded>, role::system, phase::refunded},

    {phase::completed, action<expire>, role::system, phase::closed},
    {phase::completed, action<refund>, role::seller, phase::completed},
    {phase::completed, action<refund>, role::staff, phase::completed},
    {phase::completed, action<fully_refunded>, role::system, phase::refunded},

    {phase::closed, action<refund>, role::staff, phase::closed},

    {phase::return_requested, action<approve_return>, role::seller, phase::returning},
    {phase::return_requested, action<reject_return>, role::seller, phase::return_rejected},
    {phase::return_requested, action<cancel_return>, role::buyer, phase::received},
    {phase::return_requested, action<expire>, role::system, phase::returning},
    {phase::return_requested, action<fully_refunded>, role::system, phase::refunded},

    {phase::return_rejected, action<cancel_return>, role::buyer, phase::received},
    {phase::return_rejected, action<open_dispute>, role::buyer, phase::disputed},
    {phase::return_rejected, action<open_dispute>, role::staff, phase::disputed},
    {phase::return_rejected, action<expire>, role::system, phase::received},
    {phase::return_rejected, action<fully_refunded>, role::system, phase::refunded},

    {phase::returning, action<ship_return>, role::buyer, phase::return_shipped},
    {phase::returning, action<receive_return>, role::seller, phase::received},
    {phase::returning, action<cancel_return>, role::buyer, phase::received},
    {phase::returning, action<expire>, role::system, phase::received},
    {phase::returning, action<fully_refunded>, role::system, phase::refunded},

    {phase::return_shipped, action<receive_return>, role::seller, phase::received},
    {phase::return_shipped, action<open_dispute>, role::seller, phase::disputed},
    {phase::return_shipped, action<open_dispute>, role::staff, phase::disputed},
    {phase::return_shipped, action<expire>, role::system, phase::received},
    {phase::return_shipped, action<fully_refunded>, role::system, phase::refunded},

    {phase::disputed, action<end_dispute>, role::saga, phase::received},
    {phase::disputed, action<demand_refund>, role::saga, phase::received},
    {phase::disputed, action<demand_return>, role::saga, phase::returning},
    {phase::disputed, action<demand_replacement>, role::saga, phase::accepted},
});

std::optional<role> role_of(const state& s, const entity_id& caller) {
  if (s.phase == phase::absent) return std::nullopt;
  if (caller == s.details.buyer) return role::buyer;
  if (caller == s.details.seller) return role::seller;
  if ((sent_by::staff_or_operator | sent_by::entity<approval_id>).includes(caller))
    return role::staff;
  return std::nullopt;
}

std::optional<instant> first_time_of(const state& s, milestone type) {
  for (const auto& entry : s.history)
    if (entry.type == type) return entry.occurred_at;
  return std::nullopt;
}

bool awaits_seller(const state& s) { return s.phase == phase::paid || s.phase == phase::accepted; }
bool awaits_replacement(const state& s) { return awaits_seller(s) && !s.disputes.empty(); }
bool was_sent(const state& s) { return s.shipment || first_time_of(s, milestone::received); }
std::int64_t disputed_amount(const state& s) { return refundable(s) - s.undisputed_amount; }

/// Returns the actions of the table whose further conditions hold.
std::vector<std::string> allowed_actions(const state& s, role who) {
  auto names = table.allowed_actions(s.phase, who);
  if (s.details.delivery == shipping_method::pickup) std::erase(names, action<ship>);
  else if (awaits_seller(s)) std::erase(names, action<confirm_receipt>);
  if (s.pickup_code.empty() || s.wrong_codes.size() == pickup_tries_max)
    std::erase(names, action<hand_over>);
  if (s.latest_return) std::erase(names, action<request_return>);
  if (s.disputes.size() == disputes_max) std::erase(names, action<open_dispute>);
  if (s.reported.is_chargeback_open || refundable(s) == 0) std::erase(names, action<refund>);
  return names;
}

// -- deadlines ------------------------------------------------------------------------------------

/// Sets the deadline and the reminder of the phase that has begun at this time.
void start_deadline(state& s, instant at) {
  const auto& terms = s.details.terms;
  s.deadline = s.reminder = std::nullopt;
  switch (s.phase) {
    case phase::paid:
    case phase::accepted:
      s.deadline = at + terms.ship_ms;
      s.reminder = at + terms.ship_ms * 3 / 14;
      break;
    case phase::shipped:  // no delivery is reported, so the parcel gets time to arrive
    case phase::delivered:
      s.deadline = at + terms.receive_ms * (s.phase == phase::shipped ? 2 : 1);
      s.reminder = *s.deadline - terms.receive_ms / 7;
      break;
    case phase::received:
      // A return can end at its deadline, after the time for returns. The new deadline must differ
      // from that one, because only a changed deadline sets a timer.
      s.deadline = std::max(at + milliseconds{1},
                            first_time_of(s, milestone::received).value_or(at) + terms.return_ms);
      break;
    case phase::completed:
    case phase::return_requested:
    case phase::return_rejected: s.deadline = at + terms.return_ms / 2; break;
    case phase::returning: s.deadline = at + terms.ship_ms; break;
    case phase::return_shipped: s.deadline = at + terms.receive_ms; break;
    default: break;
  }
}

/// Returns what happens at the deadline of a phase that has one.
milestone milestone_at_deadline(phase now) {
  switch (now) {
    case phase::paid:
    case phase::accepted: return milestone::cancelled;
    case phase::received: return milestone::completed;
    case phase::completed: return milestone::closed;
    case phase::return_requested: return milestone::return_approved;
    case phase::return_rejected:
    case phase::returning: return milestone::return_cancelled;
    case phase::return_shipped: return milestone::returned;
    default: return milestone::received;
  }
}

// -- apply ----------------------------------------------------------------------------------------

void enter_phase(state& s, phase to, const history_entry& entry) {
  s.phase = to;
  s.history.push_back(entry);
  if (!awaits_seller(s)) s.pickup_code.clear();
  if (entry.type != milestone::accepted) start_deadline(s, entry.occurred_at);
}

void apply_event(state& s, const placed& e) {
  s.id = e.id;
  s.checkout = e.checkout;
  s.details = e.details;
  s.pickup_code = e.pickup_code;
  enter_phase(s, phase::paid,
              {.type = milestone::placed, .by = role::buyer, .occurred_at = e.details.placed_at});
}
void apply_event(state& s, const advanced& e) {
  s.last_action = e.action;
  enter_phase(s, e.to, e.entry);
}
void apply_event(state& s, const fully_refunded& e) {
  // The receipt of a return leads here at once, so it is the only action that can be a retry.
  if (s.last_action != action<receive_return>) s.last_action.clear();
  enter_phase(s, phase::refunded,
              {.type = milestone::refunded, .by = role::system, .occurred_at = e.at});
}
void apply_event(state& s, const reminded& e) {
  s.history.push_back(e.entry);
  s.reminder.reset();
}
void apply_event(state& s, const shipment_recorded& e) { s.shipment = e.shipment; }
void apply_event(state& s, const wrong_code_entered& e) { s.wrong_codes.insert(e.code); }
void apply_event(state& s, const pickup_code_renewed& e) {
  s.pickup_code = e.pickup_code;
  s.wrong_codes.clear();
}
void apply_event(state& s, const return_changed& e) { s.latest_return = e.latest; }
void apply_event(state& s, const dispute_linked& e) {
  s.disputes.push_back(e.dispute);
  const bool is_about_return =
      s.phase == phase::return_rejected || s.phase == phase::return_shipped;
  s.disputed_items = is_about_return ? s.latest_return->items : unrefunded_items(s);
  s.undisputed_amount = refundable(s) - refund_for_items(s, s.disputed_items);
}
void apply_event(state& s, const items_refunded& e) {
  for (const auto& [number, quantity] : e.items) s.refunded_items[number] += quantity;
  if (!awaits_replacement(s)) return;
  // Refunded items need no replacement, and a refund of other items does not pay for one.
  for (const auto& [number, quantity] : e.items) s.disputed_items[number] -= quantity;
  std::erase_if(s.disputed_items, [](const auto& one) { return one.second <= 0; });
  s.undisputed_amount =
      std::min(s.undisputed_amount, refundable(s) - refund_for_items(s, s.disputed_items));
}
void apply_event(state& s, const refund_requested& e) { s.history.push_back(e.entry); }
void apply_event(state& s, const payment_reported& e) { s.reported = e.report; }
void apply_event(state& s, const chargeback_opened&) { s.reported.is_chargeback_open = true; }

}  // namespace

RESALEHUB_APPLY_BY_EVENT()

// -- decide: the parts of a decision --------------------------------------------------------------

namespace {

using refusal = std::optional<problem>;

struct draft : decision_draft<state, event, apply> {
  role who;
  std::string_view action;

  history_entry entry(milestone type) const {
    return {.type = type, .by = who == role::saga ? role::system : who, .occurred_at = ctx.now};
  }
  /// Takes the row of the command. Returns no refusal, so that a handler can end with it.
  refusal advance(milestone type) {
    add(advanced{.action = std::string{action},
                 .to = table.next_phase(s.phase, action, who).value(),
                 .entry = entry(type)});
    return {};
  }
};

void refund_amount(draft& d, std::int64_t amount, const char* reason) {
  if (amount <= 0) return;
  const payment::request_refund request{.id = d.ctx.make_id<refund_id>(d.s.id.slot, d.s.version),
                                        .amount = {amount, d.s.details.total.currency},
                                        .reason = reason};
  auto entry = d.entry(milestone::refund_requested);
  entry.refund_id = request.id;
  entry.amount = request.amount;
  d.add(refund_requested{entry});
  d.made.effects.push_back(send_to<payment::command>(d.s.details.payment.value(), request));
}

void mark_refunded(draft& d, const quantities& items, bool restock) {
  if (items.empty()) return;
  d.add(items_refunded{.items = items, .restocked = restock});
  for (const auto& line : d.s.details.lines)
    if (restock && items.contains(line.number))
      d.made.effects.push_back(
          send_to<listing::command>(line.item.listing_id, listing::restock{items.at(line.number)}));
}

void refund_items(draft& d, const quantities& items, bool restock, const char* reason) {
  refund_amount(d, refund_for_items(d.s, items), reason);
  mark_refunded(d, items, restock);
}

void refund_disputed_items(draft& d) {
  refund_amount(d, disputed_amount(d.s), "dispute");
  mark_refunded(d, d.s.disputed_items, false);
}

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
  if (c.details.delivery == shipping_method::pickup) e.pickup_code = make_pickup_code(d.ctx);
  d.add(std::move(e));
  return {};
}

refusal handle(draft& d, const accept&) { return d.advance(milestone::accepted); }
refusal handle(draft& d, const mark_delivered&) { return d.advance(milestone::delivered); }
refusal handle(draft& d, const confirm_receipt&) { return d.advance(milestone::received); }

refusal handle(draft& d, const ship& c) {
  d.add(shipment_recorded{c.body});
  return d.advance(milestone::shipped);
}

refusal handle(draft& d, const hand_over& c) {
  const auto& entered = c.body.code.value;
  if (entered == d.s.pickup_code) return d.advance(milestone::received);
  if (!d.s.wrong_codes.contains(entered)) d.add(wrong_code_entered{entered});
  return {};
}

refusal handle(draft& d, const cancel&) {
  if (awaits_replacement(d.s) && d.s.disputed_items != unrefunded_items(d.s)) {
    d.add(advanced{.action = std::string{d.action},
                   .to = table.next_phase(d.s.phase, action<advanced>, role::system).value(),
                   .entry = d.entry(milestone::dispute_ended)});
    refund_disputed_items(d);
    return {};
  }
  d.advance(milestone::cancelled);
  refund_items(d, unrefunded_items(d.s), !was_sent(d.s), "cancelled");
  return {};
}

// -- decide: returns and refunds ------------------------------------------------------------------

refusal handle(draft& d, const request_return& c) {
  TRY(items, choose_items(d.s, c.body.lines));
  d.add(return_changed{{.items = std::move(items), .reason = c.body.reason.value}});
  return d.advance(milestone::return_requested);
}

refusal handle(draft& d, const approve_return&) { return d.advance(milestone::return_approved); }
refusal handle(draft& d, const cancel_return&) { return d.advance(milestone::return_cancelled); }

refusal handle(draft& d, const reject_return& c) {
  return_changed e{*d.s.latest_return};
  e.latest.rejection = c.body.reason.value;
  d.add(std::move(e));
  return d.advance(milestone::return_rejected);
}

refusal handle(draft& d, const ship_return& c) {
  return_changed e{*d.s.latest_return};
  e.latest.shipment = c.body;
  d.add(std::move(e));
  return d.advance(milestone::return_shipped);
}

refusal handle(draft& d, const receive_return& c) {
  d.advance(milestone::returned);
  refund_items(d, d.s.latest_return->items, c.body.restock, "returned");
  return {};
}

refusal handle(draft& d, const refund& c) {
  const money left{refundable(d.s), d.s.details.total.currency};
  if (c.body.amount && c.body.lines)
    return invalid_field("/amount", code::validation_failed, "send either an amount or lines");
  TRY(items, choose_items(d.s, c.body.lines));
  const auto wanted =
      c.body.amount ? c.body.amount->value : money{refund_for_items(d.s, items), left.currency};
  if (wanted.currency != left.currency)
    return problem{code::currency_mismatch, "the order was paid in another currency"};
  if (wanted.amount > left.amount)
    return problem{code::refund_exceeds_captured, "less than this is left to refund"}.with(
        "refundable", left);
  if (wanted.amount == 0)
    return invalid_field("/amount", code::out_of_range, "a refund must be more than zero");
  const auto so_far =
      std::count_if(d.s.history.begin(), d.s.history.end(),
                    [](const history_entry& one) { return one.refund_id.has_value(); });
  if (so_far >= refunds_max && wanted != left)
    return problem{code::limit_exceeded, "this order cannot have more partial refunds"}.with(
        "max", refunds_max);

  const auto* reason = d.who == role::seller ? "by_seller" : "by_operator";
  refund_amount(d, wanted.amount, reason);
  if (c.body.lines || wanted == left)
    mark_refunded(d, items, c.body.restock.value_or(!was_sent(d.s)));
  const payment::refund_view created{.id = *d.s.history.back().refund_id,
                                     .payment_id = *d.s.details.payment,
                                     .order_id = d.s.id,
                                     .status = payment::refund_phase::requested,
                                     .amount = wanted,
                                     .reason = reason,
                                     .created_at = d.ctx.now};
  d.made.reply = {.content = reply_value{created}, .created = true};
  return {};
}

// -- decide: disputes and chargebacks -------------------------------------------------------------

dispute::report_order report_for_dispute(const state& s) {
  return {.version = s.reported.version,
          .is_chargeback_open = s.reported.is_chargeback_open,
          .is_repaid = is_fully_refunded(s)};
}

refusal handle(draft& d, const open_dispute& c) {
  const auto& sold = d.s.details;
  if (d.who == role::buyer && d.s.phase == phase::shipped &&
      c.claim.reason == dispute::reason::not_received) {
    const auto latest_parcel =
        std::find_if(d.s.history.rbegin(), d.s.history.rend(),
                     [](const history_entry& one) { return one.type == milestone::shipped; });
    const auto late_at = latest_parcel->occurred_at + sold.terms.receive_ms / 2;
    if (d.ctx.now < late_at)
      return invalid_field("/reason", code::out_of_range, "the parcel is not late yet")
          .with("late_at", to_rfc3339(late_at));
  }
  d.add(dispute_linked{d.ctx.make_id<dispute_id>(d.s.id.slot)});
  const dispute::open opening{.details = {.id = d.s.disputes.back(),
                                          .order_id = d.s.id,
                                          .buyer = {.id = sold.buyer},
                                          .seller = {.id = sold.seller},
                                          .title = sold.lines.front().item.title,
                                          .amount = {disputed_amount(d.s), sold.total.currency},
                                          .claim = c.claim,
                                          .opened_by = d.who,
                                          .opened_at = d.ctx.now},
                              .terms = c.terms,
                              .report = report_for_dispute(d.s),
                              .conversation = c.conversation};
  d.made.effects.push_back(send_to<dispute::command>(opening.details.id, opening));
  d.made.reply = {.content = reply_value{dispute::first_view(opening, d.ctx.caller)},
                  .created = true};
  return d.advance(milestone::disputed);
}

refusal handle(draft& d, const end_dispute& c) {
  d.advance(milestone::dispute_ended);
  if (c.reduced_price) refund_amount(d, disputed_amount(d.s) - *c.reduced_price, "dispute");
  return {};
}
refusal handle(draft& d, const demand_refund&) {
  refund_disputed_items(d);
  return d.advance(milestone::dispute_ended);
}
refusal handle(draft& d, const demand_return&) {
  d.add(return_changed{{.items = d.s.disputed_items}});
  return d.advance(milestone::return_approved);
}
refusal handle(draft& d, const demand_replacement&) {
  if (d.s.details.delivery == shipping_method::pickup)
    d.add(pickup_code_renewed{make_pickup_code(d.ctx)});
  return d.advance(milestone::dispute_ended);
}

refusal handle(draft& d, const report_payment& c) {
  if (c.version <= d.s.reported.version) return {};
  if (c.is_chargeback_open && !d.s.reported.is_chargeback_open) d.add(chargeback_opened{});
  d.add(payment_reported{c});
  if (d.s.phase == phase::disputed)
    d.made.effects.push_back(
        send_to<dispute::command>(d.s.disputes.back(), report_for_dispute(d.s)));
  // A cancelled or refunded order must return its whole total. The payment may have lowered the
  // refund because of an amount that it has since moved to another order (docs/market/payments.md).
  if (sale_of(d.s).is_undone) refund_amount(d, refundable(d.s), "remainder");
  return {};
}

// -- decide: timers -------------------------------------------------------------------------------

refusal handle(draft& d, const remind& c) {
  if (c.due != d.s.reminder) return {};
  d.add(reminded{
      d.entry(awaits_seller(d.s) ? milestone::ship_reminded : milestone::receipt_reminded)});
  return {};
}

refusal handle(draft& d, const expire& c) {
  if (c.due != d.s.deadline) return {};
  const auto next = milestone_at_deadline(d.s.phase);
  if (next == milestone::cancelled) return handle(d, cancel{});
  if (next == milestone::returned) return handle(d, receive_return{{.restock = false}});
  return d.advance(next);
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
  if (is_one_of<place, report_payment>(c) || is_dispute_outcome(c)) return role::saga;
  return role_of(s, ctx.caller);
}

/// Returns true if the command repeats the one that has led to the current phase.
bool is_retry(const state& s, const command& c) {
  // `open_dispute` has an idempotency key, so its retries do not reach the rules.
  if (s.last_action != action_of(c) || is_one_of<open_dispute>(c)) return false;
  if (const auto* one = std::get_if<ship>(&c)) return one->body == s.shipment;
  if (const auto* one = std::get_if<ship_return>(&c)) return one->body == s.latest_return->shipment;
  if (const auto* one = std::get_if<request_return>(&c)) {
    const auto items = choose_items(s, one->body.lines);
    return items && *items == s.latest_return->items;
  }
  return true;
}

earning::order_stage stage_of(const state& s) {
  using enum earning::order_stage;
  if (s.reported.is_chargeback_open || pending_refunds(s) > 0) return contested;
  if (awaits_seller(s) || s.phase == phase::shipped || s.phase == phase::delivered) return open;
  const bool is_kept =
      s.phase == phase::received || s.phase == phase::completed || s.phase == phase::closed;
  return is_kept ? received : contested;
}

/// Both sides share the channel of the order, so its messages have no `allowed_actions`.
struct status_notice {
  resalehub::order_id order_id;
  phase status;
};
RESALEHUB_DESCRIBE(status_notice, order_id, status)

push update_for(const state& s, const user_id& side, role who) {
  return {.channel = user_channel(side),
          .type = "order.updated",
          .body = to_json(order_updated{.order_id = s.id,
                                        .status = s.phase,
                                        .allowed_actions = allowed_actions(s, who)})};
}

void add_effects_of_change(const state& before, const state& s, const context& ctx,
                           std::vector<effect>& effects) {
  // One timer serves first the reminder and then the deadline.
  if (s.reminder != before.reminder || s.deadline != before.deadline) {
    if (s.reminder)
      effects.push_back(set_timer_at<command>("next", *s.reminder, remind{*s.reminder}));
    else if (s.deadline)
      effects.push_back(set_timer_at<command>("next", *s.deadline, expire{*s.deadline}));
    else effects.push_back(cancel_timer{"next"});
  }
  const auto old_sale = sale_of(before);
  const auto sale = sale_of(s);
  ledger::post_sale(effects, ctx, old_sale, sale);
  if (sale != old_sale || stage_of(s) != stage_of(before))
    effects.push_back(earning::report_from_order(ctx, sale, stage_of(s), s.details.placed_at,
                                                 s.details.terms.hold_ms));
  effects.push_back(update_for(s, s.details.buyer, role::buyer));
  effects.push_back(update_for(s, s.details.seller, role::seller));
  effects.push_back(push{.channel = "order:" + to_text(s.id),
                         .sequence = s.version,
                         .type = "order.updated",
                         .body = to_json(status_notice{.order_id = s.id, .status = s.phase})});
}

}  // namespace

RESALEHUB_SENDERS(sent<accept, ship, hand_over, confirm_receipt, request_return, approve_return,
                       reject_return, cancel_return, ship_return, receive_return>{sent_by::person},
                  sent<mark_delivered, cancel, refund>{sent_by::person | sent_by::operator_ |
                                                       sent_by::entity<approval_id>},
                  sent<open_dispute>{sent_by::person | sent_by::operator_},
                  sent<place>{sent_by::entity<checkout_id>},
                  sent<report_payment>{sent_by::entity<payment_id>},
                  sent<end_dispute, demand_refund, demand_return, demand_replacement>{
                      sent_by::entity<dispute_id>},
                  sent<remind, expire>{sent_by::self})

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  const auto who = sender_role(s, c, ctx);
  if (!who) return entity_not_found();
  draft d{{.s = s, .ctx = ctx}, *who, action_of(c)};
  if (d.who == role::saga || d.who == role::system) {
    d.made.reply = empty_reply();
    if (is_dispute_outcome(c) && (s.phase != phase::disputed || ctx.caller != s.disputes.back()))
      return std::move(d.made);
  } else if (auto why = table.check_allowed(s.phase, d.action, d.who, allowed_actions(s, d.who))) {
    if (why->code == code::not_found) return *std::move(why);
    if (is_retry(s, c)) return decision<event>{};
    if (is_one_of<refund>(c) && (s.phase == phase::disputed || s.reported.is_chargeback_open))
      return problem{code::order_in_dispute, "no refund is possible until the case is decided"};
    return *std::move(why);
  }
  if (auto why = visit_one([&](const auto& one) { return handle(d, one); }, c))
    return *std::move(why);
  if (d.made.events.empty()) return std::move(d.made);
  if (is_fully_refunded(d.s) && table.next(d.s.phase, fully_refunded{}, role::system)) {
    mark_refunded(d, unrefunded_items(d.s), !was_sent(d.s));
    d.add(fully_refunded{ctx.now});
  }
  add_effects_of_change(s, d.s, ctx, d.made.effects);
  return std::move(d.made);
}

// -- ask, show, index -----------------------------------------------------------------------------

namespace {

std::vector<sold_line> lines_of(const state& s) {
  std::vector<sold_line> lines;
  for (const auto& line : s.details.lines) {
    auto priced = make_line_view(line);
    lines.push_back({.id = std::move(priced.id),
                     .item = std::move(priced.item),
                     .seller = {.id = s.details.seller},
                     .line_total = priced.line_total,
                     .buyer_unit_price = priced.buyer_unit_price,
                     .buyer_line_total = priced.buyer_line_total,
                     .paid = {paid_for_line(s.details, line), s.details.total.currency},
                     .refunded_quantity = quantity_of(s.refunded_items, line.number),
                     .return_quantity =
                         s.latest_return ? quantity_of(s.latest_return->items, line.number) : 0});
  }
  return lines;
}

state amounts_of(const state& s) {
  state amounts{};
  amounts.details = s.details;
  amounts.details.address.reset();
  for (auto& line : amounts.details.lines) line.item.title.clear();
  amounts.phase = s.phase;
  amounts.refunded_items = s.refunded_items;
  amounts.reported = s.reported;
  return amounts;
}

}  // namespace

view view_of(const state& s, const entity_id& viewer) {
  const auto who = role_of(s, viewer).value_or(role::anyone);
  const auto& sold = s.details;
  view out{.id = s.id,
           .order_group_id = sold.group,
           .checkout_id = s.checkout,
           .payment_id = sold.payment,
           .buyer_id = sold.buyer,
           .buyer = {.id = sold.buyer},
           .seller_id = sold.seller,
           .seller = {.id = sold.seller},
           .status = s.phase,
           .payment_status = payment_status_of(s),
           .lines = lines_of(s),
           .totals = totals_of(s),
           .fulfilment = {.method = sold.delivery, .address = sold.address, .shipment = s.shipment},
           .placed_at = sold.placed_at,
           .version = s.version,
           .allowed_actions = allowed_actions(s, who)};
  if (who != role::buyer) {
    const auto shares = ledger::shares_of(sale_of(s));
    out.commission = money{shares.commission, sold.total.currency};
    out.earning = money{shares.earning, sold.total.currency};
  }
  if (!s.pickup_code.empty()) {
    if (who == role::buyer) out.fulfilment.pickup_code = s.pickup_code;
    out.fulfilment.pickup_tries_left = pickup_tries_max - s.wrong_codes.size();
  }
  if (const auto& latest = s.latest_return)
    out.return_ = return_view{.reason = latest->reason,
                              .rejection = latest->rejection,
                              .shipment = latest->shipment};
  if (!s.disputes.empty()) out.dispute_id = s.disputes.back();
  if (s.deadline) out.timers = {{.type = milestone_at_deadline(s.phase), .due_at = *s.deadline}};
  return out;
}

result<reply_value> ask(const state& s, const query& q, const context& ctx) {
  const auto who = role_of(s, ctx.caller);
  if (!who) return entity_not_found();
  if (std::holds_alternative<read_amounts>(q)) {
    if (who != role::staff) return entity_not_found();
    return reply_value{amounts_of(s)};
  }
  if (std::holds_alternative<read_history>(q)) return reply_value{s.history};
  return reply_value{view_of(s, ctx.caller)};
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  if (s.phase == phase::absent) return;
  rows.push_back({.index = buyer_orders_index(s.details.buyer),
                  .key = row_key::newest_first(s.details.placed_at, s.id),
                  .value = {}});
}

// -- public events --------------------------------------------------------------------------------

constexpr std::string_view example_values =
    R"({"title":"City bicycle","by":"seller","carrier":"DHL","tracking_number":"00340434"})";
constexpr auto placed_types =
    make_event_types<placed_data>({{"order.placed", "A buyer placed an order."}}, example_values);
constexpr auto types = make_event_types<event_data>(
    {
        {"order.paid", "An order is paid. This follows order.placed at once."},
        {"order.accepted", "The seller accepted an order."},
        {"order.ship_reminded", "The seller has not shipped or handed over an order yet."},
        {"order.delivered", "An order was delivered."},
        {"order.receipt_reminded", "An order will soon count as received."},
        {"order.received", "The buyer has received an order."},
        {"order.completed", "The time for a return has ended."},
        {"order.closed", "An order is closed."},
        {"order.cancelled", "An order was cancelled."},
        {"order.refund_requested", "The buyer is to get money back."},
        {"order.refunded", "An order has ended with a full refund."},
        {"order.disputed", "An order waits for the outcome of a dispute."},
        {"order.dispute_ended", "The dispute about an order has ended."},
        {"order.chargeback_opened", "The buyer's bank disputes the payment of an order."},
        {"order.return_requested", "The buyer asked to return items."},
        {"order.return_rejected", "The seller rejected a return."},
        {"order.return_approved", "The buyer may send items back."},
        {"order.return_cancelled", "The buyer keeps the items of a return."},
        {"order.returned", "The seller has the returned items."},
    },
    example_values);
constexpr auto shipment_types = make_event_types<shipment_data>(
    {
        {"order.shipped", "The seller shipped an order."},
        {"order.return_shipped", "The buyer sent items back."},
    },
    example_values);

void add_feed_events(const state& s, const event& e, feed_writer& feed) {
  if (!is_one_of<placed, advanced, fully_refunded, reminded, refund_requested, chargeback_opened>(
          e))
    return;
  const auto& entry = s.history.back();
  const auto name = "order." + std::string{name_of(entry.type)};
  const std::vector accounts{s.details.buyer, s.details.seller};
  event_data data{.buyer_id = s.details.buyer,
                  .seller_id = s.details.seller,
                  .title = s.details.lines.front().item.title,
                  .amount = entry.amount.value_or(s.details.total),
                  .by = entry.by,
                  .deadline_at = s.deadline};
  if (is_one_of<chargeback_opened>(e)) {  // it has no entry in the history
    data.amount = s.details.total;
    data.by = role::buyer;
    return feed.add(types["order.chargeback_opened"], data, accounts);
  }
  if (entry.type == milestone::shipped || entry.type == milestone::return_shipped) {
    const auto& sent = entry.type == milestone::shipped ? *s.shipment : *s.latest_return->shipment;
    feed.add(event_name<shipment_data>{name},
             {.order = data,
              .carrier = sent.carrier.value,
              .tracking_number = sent.tracking_number.value_or("").value},
             accounts);
  } else if (entry.type == milestone::placed) {
    const money earning{ledger::shares_of(sale_of(s)).earning, s.details.total.currency};
    feed.add(placed_types["order.placed"], {.order = data, .seller_gets = earning}, accounts);
    feed.add(types["order.paid"], data, accounts);
  } else {
    feed.add(event_name<event_data>{name}, data, accounts);
  }
}

// -- kind -----------------------------------------------------------------------------------------

/// The seller writes texts only in a return or a dispute, so a purchase needs no row for the
/// seller.
std::vector<user_id> data_owners(const state& s) {
  if (!s.latest_return && s.disputes.empty()) return {s.details.buyer};
  return {s.details.buyer, s.details.seller};
}
user_id data_owner(const state& s, by_seller) { return s.details.seller; }
bool has_open_money(const state& s) {
  return s.phase != phase::completed && s.phase != phase::closed && s.phase != phase::cancelled &&
         s.phase != phase::refunded;
}

RESALEHUB_ENTITY_KIND("order", .transitions = table.describe(),
                      .event_types = describe_events(placed_types, types, shipment_types),
                      .hidden = {"pickup_code"}, .personal_data = personal_data_use::exported_view,
                      .timers_move_money = true,
                      .indexes = {{"orders", row_slot::id_ends_key},
                                  {"ledger", row_slot::id_text_starts_key}})

}  // namespace resalehub::order
