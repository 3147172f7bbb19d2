#pragma once
/// Finds the towns in the lines of a postal-code file, which has a line for each pair of a code and
/// a place, but none for a town as a whole. Pure functions, any thread.

#include <string>
#include <vector>

#include "gateway/api/search_aids/geonames.hpp"

namespace resalehub::geonames {

struct town {
  std::string name;
  /// The state. If the country has other towns of this name, a smaller area comes before it.
  std::string region;
  position centre;
  std::vector<const line*> lines;  ///< also those of its districts
};

/// Returns whether two points are at most about 25 km apart.
bool is_nearby(position one, position other);

/// Takes the lines of one country. The towns point to them.
std::vector<town> find_towns(const std::vector<line>& lines);

}  // namespace resalehub::geonames
