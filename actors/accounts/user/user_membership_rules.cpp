#include "actors/accounts/user/user_membership_rules.hpp"

#include "actors/accounts/departure_commands.hpp"
#include "actors/accounts/hindrances.hpp"
#include "actors/accounts/quota.hpp"
#include "actors/accounts/staff_alert_rules.hpp"
#include "actors/catalog/vacation.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/market/active_settings.hpp"

namespace resalehub::user {
namespace {

membership_record membership_of(const state& s) {
  return s.access.membership ? s.access.membership->unmarked() : membership_record{};
}

reply_value member_profile_of(const state& s) {
  return reply_value{member_profile{.details = {.id = s.id,
                                                .display_name = s.profile.display_name.value,
                                                .email = s.profile.email.value,
                                                .email_verified = s.sign_in.is_email_verified,
                                                .record = membership_of(s)},
                                    .facts = membership_facts_of(s)}};
}

decision<event> keep_membership(const state& s) {
  return {.reply = {.content = member_profile_of(s)}};
}

decision<event> change_membership(state s, membership_changed e, instant now) {
  if (e.membership.status != membership_of(s).status) e.membership.changed_at = now;
  apply_event(s, e);
  return {.events = {std::move(e)}, .reply = {.content = member_profile_of(s)}};
}

/// Reports that the person was removed, or admitted again.
void report_removal(const state& s, bool is_removed, std::vector<effect>& effects) {
  static_assert(consequences_of(hindrance::removal) == consequences_of(hindrance::suspension));
  // Unlike a suspension, the seller can end this pause once the market lets them list again.
  vacation::start pause;
  pause.is_removal = true;
  if (is_removed && s.is_seller) effects.emplace_back(send_to(vacation::derive_id(s.id), pause));
  if (s.access.privileges.standing != account_standing::good) return;  // that has ended the deals
  const auto standing = is_removed ? account_standing::suspended : account_standing::good;
  effects.emplace_back(departure::report(s.id, {.number = s.version, .standing = standing}));
}

}  // namespace

closed_market::account_facts membership_facts_of(const state& s) {
  closed_market::account_facts facts{.created_at = s.created_at};
  if (s.sign_in.is_email_verified)
    facts.verified_domain = closed_market::domain_of(s.profile.email.value);
  if (!s.access.privileges.roles.empty()) {
    facts.granted = market::admission::approved;
  } else if (const auto& record = s.access.membership) {
    if (record->invitation_id) facts.granted = market::admission::invited;
    if (record->status == membership_status::approved) facts.granted = market::admission::approved;
    facts.is_removed = record->status == membership_status::removed;
  }
  return facts;
}

bool changes_member_domain(const event& e, const context& ctx) {
  if (!is_one_of<email_verified, identifier_changed>(e) || !ctx.settings) return false;
  const auto* rules = ctx.settings->membership();
  return rules != nullptr && !rules->mail_domains.empty();
}

result<decision<event>> handle(const state& s, const request_membership& c, const context& ctx) {
  using enum membership_status;
  if (ctx.caller != s.id) return entity_not_found();
  auto record = membership_of(s);
  if (record.status == declined || record.status == removed)
    return problem{code::invalid_transition, "staff have decided on your membership already"};
  if (record.status == requested || record.status == approved) return keep_membership(s);
  record.status = requested;
  record.note = c.note;
  auto d = change_membership(s, {.membership = record}, ctx.now);
  d.effects.emplace_back(send_to(quota::of_membership_notices(ctx.parts), quota::one_an_hour,
                                 std::string{membership_notice_tag}));
  return d;
}

result<decision<event>> notify_moderators(const state& s, const receive_answer& permit,
                                          const context& ctx) {
  if (permit.refused) return decision<event>{};
  return handle(s, report_change{.topic = alert_topic::membership_requested, .detail = {}}, ctx);
}

result<decision<event>> handle(const state& s, const confirm_viewer&, const context& ctx) {
  // The sender has saved settings, so revision 0 means that this node has not read them yet.
  if (!ctx.settings || ctx.settings->revision() == 0)
    return problem{code::shard_unavailable, "this node has not read the market's settings yet"};
  const auto* rules = ctx.settings->membership();
  if (rules != nullptr && !closed_market::permissions_of(*rules, membership_facts_of(s)).may_look)
    return problem{code::members_only, "this person may not look at the market"};
  return decision<event>{};
}

result<decision<event>> handle(const state& s, const join_by_invitation& c, const context& ctx) {
  auto record = membership_of(s);
  if (record.invitation_id || record.status == membership_status::removed)
    return keep_membership(s);
  record.invitation_id = c.invitation;
  if (record.status == membership_status::none) record.status = membership_status::invited;
  return change_membership(s, {.membership = record, .is_by_invitation = true}, ctx.now);
}

result<decision<event>> handle(const state& s, const decide_membership& c, const context& ctx) {
  using enum membership_status;
  auto record = membership_of(s);
  if (record.status == c.status) return keep_membership(s);
  if (c.status == declined && record.status != requested)
    return problem{code::invalid_transition, "this person has no open request"};
  if (c.status == removed && !s.access.privileges.roles.empty())
    return problem{code::forbidden, "an account that has a role cannot be removed"};
  record.status = c.status;
  auto d = change_membership(s, {.membership = record}, ctx.now);
  if (c.status == removed || membership_of(s).status == removed)
    report_removal(s, c.status == removed, d.effects);
  return d;
}

void apply_event(state& s, const membership_changed& e) { s.access.membership = e.membership; }

result<reply_value> answer_query(const state& s, const read_membership&, const context& ctx) {
  if (!ctx.is_from(sent_by::staff | sent_by::gateway | sent_by::self)) return entity_not_found();
  return member_profile_of(s);
}

void add_membership_row(const state& s, std::vector<index_row>& rows) {
  const auto& record = s.access.membership;
  if (!record || !record->changed_at) return;
  rows.push_back({.index = members_index(name_of(record->status)),
                  .key = row_key::newest_first(*record->changed_at, s.id),
                  .value = {}});
}

void add_membership_events(const state& s, const event& e, feed_writer& feed) {
  using enum membership_status;
  const auto* changed = std::get_if<membership_changed>(&e);
  if (changed == nullptr) return;
  const auto add = [&](event_name<membership_event_data> type) { feed.add(type, {s.id}, {s.id}); };
  const auto status = changed->is_by_invitation ? invited : changed->membership.status;
  if (status == invited) add(membership_events["membership.invited"]);
  if (status == requested) add(membership_events["membership.requested"]);
  if (status == approved) add(membership_events["membership.approved"]);
  if (status == declined) add(membership_events["membership.declined"]);
  if (status == removed) add(membership_events["membership.removed"]);
}

}  // namespace resalehub::user
