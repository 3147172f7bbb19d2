#include "actors/trade/offer/offer.hpp"

#include "actors/entity/channels.hpp"
#include "actors/entity/outage_rules.hpp"
#include "actors/entity/push_types.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/market/delivery_table.hpp"
#include "actors/trade/offer/offer_items.hpp"
#include "actors/trade/room_commands.hpp"
#include "actors/trade/sale_terms.hpp"
#include "base/encoding/json.hpp"
#include "base/variant.hpp"

namespace resalehub::offer {

std::string person_offers_index(const user_id& person) { return "offers/" + to_text(person); }
std::string open_offers_index(const user_id& person) { return "open_offers/" + to_text(person); }

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<make>, role::buyer, phase::pending_seller},
    {phase::absent, action<award>, role::saga, phase::accepted},
    {phase::pending_seller, action<accept>, role::seller, phase::accepting},
    {phase::pending_seller, action<counter>, role::seller, phase::pending_buyer},
    {phase::pending_seller, action<reject>, role::seller, phase::rejected},
    {phase::pending_seller, action<withdraw>, role::buyer, phase::withdrawn},
    {phase::pending_seller, action<expire>, role::system, phase::expired},
    {phase::pending_seller, action<supersede>, role::saga, phase::superseded},
    {phase::pending_seller, action<end_trade>, role::saga, phase::withdrawn},
    {phase::pending_buyer, action<accept>, role::buyer, phase::accepting},
    {phase::pending_buyer, action<counter>, role::buyer, phase::pending_seller},
    {phase::pending_buyer, action<reject>, role::buyer, phase::rejected},
    {phase::pending_buyer, action<withdraw>, role::buyer, phase::withdrawn},
    {phase::pending_buyer, action<withdraw>, role::seller, phase::withdrawn},
    {phase::pending_buyer, action<expire>, role::system, phase::expired},
    {phase::pending_buyer, action<supersede>, role::saga, phase::superseded},
    {phase::pending_buyer, action<end_trade>, role::saga, phase::withdrawn},
    {phase::accepting, action<accepted>, role::system, phase::accepted},
    {phase::accepting, action<returned_to_seller>, role::system, phase::pending_seller},
    {phase::accepting, action<returned_to_buyer>, role::system, phase::pending_buyer},
    {phase::accepting, action<expire>, role::system, phase::expired},
    {phase::accepting, action<supersede>, role::saga, phase::superseded},
    {phase::accepting, action<end_trade>, role::saga, phase::withdrawn},
    {phase::accepting, action<void_agreement>, role::saga, phase::superseded},
    {phase::accepted, action<withdraw>, role::buyer, phase::withdrawn},
    {phase::accepted, action<expire>, role::system, phase::expired},
    {phase::accepted, action<end_trade>, role::saga, phase::withdrawn},
    {phase::accepted, action<void_agreement>, role::saga, phase::superseded},
    {phase::accepted, action<remind_buyer>, role::system, phase::accepted},
    {phase::accepted, action<ended>, role::saga, phase::withdrawn},  // after `end_postponed`
    {phase::accepted, action<ended>, role::system, phase::superseded},
    {phase::accepted, action<hold>, role::saga, phase::checking_out},
    {phase::checking_out, action<hold>, role::saga, phase::checking_out},
    {phase::checking_out, action<release>, role::saga, phase::accepted},
    {phase::checking_out, action<convert>, role::saga, phase::ordered},
});

using decision_result = result<decision<event>>;

constexpr const char* expiry_timer = "expiry";
constexpr const char* reminder_timer = "reminder";

role role_of(const state& s, const entity_id& caller) {
  if (s.phase == phase::absent) return role::anyone;
  if (caller == s.subject.buyer) return role::buyer;
  if (caller == s.subject.listing.seller_id) return role::seller;
  if (caller == s.subject.id) return role::system;
  if (sent_by::entity<checkout_id, departure::departure_id>.includes(caller)) return role::saga;
  for (std::uint32_t position = 0; position <= s.subject.others.size(); ++position)
    if (caller == listing_at(s.subject, position)) return role::saga;
  return role::anyone;
}

bool is_party(role who) { return who == role::buyer || who == role::seller; }

/// Returns the side that can accept the latest proposal.
role responder(const state& s) {
  return s.proposals.back().by == role::buyer ? role::seller : role::buyer;
}

