#pragma once
/// The ways in which an item can reach its buyer, and what the seller asks for them. Values, any
/// thread.

#include <optional>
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

/// A listing without options has free standard shipping, for which the buyer need not give an
/// address: buyer and seller arrange it themselves.
using shipping_options = std::vector<shipping_option>;

}  // namespace resalehub
