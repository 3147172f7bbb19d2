#include "actors/money/payment.hpp"

#include <algorithm>

#include "actors/entity/push_types.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/money/payment_books.hpp"
#include "actors/money/payment_flow.hpp"
#include "actors/money/payment_restore.hpp"
#include "base/encoding/json.hpp"

namespace resalehub::payment {

namespace {

std::optional<std::uint32_t> find_refund(const state& s, const refund_id& id) {
  for (std::uint32_t n = 0; n < s.refunds.size(); ++n)
    if (s.refunds[n].id == id) return n;
  return std::nullopt;
}

bool needs_retry(const refund& one) {
  return one.phase == refund_phase::failed || one.phase == refund_phase::reversed;
}

money as_money(const state& s, std::int64_t amount) { return {amount, s.details.amount.currency}; }

refund_view make_refund_view(const state& s, const refund& one) {
  return {.id = one.id,
          .payment_id = s.id,
          .order_id = one.order,
          .status = one.phase,
          .amount = as_money(s, one.amount),
          .reason = one.reason,
          .created_at = one.created_at,
          .waits_for_funds = one.waits_for_funds,
          .paid_by_hand = one.is_paid_by_hand};
}

std::vector<attention_reason> attention_reasons(const state& s) {
  const auto is_inquiry = [](const auto& one) { return is_open_inquiry(one.reported); };
  std::vector<attention_reason> reasons;
  if (has_open_chargeback(s)) reasons.push_back(attention_reason::chargeback);
  if (s.is_under_inquiry && std::ranges::any_of(s.chargebacks, is_inquiry))
    reasons.push_back(attention_reason::inquiry);
  if (s.fraud_warning == warning_phase::open) reasons.push_back(attention_reason::fraud_warning);
  if (std::ranges::any_of(s.refunds, needs_retry))
    reasons.push_back(attention_reason::refund_failed);
  if (std::ranges::any_of(s.refunds, &refund::waits_for_funds))
    reasons.push_back(attention_reason::refund_waits_for_funds);
  if (undecided_amount(s) > 0) reasons.push_back(attention_reason::order_lost);
  return reasons;
}

// -- decide ---------------------------------------------------------------------------------------

using decision_result = result<decision<event>>;

decision_result handle(const state& s, const start& c, const context& ctx, flow& d) {
  if (s.lost_orders) d.report_to_checkout();
  if (s.phase != phase::absent) return d.finish();
  d.begin({.id = payment_id{ctx.self},
           .checkout = checkout_id{ctx.caller},
           .details = c.details,
           .at = ctx.now});
  return d.finish();
}

decision_result handle(const state&, const capture&, const context&, flow& d) {
  d.request_capture();
  return d.finish();
}

/// No money moves before the capture is requested, so the payment ends without waiting for the
/// provider. A checkout whose `cancel` is refused gets the outcome of the capture.
decision_result handle(const state& s, const cancel& c, const context& ctx, flow& d) {
  const auto who = ctx.is_from(sent_by::entity<checkout_id, extra_id>) ? role::saga : role::buyer;
  if (s.phase != phase::voided) {
    TRY_VOID(table.next(s.phase, c, who));
    d.add_event(voided{});
    d.send_step({.kind = step_kind::cancel});
  }
  return d.finish(who == role::saga ? empty_reply() : reply{});
}

decision_result handle(const state& s, const confirm& c, const context& ctx, flow& d) {
  const reply later{.content = reply_deferred{}};
  if (s.confirming == ctx.request) return decision<event>{.reply = later};
  // The provider's webhook may be faster than the buyer.
  const bool is_confirmed = s.phase == phase::authorized || s.phase == phase::capture_pending ||
                            s.phase == phase::captured;
  if (is_confirmed || s.confirming) return decision<event>{};
  TRY_VOID(table.next(s.phase, c, role::buyer));
  d.add_event(confirming_changed{ctx.request});
  d.send_step({.kind = step_kind::confirm});
  return d.finish(later);
}

decision_result handle(const state&, const show&, const context&, flow&) {
  return decision<event>{.reply = {.created = true}};
}

decision_result handle(const state& s, const request_refund& c, const context& ctx, flow& d) {
  if (!find_refund(s, c.id))
    d.add_event(refund_created{
        {.id = c.id,
         .order = s.details.extra ? std::nullopt : std::optional{order_id{ctx.caller}},
         .amount = c.amount.amount,
         .reason = c.reason,
         .created_at = ctx.now}});
  return d.finish();
}

decision_result handle(const state& s, const retry_refund& c, const context&, flow& d) {
  const auto number = find_refund(s, c.id);
  if (!number) return entity_not_found();
  if (!needs_retry(s.refunds[*number]))
    return invalid_transition_problem("retry", name_of(s.refunds[*number].phase), {});
  d.move_refund(*number, refund_phase::requested);
  auto made = d.finish();
  made.reply.content = reply_value{make_refund_view(s, d.current_state().refunds[*number])};
  return made;
}

decision_result handle(const state& s, const mark_refund_paid& c, const context&, flow& d) {
  const auto number = find_refund(s, c.id);
  if (!number) return entity_not_found();
  const auto& one = s.refunds[*number];
  if (needs_retry(one)) d.add_event(refund_paid_by_hand{*number});
  else if (!one.is_paid_by_hand)
    return invalid_transition_problem("mark_paid", name_of(one.phase), {});
  auto made = d.finish();
  made.reply.content = reply_value{make_refund_view(s, d.current_state().refunds[*number])};
  return made;
}

decision_result handle(const state& s, const assign_chargeback& c, const context&, flow& d) {
  const auto* named = find_chargeback(s, c.provider_ref.value);
  if (named == nullptr)
    return invalid_field("/provider_ref", code::validation_failed,
                         "must name a chargeback of this payment");
  const auto order = id_from_text<order_id>(c.order_id.value);
  if (!order || share_number(s, order) == s.details.shares.size())
    return invalid_field("/order_id", code::validation_failed,
                         "must name an order of this payment");
  d.store_chargeback(named->reported, order);
  return d.finish(reply{});
}

decision_result handle(const state& s, const answer_chargeback& c, const context&, flow&) {
  const auto* named = find_chargeback(s, c.provider_ref.value);
  if (named == nullptr)
    return invalid_field("/provider_ref", code::validation_failed,
                         "must name a chargeback of this payment");
  if (!needs_evidence(named->reported))
    return invalid_transition_problem("answer", name_of(named->reported.status), {});
  contested_orders found{.reference = s.reference};
  for (const auto& one : s.details.shares)
    if (one.order && (!named->order || named->order == one.order))
      found.orders.push_back(*one.order);
  if (found.orders.empty()) return problem{code::invalid_transition, "this payment has no order"};
  return decision<event>{.reply = {.content = reply_value{found}}};
}

decision_result handle(const state& s, const draft_answer& c, const context& ctx, flow& d) {
  return handle(s, answer_chargeback{.provider_ref = c.provider_ref}, ctx, d);
}

decision_result handle(const state& s, const dismiss_warning&, const context&, flow& d) {
  if (!s.fraud_warning)
    return problem{code::invalid_transition, "this payment has no fraud warning"};
  d.end_fraud_warning();
  d.lift_buyer_stop();
  return d.finish(reply{});
}

decision_result handle(const state& s, const enforce_warning&, const context&, flow& d) {
  if (s.fraud_warning != warning_phase::open || s.stops_buyer_until)
    return decision<event>{.reply = empty_reply()};
  return d.finish();
}

decision_result handle(const state& s, const note_claim& c, const context& ctx, flow& d) {
  const order_id order{ctx.caller};
  const auto known = s.claims.find(order);
  if (known == s.claims.end() || known->second.order_version < c.order_version)
    d.add_event(claim_noted{.order = order, .claim = c});
  return d.finish();
}

decision_result handle(const state& s, const psp::report& c, const context&, flow& d) {
  if (!s.reference.empty() && c.reference != s.reference) return entity_not_found();
  d.take_report(c, {.kind = step_kind::look_up});
  return d.finish();
}

decision_result handle(const state& s, const reconcile& c, const context& ctx, flow& d) {
  const bool is_unpaid = c.report.status == psp::payment_status::failed ||
                         c.report.status == psp::payment_status::cancelled;
  const bool is_other = !s.reference.empty() && c.report.reference != s.reference;
  if (is_unpaid && (is_other || s.id.is_none()))
    return decision<event>{.reply = {.content = reply_value{reconciled{}}}};
  if (is_other) return problem{code::already_exists, "The buyer was charged a second time."};
  if (s.id.is_none()) d.add_event(make_adoption(payment_id{ctx.self}, c));
  d.take_report(c.report, {.kind = step_kind::look_up});
  auto made = d.finish();
  made.reply.content = reply_value{sum_up_changes(s, d.current_state(), c)};
  return made;
}

/// Money that was kept can still be refunded.
decision_result decide_lost_orders(const state& s, lost_order_choice choice, flow& d) {
  if (!s.lost_orders)
    return problem{code::invalid_transition, "no restore has lost the orders of this payment"};
  if (has_lost_orders(s, choice)) return decision<event>{};
  const bool is_nothing_left = s.captured > 0 && positions_of(s).front().kept() == 0;
  if (has_lost_orders(s, lost_order_choice::refund) ||
      (choice == lost_order_choice::keep && is_nothing_left))
    return problem{code::invalid_transition, "this payment is refunded already"};
  d.add_event(lost_orders_decided{choice});
  d.refund_money_without_order();
  return d.finish(reply{});
}
decision_result handle(const state& s, const refund_lost_orders&, const context&, flow& d) {
  return decide_lost_orders(s, lost_order_choice::refund, d);
}
decision_result handle(const state& s, const keep_lost_orders&, const context&, flow& d) {
  return decide_lost_orders(s, lost_order_choice::keep, d);
}

decision_result handle(const state&, const psp::refresh&, const context&, flow& d) {
  d.send_step({.kind = step_kind::look_up});
  return d.finish(reply{});
}

decision_result handle(const state&, const step& c, const context&, flow& d) {
  d.send_step(c);
  return d.finish();
}

decision_result handle(const state&, const receive_answer& c, const context&, flow& d) {
  d.take_answer(c);
  return d.finish();
}

bool may_send(const state& s, const command& c, const entity_id& caller) {
  using std::holds_alternative;
  if (holds_alternative<reconcile>(c)) return true;
  if (extra_id::has_same_kind(caller)) {
    const auto* first = s.id.is_none() ? std::get_if<start>(&c) : nullptr;
    const auto& owner = (first != nullptr ? first->details : s.details).extra;
    return owner && *owner == extra_id{caller} &&
           (s.phase == phase::captured || !holds_alternative<request_refund>(c));
  }
  if (s.id.is_none())
    return checkout_id::has_same_kind(caller) &&
           (holds_alternative<start>(c) || holds_alternative<cancel>(c));
  if (holds_alternative<start>(c) || holds_alternative<capture>(c)) return caller == s.checkout;
  if (holds_alternative<cancel>(c)) return caller == s.checkout || caller == s.details.buyer;
  if (holds_alternative<confirm>(c) || holds_alternative<show>(c)) return caller == s.details.buyer;
  if (holds_alternative<request_refund>(c) || holds_alternative<note_claim>(c))
    return s.phase == phase::captured &&
           share_number(s, order_id{caller}) < s.details.shares.size();
  return true;
}

}  // namespace

RESALEHUB_SENDERS(
    sent<confirm, show>{sent_by::person},
    sent<start, capture>{sent_by::entity<checkout_id, extra_id>},
    sent<cancel>{sent_by::person | sent_by::entity<checkout_id, extra_id>},
    sent<request_refund>{sent_by::entity<order_id, extra_id>},
    sent<note_claim>{sent_by::entity<order_id>},
    sent<retry_refund, mark_refund_paid, refund_lost_orders, keep_lost_orders>{
        sent_by::operator_ | sent_by::entity<approval_id>},
    sent<assign_chargeback>{sent_by::operator_},
    sent<reconcile>{sent_by::entity<reconciliation_id>},
    sent<dismiss_warning>{sent_by::staff_or_operator | sent_by::self},
    sent<enforce_warning>{sent_by::gateway}, sent<answer_chargeback, draft_answer>{sent_by::staff},
    sent<psp::report>{sent_by::gateway | sent_by::entity<provider_event_id, charge_id>},
    sent<psp::refresh>{sent_by::operator_ | sent_by::entity<provider_event_id, books_id>},
    sent<step, receive_answer>{sent_by::self})

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  if (!may_send(s, c, ctx.caller)) return entity_not_found();
  flow d{s, ctx};
  return visit_one([&](const auto& one) { return handle(s, one, ctx, d); }, c);
}

