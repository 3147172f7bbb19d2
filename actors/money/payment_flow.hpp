#pragma once
/// Builds the decisions of a payment. Included by payment.cpp and payment_flow.cpp only.
///
/// Answers, webhooks and polls all end in `take_report`, which moves the payment, its refunds and
/// its chargebacks only forward, so a late or repeated report changes nothing. `finish` compares
/// the states before and after, and derives the ledger's transactions and all messages from that.

#include "actors/entity/state_machine.hpp"
#include "actors/money/payment.hpp"

namespace resalehub::payment {

inline constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<start>, role::saga, phase::processing},
    {phase::absent, action<cancel>, role::saga, phase::voided},  // it has overtaken `start`
    {phase::absent, action<adopted>, role::system, phase::voided},
    {phase::processing, action<action_required>, role::system, phase::requires_action},
    {phase::processing, action<authorized>, role::system, phase::authorized},
    {phase::processing, action<failed>, role::system, phase::failed},
    {phase::processing, action<cancel>, role::buyer, phase::voided},
    {phase::processing, action<cancel>, role::saga, phase::voided},
    {phase::requires_action, action<confirm>, role::buyer, phase::requires_action},
    {phase::requires_action, action<authorized>, role::system, phase::authorized},
    {phase::requires_action, action<failed>, role::system, phase::failed},
    {phase::requires_action, action<cancel>, role::buyer, phase::voided},
    {phase::requires_action, action<cancel>, role::saga, phase::voided},
    {phase::authorized, action<capture_requested>, role::system, phase::capture_pending},
    {phase::authorized, action<failed>, role::system, phase::failed},
    {phase::authorized, action<cancel>, role::buyer, phase::voided},
    {phase::authorized, action<cancel>, role::saga, phase::voided},
    {phase::capture_pending, action<captured>, role::system, phase::captured},
    {phase::capture_pending, action<failed>, role::system, phase::failed},
    {phase::failed, action<captured_late>, role::system, phase::auto_refund},
    {phase::voided, action<captured_late>, role::system, phase::auto_refund},
});

/// The transitions of a refund, which begins as `requested`. Paying it by hand is not among them.
inline constexpr auto refund_moves = std::to_array<std::pair<refund_phase, refund_phase>>({
    {refund_phase::requested, refund_phase::submitted},
    {refund_phase::requested, refund_phase::succeeded},  // it was started at the provider
    {refund_phase::requested, refund_phase::superseded},
    {refund_phase::submitted, refund_phase::succeeded},
    {refund_phase::submitted, refund_phase::failed},
    {refund_phase::submitted, refund_phase::requested},  // refused during a chargeback
    {refund_phase::succeeded, refund_phase::reversed},
    {refund_phase::failed, refund_phase::requested},
    {refund_phase::failed, refund_phase::superseded},
    {refund_phase::reversed, refund_phase::requested},
    {refund_phase::reversed, refund_phase::superseded},
});

/// Each event is applied to `current_state()` as soon as it is added.
class flow {
 public:
  flow(const state& s, const context& ctx) : before_(s), current_(s), ctx_(ctx) {}

  const state& current_state() const { return current_; }
  void add_event(event e);
  /// Sends a step, unless it is not needed any more.
  void send_step(const step& which);
  void request_capture();
  void move_refund(std::uint32_t number, refund_phase to);
  void take_answer(const receive_answer& answer);
  /// `cause` is the step that the report answers.
  void take_report(psp::report report, const step& cause);
  /// Stores a new or changed chargeback. Divides its money again if that or its order has changed.
  void store_chargeback(const psp::chargeback_report& reported, std::optional<order_id> order);
  /// Starts the payment and its authorisation. Only that call has the sales, because storing them
  /// would enlarge every purchase. The outbox repeats it unchanged until the provider has answered.
  void begin(started e);
  void end_fraud_warning();
  void lift_buyer_stop();
  /// Refunds what is left of a late payment, or of lost orders if a person has decided so.
  void refund_money_without_order();
  void report_to_checkout();
  decision<event> finish(reply response = empty_reply());

 private:
  template <class Event>
  bool try_transition(Event e);
  std::optional<psp::request> request_for(const step& which) const;
  void repeat_later(step which);

  void take_status(const psp::report& report, const step& cause);
  void take_capture(std::int64_t amount, const step& cause);
  void take_clearing();
  void refund_late_payment(const refund_id& id, std::int64_t amount);
  void take_refund_outcomes(const psp::report& report);
  void follow_later_attempt(const psp::refund_report& reported);
  void take_lost_refund(const psp::refund_report& reported);
  void take_provider_refund(const psp::refund_report& reported);
  void take_chargeback(const psp::chargeback_report& reported);
  void take_fraud_warning();
  void store_division(const division& made);
  void replace_waiting_refunds(const std::vector<share>& parts);
  void lower_refund(std::uint32_t number, std::int64_t amount_max);

  void submit_refunds();
  void stop_warned_buyer();
  void update_inquiry();
  void count_decline();
  void count_chargebacks();
  void report_to_orders();
  void report_to_extra();
  void book_lost_sales();
  void reply_to_confirm();

  const state& before_;
  state current_;
  const context& ctx_;
  decision<event> decision_;
};

}  // namespace resalehub::payment