/// Returns the phase, in which a passed deadline counts even if its timer is late.
phase phase_at(const state& s, instant now) {
  const bool is_due = now >= s.expires_at && table.next(s.phase, expire{}, role::system).ok();
  return is_due ? phase::expired : s.phase;
}

set_timer expire_at(instant at) { return set_timer_at<command>(expiry_timer, at, expire{at}); }

deferred_reply reply_to_accept(const state& s, decltype(deferred_reply::content) content) {
  return {.request = s.waiting,
          .by = responder(s) == role::buyer ? s.subject.buyer : s.subject.listing.seller_id,
          .content = std::move(content)};
}

/// Enters a final phase, and releases or converts the reserved stock. A listing that has not
/// answered yet gets its stock back when its answer arrives.
decision<event> end_offer(const state& s, phase to, role by,
                          since_format<9, bool> is_excused = {}) {
  decision<event> d{.events = {ended{.phase = to, .by = by}},
                    .effects = {cancel_timer{expiry_timer}}};
  if (to == phase::ordered) convert_items(s, d.effects);
  else release_items(s, d.effects, is_excused);
  if (s.phase == phase::accepting)
    d.deferred_replies.push_back(
        reply_to_accept(s, invalid_transition_problem(action<accept>, name_of(to), {})));
  return d;
}

// -- decide: buyer and seller ---------------------------------------------------------------------

std::optional<problem> check_amount(const money& amount, const subject& about) {
  const auto list_price = list_price_of(about);
  if (amount.currency != list_price.currency)
    return problem{code::currency_mismatch, "an offer has the currency of its listing"};
  if (amount.amount >= 1 && amount.amount <= list_price.amount) return std::nullopt;
  return invalid_field("/amount", code::out_of_range,
                       about.others.empty()
                           ? "must be more than zero and at most the price of the listing"
                           : "must be more than zero and at most the sum of the prices");
}

/// Returns the first problem that `check` finds with a listing, and adds the listing's id.
std::optional<problem> check_each_listing(const subject& about, const auto& check) {
  for (const auto& one : items_of(about))
    if (auto refused = check(one.listing))
      return std::move(*refused).with("listing_id", to_text(one.listing.listing_id));
  return std::nullopt;
}

std::optional<problem> check_all_can_be_sold(const subject& about, const context& ctx) {
  return check_each_listing(about,
                            [&](const listing::quote& one) { return check_can_be_sold(ctx, one); });
}

std::optional<problem> check_bundle(const subject& about) {
  if (about.others.size() >= bundle_size_max || about.quantity != 1)
    return problem{code::limit_exceeded, "a bundle has one piece each of a few listings"}.with(
        "max", std::int64_t{bundle_size_max});
  std::set<listing_id> seen;
  return check_each_listing(about, [&](const listing::quote& one) -> std::optional<problem> {
    if (!seen.insert(one.listing_id).second)
      return invalid_field("/listing_ids", code::validation_failed, "has a listing twice");
    if (one.seller_id != about.listing.seller_id)
      return invalid_field("/listing_ids", code::validation_failed,
                           "must be listings of one seller");
    if (one.unit_price.currency != about.listing.unit_price.currency)
      return problem{code::currency_mismatch, "a bundle has one currency"};
    return std::nullopt;
  });
}

/// Refuses a bundle that cannot be delivered: it would reserve stock that nobody can buy.
std::optional<problem> check_bundle_delivery(const subject& about, const context& ctx) {
  const auto quote =
      pricing::quote_purchase(ctx.settings.get(), purchase_of(items_of(about), 1), "");
  if (quote.delivery != pricing::quoted_delivery::unavailable) return std::nullopt;
  return problem{code::delivery_unavailable, "no way of delivery takes these items together"};
}

result<pricing::purchase_quote> quote_proposal(state s, const read_total& q, const context& ctx) {
  const bool is_seller = role_of(s, ctx.caller) == role::seller;
  const auto wrong_size = [](const char* why) {
    return invalid_field("/parcel_size", code::validation_failed, why);
  };
  auto& latest = s.proposals.back();
  if (q.amount) latest.amount.amount = *q.amount;
  if (q.parcel_size) {
    if (!is_seller) return wrong_size("can be proposed only by the seller");
    const auto* size =
        ctx.settings ? market::find_size(ctx.settings->delivery(), *q.parcel_size) : nullptr;
    if (size == nullptr || size->retired) return wrong_size("must be a parcel size of this market");
    latest.parcel_size.emplace(*q.parcel_size);
  }
  const auto purchase = purchase_of(items_at_latest_proposal(s), s.subject.quantity);
  auto quote = pricing::quote_purchase(ctx.settings.get(), purchase, q.country);
  if (q.parcel_size && !quote.sellers.front().ways.parcel)
    return wrong_size("needs a price, and listings that all have a parcel size");
  if (const auto after = latest_proposal_after_fees(s); after && is_seller)
    quote.seller_gets = after->seller_gets;
  return quote;
}

