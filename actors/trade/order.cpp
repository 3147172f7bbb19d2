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
#include "actors/trade/checkout.hpp"
#include "actors/trade/dispute.hpp"
#include "actors/trade/order_amounts.hpp"
#include "actors/trade/order_shares.hpp"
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
    {phase::paid, action<end_trade>, role::saga, phase::cancelled},
    {phase::paid, action<refund>, role::seller, phase::paid},
    {phase::paid, action<refund>, role::staff, phase::paid},
    {phase::paid, action<fully_refunded>, role::system, phase::refunded},

    {phase::accepted, action<ship>, role::seller, phase::shipped},
    {phase::accepted, action<hand_over>, role::seller, phase::received},
    {phase::accepted, action<confirm_receipt>, role::buyer, phase::received},
    {phase::accepted, action<cancel>, role::seller, phase::cancelled},
    {phase::accepted, action<cancel>, role::staff, phase::cancelled},
    {phase::accepted, action<expire>, role::system, phase::cancelled},
    {phase::accepted, action<end_trade>, role::saga, phase::cancelled},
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
    {phase::returning, action<receive_return>, role::seller, phase::received},
    {phase::returning, action<cancel_return>, role::buyer, phase::received},
    {phase::returning, action<end_trade>, role::saga, phase::received},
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

std::int64_t count_of(const state& s, milestone type) {
  return std::ranges::count(s.history, type, &history_entry::type);
}

bool awaits_seller(const state& s) { return s.phase == phase::paid || s.phase == phase::accepted; }
bool awaits_replacement(const state& s) { return awaits_seller(s) && !s.disputes.empty(); }
bool was_sent(const state& s) { return s.shipment || first_time_of(s, milestone::received); }
bool is_return_unsent(const state& s) {
  return s.phase == phase::return_requested || s.phase == phase::return_rejected ||
         s.phase == phase::returning;
}
bool has_ended_unsent(const state& s) {
  return (s.phase == phase::cancelled || s.phase == phase::refunded) && !was_sent(s);
}
std::int64_t disputed_amount(const state& s) { return refundable(s) - s.undisputed_amount; }

/// Returns the actions of the table whose further conditions hold.
std::vector<std::string> allowed_actions(const state& s, role who) {
  auto names = table.allowed_actions(s.phase, who);
  if (s.details.delivery == shipping_method::pickup) std::erase(names, action<ship>);
  else if (awaits_seller(s)) std::erase(names, action<confirm_receipt>);
  if (s.pickup_code.empty() || s.wrong_codes.size() == pickup_tries_max)
    std::erase(names, action<hand_over>);
  // A further return must not undo the outcome of a dispute.
  if (s.latest_return &&
      (!s.disputes.empty() || count_of(s, milestone::return_requested) == returns_max))
    std::erase(names, action<request_return>);
  if (s.disputes.size() == disputes_max) std::erase(names, action<open_dispute>);
  if (s.reported.is_chargeback_open || is_fully_refunded(s)) std::erase(names, action<refund>);
  return names;
}

// -- deadlines ------------------------------------------------------------------------------------

/// An order can be received without that milestone, through a return or a dispute. A further return
/// does not start the period again.
instant start_of_return_period(const state& s, instant now) {
  if (const auto received_at = first_time_of(s, milestone::received)) return *received_at;
  if (count_of(s, milestone::return_requested) < 2) return now;
  return std::min(first_time_of(s, milestone::return_cancelled).value_or(now),
                  first_time_of(s, milestone::returned).value_or(now));
}

