#include "actors/catalog/delivery_ways.hpp"

#include <algorithm>
#include <set>
#include <vector>

#include "actors/market/active_settings.hpp"
#include "actors/market/delivery_table.hpp"

namespace resalehub {
namespace {

using delivery_items = std::span<const delivery_item>;

bool has_parcel_size(const delivery_item& item) { return item.terms && item.terms->size; }
bool has_no_way(const delivery_item& item) {
  return item.options.empty() && !has_parcel_size(item);
}

std::string_view sender_country(const delivery_item& item) {
  return item.terms && item.terms->from ? item.terms->from->value : std::string_view{};
}

bool is_sent_to(const delivery_item& item, std::string_view country) {
  if (!item.terms || item.terms->countries.empty()) return true;
  return std::ranges::any_of(item.terms->countries,
                             [&](const auto& one) { return one.value == country; });
}

std::optional<std::int64_t> typed_amount(const delivery_item& item, shipping_method method) {
  for (const auto& option : item.options)
    if (option.method == method) return option.price.value.amount;
  return std::nullopt;
}

/// A size that the owner has deleted counts as the heaviest one, into which the item still fits.
const market::parcel_size* size_or_heaviest(const market::delivery_table& table,
                                            const delivery_item& item) {
  const auto id = item.agreed_size.value_or(item.terms->size->value);
  if (const auto* own = market::find_size(table, id)) return own;
  const auto heaviest = std::ranges::max_element(table.sizes, {}, &market::parcel_size::weight_g);
  return heaviest != table.sizes.end() ? &*heaviest : nullptr;
}

/// Returns 0 if the category has no weight: a size says only what a piece weighs at most.
std::int64_t known_piece_weight_g(const market::active_settings& settings,
                                  const delivery_item& item, const market::parcel_size& size) {
  const auto* category = settings.find_category(item.category);
  return category != nullptr ? std::min(category->weight_g.value_or(0), size.weight_g.value) : 0;
}

struct priced_parcel {
  sized_parcel parcel;
  std::int64_t amount;
};

/// Returns the parcel for the items that have a size, or nothing if one of them has no price.
/// There is also none if their known weights exceed every size.
std::optional<priced_parcel> price_parcel(const market::active_settings& settings,
                                          delivery_items items, const currency& in,
                                          std::string_view country) {
  const auto& table = settings.delivery();
  const market::parcel_size* chosen = nullptr;
  const market::delivery_zone* zone = nullptr;
  std::string_view from;
  std::int64_t weight_g = 0;
  std::int64_t known_weight_g = 0;
  std::int64_t highest = 0;
  for (const auto& item : items) {
    if (!has_parcel_size(item)) continue;
    const auto* size = size_or_heaviest(table, item);
    const auto* own_zone = market::find_zone(table, sender_country(item), country);
    if (size == nullptr || own_zone == nullptr) return std::nullopt;
    const auto alone = market::find_price(*own_zone, *size, in);
    if (!alone) return std::nullopt;
    highest = std::max(highest, alone->amount);
    if (!item.agreed_size) {
      weight_g += market::piece_weight_g(settings, item.category, *size) * item.quantity;
      known_weight_g += known_piece_weight_g(settings, item, *size) * item.quantity;
    }
    if (chosen != nullptr && size->weight_g <= chosen->weight_g) continue;
    chosen = size;
    zone = own_zone;
    from = sender_country(item);
  }
  if (chosen == nullptr) return std::nullopt;
  weight_g = std::max(weight_g, chosen->weight_g.value);  // the largest item has to fit
  for (const auto& size : table.sizes) {
    if (size.retired || !market::find_price(*zone, size, in)) continue;
    const bool is_better = chosen->weight_g.value < weight_g ? size.weight_g > chosen->weight_g
                                                             : size.weight_g.value >= weight_g &&
                                                                   size.weight_g < chosen->weight_g;
    if (is_better) chosen = &size;
  }
  if (known_weight_g > chosen->weight_g.value) return std::nullopt;
  const auto together = market::find_price(*zone, *chosen, in).value_or(money{0, in});
  return priced_parcel{.parcel = {.size = chosen->id.value,
                                  .from = std::string{from},
                                  .weight_g = chosen->weight_g.value,
                                  .length_cm = chosen->length_cm.value,
                                  .width_cm = chosen->width_cm.value,
                                  .height_cm = chosen->height_cm.value},
                       .amount = std::max(highest, together.amount)};
}

/// Returns standard and express shipping, as far as all items have them for this country.
delivery_ways shipping_ways(const market::active_settings* settings, delivery_items items,
                            const currency& in, std::string_view country) {
  delivery_ways ways;
  if (!std::ranges::all_of(items, [&](const auto& one) { return is_sent_to(one, country); }))
    return ways;
  std::optional<priced_parcel> sized;
  if (settings != nullptr && std::ranges::any_of(items, has_parcel_size))
    sized = price_parcel(*settings, items, in, country);
  for (const auto method : {shipping_method::standard, shipping_method::express}) {
    const bool is_standard = method == shipping_method::standard;
    bool is_offered = true;
    std::int64_t highest = 0;
    for (const auto& item : items) {
      auto amount = typed_amount(item, method);
      if (is_standard && sized && has_parcel_size(item)) amount = sized->amount;
      if (is_standard && has_no_way(item)) amount = 0;
      is_offered = is_offered && amount;
      highest = std::max(highest, amount.value_or(0));
    }
    if (!is_offered) break;  // express shipping goes only where standard shipping goes
    ways.options.push_back({.method = method, .price = money{highest, in}});
  }
  if (sized && std::ranges::all_of(items, has_parcel_size)) ways.parcel = sized->parcel;
  return ways;
}

/// Returns the first country of the market that a parcel reaches, beginning with the sender's.
std::optional<std::string> first_reached_country(const market::active_settings* settings,
                                                 delivery_items items, const currency& in) {
  std::set<std::string_view> tried;
  const auto is_reached = [&](std::string_view country) {
    return !country.empty() && tried.insert(country).second &&
           (settings == nullptr || settings->allows_country(country)) &&
           !shipping_ways(settings, items, in, country).options.empty();
  };
  for (const auto& item : items)
    if (is_reached(sender_country(item))) return std::string{sender_country(item)};
  std::vector<const std::vector<market::country_code>*> lists;
  for (const auto& item : items)
    if (item.terms) lists.push_back(&item.terms->countries);
  if (settings != nullptr) {
    lists.push_back(&settings->document().countries);
    for (const auto& zone : settings->delivery().zones) lists.push_back(&zone.countries);
  }
  for (const auto* list : lists)
    for (const auto& country : *list)
      if (is_reached(country.value)) return country.value;
  return std::nullopt;
}

}  // namespace

delivery_ways find_delivery_ways(const market::active_settings* settings,
                                 std::span<const delivery_item> items, const currency& in,
                                 std::string_view country) {
  std::optional<std::string> to;
  if (!country.empty()) to = country;
  if (std::ranges::all_of(items, has_no_way)) return {.is_arranged = true, .country = to};
  if (!to && std::ranges::any_of(items, [](const auto& one) { return one.terms.has_value(); }))
    to = first_reached_country(settings, items, in);
  delivery_ways ways;
  if (!to || settings == nullptr || settings->allows_country(*to))
    ways = shipping_ways(settings, items, in, to.value_or(""));
  std::optional<std::int64_t> pickup;
  for (const auto& item : items)
    pickup = std::max(pickup, typed_amount(item, shipping_method::pickup));
  if (pickup)
    ways.options.push_back({.method = shipping_method::pickup, .price = money{*pickup, in}});
  ways.country = std::move(to);
  return ways;
}

bool can_be_shipped(const market::active_settings& settings, const delivery_item& item,
                    const currency& in) {
  const auto ways = find_delivery_ways(&settings, {&item, 1}, in, {});
  return !ways.options.empty() && ways.options.front().method == shipping_method::standard;
}

}  // namespace resalehub
