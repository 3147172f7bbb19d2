// The answers of the user entity to its queries.

#include <algorithm>

#include "actors/accounts/user/user_access_rules.hpp"
#include "actors/accounts/user/user_adoption.hpp"
#include "actors/accounts/user/user_invitation_rules.hpp"
#include "actors/accounts/user/user_membership_rules.hpp"
#include "actors/accounts/user/user_name.hpp"
#include "actors/accounts/user/user_sign_in_rules.hpp"
#include "actors/entity/refusals.hpp"

namespace resalehub::user {

namespace {

result<reply_value> answer_query(const state& s, const read&, const context& ctx) {
  if (ctx.caller != s.id) return entity_not_found();
  return reply_value{view_of(s, ctx.caller)};
}
result<reply_value> answer_query(const state& s, const read_credentials& q, const context& ctx) {
  if (!ctx.is_from(sent_by::gateway)) return entity_not_found();
  const bool is_known = std::find(s.devices.begin(), s.devices.end(), q.device) != s.devices.end();
  const auto own = s.sessions.find(q.session);
  credentials found{.user_id = s.id,
                    .email = s.profile.email.value,
                    .password_hash = s.password_hash,
                    .is_known_device = is_known,
                    .sign_in = s.sign_in,
                    .locale = s.profile.locale.value_or("").value,
                    .has_role = !s.access.privileges.roles.empty()};
  if (own != s.sessions.end()) {
    found.proved_at = own->second.proved_at;
    found.factor_proved_at = own->second.factor_proved_at;
    found.enrolment_allowed_at = own->second.enrolment_allowed_at;
  }
  return reply_value{found};
}
result<reply_value> answer_query(const state& s, const read_as_staff&, const context& ctx) {
  if (!ctx.is_from(sent_by::staff_or_operator)) return entity_not_found();
  return reply_value{view_of(s, ctx.caller)};
}
result<reply_value> answer_query(const state& s, const read_seller_status&, const context& ctx) {
  if (!ctx.is_from(sent_by::gateway | sent_by::self)) return entity_not_found();
  return reply_value{seller_status{s.id, s.is_seller}};
}
result<reply_value> answer_query(const state& s, const read_fraud_status&, const context& ctx) {
  if (!ctx.is_from(sent_by::gateway)) return entity_not_found();
  const auto& own = s.access.privileges;
  const bool is_fraud =
      own.standing != account_standing::good && own.standing_reason == restriction_reason::fraud;
  return reply_value{is_fraud};
}
result<reply_value> answer_query(const state& s, const read_public_profile&, const context& ctx) {
  const public_profile known{.id = s.id,
                             .display_name = public_name(s),
                             .created_at = s.created_at,
                             .seller = s.is_seller,
                             .rating = rating_of(s.reviews.as_seller),
                             .buyer_rating = rating_of(s.reviews.as_buyer),
                             .avatar = s.avatar,
                             .verification = verification_of(s.sign_in),
                             .seller_declaration = s.declaration,
                             .is_newcomer = trust_of(s, ctx.now) == trust_level::newcomer,
                             .is_staff = !s.access.privileges.roles.empty()};
  return reply_value{known};
}
result<reply_value> answer_query(const state& s, const list_sessions& q, const context& ctx) {
  if (ctx.caller != s.id) return entity_not_found();
  session_list list;
  for (auto one = s.sessions.rbegin(); one != s.sessions.rend(); ++one)
    list.data.push_back({.id = std::to_string(one->first),
                         .created_at = one->second.started_at,
                         .last_used_at = one->second.refreshed_at,
                         .user_agent = one->second.user_agent,
                         .current = one->first == q.current});
  return reply_value{list};
}
result<reply_value> answer_query(const state& s, const list_addresses&, const context& ctx) {
  if (ctx.caller != s.id) return entity_not_found();
  address_list list;
  for (const auto& [id, one] : s.addresses) list.data.push_back({id, one});
  return reply_value{list};
}

}  // namespace

result<reply_value> ask(const state& s, const query& q, const context& ctx) {
  // The account was closed after the gateway had checked the session.
  if (s.phase == phase::anonymized && ctx.caller == ctx.self && std::holds_alternative<read>(q))
    return session_ended_problem();
  if (s.phase != phase::active && !std::holds_alternative<read_adoption>(q))
    return entity_not_found();
  return visit_one([&](const auto& one) { return answer_query(s, one, ctx); }, q);
}

}  // namespace resalehub::user
