#include "actors/money/payout.hpp"

#include <algorithm>

#include "actors/entity/channels.hpp"
#include "actors/entity/push_types.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/staff_list.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/money/balance.hpp"
#include "actors/money/ledger.hpp"
#include "actors/money/payout_account.hpp"
#include "actors/sandbox/sandbox_payout.hpp"
#include "base/bug.hpp"
#include "base/encoding/json.hpp"

namespace resalehub::payout {

std::string seller_payouts_index(const user_id& seller) { return "payouts/" + to_text(seller); }

// -- apply ----------------------------------------------------------------------------------------

namespace {

void end_wait(state& s) {
  s.waits_until.reset();
  s.lacks_funds_since.reset();
  s.is_overdue = false;
}

void record_failure(state& s, phase to, const std::string& failure_code) {
  end_wait(s);
  s.phase = to;
  s.failure = failure_code;
  s.payout_ref.clear();
  s.arrival_date.reset();
  s.sent.reset();
  ++s.failures;
}

void apply_event(state& s, const created& e) {
  s.details = e.details;
  s.account_ref = e.account_ref;
  s.retry_ms = e.retry_ms;
  s.leftovers = e.leftovers;
  s.phase = phase::pending;
}
void apply_event(state& s, const transferred& e) {
  end_wait(s);
  s.failure.reset();
  s.transfer_ref = e.transfer_ref;
  s.is_transfer_posted = e.is_posted;
  s.arrival = e.arrival;
  s.waits_until = e.waits_until;
  s.phase = phase::processing;
}
void apply_event(state& s, const postponed& e) {
  s.lacks_funds_since = e.since;
  s.waits_until = e.until;
  s.is_overdue = e.is_overdue;
  ++s.failures;
}
void apply_event(state& s, const resumed&) {
  s.waits_until.reset();
  if (has_bug(bug::transfer_repeated) && !s.transfer_ref.empty()) {
    s.transfer_ref.clear();
    ++s.failures;
  }
}
void apply_event(state& s, const kept&) {
  end_wait(s);
  s.phase = phase::kept;
}
void apply_event(state& s, const submitted& e) {
  end_wait(s);
  s.payout_ref = e.payout_ref;
  s.arrival_date = e.arrival_date;
  s.sent = e.sent;
}
void apply_event(state& s, const paid&) {
  s.phase = phase::paid;
  s.failure.reset();
}
void apply_event(state& s, const failed& e) { record_failure(s, phase::failed, e.failure_code); }
void apply_event(state& s, const retried&) {
  s.phase = phase::processing;
  s.failure.reset();
}
void apply_event(state& s, const cancelled&) {
  end_wait(s);
  s.phase = phase::cancelled;
}
void apply_event(state& s, const returned& e) {
  record_failure(s, phase::returned, e.failure_code);
}
void apply_event(state& s, const reversal_refused& e) {
  record_failure(s, s.phase, e.failure_code);
  s.is_reversal_refused = true;
}
void apply_event(state& s, const transfer_reversed&) {
  s.transfer_ref.clear();
  s.is_transfer_posted = false;
  s.is_reversal_refused = false;
}
void apply_event(state& s, const carried& e) { s.carried_to = e.to; }
void apply_event(state& s, const amount_corrected& e) { s.details.amount.amount = e.amount; }

}  // namespace

RESALEHUB_APPLY_BY_EVENT()

// -- decide ---------------------------------------------------------------------------------------

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<create>, role::saga, phase::pending},
    {phase::pending, action<transferred>, role::system, phase::processing},
    {phase::pending, action<failed>, role::system, phase::failed},
    {phase::pending, action<cancelled>, role::system, phase::cancelled},
    {phase::processing, action<cancelled>, role::system, phase::cancelled},
    {phase::processing, action<kept>, role::system, phase::kept},
    {phase::processing, action<paid>, role::system, phase::paid},
    {phase::processing, action<failed>, role::system, phase::failed},
    {phase::failed, action<transferred>, role::system, phase::processing},
    {phase::failed, action<retry>, role::staff, phase::processing},
    {phase::failed, action<mark_paid>, role::staff, phase::paid},
    {phase::failed, action<cancel>, role::staff, phase::cancelled},
    {phase::paid, action<returned>, role::system, phase::returned},
});

