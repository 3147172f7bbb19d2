#include "actors/trade/order/order_events.hpp"

#include <algorithm>

#include "actors/entity/staff_list.hpp"
#include "actors/trade/order/cancellation.hpp"
#include "actors/trade/order/order_address.hpp"
#include "actors/trade/order/order_adoption.hpp"
#include "actors/trade/order/order_amounts.hpp"
#include "actors/trade/order/order_credit.hpp"
#include "actors/trade/order/order_labels.hpp"
#include "actors/trade/order/order_lists.hpp"
#include "actors/trade/order/order_restore.hpp"
#include "actors/trade/order/order_shares.hpp"
#include "actors/trade/order/order_table.hpp"
#include "actors/trade/order/sending_stop.hpp"
#include "actors/trade/order/withdrawal.hpp"
#include "base/encoding/json.hpp"

namespace resalehub::order {

namespace {

using order::apply_event;  // the overloads below would hide those of the other files

// -- deadlines ------------------------------------------------------------------------------------

/// An order can be received without that milestone, through a return or a dispute. A further return
/// does not start the period again.
instant start_of_return_period(const state& s, instant now) {
  if (const auto received_at = first_time_of(s, milestone::received))
    return *received_at + s.lost_since_receipt.value_or(milliseconds{0});
  if (count_of(s, milestone::return_requested) < 2) return now;
  return std::min(first_time_of(s, milestone::return_cancelled).value_or(now),
                  first_time_of(s, milestone::returned).value_or(now));
}

/// Sets the deadline and the reminder of the phase that has begun with this entry.
void start_deadline(state& s, const history_entry& entry) {
  const auto& terms = s.details.terms;
  const auto at = entry.occurred_at;
  const auto previous = s.deadline.value_or(at);
  s.deadline = s.reminder = std::nullopt;
  switch (s.phase) {
    case phase::paid:
    case phase::accepted:
      s.deadline = at + terms.ship_ms;
      s.reminder = at + terms.ship_ms * 3 / 14;
      break;
    case phase::shipped:  // no delivery is reported, so the parcel gets time to arrive
    case phase::delivered:
      s.deadline = at + terms.receive_ms * (s.phase == phase::shipped ? 2 : 1);
      s.reminder = *s.deadline - terms.receive_ms / 7;
      break;
    case phase::received:
      // A return can end at its deadline, after the time for returns. The new deadline must differ
      // from that one, because only a changed deadline sets a timer.
      s.deadline = std::max(at + milliseconds{1}, start_of_return_period(s, at) + return_period(s));
      break;
    case phase::completed:  // `waive_return` does not shorten the time for reviews
      s.deadline = (entry.by == role::buyer ? std::max(at, previous) : at) + terms.return_ms / 2;
      break;
    case phase::return_requested:
    case phase::return_rejected: s.deadline = at + terms.return_ms / 2; break;
    case phase::returning: s.deadline = at + terms.time_to_send_back(); break;
    case phase::return_shipped: s.deadline = deadline_of_sent_return(s, entry); break;
    default: break;
  }
}

// -- apply ----------------------------------------------------------------------------------------

void enter_phase(state& s, phase to, const history_entry& entry) {
  s.phase = to;
  s.history.push_back(entry);
  if (!awaits_seller(s)) s.pickup_code.clear();
  if (!awaits_seller(s)) s.stopped_at.reset();
  if (entry.type != milestone::accepted) start_deadline(s, entry);
}

void apply_event(state& s, const placed& e) {
  s.id = e.id;
  s.checkout = e.checkout;
  s.details = e.details;
  s.pickup_code = e.pickup_code;
  enter_phase(s, phase::paid,
              {.type = milestone::placed, .by = role::buyer, .occurred_at = e.details.placed_at});
}
void apply_event(state& s, const advanced& e) {
  s.last_action = e.action;
  enter_phase(s, e.to, e.entry);
}
void apply_event(state& s, const withdrawal_carried_out& e) { apply_event(s, e.step); }
void apply_event(state& s, const fully_refunded& e) {
  // The receipt of a return leads here at once, so it is the only action that can be a retry.
  if (s.last_action != action<receive_return>) s.last_action.clear();
  enter_phase(s, phase::refunded,
              {.type = milestone::refunded, .by = role::system, .occurred_at = e.at});
}
void apply_event(state& s, const reminded& e) {
  s.history.push_back(e.entry);
  s.reminder.reset();
}
void apply_event(state& s, const outages_counted& e) {
  s.outages_until = e.until;
  if (s.deadline) s.deadline = *s.deadline + e.lost;
  if (s.reminder) s.reminder = *s.reminder + e.lost;
  if (first_time_of(s, milestone::received))
    s.lost_since_receipt = s.lost_since_receipt.value_or(milliseconds{0}) + e.lost;
}
void apply_event(state& s, const shipment_recorded& e) { s.shipment = e.shipment; }
void apply_event(state& s, const tracking_corrected& e) {
  s.shipment = e.shipment;
  s.tracking_corrections = s.tracking_corrections.value_or(0) + 1;
}
void apply_event(state& s, const receipt_postponed& e) {
  s.deadline = e.until;
  s.reminder = e.until - s.details.terms.receive_ms / 7;
}
void apply_event(state& s, const wrong_code_entered& e) { s.wrong_codes.insert(e.code); }
void apply_event(state& s, const pickup_code_renewed& e) {
  s.pickup_code = e.pickup_code;
  s.wrong_codes.clear();
}
void apply_event(state& s, const return_changed& e) { s.latest_return = e.latest; }
void apply_event(state& s, const dispute_linked& e) {
  s.disputes.push_back(e.dispute);
  s.disputed_items = is_return_open(s) ? s.latest_return->items : unrefunded_items(s);
  if (e.items) s.disputed_items = *e.items;
  s.undisputed_amount = refundable(s) - refund_for_items(s, s.disputed_items);
}
void apply_event(state& s, const items_refunded& e) {
  for (const auto& [number, quantity] : e.items) s.refunded_items[number] += quantity;
  if (!awaits_replacement(s)) return;
  // Refunded items need no replacement, and a refund of other items does not pay for one.
  for (const auto& [number, quantity] : e.items) s.disputed_items[number] -= quantity;
  std::erase_if(s.disputed_items, [](const auto& one) { return one.second <= 0; });
  s.undisputed_amount =
      std::min(s.undisputed_amount, refundable(s) - refund_for_items(s, s.disputed_items));
}
void apply_event(state& s, const refund_requested& e) { s.history.push_back(e.entry); }
void apply_event(state& s, const payment_reported& e) { s.reported = e.report; }
void apply_event(state& s, const chargeback_opened&) { s.reported.is_chargeback_open = true; }
void apply_event(state& s, const inquiry_opened&) { s.reported.is_under_inquiry = true; }
void apply_event(state& s, const parts_counted&) { s.counts_parts = true; }
void apply_event(state& s, const shipping_refunded& e) { s.refunded_shipping += e.amount; }
void apply_event(state& s, const money_moved& e) { s.history.push_back(e.entry); }
void apply_event(state& s, const ended_by_chargeback& e) { s.charged_back_items = e.items; }
void apply_event(state& s, const sale_restored&) {
  for (const auto& [number, quantity] : s.charged_back_items.value_or(quantities{}))
    s.refunded_items[number] -= quantity;
  s.charged_back_items.reset();
  s.phase = phase::closed;
}
void apply_event(state& s, const claim_changed& e) { s.claim = e.claim; }
void apply_event(state& s, const return_address_set& e) { s.return_address = e.to; }
void apply_event(state& s, const emails_noted& e) { s.emails = e.emails; }
void apply_event(state&, const cancelled_label_used&) {}
void apply_event(state& s, const bundle_recounted& e) { s.surcharges = e.surcharges; }
void apply_event(state& s, const parts_assigned& e) {
  if (!s.parts_by_refund) s.parts_by_refund.emplace();
  s.parts_by_refund->emplace(e.refund, e.parts);
}

}  // namespace

void apply(state& s, const event& e) {
  visit_one([&](const auto& one) { apply_event(s, one); }, e);
  ++s.version;
}

// -- index ----------------------------------------------------------------------------------------

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  staff_list::add_rows(s, rows);
  if (s.phase != phase::absent) add_list_rows(s, rows);
}

