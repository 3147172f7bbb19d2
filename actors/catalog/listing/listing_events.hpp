#pragma once
/// Everything that follows from the stored events of a listing: its state, its index rows and its
/// public events. Pure functions for listing.cpp, which has the decisions.

#include "actors/catalog/listing/listing.hpp"
#include "actors/entity/feed.hpp"

namespace resalehub::listing {

bool ends_offers(const event& e);
/// Returns true for events that change nothing that clients see.
bool is_internal(const event& e);
/// Adds the event that a listing has sold out or is on sale again, if the phase `after` does not
/// fit the remaining stock.
void add_sold_out_or_restocked_event(phase after, std::int64_t stock, std::vector<event>& events);
/// Tells the pictures that the event adds to the listing, or takes from it.
void report_picture_uses(const state& s, const event& e, std::vector<effect>& effects);

void rebuild_lookups(state& s);
void add_index_rows(const state& s, std::vector<index_row>& rows);
void add_feed_events(const state& s, const event& e, feed_writer& feed);
std::vector<event_type> public_event_types();

}  // namespace resalehub::listing
