#include "actors/catalog/listing.hpp"

#include <algorithm>

#include "actors/accounts/picture_use.hpp"
#include "actors/catalog/listing_batch.hpp"
#include "actors/catalog/listing_import.hpp"
#include "actors/catalog/listing_review.hpp"
#include "actors/catalog/listing_watching.hpp"
#include "actors/catalog/search.hpp"
#include "actors/entity/channels.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "base/bug.hpp"
#include "base/json.hpp"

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

/// Adds the event that a listing has sold out or is on sale again, if the phase `after` does not
/// fit the remaining stock.
void add_sold_out_or_restocked_event(phase after, std::int64_t stock, std::vector<event>& events) {
  if (after == phase::published && stock == 0) events.push_back(stock_ran_out{});
  if (after == phase::sold_out && stock > 0) events.push_back(restocked{});
}

shipping_options shipping_options_of(const details& of) {
  return of.shipping_options.value_or(shipping_options{});
}

/// Express shipping needs standard shipping, so that any listings of a seller can be sent or picked
/// up together.
std::optional<problem> check_shipping_options(const details& of) {
  const auto invalid = [](const char* why) {
    return invalid_field("/shipping_options", code::validation_failed, why);
  };
  std::set<shipping_method> methods;
  for (const auto& option : shipping_options_of(of)) {
    if (!methods.insert(option.method).second) return invalid("must have each method only once");
    if (option.price.value.currency != of.price.value.currency)
      return invalid("must have the currency of the price");
  }
  if (methods.contains(shipping_method::express) && !methods.contains(shipping_method::standard))
    return invalid("must have standard shipping if they have express shipping");
  return std::nullopt;
}

picture::id_list images_of(const details& of) { return of.images.value_or(picture::id_list{}); }

std::optional<problem> check_details(const details& of) {
  const auto images = images_of(of);
  if (images.size() > images_max)
    return invalid_field("/images", code::out_of_range, "must have at most 12 pictures");
  if (std::set(images.begin(), images.end()).size() != images.size())
    return invalid_field("/images", code::validation_failed, "must have each picture only once");
  return check_shipping_options(of);
}

void report_picture_uses(const state& s, const event& e, std::vector<effect>& effects) {
  if (const auto* made = std::get_if<created>(&e))
    picture::report_uses({}, images_of(made->details), effects);
  if (const auto* edit = std::get_if<edited>(&e); edit && edit->changes.values.images)
    picture::report_uses(images_of(s.details), images_of(edit->changes.values), effects);
  if (std::holds_alternative<removed>(e)) picture::report_uses(images_of(s.details), {}, effects);
}

decision_result handle(const state& s, const create& c, const context& ctx) {
  if (s.phase != phase::absent) {
    if (s.seller == ctx.caller && s.creation_request == ctx.request) return decision<event>{};
    return problem{code::already_exists, "a listing with this id exists already"};
  }
  if (!user_id::has_same_kind(ctx.caller) || c.seller.user_id != ctx.caller)
    return entity_not_found();
  if (!c.seller.is_seller)
    return problem{code::seller_not_ready, "open your seller account before you list something"};
  if (auto refusal = check_details(c.body.details)) return *refusal;
  return decision<event>{.events = {created{.id = listing_id{ctx.self},
                                            .seller = c.seller.user_id,
                                            .creation_request = ctx.request,
                                            .details = c.body.details,
                                            .quantity = c.body.quantity.value,
                                            .at = ctx.now}},
                         .reply = {.created = true}};
}

decision_result handle(const state& s, const edit& c, const context& ctx) {
  if (auto to = table.next(s.phase, c, role::seller); !to) return to.problem();
  edited e{.changes = c.body, .at = ctx.now};
  e.changes.remove_unchanged(s.details);
  if (e.changes.is_empty()) return decision<event>{};
  auto after = s.details;
  e.changes.apply_to(after);
  if (auto refusal = check_details(after)) return *refusal;
  if (!is_private(s.phase)) return review_edit(s, std::move(e), c.screening);
  return decision<event>{.events = {std::move(e)}};
}

