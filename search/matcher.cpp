#include "search/matcher.hpp"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace resalehub::search {
namespace {

/// Uses the haversine formula.
std::int64_t distance_m(const coordinates& from, const attributes& to) {
  constexpr double earth_radius_m = 6'371'000;
  const auto radians = [](std::int64_t e6) {
    return static_cast<double>(e6) * std::numbers::pi / 180e6;
  };
  const auto north = std::sin(radians(to.latitude_e6 - from.latitude_e6.value) / 2);
  const auto east = std::sin(radians(to.longitude_e6 - from.longitude_e6.value) / 2);
  const auto shrink = std::cos(radians(to.latitude_e6)) * std::cos(radians(from.latitude_e6.value));
  const auto half_chord = std::sqrt(std::clamp(north * north + shrink * east * east, 0.0, 1.0));
  return std::llround(2 * earth_radius_m * std::asin(half_chord));
}

match_kind match_kind_of(word_mode mode) {
  if (mode == word_mode::approximate) return match_kind::approximate;
  return mode == word_mode::partial ? match_kind::partial : match_kind::exact;
}

}  // namespace

attributes attributes_of(const card& listing, instant created_at) {
  const bool has_coordinates = listing.location && listing.location->coordinates;
  const auto at = has_coordinates ? *listing.location->coordinates : coordinates{0, 0};
  return {.published_at = listing.published_at,
          .ranked_at = listing.published_at,
          .ends_at = listing.auction ? listing.auction->ends_at.value_or(instant{}) : instant{},
          .created_at = created_at,
          .amount = listing.price.amount,
          .latitude_e6 = static_cast<std::int32_t>(rounded_degrees_e6(at.latitude_e6.value)),
          .longitude_e6 = static_cast<std::int32_t>(rounded_degrees_e6(at.longitude_e6.value)),
          .condition = listing.condition,
          .id = listing.id,
          .seller = listing.seller_id,
          .currency = listing.price.currency,
          .has_coordinates = has_coordinates,
          .is_adopted = false};
}

attributes attributes_of(const document& listing) {
  auto made = attributes_of(listing.card, listing.created_at);
  made.ranked_at = std::max(made.published_at, listing.bumped_at.value_or(made.published_at));
  made.is_adopted = listing.is_adopted;
  return made;
}

matcher::matcher(request wanted) : request_(std::move(wanted)) {
  if (const auto& filters = request_.criteria.fields)
    for (const auto& written : *filters) {
      auto filter = parse_field_filter(written.value);
      field_filters_.push_back(filter ? *std::move(filter) : field_filter{});  // accepts nothing
    }
}

bool matcher::accepts_category(std::string_view category) const {
  if (!request_.criteria.category) return true;
  const auto& wanted = request_.criteria.category->value;
  return category.starts_with(wanted) && (category == wanted || category[wanted.size()] == '.');
}

bool matcher::filters_attributes() const {
  const auto& only = request_.criteria;
  return only.condition || only.seller_id || only.currency || only.price_min || only.price_max ||
         request_.except_seller || request_.published_after || request_.published_until ||
         request_.except_adopted || only.near || request_.sort == sort_order::ends_soon;
}

bool matcher::accepts(const attributes& listing) const {
  const auto& only = request_.criteria;
  if (only.condition && listing.condition != *only.condition) return false;
  if (only.seller_id && listing.seller != *only.seller_id) return false;
  if (only.currency && listing.currency != *only.currency) return false;
  if (only.price_min && listing.amount < only.price_min->value) return false;
  if (only.price_max && listing.amount > only.price_max->value) return false;
  if (request_.except_seller == listing.seller) return false;
  if (request_.except_adopted && listing.is_adopted) return false;
  if (request_.published_after && listing.published_at <= *request_.published_after) return false;
  if (request_.published_until && listing.published_at > *request_.published_until) return false;
  if (request_.sort == sort_order::ends_soon && listing.ends_at == instant{}) return false;
  if (!only.near) return true;
  return listing.has_coordinates &&
         (!only.radius_km || distance_m(*only.near, listing) <= 1000 * only.radius_km->value);
}

bool matcher::passes_filters(const card& listing) const {
  return accepts_category(listing.category) && accepts(attributes_of(listing, {})) &&
         std::ranges::all_of(field_filters_, [&](const field_filter& filter) {
           return filter.accepts(fields_of(listing));
         });
}

std::uint64_t matcher::rank(const attributes& listing, int score) const {
  const auto highest_first = [](std::int64_t value) { return ~static_cast<std::uint64_t>(value); };
  const auto& near = request_.criteria.near;
  switch (request_.sort) {
    case sort_order::relevance:
    case sort_order::last_published: return *rank_by_publication(listing.ranked_at, score);
    case sort_order::last_created: return highest_first(listing.created_at.unix_ms);
    case sort_order::cheapest: return listing.amount;
    case sort_order::dearest: return highest_first(listing.amount);
    case sort_order::ends_soon: return listing.ends_at.unix_ms;
    case sort_order::nearest: return near ? distance_m(*near, listing) : 0;
  }
  return 0;
}

hit_view matcher::make_view(document listing, std::vector<snippet_part> snippet) const {
  hit_view view{.card = std::move(listing.card),
                .seller = {},
                .snippet = std::move(snippet),
                .distance_m = {},
                .match = match_kind_of(request_.words)};
  round_position(view.card.location);
  if (listing.bumped_at) view.bumped = true;
  view.seller.id = view.card.seller_id;
  view.buyer_price = view.card.price;  // `show_by_settings` adds the buyer's fee
  if (const auto& near = request_.criteria.near)
    view.distance_m = distance_m(*near, attributes_of(view.card, {}));
  return view;
}

}  // namespace resalehub::search
