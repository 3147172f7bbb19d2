#include "actors/trade/checkout/checkout.hpp"

#include <algorithm>

#include "actors/accounts/quota.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/retention_rule.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/trade/checkout/checkout_adoption.hpp"
#include "actors/trade/checkout/checkout_delivery.hpp"
#include "actors/trade/checkout/checkout_saga.hpp"
#include "actors/trade/coupons/coupon_uses.hpp"
#include "actors/trade/sale_terms.hpp"

namespace resalehub::checkout {

std::optional<problem> check_field_combination(const start_body& body) {
  if (body.cart_id.has_value() + body.listing_id.has_value() + body.offer_id.has_value() != 1)
    return invalid_field("", code::validation_failed, "one of cart_id, listing_id and offer_id");
  const auto* of_listing = body.quantity      ? "/quantity"
                           : body.buyer_price ? "/buyer_price"
                                              : "/seller_kind";
  if (!body.listing_id && (body.quantity || body.buyer_price || body.seller_kind))
    return invalid_field(of_listing, code::unknown_field, "is only allowed with listing_id");
  if (body.other_offer_ids && !body.offer_id)
    return invalid_field("/other_offer_ids", code::unknown_field, "is only allowed with offer_id");
  if (body.other_offer_ids && body.other_offer_ids->size() >= offers_max)
    return invalid_field("/other_offer_ids", code::out_of_range,
                         "must have fewer than " + std::to_string(offers_max));
  if (body.cart_id && body.coupon_codes)
    return invalid_field("/coupon_codes", code::unknown_field, "add coupons to the cart instead");
  if (body.coupon_codes && body.coupon_codes->size() > pricing::coupons_max)
    return invalid_field("/coupon_codes", code::out_of_range, "has too many codes");
  if (body.listing_id && !body.quantity)
    return invalid_field("/quantity", code::validation_failed, "is required with listing_id");
  return std::nullopt;
}

std::string buyer_checkouts_index(const user_id& buyer) { return "checkouts/" + to_text(buyer); }

std::pair<offer_id, std::uint32_t> offer_of_line(const purchase& contents, std::uint32_t line) {
  std::pair<offer_id, std::uint32_t> found{contents.offer.value(), 1};
  if (!contents.other_offers) return found;
  for (const auto& [first_line, offer] : *contents.other_offers)
    if (first_line <= line) found = {offer, first_line};
  return found;
}

// -- decide: the payment, at the start or later ---------------------------------------------------

namespace {

using decision_result = result<decision<event>>;
using checkout::handle;  // the overloads below would hide that of the other file

const reply reply_later{.content = reply_deferred{}};

std::optional<problem> check_method(const std::optional<std::string>& method, const money& total) {
  if (method) return psp::check_payment_method(*method);
  if (total.amount == 0) return std::nullopt;
  return invalid_field("/payment_method", code::validation_failed, "is required");
}

std::optional<problem> check_charge_minimum(const money& total, const context& ctx) {
  if (!ctx.settings || total.amount == 0) return std::nullopt;
  const auto least = ctx.settings->limits().minimum_above(total);
  if (!least) return std::nullopt;
  return problem{code::amount_too_small, "the payment provider does not take so small a total"}
      .with("min", *least);
}

std::optional<problem> check_payable(const purchase& contents, const context& ctx) {
  if (lacks_address(contents))
    return invalid_field("/address", code::validation_failed,
                         "set the address of the checkout first");
  return check_charge_minimum(contents.total, ctx);
}

// -- decide: start --------------------------------------------------------------------------------

std::optional<problem> check_wanted_line(const wanted_line& line, const context& ctx) {
  const auto& quote = line.listing;
  TRY_VOID(check_may_trade(ctx.settings.get(), quote,
                           {.kind = deal_kind::purchase, .buyer = ctx.caller}));
  if (line.quantity < 1 || line.quantity > line_quantity_max)
    return problem{code::out_of_range, "the quantity is out of range"};
  if (quote.sale_status == listing::sale_status::sold_out) return not_enough_stock(0);
  if (quote.available < line.quantity) return not_enough_stock(quote.available);
  return std::nullopt;
}

std::optional<problem> check_wanted_lines(const std::vector<wanted_line>& lines,
                                          const context& ctx) {
  if (lines.empty()) return invalid_field("/cart_id", code::validation_failed, "the cart is empty");
  if (lines.size() > sale_lines_max)
    return problem{code::limit_exceeded, "a checkout cannot have this many lines"};
  std::set<listing_id> seen;
  for (const auto& line : lines) {
    const auto& id = line.listing.listing_id;
    if (auto refused = check_wanted_line(line, ctx))
      return std::move(*refused).with("listing_id", to_text(id));
    if (!seen.insert(id).second)
      return problem{code::validation_failed, "two lines have the same listing"};
    if (line.listing.unit_price.currency != lines.front().listing.unit_price.currency)
      return problem{code::currency_mismatch, "a checkout has one currency"};
  }
  return std::nullopt;
}

std::optional<market::listing_fees> fees_to_keep(const start& c, const wanted_line& line,
                                                 const context& ctx) {
  if (c.offer) return line.offer_fees;
  // Until the settings are saved, their only rule is the commission, which `terms` has already.
  const auto* settings = ctx.settings.get();
  return settings && settings->revision() > 0 ? fees_in_force(settings, line.listing)
                                              : std::nullopt;
}

result<std::vector<sale_line>> sale_lines_of(const start& c, const context& ctx) {
  std::vector<sale_line> lines;
  for (const auto& wanted : c.lines) {
    const auto& quote = wanted.listing;
    const auto& seen_price = wanted.buyer_price;
    sale_line line{.number = static_cast<std::uint32_t>(lines.size() + 1),
                   .item = {.listing_id = quote.listing_id,
                            .seller_id = quote.seller_id,
                            .title = quote.title,
                            .quantity = wanted.quantity,
                            .unit_price = quote.unit_price},
                   .fees = fees_to_keep(c, wanted, ctx),
                   .edition = quote.edition,
                   .delivery = quote.delivery,
                   .seller_terms = wanted.seller_terms,
                   .agreed_size = quote.agreed_size,
                   .sku = quote.sku};
    if (!quote.category.empty()) line.category = quote.category;
    if (seen_price && *seen_price != buyer_unit_price(line))
      return price_changed_problem(*seen_price, buyer_unit_price(line))
          .with("listing_id", to_text(quote.listing_id));
    lines.push_back(std::move(line));
  }
  if (!c.offer) pricing::grant_bundle_discounts(lines, c.discounts);
  return lines;
}

void freeze_safeguards(purchase& contents, const start& c, const context& ctx) {
  const auto& guards = market::safeguards_in(ctx);
  contents.quota = c.quota;
  if (contents.quota) contents.quota->pieces = count_pieces(c);
  // An earning that is paid out during the return period could be refunded as well.
  contents.terms.holds_until_completed |= guards.payout_checks;
  const auto unit = contents.total.currency;
  auto& frozen = contents.terms.safeguards.emplace();
  frozen.postage_without_fee = guards.worth_of(guards.postage_without_fee, unit);
  // The uses of a coupon in all currencies share one budget.
  if (guards.currency.value_or(unit) != unit && has_format<10>(ctx.format))
    frozen.budget_currency = guards.currency;
  frozen.coupon_budget =
      guards.worth_of(guards.coupon_budget, frozen.budget_currency.value_or(unit));
  for (auto& line : contents.lines)
    if (guards.bundle_recount && line.bundle_percent_off > 0)
      line.bundle_tiers = c.discounts.at(line.item.seller_id);
}

/// Adds the coupons that lower the price, so that no use of a coupon is spent for nothing.
std::optional<problem> add_coupons(purchase& contents, const std::vector<coupon::terms>& wanted) {
  if (wanted.empty()) return std::nullopt;
  std::set<std::optional<user_id>> issuers;
  for (const auto& one : wanted)
    if (!issuers.insert(one.seller_id).second)
      return invalid_field("/coupon_codes", code::validation_failed,
                           "may have one coupon of the seller and one of the marketplace");
  const auto priced = pricing::price_purchase(contents.lines, wanted, {}, contents.total.currency);
  for (std::size_t i = 0; i < wanted.size(); ++i) {
    if (priced.coupons[i].amount.amount > 0) contents.coupons.push_back(wanted[i]);
    else if (!contents.cart)
      return coupon_problem(coupon_refusal::not_applicable)
          .with("coupon_code", priced.coupons[i].code);
  }
  return std::nullopt;
}

std::optional<problem> check_completion(const completion& wanted, const purchase& contents,
                                        const context& ctx) {
  if (wanted.expected_total && *wanted.expected_total != contents.total)
    return price_changed_problem(*wanted.expected_total, contents.total);
  auto refused = check_method(wanted.payment_method, contents.total);
  if (!refused) return check_payable(contents, ctx);
  for (auto& field : refused->errors) field.pointer.insert(0, "/complete");
  return refused;
}

void reserve_and_pay(saga& d, const completion& wanted, const context& ctx) {
  d.reserve({.request = ctx.request, .by = ctx.caller, .is_start = true}, wanted.reservation_ms,
            wanted.payment_method.value_or(""));
  d.set_reply(reply_later);
}

/// A retry gets here if a new leader has no response for it yet, if its record has expired, or if
/// the buyer's quota has refused it for a time. In that case it goes on with the same checkout.
decision_result repeat_start(const state& s, const start& c, const context& ctx) {
  if (s.purchase.buyer != ctx.caller || s.purchase.creation_request != ctx.request)
    return problem{code::already_exists, "a checkout with this id exists already"};
  if (s.waiting && s.waiting->is_start) return decision<event>{.reply = reply_later};
  if (!c.complete || s.phase == phase::completed) return decision<event>{};
  if (s.phase == phase::open && s.lease && s.attempt == 0 && !c.lines.empty()) {
    TRY_VOID(check_completion(*c.complete, s.purchase, ctx));
    saga d{s, ctx};
    reserve_and_pay(d, *c.complete, ctx);
    return std::move(d).take_decision();
  }
  return problem{code::invalid_transition, "this request has started a checkout that is not paid"}
      .with("checkout_id", to_text(s.id));
}

decision_result handle(const state& s, const start& c, const context& ctx) {
  if (s.phase != phase::absent) return repeat_start(s, c, ctx);
  TRY(contents, plan_purchase(c, ctx));
  TRY_VOID(table.next(s.phase, c, role::buyer));
  if (c.complete) TRY_VOID(check_completion(*c.complete, contents, ctx));
  saga d{s, ctx};
  d.add_event(started{.id = checkout_id{ctx.self}, .purchase = std::move(contents)});
  // The row never changes. With `add_index_rows`, every step of the saga would compute it twice.
  d.add_effect(store_row{.index = buyer_checkouts_index(user_id{ctx.caller}),
                         .key = row_key::newest_first(ctx.now, checkout_id{ctx.self}),
                         .value = {}});
  if (c.complete) reserve_and_pay(d, *c.complete, ctx);
  else d.set_reply({.created = true});
  return std::move(d).take_decision();
}

// -- decide: reserve, complete, cancel ------------------------------------------------------------

/// Limit of `cancel` requests that wait for a reply; further ones are refused.
constexpr std::size_t cancelling_max = 8;

/// Returns true if the request is a retry of one that is still in progress.
bool is_request_in_progress(const state& s, const request_id& request) {
  return (s.waiting && s.waiting->request == request) ||
         std::any_of(s.cancelling.begin(), s.cancelling.end(),
                     [&](const deferred_request& one) { return one.request == request; });
}

/// Returns a problem if the checkout is paid or expired, so that the buyer cannot change it. A
/// reservation has expired even if its timer is late.
std::optional<problem> check_not_ended(const state& s, const context& ctx) {
  if (s.phase == phase::completed) return checkout_completed_problem();
  if (s.is_payment_clearing) return payment_pending_problem();
  const bool is_due = s.phase == phase::reserved && ctx.now >= *s.expires_at;
  const bool is_expiring = (s.phase == phase::voiding || s.phase == phase::releasing) &&
                           s.release_target == release_target::expired;
  if (s.phase == phase::expired || is_expiring || is_due) return reservation_expired_problem();
  return std::nullopt;
}

decision_result handle(const state& s, const update& c, const context& ctx) {
  TRY_VOID(check_not_ended(s, ctx));
  TRY_VOID(table.next(s.phase, c, role::buyer));
  auto after = s.purchase;
  TRY_VOID(choose_delivery(after, c, ctx));
  if (after == s.purchase) return decision<event>{};
  saga d{s, ctx};
  d.drop_payment();  // it was made for the old prices
  updated change{.address = after.address,
                 .shipments = after.shipments,
                 .total = price_of(after).totals.total};
  if (s.phase == phase::reserved && !s.reserved_total && has_format<10>(ctx.format))
    change.reserved_total = s.purchase.total;
  d.add_event(std::move(change));
  return std::move(d).take_decision();
}

decision_result handle(const state& s, const extend& c, const context& ctx) {
  TRY_VOID(check_not_ended(s, ctx));
  TRY_VOID(table.next(s.phase, c, role::buyer));
  const auto until = std::min(ctx.now, s.reserving_since + c.reservation_ms) + c.reservation_ms;
  if (until <= *s.expires_at) return decision<event>{};
  saga d{s, ctx};
  d.extend_reservation(until);
  return std::move(d).take_decision();
}

decision_result handle(const state& s, const reserve& c, const context& ctx) {
  if (is_request_in_progress(s, ctx.request)) return decision<event>{.reply = reply_later};
  TRY_VOID(check_not_ended(s, ctx));
  if (s.phase == phase::reserved) return decision<event>{};
  TRY_VOID(table.next(s.phase, c, role::buyer));
  saga d{s, ctx};
  d.reserve({.request = ctx.request, .by = ctx.caller}, c.reservation_ms, {});
  d.set_reply(reply_later);
  return std::move(d).take_decision();
}

/// Keeps a checkout from being used to try out stolen cards.
constexpr std::int64_t payment_attempts_max = 10;

/// Another tab of the buyer can change the total. A request that names neither a total nor a
/// version is taken to mean the total of the reservation.
std::optional<problem> check_total_was_seen(const state& s, const complete& c, const context& ctx) {
  const auto& total = s.purchase.total;
  if (c.expected_total && *c.expected_total != total)
    return price_changed_problem(*c.expected_total, total);
  if (c.expected_total || ctx.expected_version || s.reserved_total.value_or(total) == total)
    return std::nullopt;
  return problem{code::price_changed,
                 "the total has changed since the reservation: send it as expected_total"}
      .with("old", *s.reserved_total)
      .with("new", total);
}

decision_result handle(const state& s, const complete& c, const context& ctx) {
  if (is_request_in_progress(s, ctx.request)) return decision<event>{.reply = reply_later};
  TRY_VOID(check_not_ended(s, ctx));
  TRY_VOID(check_total_was_seen(s, c, ctx));
  if (c.needs_payment && s.purchase.total.amount == 0)
    return invalid_field("/checkout_id", code::validation_failed, "costs nothing; complete it");
  TRY_VOID(check_method(c.payment_method, s.purchase.total));
  TRY_VOID(table.next(s.phase, c, role::buyer));
  if (s.attempt >= payment_attempts_max)
    return problem{code::limit_exceeded, "this checkout cannot have more payment attempts"}.with(
        "max", payment_attempts_max);
  TRY_VOID(check_payable(s.purchase, ctx));
  if (c.lacks_parcel_check && std::ranges::any_of(s.purchase.shipments, has_label))
    return unchecked_parcels_problem();
  const auto method = c.payment_method.value_or("");
  saga d{s, ctx};
  const deferred_request asked{.request = ctx.request, .by = ctx.caller};
  if (s.phase == phase::reserved) d.pay(asked, method);
  else d.reserve(asked, c.reservation_ms, method);
  d.set_reply(reply_later);
  return std::move(d).take_decision();
}

decision_result handle(const state& s, const cancel& c, const context& ctx) {
  if (is_request_in_progress(s, ctx.request)) return decision<event>{.reply = reply_later};
  if (s.phase == phase::cancelled) return decision<event>{};
  if (s.phase == phase::completing || s.phase == phase::completed)
    return checkout_completed_problem();
  if (s.phase == phase::expired) return reservation_expired_problem();
  if (s.is_payment_clearing) return payment_pending_problem();
  TRY_VOID(table.next(s.phase, c, role::buyer));
  if (s.phase == phase::open) return decision<event>{.events = {cancelled{}}};
  if (s.cancelling.size() >= cancelling_max)
    return problem{code::idempotency_in_progress, "this checkout is being cancelled"};
  saga d{s, ctx};
  d.cancel({.request = ctx.request, .by = ctx.caller});
  d.set_reply(reply_later);
  return std::move(d).take_decision();
}

/// Cancels the checkout like the buyer does. A checkout that has reserved nothing has nothing to
/// release and stays as it is.
decision_result handle(const state& s, const give_way& c, const context& ctx) {
  if (is_request_in_progress(s, ctx.request)) return decision<event>{.reply = reply_later};
  const auto began = std::pair{s.reserving_since, static_cast<entity_id>(s.id)};
  if (began > std::pair{c.reserving_since, ctx.caller})
    return problem{code::invalid_transition, "a later checkout has reserved this"};
  if (s.phase == phase::open || s.phase == phase::cancelled || s.phase == phase::expired)
    return decision<event>{};
  if (c.spares_payment && (s.payment_method || s.phase == phase::awaiting_payment))
    return problem{code::invalid_transition, "this checkout is being paid"};
  return handle(s, cancel{}, ctx);
}

decision_result handle(const state& s, const yield_payment&, const context&) {
  // The quota may have admitted a payment already. This refusal makes the outbox ask again.
  if (std::ranges::count(s.pending_steps, step_kind::lease, &step::kind) > 0)
    return problem{code::overloaded, "the checkout waits for its lease"};
  decision<event> d{.reply = empty_reply()};
  if (s.group) return d;
  const bool is_admitted = s.lease && s.lease->may_pay;
  const bool is_about_to_pay = is_admitted && s.payment_method &&
                               (s.phase == phase::reserving || s.phase == phase::awaiting_payment);
  if (s.charge || is_about_to_pay) return payment_pending_problem();
  if (is_admitted) d.events.emplace_back(payment_yielded{});
  return d;
}

decision_result handle(const state& s, const report_cancelled&, const context& ctx) {
  const order_id ended{ctx.caller};
  decision<event> d{.reply = empty_reply()};
  if (s.cancelled_orders.contains(ended)) return d;
  d.events.emplace_back(order_cancelled{ended});
  d.effects = give_back_coupons(s, ended, ctx.parts);
  return d;
}

// -- decide: the checkout's own commands ----------------------------------------------------------

template <class Command>
requires requires(saga d, const Command& c) { d.handle(c); }
decision_result handle(const state& s, const Command& c, const context& ctx) {
  saga d{s, ctx};
  d.set_reply(empty_reply());
  d.handle(c);
  return std::move(d).take_decision();
}

template <class Command>
bool may_send_checkout_command(const state& s, const Command& c, const entity_id& caller) {
  if (s.is_imported) return caller == s.purchase.buyer;
  if constexpr (std::is_same_v<Command, give_way>) return c.buyer == s.purchase.buyer;
  else return !user_id::has_same_kind(caller) || caller == s.purchase.buyer;
}

}  // namespace

result<purchase> plan_purchase(const start& c, const context& ctx) {
  const user_id buyer{ctx.caller};
  TRY_VOID(check_wanted_lines(c.lines, ctx));
  TRY(lines, sale_lines_of(c, ctx));
  const auto total = sum_line_totals(lines);
  // Without this limit, a hundred purchases could overflow a seller's balance.
  if (!total || total->amount > money_amount_max)
    return problem{code::out_of_range, "the total is out of range"};
  checkout::purchase contents{.buyer = buyer,
                              .creation_request = ctx.request,
                              .cart = c.cart,
                              .lines = std::move(lines),
                              .total = *total,
                              .started_at = ctx.now,
                              .offer = c.offer,
                              .terms = c.terms,
                              .email_key = c.email_key,
                              .other_offers = c.other_offers};
  freeze_safeguards(contents, c, ctx);
  TRY_VOID(add_coupons(contents, c.coupons));
  TRY_VOID(add_shipments(contents, c, ctx));
  if (c.delivery)
    TRY_VOID(choose_delivery(contents, {.body = *c.delivery, .sells_labels = c.sells_labels}, ctx));
  contents.total = price_of(contents).totals.total;
  return contents;
}

RESALEHUB_SENDERS(sent<start, update, reserve, extend, complete, cancel>{sent_by::person},
                  sent<give_way>{sent_by::entity<checkout_id, quota::quota_id>},
                  sent<yield_payment>{sent_by::entity<checkout_id>},
                  sent<report_cancelled>{sent_by::entity<order_id>},
                  sent<report_payment>{sent_by::entity<payment_id>},
                  sent<expire_reservation, retry_step, receive_answer>{sent_by::self},
                  sent<adopt>{sent_by::operator_})

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  return visit_one(
      [&]<class Command>(const Command& one) -> decision_result {
        if constexpr (!std::is_same_v<Command, start> && !std::is_same_v<Command, adopt>) {
          if (s.phase == phase::absent) return entity_not_found();
          if (!may_send_checkout_command(s, one, ctx.caller)) return entity_not_found();
        }
        return handle(s, one, ctx);
      },
      c);
}