/// Changes the phase. Does nothing if the listing is already in the target phase. A sold_out
/// listing counts as published, because publishing a listing without stock makes it sold_out.
template <class Command, class Event>
decision_result decide_phase_change(const state& s, const Command& c, phase target, Event e) {
  const bool is_there =
      s.phase == target || (target == phase::published && s.phase == phase::sold_out);
  if (is_there) return decision<event>{};
  if (auto to = table.next(s.phase, c, role::seller); !to) return to.problem();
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
  review_publication(s, c.screening, ctx.now, *d);
  if (s.phase == phase::draft)
    d->effects.push_back(send_to<std::variant<vacation::add_listing>>(vacation::derive_id(s.seller),
                                                                      vacation::add_listing{}));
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
  const auto to = table.next(s.phase, c, role::seller);
  if (!to) return to.problem();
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
  add_sold_out_or_restocked_event(*to, s.stock() + delta, d.events);
  return d;
}

// -- decide: commands of a checkout ---------------------------------------------------------------

decision_result reply_with_availability(std::int64_t available, std::vector<event> events = {}) {
  return decision<event>{.events = std::move(events),
                         .reply = {.content = reply_bytes{packed(availability{available})}}};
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
  if (s.phase == phase::sold_out) return not_enough_stock(0);
  if (auto to = table.next(s.phase, c, role::saga); !to)
    return problem{code::invalid_transition, "this listing is not for sale now"}.with(
        "from", std::string{name_of(s.phase)});
  if (c.quantity < 1) return problem{code::out_of_range, "the quantity must be at least 1"};
  const auto& price = s.details.price.value;
  if (!is_offer && c.unit_price != price) return price_changed_problem(c.unit_price, price);
  if (!is_offer && c.shipping_options != shipping_options_of(s.details))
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
  if (auto to = table.next(s.phase, c, role::saga); !to) return to.problem();
  return reply_with_availability(s.available() + found->second.quantity,
                                 {reservation_released{found->first}});
}

decision_result handle(const state& s, const convert& c, const context& ctx) {
  const auto found = find_reservation(s, ctx.caller, c.round);
  if (found == s.holds.end())
    return problem{code::invalid_transition, "this checkout has no reservation"};
  const auto to = table.next(s.phase, c, role::saga);
  if (!to) return to.problem();
  std::vector<event> events{reservation_converted{found->first}};
  add_sold_out_or_restocked_event(*to, s.stock() - found->second.quantity, events);
  return reply_with_availability(s.available(), std::move(events));
}

// -- decide: offers and the seller's vacation -----------------------------------------------------

send supersede_offer(const offer_id& offer) {
  return send_to<std::variant<supersede>>(offer, supersede{});
}

bool ends_offers(const event& e) {
  return std::holds_alternative<stock_ran_out>(e) || std::holds_alternative<closed>(e) ||
         std::holds_alternative<rejected>(e) || std::holds_alternative<changes_requested>(e) ||
         std::holds_alternative<removed>(e);
}

decision_result handle(const state& s, const add_offer& c, const context& ctx) {
  const offer_id id{ctx.caller};
  const auto own = std::find_if(s.offers.begin(), s.offers.end(),
                                [&](const known_offer& one) { return one.buyer == c.buyer; });
  const bool is_outdated = own != s.offers.end() && own->made_at > c.made_at;
  if (is_outdated || (s.phase != phase::published && s.phase != phase::paused))
    return decision<event>{.reply = empty_reply(), .effects = {supersede_offer(id)}};
  offer_added e{.offer = {.id = id, .buyer = c.buyer, .made_at = c.made_at}, .replaced = {}};
  if (own != s.offers.end()) e.replaced = own->id;
  else if (s.offers.size() >= offers_max) e.replaced = s.offers.front().id;
  decision<event> d{.events = {e}, .reply = empty_reply()};
  if (e.replaced) d.effects.push_back(supersede_offer(*e.replaced));
  return d;
}