// -- public events --------------------------------------------------------------------------------

constexpr std::string_view example_values =
    R"({"title":"City bicycle","by":"seller","carrier":"DHL","tracking_number":"00340434"})";
constexpr auto placed_types =
    make_event_types<placed_data>({{"order.placed", "A buyer placed an order."}}, example_values);
constexpr auto types = make_event_types<event_data>(
    {
        {"order.paid", "An order is paid. This follows order.placed at once."},
        {"order.accepted", "The seller accepted an order."},
        {"order.address_changed", "The buyer changed the address or the pick-up point."},
        {"order.address_change_confirmed", "The receipt of that change. Only the buyer gets this."},
        {"order.address_change_missed", "The parcel has left for the address before a change."},
        {"order.address_refused", "The carrier does not accept the buyer's address."},
        {"order.ship_reminded", "The seller has not shipped or handed over an order yet."},
        {"order.restored",
         "After a restore, a sent parcel must be reported again. Only its sender gets this."},
        {"order.delivered", "An order was delivered."},
        {"order.receipt_reminded", "An order will soon count as received."},
        {"order.received", "The buyer has received an order."},
        {"order.completed", "The time for a return has ended, or the buyer has given it up."},
        {"order.closed", "An order is closed."},
        {"order.refunded", "An order has ended with a full refund."},
        {"order.disputed", "An order waits for the outcome of a dispute."},
        {"order.dispute_ended", "The dispute about an order has ended."},
        {"order.sending_resumed",
         "The bank's doubts about an unsent order have ended. Only the seller gets this."},
        {"order.return_requested", "The buyer asked to return items."},
        {"order.return_rejected", "The seller rejected a return."},
        {"order.return_cancelled", "The buyer keeps the items of a return."},
        {"order.returned", "The seller has the returned items."},
        {"order.return_incomplete", "The seller has received only some items of a return."},
        {"order.refund_delayed", "A part of a refund waits until the seller has credit again."},
        {"order.cancelled_label_used",
         "A label was used after it was cancelled. Only the seller, who pays it, gets this."},
        {"order.return_undelivered",
         "The parcel of a return has not reached the seller, so nothing is refunded."},
    },
    example_values);
