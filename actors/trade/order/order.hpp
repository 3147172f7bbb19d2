#pragma once
/// An order lists what one seller has sold in one purchase, and follows it until it is closed,
/// cancelled or refunded (docs/rules/orders.md). The checkout places it after the payment was
/// captured. The buyer, the seller and operators act on it.
///
/// The order decides how much the buyer gets back, and the payment carries that out. Each item is
/// refunded and restocked at most once. Only amounts that the payment has reported reach the
/// ledger. An order of an earlier market is only a record (history/order_adoption.hpp).

#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "actors/accounts/departure_commands.hpp"
#include "actors/accounts/user/user.hpp"
#include "actors/catalog/shipping.hpp"
#include "actors/entity/entity.hpp"
#include "actors/entity/ids.hpp"
#include "actors/entity/state_machine.hpp"
#include "actors/money/ledger.hpp"
#include "actors/money/payment.hpp"
#include "actors/money/payment_reports.hpp"
#include "actors/trade/dispute/dispute.hpp"
#include "actors/trade/dispute/dispute_claim.hpp"
#include "actors/trade/order/cancellation_state.hpp"
#include "actors/trade/order/credit_state.hpp"
#include "actors/trade/order/order_address_state.hpp"
#include "actors/trade/order/order_label_state.hpp"
#include "actors/trade/order/order_terms.hpp"
#include "actors/trade/sale_line.hpp"

namespace resalehub::order {

inline constexpr std::size_t pickup_tries_max = 5;
/// Limit of the partial refunds that the seller and operators start.
inline constexpr std::int64_t refunds_max = 20;
inline constexpr std::size_t disputes_max = 3;
inline constexpr std::int64_t returns_max = 5;
/// The buyer is notified of each.
inline constexpr std::int64_t tracking_corrections_max = 5;
/// After this many withdrawals, the buyer can only withdraw from all that is left.
inline constexpr std::size_t partial_withdrawals_max = 5;
/// Beyond this length, the history gets no entries for what banks and the provider have done.
inline constexpr std::size_t history_entries_max = 200;

/// Returns the name of the index that lists a buyer's orders, newest first. Its rows have no value.
/// The orders of a seller are in `earning::sales_index`.
std::string buyer_orders_index(const user_id& buyer);

/// An order group is no entity. Its id follows from that of the checkout, which lists its orders.
inline order_group_id group_of(const checkout_id& id) { return {id.slot, id.unique}; }
inline checkout_id checkout_of(const order_group_id& id) { return {id.slot, id.unique}; }

/// The coupons on one whole line, in minor units, by who pays for them.
struct line_discount {
  std::int64_t seller = 0;
  std::int64_t marketplace = 0;
};
RESALEHUB_DESCRIBE(line_discount, seller, marketplace)

/// The facts of the sale. Add new fields of an order here.
struct details {
  order_group_id group;               ///< id that all orders of one purchase share
  std::optional<payment_id> payment;  ///< empty if the purchase was free
  user_id buyer;
  user_id seller;
  std::vector<sale_line> lines;
  std::map<std::uint32_t, line_discount> discounts = {};  ///< by the number of the line
  shipping_method delivery = shipping_method::standard;
  std::int64_t delivery_fee = 0;  ///< in minor units
  std::optional<user::address> address = {};
  money total;  ///< paid by the buyer: lines, buyer's fee and delivery fee, less the discounts
  instant placed_at;
  order::terms terms = {};
  std::optional<label_terms> label = {};  ///< set if the seller can get a shipping label
};
RESALEHUB_DESCRIBE_GROUP(details, group, payment, buyer, seller, lines, discounts, delivery,
                         delivery_fee, address, total, placed_at, terms, label)

BOOST_DEFINE_ENUM_CLASS(postage_payer, buyer, seller)
/// The buyer's reason for a return. `faulty`: damaged, counterfeit or not as described.
BOOST_DEFINE_ENUM_CLASS(return_kind, faulty, unwanted)

// -- request bodies -------------------------------------------------------------------------------

//! The carrier and the tracking number of a sent parcel.
struct parcel {
  text<1, 60> carrier;  //!< The carrier's name as free text, such as "DHL".
  //! The carrier's number of the parcel; null if none was given.
  std::optional<text<1, 60>> tracking_number = {};
};
struct hand_over_body {
  //! The six digits of `fulfilment.pickup_code`, which the buyer shows to the seller.
  text<6, 6, text_form::printable_ascii> code;
};
//! Selects some pieces of one line of an order.
struct chosen_line {
  //! The `id` of an entry of the order's `lines`.
  text<1, 10, text_form::printable_ascii> line_id;
  bounded_integer<1, line_quantity_max> quantity;  //!< How many pieces of that line are meant.
};
struct return_body {
  text<1, 1000, text_form::paragraph> reason;  //!< The buyer's explanation, which the seller sees.
  //! The items to return. The default is all that are not refunded yet.
  std::optional<std::vector<chosen_line>> lines = {};
  //! The ids of up to 10 uploaded pictures.
  std::optional<std::vector<picture_id>> photos = {};
  //! `faulty` means damaged, counterfeit or not as described, and the seller pays the postage by
  //! default. Otherwise the buyer does.
  since_format<8, return_kind> kind = {};
};
//! Withdraws from a purchase from a business.
struct withdrawal_body {
  //! The items to withdraw from. The default is all of `withdrawal.left`.
  std::optional<std::vector<chosen_line>> lines = {};
};
//! Approves a requested return.
struct approval_body {
  //! Where the buyer sends the items. The default is the seller's latest address for this order, or
  //! else a saved one.
  std::optional<user::address> address = {};
  //! The default is `seller` for a `faulty` return, and otherwise `buyer`. For a `faulty` return,
  //! `buyer` counts only with a `reason`.
  std::optional<postage_payer> postage_paid_by = {};
  //! The items to take back; the default is all requested ones. A business must take back all.
  std::optional<std::vector<chosen_line>> lines = {};
  //! Explains why the seller declines the other items, or denies the fault.
  std::optional<text<1, 1000, text_form::paragraph>> reason = {};
};
//! The address to which the buyer sends a return.
struct return_address_body {
  user::address address;
};
//! Rejects a requested return.
struct rejection_body {
  //! The seller's explanation. The buyer sees it as `return.rejection`.
  text<1, 1000, text_form::paragraph> reason;
};
struct receive_return_body {
  bool restock;  //!< True puts the arrived items back on sale.
  //! The items that have arrived, and are refunded. The default is the whole return.
  std::optional<std::vector<chosen_line>> lines = {};
};
//! Names an `amount`, or `lines` and `shipping`. With none of them, it refunds all that is left.
struct refund_body {
  id_text order_id;  //!< The order whose buyer gets the money.
  //! A price reduction, at most `totals.refundable`. Not with `lines` or `shipping`.
  std::optional<price> amount = {};
  //! Items to refund at what was paid for them. The order's last items include the remaining
  //! postage.
  std::optional<std::vector<chosen_line>> lines = {};
  //! Whether refunded items go back on sale. By default they do only if they were never sent.
  std::optional<bool> restock = {};
  //! The postage to refund, at most `totals.refundable_shipping`.
  std::optional<price> shipping = {};
};
RESALEHUB_DESCRIBE(parcel, carrier, tracking_number)
RESALEHUB_DESCRIBE(hand_over_body, code)
RESALEHUB_DESCRIBE(chosen_line, line_id, quantity)
RESALEHUB_DESCRIBE(return_body, reason, lines, photos, kind)
RESALEHUB_DESCRIBE(withdrawal_body, lines)
RESALEHUB_DESCRIBE(approval_body, address, postage_paid_by, lines, reason)
RESALEHUB_DESCRIBE(return_address_body, address)
RESALEHUB_DESCRIBE(rejection_body, reason)
RESALEHUB_DESCRIBE(receive_return_body, restock, lines)
RESALEHUB_DESCRIBE(refund_body, order_id, amount, lines, restock, shipping)

// -- state ----------------------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(phase, absent, paid, accepted, shipped, delivered, received, completed,
                        closed, cancelled, refunded, disputed, return_requested, return_rejected,
                        returning, return_shipped)

