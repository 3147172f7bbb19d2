#include "actors/catalog/listing/listing.hpp"

#include <algorithm>

#include "actors/accounts/hindrances.hpp"
#include "actors/auctions/bidder.hpp"
#include "actors/catalog/auctions/auction_events.hpp"
#include "actors/catalog/auctions/auction_rules.hpp"
#include "actors/catalog/listing/listing_adoption.hpp"
#include "actors/catalog/listing/listing_ads.hpp"
#include "actors/catalog/listing/listing_batch.hpp"
#include "actors/catalog/listing/listing_check.hpp"
#include "actors/catalog/listing/listing_correction.hpp"
#include "actors/catalog/listing/listing_delivery.hpp"
#include "actors/catalog/listing/listing_editions.hpp"
#include "actors/catalog/listing/listing_events.hpp"
#include "actors/catalog/listing/listing_extras.hpp"
#include "actors/catalog/listing/listing_import.hpp"
#include "actors/catalog/listing/listing_review.hpp"
#include "actors/catalog/listing/listing_watching.hpp"
#include "actors/catalog/sold_prices.hpp"
#include "actors/catalog/vacation.hpp"
#include "actors/entity/channels.hpp"
#include "actors/entity/push_types.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/retention_rule.hpp"
#include "actors/entity/staff_list.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/market/fees.hpp"
#include "actors/trade/offer/offer.hpp"
#include "base/encoding/json.hpp"

namespace resalehub::listing {

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<create>, role::seller, phase::draft},
    {phase::draft, action<edit>, role::seller, phase::draft},
    {phase::draft, action<publish>, role::seller, phase::published},
    {phase::draft, action<adjust_stock>, role::seller, phase::draft},
    {phase::draft, action<remove>, role::seller, phase::removed},
    {phase::published, action<edit>, role::seller, phase::published},
    {phase::published, action<pause>, role::seller, phase::paused},
    {phase::published, action<close>, role::seller, phase::closed},
    {phase::published, action<adjust_stock>, role::seller, phase::published},
    {phase::published, action<remove>, role::seller, phase::removed},
    {phase::published, action<hold>, role::saga, phase::published},
    {phase::published, action<stock_ran_out>, role::system, phase::sold_out},
    {phase::sold_out, action<edit>, role::seller, phase::sold_out},
    {phase::sold_out, action<pause>, role::seller, phase::paused},
    {phase::sold_out, action<close>, role::seller, phase::closed},
    {phase::sold_out, action<adjust_stock>, role::seller, phase::sold_out},
    {phase::sold_out, action<remove>, role::seller, phase::removed},
    {phase::sold_out, action<restocked>, role::system, phase::published},
    {phase::paused, action<edit>, role::seller, phase::paused},
    {phase::paused, action<resume>, role::seller, phase::published},
    {phase::paused, action<close>, role::seller, phase::closed},
    {phase::paused, action<adjust_stock>, role::seller, phase::paused},
    {phase::paused, action<remove>, role::seller, phase::removed},
    {phase::closed, action<remove>, role::seller, phase::removed},
    // The seller's vacation begins or ends.
    {phase::published, action<paused>, role::system, phase::paused},
    {phase::sold_out, action<paused>, role::system, phase::paused},
    {phase::paused, action<resumed>, role::system, phase::published},
    // A checkout can buy the stock that it has reserved, even if the seller pauses, closes or
    // removes the listing.
    {phase::published, action<release>, role::saga, phase::published},
    {phase::published, action<convert>, role::saga, phase::published},
    {phase::paused, action<release>, role::saga, phase::paused},
    {phase::paused, action<convert>, role::saga, phase::paused},
    {phase::closed, action<release>, role::saga, phase::closed},
    {phase::closed, action<convert>, role::saga, phase::closed},
    {phase::removed, action<release>, role::saga, phase::removed},
    {phase::removed, action<convert>, role::saga, phase::removed},
    // Moderation: see listing_review.hpp.
    {phase::draft, action<submitted>, role::system, phase::pending_review},
    {phase::changes_requested, action<publish>, role::seller, phase::pending_review},
    {phase::changes_requested, action<edit>, role::seller, phase::changes_requested},
    {phase::pending_review, action<edit>, role::seller, phase::pending_review},
    {phase::pending_review, action<approved>, role::system, phase::paused},
    {phase::rejected, action<approved>, role::system, phase::paused},
    {phase::pending_review, action<changes_requested>, role::system, phase::changes_requested},
    {phase::published, action<changes_requested>, role::system, phase::changes_requested},
    {phase::sold_out, action<changes_requested>, role::system, phase::changes_requested},
    {phase::paused, action<changes_requested>, role::system, phase::changes_requested},
    {phase::closed, action<changes_requested>, role::system, phase::changes_requested},
    {phase::pending_review, action<rejected>, role::system, phase::rejected},
    {phase::published, action<rejected>, role::system, phase::rejected},
    {phase::sold_out, action<rejected>, role::system, phase::rejected},
    {phase::paused, action<rejected>, role::system, phase::rejected},
    {phase::closed, action<rejected>, role::system, phase::rejected},
    {phase::rejected, action<changes_requested>, role::system, phase::changes_requested},
    {phase::paused, action<closed>, role::system, phase::closed},
    {phase::pending_review, action<remove>, role::seller, phase::removed},
    {phase::pending_review, action<release>, role::saga, phase::pending_review},
    {phase::pending_review, action<convert>, role::saga, phase::pending_review},
    {phase::changes_requested, action<remove>, role::seller, phase::removed},
    {phase::changes_requested, action<release>, role::saga, phase::changes_requested},
    {phase::changes_requested, action<convert>, role::saga, phase::changes_requested},
    {phase::rejected, action<remove>, role::seller, phase::removed},
    {phase::rejected, action<release>, role::saga, phase::rejected},
    {phase::rejected, action<convert>, role::saga, phase::rejected},
});

