#include "actors/money/payout_account.hpp"

#include <algorithm>

#include "actors/entity/channels.hpp"
#include "actors/entity/push_types.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/sandbox/sandbox_payout.hpp"
#include "base/encoding/json.hpp"

namespace resalehub::payout_account {

// -- apply ----------------------------------------------------------------------------------------

namespace {

void apply_event(state& s, const link_requested& e) {
  s.seller = e.seller;
  s.schedule = e.schedule;
  s.waiting.push_back(e.request);
  if (s.phase == phase::absent || s.phase == phase::closed) s.phase = phase::pending;
}
void apply_event(state& s, const link_answered&) {
  s.waiting.clear();
  ++s.onboardings;
}
void apply_event(state& s, const connected& e) { s.account_ref = e.account_ref; }
void apply_event(state& s, const read_requested&) { ++s.reads; }
void apply_event(state& s, const requirements_changed& e) { s.requirements = e.requirements; }
void apply_event(state& s, const activated&) { s.phase = phase::active; }
void apply_event(state& s, const restricted&) { s.phase = phase::restricted; }
void apply_event(state& s, const rejected&) { s.phase = phase::rejected; }
void apply_event(state& s, const closed&) {
  s.phase = phase::closed;
  s.account_ref.clear();
  s.requirements.clear();
  s.minimum.reset();
  s.awaits_confirmation.reset();
  ++s.reads;
}
void apply_event(state& s, const minimum_changed& e) { s.minimum = e.minimum; }
void apply_event(state& s, const bank_added& e) { s.banks.push_back(e.bank); }
void apply_event(state& s, const standing_notice& e) { s.standing = e; }
void apply_event(state& s, const bank_refused& e) { s.refusal = e; }
void apply_event(state& s, const refusal_ended&) { s.refusal.reset(); }
void apply_event(state& s, const confirmation_requested&) { s.awaits_confirmation = true; }
void apply_event(state& s, const details_confirmed&) { s.awaits_confirmation.reset(); }

}  // namespace

RESALEHUB_APPLY_BY_EVENT()

// -- decide ---------------------------------------------------------------------------------------

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<onboard>, role::seller, phase::pending},
    {phase::pending, action<onboard>, role::seller, phase::pending},
    {phase::pending, action<activated>, role::system, phase::active},
    {phase::pending, action<rejected>, role::system, phase::rejected},
    {phase::active, action<onboard>, role::seller, phase::active},
    {phase::active, action<restricted>, role::system, phase::restricted},
    {phase::active, action<rejected>, role::system, phase::rejected},
    {phase::restricted, action<onboard>, role::seller, phase::restricted},
    {phase::restricted, action<activated>, role::system, phase::active},
    {phase::restricted, action<rejected>, role::system, phase::rejected},
    {phase::rejected, action<activated>, role::system, phase::active},
    {phase::rejected, action<restricted>, role::system, phase::restricted},
    // A rejected seller gets no new account by closing the old one.
    {phase::pending, action<closed>, role::system, phase::closed},
    {phase::active, action<closed>, role::system, phase::closed},
    {phase::restricted, action<closed>, role::system, phase::closed},
    {phase::closed, action<onboard>, role::seller, phase::pending},
});

constexpr std::size_t waiting_requests_max = 16;
/// The account is read this long after each onboarding link, in case the webhook is lost.
constexpr milliseconds onboarding_time = std::chrono::hours{1};
constexpr milliseconds new_bank_hold = std::chrono::days{1};

/// The phase is the provider's verdict. The status also counts the seller's missing confirmation.
phase status_of(const state& s) {
  return s.phase == phase::active && s.awaits_confirmation ? phase::restricted : s.phase;
}

std::vector<std::string> requirements_of(const state& s) {
  auto all = s.requirements;
  if (s.awaits_confirmation) all.emplace_back(confirmation_requirement);
  return all;
}

std::string onboarding_step(const state& s) {
  return (s.account_ref.empty() ? "create/" : "link/") + std::to_string(s.onboardings);
}
std::string read_step(const state& s) { return "read/" + std::to_string(s.reads); }
/// The tag of a request to a bank account is this text, followed by the id of that account.
std::string bank_step(const state& s) { return "bank/" + std::to_string(s.reads) + '/'; }

void record(state& s, decision<event>& d, const event& e) {
  payout_account::apply(s, e);
  d.events.push_back(e);
}

void request_link(const state& s, decision<event>& d, const context& ctx) {
  d.effects.emplace_back(payout_port::make_call(ctx.self, onboarding_step(s),
                                                payout_port::create_link{s.account_ref}));
}

