#include "actors/accounts/user/user.hpp"

#include <algorithm>

#include "actors/accounts/email_claim.hpp"
#include "actors/accounts/picture_use.hpp"
#include "actors/accounts/quota.hpp"
#include "actors/accounts/staff_alert_rules.hpp"
#include "actors/accounts/user/user_access_rules.hpp"
#include "actors/accounts/user/user_adoption.hpp"
#include "actors/accounts/user/user_factor_rules.hpp"
#include "actors/accounts/user/user_invitation_rules.hpp"
#include "actors/accounts/user/user_membership_rules.hpp"
#include "actors/accounts/user/user_name.hpp"
#include "actors/accounts/user/user_seller.hpp"
#include "actors/accounts/user/user_sign_in_rules.hpp"
#include "actors/catalog/saved_searches.hpp"
#include "actors/catalog/wishlist.hpp"
#include "actors/entity/channels.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/retention_rule.hpp"
#include "actors/entity/staff_list.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/integration/webhook_endpoint.hpp"
#include "actors/market/legal_pages.hpp"
#include "actors/market/market.hpp"
#include "actors/membership/member_invitation.hpp"
#include "actors/staff/troubles.hpp"
#include "actors/trade/cart.hpp"
#include "actors/trade/coupons/coupon.hpp"
#include "base/encoding/json.hpp"

namespace resalehub::user {

user_id id_for_signup(std::string_view idempotency_key, std::string_view email) {
  return {derive_slot(idempotency_key, email), derive_ulid("signup", idempotency_key, email)};
}

std::optional<problem> check_locale(const std::optional<language_tag>& locale) {
  if (!locale) return std::nullopt;
  std::size_t part = 0;
  bool is_valid = true;
  for (const char c : locale->value) {
    const bool is_letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    is_valid = is_valid && (c == '-' ? part > 0 : is_letter || (c >= '0' && c <= '9'));
    part = c == '-' ? 0 : part + 1;
    is_valid = is_valid && part <= 8;
  }
  if (is_valid && part > 0) return std::nullopt;
  return invalid_field("/locale", code::validation_failed, "must be a language tag such as en-GB");
}

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<sign_up>, role::anyone, phase::registering},
    {phase::registering, action<registered>, role::system, phase::active},
    {phase::registering, action<registration_refused>, role::system, phase::absent},
    {phase::absent, action<adopt>, role::staff, phase::registering},
    {phase::registering, action<adoption_completed>, role::system, phase::active},
    {phase::absent, action<adopt_deleted>, role::staff, phase::anonymized},
    {phase::active, action<open_seller>, role::owner, phase::active},
    {phase::active, action<erase_person>, role::saga, phase::anonymized},
});

using decision_result = result<decision<event>>;

// -- decide: registration -------------------------------------------------------------------------

/// Returns the data for the tokens of session `number`, with the state that the account has after
/// `events`.
session_grant session_grant_after_events(state s, const std::vector<event>& events,
                                         std::uint64_t number) {
  for (const auto& e : events) apply(s, e);
  const auto& opened = s.sessions.at(number);
  session_grant grant{.user_json = {},
                      .user_id = s.id,
                      .session = number,
                      .generation = opened.generation,
                      .issued_at = opened.refreshed_at};
  grant.user = view_of(s, s.id);
  return grant;
}

/// Has the open cart, or a new one, take a guest's items. Nobody waits for that.
void start_merge(const state& s, const merge_guest_cart& c, const context& ctx,
                 decision<event>& d) {
  const bool needs_cart = !s.cart || ctx.caller == *s.cart;  // only a completed cart is the caller
  const auto cart = needs_cart ? ctx.make_id<cart_id>(s.id.slot) : *s.cart;
  if (needs_cart) d.events.push_back(cart_opened{cart});
  d.effects.push_back(send_to(cart, c));
}

