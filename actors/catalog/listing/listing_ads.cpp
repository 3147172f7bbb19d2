#include "actors/catalog/listing/listing_ads.hpp"

#include "actors/catalog/listing/listing_events.hpp"
#include "actors/market/active_settings.hpp"

namespace resalehub::listing {
namespace {

constexpr auto ad_table = make_state_machine<phase>({
    // The mark `sold` also pauses an ad, and another mark after it resumes the ad.
    {phase::published, action<mark>, role::seller, phase::published},
    {phase::paused, action<mark>, role::seller, phase::paused},
    {phase::published, action<renew>, role::seller, phase::published},
    {phase::paused, action<renew>, role::seller, phase::published},
    {phase::published, action<ad_expired>, role::system, phase::paused},
});

constexpr const char* expiry_timer = "expiry";

template <class Command>
std::optional<problem> check_ad_command(const state& s, const Command& c, const context& ctx) {
  if (!is_ad(s.details, ctx))
    return problem{code::invalid_transition, "this listing is not a classified ad"};
  TRY_VOID(ad_table.next(s.phase, c, role::seller));
  return std::nullopt;
}

std::optional<problem> put_ad_on_sale(const state& s, instant now, decision<event>& d) {
  if (s.is_seller_restricted) return account_suspended_problem();
  d.events.push_back(resumed{now});
  add_sold_out_or_restocked_event(phase::published, s.stock(), d.events);
  return std::nullopt;
}

}  // namespace

void start_ad_period(const context& ctx, decision<event>& d) {
  const instant end = ctx.now + std::chrono::days{ctx.settings->document().classified_days.value};
  d.events.push_back(ad_renewed{end});
  d.effects.push_back(set_timer_at<command>(expiry_timer, end, expire{}));
}

bool is_ad(const details& of, const context& ctx) {
  return ctx.settings &&
         ctx.settings->way_to_sell_in(of.category.value) == market::way_to_sell::contact;
}

bool is_reserved_former_ad(const state& s, const context& ctx) {
  return s.ad.mark == ad_mark::reserved && !s.auction && !is_ad(s.details, ctx);
}

std::vector<std::string> ad_actions(phase in) { return ad_table.allowed_actions(in, role::seller); }
transition_descriptions ad_transitions() { return ad_table.describe(); }

result<decision<event>> handle(const state& s, const mark& c, const context& ctx) {
  TRY_VOID(check_ad_command(s, c, ctx));
  decision<event> d;
  if (c.body.mark == s.ad.mark) return d;
  d.events.push_back(ad_marked{.mark = c.body.mark, .at = ctx.now});
  if (c.body.mark == ad_mark::sold && (s.phase == phase::published || s.is_paused_for_vacation))
    d.events.push_back(paused{ctx.now});
  if (s.ad.mark == ad_mark::sold) TRY_VOID(put_ad_on_sale(s, ctx.now, d));
  return d;
}

result<decision<event>> handle(const state& s, const renew& c, const context& ctx) {
  TRY_VOID(check_ad_command(s, c, ctx));
  decision<event> d;
  if (s.phase == phase::paused) TRY_VOID(put_ad_on_sale(s, ctx.now, d));
  start_ad_period(ctx, d);
  return d;
}

result<decision<event>> handle(const state& s, const expire&, const context& ctx) {
  decision<event> d;
  if (!s.ad.expires_at) return d;
  if (*s.ad.expires_at > ctx.now)  // the timer crossed a renewal
    d.effects.push_back(set_timer_at<command>(expiry_timer, *s.ad.expires_at, expire{}));
  else if (!is_ad(s.details, ctx) && !is_reserved_former_ad(s, ctx)) d.events.push_back(ad_ended{});
  else if (s.phase == phase::published) d.events.push_back(ad_expired{ctx.now});
  return d;
}

void keep_ad_consistent(const state& s, const context& ctx, decision<event>& d) {
  const auto concerns_ad = [](const event& e) {
    return is_one_of<published, resumed, restocked, edited, ad_marked, closed, removed>(e);
  };
  if (std::ranges::none_of(d.events, concerns_ad)) return;
  // Only these members matter, and a copy of the whole state may have thousands of `holds`.
  state after;
  after.details = s.details;
  after.phase = s.phase;
  after.ad = s.ad;
  for (const auto& e : d.events) listing::apply(after, e);
  const bool has_ended = after.phase == phase::closed || after.phase == phase::removed;
  const bool stays_ad = is_ad(after.details, ctx);
  if (after.ad.expires_at && (has_ended || !stays_ad))
    d.effects.push_back(cancel_timer{expiry_timer});
  if (!stays_ad && after.ad != classified_ad{}) d.events.push_back(ad_ended{});
  if (!stays_ad || after.phase != phase::published) return;
  if (after.ad.mark == ad_mark::sold)
    d.events.push_back(ad_marked{.mark = ad_mark::available, .at = ctx.now});
  if (after.ad.expires_at.value_or(ctx.now) <= ctx.now) start_ad_period(ctx, d);
}

}  // namespace resalehub::listing
