#include "actors/staff/moderation_case.hpp"

#include <algorithm>

#include "actors/accounts/user/user.hpp"
#include "actors/catalog/listing/listing.hpp"
#include "actors/catalog/picture.hpp"
#include "actors/catalog/question.hpp"
#include "actors/community/review.hpp"
#include "actors/community/room.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/market/figure_names.hpp"
#include "actors/staff/case_reasons.hpp"
#include "actors/staff/common_case.hpp"
#include "actors/staff/content_notice.hpp"
#include "actors/staff/rule_matcher.hpp"

namespace resalehub::moderation_case {

std::string author_cases_index(const user_id& author) { return "cases/" + to_text(author); }
std::string copies_index(const user_id& author) { return "cases/copies/" + to_text(author); }
std::string earlier_contents_index(const entity_id& of_case) {
  return "evidence/" + to_text(of_case);
}

std::optional<problem> check_claim(const assignment& of, const moderator& by, instant now) {
  if (of.author == by.id || (of.decided_by == by.id && !by.is_administrator))
    return problem{code::forbidden, "another moderator has to decide this case"};
  if (of.lease && of.lease->moderator_id != by.id && now < of.lease->until)
    return problem{code::lease_lost, "another moderator has claimed this case"};
  return std::nullopt;
}

namespace {

using moderation::content_status;
using decision_result = result<decision<event>>;

constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<queued>, role::system, phase::queued},
    {phase::queued, action<auto_blocked>, role::system, phase::auto_blocked},
    {phase::queued, action<claim>, role::staff, phase::queued},
    {phase::queued, action<decide_>, role::staff, phase::decided},
    {phase::queued, action<corrected>, role::system, phase::decided},
    {phase::queued, action<departure::end_trade>, role::saga, phase::decided},
    {phase::absent, action<corrected>, role::system, phase::decided},
    {phase::auto_blocked, action<appeal>, role::owner, phase::appealed},
    {phase::decided, action<appeal>, role::owner, phase::appealed},
    {phase::appealed, action<claim>, role::staff, phase::appealed},
    {phase::appealed, action<decide_>, role::staff, phase::upheld},
    {phase::appealed, action<overturned>, role::system, phase::overturned},
    // The content was changed or reported again.
    {phase::auto_blocked, action<queued>, role::system, phase::queued},
    {phase::decided, action<queued>, role::system, phase::queued},
    {phase::appealed, action<queued>, role::system, phase::queued},
    {phase::upheld, action<queued>, role::system, phase::queued},
    {phase::overturned, action<queued>, role::system, phase::queued},
    // The author's account was deleted.
    {phase::queued, action<closed>, role::system, phase::closed},
    {phase::appealed, action<closed>, role::system, phase::closed},
});