/// The entries of an order's history. Each is also the public event "order.<name>".
BOOST_DEFINE_ENUM_CLASS(milestone, placed, accepted, shipped, delivered, received, completed,
                        closed, cancelled, refunded, disputed, dispute_ended, return_requested,
                        return_rejected, return_approved, return_shipped, return_cancelled,
                        returned, refund_requested, ship_reminded, receipt_reminded,
                        return_incomplete, charged_back, chargeback_reversed, refunded_by_provider,
                        refund_reversed, withdrawn, return_undelivered)

/// Why the order has asked for a refund. Its name is the `reason` of the refund.
BOOST_DEFINE_ENUM_CLASS(refund_cause, cancelled, returned, dispute, by_seller, by_operator,
                        remainder)

//! One step in the history of an order.
struct history_entry {
  milestone type;  //!< The step. Its public event is `order.` followed by this name.
  //! `buyer`, `seller`, `staff`, or `system` for a deadline, a scan or another automatic step.
  role by;
  instant occurred_at;  //!< When the order recorded the step.
  //! For `refund_requested`: names the refund in `/v1/refunds/{id}`. Null if the buyer gets no
  //! money, and for other steps.
  std::optional<resalehub::refund_id> refund_id = {};
  //! The sum of a refund, a chargeback or their reversal; otherwise null.
  std::optional<money> amount = {};
  //! For `refund_requested`: why it is made; otherwise null. `remainder` makes up for promised
  //! money that did not reach the buyer.
  std::optional<refund_cause> cause = {};
  //! The items of a return, a withdrawal or a dispute. Null for other steps, and if the order has
  //! only one line.
  since_format<8, std::vector<line_quantity>> lines = {};
  static constexpr std::string_view packed_only_if_set[] = {"cause"};
};
RESALEHUB_DESCRIBE(history_entry, type, by, occurred_at, refund_id, amount, cause, lines)

using quantities = std::map<std::uint32_t, std::int64_t>;  ///< by the number of the line

struct by_seller {};  ///< marks personal data of the seller

