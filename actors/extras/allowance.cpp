#include "actors/extras/allowance.hpp"

#include <algorithm>
#include <ranges>
#include <span>

#include "actors/catalog/listing/listing.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/extras/prices.hpp"

namespace resalehub::allowance {

BOOST_DEFINE_ENUM_CLASS(phase, active)

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::active, action<take_permit>, role::saga, phase::active},
    {phase::active, action<extras::grant_benefit>, role::saga, phase::active},
    {phase::active, action<extras::revoke_benefit>, role::saga, phase::active},
});

/// Returns null without a pass. `prices` names the present price list of `category`.
const pass_started* find_pass(const state& s, const std::string& prices,
                              const std::string& category, instant now) {
  const auto contains = [&](const std::string& ancestor) {
    return ancestor.empty() || market::is_within_category(category, ancestor);
  };
  const auto found = std::ranges::find_if(s.passes, [&](const auto& one) {
    const auto& pass = one.second;
    const bool was_covered = pass.exceptions && contains(pass.category) &&
                             std::ranges::none_of(*pass.exceptions, contains);
    return now < pass.ends_at && (pass.category == prices || was_covered);
  });
  return found != s.passes.end() ? &found->second : nullptr;
}

result<instant> end_of_new_pass(const state& s, const extras::benefit& wanted, const context& ctx) {
  if (ctx.self != derive_id(wanted.seller_id)) return entity_not_found();
  if (find_pass(s, wanted.category, wanted.category, ctx.now) != nullptr)
    return problem{code::invalid_transition, "you have this pass already"};
  return ctx.now + std::chrono::days{wanted.days};
}

result<decision<event>> handle(const state& s, const take_permit& c, const context& ctx) {
  const listing_id listing{ctx.caller};
  const auto* pass = find_pass(s, c.category, c.own_category.value_or(c.category), ctx.now);
  const bool adds_to_pass =
      pass != nullptr && pass->listings && std::ranges::count(*pass->listings, listing) == 0;
  const bool is_pass_full = adds_to_pass && pass->listings->size() >= pass_listings_max;
  bool is_granted = pass != nullptr && !is_pass_full;
  std::int64_t counted = 0;
  for (const auto& one : s.taken) {
    if (one.category != c.category || one.at + counted_period <= ctx.now) continue;
    ++counted;
    is_granted = is_granted || one.listing == listing;
  }
  decision<event> d;
  if (adds_to_pass && !is_pass_full &&
      (has_format<10>(ctx.format) || pass->listings->size() < withdrawal_page_size))
    d.events = {pass_used{.category = pass->category, .listing = listing}};
  if (!is_granted && counted < c.free_listings) {
    is_granted = true;
    d.events = {free_permit_taken{.category = c.category, .listing = listing, .at = ctx.now}};
  }
  d.reply.content = reply_value{permit_answer{.is_granted = is_granted, .carried = c.carried}};
  return d;
}

result<decision<event>> handle(const state& s, const extras::grant_benefit& c, const context& ctx) {
  TRY(end, end_of_new_pass(s, c.benefit, ctx));
  pass_started pass{.category = c.benefit.category,
                    .purchase = extra_id{ctx.caller},
                    .ends_at = end};
  if (const auto* set = extras::settings_in(ctx.settings.get()); set != nullptr) {
    pass.exceptions.emplace();
    if (!c.is_final) pass.listings.emplace();
    for (const auto& one : set->prices)
      if (auto other = extras::category_of(one); other.size() > pass.category.size())
        pass.exceptions->push_back(std::move(other));
  }
  return decision<event>{.events = {std::move(pass)},
                         .reply = {.content = reply_value{extras::benefit_period{end}}}};
}

/// Sends the withdrawal to the first page of `listings`, and sets a timer for each further page.
void spread_withdrawal(const std::vector<listing_id>& listings, extras::revoke_benefit withdrawal,
                       const context& ctx, std::vector<effect>& effects) {
  withdrawal.listings.reset();
  for (const auto& one : listings | std::views::take(withdrawal_page_size))
    effects.emplace_back(send_to(one, withdrawal));
  for (std::size_t page = 1; page * withdrawal_page_size < listings.size(); ++page) {
    const auto rest = std::span{listings}.subspan(page * withdrawal_page_size);
    const auto ids = rest.first(std::min(rest.size(), withdrawal_page_size));
    withdrawal.listings.emplace(ids.begin(), ids.end());
    effects.emplace_back(set_timer_at<command>(
        "withdrawal/" + to_text(ctx.caller) + "/" + std::to_string(page),
        ctx.now + std::chrono::seconds{static_cast<std::int64_t>(page)}, withdrawal));
  }
}

result<decision<event>> handle(const state& s, const extras::revoke_benefit& c,
                               const context& ctx) {
  if (ctx.caller == ctx.self) {
    decision<event> page;
    if (c.listings) spread_withdrawal(*c.listings, c, ctx, page.effects);
    return page;
  }
  const auto found = s.passes.find(c.benefit.category);
  if (found == s.passes.end() || found->second.purchase != ctx.caller) return decision<event>{};
  decision<event> d{.events = {pass_revoked{found->first}}};
  if (const auto& listings = found->second.listings; listings && c.is_withdrawal)
    spread_withdrawal(*listings, c, ctx, d.effects);
  return d;
}

void apply_event(state& s, const free_permit_taken& e) {
  std::erase_if(s.taken, [&](const auto& one) { return one.at + counted_period <= e.at; });
  s.taken.push_back(e);
}
void apply_event(state& s, const pass_started& e) { s.passes.insert_or_assign(e.category, e); }
void apply_event(state& s, const pass_used& e) {
  if (auto& listings = s.passes[e.category].listings) listings->push_back(e.listing);
}
void apply_event(state& s, const pass_revoked& e) { s.passes.erase(e.category); }

}  // namespace

RESALEHUB_SENDERS(sent<take_permit>{sent_by::entity<listing_id>},
                  sent<extras::grant_benefit>{sent_by::entity<extra_id>},
                  sent<extras::revoke_benefit>{sent_by::entity<extra_id> | sent_by::self})

RESALEHUB_DECIDE_BY_HANDLE()
RESALEHUB_APPLY_BY_EVENT()

result<reply_value> ask(const state& s, const query& q, const context& ctx) {
  const auto& wanted = std::get<extras::check_benefit>(q).benefit;
  if (ctx.caller != wanted.seller_id) return entity_not_found();
  TRY(end, end_of_new_pass(s, wanted, ctx));
  return reply_value{extras::benefit_period{end}};
}

RESALEHUB_ENTITY_KIND("allowance", .transitions = table.describe(),
                      .personal_data = personal_data_use::none, .at_trial_end = trial_fate::removed,
                      .reads_settings = true)

}  // namespace resalehub::allowance