using decision_result = result<decision<event>>;

/// Returns true if only the seller can see a listing in this phase.
bool is_private(phase of) {
  return of == phase::draft || of == phase::removed || is_hidden_by_moderation(of);
}

// -- decide: commands of the seller ---------------------------------------------------------------

decision_result handle(const state& s, const create& c, const context& ctx) {
  if (s.phase != phase::absent) {
    if (s.seller == ctx.caller && s.creation_request == ctx.request) return decision<event>{};
    return problem{code::already_exists, "a listing with this id exists already"};
  }
  if (c.seller.user_id != ctx.caller) return entity_not_found();
  if (!c.seller.is_seller)
    return problem{code::seller_not_ready, "open your seller account before you list something"};
  TRY(checked, check_details(c.body.details, nullptr, ctx));
  return decision<event>{.events = {created{.id = listing_id{ctx.self},
                                            .seller = c.seller.user_id,
                                            .creation_request = ctx.request,
                                            .details = std::move(checked),
                                            .quantity = c.body.quantity.value,
                                            .at = ctx.now}},
                         .reply = {.created = true}};
}

decision_result handle(const state& s, const edit& c, const context& ctx) {
  TRY_VOID(table.next(s.phase, c, role::seller));
  edited e{.changes = c.body, .at = ctx.now};
  round_position(e.changes.values.location);
  auto wanted = s.details;
  e.changes.apply_to(wanted);
  TRY(after, check_details(std::move(wanted), &s.details, ctx));
  e.changes.set(&details::fields, std::move(after.fields));
  e.changes.set(&details::delivery, std::move(after.delivery));
  e.changes.remove_unchanged(s.details);
  if (s.phase == phase::pending_review) return review_correction(s, c, std::move(e));
  if (!is_private(s.phase)) return review_edit(s, c, std::move(e), ctx);
  if (e.changes.is_empty()) return decision<event>{};
  return decision<event>{.events = {std::move(e)}};
}

/// Changes the phase. Does nothing if the listing is already in the target phase. A sold_out
/// listing counts as published, because publishing a listing without stock makes it sold_out.
template <class Command, class Event>
decision_result decide_phase_change(const state& s, const Command& c, phase target, Event e) {
  const bool is_there =
      s.phase == target || (target == phase::published && s.phase == phase::sold_out);
  if (is_there) return decision<event>{};
  TRY_VOID(table.next(s.phase, c, role::seller));
  decision<event> d{.events = {std::move(e)}};
  add_sold_out_or_restocked_event(target, s.stock(), d.events);
  return d;
}