subject make_subject(const make& c, const context& ctx) {
  const auto* settings = ctx.settings.get();
  subject about{.id = offer_id{ctx.self},
                .buyer = user_id{ctx.caller},
                .listing = c.listing,
                .quantity = c.body.quantity.value_or(1).value,
                .durations = c.durations,
                .fees = fees_in_force(settings, c.listing)};
  for (const auto& other : c.others)
    about.others.push_back({.listing = other, .fees = fees_in_force(settings, other)});
  return about;
}

decision_result handle(const state& s, const make& c, const context& ctx) {
  if (role_of(s, ctx.caller) == role::buyer) return decision<event>{};  // a retry
  if (!table.next(s.phase, c, role::buyer)) return entity_not_found();
  const auto about = make_subject(c, ctx);
  TRY_VOID(check_each_listing(about, [&](const listing::quote& one) {
    return check_may_trade(ctx.settings.get(), one,
                           {.kind = deal_kind::offer, .buyer = ctx.caller});
  }));
  if (!about.others.empty()) {
    TRY_VOID(check_bundle(about));
    TRY_VOID(check_bundle_delivery(about, ctx));
  }
  TRY_VOID(check_amount(c.body.amount.value, about));
  TRY_VOID(check_each_listing(about, [&](const listing::quote& one) -> std::optional<problem> {
    if (one.available < about.quantity) return not_enough_stock(one.available);
    return std::nullopt;
  }));
  decision<event> d{
      .events = {made{
          .subject = about,
          .proposal = {.by = role::buyer, .amount = c.body.amount.value, .at = ctx.now}}},
      .reply = {.created = true},
      .effects = {expire_at(ctx.now + c.durations.response_ms)}};
  for (const auto& one : items_of(about))
    d.effects.emplace_back(send_to(one.listing.listing_id,
                                   listing::add_offer{.buyer = about.buyer, .made_at = ctx.now}));
  return d;
}

decision_result handle(const state& s, const counter& c, const context& ctx) {
  const auto& last = s.proposals.back();
  proposal next{.by = role_of(s, ctx.caller),
                .amount = c.body.amount.value,
                .at = ctx.now,
                .parcel_size = last.parcel_size};
  if (c.body.parcel_size) next.parcel_size.emplace(c.body.parcel_size->value);
  const bool is_pending = s.phase == phase::pending_buyer || s.phase == phase::pending_seller;
  if (is_pending && last.by == next.by && last.amount == next.amount &&
      last.parcel_size == next.parcel_size)
    return decision<event>{};
  TRY_VOID(table.next(phase_at(s, ctx.now), c, next.by));
  TRY_VOID(check_all_can_be_sold(s.subject, ctx));
  if (s.proposals.size() >= rounds_max)
    return problem{code::limit_exceeded, "this is the last round: accept or reject"}.with(
        "max", std::int64_t{rounds_max});
  TRY_VOID(check_amount(next.amount, s.subject));
  if (c.body.parcel_size)
    TRY_VOID(quote_proposal(s, {.country = {}, .parcel_size = next.parcel_size}, ctx));
  return decision<event>{.events = {countered{next}},
                         .effects = {expire_at(ctx.now + s.subject.durations.response_ms)}};
}

decision_result handle(const state& s, const accept& c, const context& ctx) {
  const auto who = role_of(s, ctx.caller);
  const reply later{.content = reply_deferred{}};
  if (who == responder(s) && s.phase == phase::accepted) return decision<event>{};
  if (who == responder(s) && s.phase == phase::accepting) {
    if (ctx.request == s.waiting) return decision<event>{.reply = later};
    return problem{code::idempotency_in_progress, "this offer is being accepted"};
  }
  TRY_VOID(table.next(phase_at(s, ctx.now), c, who));
  TRY_VOID(check_all_can_be_sold(s.subject, ctx));
  decision<event> d{.events = {accepting_started{ctx.request}}, .reply = later};
  hold_items(s, d.effects);
  return d;
}