// The payout also asks the provider by itself, in case a webhook is lost.
constexpr milliseconds poll_interval = std::chrono::hours{6};
/// Banks return a payout within five working days.
constexpr milliseconds return_period = std::chrono::days{10};
/// Card money is pending for up to a week, so a longer lack of funds needs an operator.
constexpr milliseconds overdue_after = std::chrono::days{10};
constexpr milliseconds transfer_wait_max = std::chrono::days{30};
/// Counts from the time at which the provider has promised the transferred money.
constexpr milliseconds arrival_wait_max = std::chrono::days{5};

constexpr std::string_view reopen_tag = "reopen";

bool is_undone(const state& s) { return s.phase == phase::cancelled || s.phase == phase::returned; }

money arrived_amount(const state& s) { return s.arrival ? s.arrival->amount : s.details.amount; }

/// Returns what the second step sends to the bank, which may be 0.
money amount_to_send(const state& s) {
  auto all = arrived_amount(s);
  if (s.sent) return {*s.sent, all.currency};
  if (s.leftovers) all.amount += s.leftovers->in(all.currency);
  if (s.arrival && s.arrival->limit) all.amount = s.arrival->limit->payable_part(all.amount);
  return {std::max<std::int64_t>(all.amount, 0), all.currency};
}

/// Returns the money in the connected account that the payout leaves to the next one.
balance::leftovers left_behind(const state& s) {
  balance::leftovers left{.account_ref = s.account_ref};
  if (s.phase != phase::paid && s.phase != phase::kept && !is_undone(s)) return left;
  if (s.leftovers) left.amounts = s.leftovers->amounts;
  if (is_undone(s) || s.transfer_ref.empty()) return left;
  const auto arrived = arrived_amount(s);
  left.add({arrived.amount - amount_to_send(s).amount, arrived.currency});
  return left;
}

/// Returns the call that the payout needs next, if any. Answers to all other calls are outdated.
std::optional<call_port> current_call(const state& s) {
  const auto call = [&](const char* step, const payout_port::request& wanted) {
    return payout_port::make_call(s.details.id, step + std::to_string(s.failures), wanted);
  };
  if (is_undone(s) && !s.transfer_ref.empty())
    return call("reverse/", payout_port::reverse_transfer{s.account_ref, s.transfer_ref});
  if (!s.payout_ref.empty())
    return call("read/", payout_port::read_payout{s.account_ref, s.payout_ref});
  if (s.waits_until || (s.phase != phase::pending && s.phase != phase::processing))
    return std::nullopt;
  if (s.transfer_ref.empty())
    return call("transfer/",
                payout_port::create_transfer{s.account_ref, s.details.id, s.details.amount});
  return call("payout/",
              payout_port::create_payout{s.account_ref, s.details.id, amount_to_send(s)});
}

set_timer refresh_at(instant at) { return set_timer_at<command>("refresh", at, psp::refresh{}); }

/// Returns the ledger's step for an event, if money moves with it. `s` is the state before it.
std::optional<ledger::reason> posted_step(const state& s, const event& e) {
  if (const auto* made = std::get_if<transferred>(&e); made != nullptr && made->is_posted)
    return ledger::reason::transfer;
  if (s.is_transfer_posted) {
    if (std::holds_alternative<transfer_reversed>(e)) return ledger::reason::transfer_reversal;
  } else {
    if (std::holds_alternative<paid>(e)) return ledger::reason::payout;
    if (std::holds_alternative<returned>(e)) return ledger::reason::bank_return;
  }
  return std::nullopt;
}

