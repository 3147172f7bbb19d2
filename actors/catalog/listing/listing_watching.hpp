#pragma once
/// The rules of a listing that concern its watchers. Only listing.cpp calls them. Pure functions.

#include "actors/catalog/listing/listing.hpp"

namespace resalehub::listing {

/// The part of the state whose changes are occasions.
struct sale_terms {
  std::int64_t price;
  std::int64_t stock;
  bool is_on_sale;
};
sale_terms sale_terms_of(const state& s);

/// Updates `s.occasions` after an event.
void note_occasions(state& s, const sale_terms& before);

result<decision<event>> handle(const state& s, const set_watched& c, const context& ctx);

/// Adds the news for the watchers to a decision, if there are watchers and news.
void add_news(const state& s, decision<event>& made);

}  // namespace resalehub::listing