decision_result handle(const state& s, const publish& c, const context& ctx) {
  if (s.phase == phase::pending_review) return decision<event>{};
  auto d = decide_phase_change(s, c, phase::published, published{ctx.now});
  if (!d || d->events.empty()) return d;
  if (c.screened_text && *c.screened_text != moderated_text(s.details))
    return version_conflict(s.version_for_clients);
  TRY_VOID(check_publication(s.details, ctx));
  review_publication(s, c.screening, ctx, *d);
  if (s.phase == phase::draft)
    d->effects.push_back(send_to(vacation::derive_id(s.seller), vacation::add_listing{}));
  return d;
}
decision_result handle(const state& s, const pause& c, const context& ctx) {
  // The seller wants this listing to stay paused after the vacation.
  if (s.is_paused_for_vacation) return decision<event>{.events = {paused{ctx.now}}};
  return decide_phase_change(s, c, phase::paused, paused{ctx.now});
}
decision_result handle(const state& s, const resume& c, const context& ctx) {
  if (s.is_seller_restricted) return account_suspended_problem();
  return decide_phase_change(s, c, phase::published, resumed{ctx.now});
}
decision_result handle(const state& s, const close& c, const context& ctx) {
  return decide_phase_change(s, c, phase::closed, closed{ctx.now});
}
decision_result handle(const state& s, const remove& c, const context& ctx) {
  return decide_phase_change(s, c, phase::removed, removed{ctx.now});
}

decision_result handle(const state& s, const erase_person&, const context& ctx) {
  return handle(s, remove{}, ctx);
}

decision_result handle(const state& s, const adjust_stock& c, const context& ctx) {
  const auto delta = c.body.delta.value;
  if (delta == 0) return invalid_field("/delta", code::out_of_range, "zero changes nothing");
  TRY(to, table.next(s.phase, c, role::seller));
  if (c.body.expected_quantity && c.body.expected_quantity->value != s.quantity)
    return problem{code::version_conflict, "the quantity is not the expected one"}.with("quantity",
                                                                                        s.quantity);
  if (s.available() + delta < 0) return not_enough_stock(s.available());
  if (s.quantity + delta > quantity_max)
    return problem{code::limit_exceeded, "the quantity would exceed the maximum"}.with(
        "max", quantity_max);
  decision<event> d{.events = {stock_adjusted{.delta = delta,
                                              .reason = c.body.reason ? c.body.reason->value : "",
                                              .at = ctx.now}}};
  add_sold_out_or_restocked_event(to, s.stock() + delta, d.events);
  return d;
}

// -- decide: commands of a checkout ---------------------------------------------------------------

decision_result reply_with_availability(std::int64_t available, std::vector<event> events = {}) {
  return decision<event>{.events = std::move(events),
                         .reply = {.content = reply_value{availability{available}}}};
}

/// Returns the reservation of this holder and round, or the end iterator if there is none.
auto find_reservation(const state& s, const entity_id& holder, std::uint32_t round) {
  const auto found = s.holds.find(holder);
  return found != s.holds.end() && found->second.round == round ? found : s.holds.end();
}

/// Returns how many items the checkouts of this buyer have reserved.
std::int64_t quantity_reserved_by_buyer(const state& s, const entity_id& buyer) {
  const auto found = s.holds_by_buyer.find(user_id{buyer});
  return user_id::has_same_kind(buyer) && found != s.holds_by_buyer.end() ? found->second.quantity
                                                                          : 0;
}

/// Refuses a reservation. If the buyer has reserved the missing items in another checkout, the
/// problem names it, so that the new checkout can take them over.
problem stock_shortage_problem(const state& s, const hold& c, const checkout_id& asking,
                               std::int64_t available) {
  auto refusal = not_enough_stock(available);
  const auto own = s.holds_by_buyer.find(c.buyer);
  if (own == s.holds_by_buyer.end() || s.available() + own->second.quantity < c.quantity)
    return refusal;
  const auto& checkouts = own->second.checkouts;
  const auto other = std::find_if(checkouts.begin(), checkouts.end(),
                                  [&](const checkout_id& one) { return one != asking; });
  if (other == checkouts.end()) return refusal;
  return std::move(refusal).with("your_checkout_id", to_text(*other));
}

