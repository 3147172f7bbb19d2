#include "actors/catalog/search.hpp"

#include "actors/market/active_settings.hpp"
#include "actors/market/fees.hpp"

namespace resalehub::search {
namespace {

template <class Listing>
document document_of(const Listing& from, const user_id& seller, listing::ad_mark mark) {
  const listing::details& details = from.details;
  auto cover = details.images.value_or(std::vector<picture_id>{});
  if (cover.size() > 1) cover.resize(1);
  const bool has_fields = details.fields && !details.fields->empty();
  return {.card = {.id = from.id,
                   .seller_id = seller,
                   .title = details.title.value,
                   .category = details.category.value,
                   .condition = details.condition,
                   .price = details.price.value,
                   .location = details.location,
                   .images = std::move(cover),
                   .published_at = from.published_at.value_or(from.created_at),
                   .fields = has_fields ? std::optional{details.fields->unmarked()} : std::nullopt,
                   .reserved = mark == listing::ad_mark::reserved},
          .description = details.description.value,
          .language = details.language,
          .created_at = from.created_at};
}

}  // namespace

const market::field_values& fields_of(const card& listing) {
  static const market::field_values none;
  return listing.fields ? *listing.fields : none;
}

document make_document(const listing::state& from) {
  auto made = document_of(from, from.seller, from.ad.mark);
  made.is_adopted = from.adoption && from.adoption->was_published;
  if (from.extras && from.extras->bumped_at) made.bumped_at = *from.extras->bumped_at;
  if (from.extras && from.extras->featured_until) made.is_featured = true;
  return made;
}

document make_document(const listing::view& from) {
  return document_of(from, from.seller_id, from.classified.value_or(listing::classified_ad{}).mark);
}

void show_by_settings(hit_view& hit, const market::active_settings& settings) {
  hit.buyer_price = market::buyer_price(settings, hit.card.category, hit.card.price);
  // An auction keeps the fees of its start.
  if (hit.card.auction) hit.buyer_price = hit.card.auction->buyer_price.value_or(hit.buyer_price);
  hit.way_to_sell = settings.way_to_sell_in(hit.card.category);
  // The listing keeps its mark when the owner gives its category a checkout.
  if (hit.way_to_sell != market::way_to_sell::contact) hit.card.reserved = false;
}

}  // namespace resalehub::search
