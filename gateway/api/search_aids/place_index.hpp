#pragma once
/// The rows in which the gazetteer stores the places of a country, and how they are searched. Pure
/// functions, any thread.
///
/// The key of a row is a prefix of `place_key`s. One row answers a look-up: the last one whose key
/// is not greater than the typed key. A prefix that many places share has a row with the best of
/// them, followed by the rows of longer prefixes. Each other row has all places of a few
/// neighbouring prefixes.

#include <string>
#include <string_view>
#include <vector>

#include "actors/market/gazetteer.hpp"
#include "gateway/api/search_aids/geonames.hpp"

namespace resalehub::place_index {

inline constexpr std::size_t matches_max = 10;

/// Returns the letters and digits of a text, without case and accents. The rows store these keys.
std::string place_key(std::string_view text);

/// A town, or a postal code in a town.
struct entry {
  std::string key;  ///< of the postal code, followed by that of the name
  std::string code;
  std::string name;
  std::string region;
  std::int32_t latitude_e6 = 0;  ///< rounded to about a kilometre, like a position from the shop
  std::int32_t longitude_e6 = 0;
  std::uint32_t size = 0;        ///< the lines of the town
  std::uint32_t code_bytes = 0;  ///< the postal code's part of `key`
  std::string country = {};      ///< not stored

  /// Returns whether the key is the whole name or the whole postal code.
  bool is_named_by(std::string_view typed_key) const {
    return typed_key.size() == key.size() || typed_key.size() == code_bytes;
  }
};
RESALEHUB_DESCRIBE(entry, key, code, name, region, latitude_e6, longitude_e6, size, code_bytes)

struct indexed_country {
  gazetteer::country_summary summary;
  std::vector<gazetteer::place_row> rows;  ///< each value is a packed vector of `entry`
};

indexed_country index_country(const std::string& country, const std::vector<geonames::line>& lines);

/// Returns at most `matches_max` entries whose keys begin with the typed one. Those that it names
/// come first, then towns before postal codes, then larger towns.
std::vector<entry> best_matches(std::vector<entry> candidates, std::string_view typed_key);

/// Takes the `best_matches`, and returns the place that a person who types this key surely means.
/// Of several towns with one name, that is only one that is much larger than the others.
const entry* find_certain_match(const std::vector<entry>& matches, std::string_view typed_key);

}  // namespace resalehub::place_index