/// Each report and each matching rule moves a case forward in the queue by this much waiting time.
constexpr milliseconds head_start_per_point{600'000};

case_id id_of(const state& s) { return moderation::case_of(s.content.entity, s.content.item); }
bool is_open(const state& s) { return s.phase == phase::queued || s.phase == phase::appealed; }
std::uint64_t waiting_notices(const state& s) {
  return static_cast<std::uint64_t>(std::ranges::count_if(
      s.waiting, [](const entity_id& one) { return notice_id::has_same_kind(one); }));
}
std::uint64_t score_of(const state& s) {
  return s.rules.size() + s.reports.size() + waiting_notices(s);
}

bool gives_reasons(const context& ctx) { return ctx.settings && ctx.settings->duties().notices.on; }

bool is_staff(const state& s, const entity_id& caller) {
  return s.phase != phase::absent && sent_by::staff.includes(caller);
}
bool is_informed_author(const state& s, const entity_id& caller) {
  return s.is_known_to_author && caller == s.content.author;
}
bool has_lease(const state& s, const user_id& by) { return s.lease && s.lease->moderator_id == by; }

assignment assignment_of(const state& s) {
  return {.author = s.content.author,
          .decided_by = s.first_ruling ? s.first_ruling->moderator_id : std::nullopt,
          .lease = s.lease};
}

content_status status_after(outcome chosen) {
  if (chosen == outcome::approve || chosen == outcome::warn) return content_status::approved;
  return chosen == outcome::request_changes ? content_status::changes_requested
                                            : content_status::rejected;
}

std::vector<outcome> allowed_decisions(const state& s) {
  if (!is_open(s)) return {};
  if (s.phase == phase::appealed) return {outcome::approve, outcome::reject};
  std::vector all{outcome::approve, s.standing.is_public() ? outcome::remove : outcome::reject,
                  outcome::warn, outcome::suspend};
  if (s.content.kind == moderation::content_kind::listing && s.content.item == 0)
    all.push_back(outcome::request_changes);
  return all;
}

/// A request for changes has no appeal: the seller can edit the listing, so overturning it could
/// publish a text that no moderator has seen. The seller submits the listing again instead.
std::optional<instant> appeal_deadline(const state& s) {
  if (!s.first_ruling || s.appeal_text) return std::nullopt;
  const auto chosen = s.first_ruling->body.decision;
  if (chosen == outcome::approve || chosen == outcome::request_changes) return std::nullopt;
  return s.first_ruling->at + (s.restriction_id ? restriction::complaint_period : appeal_period);
}

// -- decide ---------------------------------------------------------------------------------------

void send_verdict(const state& s, content_status status, decision<event>& d) {
  const moderation::verdict given{.content = s.content,
                                  .standing = {.status = status, .revision = s.standing.revision}};
  d.events.push_back(verdict_sent{});
  d.effects.push_back(
      send_to_one_of<user_id, listing_id, picture_id, question::question_id, review_id, room_id>(
          s.content.entity, given, "verdict"));
}

send suspend_author(const state& s, const decide_& c, const context& ctx) {
  const auto why = c.body.policy_ref.value_or(policy::other);
  const auto reason = enum_from_name<user::restriction_reason>(name_of(why));
  user::set_standing change{.standing = account_standing::suspended,
                            .reason = reason.value_or(user::restriction_reason::other)};
  if (gives_reasons(ctx)) {
    change.statement = statement_of_ruling(s, c);
    change.statement->measure = restriction::measure::account_suspended;
    change.statement->content.reset();
  }
  return send_to(s.content.author, change);
}

void impose_restriction(const user_id& author, const restriction::statement& reasons,
                        const context& ctx, decision<event>& d) {
  d.events.push_back(restriction_imposed{restriction::impose(author, reasons, ctx, d.effects)});
}

void advance_restriction(const state& s, restriction::phase to,
                         const std::optional<explanation>& text, decision<event>& d) {
  if (s.restriction_id)
    d.effects.push_back(restriction::report_phase(*s.restriction_id, s.content.author, to, text));
}

send answer_notice(const entity_id& notice, report_outcome result) {
  return send_to(notice_id{notice}, notice_decision{result});
}

void answer_reporters(const state& s, report_outcome result, decision<event>& d) {
  if (s.waiting.empty()) return;
  reporters_answered e{.people = {}, .outcome = result};
  for (const auto& one : s.waiting) {
    if (notice_id::has_same_kind(one)) d.effects.push_back(answer_notice(one, result));
    else e.people.emplace_back(one);
  }
  d.events.push_back(std::move(e));
}

/// Returns true if a later submission or a decision to hide the content has overtaken this one.
bool is_outdated(const state& s, const moderation::submission& seen) {
  if (s.phase == phase::closed) return true;
  if (seen.standing.revision != s.standing.revision)
    return seen.standing.revision < s.standing.revision;
  return !s.standing.is_public() || !seen.standing.is_public();
}

bool has_other_content(const state& s, const moderation::submission& seen) {
  return seen.content.text != s.content.text || seen.content.picture_url != s.content.picture_url;
}

void enqueue(const state& s, const moderation::submission& seen, const context& ctx,
             decision<event>& d) {
  queued e{.submission = seen, .at = ctx.now};
  if (seen.standing.status == content_status::pending) e.held_at = ctx.now;
  if (is_spam(seen)) e.copy_number = s.version;
  d.events.emplace_back(std::move(e));
  if (s.phase != phase::overturned) advance_restriction(s, restriction::phase::ended, {}, d);
  if (s.phase != phase::queued || !has_other_content(s, seen)) return;
  const earlier_content replaced{.text = s.content.text.unmarked(),
                                 .picture_url = s.content.picture_url,
                                 .replaced_at = ctx.now};
  d.effects.push_back(store_row{.index = earlier_contents_index(ctx.self),
                                .key = row_key::ascending(s.version),
                                .value = packed(replaced)});
}

decision_result handle(const state& s, const moderation::submission& c, const context& ctx) {
  if (ctx.self != moderation::case_of(ctx.caller, c.content.item)) return entity_not_found();
  decision<event> d;
  if (is_outdated(s, c)) return d;
  // After a report or a decision, a moderator looks at the correction, too.
  if (c.standing.is_public() && c.rules.empty() && s.reports.empty() && s.waiting.empty() &&
      table.next(s.phase, corrected{}, role::system))
    return decision<event>{.events = {corrected{.submission = c, .at = ctx.now}}};
  enqueue(s, c, ctx, d);
  if (c.standing.status != content_status::rejected) return d;
  if (gives_reasons(ctx)) impose_restriction(c.content.author, statement_of_block(c), ctx, d);
  d.events.push_back(auto_blocked{ctx.now});
  answer_reporters(s, report_outcome::removed, d);
  return d;
}

decision_result handle(const state& s, const report& c, const context& ctx) {
  if (ctx.caller != c.complaint.reporter.id) return entity_not_found();
  if (ctx.caller == c.seen.content.author)
    return problem{code::forbidden, "you cannot report your own content"};
  decision<event> d;
  if (is_outdated(s, c.seen)) return d;
  const bool is_new =
      std::ranges::count(s.reports, c.complaint.reporter, &complaint::reporter) == 0;
  if ((is_new && !is_open(s)) || has_other_content(s, c.seen)) enqueue(s, c.seen, ctx, d);
  if (!is_new) return d;
  reported e{c.complaint};
  if (s.reports.size() >= first_reports_max) e.complaint.note.reset();
  d.events.push_back(std::move(e));
  if (gives_reasons(ctx) && s.waiting.size() < waiting_max)
    d.events.push_back(decision_awaited{ctx.caller});
  return d;
}

/// Opens the case with the later of its own content and `seen`, unless it is open. Returns false if
/// the case has hidden the content or has ended.
bool try_open(const state& s, const std::optional<moderation::submission>& seen, const context& ctx,
              decision<event>& d) {
  if (seen && !is_outdated(s, *seen)) {
    if (!is_open(s) || has_other_content(s, *seen)) enqueue(s, *seen, ctx, d);
    return true;
  }
  if (s.phase == phase::queued) return true;
  if (s.phase == phase::absent || s.phase == phase::closed || !s.standing.is_public()) return false;
  if (!is_open(s)) enqueue(s, {.content = s.content, .standing = s.standing}, ctx, d);
  return true;
}

decision_result handle(const state& s, const await_decision& c, const context& ctx) {
  decision<event> d;
  if (std::ranges::count(s.waiting, ctx.caller) > 0) return d;
  if (s.waiting.size() >= waiting_max)
    return problem{code::limit_exceeded, "too many reports wait for this case"};
  if (try_open(s, c.seen, ctx, d)) d.events.push_back(decision_awaited{ctx.caller});
  else
    d.effects.push_back(answer_notice(
        ctx.caller, s.phase == phase::closed ? report_outcome::gone : report_outcome::removed));
  return d;
}

lease_changed lease_for(const claim& c, const context& ctx) {
  return {case_lease{.moderator_id = c.by.id, .until = ctx.now + c.lease_ms}};
}

decision_result handle(const state& s, const take_up& c, const context& ctx) {
  decision<event> d;
  if (!try_open(s, c.seen, ctx, d))
    return problem{code::invalid_transition, "this content is hidden already"};
  const auto claimed =
      is_open(s) ? assignment_of(s)
                 : assignment{.author = c.seen.content.author, .decided_by = {}, .lease = {}};
  TRY_VOID(check_claim(claimed, c.claim.by, ctx.now));
  d.events.push_back(lease_for(c.claim, ctx));
  return d;
}

decision_result handle(const state& s, const claim& c, const context& ctx) {
  if (!is_staff(s, ctx.caller)) return entity_not_found();
  TRY_VOID(table.next(s.phase, c, role::staff));
  TRY_VOID(check_claim(assignment_of(s), c.by, ctx.now));
  return decision<event>{.events = {lease_for(c, ctx)}};
}

decision_result handle(const state& s, const release& c, const context& ctx) {
  // The reply names the reporters.
  if (!is_staff(s, ctx.caller) || c.by == s.content.author) return entity_not_found();
  if (!has_lease(s, c.by)) return decision<event>{};
  return decision<event>{.events = {lease_changed{}}};
}

decision<event> rule_on_content(const state& s, const decide_& c, const context& ctx,
                                bool is_quiet = false) {
  const auto chosen = c.body.decision;
  const ruling made{.body = c.body, .moderator_id = c.by, .at = ctx.now};
  const bool is_appeal = s.phase == phase::appealed;
  const bool upholds = is_appeal && chosen == outcome::reject;
  const auto status = upholds ? s.standing.status : status_after(chosen);
  const bool hides = status != content_status::approved;
  decision<event> d;
  if (is_appeal) {
    d.events.push_back(upholds ? event{upheld{made}} : event{overturned{made}});
    advance_restriction(s, upholds ? restriction::phase::upheld : restriction::phase::reversed,
                        c.body.note, d);
    const bool has_suspended = s.first_ruling && s.first_ruling->body.decision == outcome::suspend;
    if (!upholds && has_suspended && has_format<10>(ctx.format))
      d.effects.push_back(send_to(s.content.author, user::set_standing{account_standing::good}));
  } else {
    if (hides && gives_reasons(ctx))
      impose_restriction(s.content.author, statement_of_ruling(s, c), ctx, d);
    decided e{.ruling = made};
    if (is_quiet) e.is_quiet = true;
    d.events.emplace_back(std::move(e));
  }
  if (status != s.standing.status && !s.verdict_under_way) send_verdict(s, status, d);
  answer_reporters(s, hides ? report_outcome::removed : report_outcome::kept, d);
  return d;
}

/// An expired lease still counts until another moderator claims the case.
decision_result handle(const state& s, const decide_& c, const context& ctx) {
  if (!is_staff(s, ctx.caller)) return entity_not_found();
  TRY_VOID(table.next(s.phase, c, role::staff));
  if (!has_lease(s, c.by)) return problem{code::lease_lost, "claim this case and read it again"};
  const auto chosen = c.body.decision;
  if (std::ranges::count(allowed_decisions(s), chosen) == 0)
    return invalid_field("/decision", code::validation_failed, "must be one of allowed_decisions");
  if (chosen != outcome::approve && !c.body.policy_ref)
    return invalid_field("/policy_ref", code::validation_failed, "is required for this decision");
  TRY_VOID(restriction::check_ground(c.body.ground, c.body.reference));
  const bool restricts = chosen != outcome::approve && chosen != outcome::warn;
  if (restricts && s.phase != phase::appealed && gives_reasons(ctx))
    TRY_VOID(restriction::check_clause(statement_of_ruling(s, c), *ctx.settings));
  decision<event> d;
  if (s.copies) {
    TRY_VOID(decide_copies(*s.copies, c, d));
    d.events.emplace_back(decided{{.body = c.body, .moderator_id = c.by, .at = ctx.now}});
  } else {
    d = rule_on_content(s, c, ctx);
  }
  if (chosen == outcome::suspend) d.effects.push_back(suspend_author(s, c, ctx));
  return d;
}

decision_result handle(const state& s, const decide_copy& c, const context& ctx) {
  if (s.copy_number.value_or(UINT64_MAX) != c.number) return decision<event>{};
  if (c.decision) return rule_on_content(s, *c.decision, ctx, c.is_quiet);
  return decision<event>{.events = {queued{.submission = {s.content, s.standing}, .at = ctx.now}}};
}

/// The ban has taken the author's listings off sale, and has its own statement of reasons. Other
/// public content, such as a review, outlasts the ban, so a moderator still decides on it.
decision_result handle(const state& s, const departure::end_trade&, const context& ctx) {
  if (departure::person_of(ctx.caller) != s.content.author) return entity_not_found();
  const bool is_public = s.standing.is_public();
  decision<event> d{.reply = empty_reply()};
  if (s.phase != phase::queued || s.copies ||
      (is_public && s.content.kind != moderation::content_kind::listing))
    return d;
  const decide_body body{.decision = is_public ? outcome::remove : outcome::reject,
                         .policy_ref = policy::other};
  d.events.emplace_back(
      decided{.ruling = {.body = body, .moderator_id = {}, .at = ctx.now}, .is_quiet = true});
  if (!s.verdict_under_way) send_verdict(s, content_status::rejected, d);
  answer_reporters(s, report_outcome::removed, d);
  return d;
}

/// The restriction has checked the deadline of the appeal that it passes on.
decision_result handle(const state& s, const appeal& c, const context& ctx) {
  const bool is_passed_on = s.restriction_id && ctx.caller == *s.restriction_id;
  if (!is_passed_on && !is_informed_author(s, ctx.caller)) return entity_not_found();
  if (s.appeal_text == c.body.text && s.phase == phase::appealed) return decision<event>{};
  TRY_VOID(table.next(s.phase, c, role::owner));
  const auto deadline = appeal_deadline(s);
  if (!deadline || (!is_passed_on && ctx.now > *deadline + ctx.time_lost_since(s.first_ruling->at)))
    return invalid_transition_problem(action<appeal>, name_of(s.phase), {});
  decision<event> d{.events = {appealed{.text = c.body.text, .at = ctx.now}}};
  if (!is_passed_on) advance_restriction(s, restriction::phase::appealed, c.body.text, d);
  return d;
}

decision_result handle(const state& s, const receive_answer&, const context&) {
  decision<event> d;
  if (!s.verdict_under_way) return d;
  d.events.push_back(verdict_arrived{});
  if (s.verdict_under_way != s.standing && s.standing.status != content_status::pending)
    send_verdict(s, s.standing.status, d);
  return d;
}

decision_result handle(const state& s, const erase_person& c, const context&) {
  decision<event> d;
  if (c.person != s.content.author || !is_open(s)) return d;
  d.events.push_back(closed{});
  answer_reporters(s, report_outcome::gone, d);
  return d;
}

// -- apply ----------------------------------------------------------------------------------------

void enter(state& s, phase to, instant at) {
  if (s.phase != to) s.changed_at = at;
  s.phase = to;
  s.lease.reset();
  s.copy_number.reset();
  if (s.copies) s.copies = copy_list{};
}

void apply_event(state& s, const queued& e) {
  const bool was_queued = s.phase == phase::queued;
  if (!was_queued) s.earlier_text.reset();
  else if (!s.earlier_text) s.earlier_text = s.content.text;
  if (!was_queued || !e.submission.rules.empty()) s.rules = e.submission.rules;
  s.content = e.submission.content;
  s.standing = e.submission.standing;
  s.first_ruling = s.appeal_ruling = std::nullopt;
  s.appeal_text.reset();
  s.restriction_id.reset();
  if (!s.standing.is_public()) s.is_known_to_author = true;
  enter(s, phase::queued, e.at);
  s.copy_number = e.copy_number;
  if (!s.held_at) s.held_at = e.held_at;
}
void apply_event(state& s, const corrected& e) {
  s.content = e.submission.content;
  s.standing = e.submission.standing;
  enter(s, phase::decided, e.at);
}
void apply_event(state& s, const auto_blocked& e) {
  s.first_ruling = ruling{.body = {.decision = outcome::reject}, .moderator_id = {}, .at = e.at};
  enter(s, phase::auto_blocked, e.at);
}
void apply_event(state& s, const reported& e) {
  s.reports.push_back(e.complaint);
  while (s.reports.size() > reports_max) s.reports.erase(s.reports.begin() + first_reports_max);
}
void apply_event(state& s, const lease_changed& e) {
  s.lease = e.lease;
  if (s.copies) s.copies->has_unseen = false;
}
void apply_event(state& s, const decided& e) {
  s.first_ruling = e.ruling;
  s.standing.status = status_after(e.ruling.body.decision);
  if (e.ruling.body.decision != outcome::approve && !s.copies) s.is_known_to_author = true;
  enter(s, phase::decided, e.ruling.at);
}
void apply_event(state& s, const appealed& e) {
  s.appeal_text = e.text;
  enter(s, phase::appealed, e.at);
}
void apply_event(state& s, const upheld& e) {
  s.appeal_ruling = e.ruling;
  enter(s, phase::upheld, e.ruling.at);
}
void apply_event(state& s, const overturned& e) {
  s.appeal_ruling = e.ruling;
  s.standing.status = content_status::approved;
  enter(s, phase::overturned, e.ruling.at);
}
void apply_event(state& s, const verdict_sent&) { s.verdict_under_way = s.standing; }
void apply_event(state& s, const verdict_arrived&) { s.verdict_under_way.reset(); }
void apply_event(state& s, const closed&) { enter(s, phase::closed, s.changed_at); }
void apply_event(state& s, const decision_awaited& e) { s.waiting.push_back(e.by); }
void apply_event(state& s, const reporters_answered&) { s.waiting.clear(); }
void apply_event(state& s, const restriction_imposed& e) { s.restriction_id = e.id; }

}  // namespace

