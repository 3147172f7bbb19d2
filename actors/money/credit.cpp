#include "actors/money/credit.hpp"

#include <algorithm>
#include <ranges>

namespace resalehub::balance {

void reserve(credit_use& use, std::int64_t amount, std::optional<currency> unit) {
  use.reserved += amount;
  if (!unit) return;
  auto parts = use.parts.value_or(std::vector<money>{});
  const auto known = std::ranges::find(parts, *unit, &money::currency);
  if (known == parts.end()) parts.push_back({amount, *unit});
  else known->amount += amount;
  std::erase_if(parts, [&](const money& one) { return one.amount <= 0 || use.reserved == 0; });
  use.parts.reset();
  if (!parts.empty()) use.parts = std::move(parts);
}

std::int64_t reserved_worth(const credit_use& use, currency main) {
  auto worth = use.reserved;
  for (const auto& part : use.parts.value_or(std::vector<money>{}))
    worth += rough_worth(part, main) - part.amount;
  return worth;
}

std::vector<counted_cost> costs_in(std::vector<counted_cost> costs, currency main) {
  for (auto& one : costs) {
    one.amount = rough_worth({one.amount, one.currency.value_or(main)}, main);
    one.currency = main;
  }
  return costs;
}

void add_cost(std::vector<counted_cost>& costs, const counted_cost& change) {
  const instant now = change.counts_until - cost_memory;
  std::erase_if(costs, [&](const counted_cost& one) { return one.counts_until <= now; });
  const auto known = std::ranges::find_if(costs, [&](const counted_cost& one) {
    return one.source_id == change.source_id && one.purpose == change.purpose;
  });
  if (known == costs.end()) costs.push_back(change);
  else if ((known->amount += change.amount) == 0) costs.erase(known);
  if (costs.size() <= costs_max) return;
  const auto unit = costs[1].currency.value_or(costs[0].currency.value_or(currency{}));
  costs[1].amount += costs_in({costs[0]}, unit).front().amount;
  costs.erase(costs.begin());
}

instant end_of_chargebacks(const std::vector<counted_cost>& costs, std::int64_t limit) {
  std::int64_t sum = 0;
  for (const auto& one : std::views::reverse(costs))
    if (one.purpose == credit_purpose::chargeback &&
        (sum += one.amount) >= std::max<std::int64_t>(limit, 1))
      return one.counts_until;
  return {};
}

}  // namespace resalehub::balance
