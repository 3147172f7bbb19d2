#include "actors/accounts/user/user_adoption.hpp"

#include "actors/accounts/email_claim.hpp"
#include "actors/accounts/picture_use.hpp"
#include "actors/accounts/user/user_access_rules.hpp"
#include "actors/accounts/user/user_seller.hpp"
#include "actors/accounts/user/user_sign_in_rules.hpp"
#include "actors/entity/refusals.hpp"

namespace resalehub::user {
namespace {

constexpr std::string_view adoption_tag_prefix = "adopt/";

/// The import repeats a request after this refusal.
problem adoption_running_problem() { return {code::overloaded, "this account is being created"}; }

/// Decides a command that creates the entity with one event.
result<decision<event>> adopt_once(const state& s, event first) {
  if (s.phase == phase::registering) return adoption_running_problem();
  if (s.phase != phase::absent || s.merged_into) return decision<event>{};
  return decision<event>{.events = {std::move(first)}, .reply = {.created = true}};
}

}  // namespace

// -- decide ---------------------------------------------------------------------------------------

result<decision<event>> handle(const state& s, const adopt& c, const context& ctx) {
  decision<event> d{.reply = {.content = reply_deferred{}}};
  if (s.phase == phase::registering) {
    if (s.waiting.request == ctx.request) return d;
    return adoption_running_problem();
  }
  if (s.phase != phase::absent || s.merged_into) return decision<event>{};
  const auto tag = std::string{adoption_tag_prefix} + std::to_string(s.version);
  // `adoption_completed` raises the version once more.
  d.events = {adopted{.id = user_id{ctx.self},
                      .account = c.account,
                      .waiting = {.request = ctx.request, .by = {}, .tag = tag},
                      .first_version = c.version > 0 ? c.version - 1 : 0}};
  const auto claim = email_claim::derive_id(c.account.profile.email.value, ctx.parts);
  d.effects = {send_to(claim, email_claim::claim{s.version}, tag)};
  return d;
}

result<decision<event>> handle(const state& s, const adopt_deleted&, const context& ctx) {
  return adopt_once(s, adopted_as_deleted{user_id{ctx.self}});
}

result<decision<event>> handle(const state& s, const adopt_into& c, const context&) {
  return adopt_once(s, merged{c.account});
}

result<decision<event>> handle(const state& s, const adopt_seller&, const context&) {
  if (s.phase != phase::active && s.phase != phase::anonymized) return entity_not_found();
  if (s.phase == phase::anonymized || s.is_seller) return decision<event>{};
  return decision<event>{.events = {seller_adopted{}}, .reply = {.created = true}};
}

result<decision<event>> handle(const state& s, const adopt_cart& c, const context&) {
  if (s.phase != phase::active || s.cart) return decision<event>{};
  return decision<event>{.events = {cart_opened{c.cart}}};
}

bool is_being_adopted(const state& s) { return s.waiting.tag.starts_with(adoption_tag_prefix); }

decision<event> complete_adoption(const state& s, const context& ctx) {
  const auto claim = email_claim::derive_id(s.profile.email.value, ctx.parts);
  decision<event> d{
      .events = {adoption_completed{}},
      .effects = {send_to(claim, email_claim::confirm{}), report_contact(s, {})},
      .deferred_replies = {
          {.request = s.waiting.request, .by = {}, .content = reply_bytes{}, .created = true}}};
  if (s.declaration && s.declaration->declared.business)
    d.effects.emplace_back(declaration_row(s.id, *s.declaration));
  picture::report_uses({}, picture::as_list(s.avatar), d.effects);
  if (s.access.privileges.standing != account_standing::good) spread_standing(s, true, d.effects);
  return d;
}

// -- apply ----------------------------------------------------------------------------------------

void apply_event(state& s, const adopted& e) {
  const auto& old = e.account;
  s.id = e.id;
  s.phase = phase::registering;
  s.waiting = e.waiting;
  s.profile = old.profile;
  s.password_hash = old.password_hash;
  s.created_at = old.created_at;
  s.sign_in.is_email_verified = old.is_email_verified;
  s.is_seller = old.is_seller;
  s.access.privileges.standing = old.standing;
  s.addresses = old.addresses;
  if (old.declaration) s.declaration = {.number = 1, .declared = *old.declaration};
  s.avatar = old.avatar;
  s.sessions = old.sessions;
  s.sessions_started = old.sessions_started;
  s.cart = old.cart;
}
void apply_event(state& s, const adoption_completed&) {
  s.phase = phase::active;
  s.waiting = {};
}
void apply_event(state& s, const adopted_as_deleted& e) {
  s.id = e.id;
  s.phase = phase::anonymized;
}
void apply_event(state& s, const merged& e) { s.merged_into = e.into; }
void apply_event(state& s, const seller_adopted&) { s.is_seller = true; }

// -- ask ------------------------------------------------------------------------------------------

result<reply_value> answer_query(const state& s, const read_adoption&, const context& ctx) {
  if (!ctx.is_from(sent_by::operator_)) return entity_not_found();
  return reply_value{adoption_status{.phase = s.phase,
                                     .merged_into = s.merged_into,
                                     .is_email_verified = s.sign_in.is_email_verified,
                                     .is_seller = s.is_seller,
                                     .standing = s.access.privileges.standing}};
}

}  // namespace resalehub::user
