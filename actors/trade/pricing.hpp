#pragma once
/// Prices a purchase and each of its orders. A seller's coupon applies first, to that seller's
/// lines; the marketplace's coupon applies to what is left of all lines. Shipping and the
/// buyer's fee are never discounted. Each discount is spread over its lines to the cent, so that a
/// refund of a line is what was paid for it. All lines must have one currency. Pure functions, any
/// thread.

#include <vector>

#include "actors/catalog/shipping.hpp"
#include "actors/trade/coupon.hpp"
#include "actors/trade/sale_line.hpp"

namespace resalehub::pricing {

inline constexpr std::size_t coupons_max = 5;  ///< in one cart or checkout

/// All items of one seller in one purchase.
struct shipment {
  user_id seller_id;
  shipping_options options;
  shipping_method method;  ///< the buyer's choice among the options
};
RESALEHUB_DESCRIBE(shipment, seller_id, options, method)

struct line_price {
  sale_line line;
  std::int64_t seller_discount = 0;
  std::int64_t marketplace_discount = 0;
};

struct order_price {
  std::vector<line_price> lines;
  shipping_method method;
  money shipping;
  money total;  ///< what the buyer pays for this order
};

struct totals_view {
  money items;
  money discount;
  money shipping;
  money total;  ///< `items` + `buyer_fee` - `discount` + `shipping`
  money buyer_fee;
};
struct discount_view {
  std::string code;
  money amount;  ///< 0 if the coupon does not apply
};
RESALEHUB_DESCRIBE(totals_view, items, discount, shipping, total, buyer_fee)
RESALEHUB_DESCRIBE(discount_view, code, amount)

inline void fill_later_members(totals_view& totals) {
  totals.buyer_fee.currency = totals.total.currency;
}

struct purchase_price {
  std::map<user_id, order_price> orders;  ///< by seller
  std::vector<discount_view> coupons;     ///< in the order in which they were given
  totals_view totals;
};

/// Returns the options for one shipment of several listings, standard shipping first. A carrier
/// must be offered for all of them; pick-up for one is enough, because the buyer can take the
/// others along. An option costs the highest of the listings' prices. The result is never empty.
shipping_options combine_shipping_options(const std::vector<shipping_options>& of_listings,
                                          const currency& in);

/// Returns null if the method is not among the options.
const shipping_option* find_option(const shipping_options& options, shipping_method method);

/// There may be one coupon of each issuer. A seller without a shipment ships free of charge.
purchase_price price_purchase(const std::vector<sale_line>& lines,
                              const std::vector<coupon::terms>& coupons,
                              const std::vector<shipment>& shipments, const currency& in);

}  // namespace resalehub::pricing
