#include "actors/accounts/user/user_factor_rules.hpp"

#include <algorithm>

#include "actors/accounts/one_time_code.hpp"
#include "actors/accounts/staff_alert_rules.hpp"
#include "actors/accounts/user/user_sign_in_rules.hpp"
#include "actors/entity/refusals.hpp"
#include "base/backoff.hpp"

namespace resalehub::user {
namespace {

instant next_try_at(const authenticator_app& app) {
  if (app.failures < app_failures_without_wait) return {};
  return app.failed_at +
         backoff{app_first_wait, app_wait_max}.after(app.failures - app_failures_without_wait);
}

bool is_unused(const authenticator_app& app, const app_code& entered) {
  if (entered.step) return *entered.step > app.last_step;
  return entered.recovery_code &&
         std::ranges::count(app.used_recovery_codes, *entered.recovery_code) == 0;
}

// -- decide ---------------------------------------------------------------------------------------

result<decision<event>> decide_factor(const state& s, const add_app& c, const context& ctx) {
  // A repetition would show the recovery codes again, and make the used ones valid.
  if (s.sign_in.app && s.sign_in.app->app_seed == c.app_seed)
    return problem{code::already_exists, "you have added this key already"};
  return decision<event>{.events = {app_added{.app_seed = c.app_seed, .step = c.step},
                                    factor_proved{.session = c.session, .at = ctx.now}}};
}

result<decision<event>> decide_factor(const state& s, const remove_app&, const context&) {
  if (!s.sign_in.app) return decision<event>{};
  return decision<event>{.events = {app_removed{}}};
}

result<decision<event>> decide_factor(const state& s, const prove_app_code& c, const context& ctx) {
  const auto& app = s.sign_in.app;
  if (!app || app->app_seed != c.app_seed) return one_time_code::invalid_code_problem();
  // A recovery code is too long to be guessed, so a thief's wrong codes need not block it.
  if (const auto next = next_try_at(*app); ctx.now < next && !c.entered.recovery_code) {
    problem locked{code::otp_locked, "too many wrong codes: wait, or use a recovery code"};
    locked.retry_after_ms = (next - ctx.now).count();
    return locked;
  }
  if (is_unused(*app, c.entered))
    return decision<event>{
        .events = {app_code_used{c.entered}, factor_proved{.session = c.session, .at = ctx.now}}};
  // A returned problem would not store the event, so a deferred reply refuses the request.
  return decision<event>{.events = {app_code_refused{ctx.now}},
                         .reply = {.content = reply_deferred{}},
                         .deferred_replies = {{.request = ctx.request,
                                               .by = ctx.caller,
                                               .content = one_time_code::invalid_code_problem()}}};
}

result<decision<event>> decide_factor(const state& s, const prove_passkey& c, const context& ctx) {
  if (!accepts_passkey_use(s, c.use))
    return problem{code::forbidden, "this passkey is not accepted"};
  return decision<event>{.events = {c.use, factor_proved{.session = c.session, .at = ctx.now}}};
}

result<decision<event>> decide_factor(const state& s, const reset_factors& c, const context& ctx) {
  if (s.access.privileges.roles.empty())
    return problem{code::invalid_transition, "only an account with a role needs a second factor"};
  auto d = handle(s, report_change{alert_topic::second_factor_reset, {}}, ctx);
  d->events.emplace_back(factors_reset{c.link});
  return d;
}

result<decision<event>> decide_factor(const state& s, const allow_enrolment& c,
                                      const context& ctx) {
  const auto& open = s.sign_in.enrolment_link;
  if (!c.link || (open && *open == *c.link))
    return decision<event>{.events = {enrolment_allowed{.session = c.session, .at = ctx.now}}};
  if (s.sessions.at(c.session).enrolment_allowed_at) return decision<event>{};  // a retry
  return problem{code::gone, "this link has been used or replaced"};
}

// -- apply ----------------------------------------------------------------------------------------

void apply_factor(state& s, const app_added& e) {
  s.sign_in.app = authenticator_app{.app_seed = e.app_seed, .last_step = e.step};
}
void apply_factor(state& s, const app_removed&) { s.sign_in.app.reset(); }
void apply_factor(state& s, const app_code_used& e) {
  auto& app = s.sign_in.app;
  if (!app) return;
  app->failures = 0;
  if (e.used.step) app->last_step = *e.used.step;
  if (e.used.recovery_code) app->used_recovery_codes.push_back(*e.used.recovery_code);
}
void apply_factor(state& s, const app_code_refused& e) {
  if (!s.sign_in.app) return;
  ++s.sign_in.app->failures;
  s.sign_in.app->failed_at = e.at;
}
void apply_factor(state& s, const factor_proved& e) {
  const auto found = s.sessions.find(e.session);
  if (found == s.sessions.end()) return;
  found->second.proved_at = e.at;
  found->second.factor_proved_at = e.at;
}
void apply_factor(state& s, const factors_reset& e) {
  s.sessions.clear();
  s.sign_in.passkeys.clear();
  s.sign_in.app.reset();
  s.sign_in.enrolment_link = e.link;
  s.access.invitations.reset();
}
void apply_factor(state& s, const enrolment_offered&) {
  if (!s.sign_in.enrolment_link) s.sign_in.enrolment_link = mailed_enrolment_link;
}
void apply_factor(state& s, const enrolment_allowed& e) {
  s.sign_in.enrolment_link.reset();
  if (const auto found = s.sessions.find(e.session); found != s.sessions.end())
    found->second.enrolment_allowed_at = e.at;
}

}  // namespace

result<decision<event>> handle(const state& s, const factor_command& c, const context& ctx) {
  return visit_one(
      [&](const auto& one) -> result<decision<event>> {
        if constexpr (requires { one.session; }) {
          if (ctx.caller != s.id && !ctx.is_from(sent_by::gateway)) return entity_not_found();
          if (!s.sessions.contains(one.session)) return session_ended_problem();
        }
        return decide_factor(s, one, ctx);
      },
      c);
}

void apply_event(state& s, const factor_event& e) {
  visit_one([&](const auto& one) { apply_factor(s, one); }, e);
}

std::uint64_t session_to_replace(const state& s) {
  const auto oldest = s.sessions.begin();
  const auto last_proved = std::ranges::max_element(s.sessions, {}, [](const auto& one) {
    return one.second.factor_proved_at.value_or(instant{});
  });
  const bool is_spared = oldest == last_proved && oldest->second.factor_proved_at.has_value();
  return std::next(oldest, is_spared ? 1 : 0)->first;
}

void note_passkey_of_staff(const state& s, std::uint64_t session, const context& ctx,
                           decision<event>& d) {
  if (!s.access.privileges.roles.empty())
    d.events.emplace_back(factor_proved{.session = session, .at = ctx.now});
}

}  // namespace resalehub::user