void request_read(state& s, decision<event>& d, const context& ctx) {
  record(s, d, read_requested{});
  d.effects.emplace_back(
      payout_port::make_call(ctx.self, read_step(s), payout_port::read_account{s.account_ref}));
}

send report_to_balance(const state& s) {
  return send_to(
      balance::derive_id(s.seller),
      balance::set_destination{{.account_version = s.version,
                                .account_ref = status_of(s) == phase::active ? s.account_ref : "",
                                .schedule = s.schedule,
                                .minimum = s.minimum}});
}

void announce_phase(const state& s, decision<event>& d) {
  d.effects.emplace_back(
      push_types::payout_account_updated.to(user_channel(s.seller), view_of(s, s.seller)));
  d.effects.emplace_back(report_to_balance(s));
}

/// Lets the provider's webhooks find the entity, and takes the provider's minimum over.
void record_details(state& s, decision<event>& d, const payout_port::account_report& report,
                    const context& ctx) {
  d.effects.emplace_back(
      store_row{.index = provider_index(s.account_ref), .key = to_text(ctx.self), .value = {}});
  if (!report.limit || s.minimum == report.limit->minimum) return;
  record(s, d, minimum_changed{report.limit->minimum});
  if (s.phase == phase::active) d.effects.emplace_back(report_to_balance(s));
}

void record_report(state& s, decision<event>& d, const payout_port::account_report& report) {
  const auto verdict = report.is_rejected  ? event{rejected{}}
                       : report.is_enabled ? event{activated{}}
                                           : event{restricted{}};
  const bool changes_phase = visit_one(
      [&](const auto& one) { return table.next(s.phase, one, role::system).ok(); }, verdict);
  if (report.requirements != s.requirements)
    record(s, d, requirements_changed{report.requirements, changes_phase});
  if (!changes_phase) return;
  record(s, d, verdict);
  announce_phase(s, d);
}

void end_refusal(state& s, decision<event>& d) {
  if (!s.refusal) return;
  d.effects.emplace_back(
      restriction::report_phase(s.refusal->statement, s.seller, restriction::phase::ended));
  record(s, d, refusal_ended{});
}

void state_reasons(state& s, decision<event>& d, const bank_account::bank_account_id& bank,
                   const context& ctx) {
  const bool is_due = ctx.settings && ctx.settings->duties().notices.on;
  if (!is_due || (s.refusal && s.refusal->bank == bank)) return;
  end_refusal(s, d);
  const restriction::statement reasons{.measure = restriction::measure::payouts_stopped,
                                       .category = restriction::category::linked_account,
                                       .automation = restriction::automation::decision};
  record(s, d, bank_refused{bank, restriction::impose(s.seller, reasons, ctx, d.effects)});
}

/// Gives the seller time to read the mail about a change that somebody else may have made.
void hold_for_new_bank(const state& s, decision<event>& d, const context& ctx) {
  if (!market::safeguards_in(ctx).payout_checks) return;
  d.effects.emplace_back(
      send_to(balance::derive_id(s.seller), balance::hold{ctx.now + new_bank_hold}));
}

/// Lets the seller use a bank account, and reads the account again.
void admit_bank(state& s, decision<event>& d, const bank_account::bank_account_id& bank,
                const context& ctx) {
  if (!s.banks.empty()) hold_for_new_bank(s, d, ctx);
  record(s, d, bank_added{bank});
  if (s.standing.is_restricted) d.effects.emplace_back(send_to(bank, s.standing));
  if (!s.account_ref.empty()) request_read(s, d, ctx);
}

/// Records the report, unless it has a new bank account, which is checked for bans first.
void check_report(state& s, decision<event>& d, const payout_port::account_report& report,
                  const context& ctx) {
  if (report.is_rejected) return record_report(s, d, report);
  for (const auto& hash : report.bank_hashes) {
    const auto bank = bank_account::derive_id(hash, ctx.parts);
    if (std::ranges::find(s.banks, bank) != s.banks.end()) continue;
    d.effects.emplace_back(
        send_to(bank, bank_account::check_seller{}, bank_step(s) + to_text(bank)));
    return;
  }
  end_refusal(s, d);
  record_report(s, d, report);
}

/// If the check has passed, the account is read again. That read checks the next bank account, or
/// records the provider's verdict.
decision<event> handle_answer_of_bank(state s, const receive_answer& c, const context& ctx) {
  decision<event> d{.reply = empty_reply()};
  if (!c.tag.starts_with(bank_step(s))) return d;
  const auto bank = id_from_text<bank_account::bank_account_id>(c.tag.substr(bank_step(s).size()));
  check(bank.has_value(), "the tag names a bank account");
  if (!c.refused) {
    admit_bank(s, d, *bank, ctx);
    return d;
  }
  record_report(
      s, d, {.account_ref = s.account_ref, .requirements = {std::string{other_bank_requirement}}});
  state_reasons(s, d, *bank, ctx);
  return d;
}

