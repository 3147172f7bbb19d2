#include "gateway/api/search_aids/geonames.hpp"

#include <algorithm>
#include <cmath>

#include "base/bounded.hpp"
#include "base/text.hpp"

namespace resalehub::geonames {
namespace {

enum column : std::size_t {
  country_column = 0,
  postal_code_column = 1,
  place_column = 2,
  first_area_column = 3,
  latitude_column = 9,
  longitude_column = 10,
  accuracy_column = 11,
};
constexpr std::size_t postal_code_length_max = 20;
constexpr std::size_t name_length_max = 180;

using cells = std::array<std::string_view, accuracy_column + 1>;

std::string_view take_line(std::string_view& rest) {
  const auto taken = rest.substr(0, rest.find_first_of("\r\n"));
  rest.remove_prefix(taken.size());
  if (rest.starts_with('\r')) rest.remove_prefix(1);
  if (rest.starts_with('\n')) rest.remove_prefix(1);
  return taken;
}

/// Returns nothing if the line lacks the longitude's column, or has text after the last one.
std::optional<cells> split_cells(std::string_view text) {
  if (std::ranges::count(text, '\t') < std::ptrdiff_t{longitude_column}) return std::nullopt;
  cells all;
  for (auto& cell : all) {
    const auto end = std::min(text.find('\t'), text.size());
    cell = trimmed(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return trimmed(text).empty() ? std::optional{all} : std::nullopt;
}

std::string unquoted(std::string_view cell) {
  if (cell.size() < 2 || cell.front() != '"' || cell.back() != '"') return std::string{cell};
  std::string out;
  for (std::size_t at = 1; at + 1 < cell.size(); ++at) {
    out += cell[at];
    if (cell[at] == '"' && cell[at + 1] == '"') ++at;
  }
  return out;
}

/// Returns an empty text for a cell that is too long or has control characters.
std::string read_name(std::string_view cell, std::size_t length_max) {
  auto name = unquoted(cell);
  return validate_text(name, 0, length_max, text_form::line) ? std::string{} : name;
}

std::optional<std::string> read_country(std::string_view cell) {
  auto country = lowercased(unquoted(cell));
  for (auto& letter : country) {
    if (letter < 'a' || letter > 'z') return std::nullopt;
    letter = static_cast<char>(letter - 'a' + 'A');
  }
  return country.size() == 2 ? std::optional{country} : std::nullopt;
}

std::optional<std::int32_t> read_degrees_e6(std::string text, double degrees_max) {
  std::ranges::replace(text, ',', '.');
  const auto degrees = parse_number<double>(text);
  if (!degrees || !(std::abs(*degrees) <= degrees_max)) return std::nullopt;
  return static_cast<std::int32_t>(std::lround(*degrees * 1e6));
}

bool is_utf8_without_nul(std::string_view text) {
  std::string copy{text};
  return !validate_text(copy, 0, text.size(), text_form::secret);
}

std::optional<problem> add_line(std::string_view text, std::size_t number, file& to) {
  if (!is_utf8_without_nul(text))
    return file_problem("encoding", number, "This is not UTF-8. Send the file as it is published.");
  const auto row = split_cells(text);
  if (!row)
    return file_problem("columns", number,
                        "A postal-code file of GeoNames has 12 columns with tabs between them.");
  const auto country = read_country((*row)[country_column]);
  if (!country)
    return file_problem("country", number,
                        "The first column must be a country such as DE. The file has no header.");
  const auto north = unquoted((*row)[latitude_column]);
  const auto east = unquoted((*row)[longitude_column]);
  auto place = read_name((*row)[place_column], name_length_max);
  if (place.empty() || (north.empty() && east.empty())) {
    ++to.skipped_lines;
    return std::nullopt;
  }
  const auto latitude = read_degrees_e6(north, 90);
  const auto longitude = read_degrees_e6(east, 180);
  if (!latitude || !longitude)
    return file_problem("position", number,
                        "Columns 10 and 11 must be latitude and longitude, such as 50.9387.");
  auto& added = to.countries[*country].emplace_back();
  added.postal_code = read_name((*row)[postal_code_column], postal_code_length_max);
  added.place = std::move(place);
  for (std::size_t level = 0; level < added.areas.size(); ++level)
    added.areas[level] = read_name((*row)[first_area_column + 2 * level], name_length_max);
  added.at = {.latitude_e6 = *latitude, .longitude_e6 = *longitude};
  return std::nullopt;
}

}  // namespace

problem file_problem(std::string_view reason, std::size_t line_number,
                     const std::string& sentence) {
  const auto where = line_number == 0 ? "" : "Line " + std::to_string(line_number) + ": ";
  auto out = problem{code::validation_failed, where + sentence}.with("reason", std::string{reason});
  if (line_number == 0) return out;
  return std::move(out).with("line", static_cast<std::int64_t>(line_number));
}

problem too_large_problem() {
  return file_problem("size", 0,
                      "A file has at most " + std::to_string(lines_max) + " lines and " +
                          std::to_string(text_bytes_max >> 20) +
                          " MiB of text. Load one country at a time.");
}

result<file> read_text(std::string_view text) {
  constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";
  if (text.size() > text_bytes_max) return too_large_problem();
  file read;
  for (std::size_t number = 1; !text.empty(); ++number) {
    if (number > lines_max) return too_large_problem();
    auto next = take_line(text);
    if (next.starts_with(byte_order_mark)) next.remove_prefix(byte_order_mark.size());
    if (!trimmed(next).empty()) TRY_VOID(add_line(next, number, read));
  }
  if (read.countries.empty())
    return file_problem("empty", 0, "The file has no place with a position.");
  return read;
}

}  // namespace resalehub::geonames