// -- apply ----------------------------------------------------------------------------------------

namespace {

void apply_event(state& s, const started& e) {
  s.id = e.id;
  s.checkout = e.checkout;
  s.details = e.details;
  s.created_at = e.at;
  s.phase = phase::processing;
}
void apply_event(state& s, const identified& e) { s.reference = e.reference; }
void apply_event(state& s, const action_required& e) {
  s.phase = phase::requires_action;
  s.action_url = e.url;
}
void apply_event(state& s, const confirming_changed& e) { s.confirming = e.request; }
void apply_event(state& s, const authorized&) { s.phase = phase::authorized; }
void apply_event(state& s, const capture_requested&) { s.phase = phase::capture_pending; }
void apply_event(state& s, const captured&) {
  s.phase = phase::captured;
  s.captured = s.details.amount.amount;
}
void apply_event(state& s, const failed& e) {
  s.phase = phase::failed;
  s.decline_code = e.decline_code;
}
void apply_event(state& s, const voided&) {
  s.phase = phase::voided;
  s.decline_code = "cancelled";
}
void apply_event(state& s, const adopted& e) {
  apply_event(s, e.lost);
  apply_event(s, voided{});
  s.lost_orders = lost_order_choice::undecided;
}
void apply_event(state& s, const lost_orders_decided& e) { s.lost_orders = e.choice; }
void apply_event(state& s, const captured_late& e) {
  s.phase = phase::auto_refund;
  s.captured = e.amount;
  s.details.shares = {{.order = {}, .amount = e.amount}};
}
void apply_event(state& s, const refund_created& e) { s.refunds.push_back(e.refund); }
void apply_event(state& s, const refund_lowered& e) { s.refunds.at(e.number).amount = e.amount; }
void apply_event(state& s, const refund_moved& e) {
  auto& one = s.refunds.at(e.number);
  one.phase = e.to;
  one.waits_for_funds = one.is_withheld = false;
  if (e.to == refund_phase::submitted) ++one.attempt;
}
void apply_event(state& s, const provider_refund_noted& e) {
  s.provider_refunds.insert(e.reference);
}
void apply_event(state& s, const chargeback_changed& e) {
  std::erase_if(s.chargebacks, [&](const chargeback& one) {
    return one.reported.reference == e.chargeback.reported.reference;
  });
  s.chargebacks.push_back(e.chargeback);
}
void apply_event(state& s, const chargeback_amended& e) {
  apply_event(s, chargeback_changed{e.chargeback});
}
void apply_event(state& s, const claim_noted& e) { s.claims[e.order] = e.claim; }
void apply_event(state& s, const divided& e) {
  std::erase_if(s.divisions,
                [&](const division& one) { return one.reference == e.division.reference; });
  if (!e.division.parts.empty()) s.divisions.push_back(e.division);
}
void apply_event(state& s, const clearing_started&) { s.is_clearing = true; }
void apply_event(state& s, const refund_pending& e) {
  auto& one = s.refunds.at(e.number);
  one.waits_for_funds = e.waits_for_funds;
  one.is_withheld = e.is_withheld;
}
void apply_event(state& s, const refund_paid_by_hand& e) {
  auto& one = s.refunds.at(e.number);
  one.phase = refund_phase::succeeded;
  one.is_paid_by_hand = true;
}
void apply_event(state& s, const fraud_warning_changed& e) { s.fraud_warning = e.to; }
void apply_event(state& s, const buyer_stop_changed& e) {
  if (e.until) s.stops_buyer_until = *e.until;
  else s.stops_buyer_until.reset();
}
void apply_event(state& s, const inquiry_changed& e) { s.is_under_inquiry = e.is_open; }

}  // namespace