constexpr auto doubt_types = make_event_types<doubt_data>(
    {
        {"order.chargeback_opened", "The buyer's bank disputes the payment of an order."},
        {"order.inquiry_opened",
         "The buyer's bank asks about the payment, or warns of fraud. Only the seller gets this."},
    },
    example_values);
constexpr auto approval_types = make_event_types<approval_data>(
    {{"order.return_approved", "The buyer may send items back."}}, example_values);
constexpr auto cancellation_types = make_event_types<cancellation_data>(
    {
        {"order.cancellation_requested", "The buyer asked the seller to cancel an order."},
        {"order.cancellation_declined", "The seller declined to cancel an order."},
        {"order.cancelled", "An order was cancelled."},
    },
    R"({"title":"City bicycle","by":"buyer","cause":"changed_mind"})");
constexpr auto money_types = make_event_types<money_data>(
    {
        {"order.refund_requested", "The buyer is to get money back."},
        {"order.refunded_by_provider", "A refund was made at the payment provider."},
        {"order.refund_reversed", "A refund has not reached the buyer after all."},
        {"order.charged_back", "The buyer's bank took back money of an order."},
        {"order.chargeback_reversed", "Money that the buyer's bank had taken has come back."},
    },
    example_values);
constexpr auto shipment_types = make_event_types<shipment_data>(
    {
        {"order.shipped", "The seller shipped an order."},
        {"order.tracking_corrected", "The seller corrected the carrier or the tracking number."},
        {"order.return_shipped", "The buyer sent items back."},
    },
    example_values);
constexpr auto withdrawal_types = make_event_types<withdrawal_data>(
    {
        {"order.withdrawn", "The buyer withdrew from the sale of a business, or from some items."},
        {"order.withdrawal_confirmed", "The receipt of a withdrawal. Only the buyer gets this."},
    },
    R"({"title":"City bicycle","order_number":"XS31-Z5N3","withdrawn_items":"1 × City bicycle"})");