decision_result handle(const state& s, const hold& c, const context& ctx) {
  const bool is_offer = offer_id::has_same_kind(ctx.caller);
  const auto earlier = s.holds.find(ctx.caller);
  const bool replaces = earlier != s.holds.end();
  if (replaces && earlier->second.round >= c.round) return reply_with_availability(s.available());
  if (is_private(s.phase)) return entity_not_found();
  if (c.buyer == s.seller) return problem{code::forbidden, "sellers cannot buy their own listings"};
  if (is_ad(s.details, ctx))
    return problem{code::invalid_transition, "this is a classified ad: contact its seller"};
  if (is_reserved_former_ad(s, ctx))
    return problem{code::invalid_transition, "the seller has reserved this listing for somebody"};
  if (s.phase == phase::sold_out) return not_enough_stock(0);
  if (auto to = table.next(s.phase, c, role::saga); !to)
    return problem{code::invalid_transition, "this listing is not for sale now"}.with(
        "from", std::string{name_of(s.phase)});
  if (c.quantity < 1) return problem{code::out_of_range, "the quantity must be at least 1"};
  const auto& price = s.details.price.value;
  if (!is_offer && c.unit_price != price) return price_changed_problem(c.unit_price, price);
  if (!is_offer && (c.shipping_options != shipping_options_of(s.details) ||
                    c.delivery != delivery_terms_of(s.details)))
    return problem{code::price_changed, "the shipping options have changed since they were shown"};
  // An earlier round may still have a reservation, made by a late retry. The new reservation
  // replaces it.
  const auto available = s.available() + (replaces ? earlier->second.quantity : 0);
  if (c.quantity > available)
    return is_offer ? not_enough_stock(available)
                    : stock_shortage_problem(s, c, checkout_id{ctx.caller}, available);
  std::vector<event> events;
  if (replaces) events.push_back(reservation_released{ctx.caller});
  events.push_back(stock_reserved{.holder = ctx.caller,
                                  .round = c.round,
                                  .quantity = c.quantity,
                                  .buyer = c.buyer});
  return reply_with_availability(available - c.quantity, std::move(events));
}

decision_result handle(const state& s, const release& c, const context& ctx) {
  const auto found = find_reservation(s, ctx.caller, c.round);
  if (found == s.holds.end()) return reply_with_availability(s.available());
  TRY_VOID(table.next(s.phase, c, role::saga));
  return reply_with_availability(s.available() + found->second.quantity,
                                 {reservation_released{found->first}});
}

decision_result handle(const state& s, const convert& c, const context& ctx) {
  const auto found = find_reservation(s, ctx.caller, c.round);
  if (found == s.holds.end())
    return problem{code::invalid_transition, "this checkout has no reservation"};
  TRY(to, table.next(s.phase, c, role::saga));
  std::vector<event> events{reservation_converted{found->first}};
  add_sold_out_or_restocked_event(to, s.stock() - found->second.quantity, events);
  return reply_with_availability(s.available(), std::move(events));
}

// -- decide: offers and the seller's vacation -----------------------------------------------------

send supersede_offer(const offer_id& offer) { return send_to(offer, supersede{}); }

void void_agreements_if_hidden(const state& s, decision<event>& d) {
  static_assert(consequences_of(hindrance::moderation).ends_agreed_prices);
  const auto hides = [](const event& e) { return is_one_of<rejected, changes_requested>(e); };
  if (std::ranges::none_of(d.events, hides)) return;
  for (const auto& [holder, reservation] : s.holds)
    if (offer_id::has_same_kind(holder))
      d.effects.emplace_back(send_to(offer_id{holder}, void_agreement{}));
}

