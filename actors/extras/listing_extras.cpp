#include "actors/catalog/listing/listing_extras.hpp"

#include "actors/catalog/listing/listing_ads.hpp"
#include "actors/entity/decision_draft.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/extras/allowance.hpp"
#include "actors/extras/extra.hpp"
#include "actors/extras/prices.hpp"

namespace resalehub::listing {
namespace {

constexpr const char* featuring_timer = "featuring";
/// A second payment for the same move arrives within this time, and goes back.
constexpr std::chrono::hours bump_interval{1};

/// Travels to the allowance and back, so that the listing need not store the seller's texts.
struct carried_command {
  std::string command;
  std::string category;  ///< that of the prices
  std::optional<std::uint64_t> expected_version;
};
RESALEHUB_DESCRIBE(carried_command, command, category, expected_version)

paid_extras extras_of(const state& s) { return s.extras.value_or(paid_extras{}); }
bool is_offered(phase in) { return in == phase::published || in == phase::sold_out; }

template <class... Events>
bool has_event_of(const decision<event>& d) {
  return std::ranges::any_of(d.events, [](const event& e) { return is_one_of<Events...>(e); });
}

/// Returns only the members that these rules read: the whole state may have thousands of `holds`.
state outline_after(const state& s, const decision<event>& d) {
  state after;
  after.details = s.details;
  after.phase = s.phase;
  after.extras = s.extras;
  for (const auto& e : d.events) listing::apply(after, e);
  return after;
}

/// Returns null where listings are free. A price that nobody can pay must not stop all listing.
const market::extra_prices* limiting_prices(const details& of, const context& ctx) {
  const auto* prices = extras::prices_in(ctx.settings.get(), of.category.value);
  const auto is_payable = [&](const std::optional<price>& cost) {
    return cost && ctx.settings->allows_currency(cost->value.currency);
  };
  return prices != nullptr && (is_payable(prices->listing_fee) || is_payable(prices->pass))
             ? prices
             : nullptr;
}

result<extras::benefit_period> period_of_benefit(const state& s, const extras::benefit& wanted,
                                                 instant now) {
  if (s.phase == phase::absent || wanted.seller_id != s.seller) return entity_not_found();
  const auto paid = extras_of(s);
  if (wanted.kind == extras::extra_kind::listing_fee) {
    const bool has_ended =
        s.phase == phase::closed || s.phase == phase::removed || s.phase == phase::rejected;
    const bool is_due = s.phase == phase::draft || paid.needs_permit || paid.was_refused;
    if (has_ended || !is_due || paid.permits.contains(wanted.category))
      return problem{code::invalid_transition, "this listing needs no fee now"};
    return extras::benefit_period{};
  }
  if (s.phase != phase::published || (s.auction && s.auction->status != auctions::stage::running))
    return problem{code::invalid_transition, "this listing is not on sale"};
  if (wanted.kind == extras::extra_kind::bump) {
    if (paid.bumped_at && now < *paid.bumped_at + bump_interval)
      return problem{code::invalid_transition, "this listing moved to the top in the last hour"};
    return extras::benefit_period{};
  }
  if (paid.featured_until)
    return problem{code::invalid_transition, "this listing is featured already"};
  return extras::benefit_period{now + std::chrono::days{wanted.days}};
}

result<decision<event>> request_permit(const state& s, const command& c,
                                       const market::extra_prices& prices,
                                       const std::string& category, const context& ctx) {
  decision<event> d{.reply = {.content = reply_deferred{}}};
  auto paid = extras_of(s);
  if (paid.waiting && paid.waiting->request == ctx.request) return d;
  if (paid.waiting) return version_conflict(s.version_for_clients);
  paid.waiting = waiting_request{.request = ctx.request};
  d.events.emplace_back(extras_changed{std::move(paid)});
  const carried_command carried{.command = packed(c),
                                .category = extras::category_of(prices),
                                .expected_version = ctx.expected_version};
  allowance::take_permit wanted{.category = carried.category,
                                .free_listings = prices.free_listings.value,
                                .carried = packed(carried)};
  wanted.own_category = category;
  auto request = send_to(allowance::derive_id(s.seller), wanted, "permit");
  request.is_idempotent = true;
  d.effects.emplace_back(std::move(request));
  return d;
}

using permit_draft = decision_draft<state, event, apply>;

std::optional<problem> decide_carried_command(const receive_answer& c, permit_draft& d) {
  TRY(answered, reply_to_sent<allowance::take_permit>(c));
  const auto carried = unpack_trusted<carried_command>(answered.carried, "a command is returned");
  const auto original = unpack_trusted<command>(carried.command, "a carried command can be read");
  auto paid = extras_of(d.s);
  if (answered.is_granted) paid.permits.try_emplace(carried.category);
  const bool has_permit = paid.permits.contains(carried.category);
  // A fee has the price of the listing's present category, so it cannot pay for this move.
  if (!has_permit && is_one_of<edit>(original))
    return problem{code::listing_fee_required,
                   "you have no free listing left in that category: pause the listing, change its "
                   "category, and then pay"};
  paid.was_refused = !has_permit;
  d.add(extras_changed{std::move(paid)});
  if (!has_permit)
    return problem{code::listing_fee_required, "you have no free listing left in this category"};
  const auto version = d.s.version_for_clients;
  if (carried.expected_version.value_or(version) != version) return version_conflict(version);
  d.ctx.version += d.made.events.size();
  TRY(made, decide(d.s, original, d.ctx));
  if (std::holds_alternative<reply_deferred>(made.reply.content))
    return version_conflict(version);  // the category has changed meanwhile
  for (auto& e : made.events) d.add(std::move(e));
  d.made.effects = std::move(made.effects);
  return std::nullopt;
}

}  // namespace

// -- benefits -------------------------------------------------------------------------------------

result<reply_value> answer_query(const state& s, const extras::check_benefit& q,
                                 const context& ctx) {
  if (ctx.caller != s.seller) return entity_not_found();
  TRY(period, period_of_benefit(s, q.benefit, ctx.now));
  return reply_value{period};
}

result<decision<event>> handle(const state& s, const extras::grant_benefit& c, const context& ctx) {
  TRY(period, period_of_benefit(s, c.benefit, ctx.now));
  decision<event> d{.reply = {.content = reply_value{period}}};
  auto paid = extras_of(s);
  if (c.benefit.kind == extras::extra_kind::listing_fee)
    paid.permits.emplace(c.benefit.category, extra_id{ctx.caller});
  if (c.benefit.kind == extras::extra_kind::bump) paid.bumped_at = ctx.now;
  if (period.ends_at) {
    paid.featured_by = extra_id{ctx.caller};
    paid.featured_until = period.ends_at;
    d.effects.emplace_back(
        set_timer_at<command>(featuring_timer, *period.ends_at, end_featuring{}));
  }
  d.events.emplace_back(extras_changed{std::move(paid)});
  return d;
}

/// A move to the top stays: a listing that moved down again would repeat on a later page.
result<decision<event>> handle(const state& s, const extras::revoke_benefit&, const context& ctx) {
  const extra_id purchase{ctx.caller};
  decision<event> d;
  auto paid = extras_of(s);
  std::erase_if(paid.permits, [&](const auto& permit) { return permit.second == purchase; });
  const bool is_of_pass = ctx.caller == allowance::derive_id(s.seller);
  if (is_of_pass ? !paid.used_fee : paid.used_fee == purchase) {
    paid.used_fee.reset();
    paid.needs_permit = true;
    if (is_offered(s.phase)) d.events.emplace_back(paused{ctx.now});
  }
  if (paid.featured_by == purchase) {
    paid.featured_by.reset();
    paid.featured_until.reset();
    d.effects.emplace_back(cancel_timer{featuring_timer});
  }
  if (paid != extras_of(s)) d.events.emplace_back(extras_changed{std::move(paid)});
  return d;
}

result<decision<event>> handle(const state& s, const end_featuring& c, const context& ctx) {
  auto paid = extras_of(s);
  if (!paid.featured_until) return decision<event>{};
  if (*paid.featured_until > ctx.now)  // the timer crossed a new purchase
    return decision<event>{
        .effects = {set_timer_at<command>(featuring_timer, *paid.featured_until, c)}};
  paid.featured_by.reset();
  paid.featured_until.reset();
  return decision<event>{.events = {extras_changed{std::move(paid)}}};
}

void refund_fees_if_rejected(const state& s, decision<event>& d) {
  if (!s.extras || !has_event_of<rejected>(d)) return;
  auto paid = extras_of(outline_after(s, d));
  const auto refund = [&](const std::optional<extra_id>& fee) {
    if (fee) d.effects.emplace_back(send_to(*fee, extras::refund_rejected{}));
  };
  for (const auto& [category, fee] : std::exchange(paid.permits, {})) refund(fee);
  if (paid.used_fee) paid.needs_permit = true;  // for the case of a successful appeal
  refund(std::exchange(paid.used_fee, std::nullopt));
  d.events.emplace_back(extras_changed{std::move(paid)});
}

void refund_unusable_fees(const state& s, const context& ctx, decision<event>& d) {
  const bool may_have_fee =
      (s.extras && !s.extras->permits.empty()) || has_event_of<extras_changed>(d);
  if (!may_have_fee || d.events.empty()) return;
  const auto after = outline_after(s, d);
  const bool has_ended = after.phase == phase::closed || after.phase == phase::removed;
  const auto* prices = has_ended ? nullptr : limiting_prices(after.details, ctx);
  auto paid = extras_of(after);
  const auto dropped = std::erase_if(paid.permits, [&](const auto& permit) {
    const auto& [category, fee] = permit;
    if (!fee || (prices != nullptr && category == extras::category_of(*prices))) return false;
    d.effects.emplace_back(send_to(*fee, extras::refund_rejected{.is_unusable = true}));
    return true;
  });
  if (dropped > 0) d.events.emplace_back(extras_changed{std::move(paid)});
}

since_format<8, extras_view> extras_view_of(const state& s) {
  if (!s.extras) return std::nullopt;
  const auto& paid = *s.extras;
  const bool has_fee =
      std::ranges::any_of(paid.permits, [](const auto& one) { return one.second.has_value(); });
  return extras_view{.is_fee_due = paid.was_refused && !has_fee,
                     .has_unused_fee = has_fee,
                     .bumped_at = paid.bumped_at,
                     .featured_until = paid.featured_until};
}

// -- permits --------------------------------------------------------------------------------------

std::optional<problem> require_permit(const state& s, const command& c, const context& ctx,
                                      decision<event>& d) {
  if (!s.extras && extras::settings_in(ctx.settings.get()) == nullptr) return std::nullopt;
  if (!has_event_of<published, submitted, resumed, restocked, edited, ad_marked, ad_renewed>(d))
    return std::nullopt;
  const auto after = outline_after(s, d);
  const auto* prices = extras::prices_in(ctx.settings.get(), after.details.category.value);
  const bool is_limited = limiting_prices(after.details, ctx) != nullptr;
  const bool is_by_seller = ctx.caller == s.seller;
  const bool moves = is_by_seller && s.phase != phase::draft &&
                     prices != extras::prices_in(ctx.settings.get(), s.details.category.value);
  auto paid = extras_of(s);
  if (moves && paid.featured_until)
    return problem{code::invalid_transition,
                   "a featured listing cannot move to a category with other prices"};
  const bool renews = after.phase == phase::published && is_ad(after.details, ctx) &&
                      s.ad.expires_at && (is_one_of<renew>(c) || *s.ad.expires_at <= ctx.now);
  if (!moves && !renews && !paid.needs_permit && s.phase != phase::draft) return std::nullopt;

  if (!is_offered(after.phase) && !has_event_of<submitted>(d)) {
    if (moves) paid.needs_permit = is_limited;
  } else if (!is_limited) {
    paid.needs_permit = paid.was_refused = false;
  } else if (const auto permit = paid.permits.extract(extras::category_of(*prices))) {
    paid.used_fee = permit.mapped();
    // A free renewal starts the period again, because it can be repeated. A paid one adds its days.
    for (auto& e : d.events)
      if (auto* period = std::get_if<ad_renewed>(&e); period != nullptr && renews && paid.used_fee)
        period->expires_at =
            period->expires_at + std::max(*s.ad.expires_at - ctx.now, milliseconds{0});
    paid.needs_permit = paid.was_refused = false;
  } else if (is_by_seller) {
    TRY(request, request_permit(s, c, *prices, after.details.category.value, ctx));
    d = std::move(request);
  } else {  // a vacation ends, or a moderator approves the listing
    d.events.push_back(renews ? event{ad_expired{ctx.now}} : event{paused{ctx.now}});
  }
  if (paid != extras_of(s)) d.events.emplace_back(extras_changed{std::move(paid)});
  return std::nullopt;
}

result<decision<event>> handle(const state& s, const receive_answer& c, const context& ctx) {
  auto paid = extras_of(s);
  const auto waiting = std::exchange(paid.waiting, std::nullopt);
  if (!waiting) return decision<event>{};
  permit_draft d{.s = s, .ctx = ctx};
  d.ctx.caller = s.seller;
  d.add(extras_changed{std::move(paid)});
  deferred_reply outcome{.request = waiting->request, .by = s.seller};
  if (auto refusal = decide_carried_command(c, d)) outcome.content = *std::move(refusal);
  else if (waiting->import_reply) outcome.content = reply_value{*waiting->import_reply};
  d.made.deferred_replies.push_back(std::move(outcome));
  return std::move(d.made);
}

}  // namespace resalehub::listing
