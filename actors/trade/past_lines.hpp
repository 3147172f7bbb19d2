#pragma once
/// Checks the lines of an imported order or checkout. Pure functions, any thread.

#include "actors/trade/sale_line.hpp"

namespace resalehub {

/// Refuses lines that a view could not show or add up. The pointers start with "/lines".
std::optional<problem> check_past_lines(const std::vector<sale_line>& lines, currency unit);

}  // namespace resalehub