decision_result handle(const state& s, const add_offer& c, const context& ctx) {
  const offer_id id{ctx.caller};
  const auto own = std::find_if(s.offers.begin(), s.offers.end(),
                                [&](const known_offer& one) { return one.buyer == c.buyer; });
  const bool is_outdated = own != s.offers.end() && own->made_at > c.made_at;
  if (is_outdated || (s.phase != phase::published && s.phase != phase::paused))
    return decision<event>{.effects = {supersede_offer(id)}};
  offer_added e{.offer = {.id = id, .buyer = c.buyer, .made_at = c.made_at}, .replaced = {}};
  if (own != s.offers.end()) e.replaced = own->id;
  else if (s.offers.size() >= offers_max) e.replaced = s.offers.front().id;
  decision<event> d{.events = {e}};
  if (e.replaced) d.effects.push_back(supersede_offer(*e.replaced));
  return d;
}

decision_result handle(const state& s, const vacation::notice& c, const context& ctx) {
  decision<event> d;
  if (c.number <= s.vacation_notice || s.phase == phase::closed || s.phase == phase::removed)
    return d;
  d.events.push_back(vacation_noted{c.number, c.is_restricted, c.is_away});
  const paused away{.at = ctx.now, .for_vacation = true};
  if (c.is_away && table.next(s.phase, away, role::system)) d.events.push_back(away);
  if (!c.is_away && s.is_paused_for_vacation) {
    d.events.push_back(resumed{ctx.now});
    add_sold_out_or_restocked_event(phase::published, s.stock(), d.events);
  }
  return d;
}

decision_result handle(const state& s, const restock& c, const context& ctx) {
  if (s.phase == phase::absent) return entity_not_found();
  std::vector<event> events{sale_undone{.order = order_id{ctx.caller}, .quantity = c.quantity}};
  add_sold_out_or_restocked_event(s.phase, s.stock() + c.quantity, events);
  return reply_with_availability(s.available() + c.quantity, std::move(events));
}

decision_result handle(const state& s, const moderation::verdict& c, const context& ctx) {
  return carry_out_verdict(s, c, ctx);
}

template <class Command>
bool may_send_listing_command(const state& s, const entity_id& caller) {
  if (std::is_same_v<Command, set_watched>) return caller == watchers_of(s.id);
  if (std::is_same_v<Command, auctions::place_bid> || std::is_same_v<Command, auctions::buy_now> ||
      std::is_same_v<Command, auctions::lower_maximum>)
    return true;
  return !user_id::has_same_kind(caller) || caller == s.seller;
}

bool is_seen_by_everybody(const state& s) { return s.published_at && !is_private(s.phase); }

/// A purchase turns reserved into sold stock: what is available stays the same.
bool changes_view(const event& e) {
  return !std::holds_alternative<reservation_converted>(e) && !is_internal(e);
}

}  // namespace