// -- apply ----------------------------------------------------------------------------------------

namespace {

/// Enters a phase in which no step is pending and no request waits for a reply.
void enter_idle_phase(state& s, phase where) {
  s.phase = where;
  s.release_target = release_target::open;
  s.pending_steps.clear();
  s.waiting.reset();
  s.cancelling.clear();
  s.refusal.reset();
  s.payment_method.reset();
}

void apply_event(state& s, const started& e) {
  s.id = e.id;
  s.purchase = e.purchase;
  s.phase = phase::open;
}
void apply_event(state& s, const order_cancelled& e) { s.cancelled_orders.insert(e.order); }
void apply_event(state& s, const updated& e) {
  // The quota has admitted the lower amount.
  if (s.lease && s.lease->debit_max && e.total.amount > s.purchase.total.amount)
    s.lease->may_pay = false;
  s.purchase.address = e.address;
  s.purchase.shipments = e.shipments;
  s.purchase.total = e.total;
  if (e.reserved_total) s.reserved_total = e.reserved_total;
}
void apply_event(state& s, const extended& e) {
  s.expires_at = e.expires_at;
  ++s.round;  // the former timer may be under way
}
void apply_event(state& s, const reserving_started& e) {
  s.phase = phase::reserving;
  s.release_target = release_target::open;
  s.waiting = e.waiting;
  s.reserving_since = e.at;
  s.expires_at = e.expires_at;
  s.taken_over.clear();
  s.reserved_total.reset();
  if (s.lease) s.lease = lease_state{.number = s.lease->number};
  s.payment_method = e.payment_method;
  ++s.round;
  ++s.last_hold;
  const auto lines = s.purchase.lines.size() + coupon_limits_of(s.purchase).size();
  for (std::uint32_t line = 1; line <= lines; ++line) {
    if (s.purchase.offer && line <= s.purchase.lines.size() &&
        offer_of_line(s.purchase, line).second != line)
      continue;
    s.holds[line] = s.last_hold;
    s.pending_steps.insert(s.make_step_for_line(step_kind::hold, line));
  }
}
void apply_event(state& s, const line_held& e) {
  s.held_lines.insert(e.line);
  s.pending_steps.erase(s.make_step_for_line(step_kind::hold, e.line));
}
void apply_event(state& s, const line_refused& e) {
  if (!s.refusal) s.refusal = e.why;
  s.pending_steps.erase(s.make_step_for_line(step_kind::hold, e.line));
}
void apply_event(state& s, const take_over_started& e) {
  s.taken_over[e.line] = e.other;
  s.pending_steps.erase(s.make_step_for_line(step_kind::hold, e.line));
  s.pending_steps.insert(s.make_step_for_line(step_kind::take_over, e.line));
}
void apply_event(state& s, const take_over_finished& e) {
  s.pending_steps.erase(s.make_step_for_line(step_kind::take_over, e.line));
  s.holds[e.line] = ++s.last_hold;
  s.pending_steps.insert(s.make_step_for_line(step_kind::hold, e.line));
}
void apply_event(state& s, const reserved&) {
  s.phase = phase::reserved;
  if (!s.payment_method) s.waiting.reset();
}
void set_first_payment_step(state& s) {
  const auto first = s.purchase.cart ? step_kind::claim_cart : step_kind::charge;
  s.pending_steps = {{.kind = first, .attempt = s.attempt}};
}
void enter_awaiting_payment(state& s) {
  s.phase = phase::awaiting_payment;
  ++s.attempt;
  set_first_payment_step(s);
}
void apply_event(state& s, const lease_asked& e) {
  if (!s.lease) s.lease.emplace();
  if (e.kind == step_kind::network_lease) s.lease->has_asked_network = true;
  if (e.rival) s.lease->replaced.push_back(*e.rival);
  if (e.payer) s.lease->payer = e.payer;
  s.pending_steps = {{.kind = e.kind, .attempt = ++s.lease->number}};
}
void apply_event(state& s, const payer_checked&) {
  if (!s.lease || !s.lease->payer) return;
  if (!s.lease->yielded) s.lease->yielded.emplace();
  s.lease->yielded->push_back(*s.lease->payer);
}
void apply_event(state& s, const payment_yielded&) {
  if (s.lease) s.lease->may_pay = false;
}
void apply_event(state& s, const lease_granted& e) {
  if (s.lease) s.lease->may_pay = e.may_pay;
  if (s.lease && e.debit_max) s.lease->debit_max = e.debit_max;
  s.pending_steps.clear();
  if (s.phase == phase::awaiting_payment) set_first_payment_step(s);
  if (s.phase != phase::reserving) return;
  for (const auto& [line, hold] : s.holds)
    s.pending_steps.insert(s.make_step_for_line(step_kind::hold, line));
}
void apply_event(state& s, const lease_refused& e) { s.refusal = e.why; }
void apply_event(state& s, const decline_counted&) {
  if (s.lease) ++s.lease->declines;
}
void apply_event(state& s, const payment_started& e) {
  s.waiting = e.waiting;
  s.payment_method = e.payment_method;
  s.decline_code.reset();
  enter_awaiting_payment(s);
}
void apply_event(state& s, const charge_started& e) {
  s.charge = active_payment{.id = e.id};
  if (s.lease) s.lease->may_pay = false;
}
void apply_event(state& s, const payment_resumed&) {
  s.charge->is_resumed = true;
  if (s.phase == phase::reserved) enter_awaiting_payment(s);
}
void apply_event(state& s, const payment_dropped&) {
  if (s.charge) s.dropped_payment = s.charge->id;
  s.charge.reset();
  s.is_payment_clearing = false;
}
void apply_event(state& s, const clearing_started&) {
  s.is_payment_clearing = true;
  s.waiting.reset();
  s.cancelling.clear();
}
void apply_event(state& s, const decline_noted& e) { s.decline_code = e.decline_code; }
void apply_event(state& s, const cart_claimed&) {
  s.pending_steps = {{.kind = step_kind::charge, .attempt = s.attempt}};
}
void apply_event(state& s, const buyer_check_started&) {
  s.pending_steps = {{.kind = step_kind::check_buyer, .attempt = s.attempt}};
}
void apply_event(state& s, const buyer_checked&) { apply_event(s, cart_claimed{}); }
void apply_event(state& s, const payment_refused&) { enter_idle_phase(s, phase::reserved); }
void apply_event(state& s, const voiding_started& e) {
  s.phase = phase::voiding;
  s.release_target = e.release_target;
  s.pending_steps = {{.kind = step_kind::cancel_charge, .attempt = s.attempt}};
}
void apply_event(state& s, const payment_captured& e) {
  s.phase = phase::completing;
  s.is_payment_clearing = false;
  s.group = e.group;
  s.orders = e.orders;
  s.captured_at = e.at;
  s.pending_steps.clear();
  s.purchase.terms.recall_ms = e.recall_ms;
  if (s.purchase.cart) s.pending_steps.insert({.kind = step_kind::complete_cart});
  for (std::uint32_t n = 0; n < s.orders.size(); ++n)
    s.pending_steps.insert({.kind = step_kind::place_order, .number = n});
}
void apply_event(state& s, const cancel_requested& e) {
  s.cancelling.push_back(e.waiting);
  const bool may_reopen = s.phase == phase::reserving || s.phase == phase::releasing;
  if (may_reopen && s.release_target == release_target::open)
    s.release_target = release_target::cancelled;
}
void apply_event(state& s, const releasing_started& e) {
  s.phase = phase::releasing;
  s.release_target = e.release_target;
  s.pending_steps.clear();
  for (const auto line : s.held_lines)
    s.pending_steps.insert(s.make_step_for_line(step_kind::release, line));
}
void apply_event(state& s, const line_released& e) {
  s.held_lines.erase(e.line);
  s.pending_steps.erase(s.make_step_for_line(step_kind::release, e.line));
}
void apply_event(state& s, const reopened&) {
  enter_idle_phase(s, phase::open);
  s.expires_at.reset();
}
void apply_event(state& s, const expired&) { enter_idle_phase(s, phase::expired); }
void apply_event(state& s, const cancelled&) {
  enter_idle_phase(s, phase::cancelled);
  s.expires_at.reset();
}
void apply_event(state& s, const step_finished& e) { s.pending_steps.erase(e.step); }
void apply_event(state&, const step_refused&) {}
void apply_event(state&, const step_retried&) {}
void apply_event(state&, const orphan_reservation_released&) {}
void apply_event(state& s, const cart_emptied&) {
  s.pending_steps.insert({.kind = step_kind::close_cart});
}
void apply_event(state& s, const completed&) {
  enter_idle_phase(s, phase::completed);
  s.held_lines.clear();
  s.expires_at.reset();
}

}  // namespace