/// Decides one event, with its ledger transaction and the step that follows it.
decision<event> advance(const state& before, const event& e, const context& ctx) {
  auto s = before;
  payout::apply(s, e);
  decision<event> d{.events = {e}, .reply = empty_reply()};
  if (std::holds_alternative<transferred>(e) && amount_to_send(s).amount == 0)
    payout::apply(s, d.events.emplace_back(kept{}));
  const auto& seller = s.details.seller_id;
  const auto& amount = s.details.amount;
  if (s.phase != before.phase)
    d.effects.emplace_back(push_types::payout_updated.of_new_state(user_channel(seller)));
  if (const auto step = posted_step(before, e))
    ledger::post_payout(d.effects, ctx, *step, ctx.self, seller, amount);
  // The provider may have restricted or closed the account; then no further payout should be made.
  const bool is_account_closed =
      std::holds_alternative<cancelled>(e) && before.phase != phase::failed;
  if (std::holds_alternative<returned>(e) || std::holds_alternative<failed>(e) || is_account_closed)
    d.effects.emplace_back(send_to(payout_account::derive_id(seller), psp::refresh{}));
  auto change = left_behind(s);
  const auto left_before = left_behind(before);
  for (const auto& one : left_before.amounts) change.add({-one.amount, one.currency});
  if (!change.amounts.empty())
    d.effects.emplace_back(send_to(balance::derive_id(seller), balance::add_leftovers{change}));

  if (std::holds_alternative<paid>(e)) {
    d.effects.emplace_back(refresh_at(ctx.now + return_period));
  } else if (std::holds_alternative<reversal_refused>(e)) {
    d.effects.emplace_back(refresh_at(ctx.now + poll_interval));
  } else if (s.waits_until) {
    d.effects.emplace_back(set_timer_at<command>("resume", *s.waits_until, resume{}));
  } else if (auto call = current_call(s)) {
    d.effects.emplace_back(*std::move(call));
  } else if (is_undone(s) && !s.carried_to) {
    d.effects.emplace_back(
        send_to(balance::derive_id(seller), balance::reopen{amount}, std::string{reopen_tag}));
    if (has_bug(bug::reopening_repeated)) std::get<send>(d.effects.back()).is_idempotent = true;
  }
  return d;
}

transferred event_of_transfer(const payout_port::transfer_report& report, const context& ctx) {
  transferred e{.transfer_ref = report.transfer_ref};
  e.is_posted = true;
  e.arrival = report.arrival;
  if (e.arrival && e.arrival->available_at > ctx.now) e.waits_until = e.arrival->available_at;
  return e;
}

/// If the bank has got the money nevertheless, the report has a negative arrival. The next payout
/// then sends that much less than it transfers.
decision<event> take_reversal(const state& s, const payout_port::transfer_report& report,
                              const context& ctx) {
  auto d =
      advance(s, s.phase == phase::paid ? event{returned{"transfer_reversed"}} : cancelled{}, ctx);
  if (report.arrival)
    d.effects.emplace(d.effects.begin(),
                      send_to(balance::derive_id(s.details.seller_id),
                              balance::add_leftovers{{s.account_ref, {report.arrival->amount}}}));
  return d;
}

/// After a restore, the provider may have made the transfer with another amount, or reversed it.
/// The difference then goes to the next payout.
decision<event> take_transfer(state s, const payout_port::transfer_report& report,
                              const context& ctx) {
  const auto [claimed, unit] = s.details.amount;
  const auto moved =
      has_bug(bug::lost_transfer_ignored) ? claimed : report.amount.value_or(claimed);
  if (moved == claimed) return advance(s, event_of_transfer(report, ctx), ctx);
  if (moved == 0) return take_reversal(s, report, ctx);
  payout::apply(s, amount_corrected{moved});
  auto d = advance(s, event_of_transfer(report, ctx), ctx);
  d.events.insert(d.events.begin(), amount_corrected{moved});
  d.effects.emplace_back(send_to(balance::derive_id(s.details.seller_id),
                                 balance::correct_claim{{claimed - moved, unit}}));
  return d;
}

