#pragma once
/// The ways in which an item can reach its buyer, and what the seller asks for them.
/// delivery_ways.hpp gives the prices for a buyer. Values, any thread.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/bounded.hpp"
#include "base/described.hpp"

namespace resalehub {

BOOST_DEFINE_ENUM_CLASS(shipping_method, standard, express, pickup)

struct shipping_option {
  shipping_method method;
  resalehub::price price;  ///< for one shipment, whatever the quantity
};
RESALEHUB_DESCRIBE(shipping_option, method, price)

/// For a listing without options and without a parcel size, the buyer need not give an address:
/// buyer and seller arrange the delivery themselves.
using shipping_options = std::vector<shipping_option>;

inline constexpr std::size_t delivery_countries_max = 250;

/// The parcel size of a listing, and where its parcels go. Countries are codes of ISO 3166.
struct delivery_terms {
  /// A size of the market's table, which then gives the price of standard shipping.
  std::optional<text<1, 64, text_form::printable_ascii>> size = {};
  /// The sender's country. A size needs it.
  std::optional<text<2, 2, text_form::printable_ascii>> from = {};
  /// They also limit the seller's own prices, but not pick-up. Empty: all.
  std::vector<text<2, 2, text_form::printable_ascii>> countries = {};
  static constexpr bool has_defaults = true;
};
RESALEHUB_DESCRIBE(delivery_terms, size, from, countries)

/// A size of the market's table as it was at the time of a purchase: what a label needs.
struct sized_parcel {
  std::string size;
  std::string from;  ///< the sender's country
  std::int64_t weight_g = 0;
  std::int64_t length_cm = 0;
  std::int64_t width_cm = 0;
  std::int64_t height_cm = 0;
};
RESALEHUB_DESCRIBE(sized_parcel, size, from, weight_g, length_cm, width_cm, height_cm)

}  // namespace resalehub