template <class Command>
decision_result end_by_party(const state& s, const Command& c, phase target, const context& ctx) {
  if (s.phase == target) return decision<event>{};
  const auto who = role_of(s, ctx.caller);
  TRY_VOID(table.next(phase_at(s, ctx.now), c, who));
  return end_offer(s, target, who);
}
decision_result handle(const state& s, const reject& c, const context& ctx) {
  return end_by_party(s, c, phase::rejected, ctx);
}
decision_result handle(const state& s, const withdraw& c, const context& ctx) {
  return end_by_party(s, c, phase::withdrawn, ctx);
}

// -- decide: hindrances ---------------------------------------------------------------------------

/// A payment may be under way while a checkout holds the offer, so the end then waits for it.
template <class Command>
decision_result end_by_hindrance(const state& s, const Command& c, role by) {
  const bool is_held = s.phase == phase::checking_out;
  const auto to = table.next(is_held ? phase::accepted : s.phase, c, role::saga);
  if (!to || s.postponed_end) return decision<event>{};
  if (is_held) return decision<event>{.events = {end_postponed{{.phase = *to, .by = by}}}};
  return end_offer(s, *to, by, true);
}

decision_result handle(const state& s, const end_trade& c, const context& ctx) {
  const auto who = role_of(s, departure::person_of(ctx.caller));
  if (!is_party(who)) return entity_not_found();
  return end_by_hindrance(s, c, who);
}

decision_result handle(const state& s, const void_agreement& c, const context& ctx) {
  // It has overtaken the `award`. This refusal makes the listing's outbox send it again.
  if (s.phase == phase::absent) return problem{code::overloaded, "the offer does not exist yet"};
  if (role_of(s, ctx.caller) != role::saga) return entity_not_found();
  return end_by_hindrance(s, c, role::staff);
}

// -- decide: the timer and the listing ------------------------------------------------------------

decision_result handle(const state& s, const expire& c, const context&) {
  const auto to = table.next(s.phase, c, role::system);
  return to && c.at == s.expires_at ? end_offer(s, *to, role::system) : decision<event>{};
}

decision_result handle(const state& s, const award& c, const context& ctx) {
  if (ctx.caller != c.subject.listing.listing_id) return entity_not_found();
  if (!table.next(s.phase, c, role::saga)) return decision<event>{};
  decision<event> d{.events = {awarded{.subject = c.subject, .at = ctx.now}},
                    .effects = {expire_at(ctx.now + c.subject.durations.reservation_ms)}};
  if (c.remind_at)
    d.effects.emplace_back(set_timer_at<command>(reminder_timer, *c.remind_at, remind_buyer{}));
  return d;
}

decision_result handle(const state& s, const remind_buyer& c, const context& ctx) {
  if (!table.next(phase_at(s, ctx.now), c, role::system)) return decision<event>{};
  return decision<event>{.events = {buyer_reminded{}}};
}

decision_result handle(const state& s, const supersede& c, const context&) {
  const auto to = table.next(s.phase, c, role::saga);
  return to ? end_offer(s, *to, role::system) : decision<event>{};
}

/// Makes the offer pending again, without stock.
decision<event> refuse_acceptance(const state& s, problem why) {
  decision<event> d{.events = {responder(s) == role::buyer ? event{returned_to_buyer{}}
                                                           : event{returned_to_seller{}}},
                    .deferred_replies = {reply_to_accept(s, std::move(why))}};
  release_items(s, d.effects);
  return d;
}

/// Handles a listing's answer to `hold`. A hold may succeed after another listing or its own first
/// attempt was refused, or after the offer has ended; such a reservation is released.
decision_result handle(const state& s, const receive_answer& c, const context& ctx) {
  const auto tag = read_hold_tag(s, c.tag);
  if (s.phase != phase::accepting || tag.round != s.attempt) {
    const bool is_needed = tag.round == s.attempt && (s.phase == phase::accepted || s.checkout);
    if (c.refused || is_needed) return decision<event>{};
    return decision<event>{.effects = {release_item(s, tag)}};
  }
  if (s.held_items.contains(tag.position)) return decision<event>{};
  if (c.refused)
    return refuse_acceptance(
        s, problem{*c.refused}.with("listing_id", to_text(listing_at(s.subject, tag.position))));
  if (s.held_items.size() < s.subject.others.size())
    return decision<event>{.events = {item_held{tag.position}}};
  const auto expires_at = ctx.now + s.subject.durations.reservation_ms;
  return decision<event>{.events = {accepted{expires_at}},
                         .effects = {expire_at(expires_at)},
                         .deferred_replies = {reply_to_accept(s, reply_view{})}};
}

