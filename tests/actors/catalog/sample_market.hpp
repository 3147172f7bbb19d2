#pragma once
/// A market for the tests of fields and classified ads, and listings in it.

#include "actors/catalog/listing/listing.hpp"
#include "actors/market/presets.hpp"
#include "tests/support/given.hpp"

namespace resalehub::listing {
DECLARE_RULES()
}

namespace resalehub::listing::sample_market {

using namespace given_words;
using market::field_kind;
using listing_case = given<state, command, event, query>;

inline const auto item = nth<listing_id>(1);
inline const auto seller = nth<user_id>(1);
inline const money hundred{10'000, *currency::from_text("EUR")};

/// Listings in `bikes` and `bikes.road` are bought; those in `flats` are ads.
inline market::market_settings settings() {
  const market::translated_line names{{"en", "Name"}};
  auto document = market::default_settings();
  document.countries = {"FR"};
  document.currencies = {hundred.currency};
  document.categories = {
      {.id = "bikes",
       .names = names,
       .children = {{.id = "bikes.road", .names = names}},
       .fields =
           {{.id = "brand",
             .names = names,
             .kind = field_kind::choice,
             .options = {{"trek", names}, {"giant", names}}},
            {.id = "colour",
             .names = names,
             .kind = field_kind::choices,
             .options = {{"red", names}, {"blue", names}, {"green", names}}},
            {.id = "height", .names = names, .kind = field_kind::number, .min = 30, .max = 70},
            {.id = "lights", .names = names, .kind = field_kind::yes_no},
            {.id = "note", .names = names, .kind = field_kind::text}}},
      {.id = "flats",
       .names = names,
       .fields = {{.id = "note", .names = names, .kind = field_kind::text}},
       .way_to_sell = market::way_to_sell::contact}};
  return document;
}

inline market::field_values values(std::string_view json) {
  return from_json<market::field_values>(json).value();
}

inline details details_in(const char* category, std::string_view fields = {}) {
  details out{.title = "Title", .category = category, .price = hundred};
  if (!fields.empty()) out.fields = values(fields);
  return out;
}

inline create creation_of(const details& of) {
  return {.body = {.details = of, .quantity = 1}, .seller = {.user_id = seller, .is_seller = true}};
}

inline edit edit_of(std::string_view json) { return {.body = from_json<edit_body>(json).value()}; }

inline listing_case draft_of(const details& of) {
  return listing_case{item}.in_market(settings()).after(seller, creation_of(of));
}
inline listing_case published_with(const details& of) {
  return draft_of(of).after(seller, publish{});
}

}  // namespace resalehub::listing::sample_market