struct return_case {
  quantities items;
  std::optional<personal<std::string>> reason =
      {};  ///< empty if the return is the outcome of a dispute
  std::optional<personal<std::string, by_seller>> rejection = {};
  std::optional<parcel> shipment = {};
  std::optional<personal<std::vector<picture_id>>> photos = {};
  /// Set by the approval, from data format 7 on.
  std::optional<postage_payer> postage_paid_by = {};
  quantities declined = {};  ///< asked for, but not approved; not among `items`
  bool is_withdrawal = false;
  since_format<8, smaller_label> label = {};
  since_format<8, return_kind> kind = {};
  since_format<8, instant> refund_due_at = {};  ///< by law; see `deadline_of_sent_return`
  static constexpr std::string_view packed_only_if_set[] = {"photos", "postage_paid_by", "declined",
                                                            "is_withdrawal"};
};
RESALEHUB_DESCRIBE(return_case, items, reason, rejection, shipment, photos, postage_paid_by,
                   declined, is_withdrawal, label, kind, refund_due_at)

/// The items and the postage of one refund. They count as sold until the refund is paid.
struct refunded_parts {
  quantities items = {};
  std::int64_t shipping = 0;
  std::int64_t withheld = 0;   ///< for return labels
  quantities surcharges = {};  ///< their growth
};
RESALEHUB_DESCRIBE(refunded_parts, items, shipping, withheld, surcharges)

/// See sellers/withdrawal.hpp.
struct withdrawal {
  instant at;
  quantities items;
  bool is_waiting = true;  ///< the order has not started the refund or the return yet
};
RESALEHUB_DESCRIBE(withdrawal, at, items, is_waiting)

struct seller_address {  ///< A type of its own, because it is personal data of the seller.
  user::address address;
};
RESALEHUB_DESCRIBE(seller_address, address)

/// The amounts of an imported order that do not follow from its `details`, in minor units.
struct past_amounts {
  std::int64_t buyer_fee = 0;  ///< a part of the total
  std::int64_t refunded = 0;
  std::optional<std::int64_t> commission = {};  ///< after refunds; empty if it is not known
};
/// An order as an earlier market has left it.
struct past_order {
  checkout_id checkout;
  order::details details;
  phase status = phase::completed;
  std::optional<instant> status_at = {};  ///< when the order got this status
  std::optional<parcel> shipment = {};
  past_amounts amounts = {};
};
RESALEHUB_DESCRIBE(past_amounts, buyer_fee, refunded, commission)
RESALEHUB_DESCRIBE(past_order, checkout, details, status, status_at, shipment, amounts)

struct state {
  order_id id;
  checkout_id checkout;
  order::details details;
  order::phase phase = phase::absent;
  std::string last_action;             ///< the action that has led to the phase
  std::optional<instant> deadline;     ///< when the phase ends by itself
  std::optional<instant> reminder;     ///< when the side that has to act is reminded
  std::vector<history_entry> history;  ///< bounded by the limits above
  std::optional<parcel> shipment;
  std::string pickup_code;            ///< empty if there is none, or if it was used
  std::set<std::string> wrong_codes;  ///< a set, so that a retry does not use up another try
  std::optional<return_case> latest_return;
  std::vector<dispute_id> disputes;
  quantities disputed_items;           ///< of the latest dispute
  std::int64_t undisputed_amount = 0;  ///< paid for the other items; that dispute cannot refund it
  quantities refunded_items;
  report_payment reported;
  std::uint64_t version = 0;
  bool counts_parts = false;                     ///< see `parts_counted`
  std::int64_t refunded_shipping = 0;            ///< by refunds that have named the delivery fee
  std::optional<quantities> charged_back_items;  ///< see `ended_by_chargeback`
  std::optional<payment::note_claim> claim;      ///< the latest that was sent to the payment
  /// The buyer sees it only while the latest return is an approved one.
  std::optional<seller_address> return_address;
  std::optional<label_state> labels;
  std::vector<withdrawal> withdrawals;
  std::optional<past_amounts> imported;  ///< set if the order is from an earlier market
  since_format<8, std::map<refund_id, refunded_parts>> parts_by_refund;
  /// The bundle discount that each unrefunded piece of a line has lost, in minor units.
  since_format<8, quantities> surcharges;
  since_format<8, credit_state> credit;
  since_format<8, instant> outages_until = {};       ///< see outage_rules.hpp
  since_format<8, milliseconds> lost_since_receipt;  ///< extends the time for returns
  since_format<8, std::vector<address_change>> address_changes = {};
  since_format<8, bool> was_address_refused = {};  ///< since the latest change
  since_format<8, label_emails> emails = {};
  since_format<8, order::cancellation_request> cancellation_request;
  since_format<8, std::string> cancel_cause;
  since_format<9, instant> restored_at;  ///< see order_restore.hpp
  since_format<9, instant> stopped_at;   ///< see sending_stop.hpp
  since_format<9, std::int64_t> tracking_corrections = {};
  static constexpr std::string_view packed_only_if_set[] = {
      "counts_parts", "charged_back_items", "claim",   "return_address",
      "labels",       "withdrawals",        "imported"};
};
RESALEHUB_DESCRIBE(state, id, checkout, details, phase, last_action, deadline, reminder, history,
                   shipment, pickup_code, wrong_codes, latest_return, disputes, disputed_items,
                   undisputed_amount, refunded_items, reported, version, counts_parts,
                   refunded_shipping, charged_back_items, claim, return_address, labels,
                   withdrawals, imported, parts_by_refund, surcharges, credit, outages_until,
                   lost_since_receipt, address_changes, was_address_refused, emails,
                   cancellation_request, cancel_cause, restored_at, stopped_at,
                   tracking_corrections)