// -- decide: checkouts ----------------------------------------------------------------------------

std::optional<problem> check_purchasable(const state& s, instant now) {
  if (s.phase != phase::expired && !table.next(s.phase, hold{}, role::saga))
    return invalid_transition_problem("buy", name_of(s.phase),
                                      table.allowed_actions(s.phase, role::buyer));
  if (s.postponed_end)
    return invalid_transition_problem("buy", name_of(s.postponed_end->phase), {});
  if (s.phase == phase::expired || now >= s.expires_at)
    return problem{code::reservation_expired, "the offer has expired"};
  return std::nullopt;
}

bool is_held_by_caller(const state& s, std::uint32_t round, const context& ctx) {
  return s.checkout == checkout_id{ctx.caller} && s.checkout_round == round;
}

decision_result handle(const state& s, const hold& c, const context& ctx) {
  const checkout_id checkout{ctx.caller};
  if (c.buyer != s.subject.buyer) return entity_not_found();
  TRY_VOID(check_purchasable(s, ctx.now));
  if (s.checkout == checkout && s.checkout_round >= c.round) return decision<event>{};
  if (s.checkout && s.checkout != checkout)
    return not_enough_stock(0).with("your_checkout_id", to_text(*s.checkout));
  return decision<event>{.events = {checkout_attached{.checkout = checkout, .round = c.round}}};
}

decision_result handle(const state& s, const release& c, const context& ctx) {
  if (!table.next(s.phase, c, role::saga) || !is_held_by_caller(s, c.round, ctx))
    return decision<event>{};
  if (const auto& end = s.postponed_end) {
    auto d = end_offer(s, end->phase, end->by, true);
    d.events.insert(d.events.begin(), checkout_detached{});
    return d;
  }
  // The timer may have fired without effect while the checkout held the offer.
  return decision<event>{.events = {checkout_detached{}}, .effects = {expire_at(s.expires_at)}};
}

decision_result handle(const state& s, const convert& c, const context& ctx) {
  TRY(to, table.next(s.phase, c, role::saga));
  if (!is_held_by_caller(s, c.round, ctx)) return entity_not_found();
  return end_offer(s, to, role::buyer);
}

bool may_send(const command& c, role who) {
  if (is_one_of<make, award, void_agreement>(c)) return true;
  if (is_one_of<counter, accept, reject, withdraw>(c)) return is_party(who);
  return who == (is_one_of<expire, remind_buyer, receive_answer>(c) ? role::system : role::saga);
}

}  // namespace

RESALEHUB_SENDERS(sent<make, counter, accept, reject, withdraw>{sent_by::person},
                  sent<hold, release, convert>{sent_by::entity<checkout_id>},
                  sent<supersede, award, void_agreement>{sent_by::entity<listing_id>},
                  sent<end_trade>{sent_by::entity<departure::departure_id>},
                  sent<expire, remind_buyer, receive_answer>{sent_by::self})

static result<decision<event>> decide_command(const state& s, const command& c,
                                              const context& ctx) {
  if (!may_send(c, role_of(s, ctx.caller))) return entity_not_found();
  auto d = visit_one([&](const auto& one) { return handle(s, one, ctx); }, c);
  if (d && !user_id::has_same_kind(ctx.caller)) d->reply = empty_reply();
  if (!d || d->events.empty() ||
      is_one_of<item_held, end_postponed, buyer_reminded>(d->events.front()))
    return d;
  const auto* first = std::get_if<made>(&d->events.front());
  const auto* won = std::get_if<award>(&c);
  const auto& known = won != nullptr ? won->subject : s.subject;
  const auto& about = first ? first->subject : known;
  for (const auto& party : {about.buyer, about.listing.seller_id})
    d->effects.push_back(push_types::offer_updated.of_new_state(user_channel(party)));
  if (is_one_of<made, countered, accepted, awarded>(d->events.front()))
    room::announce_offer(ctx, about.listing.listing_id, about.buyer, about.listing.seller_id,
                         d->effects);
  return d;
}

std::optional<instant> open_since(const state& s) {
  const bool is_open = s.phase == phase::checking_out || s.phase == phase::accepting ||
                       table.next_phase(s.phase, action<expire>, role::system);
  return is_open ? std::optional{s.proposals.front().at} : std::nullopt;
}