RESALEHUB_APPLY_BY_EVENT()

// -- ask, show ------------------------------------------------------------------------------------

view view_of(const state& s, const entity_id&) {
  auto priced = price_of(s.purchase);
  view v{.id = s.id,
         .status = s.phase,
         .lines = make_line_views(s.purchase.lines),
         .offer_id = s.purchase.offer,
         .coupons = std::move(priced.coupons),
         .shipments = s.purchase.shipments,
         .address = s.purchase.address,
         .requirements = {},
         .totals = priced.totals,
         .reservation_expires_at = s.expires_at,
         .order_group_id = s.group,
         .order_ids = {},
         .payment_id = s.charge ? std::optional{s.charge->id} : std::nullopt,
         .created_at = s.purchase.started_at,
         .version = s.version,
         .allowed_actions = table.allowed_actions(s.phase, role::buyer),
         .is_payment_clearing = s.is_payment_clearing,
         .decline_code = s.decline_code,
         .dropped_payment_id = s.dropped_payment,
         .bundle_discounts = std::move(priced.bundle_discounts),
         .seller_terms = make_seller_terms_views(s.purchase.lines)};
  if (s.is_payment_clearing) {
    v.reservation_expires_at.reset();
    v.allowed_actions.clear();
  }
  for (const auto& one : s.orders) v.order_ids.push_back(one.order_id);
  if (s.purchase.other_offers) {
    v.other_offer_ids.emplace();
    for (const auto& [line, offer] : *s.purchase.other_offers) v.other_offer_ids->push_back(offer);
  }
  if (lacks_address(s.purchase)) v.requirements.emplace_back("address");
  return v;
}

