#pragma once
/// The place where an item is. Everybody can read it, so its position is rounded when it is stored.
/// Stored listings and search documents may have exact positions, so their readers round them, too.

#include <optional>

#include "base/bounded.hpp"
#include "base/described.hpp"
#include "base/personal.hpp"

namespace resalehub {

//! A point on the earth.
struct coordinates {
  //! Millionths of a degree north: 52520000 is 52.52° N.
  personal<bounded_integer<-90'000'000, 90'000'000>> latitude_e6;
  //! Millionths of a degree east: 13400000 is 13.4° E.
  personal<bounded_integer<-180'000'000, 180'000'000>> longitude_e6;
};
//! The place of an item. Everybody can read it.
struct item_location {
  personal<text<0, 80>> place;  //!< A name to show, such as that of a town; may be empty.
  //! The market rounds them to 0.01°, about a kilometre. If they are null, a search with `near`
  //! omits the listing.
  std::optional<resalehub::coordinates> coordinates = {};
  //! A country of the market as an ISO 3166 code, such as `DE`. Null if not stated.
  std::optional<personal<text<2, 2, text_form::printable_ascii>>> country = {};
  static constexpr std::string_view packed_only_if_set[] = {"country"};
};
RESALEHUB_DESCRIBE(coordinates, latitude_e6, longitude_e6)
RESALEHUB_DESCRIBE(item_location, place, coordinates, country)

/// Rounds millionths of a degree to hundredths, which is about a kilometre.
constexpr std::int64_t rounded_degrees_e6(std::int64_t exact) {
  return (exact + (exact < 0 ? -5'000 : 5'000)) / 10'000 * 10'000;
}

inline void round_position(std::optional<item_location>& location) {
  if (!location || !location->coordinates) return;
  auto& at = *location->coordinates;
  at.latitude_e6.value = rounded_degrees_e6(at.latitude_e6.value);
  at.longitude_e6.value = rounded_degrees_e6(at.longitude_e6.value);
}

}  // namespace resalehub