/// Sets the deadline and the reminder of the phase that has begun with this entry.
void start_deadline(state& s, const history_entry& entry) {
  const auto& terms = s.details.terms;
  const auto at = entry.occurred_at;
  const auto previous = s.deadline.value_or(at);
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
      s.deadline = std::max(at + milliseconds{1}, start_of_return_period(s, at) + terms.return_ms);
      break;
    case phase::completed:  // `waive_return` does not shorten the time for reviews
      s.deadline = (entry.by == role::buyer ? std::max(at, previous) : at) + terms.return_ms / 2;
      break;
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
  if (entry.type != milestone::accepted) start_deadline(s, entry);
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
void apply_event(state& s, const inquiry_opened&) { s.reported.is_under_inquiry = true; }
void apply_event(state& s, const parts_counted&) { s.counts_parts = true; }
void apply_event(state& s, const shipping_refunded& e) { s.refunded_shipping += e.amount; }
void apply_event(state& s, const money_moved& e) { s.history.push_back(e.entry); }
void apply_event(state& s, const ended_by_chargeback& e) { s.charged_back_items = e.items; }
void apply_event(state& s, const sale_restored&) {
  for (const auto& [number, quantity] : s.charged_back_items.value_or(quantities{}))
    s.refunded_items[number] -= quantity;
  s.charged_back_items.reset();
  s.phase = phase::closed;
}
void apply_event(state& s, const claim_changed& e) { s.claim = e.claim; }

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

/// Must precede every event by which money or items go back.
void start_counting_parts(draft& d) {
  const bool is_untouched =
      d.s.refunded_items.empty() && returned_amount(d.s) == 0 && pending_refunds(d.s) == 0;
  if (!d.s.counts_parts && is_untouched && has_order_refunds(d.ctx.format)) d.add(parts_counted{});
}

history_entry refund_entry(const draft& d, std::int64_t amount, refund_cause cause) {
  auto entry = d.entry(milestone::refund_requested);
  entry.amount = money{amount, d.s.details.total.currency};
  if (has_order_refunds(d.ctx.format)) entry.cause = cause;
  return entry;
}

void refund_amount(draft& d, std::int64_t amount, refund_cause cause) {
  if (amount <= 0) return;
  start_counting_parts(d);
  auto entry = refund_entry(d, amount, cause);
  entry.refund_id = d.ctx.make_id<refund_id>(d.s.id.slot, d.s.version);
  d.add(refund_requested{.entry = entry});
  d.made.effects.push_back(send_to<payment::command>(
      d.s.details.payment.value(), payment::request_refund{.id = *entry.refund_id,
                                                           .amount = *entry.amount,
                                                           .reason = std::string{name_of(cause)}}));
}

void mark_refunded(draft& d, const quantities& items, bool restock) {
  if (items.empty()) return;
  start_counting_parts(d);
  d.add(items_refunded{.items = items, .restocked = restock});
  for (const auto& line : d.s.details.lines)
    if (restock && items.contains(line.number))
      d.made.effects.push_back(
          send_to<listing::command>(line.item.listing_id, listing::restock{items.at(line.number)}));
}

/// If the buyer gets nothing because the marketplace's coupon has paid for the items, the history
/// still gets an entry: the earning falls.
void refund_items(draft& d, const quantities& items, std::int64_t amount, bool restock,
                  refund_cause cause) {
  const auto earning_before = earning_after_refunds(d.s);
  refund_amount(d, amount, cause);
  mark_refunded(d, items, restock);
  if (amount <= 0 && d.s.counts_parts && earning_after_refunds(d.s) != earning_before)
    d.add(refund_requested{.entry = refund_entry(d, 0, cause)});
}

void refund_disputed_items(draft& d) {
  const auto items = d.s.disputed_items;
  refund_items(d, items, disputed_amount(d.s), false, refund_cause::dispute);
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

refusal handle(draft& d, const waive_return&) { return d.advance(milestone::completed); }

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
  refund_items(d, unrefunded_items(d.s), refundable(d.s), !was_sent(d.s), refund_cause::cancelled);
  return {};
}

/// Does what the person could have done. All other steps that they owe end at their deadlines.
refusal handle(draft& d, const end_trade&) {
  const auto gone = role_of(d.s, departure::person_of(d.ctx.caller));
  if (!gone) return entity_not_found();
  if (d.s.phase == phase::paid || (d.s.phase == phase::accepted && gone == role::seller))
    return handle(d, cancel{});
  if (gone == role::buyer && is_return_unsent(d.s)) return d.advance(milestone::return_cancelled);
  return {};
}

// -- decide: returns and refunds ------------------------------------------------------------------

refusal handle(draft& d, const request_return& c) {
  if (d.s.latest_return) TRY_VOID(require_format(d.ctx.format, 7));
  TRY(items, choose_items(unrefunded_items(d.s), c.body.lines));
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

/// Items that have not arrived stay in the return, which counts as rejected for them. So the buyer
/// can dispute the seller's count.
refusal handle(draft& d, const receive_return& c) {
  auto rest = *d.s.latest_return;
  TRY(arrived, choose_items(rest.items, c.body.lines));
  d.advance(milestone::returned);
  refund_items(d, arrived, refund_for_items(d.s, arrived), c.body.restock, refund_cause::returned);
  for (const auto& [number, quantity] : arrived) rest.items[number] -= quantity;
  std::erase_if(rest.items, [](const auto& one) { return one.second == 0; });
  if (rest.items.empty() || is_fully_refunded(d.s)) return {};
  d.add(return_changed{std::move(rest)});
  d.add(advanced{.action = std::string{d.action},
                 .to = table.next_phase(d.s.phase, action<advanced>, role::system).value(),
                 .entry = d.entry(milestone::return_incomplete)});
  return {};
}

struct refund_parts {
  quantities items = {};
  std::int64_t shipping = 0;
  std::int64_t amount = 0;  ///< for both, or a price reduction
};

result<refund_parts> parts_of(const state& s, const refund_body& body) {
  if (body.amount && (body.lines || body.shipping))
    return invalid_field("/amount", code::validation_failed,
                         "send either an amount, or lines and shipping");
  const auto& named = body.amount ? body.amount : body.shipping;
  if (named && named->value.currency != s.details.total.currency)
    return problem{code::currency_mismatch, "the order was paid in another currency"};
  if (named && named->value.amount == 0)
    return invalid_field(body.amount ? "/amount" : "/shipping", code::out_of_range,
                         "a refund must be more than zero");
  if (body.amount) return refund_parts{.amount = body.amount->value.amount};
  refund_parts parts;
  if (body.shipping) parts.amount = parts.shipping = body.shipping->value.amount;
  if (parts.shipping > refundable_shipping(s))
    return invalid_field("/shipping", code::out_of_range,
                         "less than this is left of the delivery fee");
  if (body.shipping && !body.lines) return parts;
  TRY(items, choose_items(unrefunded_items(s), body.lines));
  parts.amount = std::min(parts.amount + refund_for_items(s, items), refundable(s));
  parts.items = std::move(items);
  return parts;
}

refusal handle(draft& d, const refund& c) {
  TRY(parts, parts_of(d.s, c.body));
  const money left{refundable(d.s), d.s.details.total.currency};
  if (parts.amount > left.amount)
    return problem{code::refund_exceeds_captured, "less than this is left to refund"}.with(
        "refundable", left);
  if (parts.amount == 0) TRY_VOID(require_format(d.ctx.format, 7));
  const bool is_all =
      parts.items == unrefunded_items(d.s) || (left.amount > 0 && parts.amount == left.amount);
  if (count_of(d.s, milestone::refund_requested) >= refunds_max && !is_all)
    return problem{code::limit_exceeded, "this order cannot have more partial refunds"}.with(
        "max", refunds_max);

  const auto cause = d.who == role::seller ? refund_cause::by_seller : refund_cause::by_operator;
  const bool restock = c.body.restock.value_or(!was_sent(d.s));
  refund_items(d, parts.items, parts.amount, restock, cause);
  if (parts.shipping > 0 && d.s.counts_parts) d.add(shipping_refunded{parts.shipping});
  if (is_fully_refunded(d.s)) mark_refunded(d, unrefunded_items(d.s), restock);
  const payment::refund_view created{
      .id = parts.amount > 0 ? d.s.history.back().refund_id.value() : refund_id{},
      .payment_id = d.s.details.payment.value_or(payment_id{}),
      .order_id = d.s.id,
      .status = payment::refund_phase::requested,
      .amount = {parts.amount, left.currency},
      .reason = std::string{name_of(cause)},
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
  // Every review gets its whole time, which must therefore not exceed the limit of the dispute.
  auto terms = c.terms;
  terms.review_ms = std::min(terms.review_ms, terms.limit_ms);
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
                              .terms = terms,
                              .report = report_for_dispute(d.s),
                              .conversation = c.conversation};
  d.made.effects.push_back(send_to<dispute::command>(opening.details.id, opening));
  d.made.reply = {.content = reply_value{dispute::first_view(opening, d.ctx.caller)},
                  .created = true};
  return d.advance(milestone::disputed);
}

refusal handle(draft& d, const end_dispute& c) {
  d.advance(milestone::dispute_ended);
  if (c.reduced_price)
    refund_amount(d, disputed_amount(d.s) - *c.reduced_price, refund_cause::dispute);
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

/// Adds an entry for each change of the payment that the order has not asked for.
void record_moved_money(draft& d, const report_payment& before) {
  const auto now = d.s.reported;
  const auto record = [&](milestone type, std::int64_t amount) {
    if (amount <= 0 || d.s.history.size() >= history_entries_max) return;
    auto entry = d.entry(type);
    entry.amount = money{amount, d.s.details.total.currency};
    d.add(money_moved{entry});
  };
  record(milestone::charged_back, now.charged_back - before.charged_back);
  record(milestone::chargeback_reversed, before.charged_back - now.charged_back);
  // A report from before data format 7 does not tell the provider's refunds apart.
  record(milestone::refunded_by_provider,
         std::min(now.refunded_by_provider - before.refunded_by_provider,
                  now.refunded - before.refunded));
  record(milestone::refund_reversed, before.refunded - now.refunded);
}

/// Returns what the buyer was promised and is no longer getting. The payment lowers a refund by
/// money that has gone back in another way, and that money may come back or move to another order.
std::int64_t unpaid_refunds(const state& s) {
  if (s.phase == phase::cancelled || s.phase == phase::refunded) return refundable(s);
  if (!s.counts_parts) return 0;
  std::int64_t requested = 0;
  for (const auto& entry : s.history)
    if (entry.refund_id && entry.cause != refund_cause::remainder)
      requested += entry.amount->amount;
  const auto promised = std::max(requested, paid_for_refunded_parts(s));
  return std::min(promised - returned_amount(s) - pending_refunds(s), refundable(s));
}

refusal handle(draft& d, const report_payment& c) {
  const auto before = d.s.reported;
  if (c.version <= before.version) return {};
  if (c.is_chargeback_open && !before.is_chargeback_open) d.add(chargeback_opened{});
  if (c.is_under_inquiry && !before.is_under_inquiry && !is_fully_refunded(d.s) &&
      has_order_refunds(d.ctx.format))
    d.add(inquiry_opened{});
  if (c.refunded + c.refunding + c.charged_back > 0) start_counting_parts(d);
  d.add(payment_reported{c});
  if (d.s.charged_back_items && c.charged_back < before.charged_back) d.add(sale_restored{});
  const bool is_sale_kept = d.s.phase == phase::shipped || d.s.phase == phase::delivered ||
                            d.s.phase == phase::received || d.s.phase == phase::completed;
  if (is_sale_kept && d.s.counts_parts && c.charged_back > before.charged_back &&
      is_fully_refunded(d.s))
    d.add(ended_by_chargeback{unrefunded_items(d.s)});
  if (has_order_refunds(d.ctx.format)) record_moved_money(d, before);
  if (d.s.phase == phase::disputed)
    d.made.effects.push_back(
        send_to<dispute::command>(d.s.disputes.back(), report_for_dispute(d.s)));
  refund_amount(d, unpaid_refunds(d.s), refund_cause::remainder);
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
  if (is_one_of<place, report_payment, end_trade>(c) || is_dispute_outcome(c)) return role::saga;
  return role_of(s, ctx.caller);
}

/// Returns true if the command repeats the one that has led to the current phase.
bool is_retry(const state& s, const command& c) {
  // `open_dispute` has an idempotency key, so its retries do not reach the rules.
  if (s.last_action != action_of(c) || is_one_of<open_dispute>(c)) return false;
  if (const auto* one = std::get_if<ship>(&c)) return one->body == s.shipment;
  if (const auto* one = std::get_if<ship_return>(&c)) return one->body == s.latest_return->shipment;
  if (const auto* one = std::get_if<request_return>(&c)) {
    const auto items = choose_items(unrefunded_items(s), one->body.lines);
    return items && *items == s.latest_return->items;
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
  } else if (is_return_unsent(s) || s.phase == phase::return_shipped) {
    claim.amount = refund_for_items(s, s.latest_return->items);
  } else {
    claim.is_open = false;
    if (!s.disputes.empty() || count_of(s, milestone::return_rejected) > 0 ||
        count_of(s, milestone::return_incomplete) > 0)
      claim.amount = s.details.total.amount;
  }
  if (s.claim && s.claim->amount == claim.amount && s.claim->is_open == claim.is_open) return;
  d.add(claim_changed{claim});
  d.made.effects.push_back(send_to<payment::command>(*s.details.payment, claim));
}

/// Completes a decision from data format 7 on.
void report_consequences(const state& before, draft& d) {
  for (auto& e : d.made.events)
    if (auto* requested = std::get_if<refund_requested>(&e))
      requested->earning = earning_after_refunds(d.s);
  update_claim(d);
  if (!d.s.details.discounts.empty() && has_ended_unsent(d.s) && !has_ended_unsent(before))
    d.made.effects.push_back(send_to<std::variant<checkout::report_cancelled>>(
        d.s.checkout, checkout::report_cancelled{}));
}

earning::order_stage stage_of(const state& s) {
  using enum earning::order_stage;
  if (s.reported.is_chargeback_open || s.reported.is_under_inquiry || pending_refunds(s) > 0)
    return contested;
  if (s.phase == phase::received && s.details.terms.holds_until_completed) return open;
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
                                                 s.details.terms.hold_ms,
                                                 s.details.terms.first_sales));
  effects.push_back(update_for(s, s.details.buyer, role::buyer));
  effects.push_back(update_for(s, s.details.seller, role::seller));
  effects.push_back(push{.channel = "order:" + to_text(s.id),
                         .sequence = s.version,
                         .type = "order.updated",
                         .body = to_json(status_notice{.order_id = s.id, .status = s.phase})});
}

}  // namespace

