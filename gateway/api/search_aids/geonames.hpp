#pragma once
/// Reads the postal-code files of GeoNames: UTF-8 without a header, with twelve columns that tabs
/// separate. Pure functions, any thread.
///
///   country, postal code, place, (name, code) of state, county and community, latitude,
///   longitude, accuracy

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"

namespace resalehub::geonames {

inline constexpr std::size_t lines_max = 300'000;
inline constexpr std::size_t text_bytes_max = 48 << 20;

/// A point on the earth, in millionths of a degree.
struct position {
  std::int32_t latitude_e6 = 0;
  std::int32_t longitude_e6 = 0;
  friend auto operator<=>(const position&, const position&) = default;
};

struct line {
  std::string postal_code;  ///< may be empty
  std::string place;
  std::array<std::string, 3> areas;  ///< state, county and community; each may be empty
  position at;
  friend bool operator==(const line&, const line&) = default;
};

struct file {
  std::map<std::string, std::vector<line>> countries;  ///< by their ISO 3166 codes
  /// Lines without a position or a usable name, of which the published files have a few.
  std::uint64_t skipped_lines = 0;
};

/// Returns validation_failed for a file that cannot be loaded. Its meta has the `reason`, by which
/// the shop translates the sentence, and the `line` unless that is 0.
problem file_problem(std::string_view reason, std::size_t line_number, const std::string& sentence);
problem too_large_problem();

/// Accepts what editors and spreadsheets add without changing the meaning: a byte order mark, other
/// line ends, empty lines and columns at the end, quotes around cells, and decimal commas.
result<file> read_text(std::string_view text);

}  // namespace resalehub::geonames