RESALEHUB_APPLY_BY_EVENT()

// -- ask, show, index -----------------------------------------------------------------------------

view view_of(const state& s, const entity_id& viewer) {
  const auto unless_empty = [](const std::string& value) {
    return value.empty() ? std::nullopt : std::optional{value};
  };
  const auto totals = totals_of(s);
  view v{.id = s.id,
         .checkout_id = s.checkout,
         .status = status_of(s),
         .amount = s.details.amount,
         .captured = as_money(s, totals.captured),
         .refunded = as_money(s, totals.refunded),
         .charged_back = as_money(s, totals.charged_back),
         .next_action = {},
         .decline_code = unless_empty(s.decline_code),
         .provider_ref = unless_empty(s.reference),
         .refunds = {},
         .chargebacks = {},
         .created_at = s.created_at,
         .version = s.version,
         .allowed_actions = table.allowed_actions(s.phase, role::buyer),
         .extra_id = s.details.extra};
  if (s.phase == phase::requires_action)
    v.next_action = next_action_view{
        .type = s.action_url.empty() ? next_action_type::confirm : next_action_type::redirect,
        .url = unless_empty(s.action_url)};
  for (const auto& one : s.refunds) v.refunds.push_back(make_refund_view(s, one));
  for (const auto& [one, shares, order] : s.chargebacks)
    v.chargebacks.push_back({.provider_ref = one.reference,
                             .status = one.status,
                             .amount = as_money(s, one.amount),
                             .respond_by = one.respond_by,
                             .order_id = order});
  for (const auto& [order, amount] : s.details.shares)
    if (order && s.phase == phase::captured)
      v.orders.push_back({.order_id = *order, .amount = as_money(s, amount)});
  if (viewer != s.details.buyer) v.attention = attention_reasons(s);
  return v;
}