RESALEHUB_SENDERS(sent<report>{sent_by::person},
                  sent<appeal>{sent_by::person | sent_by::entity<restriction::restriction_id>},
                  sent<update_copy, decide_copy>{sent_by::entity<case_id>},
                  sent<await_decision>{sent_by::entity<notice_id>},
                  sent<departure::end_trade>{sent_by::entity<departure::departure_id>},
                  sent<claim, release, decide_, take_up>{sent_by::staff},
                  sent<moderation::submission>{sent_by::person | sent_by::any_entity},
                  sent<receive_answer, erase_person>{sent_by::self})

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  auto d = visit_one([&](const auto& one) -> decision_result { return handle(s, one, ctx); }, c);
  if (d && !std::holds_alternative<decide_copy>(c)) inform_common_case(s, ctx, *d);
  return d;
}

RESALEHUB_APPLY_BY_EVENT()

// -- ask, show, index -----------------------------------------------------------------------------

view view_of(const state& s, const entity_id& viewer) {
  const target_view target{.kind = s.content.kind,
                           .id = s.content.entity,
                           .item = s.content.item,
                           .link = s.content.link,
                           .content_status = s.standing.status};
  const person author{.id = s.content.author};
  const evidence_view evidence{.text = s.content.text,
                               .earlier_text = {},
                               .picture_url = s.content.picture_url,
                               .picture_hash = {}};
  view v{.id = id_of(s),
         .status = s.phase,
         .target = target,
         .author = author,
         .evidence = evidence,
         .ruling = s.first_ruling,
         .appeal_text = s.appeal_text,
         .appeal_ruling = s.appeal_ruling,
         .appeal_until = appeal_deadline(s),
         .changed_at = s.changed_at,
         .version = s.version,
         .restriction_id = s.restriction_id};
  if (!is_staff(s, viewer)) {
    if (v.ruling) v.ruling->moderator_id.reset();
    if (v.appeal_ruling) v.appeal_ruling->moderator_id.reset();
    for (const auto& name : s.rules)
      if (moderation::is_spam_rule(name) && s.standing.status == content_status::pending)
        v.reasons.push_back(name);
    return v;
  }
  v.evidence.has_changed = s.earlier_text.has_value();
  if (s.earlier_text && *s.earlier_text != s.content.text)
    v.evidence.earlier_text = s.earlier_text->unmarked();
  if (s.content.picture_hash)
    v.evidence.picture_hash = moderation::picture_hash_text(*s.content.picture_hash);
  v.reasons = s.rules;
  v.reports = s.reports;
  v.score = score_of(s);
  v.lease = s.lease;
  v.allowed_decisions = allowed_decisions(s);
  v.waiting_notices = waiting_notices(s);
  if (s.copies) v.copies = s.copies->waiting.size();
  return v;
}

