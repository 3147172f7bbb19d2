#include "actors/staff/approval.hpp"

#include "actors/accounts/staff_alert.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/money/balance.hpp"
#include "actors/money/books.hpp"
#include "actors/money/payment.hpp"
#include "actors/money/payout.hpp"
#include "actors/trade/dispute/dispute.hpp"
#include "actors/trade/order/order.hpp"

namespace resalehub::approval {

// -- decide ---------------------------------------------------------------------------------------

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<submit>, role::staff, phase::pending},
    {phase::pending, action<approve>, role::staff, phase::approved},
    {phase::pending, action<reject>, role::staff, phase::rejected},
    {phase::pending, action<expire>, role::system, phase::expired},
    {phase::approved, action<carried_out>, role::system, phase::done},
    {phase::approved, action<refused>, role::system, phase::failed},
});

constexpr const char* expiry_timer = "expire";

template <class Id>
result<Id> parse_subject(const details& wanted) {
  if (const auto subject = parse_id<Id>(wanted.subject_id)) return *subject;
  return invalid_field("/subject_id", code::validation_failed,
                       "must start with " + Id::kind.text() + "_");
}

template <class Id, class Command>
result<send> send_to_subject(const details& wanted, const Command& c) {
  TRY(subject, parse_subject<Id>(wanted));
  return send_to(subject, c, "outcome");
}

template <class Command>
result<send> send_to_refund(const details& wanted) {
  const auto id = parse_id<refund_id>(*wanted.refund_id);
  if (!id) return invalid_field("/refund_id", code::validation_failed, "must start with rfd_");
  return send_to_subject<payment_id>(wanted, Command{*id});
}

dispute::resolve decision_of(const details& wanted) {
  dispute::resolve_body body{.remedy = {.outcome = *wanted.outcome, .amount = wanted.amount},
                             .final = wanted.final};
  // The note is empty after the erasure of the requester.
  if (wanted.note && !wanted.note->value.empty()) body.note = wanted.note->unmarked();
  return {std::move(body)};
}

/// Returns the command for the subject. Refuses a field that the command would ignore, because the
/// approver must see exactly what will happen.
result<send> delivery_of(const details& wanted, const context& ctx) {
  using enum operation;
  if (wanted.outcome.has_value() != (wanted.operation == resolve_dispute))
    return invalid_field("/outcome", code::validation_failed, "is needed exactly for a dispute");
  if ((wanted.note || wanted.final) && wanted.operation != resolve_dispute)
    return invalid_field(wanted.note ? "/note" : "/final", code::validation_failed,
                         "is only for a dispute");
  const bool needs_amount =
      wanted.operation == write_off_debt || wanted.outcome == dispute::outcome::refund_partial;
  if (wanted.operation != refund_order && wanted.amount.has_value() != needs_amount)
    return invalid_field("/amount", code::validation_failed,
                         "is needed exactly for a partial refund or a write-off");
  const bool needs_refund =
      wanted.operation == retry_refund || wanted.operation == mark_refund_paid;
  if (wanted.refund_id.has_value() != needs_refund)
    return invalid_field("/refund_id", code::validation_failed,
                         "is needed exactly for a failed refund");
  if (wanted.difference.has_value() != (wanted.operation == accept_difference))
    return invalid_field("/difference", code::validation_failed, "is needed exactly to accept one");
  switch (wanted.operation) {
    case refund_order:
      return send_to_subject<order_id>(
          wanted, order::refund{{.order_id = wanted.subject_id, .amount = wanted.amount}});
    case cancel_order: return send_to_subject<order_id>(wanted, order::cancel{});
    case mark_delivered: return send_to_subject<order_id>(wanted, order::mark_delivered{});
    case resolve_dispute: return send_to_subject<dispute_id>(wanted, decision_of(wanted));
    case retry_payout: return send_to_subject<payout_id>(wanted, payout::retry{});
    case mark_payout_paid: return send_to_subject<payout_id>(wanted, payout::mark_paid{});
    case cancel_payout: return send_to_subject<payout_id>(wanted, payout::cancel{});
    case write_off_debt: {
      TRY(seller, parse_subject<user_id>(wanted));
      return send_to(balance::derive_id(seller), balance::write_off{wanted.amount->value},
                     "outcome");
    }
    case retry_refund: return send_to_refund<payment::retry_refund>(wanted);
    case mark_refund_paid: return send_to_refund<payment::mark_refund_paid>(wanted);
    case refund_lost_order:
      return send_to_subject<payment_id>(wanted, payment::refund_lost_orders{});
    case keep_lost_order: return send_to_subject<payment_id>(wanted, payment::keep_lost_orders{});
    case accept_difference:
      if (wanted.subject_id.value != "books")
        return invalid_field("/subject_id", code::validation_failed, "must be books");
      return send_to(books::derive_id(ctx.parts),
                     books::correct{.source_id = wanted.difference->source_id,
                                    .currency = wanted.difference->currency,
                                    .amount = wanted.difference->amount.value},
                     "outcome");
  }
  fail("every operation has a command");
}