effect deadline_timer(const state& s) { return expire_at(s.expires_at); }

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  return outage_rules<state, event, apply>::decide(
      s, ctx, [&](const state& extended, const context& later) {
        return decide_command(extended, c, later);
      });
}

// -- apply ----------------------------------------------------------------------------------------

namespace {

void apply_event(state& s, const countered& e) {
  s.proposals.push_back(e.proposal);
  s.expires_at = e.proposal.at + s.subject.durations.response_ms;
  s.phase = e.proposal.by == role::buyer ? phase::pending_seller : phase::pending_buyer;
}
void apply_event(state& s, const made& e) {
  s.subject = e.subject;
  apply_event(s, countered{e.proposal});
}
void apply_event(state& s, const accepting_started& e) {
  s.phase = phase::accepting;
  s.waiting = e.waiting;
  ++s.attempt;
}
void apply_event(state& s, const item_held& e) { s.held_items.insert(e.position); }
void end_accepting(state& s, phase next) {
  s.phase = next;
  s.held_items.clear();
}
void apply_event(state& s, const accepted& e) {
  end_accepting(s, phase::accepted);
  s.expires_at = e.expires_at;
}
void apply_event(state& s, const awarded& e) {
  s.subject = e.subject;
  s.proposals = {{.by = role::buyer, .amount = e.subject.listing.unit_price, .at = e.at}};
  s.attempt = awarded_round;
  apply_event(s, accepted{e.at + e.subject.durations.reservation_ms});
}
void apply_event(state& s, const returned_to_seller&) { end_accepting(s, phase::pending_seller); }
void apply_event(state& s, const returned_to_buyer&) { end_accepting(s, phase::pending_buyer); }
void apply_event(state& s, const checkout_attached& e) {
  s.phase = phase::checking_out;
  s.checkout = e.checkout;
  s.checkout_round = e.round;
}
void apply_event(state& s, const checkout_detached&) {
  s.phase = phase::accepted;
  s.checkout.reset();
}
void apply_event(state& s, const outages_counted& e) {
  s.outages_until = e.until;
  s.expires_at = s.expires_at + e.lost;
}
void apply_event(state& s, const end_postponed& e) { s.postponed_end = e.end; }
void apply_event(state&, const buyer_reminded&) {}
void apply_event(state& s, const ended& e) { end_accepting(s, e.phase); }

summary summary_of(const state& s) {
  return {.listing_id = s.subject.listing.listing_id,
          .buyer_id = s.subject.buyer,
          .seller_id = s.subject.listing.seller_id,
          .title = s.subject.listing.title,
          .amount = s.proposals.back().amount,
          .quantity = s.subject.quantity,
          .expires_at = s.expires_at};
}

std::vector<bundle_item> bundle_of(const state& s) {
  std::vector<bundle_item> bundle;
  if (s.subject.others.empty()) return bundle;
  const auto agreed = items_at_latest_proposal(s);
  for (const auto& [quote, fees] : items_of(s.subject))
    bundle.push_back({.listing_id = quote.listing_id,
                      .title = quote.title,
                      .list_price = quote.unit_price,
                      .amount = agreed[bundle.size()].listing.unit_price});
  return bundle;
}

}  // namespace

RESALEHUB_APPLY_BY_EVENT()

// -- ask, show, index, feed -----------------------------------------------------------------------

view view_of(const state& s, const entity_id& viewer) {
  const auto who = role_of(s, viewer);
  auto actions = table.allowed_actions(s.phase, who);
  if (s.proposals.size() >= rounds_max) std::erase(actions, action<counter>);
  const auto with_fees = latest_proposal_after_fees(s);
  return {.id = s.subject.id,
          .summary = summary_of(s),
          .buyer = {.id = s.subject.buyer},
          .seller = {.id = s.subject.listing.seller_id},
          .list_price = list_price_of(s.subject),
          .status = s.phase,
          .round = s.proposals.size(),
          .proposals = s.proposals,
          .checkout_id = who == role::buyer ? s.checkout : std::nullopt,
          .version = s.version,
          .allowed_actions = std::move(actions),
          .buyer_price = with_fees ? with_fees->buyer_price : s.proposals.back().amount,
          .seller_gets = with_fees && who == role::seller ? std::optional{with_fees->seller_gets}
                                                          : std::nullopt,
          .bundle = bundle_of(s)};
}

