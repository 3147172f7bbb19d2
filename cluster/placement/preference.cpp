#include "cluster/placement/preference.hpp"

namespace resalehub::placement {

preference preference_of(const slot_preferences& all, std::uint32_t from, std::uint32_t to) {
  const auto middle = (from + to) / 2;
  preference found;
  for (const auto& range : all) {
    if (middle < range.from || middle >= range.to) continue;
    if (found.home.empty()) found.home = range.preferred.home;
    if (found.label.empty()) found.label = range.preferred.label;
  }
  return found;
}

slot_preferences divide_into_homes(const std::vector<std::string>& regions) {
  // Homes end where partitions end if a cluster has the default number of them, or a multiple.
  constexpr std::size_t steps = 64;
  const auto boundary = [&](std::size_t number) {
    return static_cast<std::uint32_t>(number * steps / regions.size() * (slots_max / steps));
  };
  slot_preferences homes;
  for (std::size_t i = 0; i < regions.size(); ++i)
    homes.push_back(
        {.from = boundary(i), .to = boundary(i + 1), .preferred = {.home = regions[i]}});
  return homes;
}

slot_number slot_at_home(const slot_preferences& all, std::string_view region, slot_number slot) {
  const auto size_at_home = [&](const slot_preference& range) {
    return !region.empty() && range.preferred.home == region ? range.to - range.from : 0;
  };
  std::uint32_t total = 0;
  for (const auto& range : all) total += size_at_home(range);
  std::uint32_t offset = slot * total / slots_max;
  for (const auto& range : all) {
    if (offset < size_at_home(range)) return static_cast<slot_number>(range.from + offset);
    offset -= size_at_home(range);
  }
  return slot;
}

}  // namespace resalehub::placement