decision_result handle(const state& s, const vacation::notice& c, const context& ctx) {
  decision<event> d{.reply = empty_reply()};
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
  if (s.phase == phase::absent || !order_id::has_same_kind(ctx.caller)) return entity_not_found();
  std::vector<event> events{sale_undone{.order = order_id{ctx.caller}, .quantity = c.quantity}};
  add_sold_out_or_restocked_event(s.phase, s.stock() + c.quantity, events);
  return reply_with_availability(s.available() + c.quantity, std::move(events));
}

decision_result handle(const state& s, const moderation::verdict& c, const context& ctx) {
  return carry_out_verdict(s, c, ctx);
}

template <class Command>
inline constexpr bool is_checkout_command =
    std::is_same_v<Command, hold> || std::is_same_v<Command, release> ||
    std::is_same_v<Command, convert>;

template <class Command>
bool may_send_listing_command(const state& s, const entity_id& caller) {
  if (std::is_same_v<Command, vacation::notice>)
    return listing_batch::listing_batch_id::has_same_kind(caller);
  if (std::is_same_v<Command, set_watched>) return caller == watchers_of(s.id);
  if (std::is_same_v<Command, moderation::verdict>)
    return moderation::case_id::has_same_kind(caller);
  if (std::is_same_v<Command, erase_person>) return caller == s.id;
  if (std::is_same_v<Command, add_offer>) return offer_id::has_same_kind(caller);
  if (is_checkout_command<Command>)
    return checkout_id::has_same_kind(caller) || offer_id::has_same_kind(caller);
  return caller == s.seller;
}

/// Returns true for events that change nothing that clients see.
bool is_internal(const event& e) {
  return std::holds_alternative<offer_added>(e) || std::holds_alternative<vacation_noted>(e) ||
         std::holds_alternative<watching_noted>(e);
}

bool is_seen_by_everybody(const state& s) { return s.published_at && !is_private(s.phase); }

/// A purchase turns reserved into sold stock: what is available stays the same.
bool changes_view(const event& e) {
  return !std::holds_alternative<reservation_converted>(e) && !is_internal(e);
}

}  // namespace

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  auto made = std::visit(
      [&]<class Command>(const Command& one) -> decision_result {
        if constexpr (!std::is_same_v<Command, create> && !std::is_same_v<Command, restock> &&
                      !std::is_same_v<Command, import_line>) {
          if (s.phase == phase::absent) return entity_not_found();
          if (!may_send_listing_command<Command>(s, ctx.caller)) return entity_not_found();
        }
        return handle(s, one, ctx);
      },
      c);
  if (std::holds_alternative<import_line>(c)) return made;  // its steps have added these effects
  if (made && std::any_of(made->events.begin(), made->events.end(), ends_offers))
    for (const auto& offer : s.offers) made->effects.push_back(supersede_offer(offer.id));
  if (made)
    for (const auto& e : made->events) report_picture_uses(s, e, made->effects);
  if (made) add_news(s, *made);
  // Show the new price and stock to everybody who is looking at the listing.
  if (made && is_seen_by_everybody(s) &&
      std::any_of(made->events.begin(), made->events.end(), changes_view))
    made->effects.push_back(push{.channel = listing_channel(s.id),
                                 .sequence = s.version + made->events.size(),
                                 .type = "listing.updated",
                                 .body = {}});
  return made;
}

// -- apply ----------------------------------------------------------------------------------------

