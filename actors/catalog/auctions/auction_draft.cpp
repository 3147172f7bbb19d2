#include "actors/catalog/auctions/auction_draft.hpp"

#include "actors/auctions/bidder.hpp"
#include "actors/catalog/listing/listing_ads.hpp"
#include "actors/catalog/listing/listing_delivery.hpp"
#include "actors/catalog/listing/listing_editions.hpp"
#include "actors/market/fees.hpp"
#include "actors/trade/offer/offer.hpp"

namespace resalehub::auctions {

constexpr const char* deadline_timer_name = "auction";
constexpr const char* price_timer_name = "auction_price";
constexpr milliseconds show_interval{80};

auction_draft::auction_draft(const listing::state& of, const context& in)
    : item(of), ctx(in), a(of.auction.value_or(state{})) {
  if (a.status != stage::running) return;
  if (const auto lost = ctx.time_lost_since(a.outages_until); lost.count() > 0)
    add(auction_extended{.ends_at = a.ends_at + lost,
                         .outages_until = ctx.operations->outages.back().until});
}

market::listing_fees auction_draft::fees() const {
  if (a.fees || !ctx.settings) return a.fees.value_or(market::listing_fees{});
  return market::fees_for(*ctx.settings, item.details.category.value,
                          item.details.price.value.currency);
}

const market::auction_settings* auction_draft::settings() const {
  if (!ctx.settings) return nullptr;
  const auto& chosen = ctx.settings->document().auctions;
  return chosen ? &*chosen : nullptr;
}

bool auction_draft::has_checkout() const {
  return !listing::is_ad(item.details, ctx) &&
         (!ctx.settings || ctx.settings->allows_currency(item.details.price.value.currency));
}

std::optional<problem> auction_draft::check_piece() const {
  if (!has_checkout())
    return problem{code::invalid_transition, "an auction needs a category with a checkout"};
  if (item.stock() != 1 || item.held != 0)
    return problem{code::invalid_transition, "an auction sells one piece that is not reserved"};
  return std::nullopt;
}

bool auction_draft::is_payable() const {
  if (!has_checkout()) return false;
  const auto total = with_buyer_fee(as_money(a, a.price), fees());
  return !ctx.settings || !ctx.settings->limits().minimum_above(total);
}

bool auction_draft::has_next_bidder() const {
  // After an early end, an offer would let the seller charge a maximum that no rival has forced.
  const bool is_sale_undone =
      a.status == stage::cancelled && a.winner && !is_leading(a, a.winner->buyer);
  return (a.status == stage::unsold || a.status == stage::unpaid || is_sale_undone) &&
         !a.bids.empty() && item.phase == listing::phase::paused && !item.is_seller_restricted &&
         has_checkout();
}

// -- steps ----------------------------------------------------------------------------------------

void auction_draft::start(const money& starting_price, const market::auction_settings& rules,
                          instant ends_at) {
  auction_started started{.starting_price = starting_price,
                          .rules = rules,
                          .at = ctx.now,
                          .ends_at = ends_at,
                          .terms_version = item.version + made.events.size() + 1};
  if (ctx.settings && has_format<10>(ctx.format))
    started.fees =
        market::fees_for(*ctx.settings, item.details.category.value, starting_price.currency);
  add(started);
  set_deadline_timer();
}

instant auction_draft::reminder_time() const {
  return a.is_reminded ? a.ends_at : a.ends_at - std::chrono::seconds{a.rules.reminder_s.value};
}

// An extension leaves the timer as it is: it fires early and is set again.
void auction_draft::set_deadline_timer() {
  const auto due = reminder_time() > ctx.now ? reminder_time() : a.ends_at;
  made.effects.emplace_back(
      set_timer_at<listing::command>(deadline_timer_name, due, advance_auction{}));
}

void auction_draft::cancel_timers() {
  made.effects.emplace_back(cancel_timer{deadline_timer_name});
  made.effects.emplace_back(cancel_timer{price_timer_name});
}

void auction_draft::report(const user_id& person, bid_outcome outcome) {
  note_bid note{.number = item.version + made.events.size(), .outcome = outcome};
  if (const auto* bid = find_bid(a, person)) note.maximum = as_money(a, bid->maximum);
  if (outcome == bid_outcome::open && !is_leading(a, person)) note.is_outbid = true;
  if (outcome == bid_outcome::unpaid && a.winner && a.winner->resumes_until) note.is_at_once = true;
  made.effects.emplace_back(send_to(bidder::derive_id(person), note));
}

void auction_draft::award(winning_offer winner, std::int64_t amount,
                          std::optional<milliseconds> reservation) {
  const auto buyer = winner.buyer;
  winner.offer = ctx.make_id<offer_id>(item.id.slot);
  winner.is_second_chance = a.status != stage::running;
  if (reservation) winner.resumes_until = a.ends_at;
  const auto time_to_pay = reservation.value_or(std::chrono::seconds{a.rules.payment_s.value});
  const auto agreed = as_money(a, amount);
  made.events.emplace_back(listing::stock_reserved{.holder = winner.offer,
                                                   .round = offer::awarded_round,
                                                   .quantity = 1,
                                                   .buyer = buyer});
  made.events.emplace_back(listing::price_agreed{.offer = winner.offer, .price = agreed});
  add(auction_won{.winner = winner,
                  .price = amount,
                  .at = ctx.now,
                  .pay_until = ctx.now + time_to_pay,
                  .fees = fees()});
  const listing::quote quote{.listing_id = item.id,
                             .seller_id = item.seller,
                             .title = item.details.title.value,
                             .unit_price = agreed,
                             .available = 1,
                             .sale_status = listing::sale_status::on_sale,
                             .version = item.version,
                             .shipping_options = listing::shipping_options_of(item.details),
                             .category = item.details.category.value,
                             .delivery = listing::delivery_terms_of(item.details),
                             .edition = listing::quoted_edition(item),
                             .sku = listing::sku_of(item.details)};
  offer::award offered{.subject = {.id = winner.offer,
                                   .buyer = buyer,
                                   .listing = quote,
                                   .quantity = 1,
                                   .durations = {.response_ms = {}, .reservation_ms = time_to_pay},
                                   .fees = a.fees}};
  if (!winner.is_second_chance && !reservation) offered.remind_at = ctx.now + time_to_pay / 2;
  made.effects.emplace_back(send_to(winner.offer, offered));
  if (winner.is_second_chance) return;  // it does not bind the bidder
  cancel_timers();
  report(buyer, bid_outcome::won);
  for (const auto& one : a.bids)
    if (one.bidder != buyer) report(one.bidder, bid_outcome::lost);
}

void auction_draft::fail(stage status, since_format<9, end_reason> reason) {
  const auto before = a.status;
  add(auction_ended{.status = status, .before = before, .reason = reason});
  pause_listing();
  if (a.starting_price)
    add(auction_shown{.price = *a.starting_price, .shown = summary_of(a), .at = ctx.now});
  if (before != stage::running) return;
  cancel_timers();
  for (const auto& one : a.bids) report(one.bidder, bid_outcome::lost);
}

void auction_draft::pause_listing() {
  if (item.phase == listing::phase::published || item.is_paused_for_vacation)
    made.events.emplace_back(listing::paused{ctx.now});
}

void auction_draft::show() {
  const auto latest = summary_of(a);
  if (latest == a.shown && !a.has_unshown_bids) return;
  const bool sets_price = a.status == stage::running || a.status == stage::won;
  add(auction_shown{.price = sets_price ? as_money(a, a.price) : item.details.price.value,
                    .shown = latest,
                    .at = ctx.now});
}

void auction_draft::show_soon() {
  const auto due = a.shown_at + show_interval;
  if (ctx.now >= due || ctx.now < a.shown_at || a.shown.bids == 0) return show();
  if (item.auction && !item.auction->has_unshown_bids)
    made.effects.emplace_back(
        set_timer_at<listing::command>(price_timer_name, due, show_auction{}));
}

// -- the view -------------------------------------------------------------------------------------

std::vector<std::string> auction_draft::allowed_actions() const {
  std::vector<std::string> names;
  if (ctx.caller != item.seller) {
    // An outage that is not recorded yet will move the end.
    const bool has_time = ctx.now < a.ends_at || (ctx.operations && ctx.operations->is_in_outage);
    if (a.status != stage::running || !has_time || !has_checkout() || item.review.is_edit_waiting)
      return names;
    names.emplace_back(action<place_bid>);
    if (a.terms.buy_now_price && a.bids.empty()) names.emplace_back(action<buy_now>);
    if (is_leading(a, ctx.caller) && a.bids.front().maximum > a.price)
      names.emplace_back(action<lower_maximum>);
    return names;
  }
  if (a.status == stage::running && !a.bids.empty() && !is_closing(a, ctx.now))
    names.emplace_back(action<end_auction>);
  using enum listing::phase;
  const bool is_editable = item.phase == draft || item.phase == published || item.phase == paused ||
                           item.phase == changes_requested;
  if (is_binding(a) || !is_editable) return names;
  if (settings() != nullptr && !check_piece()) names.emplace_back(action<plan_auction>);
  names.emplace_back(action<drop_auction>);
  if (has_next_bidder() && !item.review.is_edit_waiting) names.emplace_back(action<offer_to_next>);
  return names;
}

view auction_draft::view_for_caller() const {
  const auto brief = summary_of(a);
  const auto& listed = item.details.price.value;
  const auto current = a.starting_price ? as_money(a, a.price) : listed;
  const auto in_force = fees();
  const auto& rules = a.status == stage::planned && settings() != nullptr ? *settings() : a.rules;
  view out{.listing_id = item.id,
           .title = item.details.title.value,
           .status = a.status,
           .starting_price = a.starting_price.value_or(listed),
           .price = current,
           .buyer_price = with_buyer_fee(current, in_force),
           .buyer_fee = in_force.buyer,
           .minimum_bid = {},
           .reserve_status = brief.reserve_status,
           .bids = brief.bids,
           .leader = brief.leader,
           .ends_at = brief.ends_at,
           .extension_s = rules.extension_s.value,
           .payment_s = rules.payment_s.value,
           .now = ctx.now,
           .allowed_actions = allowed_actions(),
           .end_reason = a.end_reason};
  if (const auto& images = item.details.images; images && !images->empty())
    out.cover = images->front();
  if (a.status == stage::running) out.minimum_bid = as_money(a, minimum_bid(a, ctx.caller));
  if (a.terms.buy_now_price && a.bids.empty() && a.status <= stage::running)
    out.buy_now_price = a.terms.buy_now_price->value;
  if (const auto* own = find_bid(a, ctx.caller))
    out.my_bid = own_bid{.maximum = as_money(a, own->maximum),
                         .bidder = own->alias,
                         .number = own->number,
                         .is_leading = is_leading(a, ctx.caller)};
  const bool is_seller = ctx.caller == item.seller;
  if (a.winner && (is_seller || ctx.caller == a.winner->buyer)) out.offer_id = a.winner->offer;
  if (a.winner && out.offer_id && a.winner->is_second_chance) out.is_second_chance = true;
  if (is_seller) out.terms = a.terms;
  if (std::ranges::count(out.allowed_actions, action<offer_to_next>) > 0)
    out.next_price = as_money(a, a.bids.front().maximum);
  return out;
}

}  // namespace resalehub::auctions
