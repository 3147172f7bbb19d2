// The steps by which a checkout keeps to the limits of docs/rules/strangers.md.
//
// The buyer's quota is in the checkout's partition, and admits each reservation beforehand. The
// quota of the network address is elsewhere, so an ordinary purchase leaves it out: it is asked
// beforehand only for a large reservation, and later for one that stays unpaid. It is never asked
// for a payment, so a hoarder cannot stop the purchases of the neighbours.
//
// The buyer's quota also keeps two checkouts from paying for the same goods at once. It knows only
// which leases may pay, because a report of each payment's start and end would burden every
// purchase. So it names such a lease, and this checkout asks the other one (`check_payer`).

#include <algorithm>

#include "actors/accounts/quota.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/trade/checkout/checkout_saga.hpp"

namespace resalehub::checkout {
namespace {

/// A buyer with more unpaid pieces needs the lease of the network address before reserving.
constexpr std::int64_t ordinary_pieces_max = 3;
/// A line counts at most once for each of this many parts of its listing's stock.
constexpr std::int64_t parts_of_stock = 10;
constexpr milliseconds unpaid_time_per_strike = std::chrono::minutes{10};
/// A debit takes up to 14 business days.
constexpr milliseconds clearing_lease_time = std::chrono::days{21};

quota::quota_id quota_of_step(const state& s, const context& ctx, step_kind kind) {
  if (kind == step_kind::lease) return quota::of_buyer(s.purchase.buyer);
  return quota::of_network(s.purchase.quota->network, ctx.parts);
}

std::int64_t unpaid_pieces_max(const state& s, const context& ctx) {
  return scale_limit(market::safeguards_in(ctx).unpaid_pieces.value, s.purchase.quota->trust);
}

/// Returns true if the payment can keep the checkout waiting beyond the end of its reservation.
bool outlasts_reservation(const state& s) {
  return s.is_payment_clearing || s.phase == phase::voiding;
}

quota::lease_terms make_lease_terms(const state& s, const context& ctx) {
  // The buyer can extend the reservation to twice its time.
  const auto latest_end = *s.expires_at + (*s.expires_at - s.reserving_since);
  return {.number = s.lease->number,
          .pieces = s.purchase.quota->pieces,
          .until = outlasts_reservation(s) ? ctx.now + clearing_lease_time
                                           : latest_end + network_lease_delay};
}

quota::take_lease make_buyer_lease(const state& s, const context& ctx) {
  const bool is_paying = s.payment_method || s.charge;
  // A buyer who pays at once gets more attempts, but a declined card reserves stock, too.
  quota::take_lease wanted{.terms = make_lease_terms(s, ctx),
                           .pieces_max = unpaid_pieces_max(s, ctx),
                           .strikes_max = quota::strikes_before_pause * (is_paying ? 2 : 1),
                           .declines_max = s.purchase.quota->declines_max,
                           .is_paying = is_paying && s.purchase.total.amount > 0,
                           .replaced = s.lease->replaced};
  wanted.terms.declines = s.lease->declines;
  wanted.yielded = s.lease->yielded;
  wanted.terms.amount = s.purchase.total.amount;
  wanted.debits_max = scale_limit(quota::newcomer_debits_max, s.purchase.quota->trust);
  if (s.purchase.cart) wanted.terms.goods.push_back(quota::hash_of_goods(*s.purchase.cart));
  for (const auto& line : s.purchase.lines)
    wanted.terms.goods.push_back(quota::hash_of_goods(line.item.listing_id));
  return wanted;
}

quota::take_lease make_network_lease(const state& s, const context& ctx) {
  return {.terms = make_lease_terms(s, ctx),
          .pieces_max = quota::people_per_network * unpaid_pieces_max(s, ctx),
          .strikes_max = quota::people_per_network *
                         scale_limit(quota::strikes_before_pause, s.purchase.quota->trust),
          .replaced = s.lease->replaced};
}

send make_end_of_lease(const quota::quota_id& at, const quota::end_lease& end) {
  auto out = send_to(at, end);
  out.is_idempotent = true;  // a repetition finds no lease, or a later one
  return out;
}

/// A reservation that has failed is not abandoned, unlike one that the network's quota has ended.
std::int64_t count_strikes(const state& s, instant now) {
  const bool has_failed = s.refusal && s.waiting;
  if (s.group || has_failed || s.purchase.quota->pieces == 0) return 0;
  return 1 + (std::min(now, *s.expires_at) - s.reserving_since) / unpaid_time_per_strike;
}

}  // namespace

std::int64_t count_pieces(const start& c) {
  if (c.offer) return 0;  // the seller has agreed to that reservation
  std::int64_t pieces = 0;
  for (const auto& line : c.lines) {
    const auto stock = line.listing.available;
    pieces += std::min(line.quantity, (parts_of_stock * line.quantity + stock - 1) / stock);
  }
  return pieces;
}

send make_lease_effect(const state& s, const context& ctx, const step& which) {
  if (which.kind == step_kind::check_payer)
    return send_to(s.lease->payer->by, yield_payment{}, packed(which));
  if (which.kind == step_kind::replace_rival)
    return send_to(s.lease->replaced.back(),
                   give_way{.buyer = s.purchase.buyer,
                            .reserving_since = s.reserving_since,
                            .spares_payment = true},
                   packed(which));
  const bool is_of_buyer = which.kind == step_kind::lease;
  auto out =
      send_to(quota_of_step(s, ctx, which.kind),
              is_of_buyer ? make_buyer_lease(s, ctx) : make_network_lease(s, ctx), packed(which));
  // Saves a purchase the idempotency record. A lease that a late repetition takes soon expires.
  out.is_idempotent = is_of_buyer && !outlasts_reservation(s);
  return out;
}

// -- taking leases --------------------------------------------------------------------------------

bool saga::needs_leases() const { return current_.purchase.quota.has_value(); }

bool saga::is_too_large_to_wait() const {
  return needs_leases() && current_.purchase.quota->pieces > unpaid_pieces_max(current_, ctx_);
}

void saga::ask_for_lease(step_kind kind, std::optional<checkout_id> rival) {
  add_event(lease_asked{.kind = kind, .rival = rival});
  send_pending_steps();
}

void saga::on_lease_answer(const step& done, const receive_answer& c) {
  if (current_.release_target == release_target::cancelled)
    return release_reserved_stock(release_target::cancelled);
  if (done.kind == step_kind::check_payer) return on_check_payer_answer(c);
  if (done.kind == step_kind::replace_rival) {
    // A rival that was paid or has expired meanwhile has made room as well.
    if (!c.refused || c.refused->code == code::checkout_completed ||
        c.refused->code == code::reservation_expired)
      return ask_for_lease(step_kind::lease);
    return on_lease_refused(
        quota::too_much_reserved_problem(unpaid_pieces_max(current_, ctx_)).with("scope", "buyer"));
  }
  auto answer = reply_to_sent<quota::take_lease>(c);
  if (!answer) return on_lease_refused(answer.problem());
  const bool is_of_buyer = done.kind == step_kind::lease;
  if (answer->payer) {
    add_event(lease_asked{.kind = step_kind::check_payer, .payer = answer->payer});
    return send_pending_steps();
  }
  if (answer->rival) return ask_for_lease(step_kind::replace_rival, answer->rival);
  if (answer->refusal)
    return on_lease_refused(
        std::move(*answer->refusal).with("scope", is_of_buyer ? "buyer" : "network"));
  add_event(lease_granted{.may_pay = is_of_buyer ? answer->may_pay : current_.lease->may_pay,
                          .debit_max = answer->debit_max});
  if (current_.phase == phase::awaiting_payment) return send_first_payment_step();
  if (is_of_buyer && !current_.payment_method && answer->pieces > ordinary_pieces_max)
    return ask_for_lease(step_kind::network_lease);
  send_pending_steps();
}

/// Any other refusal comes from a checkout that no longer exists, and so cannot pay.
void saga::on_check_payer_answer(const receive_answer& c) {
  if (c.refused && c.refused->code == code::payment_pending)
    return on_lease_refused(
        problem{code::payment_pending, "You are already paying for this in another checkout."}
            .with("reason", "other_checkout")
            .with("checkout_id", to_text(current_.lease->payer->by)));
  add_event(payer_checked{});
  ask_for_lease(step_kind::lease);
}

void saga::on_lease_refused(problem why) {
  if (current_.phase == phase::awaiting_payment) return refuse_payment(std::move(why));
  add_event(lease_refused{std::move(why)});
  release_reserved_stock(release_target::open);
}

/// A debit keeps the stock reserved for days, and so can a capture that the provider does not
/// answer. The saga does not wait for the quota's answer.
void saga::renew_lease_until_outcome() {
  if (current_.lease)
    add_effect(make_lease_effect(current_, ctx_,
                                 {.kind = step_kind::lease, .attempt = current_.lease->number}));
}

void saga::set_hold_timer(instant network_lease_at) {
  const auto end = *current_.expires_at;
  const auto at = std::max(needs_leases() ? std::min(network_lease_at, end) : end, ctx_.now);
  add_effect(set_timer_at<command>(hold_timer, at, expire_reservation{current_.round}));
}

void saga::ask_network_if_idle() {
  const bool is_idle = current_.phase == phase::reserved;
  if (!is_idle && current_.phase != phase::reserving && current_.phase != phase::awaiting_payment)
    return;
  set_hold_timer(is_idle ? *current_.expires_at : ctx_.now + network_lease_delay);
  if (is_idle && needs_leases()) ask_for_lease(step_kind::network_lease);
}

// -- ending leases --------------------------------------------------------------------------------

void saga::end_leases() {
  if (!current_.lease) return;
  quota::end_lease end{.number = current_.lease->number,
                       .strikes = count_strikes(current_, ctx_.now)};
  if (current_.lease->has_asked_network)
    add_effect(make_end_of_lease(quota_of_step(current_, ctx_, step_kind::network_lease), end));
  end.declines = current_.lease->declines;
  end.clears_strikes = current_.group && current_.purchase.total.amount > 0;
  if (current_.purchase.terms.recall_ms) end.debit = current_.purchase.total.amount;
  add_effect(make_end_of_lease(quota_of_step(current_, ctx_, step_kind::lease), end));
}

/// The request for a lease may have arrived after the message that ends it.
void saga::end_unneeded_lease(const step& done) {
  const bool has_ended = current_.group || current_.phase == phase::open ||
                         current_.phase == phase::expired || current_.phase == phase::cancelled;
  if (has_ended && current_.lease)
    add_effect(
        make_end_of_lease(quota_of_step(current_, ctx_, done.kind), {.number = done.attempt}));
}

void saga::count_decline(const std::string& decline_code) {
  if (!needs_leases() || decline_code == psp::provider_refused || decline_code == "cancelled")
    return;
  add_event(decline_counted{});
  add_effect(
      send_to(quota_of_step(current_, ctx_, step_kind::network_lease), quota::count_decline{}));
  add_effect(send_to(
      quota::of_market(ctx_.parts),
      quota::count_decline{.alert_at = market::safeguards_in(ctx_).declines_per_hour.value}));
}

}  // namespace resalehub::checkout