namespace {

void add_buyer_reservation(state& s, const entity_id& holder,
                           const stock_reservation& reservation) {
  if (!checkout_id::has_same_kind(holder)) return;
  auto& own = s.holds_by_buyer[reservation.buyer];
  if (own.checkouts.insert(checkout_id{holder}).second) own.quantity += reservation.quantity;
}
void remove_buyer_reservation(state& s, const entity_id& holder,
                              const stock_reservation& reservation) {
  if (!checkout_id::has_same_kind(holder)) return;
  auto& own = s.holds_by_buyer[reservation.buyer];
  if (own.checkouts.erase(checkout_id{holder}) > 0) own.quantity -= reservation.quantity;
  if (own.checkouts.empty()) s.holds_by_buyer.erase(reservation.buyer);
}

void apply_event(state& s, const created& e) {
  s.id = e.id;
  s.seller = e.seller;
  s.creation_request = e.creation_request;
  s.details = e.details;
  s.quantity = e.quantity;
  s.phase = phase::draft;
  s.created_at = s.updated_at = e.at;
}
void apply_event(state& s, const edited& e) {
  e.changes.apply_to(s.details);
  s.updated_at = e.at;
}
void apply_event(state& s, const published& e) {
  s.phase = phase::published;
  s.published_at = s.updated_at = e.at;
}
void set_phase(state& s, phase to, instant at) {
  s.phase = to;
  s.is_paused_for_vacation = false;
  s.updated_at = at;
}
void apply_event(state& s, const paused& e) {
  set_phase(s, phase::paused, e.at);
  s.is_paused_for_vacation = e.for_vacation;
}
void apply_event(state& s, const resumed& e) { set_phase(s, phase::published, e.at); }
void apply_event(state& s, const closed& e) { set_phase(s, phase::closed, e.at); }
void apply_event(state& s, const removed& e) { set_phase(s, phase::removed, e.at); }
void hide(state& s, phase to, moderation::content_status status, instant at) {
  if (s.phase == phase::closed || (s.phase == phase::paused && !s.is_paused_for_vacation))
    s.review.phase_if_approved = s.phase;
  s.review.standing.status = status;
  s.review.held_edit = {};
  set_phase(s, to, at);
}
void apply_event(state& s, const submitted& e) {
  s.review.standing.revision = e.revision;
  hide(s, phase::pending_review, moderation::content_status::pending, e.at);
}
void apply_event(state& s, const changes_requested& e) {
  hide(s, phase::changes_requested, moderation::content_status::changes_requested, e.at);
}
void apply_event(state& s, const rejected& e) {
  hide(s, phase::rejected, moderation::content_status::rejected, e.at);
}
void apply_event(state& s, const approved& e) {
  s.review.standing.status = moderation::content_status::approved;
  s.review.phase_if_approved = phase::published;
  if (!s.published_at) s.published_at = e.at;
  set_phase(s, phase::paused, e.at);
}
void apply_event(state& s, const edit_held& e) {
  s.review.held_edit = e.changes;
  s.review.edit_revision = e.revision;
}
void apply_event(state& s, const held_edit_ended&) { s.review.held_edit = {}; }
void apply_event(state& s, const stock_adjusted& e) {
  s.quantity += e.delta;
  s.updated_at = e.at;
}
void apply_event(state& s, const sale_undone& e) { s.sold -= e.quantity; }
void apply_event(state& s, const stock_ran_out&) { s.phase = phase::sold_out; }
void apply_event(state& s, const restocked&) { s.phase = phase::published; }
void apply_event(state& s, const offer_added& e) {
  std::erase_if(s.offers, [&](const known_offer& one) { return one.id == e.replaced; });
  s.offers.push_back(e.offer);
}
void apply_event(state& s, const watching_noted& e) { s.watching = e.watching; }
void apply_event(state& s, const vacation_noted& e) {
  s.vacation_notice = e.notice;
  s.is_seller_away = e.is_away;
  s.is_seller_restricted = e.is_seller_restricted;
}
void apply_event(state& s, const stock_reserved& e) {
  const stock_reservation reservation{.round = e.round, .quantity = e.quantity, .buyer = e.buyer};
  if (!s.holds.emplace(e.holder, reservation).second) return;
  s.held += e.quantity;
  add_buyer_reservation(s, e.holder, reservation);
}
void apply_event(state& s, const reservation_released& e) {
  const auto found = s.holds.find(e.holder);
  if (found == s.holds.end()) return;
  remove_buyer_reservation(s, e.holder, found->second);
  s.held -= found->second.quantity;
  if (!has_bug(bug::reservation_released_twice)) s.holds.erase(found);
}
void apply_event(state& s, const reservation_converted& e) {
  const auto found = s.holds.find(e.holder);
  if (found == s.holds.end()) return;
  remove_buyer_reservation(s, e.holder, found->second);
  s.held -= found->second.quantity;
  s.sold += found->second.quantity;
  s.holds.erase(found);
}

}  // namespace