result<decision<event>> handle(const state& s, const submit& c, const context& ctx) {
  if (s.phase != phase::absent) return decision<event>{.reply = {.created = true}};
  TRY(delivery, delivery_of(c.details, ctx));
  decision<event> d{.events = {submitted{.id = approval_id{ctx.self},
                                         .details = c.details,
                                         .by = c.by,
                                         .at = ctx.now}},
                    .reply = {.created = true}};
  if (c.is_alone) {
    d.events.emplace_back(decided{.to = phase::approved, .by = c.by});
    d.effects.emplace_back(std::move(delivery));
    return d;
  }
  d.effects.emplace_back(set_timer_at<command>(expiry_timer, ctx.now + lifetime, expire{}));
  d.effects.emplace_back(user::find_staff(user::alert_topic::approval_requested));
  return d;
}

result<decision<event>> handle(const state& s, const approve& c, const context& ctx) {
  if (c.by == s.requested_by && !c.is_alone)
    return problem{code::forbidden, "another person must approve your request"};
  if (s.decided_by == c.by && s.phase != phase::rejected) return decision<event>{};
  TRY(to, table.next(s.phase, c, role::staff));
  return decision<event>{.events = {decided{.to = to, .by = c.by}},
                         .effects = {cancel_timer{expiry_timer}, *delivery_of(s.details, ctx)}};
}

result<decision<event>> handle(const state& s, const reject& c, const context&) {
  if (s.phase == phase::rejected) return decision<event>{};
  TRY(to, table.next(s.phase, c, role::staff));
  return decision<event>{.events = {decided{.to = to, .by = c.by}},
                         .effects = {cancel_timer{expiry_timer}}};
}

result<decision<event>> handle(const state& s, const expire& c, const context&) {
  const auto to = table.next(s.phase, c, role::system);
  if (!to) return decision<event>{};
  return decision<event>{.events = {decided{.to = *to}}};
}

result<decision<event>> handle(const state& s, const receive_answer& c, const context&) {
  if (const auto topic = user::alert_topic_of(c)) {
    decision<event> d;
    const user::alert news{.topic = *topic, .subject = s.id, .deadline = s.created_at + lifetime};
    if (s.phase == phase::pending) user::alert_staff(c, news, d.effects, s.requested_by);
    return d;
  }
  if (s.phase != phase::approved) return decision<event>{};
  if (c.refused) return decision<event>{.events = {refused{c.refused->code}}};
  return decision<event>{.events = {carried_out{}}};
}

}  // namespace

RESALEHUB_SENDERS(sent<submit, approve, reject>{sent_by::staff},
                  sent<expire, receive_answer>{sent_by::self})

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  if (s.phase == phase::absent && !std::holds_alternative<submit>(c)) return entity_not_found();
  return visit_one([&](const auto& one) { return handle(s, one, ctx); }, c);
}

// -- apply ----------------------------------------------------------------------------------------

namespace {

void apply_event(state& s, const submitted& e) {
  s.id = e.id;
  s.phase = phase::pending;
  s.details = e.details;
  s.requested_by = e.by;
  s.created_at = e.at;
}
void apply_event(state& s, const decided& e) {
  s.phase = e.to;
  s.decided_by = e.by;
}
void apply_event(state& s, const carried_out&) { s.phase = phase::done; }
void apply_event(state& s, const refused& e) {
  s.phase = phase::failed;
  s.failure = e.failure;
}

}  // namespace

RESALEHUB_APPLY_BY_EVENT()

// -- ask, show, index -----------------------------------------------------------------------------

view view_of(const state& s, const entity_id&) {
  return {.id = s.id,
          .status = s.phase,
          .details = s.details,
          .requested_by = {s.requested_by},
          .decided_by = s.decided_by ? std::optional{person{*s.decided_by}} : std::nullopt,
          .failure = s.failure,
          .created_at = s.created_at,
          .version = s.version};
}

result<reply_value> ask(const state& s, const query&, const context& ctx) {
  if (s.phase == phase::absent || !ctx.is_from(sent_by::staff)) return entity_not_found();
  return reply_value{view_of(s, ctx.caller)};
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  if (s.phase == phase::absent) return;
  rows.push_back({.index = std::string{s.phase == phase::pending ? pending_index : decided_index},
                  .key = row_key::newest_first(s.created_at, s.id),
                  .value = {}});
}

std::string submitted::audit_detail() const {
  auto out = std::string{name_of(details.operation)} + ' ' + details.subject_id.value;
  if (details.outcome) out.append(" ").append(name_of(*details.outcome));
  if (const auto& sum = details.amount)
    out += ' ' + sum->value.currency.text() + ' ' + std::to_string(sum->value.amount);
  return out;
}

std::vector<user_id> data_owners(const state& s) { return {s.requested_by}; }

RESALEHUB_ENTITY_KIND("approval", .transitions = table.describe(),
                      .personal_data = personal_data_use::exported_fields,
                      .at_trial_end = trial_fate::removed,
                      .indexes = {{"approvals", row_slot::id_ends_key}})

}  // namespace resalehub::approval
