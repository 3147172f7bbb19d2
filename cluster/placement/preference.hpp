#pragma once
/// Says where the data of a range of slots should be. Preferences come from the configuration and
/// name slots, not partitions, so they outlast splits and merges. They affect only placement: nodes
/// that disagree about them lose no data. All functions are pure.

#include <string>
#include <vector>

#include "actors/entity/market_parts.hpp"
#include "base/result.hpp"

namespace resalehub::placement {

/// An empty member expresses no preference.
struct preference {
  std::string home = {};   ///< the region of one voter, which should lead
  std::string label = {};  ///< a label of the nodes with the voters
};

/// The preference of the slots [from, to).
struct slot_preference {
  std::uint32_t from;
  std::uint32_t to;
  preference preferred;
};
using slot_preferences = std::vector<slot_preference>;

/// Returns the preference of a partition with the slots [from, to), which is that of its middle.
/// Where ranges overlap, the first home and the first label count.
preference preference_of(const slot_preferences& all, std::uint32_t from, std::uint32_t to);

/// Gives each element of `regions` an equal range of the slots. A region may occur several times.
slot_preferences divide_into_homes(const std::vector<std::string>& regions);

/// Maps an evenly distributed `slot` to one whose home is `region`. Returns `slot` itself if the
/// region is no home.
slot_number slot_at_home(const slot_preferences& all, std::string_view region, slot_number slot);

/// Returns the preferences of a cluster: `homes`, scaled into each part as the slots of people and
/// rooms are, and the labels of `rules` (the option cluster.placement).
result<slot_preferences> combine_preferences(const slot_preferences& homes,
                                             const std::vector<std::string>& rules,
                                             market_parts parts);

}  // namespace resalehub::placement