void apply(state& s, const event& e) {
  const auto before = sale_terms_of(s);
  std::visit([&](const auto& one) { apply_event(s, one); }, e);
  if (ends_offers(e)) s.offers.clear();
  ++s.version;
  note_occasions(s, before);
  const bool is_by_buyer = std::holds_alternative<stock_reserved>(e) ||
                           std::holds_alternative<reservation_released>(e) ||
                           std::holds_alternative<reservation_converted>(e);
  if (!is_by_buyer && !is_internal(e)) s.version_for_clients = s.version;
}

void rebuild_lookups(state& s) {
  for (const auto& [holder, reservation] : s.holds) add_buyer_reservation(s, holder, reservation);
}

// -- ask, show ------------------------------------------------------------------------------------

std::string view_json(const state& s, const entity_id& viewer) {
  const bool is_seller = s.seller == viewer;
  return to_json(view{
      .id = s.id,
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
      .allowed_actions =
          is_seller ? table.allowed_actions(s.phase, role::seller) : std::vector<std::string>{},
      .case_id = is_seller ? hiding_case(s) : std::nullopt,
  });
}

std::string push_body_json(const state& s) {
  return to_json(live_view{.id = s.id,
                           .price = s.details.price.value,
                           .quantity = s.quantity,
                           .available = s.available(),
                           .status = s.phase,
                           .version = s.version_for_clients});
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

result<answer> answer_query(const state& s, const read&, const context& ctx) {
  if (!may_see(s, ctx.caller)) return entity_not_found();
  return answer{.bytes = view_json(s, ctx.caller), .version = s.version};
}
result<answer> answer_query(const state& s, const read_live_view&, const context& ctx) {
  if (!may_see(s, ctx.caller)) return entity_not_found();
  return answer{.bytes = push_body_json(s), .version = s.version};
}
result<answer> answer_query(const state& s, const moderation::read_reported&, const context&) {
  if (!may_see(s, {})) return entity_not_found();
  return moderation::answer_reporter(content_of(s), s.review.standing);
}
result<answer> answer_query(const state& s, const read_quote&, const context& ctx) {
  if (!may_see(s, {})) return entity_not_found();
  const quote q{.listing_id = s.id,
                .seller_id = s.seller,
                .title = s.details.title.value,
                .unit_price = s.details.price.value,
                .available = s.available() + quantity_reserved_by_buyer(s, ctx.caller),
                .sale_status = sale_status_of(s.phase),
                .version = s.version,
                .shipping_options = shipping_options_of(s.details),
                .allows_offers = s.details.allow_offers.value_or(true)};
  return answer{.bytes = packed(q), .version = s.version};
}

}  // namespace

result<answer> ask(const state& s, const query& q, const context& ctx) {
  return std::visit([&](const auto& one) { return answer_query(s, one, ctx); }, q);
}

// -- index ----------------------------------------------------------------------------------------

std::string seller_index_group(const user_id& seller) { return "seller/" + to_text(seller); }

std::string publication_time_index(std::string_view group) {
  return std::string{group} + "/published";
}
std::string creation_time_index(std::string_view group) { return std::string{group} + "/created"; }
std::string price_index(std::string_view group, const currency& of) {
  return std::string{group} + "/price/" + of.text();
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  if (s.phase == phase::absent || s.phase == phase::removed) return;
  const auto& price = s.details.price.value;
  const auto value = packed(filter_fields{.category = s.details.category.value,
                                          .condition = s.details.condition,
                                          .price = price,
                                          .status = s.phase});
  const auto add = [&](std::string index, const std::string& key) {
    rows.push_back({.index = std::move(index), .key = key, .value = value});
  };
  const auto own = seller_index_group(s.seller);
  add(publication_time_index(own),
      row_key::newest_first(s.published_at.value_or(s.created_at), s.id));
  add(creation_time_index(own), row_key::newest_first(s.created_at, s.id));
  add(price_index(own, price.currency), row_key::lowest_amount_first(price.amount, s.id));
  if (s.phase == phase::published)
    rows.push_back({.index = std::string{search::documents_index},
                    .key = row_key::of_id(s.id),
                    .value = packed(search::make_document(s))});
}

