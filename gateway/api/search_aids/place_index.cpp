#include "gateway/api/search_aids/place_index.hpp"

#include <unicode/uchar.h>
#include <unicode/unistr.h>

#include <algorithm>
#include <set>
#include <span>

#include "base/encoding/message_pack.hpp"
#include "gateway/api/search_aids/towns.hpp"
#include "search/words.hpp"

namespace resalehub::place_index {
namespace {

constexpr std::size_t key_bytes_max = 60;
constexpr std::size_t row_entries_max = 48;
/// A town with this many times the lines of its namesake is the one that people mean.
constexpr std::uint32_t dominance = 3;

/// Returns "Koeln" for "Köln", as people write it on a keyboard without umlauts.
std::string with_umlauts_spelled_out(std::string name) {
  using spelling = std::pair<std::string_view, std::string_view>;
  for (const auto& [umlaut, letters] :
       {spelling{"ä", "ae"}, {"ö", "oe"}, {"ü", "ue"}, {"Ä", "Ae"}, {"Ö", "Oe"}, {"Ü", "Ue"}})
    for (auto at = name.find(umlaut); at != std::string::npos; at = name.find(umlaut, at))
      name.replace(at, umlaut.size(), letters);
  return name;
}

entry make_entry(const geonames::town& town, std::string key, geonames::position at) {
  const auto rounded = [](std::int32_t e6) {
    return static_cast<std::int32_t>(rounded_degrees_e6(e6));
  };
  key.resize(std::min(key.size(), key_bytes_max));
  return {.key = std::move(key),
          .code = {},
          .name = town.name,
          .region = town.region,
          .latitude_e6 = rounded(at.latitude_e6),
          .longitude_e6 = rounded(at.longitude_e6),
          .size = static_cast<std::uint32_t>(town.lines.size())};
}

void add_entries(const geonames::town& town, std::vector<entry>& to) {
  const auto name_key = place_key(town.name);
  if (name_key.empty()) return;
  to.push_back(make_entry(town, name_key, town.centre));
  if (const auto spelled = with_umlauts_spelled_out(town.name); spelled != town.name)
    to.push_back(make_entry(town, place_key(spelled), town.centre));
  std::set<std::string> codes;
  for (const auto* line : town.lines) {
    const auto code_key = place_key(line->postal_code);
    const bool is_of_district = line->place != town.name;
    if (is_of_district || code_key.empty() || !codes.insert(code_key).second) continue;
    auto& added = to.emplace_back(make_entry(town, code_key + name_key, line->at));
    added.code = line->postal_code;
    added.code_bytes = static_cast<std::uint32_t>(code_key.size());
  }
}

/// Takes sorted entries whose keys have the same first `depth` bytes, and adds the rows of all
/// longer prefixes.
void add_rows_below(std::span<const entry> entries, std::size_t depth,
                    std::vector<gazetteer::place_row>& rows) {
  std::vector<entry> neighbours;
  const auto add_neighbours_row = [&] {
    if (neighbours.empty()) return;
    rows.push_back(
        {.key = neighbours.front().key.substr(0, depth + 1), .value = packed(neighbours)});
    neighbours.clear();
  };
  auto next =
      std::ranges::find_if(entries, [&](const entry& one) { return one.key.size() > depth; });
  while (next != entries.end()) {
    const auto prefix = next->key.substr(0, depth + 1);
    const auto has_prefix = [&](const entry& one) { return one.key.starts_with(prefix); };
    const std::span group{next, std::partition_point(next, entries.end(), has_prefix)};
    next += std::ssize(group);
    if (neighbours.size() + group.size() > row_entries_max) add_neighbours_row();
    if (group.size() <= row_entries_max) {
      neighbours.insert(neighbours.end(), group.begin(), group.end());
    } else {
      const auto best = best_matches({group.begin(), group.end()}, prefix);
      rows.push_back({.key = prefix, .value = packed(best)});
      add_rows_below(group, depth + 1, rows);
    }
  }
  add_neighbours_row();
}

geonames::position position_of(const entry& place) {
  return {.latitude_e6 = place.latitude_e6, .longitude_e6 = place.longitude_e6};
}

}  // namespace

std::string place_key(std::string_view text) {
  const auto letters = icu::UnicodeString::fromUTF8(search::fold(text));
  icu::UnicodeString kept;
  for (std::int32_t at = 0; at < letters.length(); at = letters.moveIndex32(at, 1))
    if (const auto point = letters.char32At(at); u_isUAlphabetic(point) || u_isdigit(point))
      kept.append(point);
  std::string key;
  kept.toUTF8String(key);
  key.resize(std::min(key.size(), key_bytes_max));
  return key;
}

indexed_country index_country(const std::string& country,
                              const std::vector<geonames::line>& lines) {
  const auto towns = geonames::find_towns(lines);
  std::vector<entry> entries;
  for (const auto& town : towns) add_entries(town, entries);
  std::ranges::stable_sort(entries, {}, &entry::key);
  std::set<std::string_view> codes;
  for (const auto& one : lines)
    if (!one.postal_code.empty()) codes.insert(one.postal_code);
  indexed_country out{
      .summary = {.country = country, .towns = towns.size(), .postal_codes = codes.size()},
      .rows = {}};
  add_rows_below(entries, 0, out.rows);
  return out;
}

std::vector<entry> best_matches(std::vector<entry> candidates, std::string_view typed_key) {
  std::vector<entry*> ranked;
  for (auto& one : candidates)
    if (one.key.starts_with(typed_key)) ranked.push_back(&one);
  std::ranges::stable_sort(ranked, std::greater{}, [&](const entry* one) {
    return std::tuple{one->is_named_by(typed_key), one->code.empty(), one->size};
  });
  std::vector<entry> best;
  for (auto* one : ranked) {
    const auto is_other_spelling = [&](const entry& taken) {
      return taken.name == one->name && taken.code == one->code &&
             position_of(taken) == position_of(*one);
    };
    if (std::ranges::none_of(best, is_other_spelling)) best.push_back(std::move(*one));
    if (best.size() == matches_max) break;
  }
  return best;
}

const entry* find_certain_match(const std::vector<entry>& matches, std::string_view typed_key) {
  if (matches.empty() || !matches.front().is_named_by(typed_key)) return nullptr;
  const auto& first = matches.front();
  const auto is_rival = [&](const entry& other) {
    const bool is_much_smaller = first.code.empty() && other.size * dominance <= first.size;
    return other.is_named_by(typed_key) && !is_much_smaller &&
           !geonames::is_nearby(position_of(first), position_of(other));
  };
  return std::ranges::any_of(matches, is_rival) ? nullptr : &first;
}

}  // namespace resalehub::place_index
