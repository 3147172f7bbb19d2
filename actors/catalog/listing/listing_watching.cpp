#include "actors/catalog/listing/listing_watching.hpp"

#include "actors/catalog/watchers.hpp"
#include "base/variant.hpp"

namespace resalehub::listing {

sale_terms sale_terms_of(const state& s) {
  return {.price = s.details.price.value.amount,
          .stock = s.stock(),
          .is_on_sale = s.phase == phase::published};
}

void note_occasions(state& s, const sale_terms& before) {
  const auto now = sale_terms_of(s);
  if (now.price < before.price) s.occasions.cheaper = s.version;
  if (now.is_on_sale && !before.is_on_sale) s.occasions.on_sale = s.version;
  if (now.stock > before.stock) s.occasions.nearly_gone = 0;
  if (now.stock < before.stock && now.stock <= nearly_gone_stock && s.occasions.nearly_gone == 0)
    s.occasions.nearly_gone = s.version;
}

namespace {

send send_news(const state& s) {
  news latest{.version = s.version,
              .is_on_sale = s.phase == phase::published,
              .title = s.details.title.value,
              .price = s.details.price.value,
              .occasions = s.occasions,
              .category = s.details.category.value};
  if (s.auction) {
    latest.is_on_sale = s.auction->status == auctions::stage::running;
    latest.auction_ends_at = s.auction->ends_at;
  }
  return send_to(watchers_of(s.id), latest);
}

/// Rules out the frequent events of a sale, so that they cause no copy of thousands of `holds`.
bool may_be_news(const state& s, const event& e) {
  if (const auto* sale = std::get_if<reservation_converted>(&e))
    return s.stock() - s.holds.at(sale->holder).quantity <= nearly_gone_stock;
  return !is_one_of<stock_reserved, reservation_released, offer_added>(e);
}

}  // namespace

result<decision<event>> handle(const state& s, const set_watched& c, const context&) {
  decision<event> d;
  if (c.number <= s.watching.number) return d;
  d.events.push_back(watching_noted{c});
  // The listing may have changed since the first person has seen it.
  if (c.is_watched) d.effects.push_back(send_news(s));
  return d;
}

void add_news(const state& s, decision<event>& made) {
  if (!s.watching.is_watched ||
      std::ranges::none_of(made.events, [&](const event& e) { return may_be_news(s, e); }))
    return;
  auto after = s;
  for (const auto& e : made.events) listing::apply(after, e);
  if (after.occasions != s.occasions || after.phase != s.phase ||
      after.details.price != s.details.price)
    made.effects.push_back(send_news(after));
}

}  // namespace resalehub::listing