std::optional<instant> open_since(const state& s);
effect deadline_timer(const state& s);
/// Defined in actors/office/totals.cpp.
void add_figures(const state& s, figure_list& figures);

/// Returns the money of the order as the ledger has it. An imported order has none.
ledger::sale sale_of(const state& s);

// -- commands of people: the reply is the view ----------------------------------------------------

struct accept {};
struct ship {
  parcel body;
};
/// Replaces what the seller has entered with `ship`. It is a command of its own, so that a late
/// retry of `ship` cannot undo it.
struct correct_tracking {
  parcel body;
  static constexpr std::uint32_t since_format = 9;
};
/// A wrong code is not refused, because the try must be stored. The order then stays in its phase.
struct hand_over {
  hand_over_body body;
};
struct mark_delivered {};
struct confirm_receipt {};
struct waive_return {};  ///< The buyer gives up the rest of the return period.
/// A deadline or a dispute can approve a return without the seller. So the gateway adds an address
/// of the seller's account to each command that can lead there, as `saved_address`.
struct request_return {
  return_body body;
  std::optional<user::address> saved_address = {};
};
struct withdraw {
  withdrawal_body body = {};
  std::optional<user::address> saved_address = {};
};
struct approve_return {
  approval_body body = {};
  std::optional<user::address> saved_address = {};
};
struct set_return_address {
  return_address_body body;
};
struct reject_return {
  rejection_body body;
};
struct cancel_return {};
struct ship_return {
  parcel body;
};
struct receive_return {
  receive_return_body body;
};
/// The reply is the new refund. If the buyer has paid nothing for the items, it has no id.
struct refund {
  refund_body body;
};
struct open_dispute {  ///< The reply is the `dispute::view` of the new dispute.
  dispute::claim claim;
  dispute_terms terms;
  std::vector<dispute::statement> conversation = {};
  std::vector<dispute::attachment> photos = {};
  std::optional<user::address> saved_address = {};
  since_format<8, std::vector<chosen_line>> lines = {};
};

// -- the command of an import ---------------------------------------------------------------------
// The reply is empty, and says whether the order was created.

struct adopt {
  past_order past;
  std::uint64_t first_version = 0;
};
RESALEHUB_DESCRIBE(adopt, past, first_version)

// -- commands of other entities and of the timer: the reply is empty ------------------------------

struct place {  ///< Sent by the checkout to create the order.
  order::details details;
};
/// Sent by the dispute: the buyer keeps the items. It names the price and not the refund, so that
/// money which a chargeback has returned meanwhile is not refunded again.
struct end_dispute {
  std::optional<std::int64_t> reduced_price = {};  ///< in minor units; empty: nothing is refunded
  since_format<9, bool> is_awarded = {};           ///< by staff; also in the next two
};
struct demand_refund {  ///< Sent by the dispute: the disputed items are refunded.
  since_format<9, bool> is_awarded = {};
};
struct demand_return {  ///< Sent by the dispute: the buyer is refunded after a return.
  since_format<9, bool> is_awarded = {};
};
struct demand_replacement {};  ///< Sent by the dispute: the seller sends the items again.
using departure::end_trade;    ///< Ends what a banned or deleted person would have to do.
struct remind {
  instant due;  ///< a timer for another time than the current one changes nothing
};
struct expire {
  instant due;
};

RESALEHUB_DESCRIBE(ship, body)
RESALEHUB_DESCRIBE(correct_tracking, body)
RESALEHUB_DESCRIBE(hand_over, body)
RESALEHUB_DESCRIBE(request_return, body, saved_address)
RESALEHUB_DESCRIBE(withdraw, body, saved_address)
RESALEHUB_DESCRIBE(approve_return, body, saved_address)
RESALEHUB_DESCRIBE(set_return_address, body)
RESALEHUB_DESCRIBE(reject_return, body)
RESALEHUB_DESCRIBE(ship_return, body)
RESALEHUB_DESCRIBE(receive_return, body)
RESALEHUB_DESCRIBE(refund, body)
RESALEHUB_DESCRIBE(open_dispute, claim, terms, conversation, photos, saved_address, lines)
RESALEHUB_DESCRIBE(place, details)
RESALEHUB_DESCRIBE(end_dispute, reduced_price, is_awarded)
RESALEHUB_DESCRIBE(demand_refund, is_awarded)
RESALEHUB_DESCRIBE(demand_return, is_awarded)
RESALEHUB_DESCRIBE(remind, due)
RESALEHUB_DESCRIBE(expire, due)

/// Sent by the reconciliation after a restore, possibly several times.
struct note_restore {
  instant restored_at;
  static constexpr std::uint32_t since_format = 9;
};
RESALEHUB_DESCRIBE(note_restore, restored_at)

// -- events ---------------------------------------------------------------------------------------

