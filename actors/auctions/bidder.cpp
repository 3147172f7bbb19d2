#include "actors/auctions/bidder.hpp"

#include "actors/accounts/hindrances.hpp"
#include "actors/accounts/owned_ids.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/trade/offer/offer.hpp"

namespace resalehub::bidder {
namespace {

using auctions::bid_outcome;

constexpr auto table = make_state_machine<phase>({
    {phase::active, action<admit>, role::owner, phase::active},
});

/// An admission counts until the listing has had the time to report the bid.
constexpr milliseconds admission_time = std::chrono::minutes{1};
constexpr milliseconds unpaid_time = std::chrono::days{30};
constexpr milliseconds abandoned_time = std::chrono::hours{6};

user_id person_of(const context& ctx) { return {ctx.self.slot, ctx.self.unique}; }

bool binds(const entry& one) {
  const auto outcome = one.latest ? one.latest->outcome : bid_outcome::lost;
  return outcome == bid_outcome::open || outcome == bid_outcome::won;
}
bool counts(const entry& one, instant now) {
  return (binds(one) && !one.latest->is_outbid) || now < one.counts_until;
}

/// Returns the event that stores the listing's entry as it is, or a new one.
entry_set set_entry(const state& s, const listing_id& listing, const context& ctx) {
  entry_set e{.person = person_of(ctx), .entry = {.listing_id = listing, .joined_at = ctx.now}};
  if (const auto found = s.entries.find(listing); found != s.entries.end()) {
    e.entry = found->second;
  } else if (s.entries.size() >= auctions_max) {
    const auto worth = [&](const auto& one) {
      return std::tuple{counts(one.second, ctx.now), binds(one.second), one.second.joined_at};
    };
    e.replaced = std::ranges::min_element(s.entries, {}, worth)->first;
  }
  return e;
}

result<decision<event>> handle(const state& s, const admit& c, const context& ctx) {
  if (ctx.caller != person_of(ctx)) return entity_not_found();
  auto e = set_entry(s, c.listing, ctx);
  if (e.entry.latest && e.entry.latest->outcome == bid_outcome::unpaid && counts(e.entry, ctx.now))
    return problem{code::forbidden, "you have won this item before and have not paid"}.with(
        "reason", "unpaid_win");
  const auto limit = std::min<std::int64_t>(
      auctions_max, scale_limit(market::safeguards_in(ctx).unpaid_pieces.value, c.trust));
  const auto others = std::ranges::count_if(s.entries, [&](const auto& one) {
    return one.first != c.listing && counts(one.second, ctx.now);
  });
  const auto open = std::ranges::count_if(
      s.entries, [&](const auto& one) { return one.first != c.listing && binds(one.second); });
  if (others >= limit || std::cmp_greater_equal(open, auctions_max))
    return problem{code::too_much_reserved, "you lead in too many auctions, or have not paid"}
        .with("limit", limit)
        .with("scope", "bids");
  if (!binds(e.entry)) e.entry.joined_at = ctx.now;
  e.entry.counts_until = ctx.now + admission_time;
  e.entry.is_removed = false;
  return decision<event>{.events = {e}};
}

result<decision<event>> handle(const state& s, const auctions::note_bid& c, const context& ctx) {
  auto e = set_entry(s, listing_id{ctx.caller}, ctx);
  const auto before = e.entry.latest.value_or(auctions::note_bid{});
  if (c.number <= before.number) return decision<event>{};
  e.entry.latest = c;
  if (!c.maximum) e.entry.latest->maximum = before.maximum;
  // A win without an entry is from the market's trial, whose end has dropped the offer.
  const bool is_unpaid = c.outcome == bid_outcome::unpaid && s.entries.contains(e.entry.listing_id);
  e.entry.counts_until = is_unpaid ? ctx.now + unpaid_time : ctx.now;
  // Anybody can fail to finish a checkout once. A repetition would keep the auction off sale.
  if (is_unpaid && c.is_at_once && !e.entry.was_abandoned) {
    e.entry.was_abandoned = true;
    e.entry.latest->outcome = bid_outcome::lost;
    e.entry.counts_until = ctx.now + abandoned_time;
  }
  decision<event> d{.events = {e}};
  // The removal may have overtaken a bid that was on its way during the ban.
  if (e.entry.is_removed && c.outcome == bid_outcome::open)
    d.effects.emplace_back(send_to(e.entry.listing_id, auctions::remove_bids{}));
  return d;
}

result<decision<event>> handle(const state& s, const departure::report_standing& c,
                               const context& ctx) {
  if (!ctx.is_from(sent_by::gateway) && departure::person_of(ctx.caller) != person_of(ctx))
    return entity_not_found();
  decision<event> d;
  if (!consequences_of(c.standing).ends_bids) return d;
  for (const auto& [listing, one] : s.entries)
    if (!one.is_removed) d.effects.emplace_back(send_to(listing, auctions::remove_bids{}));
  if (!d.effects.empty()) d.events.emplace_back(all_removed{});
  return d;
}

/// A listing has the slot of its seller, and checks the rest.
result<decision<event>> handle(const state& s, const note_block&, const context& ctx) {
  static_assert(consequences_of(hindrance::block).ends_bids);
  const user_id seller{ctx.caller.slot, ctx.caller.unique};
  decision<event> d;
  for (const auto& [listing, one] : s.entries)
    if (listing.slot == seller.slot && (binds(one) || counts(one, ctx.now)))
      d.effects.emplace_back(send_to(listing, auctions::remove_bids{.blocked_by = seller}));
  return d;
}

void apply_event(state& s, const entry_set& e) {
  s.person = e.person;
  if (e.replaced) s.entries.erase(*e.replaced);
  s.entries.insert_or_assign(e.entry.listing_id, e.entry);
}
void apply_event(state& s, const all_removed&) {
  for (auto& [listing, one] : s.entries) one.is_removed = true;
}

}  // namespace

RESALEHUB_SENDERS(sent<admit>{sent_by::person},
                  sent<auctions::note_bid>{sent_by::entity<listing_id>},
                  sent<note_block>{sent_by::entity<room_list::room_list_id>},
                  sent<departure::report_standing>{sent_by::gateway | sent_by::person |
                                                   sent_by::entity<departure::departure_id>})

RESALEHUB_DECIDE_BY_HANDLE()
RESALEHUB_APPLY_BY_EVENT()

view view_of(const state& s, const entity_id& viewer) {
  view out;
  if (viewer != s.person) return out;
  for (const auto& [listing, one] : s.entries)
    if (one.latest) out.bids.push_back(one);
  return out;
}

result<reply_value> ask(const state& s, const query&, const context& ctx) {
  if (s.entries.empty() || ctx.caller != s.person) return entity_not_found();
  return reply_value{view_of(s, ctx.caller)};
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  if (s.entries.empty()) return;
  rows.push_back({.index = offer::person_offers_index(s.person),
                  .key = row_key::newest_first(instant{}, derive_id(s.person)),
                  .value = std::string{offers_row}});
  const auto index = bids_index(s.person);
  for (const auto& [listing, one] : s.entries)
    if (one.latest)
      rows.push_back(
          {.index = index, .key = row_key::newest_first(one.joined_at, listing), .value = {}});
}

std::vector<user_id> data_owners(const state& s) { return {s.person}; }
/// A deletion waits for the auctions, so that it is no way to take a bid back.
bool has_open_money(const state& s) {
  return std::ranges::any_of(s.entries, [](const auto& one) { return binds(one.second); });
}

RESALEHUB_ENTITY_KIND("bidder", .transitions = table.describe(), .hidden = {"maximum"},
                      .personal_data = personal_data_use::exported_view,
                      .at_trial_end = trial_fate::removed,
                      .indexes = {{"bids", row_slot::id_in_index_name},
                                  {"offers", row_slot::id_ends_key}},
                      .reads_settings = true)

}  // namespace resalehub::bidder
