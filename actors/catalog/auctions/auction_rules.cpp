#include "actors/catalog/auctions/auction_rules.hpp"

#include <algorithm>

#include "actors/accounts/hindrances.hpp"
#include "actors/catalog/auctions/auction_draft.hpp"
#include "actors/catalog/listing/listing_review.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/trade/offer/offer.hpp"
#include "base/bug.hpp"

namespace resalehub::auctions {
namespace {

using listing::phase;

/// Only this many bids of one person cause a report and a notice each. After them, the person gets
/// one notice in `notice_pause`, and the report at the end has the last maximum.
constexpr std::int64_t reported_bids_max = 10;
constexpr milliseconds notice_pause = std::chrono::minutes{10};

/// The market records only long outages. A timer that is this late shows a short one, and bidding
/// then stays open for `time_after_outage`.
constexpr milliseconds outage_lateness = std::chrono::seconds{30};
constexpr milliseconds time_after_outage = std::chrono::minutes{15};

std::optional<problem> check_visible(const listing::state& s, const context& ctx) {
  const bool is_private = s.phase == phase::draft || s.phase == phase::removed ||
                          listing::is_hidden_by_moderation(s.phase);
  if (!s.auction || (is_private && ctx.caller != s.seller)) return entity_not_found();
  return std::nullopt;
}

template <class Command>
std::optional<problem> check_action(const auction_draft& d) {
  auto allowed = d.allowed_actions();
  if (std::ranges::count(allowed, action<Command>) > 0) return std::nullopt;
  const bool is_over = d.a.status == stage::running && d.ctx.now >= d.a.ends_at;
  const bool needs_final_text =
      d.a.status == stage::running
          ? std::is_same_v<Command, place_bid> || std::is_same_v<Command, buy_now>
          : std::is_same_v<Command, offer_to_next>;
  if (d.item.review.is_edit_waiting && needs_final_text && !is_over)
    return problem{code::invalid_transition, "an edit of this listing waits for a moderator"}.with(
        "reason", "edit_in_review");
  return invalid_transition_problem(action<Command>, is_over ? "ended" : name_of(d.a.status),
                                    std::move(allowed));
}

listing_decision reply_with_view(auction_draft& d) {
  d.made.reply.content = reply_value{d.view_for_caller()};
  return std::move(d.made);
}

/// Checks the terms against the listing, whose price is the starting price.
std::optional<problem> check_terms(const auction_draft& d) {
  TRY_VOID(d.check_piece());
  const auto& start = d.item.details.price.value;
  if (start.amount < 1)
    return invalid_field("/price", code::out_of_range, "must be more than zero in an auction");
  const auto& terms = d.a.terms;
  for (const auto& [field, given] :
       {std::pair{"/reserve", terms.reserve}, std::pair{"/buy_now_price", terms.buy_now_price}}) {
    if (given && given->value.currency != start.currency)
      return problem{code::currency_mismatch, "an auction has the currency of its listing"};
    if (given && given->value.amount <= start.amount)
      return invalid_field(field, code::out_of_range, "must be above the starting price");
  }
  if (terms.reserve && terms.buy_now_price &&
      terms.buy_now_price->value.amount < terms.reserve->value.amount)
    return invalid_field("/buy_now_price", code::out_of_range, "must be at least the reserve");
  return std::nullopt;
}

std::optional<problem> start_new_auction(auction_draft& d) {
  const auto* rules = d.settings();
  if (rules == nullptr)
    return problem{code::invalid_transition, "auctions are off: give the listing a fixed price"};
  TRY_VOID(check_terms(d));
  const auto seconds = std::max(d.a.terms.duration_s.value, rules->shortest_s.value);
  d.start(d.item.details.price.value, *rules, d.ctx.now + std::chrono::seconds{seconds});
  return std::nullopt;
}

std::optional<problem> check_bidder(const listing::state& s, const context& ctx) {
  TRY_VOID(check_visible(s, ctx));
  if (!user_id::has_same_kind(ctx.caller)) return entity_not_found();
  if (ctx.caller == s.seller)
    return problem{code::forbidden, "sellers cannot bid on their own listings"};
  return std::nullopt;
}

problem not_admitted_problem() { return {needs_admission, "the bidder is not admitted yet"}; }

/// A rejected edit is kept for an appeal, which would change the terms after the first bid.
void drop_held_edit(auction_draft& d) {
  if (!d.item.review.held_edit.is_empty()) d.made.events.emplace_back(listing::held_edit_ended{});
}

bid_placed make_bid_event(const auction_draft& d, std::int64_t maximum) {
  const auto& a = d.a;
  const auto now = d.ctx.now;
  bid_placed e{.bidder = user_id{d.ctx.caller},
               .maximum = maximum,
               .price = std::max(a.price, price_of_maxima(a, maximum, {})),
               .at = now,
               .ends_at = a.ends_at};
  if (!a.fees) e.fees = d.fees();
  if (is_leading(a, e.bidder)) return e;  // the leader cannot put the end off
  e.ends_at = std::max(a.ends_at, now + std::chrono::seconds{a.rules.extension_s.value});
  if (a.bids.empty()) return e;
  const auto& leader = a.bids.front();
  e.price =
      price_of_maxima(a, std::max(maximum, leader.maximum), std::min(maximum, leader.maximum));
  const bool gets_notice =
      leader.count <= reported_bids_max || now >= leader.told_at + notice_pause;
  if (maximum > leader.maximum && gets_notice) e.outbid = leader.bidder;
  return e;
}

void end_bidding(auction_draft& d) {
  if (d.a.bids.empty() || reserve_state_of(d.a) == reserve_state::not_met) d.fail(stage::unsold);
  else if (!d.has_checkout()) d.fail(stage::cancelled);
  else d.award({.buyer = d.a.bids.front().bidder}, d.a.price);
}

/// The other bids still matter then, because a cancelled order can go to the next bidder.
bool has_buyer(const state& a) { return a.status == stage::won || a.status == stage::sold; }

/// The price of an offer is agreed, so it stays.
void remove_bids_of(auction_draft& d, const user_id& person, role by) {
  const bool is_running = d.a.status == stage::running;
  const instant answered_at = d.ctx.now + std::chrono::seconds{d.a.rules.extension_s.value};
  if (is_running && answered_at > d.a.ends_at)
    d.add(auction_extended{.ends_at = answered_at, .outages_until = d.a.outages_until});
  bids_removed e{.bidder = person,
                 .price = has_buyer(d.a) ? d.a.price : price_without(d.a, person),
                 .changes_leader = is_running && is_leading(d.a, person)};
  if (by != role::system && is_running) e.is_announced = true;
  d.add(e);
  d.report(person, bid_outcome::lost);
  if (e.changes_leader && !d.a.bids.empty()) {
    // The price has revealed this maximum, and a seller could have an accomplice bid up to it.
    if (by == role::seller && d.a.bids.front().maximum > d.a.price)
      d.add(maximum_lowered{d.a.price});
    d.report(d.a.bids.front().bidder, bid_outcome::open);
  }
  d.show();
}

}  // namespace

// -- the seller -----------------------------------------------------------------------------------

result<listing_decision> handle(const listing::state& s, const plan_auction& c,
                                const context& ctx) {
  auction_draft d{s, ctx};
  const auto* rules = d.settings();
  if (rules == nullptr) return entity_not_found();
  if (s.auction && d.a.terms == c.body && d.a.status <= stage::running) return reply_with_view(d);
  if (ctx.caller == s.seller && !is_binding(d.a)) TRY_VOID(d.check_piece());
  TRY_VOID(check_action<plan_auction>(d));
  if (c.body.duration_s.value < rules->shortest_s.value)
    return invalid_field("/duration_s", code::out_of_range,
                         "must be at least " + std::to_string(rules->shortest_s.value));
  d.add(auction_planned{c.body});
  TRY_VOID(s.phase == phase::published ? start_new_auction(d) : check_terms(d));
  for (const auto& pending : s.offers)
    d.made.effects.emplace_back(send_to(pending.id, listing::supersede{}));
  d.show();
  return reply_with_view(d);
}

result<listing_decision> handle(const listing::state& s, const drop_auction&, const context& ctx) {
  TRY_VOID(check_visible(s, ctx));
  auction_draft d{s, ctx};
  TRY_VOID(check_action<drop_auction>(d));
  d.add(auction_planned{});
  d.cancel_timers();
  return std::move(d.made);
}

result<listing_decision> handle(const listing::state& s, const offer_to_next& c,
                                const context& ctx) {
  TRY_VOID(check_visible(s, ctx));
  auction_draft d{s, ctx};
  if (d.a.status == stage::won && d.a.winner && d.a.winner->is_second_chance)
    return reply_with_view(d);
  TRY_VOID(check_action<offer_to_next>(d));
  const auto next = d.a.bids.front();
  const auto asked = c.price ? c.price->value : as_money(d.a, next.maximum);
  if (asked.currency != as_money(d.a, 0).currency)
    return problem{code::currency_mismatch, "an offer has the currency of its listing"};
  if (asked.amount < d.a.price || asked.amount > next.maximum)
    return invalid_field("/price", code::out_of_range,
                         "must be from the auction's price to next_price");
  drop_held_edit(d);
  winning_offer offered{.buyer = next.bidder};
  if (c.price) offered.has_chosen_price = true;
  d.award(offered, asked.amount);
  d.show();
  return reply_with_view(d);
}

result<listing_decision> handle(const listing::state& s, const end_auction& c, const context& ctx) {
  TRY_VOID(check_visible(s, ctx));
  auction_draft d{s, ctx};
  if (d.a.end_reason) return reply_with_view(d);
  if (d.a.status == stage::running && !d.a.bids.empty() && is_closing(d.a, ctx.now))
    return problem{code::invalid_transition, "the auction is too close to its end: ask support"}
        .with("reason", "closing");
  TRY_VOID(check_action<end_auction>(d));
  d.fail(stage::cancelled, c.body.reason);
  return reply_with_view(d);
}

// -- bidders --------------------------------------------------------------------------------------

result<listing_decision> handle(const listing::state& s, const place_bid& c, const context& ctx) {
  TRY_VOID(check_bidder(s, ctx));
  auction_draft d{s, ctx};
  const auto& maximum = c.body.maximum.value;
  const auto* own = find_bid(d.a, ctx.caller);
  // A retry gets the view also after the end, because its bid has counted.
  if (own != nullptr && as_money(d.a, own->maximum) == maximum) return reply_with_view(d);
  TRY_VOID(check_action<place_bid>(d));
  const auto least = as_money(d.a, minimum_bid(d.a, ctx.caller));
  if (maximum.currency != least.currency)
    return problem{code::currency_mismatch, "a bid has the currency of its listing"};
  if (const auto seen = c.body.listing_version;
      seen &&
      (std::cmp_less(*seen, d.a.terms_version) || std::cmp_greater(*seen, s.version_for_clients)))
    return version_conflict(s.version_for_clients);
  if (maximum.amount < least.amount)
    return problem{code::price_changed, "the bid is below the minimum"}.with("minimum_bid", least);
  const bool is_reported = own == nullptr || own->count < reported_bids_max;
  const bool counts_again = is_reported && !is_leading(d.a, ctx.caller);
  if ((own == nullptr || counts_again) && !c.is_admitted) return not_admitted_problem();

  const bool replaces_lowest = own == nullptr && d.a.bids.size() == bidders_max;
  const auto lowest = replaces_lowest ? d.a.bids.back().bidder : user_id{};
  drop_held_edit(d);
  const auto bid = make_bid_event(d, maximum.amount);
  d.add(bid);
  if (bid.outbid) d.report(*bid.outbid, bid_outcome::open);
  if (is_reported) d.report(user_id{ctx.caller}, bid_outcome::open);
  if (replaces_lowest) d.report(lowest, bid_outcome::lost);
  d.show_soon();
  return reply_with_view(d);
}

result<listing_decision> handle(const listing::state& s, const buy_now& c, const context& ctx) {
  TRY_VOID(check_bidder(s, ctx));
  auction_draft d{s, ctx};
  if (d.a.status == stage::won && d.a.winner && d.a.winner->buyer == ctx.caller)
    return reply_with_view(d);
  TRY_VOID(check_action<buy_now>(d));
  const auto asked = d.a.terms.buy_now_price.value_or(price{}).value;
  if (c.body.expected_price.value != asked)
    return price_changed_problem(c.body.expected_price.value, asked);
  if (!c.is_admitted) return not_admitted_problem();
  drop_held_edit(d);
  d.award({.buyer = user_id{ctx.caller}}, asked.amount, c.reservation_ms);
  d.show();
  return reply_with_view(d);
}

/// The price stays: the leader's maximum only has to cover it.
result<listing_decision> handle(const listing::state& s, const lower_maximum& c,
                                const context& ctx) {
  TRY_VOID(check_bidder(s, ctx));
  auction_draft d{s, ctx};
  const auto& wanted = c.body.maximum.value;
  const auto* own = find_bid(d.a, ctx.caller);
  if (own != nullptr && as_money(d.a, own->maximum) == wanted) return reply_with_view(d);
  TRY_VOID(check_action<lower_maximum>(d));
  const auto least = as_money(d.a, d.a.price);
  if (wanted.currency != least.currency)
    return problem{code::currency_mismatch, "a bid has the currency of its listing"};
  if (wanted.amount < least.amount)
    return problem{code::price_changed, "a maximum cannot be below the price"}.with("price", least);
  if (wanted.amount > d.a.bids.front().maximum)
    return invalid_field("/maximum", code::out_of_range, "must be below your maximum");
  d.add(maximum_lowered{wanted.amount});
  d.report(user_id{ctx.caller}, bid_outcome::open);
  return reply_with_view(d);
}

// -- hindrances and staff -------------------------------------------------------------------------

/// The person's departure ends their own offer.
result<listing_decision> handle(const listing::state& s, const remove_bids& c, const context& ctx) {
  const user_id person{ctx.caller.slot, ctx.caller.unique};
  auction_draft d{s, ctx};
  if (find_bid(d.a, person) == nullptr || (has_buyer(d.a) && is_leading(d.a, person)))
    return listing_decision{};
  if (c.blocked_by &&
      (*c.blocked_by != s.seller || d.a.status != stage::running || is_closing(d.a, ctx.now)))
    return listing_decision{};
  remove_bids_of(d, person, c.blocked_by ? role::seller : role::system);
  return std::move(d.made);
}

result<listing_decision> handle(const listing::state& s, const strike_bidder& c,
                                const context& ctx) {
  if (!s.auction) return entity_not_found();
  auction_draft d{s, ctx};
  d.made.reply = empty_reply();
  if (d.a.status == stage::sold)
    return problem{code::invalid_transition, "the item is paid: cancel its order instead"};
  if (d.a.status == stage::won && d.a.winner && d.a.winner->buyer == c.person)
    d.made.effects.emplace_back(send_to(d.a.winner->offer, listing::void_agreement{}));
  else if (find_bid(d.a, c.person) != nullptr) remove_bids_of(d, c.person, role::staff);
  return std::move(d.made);
}

// -- timers ---------------------------------------------------------------------------------------

result<listing_decision> handle(const listing::state& s, const advance_auction&,
                                const context& ctx) {
  auction_draft d{s, ctx};
  if (d.a.status != stage::running) return listing_decision{};
  // The second condition fails after this extension, so late timers cannot keep an auction open.
  if (ctx.now - d.a.ends_at >= outage_lateness &&
      d.a.ends_at - d.a.outages_until > time_after_outage)
    d.add(auction_extended{.ends_at = ctx.now + time_after_outage, .outages_until = ctx.now});
  if (ctx.now >= d.a.ends_at) {
    end_bidding(d);
  } else {
    bidders_reminded reminder;
    reminder.with_wishers = true;
    if (ctx.now >= d.reminder_time()) d.add(reminder);
    d.set_deadline_timer();
  }
  d.show();
  return std::move(d.made);
}

result<listing_decision> handle(const listing::state& s, const show_auction&, const context& ctx) {
  auction_draft d{s, ctx};
  if (d.a.has_unshown_bids) d.show();
  return std::move(d.made);
}

// -- the other commands of the listing ------------------------------------------------------------

namespace {

/// `c` has ended the winner's reservation.
void follow_ended_offer(auction_draft& d, const winning_offer& winner, const listing::command& c) {
  if (is_one_of<listing::convert>(c)) {
    if (d.item.phase == phase::paused && d.item.stock() == 0 && !d.item.is_paused_for_vacation)
      d.made.events.emplace_back(listing::stock_ran_out{});
    d.add(auction_ended{.status = stage::sold, .before = stage::won});
    return d.report(winner.buyer, bid_outcome::bought);
  }
  const auto* release = std::get_if<listing::release>(&c);
  const bool is_excused = release != nullptr && release->is_excused;
  const bool is_on_sale = d.item.phase == phase::published;
  const bool had_to_pay = !winner.is_second_chance && is_on_sale && !is_excused && d.is_payable();
  d.add(bids_removed{.bidder = winner.buyer, .price = price_without(d.a, winner.buyer)});
  d.report(winner.buyer, had_to_pay ? bid_outcome::unpaid : bid_outcome::lost);
  if (!winner.resumes_until || !is_on_sale || d.item.is_seller_away) return d.fail(stage::unpaid);
  // Bidders who came meanwhile were turned away, so they get some time after a passed end.
  const auto ends_at =
      *winner.resumes_until > d.ctx.now ? *winner.resumes_until : d.ctx.now + time_after_outage;
  const auto rules = d.a.rules;
  d.start(as_money(d.a, d.a.price), rules, ends_at);
}

std::optional<problem> follow_while_running(auction_draft& d, bool is_by_seller, bool is_edited) {
  const bool is_on_sale = d.item.phase == phase::published;
  if (!d.a.bids.empty()) {
    if (!is_on_sale) d.fail(stage::cancelled);
  } else if (!is_on_sale) {
    d.add(auction_planned{d.a.terms});
    d.cancel_timers();
  } else if (is_edited) {
    if (is_by_seller) TRY_VOID(check_terms(d));
    d.start(d.item.details.price.value, d.a.rules, d.a.ends_at);
  }
  return std::nullopt;
}

hindrance hindrance_of(const vacation::notice& about_seller) {
  if (about_seller.is_restricted) return hindrance::suspension;
  return about_seller.is_removed && !has_bug(bug::removed_member_sells) ? hindrance::removal
                                                                        : hindrance::vacation;
}

/// `d.item` is the listing after the command.
std::optional<problem> follow_change(auction_draft& d, const listing::command& c, bool is_edited) {
  const bool is_by_seller = d.ctx.caller == d.item.seller;
  if (d.a.status == stage::running) return follow_while_running(d, is_by_seller, is_edited);
  if (const auto winner = d.a.winner; winner && d.a.status == stage::won) {
    if (d.item.holds.contains(winner->offer)) return std::nullopt;
    follow_ended_offer(d, *winner, c);
    if (d.a.status != stage::sold) return std::nullopt;
  }
  if (d.a.status == stage::sold) {
    if (d.item.stock() == 0) return std::nullopt;
    if (const auto winner = d.a.winner)
      d.add(bids_removed{.bidder = winner->buyer, .price = price_without(d.a, winner->buyer)});
    d.fail(stage::cancelled);
  } else if (d.item.phase != phase::published) {
    // The bids were for the listing as it was.
    const bool is_sellers_edit = is_edited && (is_by_seller || is_one_of<moderation::verdict>(c));
    if (is_sellers_edit && d.a.status != stage::planned) d.add(auction_planned{d.a.terms});
  } else if (is_by_seller) {
    return start_new_auction(d);
  } else if (d.a.status != stage::planned || start_new_auction(d).has_value()) {
    d.pause_listing();
  }
  return std::nullopt;
}

}  // namespace

std::optional<problem> follow_listing(const listing::state& s, const listing::command& c,
                                      const context& ctx, listing_decision& made) {
  if (!s.auction || made.events.empty() ||
      is_one_of<plan_auction, drop_auction, offer_to_next, place_bid, buy_now, remove_bids,
                advance_auction, show_auction, end_auction, lower_maximum, strike_bidder>(c))
    return std::nullopt;
  if (is_one_of<listing::hold>(c))
    return problem{code::invalid_transition, "this listing is sold by auction"};
  if (is_one_of<listing::adjust_stock>(c))
    return problem{code::invalid_transition, "an auction sells one piece"};
  if (is_binding(*s.auction)) {
    if (ctx.caller == s.seller)
      return problem{code::invalid_transition, "an auction with bids cannot be changed"};
    // Otherwise a short vacation, or a chargeback of the fee, would be a way out of a low price.
    const auto* notice = std::get_if<vacation::notice>(&c);
    if ((notice != nullptr && !consequences_of(hindrance_of(*notice)).ends_bids) ||
        is_one_of<extras::revoke_benefit>(c))
      std::erase_if(made.events, [](const auto& e) { return is_one_of<listing::paused>(e); });
  }
  auto after = s;
  for (const auto& e : made.events) listing::apply(after, e);
  auction_draft d{after, ctx};
  TRY_VOID(follow_change(d, c, after.details != s.details));
  d.show();
  std::ranges::move(d.made.events, std::back_inserter(made.events));
  std::ranges::move(d.made.effects, std::back_inserter(made.effects));
  return std::nullopt;
}

std::vector<std::string> without_frozen_actions(const listing::state& s,
                                                std::vector<std::string> actions) {
  if (s.auction && is_binding(*s.auction)) return {};
  if (s.auction) std::erase(actions, action<listing::adjust_stock>);
  return actions;
}

transition_descriptions transitions() {
  return make_state_machine<phase>(
             {
                 {phase::published, action<place_bid>, role::buyer, phase::published},
                 {phase::published, action<buy_now>, role::buyer, phase::published},
                 {phase::published, action<lower_maximum>, role::buyer, phase::published},
                 {phase::published, action<end_auction>, role::seller, phase::paused},
                 {phase::published, action<strike_bidder>, role::staff, phase::published},
                 {phase::published, action<remove_bids>, role::saga, phase::published},
                 {phase::published, action<bidders_reminded>, role::system, phase::published},
                 {phase::published, action<auction_won>, role::system, phase::published},
                 {phase::published, action<auction_ended>, role::system, phase::published},
                 {phase::paused, action<offer_to_next>, role::seller, phase::paused},
                 {phase::paused, action<listing::stock_ran_out>, role::system, phase::sold_out},
             })
      .describe();
}

// -- queries --------------------------------------------------------------------------------------

result<reply_value> answer_query(const listing::state& s, const read_auction&, const context& ctx) {
  TRY_VOID(check_visible(s, ctx));
  return reply_value{auction_draft{s, ctx}.view_for_caller()};
}

result<reply_value> answer_query(const listing::state& s, const read_bids&, const context& ctx) {
  TRY_VOID(check_visible(s, ctx));
  bid_history found;
  if (s.auction) found.data.assign(s.auction->history.rbegin(), s.auction->history.rend());
  return reply_value{std::move(found)};
}

result<reply_value> answer_query(const listing::state& s, const read_next_bid&,
                                 const context& ctx) {
  if (!s.auction || ctx.caller != s.seller) return entity_not_found();
  const auction_draft d{s, ctx};
  TRY_VOID(check_action<offer_to_next>(d));
  return reply_value{next_bid{as_money(d.a, d.a.bids.front().maximum)}};
}

/// Staff may bid, too, so they do not learn the maximum that decides a running auction.
result<reply_value> answer_query(const listing::state& s, const read_bidders&, const context& ctx) {
  if (!s.auction || !ctx.is_from(sent_by::staff)) return entity_not_found();
  const auto& a = *s.auction;
  bidder_list found;
  for (const auto& one : a.bids) {
    const bool is_hidden = a.status == stage::running && found.data.empty();
    found.data.push_back(
        {.bidder = one.alias,
         .person = {.id = one.bidder},
         .bids = one.count,
         .maximum = is_hidden ? std::nullopt : std::optional{as_money(a, one.maximum)}});
  }
  if (a.bids.empty() && a.winner && a.status != stage::unpaid)  // bought at once
    found.data.push_back({.bidder = 1,
                          .person = {.id = a.winner->buyer},
                          .bids = 0,
                          .maximum = as_money(a, a.price)});
  return reply_value{std::move(found)};
}

since_format<9, listing::quoted_auction> quote_auction(const listing::state& s,
                                                       const context& ctx) {
  if (!s.auction) return {};
  return listing::quoted_auction{auction_draft{s, ctx}.fees()};
}

}  // namespace resalehub::auctions