/// The pause grows with the time waited, so that a short interval does not flood the provider.
event postpone_or_fail(const state& s, const context& ctx) {
  const auto since = s.lacks_funds_since.value_or(ctx.now);
  const milliseconds waited{ctx.now.unix_ms - since.unix_ms};
  if (waited >= (s.transfer_ref.empty() ? transfer_wait_max : arrival_wait_max))
    return failed{std::string{payout_port::lacks_funds_code}};
  const auto first_pause = s.retry_ms > milliseconds{} ? s.retry_ms : poll_interval;
  return postponed{.since = since,
                   .until = ctx.now + std::min(std::max(first_pause, waited / 4), poll_interval),
                   .is_overdue = waited >= overdue_after};
}

std::optional<event> event_of_refusal(const state& s, const std::string& failure_code,
                                      const context& ctx) {
  if (is_undone(s)) return reversal_refused{failure_code};
  const bool is_closed = failure_code == payout_port::closed_account_code;
  // A refused read says nothing about the money. After a closure only an operator can find out.
  if (!s.payout_ref.empty() && (!is_closed || s.phase == phase::paid)) return std::nullopt;
  if (is_closed && s.transfer_ref.empty()) return cancelled{};
  if (failure_code == payout_port::lacks_funds_code) return postpone_or_fail(s, ctx);
  return failed{failure_code};
}

/// Returns the event that the outcome of the current call means, if any.
std::optional<event> event_of(const state& s, const payout_port::outcome& outcome,
                              const context& ctx) {
  if (std::holds_alternative<payout_port::transfer_report>(outcome)) return transfer_reversed{};
  if (const auto* refusal = std::get_if<payout_port::refused>(&outcome))
    return event_of_refusal(s, refusal->failure_code, ctx);
  const auto* bank = std::get_if<payout_port::payout_report>(&outcome);
  if (bank == nullptr) return std::nullopt;
  // The status in the answer to a repeated call may be old, so a read follows this event.
  if (s.payout_ref.empty())
    return submitted{.payout_ref = bank->payout_ref,
                     .arrival_date = bank->arrival_date,
                     .sent = bank->amount};
  if (bank->status == payout_port::bank_status::paid && s.phase != phase::paid) return paid{};
  if (bank->status != payout_port::bank_status::failed) return std::nullopt;
  if (s.phase == phase::paid) return returned{bank->failure_code};
  return failed{bank->failure_code};
}

result<decision<event>> handle(const state& s, const create& c, const context& ctx) {
  if (!table.next(s.phase, c, role::saga)) return decision<event>{};
  return advance(s,
                 created{.details = c.details,
                         .account_ref = c.account_ref,
                         .retry_ms = c.retry_ms,
                         .leftovers = c.leftovers},
                 ctx);
}

std::string confirmation_tag(const state& s) {
  return "confirm/" + std::to_string(s.failures) + (s.transfer_ref.empty() ? "" : "/transferred");
}

/// The balance may have changed during the wait, or the seller's standing, password or bank.
result<decision<event>> handle(const state& s, const resume&, const context&) {
  if (!s.waits_until) return decision<event>{};
  balance::confirm_payout question;
  question.currency = s.details.amount.currency;
  return decision<event>{
      .effects = {send_to(balance::derive_id(s.details.seller_id), question, confirmation_tag(s))}};
}

/// Money that is transferred is the seller's already, so only a hold keeps it from the bank.
decision<event> take_confirmation(const state& s, const receive_answer& c, const context& ctx) {
  if (!c.refused) return advance(s, resumed{}, ctx);
  if (s.transfer_ref.empty()) return advance(s, cancelled{}, ctx);
  for (const auto& [name, value] : c.refused->meta)
    if (const auto* until = std::get_if<std::int64_t>(&value); until && name == "held_until")
      return {.effects = {set_timer_at<command>("resume", instant{*until}, resume{})}};
  return advance(s, resumed{}, ctx);
}

