#include "cluster/placement/preference.hpp"

#include <charconv>

namespace resalehub::placement {
namespace {

/// Returns an empty range if the rule is malformed.
slot_preference parse_label_rule(std::string_view rule, market_parts parts) {
  const auto equals = rule.find('=');
  if (equals == std::string_view::npos || equals + 1 == rule.size()) return {};
  const auto slots = rule.substr(0, equals);
  const preference label{.label = std::string{rule.substr(equals + 1)}};
  if (slots == "trade") return {.from = 0, .to = parts.trade_slots(), .preferred = label};
  if (slots == "chat") return {.from = parts.trade_slots(), .to = slots_max, .preferred = label};
  auto first = slots_max;  // from_chars leaves the value unchanged if it fails
  auto last = slots_max;
  const auto* end = slots.data() + slots.size();
  const auto* dash = std::from_chars(slots.data(), end, first).ptr;
  if (*dash != '-' || std::from_chars(dash + 1, end, last).ptr != end || last >= slots_max)
    return {};
  return {.from = first, .to = last + 1, .preferred = label};
}

}  // namespace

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

result<slot_preferences> combine_preferences(const slot_preferences& homes,
                                             const std::vector<std::string>& rules,
                                             market_parts parts) {
  slot_preferences all;
  const auto add_homes = [&](std::uint32_t first, std::uint32_t slots) {
    for (const auto& home : homes)
      all.push_back({.from = first + home.from * slots / slots_max,
                     .to = first + home.to * slots / slots_max,
                     .preferred = home.preferred});
  };
  add_homes(0, parts.trade_slots());
  if (parts.chat_slots > 0) add_homes(parts.trade_slots(), parts.chat_slots);
  for (const auto& rule : rules) {
    all.push_back(parse_label_rule(rule, parts));
    if (all.back().from >= all.back().to)
      return problem{code::validation_failed, "cluster.placement: " + rule +
                                                  " is not FIRST-LAST=LABEL, trade=LABEL or, in a "
                                                  "cluster with chat partitions, chat=LABEL."};
  }
  return all;
}

}  // namespace resalehub::placement
