#include "actors/trade/past_lines.hpp"

#include <set>

namespace resalehub {

std::optional<problem> check_past_lines(const std::vector<sale_line>& lines, currency unit) {
  if (lines.empty() || lines.size() > sale_lines_max)
    return invalid_field("/lines", code::out_of_range,
                         "must have 1 to " + std::to_string(sale_lines_max) + " lines");
  std::set<std::uint32_t> numbers;
  for (const auto& line : lines) {
    const auto at = "/lines/" + std::to_string(numbers.size());
    const auto& [amount, in] = line.item.unit_price;
    if (line.number == 0 || !numbers.insert(line.number).second)
      return invalid_field(at + "/number", code::validation_failed, "must be positive and unique");
    if (line.item.quantity < 1 || line.item.quantity > line_quantity_max)
      return invalid_field(at + "/quantity", code::out_of_range, "is out of range");
    if (amount < 0 || amount > money_amount_max)
      return invalid_field(at + "/unit_price", code::out_of_range, "is out of range");
    if (in != unit)
      return invalid_field(at + "/unit_price", code::currency_mismatch,
                           "must be in " + unit.text());
  }
  return std::nullopt;
}

}  // namespace resalehub
