#include "actors/office/totals.hpp"

#include <set>

#include "actors/entity/figures.hpp"
#include "actors/market/figure_names.hpp"

namespace resalehub {

office::order_figures office::figures_of(const order::state& s) {
  if (s.imported)
    return {.sales = s.details.total.amount,
            .refunds = s.imported->refunded,
            .was_disputed = s.phase == order::phase::disputed};
  const auto shares = ledger::shares_of(order::sale_of(s));
  return {.sales = s.details.total.amount,
          .fees = shares.fees() - shares.marketplace_discount,
          .refunds = s.details.total.amount - shares.paid,
          .was_disputed = !s.disputes.empty()};
}

office::sale_speed office::sale_speed_of(const listing::state& s) {
  if (!counts_as_new(s)) return sale_speed::not_soon;
  const auto speed_at = [&](instant sold_at) {
    return sold_at - *s.published_at <= sold_soon_time ? sale_speed::soon : sale_speed::not_soon;
  };
  if (s.last_sale) return speed_at(s.last_sale->at);
  if (s.ad.mark == listing::ad_mark::sold) return speed_at(s.updated_at);
  return s.sold > 0 && s.stock() == 0 ? sale_speed::undated : sale_speed::not_soon;
}

void order::add_figures(const state& s, figure_list& figures) {
  if (s.phase == phase::absent) return;
  const auto unit = s.details.total.currency.text();
  const auto add = [&](figure what, std::int64_t amount, std::string_view category = {}) {
    add_figure(figures, s.details.placed_at, {what, unit, category}, amount);
  };
  const auto own = office::figures_of(s);
  add(figure::orders, 1);
  add(figure::sales, own.sales);
  add(figure::fees, own.fees);
  add(figure::refunds, own.refunds);
  add(figure::refunded_orders, own.refunds > 0 ? 1 : 0);
  add(figure::disputed_orders, own.was_disputed ? 1 : 0);
  std::set<std::string_view> categories;
  for (const auto& line : s.details.lines) {
    if (!line.category) continue;
    add(figure::category_sales, line.item.unit_price.amount * line.item.quantity, *line.category);
    if (categories.insert(*line.category).second) add(figure::category_orders, 1, *line.category);
  }
}

void listing::add_figures(const state& s, figure_list& figures) {
  if (!office::counts_as_new(s)) return;
  add_figure(figures, s.created_at, {figure::listings}, 1);
  const auto speed = office::sale_speed_of(s);
  if (speed == office::sale_speed::soon)
    add_figure(figures, s.created_at, {figure::listings_sold_soon}, 1);
  if (speed == office::sale_speed::undated)
    add_figure(figures, s.created_at, {figure::listings_sold_undated}, 1);
}

/// A deleted account forgets when it was created, so it leaves the figure.
void user::add_figures(const state& s, figure_list& figures) {
  if (s.phase == phase::active) add_figure(figures, s.created_at, {figure::people}, 1);
}

}  // namespace resalehub
