#include "actors/accounts/user/user_access_rules.hpp"

#include "actors/accounts/departure_commands.hpp"
#include "actors/accounts/owned_ids.hpp"
#include "actors/accounts/quota.hpp"
#include "actors/accounts/user/user_membership_rules.hpp"
#include "actors/accounts/user/user_seller.hpp"
#include "actors/accounts/user/user_sign_in_rules.hpp"
#include "actors/catalog/vacation.hpp"
#include "actors/community/inbox.hpp"
#include "actors/community/room_list.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/staff_list.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/money/balance.hpp"
#include "actors/money/payout_account.hpp"
#include "actors/trade/cart.hpp"

namespace resalehub::user {
namespace {

bool is_restricted(const state& s) {
  return s.access.privileges.standing != account_standing::good;
}

problem staff_account_problem() {
  return {code::forbidden, "this is not possible for an account that has a role"};
}

send report_standing(const state& s, const entity_id& receiver, bool restricted,
                     since_format<8, fraud_measure> fraud = {}) {
  return send_to_one_of<balance_id, room_list::room_list_id, vacation::vacation_id, cart_id,
                        payout_account_id, quota::quota_id>(
      receiver, standing_notice{.user = s.id,
                                .number = s.version,
                                .is_restricted = restricted,
                                .fraud = fraud});
}

since_format<8, fraud_measure> fraud_measure_of(const set_standing& c) {
  if (c.standing == account_standing::good || c.reason != restriction_reason::fraud) return {};
  return fraud_measure::hide;
}

/// A case does not lift a ban, and an appeal lifts only the restriction that it is about.
bool may_change_standing(const state& s, const set_standing& c, const context& ctx) {
  if (ctx.is_from(sent_by::entity<restriction::restriction_id>))
    return s.access.restriction_id == restriction::restriction_id{ctx.caller};
  if (ctx.is_from(sent_by::staff_or_operator)) return true;
  if (c.standing == account_standing::good)
    return s.access.suspending_case && *s.access.suspending_case == ctx.caller;
  return s.access.privileges.standing != account_standing::banned;
}

/// Returns null if the key is unknown, is for support, or the caller is not its owner.
const api_key* find_own_key(const state& s, std::uint64_t number, const context& ctx) {
  const auto found = s.access.api_keys.find(number);
  if (ctx.caller != s.id || found == s.access.api_keys.end()) return nullptr;
  return found->second.support ? nullptr : &found->second;
}

std::optional<instant> expiry_of(const api_key& key, std::uint64_t generation) {
  if (key.support) return key.created_at + support_access_lifetime;
  if (generation == key.generation) return std::nullopt;
  if (generation + 1 == key.generation && key.rotated_at) return *key.rotated_at + key_overlap;
  return instant{};
}

bool is_last_use_outdated(const api_key& key, instant now) {
  return !key.last_used_at || now >= *key.last_used_at + key_use_interval;
}

key_summary summary_of(std::uint64_t number, const api_key& key) {
  return {.id = std::to_string(number),
          .name = key.name,
          .scopes = key.scopes,
          .created_at = key.created_at,
          .rotated_at = key.rotated_at,
          .last_used_at = key.last_used_at,
          .expires_at = expiry_of(key, key.generation),
          .for_support = key.support.has_value()};
}

decision<event> grant_key(const key_saved& e) {
  const key_grant grant{.summary = summary_of(e.number, e.key),
                        .number = e.number,
                        .generation = e.key.generation};
  return {.events = {e}, .reply = {.content = reply_value{grant}, .created = e.is_new}};
}

bool is_change_of_access(const event& e) {
  return visit_one(
      []<class Event>(const Event&) {
        return requires { Event::changes_access; };
      },
      e);
}

/// Lets the inbox remove the push devices of the sessions that these events end.
void report_ended_sessions(const state& s, decision<event>& d) {
  const auto may_end_session = [&](const event& e) {
    return is_change_of_access(e) ||
           (std::holds_alternative<session_opened>(e) && s.sessions.size() >= sessions_max);
  };
  if (std::ranges::none_of(d.events, may_end_session)) return;
  auto after = s;
  for (const auto& e : d.events) user::apply(after, e);
  const auto remains = [&](const auto& one) { return after.sessions.contains(one.first); };
  if (after.phase != phase::active || std::ranges::all_of(s.sessions, remains)) return;
  inbox::session_notice notice{.user_version = s.version, .started = after.sessions_started};
  for (const auto& [number, one] : after.sessions) notice.open.push_back(number);
  auto report = send_to(messaging::inbox_of(s.id), notice);
  report.is_idempotent = true;
  d.effects.emplace_back(std::move(report));
}

}  // namespace

/// A review also proves an order, because imported and older orders have not been noted.
trust_level trust_of(const state& s, instant now) {
  const std::array marks{
      now - s.created_at >= trusted_age, verification_of(s.sign_in).email_verified,
      s.has_completed_order || rating_of(s.reviews.as_seller) || rating_of(s.reviews.as_buyer)};
  const auto earned = std::ranges::count(marks, true);
  if (earned == 3 || !s.access.privileges.roles.empty()) return trust_level::regular;
  return earned == 2 && now - s.created_at >= std::chrono::days{1} ? trust_level::member
                                                                   : trust_level::newcomer;
}

void spread_standing(const state& s, bool restricted, std::vector<effect>& effects,
                     since_format<8, fraud_measure> fraud) {
  std::vector<entity_id> receivers;
  for (const auto kind :
       {balance_id::kind, room_list::room_list_id::kind, vacation::vacation_id::kind})
    receivers.push_back({.kind = kind, .slot = s.id.slot, .unique = s.id.unique});
  if (s.cart) receivers.emplace_back(*s.cart);
  if (s.is_seller) receivers.emplace_back(payout_account_id{s.id.slot, s.id.unique});
  for (const auto& receiver : receivers)
    effects.emplace_back(report_standing(s, receiver, restricted, fraud));
}

// -- decide: staff --------------------------------------------------------------------------------

result<decision<event>> handle(const state& s, const set_roles& c, const context&) {
  roles_set e{c.roles};
  std::sort(e.roles.begin(), e.roles.end());
  e.roles.erase(std::unique(e.roles.begin(), e.roles.end()), e.roles.end());
  if (e.roles == s.access.privileges.roles) return decision<event>{};
  if (is_restricted(s)) return problem{code::invalid_transition, "reinstate the account first"};
  return decision<event>{.events = {std::move(e)}};
}

result<decision<event>> handle(const state& s, const set_standing& c, const context& ctx) {
  const bool suspends = c.standing == account_standing::suspended;
  if (const auto& first = s.access.suspending_case; suspends && first && *first != ctx.caller)
    return decision<event>{.events = {suspension_repeated{}}};
  if (c.standing == s.access.privileges.standing || !may_change_standing(s, c, ctx))
    return decision<event>{};
  if (!s.access.privileges.roles.empty()) return staff_account_problem();
  decision<event> d;
  standing_set e{.standing = c.standing, .reason = c.reason};
  if (suspends && !ctx.is_from(sent_by::staff_or_operator) && has_format<10>(ctx.format))
    e.suspending_case = ctx.caller;
  if (const auto& earlier = s.access.restriction_id)
    d.effects.emplace_back(restriction::report_phase(*earlier, s.id, restriction::phase::ended));
  if (c.statement && c.standing != account_standing::good)
    e.restriction_id = restriction::impose(s.id, *c.statement, ctx, d.effects);
  d.events.emplace_back(e);
  spread_standing(s, c.standing != account_standing::good, d.effects, fraud_measure_of(c));
  d.effects.emplace_back(
      report_standing(s, quota::of_buyer(s.id), c.standing != account_standing::good));
  departure::report_standing latest{.number = s.version, .standing = c.standing};
  if (fraud_measure_of(c) && has_format<10>(ctx.format)) latest.is_fraud = true;
  d.effects.emplace_back(departure::report(s.id, latest));
  return d;
}

result<decision<event>> handle(const state& s, const open_support_access& c, const context& ctx) {
  if (!s.access.privileges.roles.empty()) return staff_account_problem();
  if (s.access.privileges.standing == account_standing::banned) return account_suspended_problem();
  const api_key key{.name = {},
                    .scopes = {"carts:write"},
                    .created_at = ctx.now,
                    .support = c.support};
  auto d = grant_key({.number = s.sessions_started + 1, .key = key, .is_new = true});
  for (const auto& [number, earlier] : s.access.api_keys)
    if (earlier.support) d.events.emplace_back(key_revoked{number});
  return d;
}

// -- decide: API keys -----------------------------------------------------------------------------

result<decision<event>> handle(const state& s, const create_key& c, const context& ctx) {
  if (ctx.caller != s.id) return entity_not_found();
  if (is_restricted(s)) return account_suspended_problem();
  if (s.access.api_keys.size() >= api_keys_max)
    return problem{code::limit_exceeded, "you have the maximum number of API keys"}.with(
        "max", std::int64_t{api_keys_max});
  return grant_key({.number = s.sessions_started + 1,
                    .key = {.name = c.name, .scopes = c.scopes, .created_at = ctx.now},
                    .is_new = true});
}

result<decision<event>> handle(const state& s, const edit_key& c, const context& ctx) {
  const auto* found = find_own_key(s, c.key, ctx);
  if (found == nullptr) return entity_not_found();
  key_saved e{.number = c.key, .key = *found};
  if (c.name) e.key.name = *c.name;
  if (c.scopes) e.key.scopes = *c.scopes;
  decision<event> d{.reply = {.content = reply_value{summary_of(c.key, e.key)}}};
  if (!(e.key == *found)) d.events.emplace_back(std::move(e));
  return d;
}

result<decision<event>> handle(const state& s, const rotate_key& c, const context& ctx) {
  const auto* found = find_own_key(s, c.key, ctx);
  if (found == nullptr) return entity_not_found();
  key_saved e{.number = c.key, .key = *found};
  ++e.key.generation;
  e.key.rotated_at = ctx.now;
  return grant_key(e);
}

result<decision<event>> handle(const state& s, const revoke_key& c, const context& ctx) {
  if (ctx.caller != s.id || !s.access.api_keys.contains(c.key)) return entity_not_found();
  return decision<event>{.events = {key_revoked{c.key}}};
}

result<decision<event>> handle(const state& s, const note_key_use& c, const context& ctx) {
  const auto found = s.access.api_keys.find(c.key);
  if (found == s.access.api_keys.end()) return entity_not_found();
  decision<event> d;
  if (is_last_use_outdated(found->second, ctx.now))
    d.events.emplace_back(key_used{.number = c.key, .at = ctx.now});
  return d;
}

// -- decide: enforcement --------------------------------------------------------------------------

result<decision<event>> handle(const state& s, const check_standing&, const context&) {
  if (is_restricted(s)) return account_suspended_problem();
  return decision<event>{};
}

result<decision<event>> enforce_access(const state& s, result<decision<event>> made,
                                       const context& ctx) {
  if (!made) return made;
  const bool is_banned = s.access.privileges.standing == account_standing::banned;
  for (const auto& e : made->events) {
    if (is_banned && std::holds_alternative<session_opened>(e)) return account_suspended_problem();
    if (const auto* opened = std::get_if<cart_opened>(&e); opened && is_restricted(s))
      made->effects.emplace_back(report_standing(s, opened->cart_id, true));
  }
  if (has_format<10>(ctx.format)) report_ended_sessions(s, *made);
  const auto changes_rights = [&](const event& e) {
    return is_change_of_access(e) || changes_member_domain(e, ctx);
  };
  if (std::ranges::any_of(made->events, changes_rights))
    made->effects.emplace_back(
        push{.channel = std::string{access_channel}, .type = {}, .body = to_text(s.id)});
  return made;
}

// -- apply ----------------------------------------------------------------------------------------

void apply_event(state& s, const roles_set& e) {
  s.access.privileges.roles = e.roles;
  s.access.invitations.reset();
}
void apply_event(state& s, const suspension_repeated&) { s.access.suspending_case.reset(); }
void apply_event(state& s, const standing_set& e) {
  s.access.suspending_case = e.suspending_case;
  s.access.privileges.standing = e.standing;
  s.access.privileges.standing_reason = e.reason;
  s.access.restriction_id = e.restriction_id;
  if (e.standing != account_standing::banned) return;
  s.sessions.clear();
  s.access.api_keys.clear();
}
void apply_event(state& s, const key_saved& e) {
  if (e.is_new) s.sessions_started = e.number;
  s.access.api_keys.insert_or_assign(e.number, e.key);
}
void apply_event(state& s, const key_revoked& e) { s.access.api_keys.erase(e.number); }
void apply_event(state& s, const key_used& e) {
  const auto found = s.access.api_keys.find(e.number);
  if (found != s.access.api_keys.end()) found->second.last_used_at = e.at;
}

// -- ask, index -----------------------------------------------------------------------------------

result<reply_value> answer_query(const state& s, const read_session& q, const context& ctx) {
  if (!ctx.is_from(sent_by::gateway | sent_by::self)) return entity_not_found();
  session_validity out{.alive = false,
                       .generation = 0,
                       .rights = {.is_suspended = is_restricted(s), .trust = trust_of(s, ctx.now)}};
  out.rights.membership = membership_facts_of(s);
  if (const auto own = s.sessions.find(q.session); own != s.sessions.end()) {
    out.alive = true;
    out.generation = own->second.generation;
    out.rights.roles = s.access.privileges.roles;
    out.rights.factor_proved_at = own->second.factor_proved_at;
    out.created_at = own->second.started_at;
  } else if (const auto found = s.access.api_keys.find(q.session);
             found != s.access.api_keys.end()) {
    const auto& key = found->second;
    out.expires_at = expiry_of(key, q.generation);
    out.alive = !out.expires_at || ctx.now < *out.expires_at;
    out.rights.scopes = key.scopes;
    out.rights.support = key.support;
    out.created_at = key.created_at;
    out.is_last_use_outdated = is_last_use_outdated(key, ctx.now);
  }
  return reply_value{out};
}

result<reply_value> answer_query(const state& s, const list_keys&, const context& ctx) {
  if (ctx.caller != s.id) return entity_not_found();
  std::vector<key_summary> summaries;
  for (const auto& [number, key] : s.access.api_keys) summaries.push_back(summary_of(number, key));
  return reply_value{summaries};
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  staff_list::add_rows(s, rows);
  add_business_row(s, rows);
  add_membership_row(s, rows);
  if (s.access.privileges.roles.empty() && !is_restricted(s)) return;
  rows.push_back({.index = std::string{is_restricted(s) ? restricted_index : staff_index},
                  .key = row_key::newest_first(s.created_at, s.id),
                  .value = {}});
}

// -- audit log ------------------------------------------------------------------------------------

std::string roles_set::audit_detail() const {
  std::string out;
  for (const auto one : roles) out.append(out.empty() ? "" : ", ").append(name_of(one));
  return out.empty() ? "none" : out;
}

std::string standing_set::audit_detail() const {
  std::string out{name_of(standing)};
  if (reason) out.append(": ").append(name_of(*reason));
  return out;
}

std::string key_saved::audit_detail() const {
  auto out = (key.support ? "support key " : "key ") + std::to_string(number) + ", generation " +
             std::to_string(key.generation) + ':';
  for (const auto& scope : key.scopes) out += ' ' + scope;
  return out;
}

}  // namespace resalehub::user