RESALEHUB_SENDERS(
    sent<create, edit, publish, pause, resume, close, remove, adjust_stock, mark, renew>{
        sent_by::person},
    sent<hold, release, convert>{sent_by::entity<checkout_id, offer_id>},
    sent<add_offer>{sent_by::entity<offer_id>}, sent<restock>{sent_by::entity<order_id>},
    sent<import_line>{sent_by::entity<job_id>}, sent<adopt>{sent_by::operator_},
    sent<vacation::notice>{sent_by::entity<listing_batch::listing_batch_id>},
    sent<set_watched>{sent_by::entity<watchers_id>},
    sent<extras::grant_benefit>{sent_by::entity<extra_id>},
    sent<extras::revoke_benefit>{sent_by::entity<extra_id, allowance::allowance_id>},
    sent<end_featuring, receive_answer>{sent_by::self},
    sent<moderation::verdict>{sent_by::entity<moderation::case_id>},
    sent<auctions::plan_auction, auctions::drop_auction, auctions::offer_to_next,
         auctions::place_bid, auctions::buy_now, auctions::lower_maximum, auctions::end_auction>{
        sent_by::person},
    sent<auctions::remove_bids>{sent_by::entity<bidder::bidder_id>},
    sent<auctions::advance_auction, auctions::show_auction>{sent_by::self},
    sent<correct, refile, auctions::strike_bidder>{sent_by::staff},
    sent<expire, erase_person>{sent_by::self})

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  auto made = visit_one(
      [&]<class Command>(const Command& one) -> decision_result {
        if constexpr (!std::is_same_v<Command, create> && !std::is_same_v<Command, restock> &&
                      !std::is_same_v<Command, import_line> && !std::is_same_v<Command, adopt>) {
          if (s.phase == phase::absent) return entity_not_found();
          if (!may_send_listing_command<Command>(s, ctx.caller)) return entity_not_found();
        }
        return handle(s, one, ctx);
      },
      c);
  if (is_one_of<import_line, receive_answer>(c)) return made;  // their steps have these effects
  if (made) TRY_VOID(require_permit(s, c, ctx, *made));
  if (made) refund_fees_if_rejected(s, *made);
  if (made) refund_unusable_fees(s, ctx, *made);
  if (made) TRY_VOID(auctions::follow_listing(s, c, ctx, *made));
  // A bid changes nothing else until it is shown, so it need not cause a copy of the state.
  if (made && made->events.size() == 1 && is_one_of<auctions::bid_placed>(made->events[0]))
    return made;
  if (made) keep_ad_consistent(s, ctx, *made);
  if (made && std::any_of(made->events.begin(), made->events.end(), ends_offers))
    for (const auto& offer : s.offers) made->effects.push_back(supersede_offer(offer.id));
  if (made) void_agreements_if_hidden(s, *made);
  if (made && !std::holds_alternative<erase_person>(c)) keep_sold_edition(s, ctx, *made);
  if (made)
    for (const auto& e : made->events) report_picture_uses(s, e, made->effects);
  if (made) report_hidden_pictures(s, *made);
  if (made) note_sale_price(s, c, ctx, *made);
  if (made) add_news(s, *made);
  // Show the new price and stock to everybody who is looking at the listing.
  if (made && is_seen_by_everybody(s) &&
      std::any_of(made->events.begin(), made->events.end(), changes_view))
    made->effects.push_back(push_types::listing_updated.of_new_state(
        listing_channel(s.id), s.version + made->events.size()));
  return made;
}

// -- ask, show ------------------------------------------------------------------------------------

view view_of(const state& s, const entity_id& viewer) {
  const bool is_seller = s.seller == viewer;
  view shown{.id = s.id,
             .seller_id = s.seller,
             .seller = {.id = s.seller},
             .details = s.details,
             .quantity = s.quantity,
             .available = s.available(),
             .status = s.phase,
             .version = s.version_for_clients,
             .created_at = s.created_at,
             .updated_at = s.updated_at,
             .published_at = s.published_at,
             .allowed_actions = is_seller ? auctions::without_frozen_actions(
                                                s, table.allowed_actions(s.phase, role::seller))
                                          : std::vector<std::string>{},
             .case_id = is_seller ? hiding_case(s) : std::nullopt,
             .buyer_price = s.details.price.value,
             .classified = s.ad != classified_ad{} ? std::optional{s.ad} : std::nullopt,
             .is_unavailable = s.is_seller_restricted,
             .is_seller_away = s.is_paused_for_vacation && !s.is_seller_restricted
                                   ? since_format<8, bool>{true}
                                   : std::nullopt,
             .extras = is_seller ? extras_view_of(s) : std::nullopt,
             .auction = auctions::shown_summary(s)};
  round_position(shown.details.location);
  if (!is_seller || !sku_of(s.details)) shown.details.sku.reset();
  return shown;
}

void show_by_settings(view& shown, const market::active_settings& settings) {
  const auto& category = shown.details.category.value;
  shown.buyer_price = market::buyer_price(settings, category, shown.details.price.value);
  if (shown.auction) shown.buyer_price = shown.auction->buyer_price.value_or(shown.buyer_price);
  shown.way_to_sell = settings.way_to_sell_in(category);
  if (shown.way_to_sell == market::way_to_sell::buy) return shown.classified.reset();
  if (!shown.classified) shown.classified.emplace();
  if (shown.allowed_actions.empty()) return;  // the viewer is not the seller
  for (auto& name : ad_actions(shown.status)) shown.allowed_actions.push_back(std::move(name));
}

