#include "actors/catalog/sold_prices.hpp"

#include <algorithm>

#include "actors/entity/row_key.hpp"

namespace resalehub::listing {
namespace {

template <class Event>
bool has_event_of_type(const decision<event>& made) {
  return std::ranges::any_of(made.events,
                             [](const event& e) { return std::holds_alternative<Event>(e); });
}

/// Returns nothing for an offer whose price was replaced by that of a later accepted offer.
std::optional<money> price_of_sale(const state& s, const entity_id& holder) {
  if (!offer_id::has_same_kind(holder)) return s.details.price.value;
  if (s.agreed && s.agreed->offer == offer_id{holder}) return s.agreed->price;
  return std::nullopt;
}

std::int64_t rounded_to_two_digits(std::int64_t amount) {
  std::int64_t step = 1;
  while (amount / step >= 100) step *= 10;
  return (amount + step / 2) / step * step;
}

}  // namespace

void note_sale_price(const state& s, const command& c, const context& ctx, decision<event>& made) {
  const auto* reserving = std::get_if<hold>(&c);
  if (reserving != nullptr && offer_id::has_same_kind(ctx.caller) &&
      has_event_of_type<stock_reserved>(made))
    made.events.emplace_back(
        price_agreed{.offer = offer_id{ctx.caller}, .price = reserving->unit_price});
  if (!std::holds_alternative<convert>(c) || !has_event_of_type<stock_ran_out>(made)) return;
  if (const auto price = price_of_sale(s, ctx.caller); price && price->amount > 0)
    made.events.emplace_back(sale_noted{.price = *price, .at = ctx.now});
}

std::string sold_price_index(std::string_view category, const currency& of) {
  return "sold/" + std::string{category} + '/' + of.text();
}

void add_sold_price_row(const state& s, std::vector<index_row>& rows) {
  const bool is_off_sale =
      s.phase == phase::sold_out || s.phase == phase::paused || s.phase == phase::closed;
  if (!s.last_sale || !is_off_sale) return;
  const auto& [price, at] = *s.last_sale;
  sold_price value{.amount = price.amount};
  if (s.details.fields) value.fields = *s.details.fields;
  rows.push_back({.index = sold_price_index(s.details.category.value, price.currency),
                  .key = row_key::newest_first(at, s.id),
                  .value = packed(value)});
}

std::optional<price_quartiles> quartiles_of(std::vector<std::int64_t> amounts, const currency& of) {
  if (amounts.size() < quartile_sales_min) return std::nullopt;
  std::ranges::sort(amounts);
  const auto quartile = [&](std::size_t quarters) {
    const auto position = (amounts.size() - 1) * quarters;  // in quarters of the distance of two
    const auto below = amounts[position / 4];
    const auto rise = amounts[position / 4 + 1] - below;
    const auto between = below + rise * static_cast<std::int64_t>(position % 4) / 4;
    return money{.amount = rounded_to_two_digits(between), .currency = of};
  };
  return price_quartiles{.low = quartile(1), .median = quartile(2), .high = quartile(3)};
}

}  // namespace resalehub::listing