result<decision<event>> handle(const state& s, const receive_answer& c, const context& ctx) {
  if (c.tag == reopen_tag && !s.carried_to)
    if (const auto next = reply_to_sent<balance::reopen>(c)) return advance(s, carried{*next}, ctx);
  if (s.waits_until && c.tag == confirmation_tag(s)) return take_confirmation(s, c, ctx);
  decision<event> d;
  if (const auto call = current_call(s); !call || call->tag != c.tag) return d;
  const auto outcome = payout_port::outcome_of(c);
  if (const auto* made = std::get_if<payout_port::transfer_report>(&outcome); made && !is_undone(s))
    return take_transfer(s, *made, ctx);
  if (const auto e = event_of(s, outcome, ctx)) return advance(s, *e, ctx);
  const auto* refusal = std::get_if<payout_port::refused>(&outcome);
  if (s.phase != phase::paid ||
      (refusal != nullptr && refusal->failure_code != payout_port::closed_account_code))
    d.effects = {refresh_at(ctx.now + poll_interval)};
  return d;
}

result<decision<event>> handle(const state& s, const psp::refresh&, const context&) {
  if (s.phase == phase::absent) return entity_not_found();
  decision<event> d;
  // In other states the current call is in the outbox already, or waits for its timer.
  if (!s.payout_ref.empty() || s.is_reversal_refused) d.effects = {*current_call(s)};
  return d;
}

result<decision<event>> handle(const state& s, const reconcile& c, const context& ctx) {
  if (s.phase == phase::absent) return problem{code::overloaded, "the payout is being created"};
  const auto moved = c.report.amount.value_or(s.details.amount.amount);
  const bool has_transfer = !s.transfer_ref.empty();
  decision<event> d;
  if (!has_transfer && !is_undone(s) && s.phase != phase::paid) d = take_transfer(s, c.report, ctx);
  else if (has_transfer && moved == 0 && !is_undone(s)) d = take_reversal(s, c.report, ctx);
  else if (moved != 0 && (!has_transfer || moved != s.details.amount.amount))
    return problem{code::invalid_transition, "The payout does not agree with its transfer."};
  d.reply.content = reply_value{!d.events.empty()};
  return d;
}

template <class Command>
result<decision<event>> decide_for_operator(const state& s, const Command& c, const event& e,
                                            const context& ctx) {
  if (s.phase == phase::absent) return entity_not_found();
  TRY_VOID(table.next(s.phase, c, role::staff));
  auto d = advance(s, e, ctx);
  d.reply.content = reply_view{};
  return d;
}
result<decision<event>> handle(const state& s, const retry& c, const context& ctx) {
  TRY(d, decide_for_operator(s, c, retried{}, ctx));
  // It waits for no time, so that it asks the balance like every payout that has waited.
  std::erase_if(d.effects,
                [](const effect& one) { return std::holds_alternative<call_port>(one); });
  d.events.emplace_back(postponed{.since = ctx.now, .until = ctx.now});
  d.effects.emplace_back(set_timer_at<command>("resume", ctx.now, resume{}));
  return d;
}
result<decision<event>> handle(const state& s, const mark_paid& c, const context& ctx) {
  return decide_for_operator(s, c, paid{}, ctx);
}
result<decision<event>> handle(const state& s, const cancel& c, const context& ctx) {
  return decide_for_operator(s, c, cancelled{}, ctx);
}

event_data event_data_of(const state& s) {
  return {.payout_id = s.details.id,
          .seller_id = s.details.seller_id,
          .status = s.phase,
          .amount = s.details.amount,
          .failure = s.failure};
}

}  // namespace

RESALEHUB_SENDERS(sent<create>{sent_by::entity<balance_id>},
                  sent<reconcile>{sent_by::entity<reconciliation_id>},
                  sent<retry, mark_paid, cancel>{sent_by::operator_ | sent_by::entity<approval_id>},
                  sent<psp::refresh>{sent_by::self |
                                     sent_by::entity<provider_event_id, sandbox_bank::bank_id>},
                  sent<receive_answer, resume>{sent_by::self})