// -- public events --------------------------------------------------------------------------------

constexpr auto listing_events = make_event_types<event_data>(
    {
        {"listing.created", "A seller created a draft."},
        {"listing.published",
         "A listing went on sale: at first, after a pause, or with new stock."},
        {"listing.submitted", "A listing waits for a moderator."},
        {"listing.approved",
         "A moderator approved a listing. It is paused until `listing.published` follows."},
        {"listing.changes_requested", "A moderator hid a listing until its seller changes it."},
        {"listing.rejected", "A rule or a moderator hid a listing."},
        {"listing.updated", "The seller edited a listing."},
        {"listing.price_changed", "An edit set a new price. It follows `listing.updated`."},
        {"listing.paused", "The seller paused a listing."},
        {"listing.sold_out", "A listing has no stock left."},
        {"listing.closed", "The seller ended the sale."},
        {"listing.removed", "The seller removed a listing."},
    },
    R"({"title": "City bicycle", "category": "bikes.city", "status": "published"})");
constexpr auto stock_events = make_event_types<stock_event_data>({
    {"stock.adjusted", "The seller added or removed stock."},
    {"reservation.held", "Stock was reserved for a buyer."},
    {"reservation.released", "Reserved stock is available again."},
    {"reservation.converted", "Reserved stock was sold."},
});

void add_feed_events(const state& s, const event& e, feed_writer& feed) {
  const auto add = [&](event_name<event_data> type) {
    feed.add(type,
             {.seller_id = s.seller,
              .title = s.details.title.value,
              .category = s.details.category.value,
              .price = s.details.price.value,
              .status = s.phase},
             {s.seller});
  };
  const auto add_stock = [&](event_name<stock_event_data> type) {
    feed.add(type, {.available = s.available(), .reserved = s.held, .sold = s.sold}, {s.seller});
  };
  using std::holds_alternative;
  if (holds_alternative<created>(e)) add(listing_events["listing.created"]);
  if (holds_alternative<published>(e) || holds_alternative<resumed>(e) ||
      holds_alternative<restocked>(e))
    add(listing_events["listing.published"]);
  if (const auto* edit = std::get_if<edited>(&e)) {
    add(listing_events["listing.updated"]);
    if (edit->changes.values.price == s.details.price) add(listing_events["listing.price_changed"]);
  }
  if (holds_alternative<submitted>(e)) add(listing_events["listing.submitted"]);
  if (holds_alternative<approved>(e)) add(listing_events["listing.approved"]);
  if (holds_alternative<changes_requested>(e)) add(listing_events["listing.changes_requested"]);
  if (holds_alternative<rejected>(e)) add(listing_events["listing.rejected"]);
  if (holds_alternative<paused>(e)) add(listing_events["listing.paused"]);
  if (holds_alternative<stock_ran_out>(e)) add(listing_events["listing.sold_out"]);
  if (holds_alternative<closed>(e)) add(listing_events["listing.closed"]);
  if (holds_alternative<removed>(e)) add(listing_events["listing.removed"]);
  if (holds_alternative<stock_adjusted>(e)) add_stock(stock_events["stock.adjusted"]);
  if (holds_alternative<stock_reserved>(e)) add_stock(stock_events["reservation.held"]);
  if (holds_alternative<reservation_released>(e)) add_stock(stock_events["reservation.released"]);
  if (holds_alternative<reservation_converted>(e)) add_stock(stock_events["reservation.converted"]);
}

// -- kind -----------------------------------------------------------------------------------------

std::vector<user_id> data_owners(const state& s) { return {s.seller}; }
bool has_open_money(const state& s) { return s.held > 0; }

const entity_kind& kind() {
  static const entity_kind made{.prefix = listing_id::kind,
                                .name = "listing",
                                .make_entity = make_entity<state, command, event, query>,
                                .transitions = table.describe(),
                                .event_types = describe_events(listing_events, stock_events),
                                .personal_data = personal_data_use::exported_view};
  return made;
}

}  // namespace resalehub::listing
