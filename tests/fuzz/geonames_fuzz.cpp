// Fuzzes the reader of postal-code files, and the grouping of their lines into towns.

#include <cstdlib>

#include "gateway/api/search_aids/towns.hpp"
#include "tests/fuzz/fuzzers.hpp"

namespace resalehub::fuzz {

bool fuzz_geonames(std::string_view input) {
  const auto file = geonames::read_text(input);
  if (!file) {
    check_error_response(file.problem());
    return false;
  }
  for (const auto& [country, lines] : file->countries) {
    check(country.size() == 2, "a country has two letters");
    std::size_t grouped = 0;
    for (const auto& town : geonames::find_towns(lines)) {
      check(!town.name.empty() && is_valid_utf8(town.name + town.region), "a town has a name");
      check(std::abs(town.centre.latitude_e6) <= 90'000'000 &&
                std::abs(town.centre.longitude_e6) <= 180'000'000,
            "a town is on the earth");
      for (const auto* line : town.lines) grouped += line->place == town.name ? 1 : 0;
    }
    check(grouped == lines.size(), "each line belongs to one town of its name");
  }
  return true;
}

}  // namespace resalehub::fuzz