RESALEHUB_SENDERS(
    sent<accept, ship, hand_over, confirm_receipt, request_return, approve_return, reject_return,
         cancel_return, ship_return, receive_return, waive_return>{sent_by::person},
    sent<mark_delivered, cancel, refund>{sent_by::person | sent_by::operator_ |
                                         sent_by::entity<approval_id>},
    sent<open_dispute>{sent_by::person | sent_by::operator_},
    sent<place>{sent_by::entity<checkout_id>}, sent<report_payment>{sent_by::entity<payment_id>},
    sent<end_dispute, demand_refund, demand_return, demand_replacement>{
        sent_by::entity<dispute_id>},
    sent<end_trade>{sent_by::entity<departure::departure_id>}, sent<remind, expire>{sent_by::self})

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
  if (has_order_refunds(ctx.format)) report_consequences(s, d);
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
  amounts.counts_parts = s.counts_parts;
  amounts.refunded_shipping = s.refunded_shipping;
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
           .allowed_actions = allowed_actions(s, who),
           .holds_until_completed = sold.terms.holds_until_completed};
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
        {"order.completed", "The time for a return has ended, or the buyer has given it up."},
        {"order.closed", "An order is closed."},
        {"order.cancelled", "An order was cancelled."},
        {"order.refunded", "An order has ended with a full refund."},
        {"order.disputed", "An order waits for the outcome of a dispute."},
        {"order.dispute_ended", "The dispute about an order has ended."},
        {"order.chargeback_opened", "The buyer's bank disputes the payment of an order."},
        {"order.inquiry_opened",
         "The buyer's bank asks about the payment, or warns of fraud. Only the seller gets this."},
        {"order.return_requested", "The buyer asked to return items."},
        {"order.return_rejected", "The seller rejected a return."},
        {"order.return_approved", "The buyer may send items back."},
        {"order.return_cancelled", "The buyer keeps the items of a return."},
        {"order.returned", "The seller has the returned items."},
        {"order.return_incomplete", "The seller has received only some items of a return."},
    },
    example_values);
