#pragma once
/// A decision of an order while it is made, and the handlers that are not in order.cpp. Each
/// handler runs after the table has allowed its command. Pure functions for the files of the order.

#include "actors/entity/decision_draft.hpp"
#include "actors/trade/order/order_amounts.hpp"
#include "actors/trade/order/order_table.hpp"

namespace resalehub::order {

using refusal = std::optional<problem>;

struct draft : decision_draft<state, event, apply> {
  role who;
  std::string_view action;

  /// Returns the items as a history entry and a dispute store them.
  since_format<8, std::vector<line_quantity>> named_lines(const quantities& items) const {
    if (s.details.lines.size() < 2 || items.empty()) return {};
    return as_line_quantities(items);
  }
  history_entry entry(milestone type) const {
    return {.type = type,
            .by = who == role::saga ? role::system : who,
            .occurred_at = ctx.now,
            .lines = named_lines(items_of_step(s, type))};
  }
  /// Takes the row of the command. Returns no refusal, so that a handler can end with it.
  refusal advance(milestone type) {
    add(advanced{.action = std::string{action},
                 .to = table.next_phase(s.phase, action, who).value(),
                 .entry = entry(type)});
    return {};
  }
  /// Takes the row by which the order leaves its phase because of what the command has done.
  void follow(milestone type) {
    add(advanced{.action = std::string{action},
                 .to = table.next_phase(s.phase, resalehub::action<advanced>, role::system).value(),
                 .entry = entry(type)});
  }
};

// -- history/order_adoption.cpp -------------------------------------------------------------------

refusal handle(draft& d, const adopt& c);

// -- order_refunds.cpp ----------------------------------------------------------------------------

void refund_amount(draft& d, std::int64_t amount, refund_cause cause);
void mark_refunded(draft& d, const quantities& items, bool restock);
void refund_items(draft& d, const quantities& items, std::int64_t amount, bool restock,
                  refund_cause cause);
void refund_disputed_items(draft& d);
/// Completes every decision that has events: what it has marked as refunded belongs to its refund.
void assign_refunded_parts(const state& before, draft& d);
refusal handle(draft& d, const refund& c);
refusal handle(draft& d, const report_payment& c);
dispute::report_order report_for_dispute(const state& s);

// -- order_returns.cpp ----------------------------------------------------------------------------

/// Stores the address for later returns, unless the order has one or is picked up.
void offer_return_address(draft& d, const std::optional<user::address>& saved);
/// The outcome of the dispute can replace the return, so the dispute keeps its photos itself.
void add_return_to_evidence(const state& s, dispute::open& opening);
/// Adds a new dispute to the order, about the chosen lines, the open return, or all items.
refusal link_dispute(draft& d, const open_dispute& c);
/// The seller pays for a fault, unless the approval names the buyer and gives a reason. For other
/// returns the buyer pays, unless the approval names the seller.
postage_payer payer_of_return(const state& s, const approval_body& approval = {});
/// Approves the latest return as it is.
refusal start_return(draft& d, postage_payer payer);
refusal handle(draft& d, const request_return& c);
refusal handle(draft& d, const approve_return& c);
refusal handle(draft& d, const set_return_address& c);
refusal handle(draft& d, const reject_return& c);
refusal handle(draft& d, const cancel_return& c);
refusal handle(draft& d, const ship_return& c);
refusal handle(draft& d, const receive_return& c);

}  // namespace resalehub::order