decision_result handle(const state& s, const sign_up& c, const context& ctx) {
  TRY_VOID(check_locale(c.profile.locale));
  if (s.phase == phase::active) return problem{code::already_exists, "this account exists already"};
  if (s.phase == phase::registering) {
    if (s.waiting.request == ctx.request)
      return decision<event>{.reply = {.content = reply_deferred{}}};
    return problem{code::idempotency_in_progress, "this account is being created"};
  }
  TRY_VOID(table.next(s.phase, c, role::anyone));
  const auto tag = "claim/" + std::to_string(s.version);
  const auto& email = c.profile.email.value;
  return decision<event>{
      .events = {registration_started{.id = user_id{ctx.self},
                                      .profile = c.profile,
                                      .password_hash = c.password_hash,
                                      .waiting = {.request = ctx.request,
                                                  .by = {},
                                                  .tag = tag,
                                                  .client = c.client,
                                                  .merge = c.merge,
                                                  .name_screening = c.name_screening,
                                                  .invitation = c.invitation},
                                      .sign_in = c.sign_in}},
      .reply = {.content = reply_deferred{}},
      .effects = {
          send_to(email_claim::derive_id(email, ctx.parts), email_claim::claim{s.version}, tag)}};
}

/// Handles the answer of an email_claim, an invited person or a quota, or a page of the staff.
decision_result handle(const state& s, const receive_answer& c, const context& ctx) {
  if (const auto topic = alert_topic_of(c)) return alert_administrators(s, *topic, c);
  if (c.tag == membership_notice_tag) return notify_moderators(s, c, ctx);
  if (const auto outcome = reply_after_grant(c))
    return decision<event>{.deferred_replies = {*outcome}};
  if (s.sign_in.pending && c.tag == to_text(s.sign_in.pending->claim))
    return finish_claim(s, c, ctx);
  if (s.phase != phase::registering || c.tag != s.waiting.tag)  // a repeated or outdated answer
    return decision<event>{};
  if (c.refused) {
    const registration_refused e;
    TRY_VOID(table.next(s.phase, e, role::system));
    return decision<event>{
        .events = {e},
        .deferred_replies = {
            {.request = s.waiting.request, .by = s.waiting.by, .content = *c.refused}}};
  }
  if (is_being_adopted(s)) return complete_adoption(s, ctx);
  const registered e{ctx.now};
  TRY_VOID(table.next(s.phase, e, role::system));
  const auto number = s.sessions_started + 1;
  const auto claim = email_claim::derive_id(s.profile.email.value, ctx.parts);
  decision<event> d{
      .events = {e, session_opened{.session = number, .at = ctx.now, .client = s.waiting.client}},
      .effects = {send_to(claim, email_claim::confirm{}), report_contact(s, {})}};
  // If another account has claimed this identity meanwhile, sign-ins reach that account.
  if (const auto& identity = s.sign_in.provider)
    d.effects.push_back(
        send_to(email_claim::derive_id(*identity, ctx.parts), email_claim::claim{s.version}));
  submit_name(s, s.profile.display_name.value, s.waiting.name_screening, d);
  if (s.waiting.merge) start_merge(s, *s.waiting.merge, ctx, d);
  if (s.waiting.invitation)
    d.effects.push_back(send_to(*s.waiting.invitation, member_invitation::redeem{s.id}));
  d.deferred_replies.push_back(
      {.request = s.waiting.request,
       .by = s.waiting.by,
       .content = reply_value{session_grant_after_events(s, d.events, number)},
       .created = true});
  return d;
}

// -- decide: sessions -----------------------------------------------------------------------------

decision_result reply_with_session_grant(const state& s, const std::vector<event>& events,
                                         std::uint64_t number) {
  return decision<event>{.events = events,
                         .reply = {reply_value{session_grant_after_events(s, events, number)}}};
}

decision_result handle(const state& s, const open_session& c, const context& ctx) {
  const auto number = s.sessions_started + 1;
  auto d = admit_session(s, c, ctx);
  if (!d) return d;
  if (c.merge) start_merge(s, *c.merge, ctx, *d);
  d->reply.content = reply_value{session_grant_after_events(s, d->events, number)};
  return d;
}

