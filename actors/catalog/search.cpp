#include "actors/catalog/search.hpp"

namespace resalehub::search {
namespace {

template <class Listing>
document document_of(const Listing& from, const user_id& seller) {
  const listing::details& details = from.details;
  auto cover = details.images.value_or(std::vector<picture_id>{});
  if (cover.size() > 1) cover.resize(1);
  return {.card = {.id = from.id,
                   .seller_id = seller,
                   .title = details.title.value,
                   .category = details.category.value,
                   .condition = details.condition,
                   .price = details.price.value,
                   .location = details.location,
                   .images = std::move(cover),
                   .published_at = from.published_at.value_or(from.created_at)},
          .description = details.description.value,
          .language = details.language,
          .created_at = from.created_at};
}

}  // namespace

document make_document(const listing::state& from) { return document_of(from, from.seller); }
document make_document(const listing::view& from) { return document_of(from, from.seller_id); }

}  // namespace resalehub::search
