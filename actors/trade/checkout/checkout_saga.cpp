#include "actors/trade/checkout/checkout_saga.hpp"

#include <algorithm>

#include "actors/accounts/quota_purchases.hpp"
#include "actors/accounts/user/user.hpp"
#include "actors/money/payment.hpp"
#include "actors/trade/cart.hpp"
#include "actors/trade/checkout/checkout_delivery.hpp"
#include "actors/trade/coupons/coupon.hpp"
#include "actors/trade/coupons/coupon_uses.hpp"
#include "actors/trade/offer/offer.hpp"
#include "actors/trade/order/order.hpp"
#include "actors/trade/order/order_shares.hpp"
#include "base/check.hpp"

namespace resalehub::checkout {

pricing::purchase_price price_of(const purchase& contents) {
  return pricing::price_purchase(contents.lines, contents.coupons, contents.shipments,
                                 contents.total.currency);
}

problem reservation_expired_problem() {
  return {code::reservation_expired, "the reservation has expired"};
}

problem checkout_completed_problem() {
  return {code::checkout_completed, "this checkout is completed"};
}

problem payment_pending_problem() {
  return {code::payment_pending, "the bank is completing the payment of this checkout"};
}

// -- steps: what is sent --------------------------------------------------------------------------

namespace {

std::string retry_timer_name(const step& which) {
  return "retry/" + std::string{name_of(which.kind)} + '/' + std::to_string(which.attempt) + '/' +
         std::to_string(which.number);
}

/// Returns null if the number stands for a coupon's limit.
const line_item* item_of_line(const state& s, std::uint32_t line) {
  return line <= s.purchase.lines.size() ? &s.purchase.lines.at(line - 1).item : nullptr;
}

entity_id counter_of_line(const state& s, const context& ctx, std::uint32_t line) {
  return counter_of(coupon_limits_of(s.purchase).at(line), s.purchase, ctx.parts);
}

/// Sends a command to the offer or the listing at which the item of a line is reserved.
send send_for_item(const state& s, std::uint32_t line, const auto& command, std::string tag) {
  if (s.purchase.offer)
    return send_to(offer_of_line(s.purchase, line).first, command, std::move(tag));
  return send_to(item_of_line(s, line)->listing_id, command, std::move(tag));
}

send send_to_counter(const entity_id& counter, const auto& command, std::string tag) {
  return send_to_one_of<coupon::coupon_id, coupon_counter::coupon_counter_id>(counter, command,
                                                                              std::move(tag));
}

send send_for_line(const state& s, const context& ctx, std::uint32_t line, const auto& command,
                   std::string tag = {}) {
  if (item_of_line(s, line) != nullptr) return send_for_item(s, line, command, std::move(tag));
  return send_to_counter(counter_of_line(s, ctx, line), command, std::move(tag));
}

send make_hold_effect(const state& s, const context& ctx, const step& which) {
  const auto* item = item_of_line(s, which.number);
  if (!item) {
    const auto limit = coupon_limits_of(s.purchase).at(which.number);
    coupon_counter::hold use{.round = which.attempt,
                             .buyer = s.purchase.buyer,
                             .limit = limit.uses_max};
    if (const auto claim = budget_claim_of(limit, s.purchase)) use.claim = *claim;
    return send_to_counter(counter_of_line(s, ctx, which.number), use, packed(which));
  }
  listing::hold stock{.round = which.attempt,
                      .buyer = s.purchase.buyer,
                      .quantity = item->quantity,
                      .unit_price = item->unit_price,
                      .delivery = s.purchase.lines.at(which.number - 1).delivery};
  const auto& shipping = s.purchase.line_shipping;
  if (shipping.contains(which.number)) stock.shipping_options = shipping.at(which.number);
  return send_for_item(s, which.number, stock, packed(which));
}

/// Adds to a refusal which listing or coupon it concerns.
problem name_refused_line(const state& s, std::uint32_t line, problem why) {
  if (const auto* item = item_of_line(s, line))
    return std::move(why).with("listing_id", to_text(item->listing_id));
  return std::move(why).with("coupon_code", coupon_limits_of(s.purchase).at(line).code);
}

std::vector<cart::bought_line> bought_lines(const state& s) {
  std::vector<cart::bought_line> all;
  for (const auto& line : s.purchase.lines)
    all.push_back({.listing_id = line.item.listing_id, .quantity = line.item.quantity});
  return all;
}

order::details make_order_details(const state& s, const user_id& seller,
                                  const pricing::order_price& price) {
  order::details details{.group = s.group.value_or(order::group_of(s.id)),
                         .payment = s.charge ? std::optional{s.charge->id} : std::nullopt,
                         .buyer = s.purchase.buyer,
                         .seller = seller,
                         .lines = {},
                         .delivery = price.method,
                         .delivery_fee = price.shipping.amount,
                         .total = price.total,
                         .placed_at = s.captured_at,
                         .terms = s.purchase.terms};
  for (const auto& [line, by_seller, by_marketplace] : price.lines) {
    details.lines.push_back(line);
    if (by_seller + by_marketplace > 0)
      details.discounts[line.number] = {.seller = by_seller, .marketplace = by_marketplace};
  }
  freeze_delivery(s.purchase, details);
  return details;
}

/// Returns one order for each seller. The ids are derived, because the payment needs them before
/// the orders exist.
std::vector<seller_order> plan_orders(const state& s) {
  std::vector<seller_order> orders;
  std::set<user_id> sellers;
  for (const auto& line : s.purchase.lines)
    if (const auto& seller = line.item.seller_id; sellers.insert(seller).second)
      orders.push_back({.order_id = {s.purchase.buyer.slot,
                                     derive_ulid("order", to_text(s.id), to_text(seller))},
                        .seller = seller});
  return orders;
}

payment::command make_charge_command(const state& s) {
  if (s.charge->is_resumed) return payment::capture{};
  const auto prices = price_of(s.purchase);
  std::vector<payment::share> shares;
  std::vector<psp::paid_sale> sales;
  for (const auto& one : plan_orders(s)) {
    const auto& price = prices.orders.at(one.seller);
    shares.push_back({.order = one.order_id, .amount = price.total.amount});
    sales.push_back(
        {.order = one.order_id,
         .seller = one.seller,
         .amount = price.total.amount,
         .earning = order::earning_when_placed(make_order_details(s, one.seller, price))});
  }
  payment::start command{{.buyer = s.purchase.buyer,
                          .amount = s.purchase.total,
                          .method = s.payment_method.value_or(""),
                          .shares = std::move(shares)}};
  command.details.sales = std::move(sales);
  // A buyer can keep the items and recall a debit, so the safeguards limit it. Debits are in euros.
  if (const auto& facts = s.purchase.quota) {
    auto debit_max = scale_limit(quota::newcomer_debits_max, facts->trust);
    if (s.lease && s.lease->debit_max) debit_max = *s.lease->debit_max;
    if (s.purchase.total.amount > debit_max) command.details.refuses_debit = true;
  }
  return command;
}

/// Returns the command to another entity that carries out a step. A retry sends the same, because
/// the command depends only on facts that do not change while the step is pending.
effect make_step_effect(const state& s, const context& ctx, const step& which) {
  const auto tag = packed(which);
  const auto to_cart = [&](auto command) {
    return send_to(*s.purchase.cart, std::move(command), tag);
  };
  switch (which.kind) {
    case step_kind::hold: return make_hold_effect(s, ctx, which);
    case step_kind::release:
      return send_for_line(s, ctx, which.number, listing::release{which.attempt}, tag);
    case step_kind::claim_cart:
      return to_cart(cart::claim{.attempt = which.attempt, .wanted = bought_lines(s)});
    case step_kind::check_buyer: return send_to(s.purchase.buyer, user::check_standing{}, tag);
    case step_kind::lease:
    case step_kind::network_lease:
    case step_kind::check_payer:
    case step_kind::replace_rival: return make_lease_effect(s, ctx, which);
    case step_kind::complete_cart: return to_cart(cart::complete{bought_lines(s)});
    case step_kind::charge: return send_to(s.charge->id, make_charge_command(s));
    case step_kind::cancel_charge: return send_to(s.charge->id, payment::cancel{});
    case step_kind::place_order: {
      const auto& order = s.orders.at(which.number);
      const auto price = price_of(s.purchase).orders.at(order.seller);
      return send_to(order.order_id, order::place{make_order_details(s, order.seller, price)}, tag);
    }
    case step_kind::close_cart:
      return send_to(s.purchase.buyer, user::close_cart{*s.purchase.cart}, tag);
    case step_kind::take_over:
      return send_to(s.taken_over.at(which.number),
                     give_way{.buyer = s.purchase.buyer, .reserving_since = s.reserving_since},
                     tag);
  }
  fail("every kind of step has an effect");
}

}  // namespace

// -- the parts of a decision ----------------------------------------------------------------------

void saga::add_event(event e) {
  checkout::apply(current_, e);  // qualified, because otherwise std::apply would be called
  decision_.events.push_back(std::move(e));
}

/// Adds the event of a transition that the checkout makes by itself, without a command of the
/// buyer.
template <class Event>
void saga::change_phase(Event e) {
  const auto to = table.next(current_.phase, e, role::system);
  check(to.ok(), "the saga follows its transition table");
  add_event(std::move(e));
  check(current_.phase == *to, "an event leads to the phase of the transition table");
}

void saga::send_pending_steps() {
  // Send the steps in reverse order, so that the line that was reserved last is released first.
  const auto& steps = current_.pending_steps;
  for (auto one = steps.rbegin(); one != steps.rend(); ++one)
    add_effect(make_step_effect(current_, ctx_, *one));
}

void saga::reply_to(const deferred_request& asked, reply_content what) {
  // A refusal that names another checkout tells the buyer to go on with that one.
  if (auto* why = std::get_if<problem>(&what);
      why && asked.is_start && std::ranges::count(why->meta, "checkout_id", &meta_entry::name) == 0)
    why->meta.push_back({.name = "checkout_id", .value = to_text(current_.id)});
  decision_.deferred_replies.push_back({.request = asked.request,
                                        .by = asked.by,
                                        .content = std::move(what),
                                        .created = asked.is_start});
}

void saga::reply_to_deferred_requests(const reply_content& to_waiting,
                                      const reply_content& to_cancelling) {
  if (current_.waiting) reply_to(*current_.waiting, to_waiting);
  for (const auto& one : current_.cancelling) reply_to(one, to_cancelling);
}

// -- the buyer's commands -------------------------------------------------------------------------

void saga::reserve(const deferred_request& asked, milliseconds reservation_ms,
                   std::optional<std::string> payment_method) {
  add_event(reserving_started{.waiting = asked,
                              .at = ctx_.now,
                              .expires_at = ctx_.now + reservation_ms,
                              .payment_method = std::move(payment_method)});
  // This timer ends the reservation in any case. If a listing never answers, it releases the stock
  // of the others.
  set_hold_timer(ctx_.now + network_lease_delay);
  if (needs_leases()) return ask_for_lease(step_kind::lease);
  send_pending_steps();
}

void saga::extend_reservation(instant expires_at) {
  add_event(extended{expires_at});
  set_hold_timer(current_.reserving_since + network_lease_delay);
}

/// Claims the cart, then charges the buyer. A cart refuses a banned buyer; without one, the account
/// is asked, or the quota that has its standing. The events set the first step.
void saga::pay(const deferred_request& asked, const std::string& payment_method) {
  drop_payment();
  change_phase(payment_started{.waiting = asked, .payment_method = payment_method});
  if (needs_leases() && current_.lease && current_.lease->may_pay) return send_first_payment_step();
  if (needs_leases()) return ask_for_lease(step_kind::lease);
  if (!current_.purchase.cart) add_event(buyer_check_started{});
  send_pending_steps();
}

void saga::send_first_payment_step() {
  if (current_.purchase.cart) send_pending_steps();
  else charge_buyer();
}

/// Sends the pending charge. A purchase that costs nothing needs none and is paid at once.
void saga::charge_buyer() {
  if (current_.purchase.total.amount == 0) return on_payment_captured();
  if (!current_.charge)
    add_event(charge_started{ctx_.make_id<payment_id>(current_.purchase.buyer.slot)});
  send_pending_steps();
}

void saga::cancel(const deferred_request& asked) {
  add_event(cancel_requested{asked});
  if (current_.phase != phase::reserved && current_.phase != phase::awaiting_payment) return;
  add_effect(cancel_timer{hold_timer});
  if (current_.phase == phase::reserved) release_reserved_stock(release_target::cancelled);
  else cancel_payment(release_target::cancelled);
}

// -- answers --------------------------------------------------------------------------------------

void saga::handle(const receive_answer& c) {
  auto done = unpack_trusted<step>(c.tag, "the tag of an answer is a packed step");
  if (!current_.pending_steps.contains(done)) return on_unexpected_answer(done, c);
  switch (done.kind) {
    case step_kind::hold: return on_hold_answer(done, c);
    case step_kind::take_over: return on_take_over_answer(done);
    case step_kind::claim_cart: return on_claim_cart_answer(c);
    case step_kind::check_buyer: return on_check_buyer_answer(c);
    case step_kind::lease:
    case step_kind::network_lease:
    case step_kind::check_payer:
    case step_kind::replace_rival: return on_lease_answer(done, c);
    case step_kind::charge:
    case step_kind::cancel_charge: return;
    case step_kind::complete_cart: return on_complete_cart_answer(done, c);
    case step_kind::release:
    case step_kind::place_order:
    case step_kind::close_cart: break;
  }
  if (c.refused) return retry_step_later(done, c.refused->code);
  if (done.kind == step_kind::release) add_event(line_released{done.number});
  else add_event(step_finished{done});
  continue_if_all_answered();
}

/// Handles the answer to a step that is not pending. A retried hold or claim may succeed after its
/// first attempt was refused, or after the checkout has continued without it. The checkout does not
/// need it then, so it is released.
void saga::on_unexpected_answer(const step& done, const receive_answer& c) {
  if (c.refused) return;
  if (done.kind == step_kind::hold) {
    const auto latest = current_.holds.find(done.number);
    const bool is_needed =
        latest != current_.holds.end() && latest->second == done.attempt &&
        (current_.held_lines.contains(done.number) || current_.phase == phase::completed);
    if (is_needed) return;
    add_event(orphan_reservation_released{.round = done.attempt, .line = done.number});
    add_effect(send_for_line(current_, ctx_, done.number, listing::release{done.attempt}));
  } else if (done.kind == step_kind::claim_cart) {
    const bool is_needed =
        done.attempt == current_.attempt &&
        (current_.phase == phase::awaiting_payment || current_.phase == phase::completing ||
         current_.phase == phase::completed);
    if (!is_needed) unclaim_cart(done.attempt);
  } else if (done.kind == step_kind::lease || done.kind == step_kind::network_lease) {
    end_unneeded_lease(done);
  }
}

void saga::on_hold_answer(const step& done, const receive_answer& c) {
  if (c.refused && take_over_buyers_other_reservation(done, *c.refused)) return;
  if (c.refused) {
    add_event(line_refused{.line = done.number,
                           .why = name_refused_line(current_, done.number, *c.refused)});
  } else {
    add_event(line_held{done.number});
  }
  continue_if_all_answered();
}

namespace {

/// Returns the other checkout of the buyer that has reserved the stock, if the refusal names one.
std::optional<checkout_id> checkout_named_in_refusal(const problem& refusal) {
  for (const auto& [name, value] : refusal.meta)
    if (const auto* id = std::get_if<std::string>(&value); id && name == "your_checkout_id")
      return id_from_text<checkout_id>(*id);
  return std::nullopt;
}

}  // namespace

/// If another checkout of the same buyer has reserved the stock, asks that checkout to release it
/// and returns true. The same checkout is not asked twice in a row for a line.
bool saga::take_over_buyers_other_reservation(const step& refused, const problem& why) {
  // A checkout that will release its stock anyway must not cancel the other one.
  if (current_.refusal || current_.release_target == release_target::cancelled) return false;
  const auto other = checkout_named_in_refusal(why);
  const auto asked = current_.taken_over.find(refused.number);
  if (!other || (asked != current_.taken_over.end() && asked->second == *other)) return false;
  add_event(take_over_started{.line = refused.number, .other = *other});
  add_effect(make_step_effect(current_, ctx_,
                              current_.make_step_for_line(step_kind::take_over, refused.number)));
  return true;
}

/// Reserves the stock again, whether the other checkout has released it or not. If not, the listing
/// refuses again.
void saga::on_take_over_answer(const step& done) {
  add_event(take_over_finished{done.number});
  add_effect(
      make_step_effect(current_, ctx_, current_.make_step_for_line(step_kind::hold, done.number)));
}

void saga::on_check_buyer_answer(const receive_answer& c) {
  if (c.refused && c.refused->code == code::account_suspended) return refuse_payment(*c.refused);
  add_event(buyer_checked{});
  charge_buyer();
}

void saga::on_claim_cart_answer(const receive_answer& c) {
  if (!c.refused) {
    add_event(cart_claimed{});
    return charge_buyer();
  }
  drop_payment();
  refuse_payment(*c.refused);
  const meta_entry cannot_be_retried{"next_step", std::string{cart::start_another_checkout}};
  const auto& meta = c.refused->meta;
  const bool can_never_be_paid =
      c.refused->code == code::checkout_completed ||
      std::find(meta.begin(), meta.end(), cannot_be_retried) != meta.end();
  // This checkout can never be paid. Release the stock now, so that others can buy it.
  if (can_never_be_paid) release_reserved_stock(release_target::cancelled);
}

namespace {

problem payment_declined_problem(std::string decline_code) {
  if (decline_code == psp::provider_refused)
    return {code::payment_refused, "the payment provider has refused the request"};
  return problem{code::payment_declined, "the payment was declined; try another method"}
      .with("decline_code", std::move(decline_code))
      .with("next_step", "try_another_method");
}

problem payment_authentication_problem(const payment_id& id) {
  return problem{code::payment_action_required,
                 "the owner of this payment method must authenticate first"}
      .with("next_step", "authenticate")
      .with("payment_id", to_text(id));
}

}  // namespace

/// The reports of a payment may overtake each other, but `captured` or `failed` is its last one.
void saga::handle(const report_payment& c) {
  if (!current_.charge || ctx_.caller != current_.charge->id || current_.group) return;
  const bool is_awaited = current_.phase == phase::awaiting_payment;
  switch (c.outcome) {
    case payment_outcome::action_required:
      if (!is_awaited || current_.charge->is_resumed) return;
      refuse_payment(payment_authentication_problem(current_.charge->id));
      // A full network address must leave the buyer time for the second step.
      if (needs_leases()) set_hold_timer(ctx_.now + network_lease_delay);
      return;
    case payment_outcome::authorized: return resume_payment();
    case payment_outcome::captured: return on_payment_captured(c.is_debit.has_value());
    case payment_outcome::failed: return on_payment_failed(c.decline_code);
    case payment_outcome::clearing:
      if (current_.is_payment_clearing) return;
      reply_to_deferred_requests(payment_pending_problem(), payment_pending_problem());
      add_event(clearing_started{});
      renew_lease_until_outcome();
  }
}

void saga::on_payment_failed(const std::string& decline_code) {
  const bool was_clearing = current_.is_payment_clearing;
  add_event(payment_dropped{});
  count_decline(decline_code);
  if (!current_.waiting && decline_code != "cancelled") add_event(decline_noted{decline_code});
  if (current_.phase == phase::voiding) return finish_voiding();
  if (current_.phase != phase::awaiting_payment) return;
  refuse_payment(payment_declined_problem(decline_code));
  if (is_too_large_to_wait()) return on_lease_refused(payment_declined_problem(decline_code));
  // The timer may have been ignored during the clearing.
  if (was_clearing || needs_leases()) set_hold_timer(ctx_.now);
}

/// Claims the cart again and has the payment captured.
void saga::resume_payment() {
  if (current_.charge->is_resumed || current_.phase == phase::voiding) return;
  add_event(payment_resumed{});
  send_pending_steps();
}

void saga::drop_payment() {
  if (!current_.charge) return;
  add_effect(make_step_effect(current_, ctx_, {.kind = step_kind::cancel_charge}));
  add_event(payment_dropped{});
}

void saga::on_complete_cart_answer(const step& done, const receive_answer& c) {
  const auto response = reply_to_sent<cart::complete>(c);
  if (!response) return retry_step_later(done, response.problem().code);
  add_event(step_finished{done});
  if (response->emptied) {
    add_event(cart_emptied{});
    add_effect(make_step_effect(current_, ctx_, {.kind = step_kind::close_cart}));
  }
  continue_if_all_answered();
}

// -- from phase to phase --------------------------------------------------------------------------

void saga::continue_if_all_answered() {
  if (!current_.pending_steps.empty()) return;
  if (current_.phase == phase::reserving) return finish_reserving();
  if (current_.phase == phase::releasing) return finish_releasing();
  if (current_.phase == phase::completing) {
    reply_to_deferred_requests(reply_view{}, checkout_completed_problem());
    change_phase(completed{});
  }
}

void saga::finish_reserving() {
  if (current_.refusal || current_.release_target == release_target::cancelled)
    return release_reserved_stock(current_.release_target);
  if (ctx_.now >= *current_.expires_at) return release_reserved_stock(release_target::expired);
  const auto asked = *current_.waiting;
  change_phase(reserved{});
  if (!current_.payment_method) return reply_to(asked, reply_view{});
  pay(asked, *current_.payment_method);
}

void saga::finish_releasing() {
  end_leases();
  switch (current_.release_target) {
    case release_target::open:
      reply_to_deferred_requests(*current_.refusal, reply_view{});
      add_effect(cancel_timer{hold_timer});
      return change_phase(reopened{});
    case release_target::expired:
      reply_to_deferred_requests(reservation_expired_problem(), reservation_expired_problem());
      return change_phase(expired{});
    case release_target::cancelled: {
      const auto was_cancelled =
          problem{code::invalid_transition, "the checkout was cancelled"}.with(
              "from", std::string{name_of(phase::cancelled)});
      reply_to_deferred_requests(current_.refusal.value_or(was_cancelled), reply_view{});
      add_effect(cancel_timer{hold_timer});
      return change_phase(cancelled{});
    }
  }
}

/// Places one order for each seller, completes the cart and converts the reservations.
void saga::on_payment_captured(bool is_debit) {
  payment_captured paid{.group = order::group_of(current_.id),
                        .orders = plan_orders(current_),
                        .at = ctx_.now};
  if (is_debit && current_.purchase.terms.safeguards) paid.recall_ms = psp::debit_recall_time;
  change_phase(std::move(paid));
  add_effect(cancel_timer{hold_timer});
  end_leases();
  // The buyer does not wait for the listings: only this checkout can end its reservations, so they
  // cannot refuse, and the outbox delivers the commands in any case.
  for (const auto& [line, round] : current_.holds) {
    auto sold = send_for_line(current_, ctx_, line, listing::convert{round});
    sold.is_idempotent = true;  // a repetition finds no reservation
    add_effect(std::move(sold));
  }
  send_pending_steps();
}

/// Goes back to the phase `reserved`, in which the buyer can try another payment method.
void saga::refuse_payment(problem why) {
  unclaim_cart(current_.attempt);
  if (current_.waiting) reply_to(*current_.waiting, std::move(why));
  change_phase(payment_refused{});
}

void saga::cancel_payment(release_target next) {
  change_phase(voiding_started{next});
  if (!current_.charge) return finish_voiding();
  send_pending_steps();
  renew_lease_until_outcome();
}

void saga::finish_voiding() {
  unclaim_cart(current_.attempt);
  release_reserved_stock(current_.release_target);
}

/// Releases all reserved stock. If no stock is reserved, the phase `next` begins at once.
void saga::release_reserved_stock(release_target next) {
  drop_payment();
  change_phase(releasing_started{next});
  send_pending_steps();
  continue_if_all_answered();
}

/// Ends the claim on the cart after a failed payment attempt, so that other checkouts of the cart
/// can be paid.
void saga::unclaim_cart(std::uint32_t attempt) {
  if (current_.purchase.cart) add_effect(send_to(*current_.purchase.cart, cart::unclaim{attempt}));
}

// -- timers ---------------------------------------------------------------------------------------

void saga::handle(const expire_reservation& c) {
  if (c.round != current_.round) return;  // this timer belongs to an earlier reservation
  if (current_.is_payment_clearing) return;
  if (current_.purchase.quota && ctx_.now < current_.expires_at) return ask_network_if_idle();
  const bool is_cancelled = current_.release_target == release_target::cancelled;
  if (current_.phase == phase::reserving)  // a listing has not answered in time
    release_reserved_stock(is_cancelled ? release_target::cancelled : release_target::expired);
  else if (current_.phase == phase::reserved) release_reserved_stock(release_target::expired);
  else if (current_.phase == phase::awaiting_payment) cancel_payment(release_target::expired);
}

/// The saga cannot go on without this step, so it is retried until it succeeds.
void saga::retry_step_later(const step& refused, code why) {
  add_event(step_refused{.step = refused, .code = why});
  add_effect(set_timer_at<command>(retry_timer_name(refused), ctx_.now + step_retry_delay,
                                   retry_step{refused}));
}

void saga::handle(const retry_step& c) {
  if (!current_.pending_steps.contains(c.step)) return;
  add_event(step_retried{c.step});
  add_effect(make_step_effect(current_, ctx_, c.step));
}

}  // namespace resalehub::checkout
