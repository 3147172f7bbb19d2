#include "actors/entity/figures.hpp"

#include <algorithm>

#include "actors/entity/row_key.hpp"

namespace resalehub {
namespace {

constexpr std::int64_t figure_day_ms = milliseconds{std::chrono::days{1}}.count();

}  // namespace

day_number day_number_of(instant at) {
  return static_cast<day_number>(std::max<std::int64_t>(at.unix_ms, 0) / figure_day_ms);
}

instant start_of_day_number(day_number day) { return {day * figure_day_ms}; }

day_number first_day_of_month(day_number day) {
  const std::chrono::year_month_day date{std::chrono::sys_days{std::chrono::days{day}}};
  return day + 1 - static_cast<unsigned>(date.day());
}

void add_to_sums(figure_sums& sums, const std::string& key, std::int64_t amount) {
  const auto sum = sums.try_emplace(key).first;
  sum->second += amount;
  if (sum->second == 0) sums.erase(sum);
}

void add_to_days(daily_figures& days, const counted_figure& one) {
  const auto day = days.try_emplace(one.day).first;
  add_to_sums(day->second, one.key, one.amount);
  if (day->second.empty()) days.erase(day);
}

std::string totals_key(totals_span span, day_number day) {
  return static_cast<char>(span) + row_key::ascending(day);
}

day_number day_of_totals_key(std::string_view key) {
  return static_cast<day_number>(row_key::leading_number(key.substr(1)).value_or(0));
}

}  // namespace resalehub