decision_result handle(const state& s, const refresh& c, const context& ctx) {
  const auto found = s.sessions.find(c.session);
  if (found == s.sessions.end() || c.generation > found->second.generation)
    return session_ended_problem();
  const auto& current = found->second;
  // The gateway refuses a token that is older than its session, and a new leader's clock may lag.
  const auto at = std::max(ctx.now, current.started_at);
  if (c.generation == current.generation) {
    const session_refreshed e{.session = c.session,
                              .at = at,
                              .device = c.device,
                              .key_hash = c.key_hash};
    return reply_with_session_grant(s, {e}, c.session);
  }
  const bool has_same_key = c.key_hash && c.key_hash == current.refresh_key_hash;
  if (c.generation + 1 == current.generation &&
      (has_same_key || ctx.now < current.refreshed_at + refresh_repeat_time))
    return reply_with_session_grant(s, {}, c.session);
  // Any other reuse of an old refresh token means that it was stolen, so the session is revoked.
  // Returning a problem here would not store that event. So the request is refused by a deferred
  // reply, which is stored together with the event.
  return decision<event>{
      .events = {session_revoked{c.session}},
      .reply = {.content = reply_deferred{}},
      .deferred_replies = {
          {.request = ctx.request, .by = ctx.caller, .content = session_ended_problem()}}};
}

decision_result handle(const state& s, const end_session& c, const context& ctx) {
  if (!ctx.is_from(sent_by::gateway) && ctx.caller != s.id) return entity_not_found();
  decision<event> d;
  if (s.sessions.contains(c.session)) d.events.push_back(session_ended{c.session});
  return d;
}

/// Accepts the ticket without changing the account. The idempotency record of this request makes
/// sure that the ticket is used only once.
decision_result handle(const state& s, const use_ticket& c, const context&) {
  if (!s.sessions.contains(c.session)) return session_ended_problem();
  return decision<event>{};
}

decision_result handle(const state& s, const confirm_epoch& c, const context&) {
  if (c.epoch != s.sign_in.epoch) return session_ended_problem();
  return decision<event>{};
}

// -- decide: profile, password, addresses ---------------------------------------------------------

decision_result handle(const state& s, const edit& c, const context& ctx) {
  if (ctx.caller != s.id) return entity_not_found();
  TRY_VOID(check_locale(c.body.locale));
  edited e{c.body};
  if (e.changes.display_name == s.profile.display_name) e.changes.display_name.reset();
  if (e.changes.locale == s.profile.locale) e.changes.locale.reset();
  if (e.changes.time_zone == s.profile.time_zone) e.changes.time_zone.reset();
  const bool changes_contact = e.changes.locale || e.changes.time_zone;
  if (!e.changes.display_name && !changes_contact) return decision<event>{};
  decision<event> d{.events = {e}};
  if (e.changes.display_name) submit_name(s, e.changes.display_name->value, c.name_screening, d);
  if (changes_contact) d.effects.push_back(report_contact(s, d.events));
  return d;
}

decision_result handle(const state& s, const set_avatar& c, const context& ctx) {
  if (ctx.caller != s.id) return entity_not_found();
  if (c.image == s.avatar) return decision<event>{};
  decision<event> d{.events = {avatar_set{c.image}}};
  picture::report_uses(picture::as_list(s.avatar), picture::as_list(c.image), d.effects);
  return d;
}

decision_result handle(const state& s, const change_password& c, const context& ctx) {
  if (ctx.caller != s.id) return entity_not_found();
  if (c.checked_hash != s.password_hash)
    return invalid_field("/current_password", code::validation_failed,
                         "the password has changed meanwhile");
  ended_sessions ended;
  for (const auto& [number, one] : s.sessions)
    if (number != c.session) ended.sessions.push_back(number);
  password_changed e{.password_hash = c.password_hash, .session = c.session};
  if (c.device) e.device = *c.device;
  if (c.keeps_staff_factors && has_staff_factor(s)) e.keeps_factors = true;
  decision<event> d{.events = {e}, .reply = {.content = reply_value{ended}}};
  if (!e.keeps_factors) remove_factors(s, d);
  remove_other_access(s, c.payout_hold_ms, ctx, d);
  return d;
}

decision_result handle(const state& s, const erase_person& c, const context&) {
  if (c.person != s.id) return entity_not_found();
  return decision<event>{.events = {anonymized{}}};
}

