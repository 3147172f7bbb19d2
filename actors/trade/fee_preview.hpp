#pragma once
/// Sums what the marketplace has earned from orders, and what other fee rules would have earned
/// from them. Both sums come from the functions that post an order to the ledger. One thread at a
/// time.

#include <map>
#include <string>
#include <vector>

#include "actors/market/settings.hpp"
#include "actors/trade/order/order.hpp"

namespace resalehub::order {

/// Minor units, after refunds and chargebacks.
struct fee_income {
  std::int64_t seller_fees = 0;
  std::int64_t buyer_fees = 0;
};
struct fee_comparison {
  resalehub::currency currency;
  std::int64_t orders = 0;
  std::int64_t sales = 0;  ///< what buyers have paid and not got back, without their fees
  fee_income earned = {};
  fee_income would_earn = {};
};
RESALEHUB_DESCRIBE(fee_income, seller_fees, buyer_fees)
RESALEHUB_DESCRIBE(fee_comparison, currency, orders, sales, earned, would_earn)

class fee_preview {
 public:
  explicit fee_preview(std::vector<market::fee_rule> rules) : rules_(std::move(rules)) {}

  /// A line without a category matches only the rules without one.
  void add(const state& sold);
  /// Returns one comparison for each currency that has orders.
  std::vector<fee_comparison> comparisons() const;

 private:
  std::vector<market::fee_rule> rules_;
  std::map<currency, fee_comparison> by_currency_;
};

}  // namespace resalehub::order