result<reply_value> ask(const state& s, const query&, const context& ctx) {
  if (s.phase == phase::absent || ctx.caller != s.purchase.buyer) return entity_not_found();
  return reply_value{view_of(s, ctx.caller)};
}

// -- feed -----------------------------------------------------------------------------------------

constexpr auto checkout_events = make_event_types<event_data>({
    {"checkout.started", "A buyer started a checkout."},
    {"checkout.completed", "A checkout is paid, and its orders are placed."},
    {"checkout.abandoned", "A checkout was cancelled or has expired."},
    {"reservation.extended", "A buyer extended the reservation of a checkout."},
    {"reservation.expired", "A checkout was not paid before its reservation ended."},
});
constexpr auto order_group_events = make_event_types<order_group_data>(
    {{"order_group.created", "A buyer has paid for a purchase, which has one order per seller."}},
    R"({"title": "City bicycle, 28 inches"})");

void add_feed_events(const state& s, const event& e, feed_writer& feed) {
  const auto& buyer = s.purchase.buyer;
  const event_data data{.buyer_id = buyer, .amount = s.purchase.total};
  if (std::holds_alternative<started>(e)) feed.add(checkout_events["checkout.started"], data, {});
  if (std::holds_alternative<extended>(e))
    feed.add(checkout_events["reservation.extended"], data, {buyer});
  if (std::holds_alternative<expired>(e))
    feed.add(checkout_events["reservation.expired"], data, {buyer});
  if (std::holds_alternative<expired>(e) || std::holds_alternative<cancelled>(e))
    feed.add(checkout_events["checkout.abandoned"], data, {buyer});
  if (!std::holds_alternative<completed>(e)) return;
  feed.add(checkout_events["checkout.completed"], data, {buyer});
  order_group_data group{.order_group_id = *s.group,
                         .buyer_id = buyer,
                         .title = s.purchase.lines.front().item.title,
                         .amount = s.purchase.total};
  const auto& ways = s.purchase.shipments;
  const auto pickups =
      std::ranges::count(ways, shipping_method::pickup, &pricing::shipment::method);
  if (pickups > 0 && pickups == std::ssize(ways)) group.is_pickup = true;
  for (const auto& line : s.purchase.lines)
    if (line.seller_terms && line.seller_terms->kind == seller_kind::business)
      group.has_business_seller = true;
  feed.add(order_group_events["order_group.created"], group, {buyer});
}