decision_result handle(const state& s, const save_address& c, const context& ctx) {
  if (ctx.caller != s.id) return entity_not_found();
  TRY_VOID(check_address(c.address, ""));
  const auto found = s.addresses.find(c.id);
  const bool is_new = found == s.addresses.end();
  if (is_new && s.addresses.size() >= addresses_max)
    return problem{code::limit_exceeded, "you have as many addresses as you may have"}.with(
        "max", static_cast<std::int64_t>(addresses_max));
  decision<event> d{
      .reply = {.content = reply_value{address_view{c.id, c.address}}, .created = is_new}};
  if (is_new || !(found->second == c.address)) d.events.push_back(address_saved{c.id, c.address});
  return d;
}

decision_result handle(const state& s, const remove_address& c, const context& ctx) {
  if (ctx.caller != s.id || !s.addresses.contains(c.id)) return entity_not_found();
  return decision<event>{.events = {address_removed{c.id}}};
}

// -- decide: seller, cart -------------------------------------------------------------------------

decision_result handle(const state& s, const open_seller& c, const context& ctx) {
  if (ctx.caller != s.id) return entity_not_found();
  TRY_VOID(table.next(s.phase, c, role::owner));
  decision<event> d{.reply = {.content = reply_value{seller_view{"open", s.id}}}};
  if (!s.is_seller) d.events.push_back(seller_opened{});
  return d;
}

/// Gateways keep names and ratings (gateway/routing/people.hpp). Comparing the states covers every
/// event that changes them; those of purchases are spared the copy.
decision_result announce_name(const state& s, decision_result made) {
  const auto is_of_cart = [](const event& e) { return is_one_of<cart_opened, cart_closed>(e); };
  if (!made || s.phase != phase::active || std::ranges::all_of(made->events, is_of_cart))
    return made;
  auto after = s;
  for (const auto& e : made->events) user::apply(after, e);
  if (after.phase != s.phase || public_name(after) != public_name(s) ||
      packed(after.reviews.as_seller) != packed(s.reviews.as_seller))
    made->effects.emplace_back(
        push{.channel = std::string{names_channel}, .type = {}, .body = to_text(s.id)});
  return made;
}

decision_result handle(const state& s, const open_cart& c, const context& ctx) {
  if (ctx.caller != s.id) return entity_not_found();
  const open_cart_response pointer{.cart_id = s.cart ? *s.cart : ctx.make_id<cart_id>(s.id.slot),
                                   .created = !s.cart};
  decision<event> d{.reply = {.content = reply_value{pointer}}};
  if (pointer.created) d.events.push_back(cart_opened{pointer.cart_id});
  if (pointer.created && c.main_currency)
    d.effects.push_back(send_to(pointer.cart_id, cart::open{.main_currency = *c.main_currency}));
  return d;
}

decision_result handle(const state& s, const merge_guest_cart& c, const context& ctx) {
  decision<event> d;
  start_merge(s, c, ctx, d);
  return d;
}

decision_result handle(const state& s, const note_completed_order& c, const context&) {
  decision<event> d;
  if (c.is_undone) d.events.emplace_back(trial_orders_forgotten{});
  if (!c.is_undone && !s.has_completed_order) d.events.emplace_back(first_order_completed{});
  return d;
}

decision_result handle(const state&, const count_review& c, const context&) {
  return decision<event>{.events = {review_counted{c}}};
}

decision_result handle(const state& s, const close_cart& c, const context&) {
  decision<event> d;
  if (s.cart == c.cart_id) d.events.push_back(cart_closed{});
  return d;
}

}  // namespace

static result<decision<event>> handle(const state&, const note_export&, const context&) {
  return decision<event>{};
}

