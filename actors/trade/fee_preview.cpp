#include "actors/trade/fee_preview.hpp"

#include "actors/market/fees.hpp"
#include "actors/trade/order/order_shares.hpp"

namespace resalehub::order {
namespace {

void add_income(fee_income& sum, const ledger::sale_shares& shares) {
  sum.seller_fees += shares.commission;
  sum.buyer_fees += shares.buyer_fee;
}

}  // namespace

void fee_preview::add(const state& sold) {
  const auto unit = sold.details.total.currency;
  auto lines = sold.details.lines;
  for (auto& line : lines) line.fees = market::match_fees(rules_, line.category.value_or(""), unit);
  const auto posted = ledger::shares_of(sale_of(sold));

  auto& sums = by_currency_.try_emplace(unit, fee_comparison{.currency = unit}).first->second;
  ++sums.orders;
  sums.sales += posted.paid - posted.buyer_fee;
  add_income(sums.earned, posted);
  add_income(sums.would_earn, ledger::shares_of(sale_with_fees_of(sold, lines)));
}

std::vector<fee_comparison> fee_preview::comparisons() const {
  std::vector<fee_comparison> all;
  for (const auto& [unit, sums] : by_currency_) all.push_back(sums);
  return all;
}

}  // namespace resalehub::order