// -- kind -----------------------------------------------------------------------------------------

std::vector<user_id> data_owners(const state& s) { return {s.purchase.buyer}; }
bool has_open_money(const state& s) {
  return s.phase != phase::open && s.phase != phase::completed && s.phase != phase::expired &&
         s.phase != phase::cancelled;
}

namespace {

/// Every payment, also a declined one, and every order follows a payment attempt. An imported
/// checkout stays, or the next import would create it again.
std::optional<disposable_entity> as_disposable_checkout(std::string_view bytes, instant) {
  const auto s = unpack_trusted<state>(bytes);
  const bool is_at_rest =
      s.phase == phase::open || s.phase == phase::expired || s.phase == phase::cancelled;
  if (!is_at_rest || s.attempt > 0 || s.is_imported) return std::nullopt;
  return disposable_entity{
      .stored_rows = {{.index = buyer_checkouts_index(s.purchase.buyer),
                       .key = row_key::newest_first(s.purchase.started_at, s.id)}}};
}

}  // namespace

static const retention_rule retention{.time = &retention_times::checkouts,
                                      .as_disposable = as_disposable_checkout};
RESALEHUB_ENTITY_KIND("checkout", .transitions = table.describe(),
                      .event_types = describe_events(checkout_events, order_group_events),
                      .personal_data = personal_data_use::exported_view,
                      .at_trial_end = trial_fate::removed_unless_imported, .retention = &retention,
                      .indexes = {{"checkouts", row_slot::id_ends_key}}, .reads_settings = true)

}  // namespace resalehub::checkout