RESALEHUB_SENDERS(
    sent<open_seller, open_cart, edit, change_password, save_address, remove_address, set_avatar,
         create_key, edit_key, rotate_key, revoke_key, set_identifier, remove_identifier,
         prove_identity, set_two_steps, add_passkey, remove_passkey, declare_kind, add_app,
         remove_app, prove_app_code, prove_passkey, request_membership>{sent_by::person},
    sent<alert>{sent_by::any_entity | sent_by::person},
    sent<name_customer>{sent_by::entity<invoice_series_id>},
    sent<name_supplier>{sent_by::entity<tax_record::tax_record_id>},
    sent<sign_up, open_session, refresh, use_ticket, note_key_use, reset_password, rehash_password,
         allow_enrolment, redeem_invitation>{sent_by::gateway},
    sent<report_change>{
        sent_by::gateway |
        sent_by::entity<market::market_id, legal_pages::legal_pages_id, coupon::coupon_id>},
    sent<join_by_invitation>{sent_by::gateway | sent_by::entity<member_invitation_id>},
    sent<take_role>{sent_by::person | sent_by::entity<market::market_id>},
    sent<end_session>{sent_by::person | sent_by::gateway},
    sent<adopt, adopt_deleted, adopt_into, adopt_seller>{sent_by::operator_},
    sent<set_roles, reset_factors>{sent_by::staff_or_operator},
    sent<set_standing>{sent_by::staff_or_operator |
                       sent_by::entity<moderation::case_id, restriction::restriction_id>},
    sent<open_support_access, note_export, invite_staff, confirm_vat_number, decide_membership>{
        sent_by::staff},
    sent<end_invitation>{sent_by::staff | sent_by::gateway},
    sent<close_cart, check_standing>{sent_by::entity<checkout_id>},
    sent<check_verified_email>{sent_by::entity<balance_id>},
    sent<merge_guest_cart, adopt_cart>{sent_by::entity<cart_id>},
    sent<note_completed_order>{sent_by::entity<order_id>},
    sent<confirm_viewer>{sent_by::entity<wishlist::wishlist_id, saved_searches::saved_searches_id>},
    sent<confirm_epoch>{sent_by::entity<webhook_endpoint::endpoint_id>},
    sent<count_review>{sent_by::entity<review_id>},
    sent<moderation::verdict>{sent_by::entity<moderation::case_id>},
    sent<erase_person>{sent_by::self | sent_by::entity<deletion_id>},
    sent<receive_answer>{sent_by::self})

/// Staff must get in to read why the market has stopped. Anybody can have an account without a
/// role, so such an account must not use up the last space.
static bool is_allowed_on_full_disk(const state& s, const command& c) {
  return !s.access.privileges.roles.empty() &&
         is_one_of<open_session, rehash_password, refresh, prove_app_code, prove_passkey,
                   end_session>(c);
}

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  if (ctx.is_disk_full && !is_allowed_on_full_disk(s, c)) return full_disk_problem();
  return visit_one(
      [&]<class Command>(const Command& one) -> decision_result {
        constexpr bool of_registration =
            std::is_same_v<Command, sign_up> || std::is_same_v<Command, receive_answer>;
        if (!is_adoption<Command> && !of_registration && s.phase != phase::active)
          return entity_not_found();
        return announce_name(s, enforce_access(s, handle(s, one, ctx), ctx));
      },
      c);
}

// -- apply ----------------------------------------------------------------------------------------

