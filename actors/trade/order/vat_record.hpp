#pragma once
/// The marketplace's record of a sale under Article 242a of the VAT Directive
/// (docs/rules/books.md). The order stores the goods and the destination in a row that no deletion
/// changes, and the seller's tax record keeps the supplier. Pure functions, any thread.

#include "actors/entity/vat_record_index.hpp"
#include "actors/money/yearly_sales.hpp"
#include "actors/trade/order/order.hpp"

namespace resalehub::vat_record {

/// Has neither the buyer's name nor the street. The amounts stay in the order.
struct recorded_sale {
  row_expiry expiry;
  std::string goods = {};
  std::string place = {};  ///< the destination's postal code and city; empty for a pick-up
  std::string country = {};
};
RESALEHUB_DESCRIBE(recorded_sale, expiry, goods, place, country)

bool is_duty_on(const context& ctx);
tax_record::supply_period period_of(const order::details& sold);
/// Records a new order, or its corrected address, if its terms say so.
void record_sale(const order::state& before, const order::state& s, std::vector<effect>& effects);

}  // namespace resalehub::vat_record
