#include "actors/accounts/user/user_sign_in_rules.hpp"

#include "actors/accounts/deletion.hpp"
#include "actors/accounts/email_claim.hpp"
#include "actors/accounts/one_time_code.hpp"
#include "actors/accounts/payout_hold.hpp"
#include "actors/accounts/user/user_factor_rules.hpp"
#include "actors/community/inbox.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/money/balance.hpp"
#include "actors/money/payout_account.hpp"

namespace resalehub::user {

namespace {

std::string value_of(const state& s, identifier which) {
  if (which == identifier::email) return s.profile.email.value;
  return (which == identifier::phone ? s.sign_in.phone : s.sign_in.provider).value_or("");
}

const passkey* find_passkey(const state& s, const passkey_id& id) {
  for (const auto& one : s.sign_in.passkeys)
    if (one.shown.id == id) return &one;
  return nullptr;
}

void release_identifier(const state& s, identifier which, const context& ctx, decision<event>& d) {
  const auto value = value_of(s, which);
  if (value.empty()) return;
  d.effects.push_back(
      send_to(email_claim::derive_id(value, ctx.parts), email_claim::release{s.version}));
}

/// Gives the owner time to notice a takeover before money leaves.
void hold_payouts(const state& s, milliseconds time, const context& ctx, decision<event>& d) {
  if (!s.is_seller || time == milliseconds{}) return;
  d.effects.push_back(send_to(balance_id{s.id.slot, s.id.unique}, balance::hold{ctx.now + time}));
}

/// Stops the losses that an intruder may have arranged before the password was replaced.
void protect_account(const state& s, milliseconds payout_hold, const context& ctx,
                     decision<event>& d) {
  hold_payouts(s, payout_hold, ctx, d);
  d.effects.push_back(send_to(deletion::derive_id(s.id), deletion::cancel{}));
}

void change_identifier(const state& s, const identifier_changed& e, milliseconds payout_hold,
                       const context& ctx, decision<event>& d) {
  d.events.push_back(e);
  release_identifier(s, e.which, ctx, d);
  if (e.which == identifier::provider) return;
  d.effects.push_back(report_contact(s, d.events));
  if (!value_of(s, e.which).empty()) hold_payouts(s, payout_hold, ctx, d);
}

// -- decide ---------------------------------------------------------------------------------------

result<decision<event>> decide_sign_in(const state& s, const set_identifier& c,
                                       const context& ctx) {
  decision<event> d{.reply = {.content = reply_deferred{}}};
  if (s.sign_in.pending && s.sign_in.pending->request == ctx.request) return d;
  if (s.sign_in.pending)
    return problem{code::overloaded, "another change of this account is still running"};
  if (value_of(s, c.which) == c.value) return decision<event>{};
  const auto claim = email_claim::derive_id(c.value, ctx.parts);
  d.events = {claim_started{.change = c, .claim = claim, .request = ctx.request}};
  d.effects = {send_to(claim, email_claim::claim{s.version}, to_text(claim))};
  return d;
}

result<decision<event>> decide_sign_in(const state& s, const remove_identifier& c,
                                       const context& ctx) {
  decision<event> d;
  if (!value_of(s, c.which).empty())
    change_identifier(s, {.which = c.which, .value = {}}, c.payout_hold_ms, ctx, d);
  return d;
}

result<decision<event>> decide_sign_in(const state& s, const prove_identity& c,
                                       const context& ctx) {
  if (c.epoch != s.sign_in.epoch) return one_time_code::invalid_code_problem();
  decision<event> d{.events = {identity_proved{.session = c.session, .at = ctx.now}}};
  if (c.verifies_email && !s.sign_in.is_email_verified) d.events.push_back(email_verified{});
  return d;
}

result<decision<event>> decide_sign_in(const state& s, const set_two_steps& c, const context&) {
  if (c.is_enabled == s.sign_in.has_two_steps) return decision<event>{};
  if (!s.sign_in.is_email_verified)
    return problem{code::not_verified, "verify your e-mail address first"};
  return decision<event>{.events = {two_steps_set{c.is_enabled}}};
}

result<decision<event>> decide_sign_in(const state& s, const add_passkey& c, const context& ctx) {
  if (find_passkey(s, c.passkey.shown.id) != nullptr)
    return problem{code::already_exists, "you have this passkey already"};
  if (s.sign_in.passkeys.size() >= passkeys_max)
    return problem{code::limit_exceeded, "you have as many passkeys as you may have"};
  decision<event> d{.events = {passkey_added{c.passkey}},
                    .reply = {.content = reply_value{c.passkey.shown}, .created = true}};
  note_passkey_of_staff(s, c.session, ctx, d);
  return d;
}

result<decision<event>> decide_sign_in(const state& s, const remove_passkey& c, const context&) {
  if (find_passkey(s, c.id) == nullptr) return entity_not_found();
  return decision<event>{.events = {passkey_removed{c.id}}};
}

result<decision<event>> decide_sign_in(const state& s, const reset_password& c,
                                       const context& ctx) {
  if (c.email != s.profile.email.value) return one_time_code::invalid_code_problem();
  const bool is_first = awaits_first_password(s.password_hash, s.sign_in);
  decision<event> d;
  password_reset e{c.password_hash};
  if (c.keeps_staff_factors && has_staff_factor(s)) e.keeps_factors = true;
  if (is_first) d.events.emplace_back(first_password_set{c.password_hash});
  else d.events.emplace_back(e);
  if (!s.sign_in.is_email_verified) d.events.push_back(email_verified{});
  if (is_first) return d;
  release_identifier(s, identifier::phone, ctx, d);
  release_identifier(s, identifier::provider, ctx, d);
  d.effects.push_back(report_contact(s, d.events));
  protect_account(s, c.payout_hold_ms, ctx, d);
  if (s.is_seller && has_format<10>(ctx.format))
    d.effects.push_back(
        send_to(payout_account::derive_id(s.id), payout_account::request_confirmation{}));
  return d;
}

result<decision<event>> decide_sign_in(const state& s, const rehash_password& c, const context&) {
  decision<event> d;
  if (c.epoch == s.sign_in.epoch) d.events = {password_rehashed{c.password_hash}};
  return d;
}

result<decision<event>> decide_sign_in(const state& s, const check_verified_email&,
                                       const context&) {
  if (!s.sign_in.is_email_verified)
    return problem{code::not_verified, "the e-mail address is not verified"};
  return decision<event>{.reply = empty_reply()};
}

// -- apply ----------------------------------------------------------------------------------------

void apply_sign_in(state& s, const claim_started& e) { s.sign_in.pending = e; }
void apply_sign_in(state& s, const claim_answered&) { s.sign_in.pending.reset(); }
void apply_sign_in(state& s, const identifier_changed& e) {
  if (e.which == identifier::email) s.profile.email.value = e.value.value_or("");
  else (e.which == identifier::phone ? s.sign_in.phone : s.sign_in.provider) = e.value;
  ++s.sign_in.epoch;
}
void apply_sign_in(state& s, const email_verified&) { s.sign_in.is_email_verified = true; }
void apply_sign_in(state& s, const identity_proved& e) {
  if (const auto found = s.sessions.find(e.session); found != s.sessions.end())
    found->second.proved_at = e.at;
}
void apply_sign_in(state& s, const two_steps_set& e) {
  s.sign_in.has_two_steps = e.is_enabled;
  ++s.sign_in.epoch;
}
void apply_sign_in(state& s, const passkey_added& e) { s.sign_in.passkeys.push_back(e.passkey); }
void apply_sign_in(state& s, const passkey_used& e) {
  for (auto& one : s.sign_in.passkeys) {
    if (one.shown.id != e.id) continue;
    one.shown.last_used_at = e.challenged_at;
    one.sign_count = e.sign_count;
  }
}
void apply_sign_in(state& s, const passkey_removed& e) {
  std::erase_if(s.sign_in.passkeys, [&](const passkey& one) { return one.shown.id == e.id; });
}
void apply_sign_in(state& s, const password_rehashed& e) { s.password_hash = e.password_hash; }
void apply_sign_in(state& s, const first_password_set& e) {
  s.password_hash = e.password_hash;
  ++s.sign_in.epoch;
}
void apply_sign_in(state& s, const password_reset& e) {
  s.password_hash = e.password_hash;
  s.sessions.clear();
  s.devices.clear();
  s.access.api_keys.clear();
  if (!e.keeps_factors) {
    s.sign_in.passkeys.clear();
    s.sign_in.app.reset();
  }
  s.sign_in.phone.reset();
  s.sign_in.provider.reset();
  ++s.sign_in.epoch;
}

}  // namespace

result<decision<event>> handle(const state& s, const sign_in_command& c, const context& ctx) {
  return visit_one(
      [&](const auto& one) -> result<decision<event>> {
        if constexpr (requires { one.session; }) {
          if (ctx.caller != s.id) return entity_not_found();
          if (!s.sessions.contains(one.session)) return session_ended_problem();
        }
        return decide_sign_in(s, one, ctx);
      },
      c);
}

void apply_event(state& s, const sign_in_event& e) {
  visit_one([&](const auto& one) { apply_sign_in(s, one); }, e);
}

decision<event> finish_claim(const state& s, const receive_answer& c, const context& ctx) {
  const auto& [change, claim, request] = *s.sign_in.pending;
  decision<event> d{.events = {claim_answered{}}, .reply = empty_reply()};
  deferred_reply outcome{.request = request, .by = s.id};
  if (c.refused) {
    outcome.content = *c.refused;
  } else if (!s.sessions.contains(change.session)) {  // for example, after a password reset
    outcome.content = session_ended_problem();
    d.effects.push_back(send_to(claim, email_claim::release{s.version}));
  } else {
    d.effects.push_back(send_to(claim, email_claim::confirm{}));
    change_identifier(s, {.which = change.which, .value = change.value}, change.payout_hold_ms, ctx,
                      d);
    if (change.which == identifier::email && !s.sign_in.is_email_verified)
      d.events.push_back(email_verified{});
  }
  d.deferred_replies = {outcome};
  return d;
}

bool accepts_passkey_use(const state& s, const passkey_used& use) {
  const auto* known = find_passkey(s, use.id);
  if (known == nullptr || use.challenged_at <= known->shown.last_used_at) return false;
  // A counter that does not grow reveals a cloned key. Synchronised passkeys always report 0.
  return known->sign_count == 0 || use.sign_count > known->sign_count;
}

result<decision<event>> admit_session(const state& s, const open_session& c, const context& ctx) {
  problem refusal{code::unauthenticated, "these credentials are no longer valid"};
  if (c.evidence.epoch != s.sign_in.epoch) return refusal;
  decision<event> d;
  if (const auto& use = c.evidence.passkey) {
    if (!accepts_passkey_use(s, *use)) return refusal;
    d.events.push_back(*use);
  }
  d.events.push_back(session_opened{
      .session = s.sessions_started + 1,
      .at = ctx.now,
      .client = c.client,
      .is_proof = c.evidence.has_code || c.evidence.passkey || !s.sign_in.is_email_verified});
  if (c.evidence.passkey) note_passkey_of_staff(s, s.sessions_started + 1, ctx, d);
  return d;
}

bool has_staff_factor(const state& s) {
  return !s.access.privileges.roles.empty() && has_second_factor(s.sign_in);
}

void remove_factors(const state& s, decision<event>& d) {
  for (const auto& one : s.sign_in.passkeys) d.events.push_back(passkey_removed{one.shown.id});
  if (s.sign_in.app) d.events.push_back(app_removed{});
}

void remove_other_access(const state& s, milliseconds payout_hold, const context& ctx,
                         decision<event>& d) {
  for (const auto& [number, key] : s.access.api_keys)
    if (!key.support) d.events.push_back(key_revoked{number});
  for (const auto which : {identifier::phone, identifier::provider})
    if (!value_of(s, which).empty())
      change_identifier(s, {.which = which, .value = {}}, {}, ctx, d);
  protect_account(s, payout_hold, ctx, d);
}

send report_contact(state s, const std::vector<event>& events) {
  const auto version = s.version;
  for (const auto& e : events) user::apply(s, e);
  return send_to(messaging::inbox_of(s.id),
                 messaging::update_contact{.email = s.profile.email.value,
                                           .locale = s.profile.locale.value_or("").value,
                                           .user_version = version,
                                           .phone = value_of(s, identifier::phone),
                                           .time_zone = s.profile.time_zone.value_or("").value});
}

problem session_ended_problem() {
  return {code::session_revoked, "this session has ended: sign in again"};
}

}  // namespace resalehub::user
