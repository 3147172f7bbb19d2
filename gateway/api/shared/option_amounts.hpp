#pragma once
/// Options that hold an amount of money. The operator writes minor units of the market's currency,
/// but a default is in euro cents, so that it has the same worth in every market. Any thread.

#include <algorithm>

#include "base/money.hpp"
#include "config/option.hpp"

namespace resalehub {

/// Returns the option's amount in minor units of `main`, the market's currency.
inline std::int64_t amount_of_option(const option<std::int64_t>& amount, currency main) {
  if (amount.source() != "default") return *amount;
  return std::max<std::int64_t>(rough_worth({*amount, currency::euro()}, main), 1);
}

}  // namespace resalehub
