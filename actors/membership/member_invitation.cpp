#include "actors/membership/member_invitation.hpp"

#include <algorithm>
#include <utility>

#include "actors/accounts/user/user.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"

namespace resalehub::member_invitation {
namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<issue>, role::staff, phase::issued},
    {phase::issued, action<redeem>, role::system, phase::issued},
    {phase::issued, action<revoke>, role::staff, phase::revoked},
});

bool has_counted(const state& s, const user_id& person) {
  return std::ranges::find(s.people, person.unique, &user_id::unique) != s.people.end();
}

bool has_place_for(const state& s, const user_id& person, instant now) {
  auto taken = std::ssize(s.people);
  if (s.reservations)
    taken += std::ranges::count_if(*s.reservations, [&](const reservation& one) {
      return one.person.unique != person.unique && now < one.at + reservation_time;
    });
  return s.phase == phase::issued &&
         (taken < s.details.terms.uses_max.value || has_counted(s, person));
}

bool is_open_for(const state& s, const user_id& person, instant now) {
  return now < s.details.expires_at && has_place_for(s, person, now);
}

result<decision<event>> handle(const state& s, const issue& c, const context& ctx) {
  TRY_VOID(table.next(s.phase, c, role::staff));
  const details made{.id = member_invitation_id{ctx.self},
                     .author_id = c.author,
                     .terms = c.terms,
                     .created_at = ctx.now,
                     .expires_at = ctx.now + std::chrono::days{c.terms.days.value}};
  return decision<event>{.events = {issued{made}}, .reply = {.created = true}};
}

result<decision<event>> handle(const state& s, const redeem& c, const context& ctx) {
  const bool is_sign_up = ctx.is_from(sent_by::person);
  if (is_sign_up && ctx.caller != c.person) return entity_not_found();
  // The link was valid at the sign-up, whose delivery may arrive after an outage of any length.
  if (is_sign_up ? !has_place_for(s, c.person, ctx.now) : !is_open_for(s, c.person, ctx.now))
    return ended_problem();
  if (has_counted(s, c.person)) return decision<event>{};
  decision<event> d{.events = {redeemed{c.person}}};
  auto admission = send_to(c.person, user::join_by_invitation{s.details.id});
  admission.is_idempotent = true;
  d.effects.emplace_back(std::move(admission));
  return d;
}

result<decision<event>> handle(const state& s, const reserve_place& c, const context& ctx) {
  if (!is_open_for(s, c.person, ctx.now)) return ended_problem();
  if (has_counted(s, c.person)) return decision<event>{};
  return decision<event>{.events = {place_reserved{{.person = c.person, .at = ctx.now}}}};
}

result<decision<event>> handle(const state& s, const release_place& c, const context&) {
  if (!s.reservations || std::ranges::count(*s.reservations, c.person, &reservation::person) == 0)
    return decision<event>{};
  return decision<event>{.events = {place_released{c.person}}};
}

result<decision<event>> handle(const state& s, const revoke&, const context&) {
  if (s.phase == phase::absent) return entity_not_found();
  if (s.phase == phase::revoked) return decision<event>{};
  return decision<event>{.events = {revoked{}}};
}

void apply_event(state& s, const issued& e) {
  s.details = e.details;
  s.phase = phase::issued;
}
void apply_event(state& s, const place_released& e) {
  if (!s.reservations) return;
  std::erase_if(*s.reservations, [&](const reservation& one) { return one.person == e.person; });
  if (s.reservations->empty()) s.reservations.reset();
}
void apply_event(state& s, const place_reserved& e) {
  if (!s.reservations) s.reservations.emplace();
  std::erase_if(*s.reservations, [&](const reservation& one) {
    return one.person == e.reservation.person || one.at + reservation_time <= e.reservation.at;
  });
  s.reservations->push_back(e.reservation);
}
void apply_event(state& s, const redeemed& e) {
  s.people.push_back(e.person);
  apply_event(s, place_released{e.person});
}
void apply_event(state& s, const revoked&) { s.phase = phase::revoked; }

}  // namespace

RESALEHUB_SENDERS(sent<issue, revoke>{sent_by::staff},
                  sent<reserve_place, release_place>{sent_by::gateway},
                  sent<redeem>{sent_by::gateway | sent_by::person})
RESALEHUB_DECIDE_BY_HANDLE()
RESALEHUB_APPLY_BY_EVENT()

view view_of(const state& s, const entity_id&) {
  return {.details = s.details, .status = s.phase, .uses = s.people.size()};
}

result<reply_value> ask(const state& s, const query& q, const context& ctx) {
  if (!ctx.is_from(sent_by::staff | sent_by::gateway)) return entity_not_found();
  const auto* checked = std::get_if<check_open>(&q);
  if (checked != nullptr && !is_open_for(s, checked->person, ctx.now)) return ended_problem();
  if (s.phase != phase::issued) return entity_not_found();
  return reply_value{view_of(s, ctx.caller)};
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  if (s.phase != phase::issued) return;
  rows.push_back({.index = std::string{invitations_index},
                  .key = row_key::newest_first(s.details.created_at, s.details.id),
                  .value = {}});
}

std::vector<user_id> data_owners(const state& s) { return {s.details.author_id}; }

RESALEHUB_ENTITY_KIND("member_invitation", .transitions = table.describe(),
                      .personal_data = personal_data_use::exported_fields,
                      .at_trial_end = trial_fate::kept,
                      .indexes = {{invitations_index, row_slot::id_ends_key}})

}  // namespace resalehub::member_invitation