namespace {

void apply_event(state& s, const registration_started& e) {
  s.id = e.id;
  s.profile = e.profile;
  s.password_hash = e.password_hash;
  s.waiting = e.waiting;
  s.sign_in = e.sign_in;
  s.phase = phase::registering;
}
void apply_event(state& s, const registered& e) {
  s.phase = phase::active;
  s.created_at = e.at;
  s.waiting = {};
}
void apply_event(state& s, const registration_refused&) {
  const auto version = s.version;
  s = {};
  s.version = version;
}
void apply_event(state& s, const anonymized&) {
  const auto before = std::exchange(s, {});
  s.id = before.id;
  s.phase = phase::anonymized;
  s.version = before.version;
}
/// Records the device as the account's most recently used one; drops the oldest beyond the limit.
void remember_device(state& s, std::uint64_t device) {
  if (device == 0) return;
  std::erase(s.devices, device);
  s.devices.push_back(device);
  if (s.devices.size() > devices_max) s.devices.erase(s.devices.begin());
}
void apply_event(state& s, const session_opened& e) {
  s.sessions_started = e.session;
  s.sessions[e.session] = {.generation = 1,
                           .started_at = e.at,
                           .refreshed_at = e.at,
                           .user_agent = e.client.user_agent,
                           .proved_at = e.is_proof ? e.at : instant{}};
  if (s.sessions.size() > sessions_max) s.sessions.erase(session_to_replace(s));
  remember_device(s, e.client.device);
}
void apply_event(state& s, const session_refreshed& e) {
  const auto found = s.sessions.find(e.session);
  if (found == s.sessions.end()) return;
  ++found->second.generation;
  found->second.refreshed_at = e.at;
  found->second.refresh_key_hash = e.key_hash;
  remember_device(s, e.device);
}
void apply_event(state& s, const session_ended& e) { s.sessions.erase(e.session); }
void apply_event(state& s, const session_revoked& e) { s.sessions.erase(e.session); }
void apply_event(state& s, const edited& e) {
  if (e.changes.display_name) s.profile.display_name = *e.changes.display_name;
  if (e.changes.locale) s.profile.locale = e.changes.locale;
  if (e.changes.time_zone) s.profile.time_zone = e.changes.time_zone;
}
void apply_event(state& s, const password_changed& e) {
  ++s.sign_in.epoch;
  s.password_hash = e.password_hash;
  std::erase_if(s.sessions, [&](const auto& one) { return one.first != e.session; });
  if (!e.device) return;
  s.devices.clear();
  remember_device(s, *e.device);
}
void apply_event(state& s, const name_moderated& e) { s.name_standing = e.standing; }
void apply_event(state& s, const avatar_set& e) { s.avatar = e.image; }
void apply_event(state& s, const address_saved& e) { s.addresses[e.id] = e.address; }
void apply_event(state& s, const address_removed& e) { s.addresses.erase(e.id); }
void apply_event(state& s, const review_counted& e) { s.reviews.add(e.review); }
void apply_event(state& s, const first_order_completed&) { s.has_completed_order = true; }
void apply_event(state& s, const trial_orders_forgotten&) { s.has_completed_order.reset(); }
void apply_event(state& s, const seller_opened&) { s.is_seller = true; }
void apply_event(state& s, const kind_declared& e) { s.declaration = e.declaration; }
void apply_event(state& s, const vat_confirmation_set& e) {
  s.vat_confirmed_at.reset();
  if (e.at) s.vat_confirmed_at = *e.at;
}
void apply_event(state& s, const cart_opened& e) { s.cart = e.cart_id; }
void apply_event(state& s, const cart_closed&) { s.cart.reset(); }

}  // namespace

RESALEHUB_APPLY_BY_EVENT()

// -- show -----------------------------------------------------------------------------------------

view view_of(const state& s, const entity_id& viewer) {
  view v{.id = s.id,
         .profile = s.profile,
         .capabilities = {"buyer"},
         .status = s.phase,
         .privileges = s.access.privileges,
         .created_at = s.created_at,
         .version = s.version,
         .allowed_actions = {},
         .avatar = s.avatar,
         .verification = verification_of(s.sign_in)};
  v.display_name_status = s.name_standing.status;
  if (s.is_seller) v.capabilities.push_back("seller");
  if (viewer == s.id && !s.is_seller)
    v.allowed_actions = table.allowed_actions(s.phase, role::owner);
  return v;
}

// -- public events --------------------------------------------------------------------------------

constexpr auto user_events = make_event_types<event_data>({
    {"user.registered", "A person created an account."},
    {"user.updated", "A person edited their profile."},
    {"user.password_changed", "A person changed their password."},
    {"user.password_reset", "A person reset their password with a one-time code."},
    {"user.verified", "A person verified their e-mail address."},
    {"user.sign_in_changed", "A person changed their e-mail address, phone or ways to sign in."},
    {"user.suspended", "Staff suspended an account."},
    {"user.banned", "Staff banned an account."},
    {"user.reinstated", "Staff ended a suspension or a ban."},
    {"user.api_key_created", "A person created an API key."},
    {"user.accessed_by_support", "Support began to act as a person."},
    {"seller.activated", "A person opened their seller account."},
    {"user.second_factor_kept", "A member of staff kept their second factor with a new password."},
    {"user.second_factor_guessed", "Somebody entered several wrong codes for a person's app."},
});

