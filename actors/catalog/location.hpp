#pragma once
/// The place where an item is. Everybody can read it, so clients should round the position.

#include <optional>

#include "base/bounded.hpp"
#include "base/described.hpp"
#include "base/personal.hpp"

namespace resalehub {

/// A point on the earth, in millionths of a degree.
struct coordinates {
  personal<bounded_integer<-90'000'000, 90'000'000>> latitude_e6;
  personal<bounded_integer<-180'000'000, 180'000'000>> longitude_e6;
};
struct item_location {
  personal<text<0, 80>> place;  ///< such as the name of a town
  std::optional<resalehub::coordinates> coordinates = {};
  std::optional<personal<text<2, 2, text_form::printable_ascii>>> country = {};  ///< ISO 3166
  static constexpr std::string_view packed_only_if_set[] = {"country"};
};
RESALEHUB_DESCRIBE(coordinates, latitude_e6, longitude_e6)
RESALEHUB_DESCRIBE(item_location, place, coordinates, country)

}  // namespace resalehub
