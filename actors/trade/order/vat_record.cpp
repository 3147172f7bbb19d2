#include "actors/trade/order/vat_record.hpp"

#include "actors/accounting/tax_record.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/market/active_settings.hpp"

namespace resalehub::vat_record {

bool is_duty_on(const context& ctx) {
  return ctx.settings && ctx.settings->duties().keeps_vat_records();
}

tax_record::supply_period period_of(const order::details& sold) {
  const auto& terms = sold.lines.front().seller_terms;
  return {.year = yearly_sales::year_of(sold.placed_at),
          .declaration = terms ? terms->declaration : 0};
}

void record_sale(const order::state& before, const order::state& s, std::vector<effect>& effects) {
  const auto& sold = s.details;
  const bool is_new = before.phase == order::phase::absent;
  if (!sold.terms.has_vat_record || (!is_new && sold.address == before.details.address)) return;
  const auto period = period_of(sold);
  recorded_sale row{.expiry = {period.kept_until()}};
  for (const auto& line : sold.lines) {
    if (!row.goods.empty()) row.goods += " | ";
    row.goods += std::to_string(line.item.quantity) + " × " + line.item.title;
  }
  if (const auto& to = sold.address) {
    row.place = to->postal_code.value + (to->postal_code.value.empty() ? "" : " ") + to->city.value;
    row.country = to->country.value;
  }
  const auto time = row_key::ascending(static_cast<std::uint64_t>(sold.placed_at.unix_ms));
  effects.emplace_back(store_row{.index = std::string{sales_index},
                                 .key = time + row_key::of_id(s.id),
                                 .value = packed(row)});
  if (!is_new) return;
  auto sent = send_to(tax_record::derive_id(sold.seller), tax_record::note_sale{period});
  sent.is_idempotent = true;
  effects.emplace_back(std::move(sent));
}

}  // namespace resalehub::vat_record