void answer_waiting_requests(state& s, decision<event>& d, const payout_port::outcome& outcome) {
  const auto waiting = s.waiting;
  const auto* link = std::get_if<payout_port::onboarding_link>(&outcome);
  record(s, d, link_answered{.is_announced = link != nullptr});
  deferred_reply reply{.request = {}, .by = s.seller};
  if (link != nullptr) {
    auto shown = view_of(s, s.seller);
    shown.onboarding = *link;
    reply.content = reply_value{shown};
  } else if (const auto* refusal = std::get_if<payout_port::refused>(&outcome)) {
    reply.content =
        problem{code::provider_error, "the payout provider has refused the request"}.with(
            "failure_code", refusal->failure_code);
  }
  for (const auto& request : waiting) {
    reply.request = request;
    d.deferred_replies.push_back(reply);
  }
}

void record_closure(state& s, decision<event>& d, const context& ctx) {
  if (!table.next(s.phase, closed{}, role::system)) return;
  // The answer to their call would no longer be recognised.
  if (!s.waiting.empty())
    answer_waiting_requests(s, d,
                            payout_port::refused{std::string{payout_port::closed_account_code}});
  d.effects.emplace_back(
      erase_row{.index = provider_index(s.account_ref), .key = to_text(ctx.self)});
  record(s, d, closed{});
  announce_phase(s, d);
}

result<decision<event>> handle(state s, const onboard& c, const context& ctx) {
  const auto seller = balance::seller_of(ctx.self);
  if (ctx.caller != seller) return entity_not_found();
  TRY_VOID(table.next(s.phase, c, role::seller));
  decision<event> d{.reply = {.content = reply_deferred{}}};
  if (std::find(s.waiting.begin(), s.waiting.end(), ctx.request) != s.waiting.end()) return d;
  if (s.waiting.size() == waiting_requests_max)
    return problem{code::overloaded, "the payout provider has not answered your earlier requests"};
  const bool has_new_schedule = c.schedule != s.schedule;
  record(s, d, link_requested{.seller = seller, .request = ctx.request, .schedule = c.schedule});
  // The provider may report new bank details later than the next payout leaves.
  if (s.phase == phase::active) hold_for_new_bank(s, d, ctx);
  if (has_new_schedule) d.effects.emplace_back(report_to_balance(s));
  if (s.waiting.size() > 1) return d;
  if (s.account_ref.empty()) {
    d.effects.emplace_back(payout_port::make_call(
        ctx.self, onboarding_step(s),
        payout_port::create_account{derive_id(seller), c.country, c.email, c.is_private}));
  } else {
    request_link(s, d, ctx);
    request_read(s, d, ctx);
  }
  return d;
}

result<decision<event>> handle(state s, const psp::refresh&, const context& ctx) {
  if (s.account_ref.empty()) return entity_not_found();
  decision<event> d;
  request_read(s, d, ctx);
  return d;
}

result<decision<event>> handle(const state& s, const read_again&, const context& ctx) {
  if (ctx.caller != s.seller) return entity_not_found();
  return handle(s, psp::refresh{}, ctx);
}

result<decision<event>> handle(state s, const request_confirmation&, const context& ctx) {
  if (ctx.caller != balance::seller_of(ctx.self)) return entity_not_found();
  decision<event> d{.reply = empty_reply()};
  if (s.awaits_confirmation || (s.account_ref.empty() && s.waiting.empty())) return d;
  record(s, d, confirmation_requested{});
  announce_phase(s, d);
  return d;
}

result<decision<event>> handle(state s, const confirm_details&, const context& ctx) {
  if (ctx.caller != balance::seller_of(ctx.self)) return entity_not_found();
  decision<event> d;
  if (!s.awaits_confirmation) return d;
  record(s, d, details_confirmed{});
  announce_phase(s, d);
  return d;
}

result<decision<event>> handle(state s, const discard_details&, const context& ctx) {
  if (ctx.caller != balance::seller_of(ctx.self)) return entity_not_found();
  if (!s.awaits_confirmation || !table.next(s.phase, closed{}, role::system))
    return problem{code::invalid_transition, "these details cannot be discarded"};
  decision<event> d;
  end_refusal(s, d);
  record_closure(s, d, ctx);
  return d;
}