struct placed {
  order_id id;
  checkout_id checkout;
  order::details details;
  std::string pickup_code = {};
};
struct advanced {  ///< The order has taken a row of its transition table.
  std::string action;
  phase to;
  history_entry entry;
};
struct fully_refunded {
  instant at;
};
struct reminded {
  history_entry entry;
};
struct shipment_recorded {
  parcel shipment;
};
struct tracking_corrected {
  parcel shipment;
};
/// The carrier has failed to deliver the parcel, so the order does not count as received yet.
struct receipt_postponed {
  instant until;  ///< the new deadline
};
RESALEHUB_DESCRIBE(receipt_postponed, until)
struct wrong_code_entered {
  std::string code;
};
struct pickup_code_renewed {
  std::string pickup_code;
};
struct return_changed {
  return_case latest;
};
struct dispute_linked {
  dispute_id dispute;
  since_format<8, quantities> items = {};  ///< empty: those of the open return, or else all
};
struct items_refunded {
  quantities items;
  bool restocked;
};
struct refund_requested {
  history_entry entry;
  std::optional<money> earning = {};  ///< that is left when all refunds are paid
  static constexpr std::string_view packed_only_if_set[] = {"earning"};
};
struct payment_reported {
  report_payment report;
};
struct chargeback_opened {};
struct inquiry_opened {};  ///< see `report_payment::is_under_inquiry`
/// Precedes the first money or item that goes back, from data format 7 on. An order without it
/// keeps the calculation by which its earlier refunds were posted (order_shares.hpp).
struct parts_counted {};
struct shipping_refunded {
  std::int64_t amount;
};
struct money_moved {  ///< A bank or the provider has changed what the buyer has got back.
  history_entry entry;
};
/// Only a chargeback makes these delivered items count as refunded.
struct ended_by_chargeback {
  quantities items;
};
struct sale_restored {};  ///< That chargeback was reversed, so its items count as sold again.
struct claim_changed {
  payment::note_claim claim;
};
struct return_address_set {
  seller_address to;
};
struct withdrawn {
  history_entry entry;
  quantities items;
};
struct withdrawals_taken_up {};  ///< None of them is waiting any more.
struct withdrawal_carried_out {  ///< It has cancelled the order, or started a return.
  advanced step;
};
struct parts_assigned {
  refund_id refund;
  refunded_parts parts;
};
struct bundle_recounted {
  quantities surcharges;
};
struct adopted {
  order_id id;
  past_order past;
  std::uint64_t first_version = 0;
};
struct restore_noted {
  instant restored_at;
  instant at;
};
RESALEHUB_DESCRIBE(restore_noted, restored_at, at)
struct sending_stopped {
  instant at;
};
struct sending_resumed {
  instant at;
};
RESALEHUB_DESCRIBE(sending_stopped, at)
RESALEHUB_DESCRIBE(sending_resumed, at)
using event =
    std::variant<placed, advanced, fully_refunded, reminded, shipment_recorded, wrong_code_entered,
                 return_changed, dispute_linked, items_refunded, refund_requested, payment_reported,
                 pickup_code_renewed, chargeback_opened, parts_counted, shipping_refunded,
                 money_moved, ended_by_chargeback, sale_restored, claim_changed, inquiry_opened,
                 return_address_set, labels_changed, withdrawn, withdrawals_taken_up,
                 withdrawal_carried_out, adopted, parts_assigned, bundle_recounted, credit_changed,
                 refund_delayed, cancelled_label_used, outages_counted, address_changed,
                 address_refused, address_change_missed, emails_noted, cancellation_request_changed,
                 cancel_cause_noted, restore_noted, sending_stopped, sending_resumed,
                 receipt_postponed, tracking_corrected>;
RESALEHUB_DESCRIBE(parts_assigned, refund, parts)
RESALEHUB_DESCRIBE(bundle_recounted, surcharges)
RESALEHUB_DESCRIBE(adopted, id, past, first_version)
RESALEHUB_DESCRIBE(withdrawal_carried_out, step)
RESALEHUB_DESCRIBE(withdrawn, entry, items)
RESALEHUB_DESCRIBE(placed, id, checkout, details, pickup_code)
RESALEHUB_DESCRIBE(advanced, action, to, entry)
RESALEHUB_DESCRIBE(fully_refunded, at)
RESALEHUB_DESCRIBE(reminded, entry)
RESALEHUB_DESCRIBE(shipment_recorded, shipment)
RESALEHUB_DESCRIBE(tracking_corrected, shipment)
RESALEHUB_DESCRIBE(wrong_code_entered, code)
RESALEHUB_DESCRIBE(pickup_code_renewed, pickup_code)
RESALEHUB_DESCRIBE(return_changed, latest)
RESALEHUB_DESCRIBE(dispute_linked, dispute, items)
RESALEHUB_DESCRIBE(items_refunded, items, restocked)
RESALEHUB_DESCRIBE(refund_requested, entry, earning)
RESALEHUB_DESCRIBE(shipping_refunded, amount)
RESALEHUB_DESCRIBE(money_moved, entry)
RESALEHUB_DESCRIBE(ended_by_chargeback, items)
RESALEHUB_DESCRIBE(claim_changed, claim)
RESALEHUB_DESCRIBE(return_address_set, to)
RESALEHUB_DESCRIBE(payment_reported, report)

// -- queries --------------------------------------------------------------------------------------

struct read {};
struct read_history {};
/// Sent by staff, from data format 7 on. The reply is the `state` with only the members that
/// order_shares.hpp needs for the sale, so it has no personal data.
struct read_amounts {};
struct read_sources {};  ///< From data format 7 on.

