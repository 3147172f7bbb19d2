#include "actors/accounts/one_time_code.hpp"

#include <algorithm>

#include "actors/entity/refusals.hpp"
#include "actors/entity/retention_rule.hpp"
#include "actors/entity/typed_entity.hpp"

namespace resalehub::one_time_code {

problem invalid_code_problem() {
  return {code::invalid_otp, "the code is wrong, has expired or was used"};
}

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<issue>, role::anyone, phase::issued},
    {phase::issued, action<verify>, role::anyone, phase::verified},
    {phase::issued, action<burned>, role::system, phase::burned},
});

std::optional<problem> refuse_until(instant end, problem refusal, const context& ctx) {
  if (ctx.now >= end) return std::nullopt;
  refusal.retry_after_ms = (end - ctx.now).count();
  return refusal;
}

result<decision<event>> handle(const state& s, const issue& c, const context& ctx) {
  decision<event> d;
  if (std::ranges::count(s.codes, c.id, &sent_code::id) > 0) return d;
  // `verify` needs no such check: it stores at most `tries_max` tries for a code that was issued.
  if (ctx.is_disk_full && !c.signs_in_staff) return full_disk_problem();
  if (s.codes.size() == codes_per_h_max)
    TRY_VOID(refuse_until(s.codes.front().issued_at + std::chrono::hours{1},
                          {code::rate_limited, "too many codes were requested"}, ctx));
  d.events = {issued{.id = c.id, .hash = c.hash, .at = ctx.now}};
  if (c.message) d.effects.push_back(messaging::send_message(*c.message, {}));
  return d;
}

result<decision<event>> handle(const state& s, const verify& c, const context& ctx) {
  const auto sent = std::ranges::find(s.codes, c.id, &sent_code::id);
  if (sent == s.codes.end()) return invalid_code_problem();
  if (sent->failures >= tries_max) return problem{code::otp_locked, "this code has no tries left"};
  if (!table.next(sent->phase, c, role::anyone)) return invalid_code_problem();
  if (sent->hash == c.hash && ctx.now < sent->issued_at + lifetime) {
    decision<event> d{.events = {verified{c.id}}};
    for (const auto& other : s.codes)
      if (c.burns_others && other.id != c.id && other.phase == phase::issued)
        d.events.push_back(burned{other.id});
    return d;
  }
  // A returned problem would store no event, so the refusal is a deferred reply.
  decision<event> d{
      .events = {failed{.id = c.id, .at = ctx.now}},
      .reply = {.content = reply_deferred{}},
      .deferred_replies = {
          {.request = ctx.request, .by = ctx.caller, .content = invalid_code_problem()}}};
  if (sent->failures + 1 == tries_max) d.events.push_back(burned{c.id});
  return d;
}

void apply_event(state& s, const issued& e) {
  if (s.codes.size() == codes_per_h_max) s.codes.erase(s.codes.begin());
  s.codes.push_back({.id = e.id, .hash = e.hash, .issued_at = e.at});
}
void apply_event(state& s, const failed& e) {
  if (s.failures.size() == failures_per_day_max) s.failures.erase(s.failures.begin());
  s.failures.push_back(e.at);
  for (auto& one : s.codes)
    if (one.id == e.id) ++one.failures;
}
void apply_event(state& s, const verified& e) {
  for (auto& one : s.codes)
    if (one.id == e.id) one.phase = phase::verified;
}
void apply_event(state& s, const burned& e) {
  for (auto& one : s.codes)
    if (one.id == e.id) one.phase = phase::burned;
}

}  // namespace

RESALEHUB_SENDERS(sent<issue, verify>{sent_by::gateway})

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  if (s.failures.size() == failures_per_day_max)
    TRY_VOID(refuse_until(s.failures.front() + std::chrono::days{1},
                          {code::otp_locked, "too many wrong codes were entered"}, ctx));
  return visit_one([&](const auto& one) { return handle(s, one, ctx); }, c);
}

RESALEHUB_APPLY_BY_EVENT()

namespace {

/// A day after the last change, no code is valid and no limit applies.
std::optional<disposable_entity> as_disposable_recipient(std::string_view, instant changed_at) {
  return disposable_entity{.not_before = changed_at + std::chrono::days{1}};
}

}  // namespace

static const retention_rule retention{.time = &retention_times::sign_ins,
                                      .events = event_names<issued, failed, verified, burned>(),
                                      .as_disposable = as_disposable_recipient};
RESALEHUB_ENTITY_KIND("one_time_code", .transitions = table.describe(), .hidden = {"hash"},
                      .writes_on_full_disk = true, .personal_data = personal_data_use::none,
                      .at_trial_end = trial_fate::kept, .retention = &retention)

}  // namespace resalehub::one_time_code
