#pragma once
/// One attempt to pay a checkout, with its refunds and chargebacks. It lives in the buyer's
/// partition and is the only entity that moves a buyer's money at the provider (ports/psp.hpp).
/// Captured money either pays the checkout's orders, each with its `share`, or is refunded by
/// itself. Refunds are parts of this entity, because one writer must keep them and the chargebacks
/// within each share.

#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "actors/entity/entity.hpp"
#include "actors/entity/ids.hpp"
#include "actors/ports/psp.hpp"

namespace resalehub::payment {

/// The index of all refunds. The key is the text of the refund's id, the value that of its payment.
inline constexpr std::string_view refunds_index = "refunds";
/// The index of the payments that have a failed refund or an open chargeback, newest first.
inline constexpr std::string_view attention_index = "payments/attention";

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
  std::vector<share> shares;  ///< their sum is `amount`
};
RESALEHUB_DESCRIBE_GROUP(details, buyer, amount, method, shares)

enum class refund_phase {
  requested,  ///< waits for the outcome of a chargeback or another refund
  submitted,
  succeeded,
  failed,      ///< the money is still owed; an operator can retry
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
};
RESALEHUB_DESCRIBE(refund, id, order, amount, reason, created_at, phase, attempt,
                   provider_reference)

struct chargeback {
  psp::chargeback_report reported;
  std::vector<share> shares;  ///< the orders that bear it; empty unless it is lost
};
RESALEHUB_DESCRIBE(chargeback, reported, shares)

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
};
RESALEHUB_DESCRIBE(state, id, checkout, details, created_at, phase, reference, action_url,
                   decline_code, captured, refunds, provider_refunds, chargebacks, confirming,
                   version)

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
struct retry_refund {  ///< Sent by an operator.
  refund_id id;
};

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
using event =
    std::variant<started, identified, action_required, confirming_changed, authorized,
                 capture_requested, captured, failed, voided, captured_late, refund_created,
                 refund_lowered, refund_moved, provider_refund_noted, chargeback_changed>;
RESALEHUB_DESCRIBE(started, id, checkout, details, at)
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

// -- queries of the buyer or the gateway ----------------------------------------------------------

struct read {};
struct read_refund {
  refund_id id;
};
RESALEHUB_DESCRIBE(read_refund, id)

// -- answers --------------------------------------------------------------------------------------

struct refund_view {
  refund_id id;
  resalehub::payment_id payment_id;
  std::optional<resalehub::order_id> order_id;
  refund_phase status;
  money amount;
  std::string reason;
  instant created_at;
};
struct chargeback_view {
  std::string provider_ref;
  psp::chargeback_status status;
  money amount;
};
BOOST_DEFINE_ENUM_CLASS(next_action_type, confirm, redirect)
struct next_action_view {
  next_action_type type;
  std::optional<std::string> url;
};
struct view {
  payment_id id;
  resalehub::checkout_id checkout_id;
  phase status;
  money amount;
  money captured;
  money refunded;
  money charged_back;
  std::optional<next_action_view> next_action;
  std::optional<std::string> decline_code;
  std::optional<std::string> provider_ref;
  std::vector<refund_view> refunds;
  std::vector<chargeback_view> chargebacks;
  instant created_at;
  std::uint64_t version;
  std::vector<std::string> allowed_actions;
};
RESALEHUB_DESCRIBE(refund_view, id, payment_id, order_id, status, amount, reason, created_at)
RESALEHUB_DESCRIBE(chargeback_view, provider_ref, status, amount)
RESALEHUB_DESCRIBE(next_action_view, type, url)
RESALEHUB_DESCRIBE(view, id, checkout_id, status, amount, captured, refunded, charged_back,
                   next_action, decline_code, provider_ref, refunds, chargebacks, created_at,
                   version, allowed_actions)

/// Body of the live message "payment.updated".
struct payment_updated {
  resalehub::payment_id payment_id;
  resalehub::checkout_id checkout_id;
  phase status;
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
    command_list<client_reply<view, cancel, confirm, show, psp::refresh>,
                 client_reply<refund_view, retry_refund>,
                 no_reply<start, capture, request_refund, psp::report, step, receive_answer>>,
    query_list<client_reply<view, read>, client_reply<refund_view, read_refund>>)

}  // namespace resalehub::payment
