#pragma once
/// Brands that sellers type because no option names them (docs/rules/fields.md). The listing
/// stores the name in the place of an option's id. A name never has the form of an id, so the
/// search index tells them apart without the settings. Pure functions, any thread.

#include <algorithm>
#include <string_view>

#include "actors/market/settings.hpp"

namespace resalehub::market {

inline constexpr std::size_t typed_brand_max = 40;  ///< code points
inline constexpr std::string_view other_brand = "other";

inline bool has_form_of_id(std::string_view value) {
  return !value.empty() && value.size() <= identifier::max &&
         std::ranges::all_of(value, [](char c) {
           return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
         });
}

inline bool is_brand_field(std::string_view id) {
  return id == "brand" || id == "maker" || id == "marke" || id == "marque" || id == "marca";
}

/// Returns the option that stands for all typed brands, also if it is retired, or else null.
inline const field_option* find_other_brand(const category_field& field) {
  if (field.kind != field_kind::choice || !is_brand_field(field.id.value)) return nullptr;
  const auto found = std::ranges::find_if(
      field.options, [](const field_option& one) { return one.id.value == other_brand; });
  return found != field.options.end() ? &*found : nullptr;
}

inline bool takes_typed_brand(const category_field& field) {
  const auto* other = find_other_brand(field);
  return other != nullptr && !other->retired;
}

}  // namespace resalehub::market