static live_view live_view_of(const state& s, const context& ctx) {
  const auto& price = s.details.price.value;
  live_view shown{.id = s.id,
                  .price = price,
                  .quantity = s.quantity,
                  .available = s.available(),
                  .status = s.phase,
                  .version = s.version_for_clients,
                  .buyer_price = ctx.settings ? market::buyer_price(*ctx.settings,
                                                                    s.details.category.value, price)
                                              : price,
                  .classified = is_ad(s.details, ctx) ? std::optional{s.ad} : std::nullopt,
                  .auction = auctions::shown_summary(s)};
  if (shown.auction && shown.auction->buyer_price) shown.buyer_price = shown.auction->buyer_price;
  return shown;
}

std::string push_body_json(const state& s, const context& ctx) {
  return push_types::listing_updated.body(live_view_of(s, ctx));
}

namespace {

bool may_see(const state& s, const entity_id& viewer) {
  if (s.phase == phase::absent) return false;
  return !is_private(s.phase) || s.seller == viewer;
}

sale_status sale_status_of(phase now) {
  if (now == phase::published) return sale_status::on_sale;
  return now == phase::sold_out ? sale_status::sold_out : sale_status::off_sale;
}

result<reply_value> answer_query(const state& s, const read&, const context& ctx) {
  if (!may_see(s, ctx.caller)) return entity_not_found();
  return reply_value{view_of(s, ctx.caller)};
}
result<reply_value> answer_query(const state& s, const read_live_view&, const context& ctx) {
  if (!may_see(s, ctx.caller)) return entity_not_found();
  return reply_value{live_view_of(s, ctx)};
}
result<reply_value> answer_query(const state& s, const moderation::read_reported&, const context&) {
  if (!may_see(s, {})) return entity_not_found();
  return moderation::answer_reporter(content_of(s), s.review.standing);
}
result<reply_value> answer_query(const state& s, const read_quote&, const context& ctx) {
  if (!may_see(s, {})) return entity_not_found();
  const bool is_withheld = s.auction || is_reserved_former_ad(s, ctx);
  const quote q{.listing_id = s.id,
                .seller_id = s.seller,
                .title = s.details.title.value,
                .unit_price = s.details.price.value,
                .available = s.available() + quantity_reserved_by_buyer(s, ctx.caller),
                .sale_status = is_withheld ? sale_status::off_sale : sale_status_of(s.phase),
                .version = s.version,
                .shipping_options = shipping_options_of(s.details),
                .allows_offers = s.details.allow_offers.value_or(true) && !is_ad(s.details, ctx),
                .category = s.details.category.value,
                .delivery = delivery_terms_of(s.details),
                .edition = quoted_edition(s),
                .auction = auctions::quote_auction(s, ctx),
                .sku = sku_of(s.details)};
  return reply_value{q};
}

}  // namespace

result<reply_value> ask(const state& s, const query& q, const context& ctx) {
  return visit_one([&](const auto& one) { return answer_query(s, one, ctx); }, q);
}

// -- kind -----------------------------------------------------------------------------------------

std::vector<user_id> data_owners(const state& s) { return {s.seller}; }
bool has_open_money(const state& s) {
  return s.held > 0 || (s.auction && auctions::is_binding(*s.auction));
}

static transition_descriptions all_transitions() {
  auto all = table.describe();
  for (const auto& row : ad_transitions()) all.push_back(row);
  for (const auto& row : auctions::transitions()) all.push_back(row);
  return all;
}

static const retention_rule retention{.time = &retention_times::checkouts,
                                      .events = event_names<stock_reserved, reservation_released>(),
                                      .first_decisions_min = decisions_worth_a_snapshot};
RESALEHUB_ENTITY_KIND("listing", .transitions = all_transitions(),
                      .event_types = public_event_types(), .hidden = {"maximum", "reserve"},
                      .personal_data = personal_data_use::exported_view,
                      .at_trial_end = trial_fate::kept, .retention = &retention,
                      .indexes = {staff_list::rule,
                                  {"search", row_slot::id_ends_key},
                                  {"seller", row_slot::id_ends_key},
                                  {.name = "skus",
                                   .slot_of = row_slot::id_ends_key,
                                   .since_format = sku_index_format},
                                  {"sold", row_slot::id_ends_key},
                                  {"editions", row_slot::id_in_index_name}},
                      .reads_settings = true)

}  // namespace resalehub::listing