namespace {

placed_data data_of_sale(const state& s, const event_data& order) {
  const auto& terms = s.details.terms;
  placed_data out{
      .order = order,
      .seller_gets = money{ledger::shares_of(sale_of(s)).earning, s.details.total.currency},
      .holds_until_completed = terms.holds_until_completed,
      .recall_ms = terms.recall_ms};
  if (terms.hold_ms.count() > 0) out.hold_ms = terms.hold_ms;
  if (terms.first_sales) out.first_sales_hold_ms = terms.first_sales->hold_ms;
  return out;
}

approval_data data_of_approval(const state& s, const event_data& order) {
  approval_data out{.order = order};
  const auto labels = labels_view_of(s, role::buyer);
  if (!labels || !s.latest_return || !s.latest_return->postage_paid_by) return out;
  out.label_price = labels->return_price.value_or(labels->price);
  out.postage_paid_by = *s.latest_return->postage_paid_by;
  return out;
}

shipment_data data_of_parcel(const parcel& sent, const event_data& order) {
  return {.order = order,
          .carrier = sent.carrier.value,
          .tracking_number = sent.tracking_number.value_or("").value};
}

/// Returns the postage that the ledger takes from the seller's balance once everything is refunded.
std::int64_t postage_despite_refunds(state s) {
  s.reported.refunded = s.details.total.amount;
  s.parts_by_refund.reset();
  for (const auto& line : s.details.lines) s.refunded_items[line.number] = line.item.quantity;
  return ledger::shares_of(sale_of(s)).postage_debt;
}

void add_address_events(const state& s, const event& e, event_data data, feed_writer& feed) {
  const std::vector accounts{s.details.buyer, s.details.seller};
  data.amount = s.details.total;
  data.by = is_one_of<address_changed>(e) ? role::buyer : role::system;
  if (is_one_of<address_refused>(e))
    return feed.add(types["order.address_refused"], data, accounts);
  if (is_one_of<address_change_missed>(e))
    return feed.add(types["order.address_change_missed"], data, accounts);
  feed.add(types["order.address_changed"], data, accounts);
  feed.add(types["order.address_change_confirmed"], data, std::vector{s.details.buyer});
}

money_data data_of_money(const state& s, const event& e, const event_data& order) {
  const auto* requested = std::get_if<refund_requested>(&e);
  money_data out{.order = order,
                 .cause = s.history.back().cause,
                 .seller_gets = requested ? requested->earning : earning_after_refunds(s)};
  if (s.labels && out.seller_gets && out.seller_gets->amount == 0)
    if (const auto costs = postage_despite_refunds(s); costs > 0)
      out.label_costs = money{costs, s.details.total.currency};
  // A cancellation of the whole order has left these phases before its refund.
  if (out.cause == refund_cause::cancelled && awaits_seller(s)) out.is_partial_withdrawal = true;
  return out;
}

}  // namespace

