#include "actors/trade/order/bundle_recount.hpp"

#include "actors/trade/order/order_amounts.hpp"
#include "actors/trade/order/order_table.hpp"

namespace resalehub::order {

bool recounts_bundle(const state& s) {
  return awaits_seller(s) && !was_sent(s) && s.details.lines.front().bundle_tiers;
}

bundle_recount recount_without(const state& s, const quantities& items) {
  bundle_recount found{.surcharges = s.surcharges.value_or(quantities{})};
  if (!recounts_bundle(s)) return found;
  // Pieces that the seller has refunded still count: the buyer has not chosen to do without them.
  std::int64_t pieces = 0;
  for (const auto& line : s.details.lines) {
    pieces += line.item.quantity - quantity_of(items, line.number);
    for (const auto& earlier : s.withdrawals)
      if (!earlier.is_waiting) pieces -= quantity_of(earlier.items, line.number);
  }
  const auto percent = s.details.lines.front().bundle_tiers.value().percent_off_for(pieces);
  const auto unrefunded = unrefunded_items(s);
  for (const auto& line : s.details.lines) {
    const auto kept = quantity_of(unrefunded, line.number) - quantity_of(items, line.number);
    const auto each = line.item.unit_price.amount * (line.bundle_percent_off - percent) / 100;
    if (kept <= 0 || each <= quantity_of(found.surcharges, line.number)) continue;
    found.cost += kept * (each - quantity_of(found.surcharges, line.number));
    found.surcharges[line.number] = each;
  }
  return found;
}

}  // namespace resalehub::order
