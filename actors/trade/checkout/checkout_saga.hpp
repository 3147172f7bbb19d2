#pragma once
/// The saga of a purchase. Included only by the sources of this folder.
///
///   open -> reserving -> reserved -> awaiting_payment -> completing -> completed
///
/// A `start` with a `completion` passes `open` in its first decision, and is answered at the end.
///
/// A failure, a cancellation or the end of the reservation leads through `voiding` (until the
/// payment is cancelled, or captured after all) and `releasing` (until the listings have their
/// stock back) to open, expired or cancelled. So no stock stays reserved when a checkout has ended,
/// and no payment stays captured without orders.
///
/// A payment that needs a second step returns the checkout to `reserved`, so that the buyer can
/// also choose another method. That payment is captured only if the checkout resumes it;
/// money that the bank has sent at once is refunded otherwise. While a debit is clearing, the
/// reservation does not expire and the checkout cannot be cancelled.
///
/// If the buyer has reserved a wanted item in another checkout, that one is cancelled first and the
/// item reserved again (`take_over`): a buyer who starts again is not blocked by the first
/// attempt. Only the latest reservation can take over others, so two checkouts never wait for each
/// other.
///
/// A reservation begins with a lease at the buyer's quota
/// (checkout_leases.cpp).
///
/// Every phase that waits has its unanswered steps in `state::pending_steps`; the next phase begins
/// when there are none. The node may stop after any commit: the runtime delivers the steps again.
/// Late or repeated answers belong to steps that are not pending. They are ignored, unless they
/// report a reservation or claim that is not needed any more: this is released.

#include <utility>

#include "actors/entity/state_machine.hpp"
#include "actors/ports/psp.hpp"
#include "actors/trade/checkout/checkout.hpp"

namespace resalehub::checkout {

/// The delay before the retry of a step that was refused but must succeed.
inline constexpr milliseconds step_retry_delay{5000};

/// A reservation that is unpaid for this long counts for its network address.
inline constexpr milliseconds network_lease_delay = std::chrono::minutes{2};
inline constexpr const char* hold_timer = "hold";

inline constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<start>, role::buyer, phase::open},
    {phase::open, action<reserve>, role::buyer, phase::reserving},
    {phase::open, action<complete>, role::buyer, phase::reserving},
    {phase::open, action<cancel>, role::buyer, phase::cancelled},
    {phase::open, action<update>, role::buyer, phase::open},
    {phase::reserving, action<cancel>, role::buyer, phase::reserving},
    {phase::reserving, action<reserved>, role::system, phase::reserved},
    {phase::reserving, action<releasing_started>, role::system, phase::releasing},
    {phase::reserved, action<complete>, role::buyer, phase::awaiting_payment},
    {phase::reserved, action<cancel>, role::buyer, phase::releasing},
    {phase::reserved, action<update>, role::buyer, phase::reserved},
    {phase::reserved, action<extend>, role::buyer, phase::reserved},
    {phase::reserved, action<payment_started>, role::system, phase::awaiting_payment},
    {phase::reserved, action<payment_resumed>, role::system, phase::awaiting_payment},
    {phase::reserved, action<releasing_started>, role::system, phase::releasing},
    {phase::awaiting_payment, action<cancel>, role::buyer, phase::voiding},
    {phase::awaiting_payment, action<voiding_started>, role::system, phase::voiding},
    {phase::awaiting_payment, action<payment_refused>, role::system, phase::reserved},
    {phase::awaiting_payment, action<payment_captured>, role::system, phase::completing},
    {phase::voiding, action<cancel>, role::buyer, phase::voiding},
    {phase::voiding, action<releasing_started>, role::system, phase::releasing},
    {phase::voiding, action<payment_captured>, role::system, phase::completing},
    {phase::releasing, action<cancel>, role::buyer, phase::releasing},
    {phase::releasing, action<reopened>, role::system, phase::open},
    {phase::releasing, action<expired>, role::system, phase::expired},
    {phase::releasing, action<cancelled>, role::system, phase::cancelled},
    {phase::completing, action<completed>, role::system, phase::completed},
});

