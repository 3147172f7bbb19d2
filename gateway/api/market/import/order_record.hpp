#pragma once
/// The record `order` of a market file: a past order, which is history outside the ledger. See
/// record.hpp for the functions.

#include "actors/trade/order/order.hpp"
#include "gateway/api/market/import/record.hpp"

namespace resalehub::market_import {

/// Like the API's money, but its currency may have been withdrawn since.
struct past_money {
  bounded_integer<0, money_amount_max> amount{};
  text<3, 3, text_form::printable_ascii> currency{};
};
RESALEHUB_DESCRIBE(past_money, amount, currency)

using past_version = bounded_integer<1, 1'000'000'000>;
inline std::uint64_t first_version_of(const std::optional<past_version>& version) {
  return version ? static_cast<std::uint64_t>(version->value) : 0;
}

BOOST_DEFINE_ENUM_CLASS(past_order_status, paid, accepted, shipped, delivered, received, completed,
                        closed, cancelled, refunded, disputed)

struct order_line_record {
  std::optional<bounded_integer<1, 1'000'000'000>> number{};  ///< only with own ids
  std::optional<old_id> listing{};                            ///< empty if the listing is gone
  text<1, 1000, text_form::secret> title{};
  std::optional<bounded_integer<1, line_quantity_max>> quantity{};  ///< empty: 1
  past_money unit_price{};
};
RESALEHUB_DESCRIBE(order_line_record, number, listing, title, quantity, unit_price)

struct order_record {
  std::string type = "order";
  old_id id{};
  old_id buyer{};
  old_id seller{};
  instant placed_at{};
  std::optional<past_order_status> status{};  ///< empty: completed
  std::optional<instant> status_at{};
  std::vector<order_line_record> lines{};
  std::optional<past_money> shipping{};
  std::optional<past_money> buyer_fee{};
  std::optional<past_money> discount{};
  std::optional<past_money> total{};     ///< is only compared with the sum of the other amounts
  std::optional<past_money> refunded{};  ///< empty: all if cancelled or refunded, else nothing
  std::optional<past_money> commission{};
  std::optional<shipping_method> delivery{};
  std::optional<user::address> address{};
  std::optional<order::parcel> shipment{};
  /// These three are only for a file with own ids.
  std::optional<resalehub::checkout_id> checkout_id{};
  std::optional<resalehub::order_group_id> order_group_id{};
  std::optional<past_version> version{};
};
RESALEHUB_DESCRIBE(order_record, type, id, buyer, seller, placed_at, status, status_at, lines,
                   shipping, buyer_fee, discount, total, refunded, commission, delivery, address,
                   shipment, checkout_id, order_group_id, version)

/// The `facts` of an order, for its checkout and its reviews.
struct order_facts {
  user_id buyer;
  user_id seller;
  std::string title;                 ///< of the first line
  std::vector<listing_id> listings;  ///< those that are in the file
};
RESALEHUB_DESCRIBE(order_facts, buyer, seller, title, listings)

record_outline outline_of(const order_record& record);
task<result<record_identity>> check_record(const record_context& context,
                                           const order_record& record);
task<result<adoption>> adopt_record(const record_context& context, const order_record& record);

/// Returns a problem for `pointer` if the currency is not known.
result<money> money_of(const past_money& written, const std::string& pointer);

}  // namespace resalehub::market_import
