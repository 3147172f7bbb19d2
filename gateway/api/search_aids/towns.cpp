#include "gateway/api/search_aids/towns.hpp"

#include <algorithm>

namespace resalehub::geonames {
namespace {

using line_list = std::vector<const line*>;

/// Returns "Wien" for "Wien, Favoriten" and "Lyon" for "Lyon 03", and else the whole name.
std::string_view city_of_district(std::string_view name) {
  for (std::size_t at = 1; at + 1 < name.size(); ++at) {
    const bool is_number = name[at] == ' ' && name[at + 1] >= '0' && name[at + 1] <= '9';
    if (name[at] == ',' || is_number) return name.substr(0, at);
  }
  return name;
}

/// The median, because the codes of large firms and a few mistakes lie far from their town.
position centre_of(const line_list& lines) {
  const auto median = [&](std::int32_t position::*axis) {
    std::vector<std::int32_t> values;
    for (const auto* one : lines) values.push_back(one->at.*axis);
    const auto middle = values.begin() + std::ssize(values) / 2;
    std::ranges::nth_element(values, middle);
    return *middle;
  };
  return {.latitude_e6 = median(&position::latitude_e6),
          .longitude_e6 = median(&position::longitude_e6)};
}

/// Lines with one name are one town if they are in the same areas. The files leave out areas here
/// and there, so the largest town also gets the lines near it.
std::vector<line_list> separate_namesakes(const line_list& lines) {
  std::map<std::array<std::string, 3>, line_list> by_area;
  for (const auto* one : lines) by_area[one->areas].push_back(one);
  std::vector<line_list> groups;
  for (auto& [areas, group] : by_area) groups.push_back(std::move(group));
  std::ranges::stable_sort(groups, std::greater{}, [](const auto& one) { return one.size(); });
  const auto largest = centre_of(groups.front());
  std::vector<line_list> towns(1);
  for (auto& group : groups) {
    if (is_nearby(centre_of(group), largest))
      towns.front().insert(towns.front().end(), group.begin(), group.end());
    else towns.push_back(std::move(group));
  }
  return towns;
}

std::string region_of(const line& first, bool has_namesakes) {
  const auto& state = first.areas.front();
  const auto is_telling = [&](const std::string& area) {
    return !area.empty() && area != state && !area.starts_with(first.place);
  };
  const auto smallest = std::find_if(first.areas.rbegin(), first.areas.rend(), is_telling);
  if (!has_namesakes || smallest == first.areas.rend()) return state;
  return state.empty() ? *smallest : *smallest + ", " + state;
}

}  // namespace

bool is_nearby(position one, position other) {
  // A degree of latitude has 111 km, and one of longitude 71 km in central Europe.
  return std::abs(one.latitude_e6 - other.latitude_e6) <= 200'000 &&
         std::abs(one.longitude_e6 - other.longitude_e6) <= 300'000;
}

std::vector<town> find_towns(const std::vector<line>& lines) {
  std::map<std::string_view, line_list> by_name;
  for (const auto& one : lines) {
    by_name[one.place].push_back(&one);
    if (const auto city = city_of_district(one.place); city != one.place)
      by_name[city].push_back(&one);
  }
  std::vector<town> towns;
  for (const auto& [name, named] : by_name) {
    auto namesakes = separate_namesakes(named);
    for (auto& own : namesakes) {
      auto region = region_of(*own.front(), namesakes.size() > 1);
      const auto centre = centre_of(own);
      towns.push_back({.name = std::string{name},
                       .region = std::move(region),
                       .centre = centre,
                       .lines = std::move(own)});
    }
  }
  return towns;
}

}  // namespace resalehub::geonames
