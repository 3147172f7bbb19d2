#include "actors/market/delivery_table.hpp"

#include <algorithm>

namespace resalehub::market {

template <class Text>
static bool lists_code(const std::vector<Text>& codes, std::string_view wanted) {
  return std::ranges::any_of(codes, [&](const Text& one) { return one.value == wanted; });
}

const parcel_size* find_size(const delivery_table& table, std::string_view id) {
  for (const auto& size : table.sizes)
    if (size.id.value == id) return &size;
  return nullptr;
}

const delivery_zone* find_zone(const delivery_table& table, std::string_view from,
                               std::string_view to) {
  for (const auto& zone : table.zones)
    if ((!zone.domestic || from == to) &&
        (zone.countries.empty() || lists_code(zone.countries, to)))
      return &zone;
  return nullptr;
}

std::optional<money> find_price(const delivery_zone& zone, const parcel_size& size,
                                const currency& in) {
  for (const auto& one : zone.prices)
    if (one.size == size.id && one.price.value.currency == in) return one.price.value;
  return std::nullopt;
}

delivery_proposal propose_delivery(const delivery_table& table, std::string_view category) {
  while (true) {
    if (lists_code(table.pickup_categories, category)) return {.is_pickup = true};
    for (const auto& size : table.sizes)
      if (!size.retired && lists_code(size.categories, category)) return {.size = &size};
    const auto dot = category.rfind('.');
    if (dot == std::string_view::npos) return {};
    category = category.substr(0, dot);
  }
}

}  // namespace resalehub::market
