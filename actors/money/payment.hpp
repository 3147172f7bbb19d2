#pragma once
/// One attempt to pay a checkout, with its refunds and chargebacks. It lives in the buyer's
/// partition and is the only entity that moves a buyer's money at the provider (ports/psp.hpp).
/// Captured money either pays the checkout's orders, each with its `share`, or is refunded by
/// itself. Refunds are parts of this entity, because one writer must keep them and the chargebacks
/// within each share.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "actors/accounts/person.hpp"
#include "actors/entity/entity.hpp"
#include "actors/entity/ids.hpp"
#include "actors/ports/psp.hpp"

namespace resalehub::payment {

/// The index of all refunds. The key is the text of the refund's id, the value that of its payment.
inline constexpr std::string_view refunds_index = "refunds";
/// The index of the payments that have an `attention_reason`, newest first.
inline constexpr std::string_view attention_index = "payments/attention";
/// Returns the name of the index of a buyer's declined payments, the latest decline first.
inline std::string declines_index(const user_id& buyer) { return "declines/" + to_text(buyer); }

/// A cardholder can dispute a payment for this long, so a fraud warning ends then.
inline constexpr milliseconds fraud_warning_duration = std::chrono::days{120};

// -- state: plain numbers are minor units of the payment's currency -------------------------------

enum class phase {
  absent,
  processing,       ///< the outcome of the authorisation is not known yet
  requires_action,  ///< the buyer must take a second step
  authorized,       ///< after a second step, waits until the checkout asks for the capture
  capture_pending,  ///< cannot be cancelled any more
  captured,
  failed,
  voided,
  auto_refund,  ///< money has arrived although the payment had failed or was voided
  // Views derive the following from the refunds and chargebacks of a captured payment.
  partially_refunded,
  refunded,
  charged_back,
  charge_won,
  charge_lost,
};
BOOST_DESCRIBE_ENUM(phase, absent, processing, requires_action, authorized, capture_pending,
                    captured, failed, voided, auto_refund, partially_refunded, refunded,
                    charged_back, charge_won, charge_lost)

/// The part of an amount that belongs to one order.
struct share {
  std::optional<order_id> order;  ///< empty for money that no order has got
  std::int64_t amount;
};
RESALEHUB_DESCRIBE(share, order, amount)

struct details {
  user_id buyer;
  money amount;
  std::string method;
  std::vector<share> shares;                 ///< their sum is `amount`
  since_format<8, bool> refuses_debit = {};  ///< see `psp::authorize`
  /// Takes the place of the checkout and the orders. The only share then has no order.
  since_format<8, extra_id> extra = {};
  since_format<9, std::vector<psp::paid_sale>> sales = {};
};
RESALEHUB_DESCRIBE_GROUP(details, buyer, amount, method, shares, refuses_debit, extra, sales)

enum class refund_phase {
  requested,  ///< waits for the outcome of a chargeback or another refund
  submitted,
  succeeded,
  failed,      ///< the money is still owed; an operator can retry, or pay by hand
  reversed,    ///< like `failed`, after a success
  superseded,  ///< the buyer has got the money in another way
};
BOOST_DESCRIBE_ENUM(refund_phase, requested, submitted, succeeded, failed, reversed, superseded)

struct refund {
  refund_id id;
  std::optional<order_id> order;
  std::int64_t amount;
  std::string reason;
  instant created_at;
  refund_phase phase = refund_phase::requested;
  std::uint32_t attempt = 0;  ///< how often it was submitted
  /// The provider's id of a refund that was started there. Such a refund is split by order.
  std::string provider_reference = {};
  bool waits_for_funds = false;  ///< like the next one, from the provider's report while submitted
  bool is_withheld = false;
  bool is_paid_by_hand = false;
  static constexpr std::string_view packed_only_if_set[] = {"waits_for_funds", "is_withheld",
                                                            "is_paid_by_hand"};
};
RESALEHUB_DESCRIBE(refund, id, order, amount, reason, created_at, phase, attempt,
                   provider_reference, waits_for_funds, is_withheld, is_paid_by_hand)

struct chargeback {
  psp::chargeback_report reported;
  std::vector<share> shares;  ///< the orders that bear it; empty unless the buyer has the money
  /// The order that it is known to concern. No other order bears what exceeds that one's share.
  std::optional<order_id> order = {};
  static constexpr std::string_view packed_only_if_set[] = {"order"};
};
RESALEHUB_DESCRIBE(chargeback, reported, shares, order)

/// Sent by an order: what its buyer demands back in a dispute or a return. An older claim than the
/// last one changes nothing.
struct note_claim {
  std::uint64_t order_version = 0;
  std::int64_t amount = 0;
  bool is_open = false;  ///< false: the case has ended without that refund
};
RESALEHUB_DESCRIBE(note_claim, order_version, amount, is_open)

/// How a lost chargeback or a refund by the provider was divided among several orders. Both vectors
/// are by the number of the share.
struct division {
  std::string reference;
  std::vector<std::int64_t> concerned;  ///< what the buyer was owed or demanded of each order
  std::vector<std::int64_t> parts;
};
RESALEHUB_DESCRIBE(division, reference, concerned, parts)

BOOST_DEFINE_ENUM_CLASS(warning_phase, open, ended)
/// The operator's decision about a payment whose orders were lost in a restore.
BOOST_DEFINE_ENUM_CLASS(lost_order_choice, undecided, refund, keep)

struct state {
  payment_id id;
  checkout_id checkout;
  payment::details details;
  instant created_at;
  payment::phase phase = phase::absent;
  std::string reference;  ///< the provider's id of this payment
  std::string action_url;
  std::string decline_code;
  std::int64_t captured = 0;
  std::vector<refund> refunds;
  std::set<std::string> provider_refunds;  ///< the provider's own refunds that were handled
  std::vector<chargeback> chargebacks;
  std::optional<request_id> confirming;  ///< the `confirm` whose reply is deferred
  std::uint64_t version = 0;
  std::map<order_id, note_claim> claims;
  std::vector<division> divisions;
  bool is_clearing = false;  ///< see `psp::report::is_clearing`; it stays set afterwards
  std::optional<warning_phase> fraud_warning;
  /// An inquiry or the fraud warning is open. It is stored, so that the index rows of a payment
  /// from an older version stay as they are.
  bool is_under_inquiry = false;
  since_format<9, lost_order_choice> lost_orders = {};
  /// The fraud warning stops the buyer's purchases until then. A refund does not end that, because
  /// the buyer can cause one.
  since_format<10, instant> stops_buyer_until = {};
  static constexpr std::string_view packed_only_if_set[] = {"claims", "divisions", "is_clearing",
                                                            "fraud_warning", "is_under_inquiry"};
};
RESALEHUB_DESCRIBE(state, id, checkout, details, created_at, phase, reference, action_url,
                   decline_code, captured, refunds, provider_refunds, chargebacks, confirming,
                   version, claims, divisions, is_clearing, fraud_warning, is_under_inquiry,
                   lost_orders, stops_buyer_until)

inline bool has_lost_orders(const state& s, lost_order_choice choice) {
  return s.lost_orders && *s.lost_orders == choice;
}

// -- commands -------------------------------------------------------------------------------------

/// Sent by the checkout. The payment is captured as soon as it is authorised, unless it needs a
/// second step. The checkout gets each outcome as `checkout::report_payment`.
struct start {
  payment::details details;
};
struct capture {};  ///< Sent by the checkout if it still wants the money after a second step.
struct cancel {};   ///< Sent by the checkout or the buyer.
struct confirm {};  ///< Sent by the buyer after the second step. The reply waits for the outcome.
/// Sent by the buyer. Changes nothing; unlike that of a query, its reply is stored for retries.
struct show {};
/// Sent by an order, which limits the number of its refunds. It is never refused: the amount is
/// lowered to what is left of the order's share.
struct request_refund {
  refund_id id;  ///< has the buyer's slot
  money amount;
  std::string reason;
};
struct retry_refund {  ///< Sent by an operator or an approval, like the next one.
  refund_id id;
};
/// The owner has paid a failed refund to the buyer without the provider.
struct mark_refund_paid {
  refund_id id;
};
/// Names the order that a chargeback concerns, before or after it is lost.
struct assign_chargeback {
  text<1, 200, text_form::printable_ascii> provider_ref;
  id_text order_id;
};
struct dismiss_warning {};  ///< Also sent by staff, and by a timer after `fraud_warning_duration`.
/// Sent by the gateway. Stops the buyer of an open fraud warning that has not done so yet.
struct enforce_warning {
  static constexpr std::uint32_t since_format = 10;
};
/// Sent by staff before the gateway submits evidence. It changes nothing, but is audited. It is
/// refused unless this chargeback or inquiry waits for an answer.
struct answer_chargeback {
  text<1, 200, text_form::printable_ascii> provider_ref;
  /// Only in the request's body: the gateway puts it before the records.
  resalehub::since_format<9, text<1, 4000, text_form::paragraph>> argument = {};
  static constexpr std::uint32_t since_format = 8;
};
/// Like `answer_chargeback`, before staff read the evidence.
struct draft_answer {
  text<1, 200, text_form::printable_ascii> provider_ref;
  static constexpr std::uint32_t since_format = 9;
};
/// Sent after a restore. Takes the report, and creates the payment if the restore has lost it.
struct reconcile {
  psp::changed_payment listed;
  psp::report report;
  instant restored_at;
  static constexpr std::uint32_t since_format = 9;
};
/// Sent by an operator or an approval, like the next one, to a payment whose orders are lost.
struct refund_lost_orders {
  static constexpr std::uint32_t since_format = 9;
};
/// The buyer has got the goods. The sellers get their earnings, and the market the rest.
struct keep_lost_orders {
  static constexpr std::uint32_t since_format = 9;
};
RESALEHUB_DESCRIBE(reconcile, listed, report, restored_at)

BOOST_DEFINE_ENUM_CLASS(step_kind, authorize, confirm, capture, cancel, look_up, refund,
                        report_to_order)
/// A request to the provider or to an order. It is the tag of its delivery, and the command of the
/// timer that repeats it.
struct step {
  step_kind kind;
  std::uint32_t number = 0;   ///< position of the refund or the share
  std::uint32_t repeats = 0;  ///< determines the backoff
};
RESALEHUB_DESCRIBE(start, details)
RESALEHUB_DESCRIBE(request_refund, id, amount, reason)
RESALEHUB_DESCRIBE(retry_refund, id)
RESALEHUB_DESCRIBE(mark_refund_paid, id)
RESALEHUB_DESCRIBE(assign_chargeback, provider_ref, order_id)
RESALEHUB_DESCRIBE(answer_chargeback, provider_ref, argument)
RESALEHUB_DESCRIBE(draft_answer, provider_ref)
RESALEHUB_DESCRIBE(step, kind, number, repeats)

// -- events ---------------------------------------------------------------------------------------

struct started {
  payment_id id;
  checkout_id checkout;
  payment::details details;
  instant at;
};
struct identified {
  std::string reference;
};
struct action_required {
  std::string url;
};
struct confirming_changed {
  std::optional<request_id> request;
};
struct authorized {};
struct capture_requested {};
struct captured {};
struct failed {
  std::string decline_code;
};
struct voided {};
struct captured_late {
  std::int64_t amount;
};
struct refund_created {
  payment::refund refund;
};
struct refund_lowered {
  std::uint32_t number;
  std::int64_t amount;  ///< the new amount
};
struct refund_moved {
  std::uint32_t number;
  refund_phase to;
};
struct provider_refund_noted {
  std::string reference;
};
struct chargeback_changed {
  payment::chargeback chargeback;
};
struct chargeback_amended {  ///< Its status is the same, so the buyer gets no notice.
  payment::chargeback chargeback;
};
struct claim_noted {
  order_id order;
  note_claim claim;
};
struct divided {  ///< Replaces the division with its reference. Without parts, it erases that.
  payment::division division;
};
struct clearing_started {};
struct refund_pending {
  std::uint32_t number;
  bool waits_for_funds;
  bool is_withheld;
};
struct refund_paid_by_hand {
  std::uint32_t number;
};
struct fraud_warning_changed {
  warning_phase to;
};
struct buyer_stop_changed {
  std::optional<instant> until;  ///< empty: the stop is lifted
};
struct inquiry_changed {
  bool is_open;
};
/// Takes the place of `started` for a payment that a restore has lost. It begins as `voided`.
struct adopted {
  started lost;
};
struct lost_orders_decided {
  lost_order_choice choice;
};
using event =
    std::variant<started, identified, action_required, confirming_changed, authorized,
                 capture_requested, captured, failed, voided, captured_late, refund_created,
                 refund_lowered, refund_moved, provider_refund_noted, chargeback_changed,
                 claim_noted, divided, clearing_started, refund_pending, refund_paid_by_hand,
                 fraud_warning_changed, inquiry_changed, chargeback_amended, adopted,
                 lost_orders_decided, buyer_stop_changed>;
RESALEHUB_DESCRIBE(buyer_stop_changed, until)
RESALEHUB_DESCRIBE(started, id, checkout, details, at)
RESALEHUB_DESCRIBE(adopted, lost)
RESALEHUB_DESCRIBE(lost_orders_decided, choice)
RESALEHUB_DESCRIBE(identified, reference)
RESALEHUB_DESCRIBE(action_required, url)
RESALEHUB_DESCRIBE(confirming_changed, request)
RESALEHUB_DESCRIBE(failed, decline_code)
RESALEHUB_DESCRIBE(captured_late, amount)
RESALEHUB_DESCRIBE(refund_created, refund)
RESALEHUB_DESCRIBE(refund_lowered, number, amount)
RESALEHUB_DESCRIBE(refund_moved, number, to)
RESALEHUB_DESCRIBE(provider_refund_noted, reference)
RESALEHUB_DESCRIBE(chargeback_changed, chargeback)
RESALEHUB_DESCRIBE(chargeback_amended, chargeback)
RESALEHUB_DESCRIBE(claim_noted, order, claim)
RESALEHUB_DESCRIBE(divided, division)
RESALEHUB_DESCRIBE(refund_pending, number, waits_for_funds, is_withheld)
RESALEHUB_DESCRIBE(refund_paid_by_hand, number)
RESALEHUB_DESCRIBE(fraud_warning_changed, to)
RESALEHUB_DESCRIBE(inquiry_changed, is_open)

// -- queries of the buyer or the gateway ----------------------------------------------------------

struct read {};
struct read_refund {
  refund_id id;
};
RESALEHUB_DESCRIBE(read_refund, id)
struct read_for_staff {
  static constexpr std::uint32_t since_format = 9;
};

// -- answers --------------------------------------------------------------------------------------

//! Money that goes back to the buyer of a payment.
struct refund_view {
  refund_id id;                      //!< Names the refund in `/v1/refunds/{id}`.
  resalehub::payment_id payment_id;  //!< Names the payment in `/v1/payments/{id}`.
  //! The refunded order. Null for money that no order has got, such as a late payment.
  std::optional<resalehub::order_id> order_id;
  //! `requested` waits for a chargeback or another refund, and `submitted` for the provider. After
  //! `failed` or `reversed` the money is still owed; `superseded`: the buyer got it in another way.
  refund_phase status;
  money amount;  //!< The sum that goes back to the buyer.
  //! An order's cause: `cancelled`, `returned`, `dispute`, `by_seller`, `by_operator` or
  //! `remainder`. Other values include `late_payment`, `extra`, and `provider` for a refund that
  //! was started there.
  std::string reason;
  instant created_at;            //!< When the refund was requested.
  bool waits_for_funds = false;  //!< True while the market lacks the funds at the provider.
  bool paid_by_hand = false;     //!< True if the owner has paid it without the provider.
};
//! A chargeback or an inquiry of the buyer's bank.
struct chargeback_view {
  std::string provider_ref;  //!< The payment provider's id of the chargeback.
  //! The `warning_` values belong to an inquiry. `won` and `lost` are from the market's side;
  //! `prevented` counts as lost if the provider has taken money.
  psp::chargeback_status status;
  money amount;                            //!< The contested sum.
  std::optional<instant> respond_by = {};  //!< The deadline for the market's evidence, or null.
  //! The order that it is known to concern, or null.
  std::optional<resalehub::order_id> order_id = {};
};
//! The part of a payment that pays one order.
struct share_view {
  resalehub::order_id order_id;  //!< Names the order in `/v1/orders/{id}`.
  money amount;                  //!< The order's part, before refunds.
};
BOOST_DEFINE_ENUM_CLASS(attention_reason, chargeback, inquiry, fraud_warning, refund_failed,
                        refund_waits_for_funds, order_lost)
BOOST_DEFINE_ENUM_CLASS(next_action_type, confirm, redirect)
//! The second step that the buyer must take, such as 3-D Secure.
struct next_action_view {
  //! `confirm`: call `POST /v1/payments/{id}/confirm`. `redirect`: send the buyer to `url` first.
  next_action_type type;
  //! The page of the second step. Null unless `type` is `redirect`.
  std::optional<std::string> url;
};
//! One attempt to pay a checkout or an extra, with its refunds and chargebacks.
struct view {
  payment_id id;  //!< Names the payment in `/v1/payments/{id}`.
  //! The checkout that it pays. It names nothing if `extra_id` is set.
  resalehub::checkout_id checkout_id;
  //! `processing` until the provider answers, `captured` once the money is taken, `voided` if
  //! cancelled, and `auto_refund` if money arrived too late and goes back. `charged_back` means an
  //! open chargeback, which ends as `charge_won` or `charge_lost` for the market.
  phase status;
  money amount;        //!< The sum to pay.
  money captured;      //!< The money taken from the buyer, before refunds.
  money refunded;      //!< The sum of the refunds that have succeeded.
  money charged_back;  //!< The money that the buyer has got back through chargebacks.
  std::optional<next_action_view> next_action;  //!< Null unless `status` is `requires_action`.
  //! The reason for a failure, such as `debit_too_large`. Otherwise null.
  std::optional<std::string> decline_code;
  //! The payment provider's id of the payment. Null until it is known.
  std::optional<std::string> provider_ref;
  std::vector<refund_view> refunds;          //!< All refunds, oldest first.
  std::vector<chargeback_view> chargebacks;  //!< All chargebacks and inquiries of the buyer's bank.
  instant created_at;                        //!< When the attempt began.
  std::uint64_t version;                     //!< Grows with each change of the payment.
  //! The buyer's possible actions now: `confirm`, `cancel`.
  std::vector<std::string> allowed_actions;
  //! Each order's part. Empty until the capture, and for an extra.
  std::vector<share_view> orders = {};
  /// The buyer must not learn of a fraud warning.
  //! The reasons why staff must look at the payment. Always empty for the buyer.
  std::vector<attention_reason> attention = {};
  //! The extra that it pays. Null for a checkout.
  since_format<8, resalehub::extra_id> extra_id = {};
  static constexpr std::string_view packed_only_if_set[] = {"attention"};
};
RESALEHUB_DESCRIBE(refund_view, id, payment_id, order_id, status, amount, reason, created_at,
                   waits_for_funds, paid_by_hand)
RESALEHUB_DESCRIBE(chargeback_view, provider_ref, status, amount, respond_by, order_id)
RESALEHUB_DESCRIBE(share_view, order_id, amount)
RESALEHUB_DESCRIBE(next_action_view, type, url)
RESALEHUB_DESCRIBE(view, id, checkout_id, status, amount, captured, refunded, charged_back,
                   next_action, decline_code, provider_ref, refunds, chargebacks, created_at,
                   version, allowed_actions, orders, attention, extra_id)

struct lost_sale_view {
  resalehub::order_id order_id;
  person seller;
  money earning;
};
struct staff_view {
  view payment;
  std::optional<person> buyer = {};  ///< empty if a restore has lost that, too
  std::vector<lost_sale_view> lost_sales = {};
  //! Until then, the payment's fraud warning stops the buyer's purchases, unless it is dismissed.
  since_format<10, instant> stops_buyer_until = {};
};
RESALEHUB_DESCRIBE(lost_sale_view, order_id, seller, earning)
RESALEHUB_DESCRIBE(staff_view, payment, buyer, lost_sales, stops_buyer_until)

struct contested_orders {
  std::string reference;  ///< the provider's id of the payment
  std::vector<order_id> orders = {};
};
RESALEHUB_DESCRIBE(contested_orders, reference, orders)

/// The reply to `reconcile`: the amounts booked from the provider's reports since the restore.
struct reconciled {
  user_id buyer;
  std::int64_t captured = 0;
  std::int64_t refunded = 0;
  std::int64_t contested = 0;      ///< by new or changed chargebacks
  std::int64_t without_order = 0;  ///< also money that is still clearing
  /// The part of `refunded` that has replaced refunds which people asked of the restored market.
  std::int64_t merged = 0;
  std::vector<psp::paid_sale> lost_sales = {};
};
RESALEHUB_DESCRIBE(reconciled, buyer, captured, refunded, contested, without_order, merged,
                   lost_sales)

/// Body of the live message "payment.updated".
struct payment_updated {
  resalehub::payment_id payment_id;    //!< Names the payment in `/v1/payments/{id}`.
  resalehub::checkout_id checkout_id;  //!< The checkout that it pays.
  phase status;                        //!< The payment's `status` after the change.
};
/// Data of the public events "payment.*".
struct event_data {
  user_id buyer_id;
  resalehub::checkout_id checkout_id;
  phase status;
  money amount;
};
/// Data of the public events "refund.*".
struct refund_event_data {
  resalehub::refund_id refund_id;
  user_id buyer_id;
  std::optional<resalehub::order_id> order_id;
  money amount;
};
RESALEHUB_DESCRIBE(payment_updated, payment_id, checkout_id, status)
RESALEHUB_DESCRIBE(event_data, buyer_id, checkout_id, status, amount)
RESALEHUB_DESCRIBE(refund_event_data, refund_id, buyer_id, order_id, amount)

RESALEHUB_PROTOCOL(
    payment_id, view,
    command_list<client_reply<view, cancel, confirm, show, psp::refresh, assign_chargeback,
                              dismiss_warning, refund_lost_orders, keep_lost_orders>,
                 internal_reply<reconciled, reconcile>,
                 client_reply<refund_view, retry_refund, mark_refund_paid>,
                 internal_reply<contested_orders, answer_chargeback, draft_answer>,
                 no_reply<start, capture, request_refund, note_claim, psp::report, step,
                          receive_answer, enforce_warning>>,
    query_list<client_reply<view, read>, client_reply<refund_view, read_refund>,
               client_reply<staff_view, read_for_staff>>)

}  // namespace resalehub::payment