constexpr auto money_types = make_event_types<money_data>(
    {
        {"order.refund_requested", "The buyer is to get money back."},
        {"order.refunded_by_provider", "A refund was made at the payment provider."},
        {"order.refund_reversed", "A refund has not reached the buyer after all."},
        {"order.charged_back", "The buyer's bank took back money of an order."},
        {"order.chargeback_reversed", "Money that the buyer's bank had taken has come back."},
    },
    example_values);
constexpr auto shipment_types = make_event_types<shipment_data>(
    {
        {"order.shipped", "The seller shipped an order."},
        {"order.return_shipped", "The buyer sent items back."},
    },
    example_values);

void add_feed_events(const state& s, const event& e, feed_writer& feed) {
  if (!is_one_of<placed, advanced, fully_refunded, reminded, refund_requested, chargeback_opened,
                 inquiry_opened, money_moved>(e))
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
  if (is_one_of<chargeback_opened, inquiry_opened>(e)) {  // these have no entry in the history
    data.amount = s.details.total;
    data.by = role::buyer;
    // The buyer must not learn of a fraud warning.
    if (is_one_of<inquiry_opened>(e))
      return feed.add(types["order.inquiry_opened"], data, std::vector{s.details.seller});
    return feed.add(types["order.chargeback_opened"], data, accounts);
  }
  if (entry.amount) {
    const auto* requested = std::get_if<refund_requested>(&e);
    feed.add(event_name<money_data>{name},
             {.order = data,
              .cause = entry.cause,
              .seller_gets = requested ? requested->earning : earning_after_refunds(s)},
             accounts);
  } else if (entry.type == milestone::shipped || entry.type == milestone::return_shipped) {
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
                      .event_types = describe_events(placed_types, types, money_types,
                                                     shipment_types),
                      .hidden = {"pickup_code"}, .personal_data = personal_data_use::exported_view,
                      .timers_move_money = true,
                      .indexes = {{"orders", row_slot::id_ends_key},
                                  {"ledger", row_slot::id_text_starts_key}})

}  // namespace resalehub::order