result<reply_value> ask(const state& s, const query& q, const context& ctx) {
  if (std::get<read>(q).moderator_id == s.content.author) return entity_not_found();
  if (!is_staff(s, ctx.caller) && !is_informed_author(s, ctx.caller)) return entity_not_found();
  return reply_value{view_of(s, ctx.caller)};
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  if (s.phase == phase::absent || s.phase == phase::closed || (s.copies && !is_open(s))) return;
  const auto newest_first = row_key::newest_first(s.changed_at, id_of(s));
  if (s.is_known_to_author)
    rows.push_back(
        {.index = author_cases_index(s.content.author), .key = newest_first, .value = {}});
  if (!is_open(s))
    return rows.push_back({.index = std::string{decided_index}, .key = newest_first, .value = {}});
  if (s.copy_number) {
    rows.push_back({.index = copies_index(s.content.author), .key = newest_first, .value = {}});
    if (s.reports.empty() && s.waiting.empty()) return;
  }
  const auto rank =
      s.changed_at - instant{} - head_start_per_point * static_cast<std::int64_t>(score_of(s));
  rows.push_back({.index = std::string{queue_index},
                  .key = row_key::lowest_amount_first(rank.count(), id_of(s)),
                  .value = packed(assignment_of(s))});
}

void add_figures(const state& s, figure_list& figures) {
  if (!s.held_at) return;
  add_figure(figures, *s.held_at, {figure::held}, 1);
  if (s.standing.is_public()) add_figure(figures, *s.held_at, {figure::held_released}, 1);
}