result<decision<event>> handle(const state& s, const standing_notice& c, const context& ctx) {
  if (ctx.caller != balance::seller_of(ctx.self)) return entity_not_found();
  decision<event> d;
  if (c.number <= s.standing.number) return d;
  d.events = {c};
  for (const auto& bank : s.banks) d.effects.emplace_back(send_to(bank, c));
  return d;
}

result<decision<event>> handle(state s, const restriction::lift&, const context& ctx) {
  decision<event> d;
  if (!s.refusal || ctx.caller != s.refusal->statement) return d;
  const auto bank = s.refusal->bank;
  end_refusal(s, d);
  admit_bank(s, d, bank, ctx);
  return d;
}

result<decision<event>> handle(state s, const receive_answer& c, const context& ctx) {
  if (c.tag.starts_with("bank/")) return handle_answer_of_bank(std::move(s), c, ctx);
  decision<event> d;
  const auto outcome = payout_port::outcome_of(c);
  const auto* report = std::get_if<payout_port::account_report>(&outcome);
  if (c.tag == read_step(s) && report != nullptr && report->is_closed) {
    record_closure(s, d, ctx);
  } else if (c.tag == read_step(s) && report != nullptr) {
    record_details(s, d, *report, ctx);
    check_report(s, d, *report, ctx);
  }
  if (c.tag != onboarding_step(s) || s.waiting.empty()) return d;
  if (report != nullptr) {
    record(s, d, connected{report->account_ref});
    record_details(s, d, *report, ctx);
    record_report(s, d, *report);
    request_link(s, d, ctx);
    return d;
  }
  answer_waiting_requests(s, d, outcome);
  if (!s.account_ref.empty())
    d.effects.emplace_back(
        set_timer_at<command>("refresh", ctx.now + onboarding_time, psp::refresh{}));
  return d;
}

}  // namespace

RESALEHUB_SENDERS(sent<onboard, read_again, standing_notice, request_confirmation, confirm_details,
                       discard_details>{sent_by::person},
                  sent<psp::refresh>{
                      sent_by::self |
                      sent_by::entity<provider_event_id, sandbox_bank::bank_id, payout_id>},
                  sent<restriction::lift>{sent_by::entity<restriction::restriction_id>},
                  sent<receive_answer>{sent_by::self})

RESALEHUB_DECIDE_BY_HANDLE()

// -- ask, show, feed ------------------------------------------------------------------------------

view view_of(const state& s, const entity_id&) {
  auto actions = table.allowed_actions(s.phase, role::seller);
  if (s.awaits_confirmation) actions.emplace_back("confirm");
  if (s.awaits_confirmation && table.next(s.phase, closed{}, role::system))
    actions.emplace_back("discard");
  return {.status = status_of(s),
          .requirements = requirements_of(s),
          .version = s.version,
          .allowed_actions = std::move(actions),
          .needs_country = s.account_ref.empty()};
}

result<reply_value> ask(const state& s, const query&, const context& ctx) {
  if (ctx.caller != balance::seller_of(ctx.self)) return entity_not_found();
  return reply_value{view_of(s, ctx.caller)};
}

constexpr auto account_events = make_event_types<event_data>(
    {{"payout_account.updated", "The status or the requirements have changed."},
     {"payout_account.link_created",
      "The seller got a link to enter or change their bank details."}},
    R"({"status": "active", "requirements": []})");

void add_feed_events(const state& s, const event& e, feed_writer& feed) {
  const auto add = [&](event_name<event_data> type) {
    feed.add(type,
             {.seller_id = s.seller, .status = status_of(s), .requirements = requirements_of(s)},
             {s.seller});
  };
  const auto* changed = std::get_if<requirements_changed>(&e);
  if ((changed != nullptr && !changed->changes_phase) || std::holds_alternative<activated>(e) ||
      std::holds_alternative<restricted>(e) || std::holds_alternative<rejected>(e) ||
      std::holds_alternative<closed>(e) || std::holds_alternative<confirmation_requested>(e) ||
      std::holds_alternative<details_confirmed>(e))
    add(account_events["payout_account.updated"]);
  if (const auto* link = std::get_if<link_answered>(&e); link != nullptr && link->is_announced)
    add(account_events["payout_account.link_created"]);
}

std::vector<user_id> data_owners(const state&) { return {}; }

RESALEHUB_ENTITY_KIND("payout_account", .transitions = table.describe(),
                      .event_types = describe_events(account_events),
                      .personal_data = personal_data_use::exported_view,
                      .at_trial_end = trial_fate::removed,
                      .indexes = {{"provider_accounts", row_slot::id_text_starts_key}},
                      .reads_settings = true)

}  // namespace resalehub::payout_account