void add_feed_events(const state& s, const event& e, feed_writer& feed) {
  const auto add = [&](event_name<event_data> type) {
    feed.add(type, {.is_seller = s.is_seller}, {s.id});
  };
  if (std::holds_alternative<registered>(e)) add(user_events["user.registered"]);
  if (is_one_of<edited, kind_declared>(e)) add(user_events["user.updated"]);
  if (std::holds_alternative<password_changed>(e)) add(user_events["user.password_changed"]);
  if (std::holds_alternative<password_reset>(e)) add(user_events["user.password_reset"]);
  if (std::holds_alternative<email_verified>(e)) add(user_events["user.verified"]);
  const auto* changed = std::get_if<password_changed>(&e);
  const auto* reset = std::get_if<password_reset>(&e);
  if ((changed && changed->keeps_factors) || (reset && reset->keeps_factors))
    add(user_events["user.second_factor_kept"]);
  if (is_one_of<app_code_refused>(e) && s.sign_in.app &&
      s.sign_in.app->failures == app_failures_without_wait)
    add(user_events["user.second_factor_guessed"]);
  if (is_one_of<identifier_changed, two_steps_set, passkey_added, passkey_removed, app_added,
                app_removed, factors_reset>(e))
    add(user_events["user.sign_in_changed"]);
  if (std::holds_alternative<seller_opened>(e)) add(user_events["seller.activated"]);
  if (const auto* set = std::get_if<standing_set>(&e)) {
    const event_data data{.is_seller = s.is_seller, .restriction_id = set->restriction_id};
    if (set->standing == account_standing::suspended)
      feed.add(user_events["user.suspended"], data, {s.id});
    if (set->standing == account_standing::banned)
      feed.add(user_events["user.banned"], data, {s.id});
    if (set->standing == account_standing::good) add(user_events["user.reinstated"]);
  }
  if (const auto* saved = std::get_if<key_saved>(&e); saved && saved->is_new)
    add(saved->key.support ? user_events["user.accessed_by_support"]
                           : user_events["user.api_key_created"]);
  add_alert_events(s, e, feed);
  add_membership_events(s, e, feed);
}

// -- kind -----------------------------------------------------------------------------------------

std::vector<user_id> data_owners(const state&) { return {}; }

/// A refused sign-up leaves a name and an address in the history of an entity that is no account,
/// so no erasure reaches them.
static std::optional<disposable_entity> as_disposable_sign_up(std::string_view bytes, instant) {
  const auto s = unpack_trusted<state>(bytes);
  if (s.phase != phase::absent || s.merged_into) return std::nullopt;
  return disposable_entity{};
}

static const retention_rule retention{
    .time = &retention_times::sign_ins,
    .events = event_names<session_opened, session_refreshed, session_ended, session_revoked,
                          identity_proved, passkey_used, key_used, cart_opened, alerted,
                          app_code_used, app_code_refused, factor_proved>(),
    .as_disposable = as_disposable_sign_up};
/// Defined in user_queries.cpp.
result<reply_value> ask(const state& s, const query& q, const context& ctx);

RESALEHUB_ENTITY_KIND("user", .transitions = table.describe(),
                      .event_types = describe_events(user_events, dispute_alert_events,
                                                     approval_alert_events, change_alert_events,
                                                     decline_alert_events, trouble_alert_events,
                                                     safeguard_alert_events,
                                                     chargeback_alert_events, work_alert_events,
                                                     summary_alert_events, membership_events),
                      .hidden = {"password_hash", "app_seed"}, .writes_on_full_disk = true,
                      .personal_data = personal_data_use::exported_view,
                      .at_trial_end = trial_fate::kept, .retention = &retention,
                      .indexes = {staff_list::rule,
                                  {"restricted", row_slot::id_ends_key},
                                  {"staff", row_slot::id_ends_key},
                                  {"members", row_slot::id_ends_key},
                                  {"businesses", row_slot::id_ends_key, 8},
                                  {"declarations", row_slot::id_in_index_name}})

}  // namespace resalehub::user
