#include "actors/accounts/user/user_invitation_rules.hpp"

#include <algorithm>

#include "actors/accounts/user/user_access_rules.hpp"
#include "actors/entity/refusals.hpp"

namespace resalehub::user {

static std::vector<staff_invitation> open_invitations(const state& s, instant now) {
  auto open = s.access.invitations.value_or(std::vector<staff_invitation>{});
  std::erase_if(open, [&](const staff_invitation& one) { return one.expires_at <= now; });
  return open;
}

result<decision<event>> handle(const state& s, const invite_staff& c, const context& ctx) {
  if (std::ranges::count(s.access.privileges.roles, staff_role::administrator) == 0)
    return problem{code::forbidden, "only an administrator can invite staff"};
  auto open = open_invitations(s, ctx.now);
  std::erase_if(open, [&](const staff_invitation& one) { return one.id == c.id; });
  if (open.size() >= staff_invitations_max)
    return problem{code::limit_exceeded, "withdraw one of your open invitations first"};
  const staff_invitation made{c.id, c.role, ctx.now + staff_invitation_lifetime};
  open.push_back(made);
  return decision<event>{.events = {invitations_set{std::move(open)}},
                         .reply = {.content = reply_value{made}}};
}

result<decision<event>> handle(const state& s, const end_invitation& c, const context& ctx) {
  auto open = open_invitations(s, ctx.now);
  if (std::erase_if(open, [&](const staff_invitation& one) { return one.id == c.id; }) == 0)
    return entity_not_found();
  return decision<event>{.events = {invitations_set{std::move(open)}}, .reply = empty_reply()};
}

/// The rest of the tag is the id of the waiting request, so the state need not keep it.
constexpr std::string_view role_grant_tag = "role/";
constexpr std::string_view role_grant_digits = "0123456789abcdef";

send grant_role(const user_id& to, const take_role& grant, const request_id& waiting) {
  std::string tag{role_grant_tag};
  for (const std::size_t byte : waiting.bytes) {
    tag += role_grant_digits[byte / 16];
    tag += role_grant_digits[byte % 16];
  }
  return send_to(to, grant, std::move(tag));
}

std::optional<deferred_reply> reply_after_grant(const receive_answer& c) {
  deferred_reply outcome{.request = {}, .by = {}, .content = reply_bytes{}};
  auto at = role_grant_tag.size();
  if (!c.tag.starts_with(role_grant_tag) || c.tag.size() != at + 2 * outcome.request.bytes.size())
    return std::nullopt;
  for (auto& byte : outcome.request.bytes) {
    byte = static_cast<std::uint8_t>(16 * role_grant_digits.find(c.tag[at]) +
                                     role_grant_digits.find(c.tag[at + 1]));
    at += 2;
  }
  if (c.refused) outcome.content = *c.refused;
  return outcome;
}

result<decision<event>> handle(const state& s, const redeem_invitation& c, const context& ctx) {
  auto open = open_invitations(s, ctx.now);
  const auto found = std::ranges::find(open, c.id, &staff_invitation::id);
  if (found == open.end()) return entity_not_found();
  const take_role grant{.role = found->role, .session = c.session};
  open.erase(found);
  return decision<event>{.events = {invitations_set{std::move(open)}},
                         .reply = {.content = reply_deferred{}},
                         .effects = {grant_role(c.invited, grant, ctx.request)}};
}

result<decision<event>> handle(const state& s, const take_role& c, const context& ctx) {
  if (ctx.caller == s.id) return entity_not_found();
  const set_roles granted{{c.role}};
  if (s.access.privileges.roles == granted.roles) return decision<event>{};
  if (!s.access.privileges.roles.empty())
    return problem{code::already_exists, "you are a member of the staff already"};
  TRY(d, handle(s, granted, ctx));
  if (s.sessions.contains(c.session))
    d.events.insert(d.events.begin(),
                    event{enrolment_allowed{.session = c.session, .at = ctx.now}});
  return d;
}

void apply_event(state& s, const invitations_set& e) { s.access.invitations = e.open; }

result<reply_value> answer_query(const state& s, const list_invitations&, const context& ctx) {
  if (!ctx.is_from(sent_by::staff | sent_by::gateway)) return entity_not_found();
  return reply_value{staff_invitation_list{open_invitations(s, ctx.now)}};
}

}  // namespace resalehub::user