// -- public events --------------------------------------------------------------------------------

constexpr auto case_events = make_event_types<event_data>({
    {"case.opened", "A rule or a report brought content to moderation."},
    {"case.decided", "A rule or a moderator decided a case or its appeal."},
    {"case.appealed", "The author appealed against a decision."},
});

constexpr auto report_events = make_event_types<report_event_data>({
    {"report.decided", "The content that people have reported was removed or kept."},
});

void add_feed_events(const state& s, const event& e, feed_writer& feed) {
  if (s.copies) return;
  if (const auto* answered = std::get_if<reporters_answered>(&e))
    feed.add(report_events["report.decided"],
             {.kind = s.content.kind, .target_id = s.content.entity, .outcome = answered->outcome},
             answered->people);
  const event_data data{.kind = s.content.kind,
                        .target_id = s.content.entity,
                        .content_status = s.standing.status,
                        .restriction_id = s.restriction_id};
  std::vector<user_id> readers;
  const auto* ruled = std::get_if<decided>(&e);
  if (s.is_known_to_author && (ruled == nullptr || !ruled->is_quiet))
    readers.push_back(s.content.author);
  using std::holds_alternative;
  if (holds_alternative<queued>(e)) feed.add(case_events["case.opened"], data, readers);
  if (holds_alternative<appealed>(e)) feed.add(case_events["case.appealed"], data, readers);
  if (holds_alternative<auto_blocked>(e) || holds_alternative<decided>(e) ||
      holds_alternative<upheld>(e) || holds_alternative<overturned>(e))
    feed.add(case_events["case.decided"], data, readers);
}

// -- kind -----------------------------------------------------------------------------------------

std::vector<user_id> data_owners(const state& s) {
  std::vector<user_id> owners{s.content.author};
  for (const auto& one : s.reports) owners.push_back(one.reporter.id);
  return owners;
}
user_id data_owner(const state&, const complaint& one) { return one.reporter.id; }
std::vector<personal_rows> personal_rows_of(const state& s) {
  return {owned_rows<earlier_content>(s.content.author, earlier_contents_index(id_of(s)))};
}

RESALEHUB_ENTITY_KIND("moderation_case", .transitions = table.describe(),
                      .event_types = describe_events(case_events, report_events),
                      .hidden = {"origin"}, .personal_data = personal_data_use::exported_fields,
                      .at_trial_end = trial_fate::kept,
                      .indexes = {{"cases", row_slot::id_ends_key},
                                  {"evidence", row_slot::id_in_index_name}},
                      .reads_settings = true)

}  // namespace resalehub::moderation_case
