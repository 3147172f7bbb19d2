// From the text of a postal-code file to the rows of the gazetteer.

#include "gateway/api/search_aids/place_index.hpp"

#include <catch2/catch.hpp>
#include <random>

#include "base/encoding/message_pack.hpp"

namespace resalehub {
namespace {

const std::string cologne_line =
    "DE\t50667\tKöln\tNordrhein-Westfalen\tNW\t\t00\tKöln, Stadt\t05315\t50.9387\t6.9547\t6";

std::string with_replaced(std::string text, std::string_view part, std::string_view by) {
  return text.replace(text.find(part), part.size(), by);
}

}  // namespace

TEST_CASE("a postal-code file means the same after an editor or a spreadsheet has saved it") {
  const geonames::line cologne{.postal_code = "50667",
                               .place = "Köln",
                               .areas = {"Nordrhein-Westfalen", "", "Köln, Stadt"},
                               .at = {50'938'700, 6'954'700}};
  for (const auto& text :
       {cologne_line, "\xEF\xBB\xBF" + cologne_line + "\r\n", "\r\t\t\r" + cologne_line + "\t\t\r",
        with_replaced(cologne_line, "47\t6", "47"), with_replaced(cologne_line, "DE", " de "),
        with_replaced(cologne_line, "Köln, Stadt", "\"Köln, Stadt\""),
        with_replaced(cologne_line, "50.9387", "50,9387"),
        with_replaced(cologne_line, "Köln", "Ko\xCC\x88ln")}) {
    CAPTURE(text);
    const auto read = geonames::read_text(text);
    REQUIRE(read.ok());
    CHECK((read->countries.at("DE") == std::vector{cologne}));
  }
}

TEST_CASE("a wrong postal-code file is refused with its line and the cause") {
  const auto refusal_of = [](std::string_view part, std::string_view by) {
    const auto second = with_replaced(cologne_line, part, by);
    return geonames::read_text(cologne_line + "\r\n" + second).problem().detail;
  };
  using Catch::StartsWith;
  CHECK_THAT(refusal_of("ö", "\xF6"), StartsWith("Line 2: This is not UTF-8"));
  CHECK_THAT(refusal_of("DE", "country"), StartsWith("Line 2: The first column"));
  CHECK_THAT(refusal_of("\t6.9547\t6", ""), StartsWith("Line 2: A postal-code file"));
  CHECK_THAT(refusal_of("NW", "N\tW"), StartsWith("Line 2: A postal-code file"));
  for (const auto* latitude : {"509.387", "nan", "50°", ""})
    CHECK_THAT(refusal_of("50.9387", latitude), StartsWith("Line 2: Columns 10 and 11"));
  CHECK_THAT(geonames::read_text("\n").problem().detail, StartsWith("The file has no place"));
  CHECK_THAT(geonames::read_text(std::string(geonames::lines_max + 1, '\n')).problem().detail,
             StartsWith("A file has at most 300000 lines"));
}

TEST_CASE("lines without a position or a name are counted and left out") {
  const auto read =
      geonames::read_text(cologne_line + '\n' + with_replaced(cologne_line, "Köln", "") + '\n' +
                          with_replaced(cologne_line, "50.9387\t6.9547", "\t"));
  CHECK(read->skipped_lines == 2);
  CHECK(read->countries.at("DE").size() == 1);
}

TEST_CASE("the key of a place has no case, accents, spaces or signs") {
  CHECK(place_index::place_key("Łódź") == "lodz");
  CHECK(place_index::place_key("GIEẞEN") == "giessen");
  CHECK(place_index::place_key("L’Haÿ-les-Roses") == "lhaylesroses");
  CHECK(place_index::place_key("İzmir") == place_index::place_key("ızmır"));
  CHECK(place_index::place_key("ΒΌΛΟΣ") == place_index::place_key("βολος"));
  CHECK(place_index::place_key("２１１ 42") == "21142");
}

TEST_CASE("one row has the best matches of every prefix") {
  std::mt19937 random{1};
  std::map<std::string, std::size_t> sizes;
  while (sizes.size() < 1500) {
    std::string name(1 + random() % 8, ' ');
    for (auto& letter : name) letter = "aabcx"[random() % 5];
    sizes.emplace(name, 1 + random() % 5);
  }
  std::vector<geonames::line> lines;
  for (const auto& [name, size] : sizes) lines.insert(lines.end(), size, {.place = name});
  std::map<std::string, std::string> rows;
  for (const auto& row : place_index::index_country("DE", lines).rows)
    REQUIRE(rows.emplace(row.key, row.value).second);

  for (const auto& [name, size] : sizes)
    for (const auto& typed : {name, name.substr(0, 3), name + 'b', name + 'd'}) {
      std::vector<std::string> expected;
      for (auto one = sizes.lower_bound(typed); one != sizes.end() && one->first.starts_with(typed);
           ++one)
        expected.push_back(one->first);
      std::ranges::stable_sort(expected, std::greater{}, [&](const std::string& one) {
        return std::pair{one == typed, sizes.at(one)};
      });
      expected.resize(std::min(expected.size(), place_index::matches_max));

      const auto& row = std::prev(rows.upper_bound(typed))->second;
      std::vector<std::string> found;
      for (const auto& one : place_index::best_matches(
               decode_packed<std::vector<place_index::entry>>(row).value(), typed))
        found.push_back(one.name);
      REQUIRE(found == expected);
    }
}

}  // namespace resalehub
