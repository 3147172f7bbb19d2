#pragma once
/// Everything that follows from the stored events of an order: its state with its deadlines, its
/// index row and its public events. Pure functions for order.cpp.

#include "actors/entity/feed.hpp"
#include "actors/trade/order/order.hpp"

namespace resalehub::order {

void add_index_rows(const state& s, std::vector<index_row>& rows);
void add_feed_events(const state& s, const event& e, feed_writer& feed);
std::vector<event_type> public_event_types();

}  // namespace resalehub::order