RESALEHUB_DECIDE_BY_HANDLE()

// -- ask, show, index, feed -----------------------------------------------------------------------

view view_of(const state& s, const entity_id& viewer) {
  const auto viewer_role = sent_by::staff_or_operator.includes(viewer) ? role::staff : role::seller;
  const bool is_sent =
      !s.transfer_ref.empty() && (s.phase == phase::processing || s.phase == phase::paid);
  return {.details = s.details,
          .currency = s.details.amount.currency,
          .status = s.phase,
          .arrival_date = s.arrival_date,
          .failure = s.is_overdue ? std::string{payout_port::lacks_funds_code} : s.failure,
          .carried_to = s.carried_to,
          .version = s.version,
          .allowed_actions = table.allowed_actions(s.phase, viewer_role),
          .sent = is_sent ? std::optional{amount_to_send(s)} : std::nullopt,
          .waits_until = s.waits_until};
}

std::string push_body_json(const state& s) {
  return push_types::payout_updated.body(event_data_of(s));
}

result<reply_value> ask(const state& s, const query&, const context& ctx) {
  const bool may_see = ctx.is_from(sent_by::staff_or_operator) || ctx.caller == s.details.seller_id;
  if (s.phase == phase::absent || !may_see) return entity_not_found();
  return reply_value{view_of(s, ctx.caller)};
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  staff_list::add_rows(s, rows);
  if (s.phase == phase::absent) return;
  const auto key = row_key::newest_first(s.details.created_at, s.details.id);
  rows.push_back({.index = seller_payouts_index(s.details.seller_id), .key = key, .value = {}});
  if (is_stuck(s)) rows.push_back({.index = std::string{stuck_index}, .key = key, .value = {}});
}

constexpr auto payout_events = make_event_types<event_data>(
    {{"payout.created", "A payout has claimed the available balance of a seller."},
     {"payout.paid", "A payout has arrived at the seller's bank."},
     {"payout.failed", "A payout has failed and waits for an operator."},
     {"payout.cancelled",
      "An operator cancelled a payout, its account was closed, or the seller could no longer be "
      "paid after it had waited. The amount goes back to the balance."},
     {"payout.kept", "A payout is too small for the bank. The next one takes its money along."},
     {"payout.returned", "The bank returned a payout. The amount goes back to the balance."}},
    R"({"status": "paid", "failure": null})");

void add_feed_events(const state& s, const event& e, feed_writer& feed) {
  const auto add = [&](event_name<event_data> type) {
    feed.add(type, event_data_of(s), {s.details.seller_id});
  };
  if (std::holds_alternative<created>(e)) add(payout_events["payout.created"]);
  if (std::holds_alternative<paid>(e)) add(payout_events["payout.paid"]);
  if (std::holds_alternative<failed>(e)) add(payout_events["payout.failed"]);
  if (std::holds_alternative<cancelled>(e)) add(payout_events["payout.cancelled"]);
  if (std::holds_alternative<kept>(e)) add(payout_events["payout.kept"]);
  if (std::holds_alternative<returned>(e)) add(payout_events["payout.returned"]);
}

std::vector<user_id> data_owners(const state& s) { return {s.details.seller_id}; }
bool has_open_money(const state& s) {
  if (s.phase == phase::cancelled || s.phase == phase::returned) return !s.carried_to;
  return s.phase != phase::paid && s.phase != phase::kept;
}

RESALEHUB_ENTITY_KIND("payout", .transitions = table.describe(),
                      .event_types = describe_events(payout_events),
                      .personal_data = personal_data_use::exported_view,
                      .at_trial_end = trial_fate::removed,
                      .indexes = {staff_list::rule,
                                  {"payouts", row_slot::id_ends_key},
                                  {"stuck_payouts", row_slot::id_ends_key},
                                  {"ledger", row_slot::id_text_starts_key}})

}  // namespace resalehub::payout