// -- answers --------------------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(payment_phase, captured, refund_pending, partially_refunded, refunded,
                        chargeback_open, charged_back)

//! The pieces of one listing in an order.
struct sold_line {
  std::string id;  //!< The line's number as text; send it as `line_id`.
  line_item item;
  person seller;                   //!< The person of `seller_id`, with the display name.
  money line_total;                //!< `unit_price` times `quantity`, before discounts.
  money buyer_unit_price;          //!< `unit_price` with the buyer's fee.
  money buyer_line_total;          //!< `buyer_unit_price` times `quantity`.
  money paid;                      //!< `buyer_line_total` less coupons and the bundle discount.
  std::int64_t refunded_quantity;  //!< Pieces whose refund has been started or paid.
  std::int64_t return_quantity;    //!< Pieces in the latest return.
  //! Pieces that the seller left out when approving that return.
  std::int64_t declined_quantity = 0;
  std::int64_t disputed_quantity = 0;  //!< Pieces in the open dispute.
  //! The seller's article number at the purchase. Null for the buyer, and if there was none.
  since_format<9, std::string> sku = {};
};
//! The amount that the buyer has paid for an order, and the refunds.
struct totals_view {
  money items;       //!< The sum at the seller's prices, before fees and discounts.
  money discount;    //!< Coupons and the bundle discount together.
  money shipping;    //!< The postage that the buyer has paid.
  money total;       //!< `items` + `buyer_fee` - `discount` + `shipping`. Refunds do not lower it.
  money refunded;    //!< The money that has reached the buyer by refunds and chargebacks.
  money refundable;  //!< The most that can still be refunded. Pending refunds are already deducted.
  money buyer_fee;   //!< The market's fee that the buyer has paid on top of `items`.
  //! The part of `refundable` that can be refunded as `shipping`.
  money refundable_shipping = {};
};
//! How the items of an order reach the buyer.
struct fulfilment_view {
  //! The chosen delivery. With `pickup`, the buyer collects from the seller.
  shipping_method method;
  //! The delivery address; null for a pick-up, or if the buyer gave none.
  std::optional<user::address> address;
  std::optional<parcel> shipment;  //!< The parcel to the buyer; null until it is sent.
  //! The code that the buyer shows at a pick-up, until the hand-over. Null for everybody else.
  std::optional<std::string> pickup_code = {};
  //! How many more wrong codes the seller can enter; null unless a pick-up is pending.
  std::optional<std::uint64_t> pickup_tries_left = {};
  //! The tracking page of `shipment`; null without a number or a known carrier.
  std::optional<std::string> tracking_url = {};
  //! From this time on, the buyer can report the parcel as not received. Null unless the order is
  //! `shipped`.
  std::optional<instant> late_at = {};
  //! True if the listings had no way of delivery, so that both sides arrange it.
  bool is_arranged = false;
  //! The buyer's changes of the address, oldest first; null if there are none.
  since_format<8, std::vector<address_change>> address_changes = {};
};
//! The latest return of an order.
struct return_view {
  //! The buyer's explanation; null if the return began with a dispute or a withdrawal.
  std::optional<std::string> reason;
  //! Why the seller rejected the return, declined some items or denied the fault; otherwise null.
  std::optional<std::string> rejection;
  std::optional<parcel> shipment;  //!< The parcel to the seller; null until it is sent.
  //! The tracking page of `shipment`; null without a number or a known carrier.
  std::optional<std::string> tracking_url = {};
  std::vector<std::string> photos = {};  //!< Paths of the buyer's photos.
  //! Where the items go; null if the seller has none. The buyer sees it only after the approval.
  std::optional<user::address> address = {};
  //! The side that pays for the way back; null until the approval.
  std::optional<postage_payer> postage_paid_by = {};
  bool is_withdrawal = false;  //!< True if the return follows the buyer's withdrawal.
  //! `faulty` means damaged, counterfeit or not as described. Null if the buyer stated no kind.
  std::optional<return_kind> kind = {};
  //! When the refund is due by law, provided that the sending is proved. Set only for a withdrawal,
  //! or an `unwanted` return to a business.
  std::optional<instant> refund_due_at = {};
};
//! One withdrawal that the buyer has declared.
struct declared_withdrawal {
  instant declared_at;               //!< When the market received the declaration.
  std::vector<line_quantity> lines;  //!< The items that it covers.
  //! True until the order starts the refund or the return, such as while the parcel is on its way.
  bool is_waiting;
};
//! The buyer's right to withdraw from a purchase from a business.
struct withdrawal_view {
  //! The deadline to withdraw; null until the buyer has received the order.
  std::optional<instant> ends_at;
  std::vector<line_quantity> left;  //!< The items that are neither withdrawn nor refunded.
  //! The withdrawals so far, oldest first.
  std::vector<declared_withdrawal> declared;
  //! True if withdrawing some pieces can cost the others their bundle discount, which lowers the
  //! refund.
  bool recounts_bundle = false;
};
//! An automatic step of an order.
struct timer_view {
  milestone type;  //!< The step that follows unless somebody acts before.
  instant due_at;  //!< When the step is taken.
};
//! The items that one seller has sold in one purchase, with their delivery and refunds.
struct view {
  //! Names the order in `/v1/orders/{id}`. Its last eight characters are the order's number.
  order_id id;
  //! Names all orders of the purchase in `/v1/order-groups/{id}`, unless the order is imported.
  resalehub::order_group_id order_group_id;
  resalehub::checkout_id checkout_id;  //!< The checkout that placed the order.
  //! The payment of the whole purchase; null if it was free or imported.
  std::optional<resalehub::payment_id> payment_id;
  user_id buyer_id;   //!< The account that placed the order.
  person buyer;       //!< The person of `buyer_id`, with the display name.
  user_id seller_id;  //!< The account that sold the items.
  person seller;      //!< The person of `seller_id`, with the display name.
  //! `delivered` is reported by the seller, the carrier or staff, and `received` starts the return
  //! period, after which the order is `completed` and later `closed`. `returning` is an approved
  //! return that is not sent yet.
  phase status;
  //! `captured` means paid, with nothing returned. `refund_pending` lasts until the provider has
  //! paid the refund.
  payment_phase payment_status;
  std::vector<sold_line> lines;  //!< The items, one line for each listing.
  totals_view totals;            //!< The amount paid for this order, and its refunds.
  //! The seller's fee, after refunds. Null for the buyer, and if an import did not name it.
  std::optional<money> commission = {};
  //! The seller's share, after fees, refunds and labels. Null for the buyer, and if unknown for an
  //! imported order.
  std::optional<money> earning = {};
  fulfilment_view fulfilment;  //!< The address, the parcel or the pick-up.
  //! The latest return, even if it has ended; null if there was none.
  std::optional<return_view> return_ = {};
  //! The latest dispute, even if it has ended; null if there was none.
  std::optional<resalehub::dispute_id> dispute_id = {};
  //! The next automatic step. Empty if there is none, and while a bank's doubts stop the sending.
  std::vector<timer_view> timers = {};
  instant placed_at;      //!< When the purchase was paid.
  std::uint64_t version;  //!< Grows with each change.
  //! The actions that the caller can take now.
  std::vector<std::string> allowed_actions;
  bool holds_until_completed = false;  //!< True if the seller is not paid during the return period.
  //! True if the order waits for the caller. A dispute counts for both sides.
  bool needs_action = false;
  //! The prepaid labels; null if the market sells none for this order.
  std::optional<labels_view> labels = {};
  //! The seller's kind and return period at the purchase; null if no kind was declared.
  std::optional<seller_terms_view> seller_terms = {};
  //! Null unless the seller has sold as a business.
  std::optional<withdrawal_view> withdrawal = {};
  //! True for an order from an earlier market. It has no payment here, and never changes.
  bool is_imported = false;
  //! The earning waits until then, because the buyer can recall a debit. Null for other payments,
  //! and for the buyer.
  since_format<8, instant> recallable_until = {};
  //! The part of `totals.discount` that the seller bears. Null if it is 0, and for the buyer.
  since_format<8, money> seller_discount = {};
  //! The seller's share of the refunds. Null if it is 0, and for the buyer.
  since_format<8, money> seller_refunds = {};
  //! Null unless the buyer has asked the seller to cancel.
  since_format<8, order::cancellation_request> cancellation_request = {};
  //! Null unless the order was cancelled in this market.
  since_format<8, cancellation_view> cancellation = {};
};
struct line_source {
  std::string line_id;
  resalehub::listing_id listing_id;
  std::uint32_t edition;
};
/// Tells the gateway where the descriptions and pictures of an order are stored.
struct sources {
  std::vector<line_source> lines;
  std::vector<picture_id> return_photos;
  user_id seller = {};
  std::optional<resalehub::seller_terms> seller_terms = {};
};
/// Both sides share the channel of the order, so its messages have no `allowed_actions`.
struct status_notice {
  resalehub::order_id order_id;  //!< The order that has changed.
  phase status;                  //!< Its status after the change.
};
RESALEHUB_DESCRIBE(status_notice, order_id, status)
/// Body of the live message "order.updated".
struct order_updated {
  resalehub::order_id order_id;              //!< Names the order in `/v1/orders/{id}`.
  phase status;                              //!< The order's `status` after the change.
  std::vector<std::string> allowed_actions;  //!< The actions that the recipient can take now.
};
/// Data of the public events.
struct event_data {
  user_id buyer_id;
  user_id seller_id;
  std::string title;  ///< of the first line
  money amount;       ///< of the refund or chargeback in `money_data`, otherwise of the order
  role by;
  std::optional<instant> deadline_at;
};
/// Data of the public event order.placed.
struct placed_data {
  event_data order;
  /// The earning, with the delivery fee. Like the next, empty in events of earlier versions.
  std::optional<money> seller_gets;
  std::optional<bool> holds_until_completed;   ///< the earning waits for the return period
  since_format<8, milliseconds> hold_ms = {};  ///< how much longer it waits; empty for 0
  since_format<8, milliseconds> first_sales_hold_ms = {};  ///< the most that a new seller adds
  since_format<8, milliseconds> recall_ms = {};            ///< see `terms`
};
/// Data of the public event order.return_approved. The last two are set if the order has labels.
struct approval_data {
  event_data order;
  since_format<8, money> label_price = {};
  since_format<8, postage_payer> postage_paid_by = {};
};
/// Data of the public events about a cancellation and the request for one.
struct cancellation_data {
  event_data order;
  since_format<8, std::string> cause = {};  ///< see `cancellation_view`
};
/// Data of the public events about refunds and chargebacks.
struct money_data {
  event_data order;
  std::optional<refund_cause> cause;  ///< of order.refund_requested
  /// The earning when all refunds are paid. Like `cause`, empty in events of earlier versions.
  std::optional<money> seller_gets;
  /// The price of labels that the seller pays even after a full refund. Set if no earning is left.
  since_format<8, money> label_costs = {};
  since_format<8, bool> is_partial_withdrawal = {};  ///< the seller must still send the rest
};
/// Data of the public events about a bank's doubts.
struct doubt_data {
  event_data order;
  since_format<9, bool> is_unsent = {};  ///< the seller should not send the order
};
/// Data of the public events about a withdrawal.
struct withdrawal_data {
  event_data order;
  std::string order_number;     ///< as the shop shows it
  std::string withdrawn_items;  ///< such as "2 × Cup, Teapot"; at most 20 lines
  instant withdrawn_at;
};
/// Data of the public events about a parcel.
struct shipment_data {
  event_data order;
  std::string carrier;
  std::string tracking_number;
};
RESALEHUB_DESCRIBE(sold_line, id, item, seller, line_total, buyer_unit_price, buyer_line_total,
                   paid, refunded_quantity, return_quantity, declined_quantity, disputed_quantity,
                   sku)