problem reservation_expired_problem();
problem checkout_completed_problem();
problem payment_pending_problem();

/// Returns the pieces that count against `unpaid_pieces`.
std::int64_t count_pieces(const start& c);
/// Returns the command of a step `lease`, `network_lease`, `replace_rival` or `check_payer`.
send make_lease_effect(const state& s, const context& ctx, const step& which);

/// Builds one decision of a checkout. Each event is applied to `current_state()` as soon as it is
/// added, so the following functions work with the new state.
class saga {
 public:
  saga(const state& s, const context& ctx) : current_(s), ctx_(ctx) {}

  const state& current_state() const { return current_; }
  decision<event> take_decision() && { return std::move(decision_); }

  // -- for the buyer's commands ---
  void add_event(event e);
  void add_effect(effect e) { decision_.effects.push_back(std::move(e)); }
  void set_reply(resalehub::reply what) { decision_.reply = std::move(what); }

  /// Reserves the stock of all lines. If there is a `payment_method`, the payment follows.
  void reserve(const deferred_request& asked, milliseconds reservation_ms,
               std::optional<std::string> payment_method);
  void extend_reservation(instant expires_at);
  /// Starts the payment for the reserved stock.
  void pay(const deferred_request& asked, const std::string& payment_method);
  /// Cancels a payment that was interrupted by its second step. The checkout need not wait for
  /// that, because it has not asked for the capture.
  void drop_payment();
  /// Cancels the payment and releases the stock. The reply follows when the checkout is cancelled.
  void cancel(const deferred_request& asked);

  // -- the checkout's own commands ---
  void handle(const receive_answer& c);
  void handle(const report_payment& c);
  void handle(const expire_reservation& c);
  void handle(const retry_step& c);

 private:
  using reply_content = decltype(deferred_reply::content);

  template <class Event>
  void change_phase(Event e);
  void send_pending_steps();
  void reply_to(const deferred_request& asked, reply_content what);
  void reply_to_deferred_requests(const reply_content& to_waiting,
                                  const reply_content& to_cancelling);

  void on_unexpected_answer(const step& done, const receive_answer& c);
  void on_hold_answer(const step& done, const receive_answer& c);
  bool take_over_buyers_other_reservation(const step& refused, const problem& why);
  void on_take_over_answer(const step& done);
  void on_claim_cart_answer(const receive_answer& c);
  void on_check_buyer_answer(const receive_answer& c);
  void on_complete_cart_answer(const step& done, const receive_answer& c);

  /// Begins the next phase if no step is pending.
  void continue_if_all_answered();
  void finish_reserving();
  void finish_releasing();
  void send_first_payment_step();
  void charge_buyer();
  void resume_payment();
  void finish_voiding();
  void on_payment_captured(bool is_debit = false);
  void on_payment_failed(const std::string& decline_code);
  void refuse_payment(problem why);
  void cancel_payment(release_target next);
  void release_reserved_stock(release_target next);
  void unclaim_cart(std::uint32_t attempt);
  void retry_step_later(const step& refused, code why);

  // -- checkout_leases.cpp ---
  bool needs_leases() const;
  /// Returns true if the stock may be reserved only for a payment, not between two attempts.
  bool is_too_large_to_wait() const;
  void ask_for_lease(step_kind kind, std::optional<checkout_id> rival = {});
  void on_lease_answer(const step& done, const receive_answer& c);
  void on_check_payer_answer(const receive_answer& c);
  void on_lease_refused(problem why);
  void end_unneeded_lease(const step& done);
  void end_leases();
  void renew_lease_until_outcome();
  void count_decline(const std::string& decline_code);
  /// Sets the timer for the end of the reservation, or for an earlier lease of the network address.
  void set_hold_timer(instant network_lease_at);
  void ask_network_if_idle();

  state current_;
  const context& ctx_;
  decision<event> decision_;
};

}  // namespace resalehub::checkout