std::string push_body_json(const state& s) {
  return push_types::offer_updated.body({.offer_id = s.subject.id, .status = s.phase});
}

result<reply_value> ask(const state& s, const query& q, const context& ctx) {
  const auto who = role_of(s, ctx.caller);
  if (const auto* total = std::get_if<read_total>(&q); total != nullptr && is_party(who)) {
    TRY(quote, quote_proposal(s, *total, ctx));
    return reply_value{std::move(quote)};
  }
  return outage_rules<state, event, apply>::ask(
      s, ctx, [&](const state& extended) -> result<reply_value> {
        if (std::holds_alternative<read>(q) && is_party(who))
          return reply_value{view_of(extended, ctx.caller)};
        if (who != role::buyer) return entity_not_found();
        TRY_VOID(check_purchasable(extended, ctx.now));
        return reply_value{agreed_items{items_at_latest_proposal(s)}};
      });
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  if (s.phase == phase::absent) return;
  const auto key = row_key::newest_first(s.proposals.front().at, s.subject.id);
  for (const auto& party : {s.subject.buyer, s.subject.listing.seller_id}) {
    const auto side = role_of(s, party);
    rows.push_back(
        {.index = person_offers_index(party), .key = key, .value = std::string{name_of(side)}});
    if (is_open(s.phase))
      rows.push_back(
          {.index = open_offers_index(party),
           .key = key,
           .value = packed(open_entry{.side = side, .is_due = waits_for(s.phase, side)})});
  }
}

constexpr auto offer_events = make_event_types<event_data>(
    {
        {"offer.made", "A buyer proposed a price."},
        {"offer.countered", "One side proposed another price."},
        {"offer.accepted", "Both sides agreed on a price, and the items are reserved."},
        {"offer.rejected", "One side declined the proposal of the other."},
        {"offer.withdrawn", "One side took its offer back, or can no longer trade."},
        {"offer.expired", "An offer was not answered, or not paid, in time."},
        {"offer.voided", "Staff have stopped an agreed sale. It follows `offer.superseded`."},
        {"offer.payment_due", "The time in which the winner of an auction can pay ends soon."},
        {"offer.superseded", "The listing is sold or closed, or a newer offer replaced this one."},
    },
    R"({"title": "City bicycle, 28 inches", "by": "buyer"})");

void add_feed_events(const state& s, const event& e, feed_writer& feed) {
  const auto add = [&](event_name<event_data> type, role by) {
    event_data data{.summary = summary_of(s), .by = by};
    if (const auto with_fees = latest_proposal_after_fees(s)) {
      data.buyer_price = with_fees->buyer_price;
      data.seller_gets = with_fees->seller_gets;
    }
    if (!s.subject.others.empty()) data.bundle_size = std::ssize(s.subject.others) + 1;
    feed.add(type, data, {s.subject.buyer, s.subject.listing.seller_id});
  };
  if (std::holds_alternative<made>(e)) add(offer_events["offer.made"], role::buyer);
  if (std::holds_alternative<countered>(e))
    add(offer_events["offer.countered"], s.proposals.back().by);
  if (std::holds_alternative<accepted>(e)) add(offer_events["offer.accepted"], responder(s));
  if (std::holds_alternative<buyer_reminded>(e))
    add(offer_events["offer.payment_due"], role::system);
  const auto* end = std::get_if<ended>(&e);
  if (!end) return;
  if (s.phase == phase::rejected) add(offer_events["offer.rejected"], end->by);
  if (s.phase == phase::withdrawn) add(offer_events["offer.withdrawn"], end->by);
  if (s.phase == phase::expired) add(offer_events["offer.expired"], end->by);
  if (s.phase != phase::superseded) return;
  add(offer_events["offer.superseded"], end->by);
  if (end->by == role::staff) add(offer_events["offer.voided"], end->by);
}

std::vector<user_id> data_owners(const state& s) { return {s.subject.buyer}; }

RESALEHUB_ENTITY_KIND(
    "offer", .transitions = table.describe(), .event_types = describe_events(offer_events),
    .personal_data = personal_data_use::exported_view, .at_trial_end = trial_fate::removed,
    .indexes = {{"offers", row_slot::id_ends_key},
                {.name = "open_offers", .slot_of = row_slot::id_ends_key, .since_format = 9}},
    .reads_settings = true)

}  // namespace resalehub::offer