std::string push_body_json(const state& s) {
  return push_types::payment_updated.body(
      {.payment_id = s.id, .checkout_id = s.checkout, .status = status_of(s)});
}

static staff_view staff_view_of(const state& s, instant now) {
  staff_view shown{.payment = view_of(s, staff_caller)};
  if (s.stops_buyer_until && now < *s.stops_buyer_until)
    shown.stops_buyer_until = s.stops_buyer_until;
  if (!s.details.buyer.is_none()) shown.buyer = person{s.details.buyer};
  if (s.lost_orders && s.details.sales)
    for (const auto& one : *s.details.sales)
      shown.lost_sales.push_back(
          {.order_id = one.order, .seller = {one.seller}, .earning = as_money(s, one.earning)});
  return shown;
}

result<reply_value> ask(const state& s, const query& q, const context& ctx) {
  if (s.id.is_none() || (!ctx.is_from(sent_by::staff_or_operator | sent_by::gateway) &&
                         (ctx.caller.is_none() || ctx.caller != s.details.buyer)))
    return entity_not_found();
  if (std::holds_alternative<read_for_staff>(q)) {
    if (!ctx.is_from(sent_by::staff)) return entity_not_found();
    return reply_value{staff_view_of(s, ctx.now)};
  }
  const auto* wanted = std::get_if<read_refund>(&q);
  if (wanted == nullptr) return reply_value{view_of(s, ctx.caller)};
  const auto number = find_refund(s, wanted->id);
  if (!number) return entity_not_found();
  return reply_value{make_refund_view(s, s.refunds[*number])};
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  for (const auto& one : s.refunds)
    rows.push_back(
        {.index = std::string{refunds_index}, .key = to_text(one.id), .value = to_text(s.id)});
  if (s.is_clearing && s.phase == phase::capture_pending)
    rows.push_back(
        {.index = std::string{clearing_index}, .key = row_key::of_id(s.id), .value = {}});
  if (!attention_reasons(s).empty())
    rows.push_back({.index = std::string{attention_index},
                    .key = row_key::newest_first(s.created_at, s.id),
                    .value = {}});
}