void add_feed_events(const state& s, const event& e, feed_writer& feed) {
  if (!is_one_of<placed, advanced, fully_refunded, reminded, refund_requested, chargeback_opened,
                 inquiry_opened, money_moved, withdrawn, withdrawal_carried_out, refund_delayed,
                 cancelled_label_used, address_changed, address_refused, address_change_missed,
                 cancellation_request_changed, restore_noted, sending_resumed, tracking_corrected>(
          e))
    return;
  const auto& entry = s.history.back();
  const auto name = "order." + std::string{name_of(entry.type)};
  const std::vector accounts{s.details.buyer, s.details.seller};
  event_data data{.buyer_id = s.details.buyer,
                  .seller_id = s.details.seller,
                  .title = s.details.lines.front().item.title,
                  .amount = entry.amount.value_or(s.details.total),
                  .by = entry.by,
                  .deadline_at = s.deadline};
  if (entry.lines && is_one_of<advanced, refund_requested, withdrawn, withdrawal_carried_out>(e))
    data.title = title_of(s, *entry.lines);
  if (is_one_of<chargeback_opened, inquiry_opened>(e)) {  // these have no entry in the history
    data.amount = s.details.total;
    data.by = role::buyer;
    doubt_data shown{.order = data};
    if (s.stopped_at) shown.is_unsent = true;
    // The buyer must not learn of a fraud warning.
    if (is_one_of<inquiry_opened>(e))
      return feed.add(doubt_types["order.inquiry_opened"], shown, std::vector{s.details.seller});
    return feed.add(doubt_types["order.chargeback_opened"], shown, accounts);
  }
  if (is_one_of<sending_resumed>(e)) {
    data.amount = s.details.total;
    data.by = role::system;
    return feed.add(types["order.sending_resumed"], data, std::vector{s.details.seller});
  }
  if (is_one_of<tracking_corrected>(e)) {
    data.amount = s.details.total;
    data.by = role::seller;
    return feed.add(shipment_types["order.tracking_corrected"], data_of_parcel(*s.shipment, data),
                    accounts);
  }
  if (is_one_of<address_changed, address_refused, address_change_missed>(e))
    return add_address_events(s, e, std::move(data), feed);
  if (const auto* delayed = std::get_if<refund_delayed>(&e)) {
    data.amount = {delayed->amount, s.details.total.currency};
    data.by = role::system;
    feed.add(types["order.refund_delayed"], data, accounts);
  } else if (const auto* used = std::get_if<cancelled_label_used>(&e)) {
    data.amount = {used->price, s.details.total.currency};
    data.by = role::system;
    feed.add(types["order.cancelled_label_used"], data, std::vector{s.details.seller});
  } else if (is_one_of<restore_noted>(e)) {
    if (s.phase == phase::return_shipped) return;
    data.amount = s.details.total;
    data.by = role::system;
    feed.add(types["order.restored"], data,
             std::vector{awaits_seller(s) ? s.details.seller : s.details.buyer});
  } else if (const auto* declared = std::get_if<withdrawn>(&e)) {
    const auto shown = data_of_withdrawal(s, *declared, data);
    feed.add(withdrawal_types["order.withdrawn"], shown, accounts);
    feed.add(withdrawal_types["order.withdrawal_confirmed"], shown, std::vector{s.details.buyer});
  } else if (const auto* asked = std::get_if<cancellation_request_changed>(&e)) {
    data.amount = s.details.total;
    data.by = asked->request.is_declined ? role::seller : role::buyer;
    feed.add(asked->request.is_declined ? cancellation_types["order.cancellation_declined"]
                                        : cancellation_types["order.cancellation_requested"],
             {.order = data, .cause = std::string{name_of(asked->request.reason)}}, accounts);
  } else if (entry.amount) {
    // `order.refund_delayed` has announced a remainder that waits for credit.
    if (entry.cause == refund_cause::remainder && s.credit && s.credit->is_refused &&
        s.credit->is_delay_announced)
      return;
    feed.add(event_name<money_data>{name}, data_of_money(s, e, data), accounts);
  } else if (entry.type == milestone::return_approved) {
    feed.add(approval_types["order.return_approved"], data_of_approval(s, data), accounts);
  } else if (entry.type == milestone::shipped || entry.type == milestone::return_shipped) {
    const auto& sent = entry.type == milestone::shipped ? *s.shipment : *s.latest_return->shipment;
    feed.add(event_name<shipment_data>{name}, data_of_parcel(sent, data), accounts);
  } else if (entry.type == milestone::cancelled) {
    feed.add(cancellation_types["order.cancelled"],
             {.order = data, .cause = cancellation_view_of(s).value().cause}, accounts);
  } else if (entry.type == milestone::placed) {
    feed.add(placed_types["order.placed"], data_of_sale(s, data), accounts);
    feed.add(types["order.paid"], data, accounts);
  } else {
    feed.add(event_name<event_data>{name}, data, accounts);
  }
}

std::vector<event_type> public_event_types() {
  return describe_events(placed_types, types, cancellation_types, approval_types, money_types,
                         shipment_types, withdrawal_types, doubt_types);
}

}  // namespace resalehub::order
