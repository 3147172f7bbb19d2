#include "actors/trade/sale_line.hpp"

#include <algorithm>

#include "base/check.hpp"

namespace resalehub {

std::int64_t unit_buyer_fee(const sale_line& line) {
  return line.fees ? market::buyer_fee(*line.fees, line.item.unit_price.amount) : 0;
}

money buyer_unit_price(const sale_line& line) {
  return {line.item.unit_price.amount + unit_buyer_fee(line), line.item.unit_price.currency};
}

line_view make_line_view(const sale_line& line) {
  const auto with_fee = buyer_unit_price(line);
  const auto total = multiply(line.item.unit_price, line.item.quantity);
  const auto buyer_total = multiply(with_fee, line.item.quantity);
  check(total && buyer_total, "price and quantity are bounded, so their product does not overflow");
  return {.id = std::to_string(line.number),
          .item = line.item,
          .seller = {.id = line.item.seller_id},
          .line_total = *total,
          .buyer_unit_price = with_fee,
          .buyer_line_total = *buyer_total};
}

std::vector<line_view> make_line_views(const std::vector<sale_line>& lines) {
  std::vector<line_view> views;
  views.reserve(lines.size());
  for (const auto& line : lines) views.push_back(make_line_view(line));
  return views;
}

std::vector<seller_terms_view> make_seller_terms_views(const std::vector<sale_line>& lines) {
  std::vector<seller_terms_view> views;
  for (const auto& line : lines) {
    if (!line.seller_terms) continue;
    const seller_terms_view one{.seller_id = line.item.seller_id,
                                .kind = line.seller_terms->kind,
                                .return_days = line.seller_terms->return_days};
    if (std::find(views.begin(), views.end(), one) == views.end()) views.push_back(one);
  }
  return views;
}

std::optional<money> sum_line_totals(const std::vector<sale_line>& lines) {
  money sum;
  for (const auto& line : lines) {
    const auto one = multiply(line.item.unit_price, line.item.quantity);
    const auto more = one ? add(sum, *one) : std::nullopt;
    if (!more) return std::nullopt;
    sum = *more;
  }
  return sum;
}

}  // namespace resalehub