// -- public events --------------------------------------------------------------------------------

namespace {

constexpr auto payment_events = make_event_types<event_data>({
    {"payment.action_required", "The buyer must confirm a payment in a second step."},
    {"payment.authorized", "The buyer's bank approved a payment."},
    {"payment.captured", "The money of a payment arrived."},
    {"payment.failed", "A payment was declined."},
    {"payment.voided", "A payment was cancelled before its capture."},
    {"payment.chargeback_updated", "A chargeback was opened, or changed without being lost."},
    {"payment.charged_back", "The buyer's bank took money back."},
});
constexpr auto refund_events = make_event_types<refund_event_data>({
    {"refund.created", "A refund was requested."},
    {"refund.succeeded", "The money of a refund was sent to the buyer."},
    {"refund.failed", "The money of a refund did not reach the buyer."},
});

void add_refund_events(const state& s, const event& e, feed_writer& feed) {
  const auto add = [&](event_name<refund_event_data> type, const refund& one) {
    feed.add(type,
             {.refund_id = one.id,
              .buyer_id = s.details.buyer,
              .order_id = one.order,
              .amount = as_money(s, one.amount)},
             {s.details.buyer});
  };
  if (const auto* created = std::get_if<refund_created>(&e))
    add(refund_events["refund.created"], created->refund);
  if (const auto* paid = std::get_if<refund_paid_by_hand>(&e))
    add(refund_events["refund.succeeded"], s.refunds[paid->number]);
  if (const auto* moved = std::get_if<refund_moved>(&e)) {
    const auto& one = s.refunds[moved->number];
    if (one.phase == refund_phase::succeeded) add(refund_events["refund.succeeded"], one);
    if (needs_retry(one)) add(refund_events["refund.failed"], one);
  }
}

}  // namespace

