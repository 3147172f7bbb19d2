#include "actors/accounting/invoice.hpp"

#include <algorithm>
#include <tuple>

namespace resalehub::accounting {

void add_charge(std::vector<fee_charge>& charges, const fee_charge& more) {
  const auto key_of = [](const fee_charge& one) {
    return std::tie(one.supplied_in, one.currency, one.fee);
  };
  const auto place = std::ranges::find_if(
      charges, [&](const fee_charge& one) { return key_of(one) >= key_of(more); });
  if (place == charges.end() || key_of(*place) != key_of(more)) {
    charges.insert(place, more);
    return;
  }
  place->amount += more.amount;
  place->count += more.count;
}

taxed_amount split_vat(const money& gross, std::int64_t vat_bp) {
  __extension__ using wide = __int128;
  const wide whole = 10'000 + vat_bp;
  const wide half = gross.amount < 0 ? -whole : whole;
  const auto vat =
      static_cast<std::int64_t>((2 * wide{gross.amount} * vat_bp + half) / (2 * whole));
  return {.net = {gross.amount - vat, gross.currency},
          .vat = {vat, gross.currency},
          .gross = gross};
}

void add_amount(taxed_amount& sum, const taxed_amount& more) {
  for (const auto part : {&taxed_amount::net, &taxed_amount::vat, &taxed_amount::gross})
    sum.*part = {(sum.*part).amount + (more.*part).amount, more.gross.currency};
}

void add_total(std::vector<invoice_total>& totals, const invoice_total& more) {
  const auto unit = more.amount.gross.currency;
  auto place = std::ranges::find_if(
      totals, [&](const invoice_total& one) { return one.amount.gross.currency >= unit; });
  if (place == totals.end() || place->amount.gross.currency != unit)
    place = totals.insert(place, invoice_total{});
  place->invoices += more.invoices;
  place->credit_notes += more.credit_notes;
  add_amount(place->amount, more.amount);
}

}  // namespace resalehub::accounting