RESALEHUB_DESCRIBE(totals_view, items, discount, shipping, total, refunded, refundable, buyer_fee,
                   refundable_shipping)
RESALEHUB_DESCRIBE(fulfilment_view, method, address, shipment, pickup_code, pickup_tries_left,
                   tracking_url, late_at, is_arranged, address_changes)
RESALEHUB_DESCRIBE(return_view, reason, rejection, shipment, tracking_url, photos, address,
                   postage_paid_by, is_withdrawal, kind, refund_due_at)
RESALEHUB_DESCRIBE(declared_withdrawal, declared_at, lines, is_waiting)
RESALEHUB_DESCRIBE(withdrawal_view, ends_at, left, declared, recounts_bundle)
RESALEHUB_DESCRIBE(timer_view, type, due_at)
RESALEHUB_DESCRIBE(view, id, order_group_id, checkout_id, payment_id, buyer_id, buyer, seller_id,
                   seller, status, payment_status, lines, totals, commission, earning, fulfilment,
                   return_, dispute_id, timers, placed_at, version, allowed_actions,
                   holds_until_completed, needs_action, labels, seller_terms, withdrawal,
                   is_imported, recallable_until, seller_discount, seller_refunds,
                   cancellation_request, cancellation)
RESALEHUB_DESCRIBE(line_source, line_id, listing_id, edition)
RESALEHUB_DESCRIBE(sources, lines, return_photos, seller, seller_terms)
RESALEHUB_DESCRIBE(order_updated, order_id, status, allowed_actions)
RESALEHUB_DESCRIBE_GROUP(event_data, buyer_id, seller_id, title, amount, by, deadline_at)
RESALEHUB_DESCRIBE(placed_data, order, seller_gets, holds_until_completed, hold_ms,
                   first_sales_hold_ms, recall_ms)
