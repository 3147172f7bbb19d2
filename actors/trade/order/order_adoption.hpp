#pragma once
/// An order of an earlier market is history (docs/rules/orders.md). Its event `adopted` is its
/// only one: it has no payment, earning, ledger row, timer or public event, and takes no stock.
/// Pure functions for the rules of the order, the import and `verify`.

#include "actors/trade/order/order.hpp"

namespace resalehub::order {

/// Returns a problem if the order contradicts itself. Its pointer is one of the record `order`.
std::optional<problem> check_past_order(const order_id& id, const past_order& past);
/// Returns the contents of the `adopt` that has created an imported order.
past_order past_order_of(const state& s);

/// Decides on any command for an imported order. People are refused. Other senders get an empty
/// reply, so that their deliveries end.
result<decision<event>> keep_imported_order(const state& s, role who);
void apply_event(state& s, const adopted& e);
/// Replaces the parts of the view that would follow from a payment or a deadline.
void show_as_imported(const state& s, role who, view& shown);

}  // namespace resalehub::order
