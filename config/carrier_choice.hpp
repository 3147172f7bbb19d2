#pragma once
/// Which provider sells the market's shipping labels. A pure function, any thread.

#include <string_view>

#include "config/options.hpp"

namespace resalehub {

/// Returns "sandbox", "sendcloud" or "none".
inline std::string_view carrier_of(const options& set) {
  if (*set.shipping_carrier != "auto") return *set.shipping_carrier;
  return *set.payments_provider == "sandbox" ? "sandbox" : "none";
}

}  // namespace resalehub