RESALEHUB_DESCRIBE(approval_data, order, label_price, postage_paid_by)
RESALEHUB_DESCRIBE(cancellation_data, order, cause)
RESALEHUB_DESCRIBE(money_data, order, cause, seller_gets, label_costs, is_partial_withdrawal)
RESALEHUB_DESCRIBE(doubt_data, order, is_unsent)
RESALEHUB_DESCRIBE(withdrawal_data, order, order_number, withdrawn_items, withdrawn_at)
RESALEHUB_DESCRIBE(shipment_data, order, carrier, tracking_number)

inline void fill_later_members(totals_view& totals) {
  totals.buyer_fee.currency = totals.total.currency;
  totals.refundable_shipping.currency = totals.total.currency;
}
inline void fill_later_members(sold_line& line) {
  if (line.buyer_unit_price != money{}) return;
  line.buyer_unit_price = line.item.unit_price;
  line.buyer_line_total = line.line_total;
}

/// Support that acts as the buyer must not see the code, which releases the order's money.
inline void hide_from_support(fulfilment_view& shown) { shown.pickup_code.reset(); }

RESALEHUB_PROTOCOL(
    order_id, view,
    command_list<
        client_reply<view, accept, ship, hand_over, mark_delivered, confirm_receipt, cancel,
                     request_return, approve_return, reject_return, cancel_return, ship_return,
                     receive_return, waive_return, set_return_address, request_label, cancel_label,
                     request_return_label, withdraw, change_address, replace_label,
                     request_cancellation, decline_cancellation, correct_tracking>,
        client_reply<payment::refund_view, refund>, client_reply<dispute::view, open_dispute>,
        no_reply<place, report_payment, end_dispute, demand_refund, demand_return,
                 demand_replacement, remind, expire, end_trade, report_shipment, adopt,
                 receive_answer, ask_for_credit_again, note_restore>>,
    query_list<client_reply<view, read>, internal_reply<std::vector<history_entry>, read_history>,
               internal_reply<state, read_amounts>, internal_reply<sources, read_sources>>)

}  // namespace resalehub::order