void add_feed_events(const state& s, const event& e, feed_writer& feed) {
  // Readers of these events expect a checkout. An extra has its own events.
  if (s.id.is_none() || s.details.extra || s.details.buyer.is_none()) return;
  const auto add = [&](event_name<event_data> type, std::optional<std::int64_t> amount = {}) {
    feed.add(type,
             {.buyer_id = s.details.buyer,
              .checkout_id = s.checkout,
              .status = status_of(s),
              .amount = as_money(s, amount.value_or(s.details.amount.amount))},
             {s.details.buyer});
  };
  if (std::holds_alternative<action_required>(e)) add(payment_events["payment.action_required"]);
  if (std::holds_alternative<authorized>(e)) add(payment_events["payment.authorized"]);
  if (std::holds_alternative<captured>(e) || std::holds_alternative<captured_late>(e))
    add(payment_events["payment.captured"], s.captured);
  if (std::holds_alternative<failed>(e)) add(payment_events["payment.failed"]);
  if (std::holds_alternative<voided>(e)) add(payment_events["payment.voided"]);
  if (const auto* changed = std::get_if<chargeback_changed>(&e)) {
    const auto& one = changed->chargeback.reported;
    if (lost_amount(one) > 0) add(payment_events["payment.charged_back"], lost_amount(one));
    else add(payment_events["payment.chargeback_updated"], one.amount);
  }
  add_refund_events(s, e, feed);
}

// -- kind -----------------------------------------------------------------------------------------

std::vector<user_id> data_owners(const state& s) {
  if (s.lost_orders && s.details.buyer.is_none()) return {};
  return {s.details.buyer};
}
/// Before the capture, the checkout counts as open.
bool has_open_money(const state& s) {
  return has_open_chargeback(s) || s.is_under_inquiry || undecided_amount(s) > 0 ||
         std::ranges::any_of(s.refunds, [](const refund& one) {
           return is_waiting(one) || one.phase == refund_phase::submitted;
         });
}

RESALEHUB_ENTITY_KIND("payment", .transitions = table.describe(),
                      .event_types = describe_events(payment_events, refund_events),
                      .hidden = {"action_url", "url"},
                      .personal_data = personal_data_use::exported_view,
                      .at_trial_end = trial_fate::removed,
                      .indexes = {{"payments", row_slot::id_ends_key},
                                  {"declines", row_slot::id_ends_key},
                                  {"refunds", row_slot::id_text_starts_key},
                                  {"ledger", row_slot::id_text_starts_key}})

}  // namespace resalehub::payment
