#pragma once
/// Daily sums over all entities, such as the sales of a market. An entity derives its figures
/// from its state, with a function `void add_figures(const state&, figure_list&)`. The runtime adds
/// each change of them to the totals of the entity's partition, in the log entry of the decision
/// (actors/runtime/totals/partition_totals.hpp). Values and pure functions, any thread.

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/time.hpp"

namespace resalehub {

/// The data format that added the totals.
inline constexpr std::uint32_t first_figures_format = 7;

/// The number of days since 1970 in UTC.
using day_number = std::uint32_t;
day_number day_number_of(instant at);
instant start_of_day_number(day_number day);
day_number first_day_of_month(day_number day);

struct counted_figure {
  day_number day;
  std::string key;  ///< names the sum
  std::int64_t amount;
  std::uint32_t since_format = first_figures_format;
  friend bool operator==(const counted_figure&, const counted_figure&) = default;
};
using figure_list = std::vector<counted_figure>;

/// Amounts by key. None of them is 0.
using figure_sums = std::map<std::string, std::int64_t>;
using daily_figures = std::map<day_number, figure_sums>;
void add_to_sums(figure_sums& sums, const std::string& key, std::int64_t amount);
/// Leaves no empty day.
void add_to_days(daily_figures& days, const counted_figure& one);

// -- reading the totals ---------------------------------------------------------------------------

/// An index that each scan computes. Scan it in every partition, also in those without slots, and
/// add the rows up. A key is a `totals_key`, and a value is a packed `figure_sums`. A page may be
/// short; only an empty one is the last.
inline constexpr std::string_view totals_index = "$totals";
enum class totals_span : char { day = 'd', month = 'm' };
/// A month has the key of its first day.
std::string totals_key(totals_span span, day_number day);
day_number day_of_totals_key(std::string_view key);

/// A computed index with one row in each partition, whose value is the packed number of the slots
/// that are not filled in yet (actors/runtime/totals/fill_sweep.hpp). An older version has no row.
inline constexpr std::string_view unfilled_slots_index = "$unfilled";

}  // namespace resalehub
