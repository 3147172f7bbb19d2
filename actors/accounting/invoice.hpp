#pragma once
/// An invoice or credit note for the market's fees (docs/rules/books.md), and the charges from
/// which it is made. The fees include the VAT. Values and pure functions, any thread.

#include <optional>
#include <string>
#include <vector>

#include "actors/accounts/customer.hpp"
#include "base/money.hpp"
#include "base/personal.hpp"

namespace resalehub::accounting {

/// The fee of an extra is named like its reason in the ledger.
BOOST_DEFINE_ENUM_CLASS(fee_kind, commission, advertising, buyer_fee, listing_fee, bump, featured,
                        pass)

/// The change of one fee of one customer within a month.
struct fee_charge {
  std::string supplied_in;  ///< the month of the sales or clicks; an earlier one for a correction
  resalehub::currency currency;
  fee_kind fee;
  std::int64_t amount = 0;  ///< in minor units
  std::int64_t count = 0;   ///< sales or clicks; for a correction, refunds
};
RESALEHUB_DESCRIBE(fee_charge, supplied_in, currency, fee, amount, count)

/// Adds to the charge of the same month, currency and fee. The charges stay sorted by these.
void add_charge(std::vector<fee_charge>& charges, const fee_charge& more);

struct invoice_issuer {
  std::string name;
  std::string address;
  std::string vat_number;
  std::string note;
};
RESALEHUB_DESCRIBE(invoice_issuer, name, address, vat_number, note)

struct taxed_amount {
  money net;
  money vat;
  money gross;
};
RESALEHUB_DESCRIBE_GROUP(taxed_amount, net, vat, gross)

/// Rounds the VAT to the nearest minor unit, a half away from zero.
taxed_amount split_vat(const money& gross, std::int64_t vat_bp);
void add_amount(taxed_amount& sum, const taxed_amount& more);

BOOST_DEFINE_ENUM_CLASS(invoice_kind, invoice, credit_note)

struct invoice_line {
  fee_kind fee;
  std::int64_t count;
  taxed_amount amount;
};
/// The amounts of a credit note are negative.
struct invoice {
  std::string number;
  invoice_kind kind;
  instant issued_at;
  std::string month;  ///< in which the ledger has posted the amounts
  std::string supplied_in;
  std::optional<std::string> corrects;  ///< the number of the invoice for `supplied_in`
  invoice_issuer issuer;
  user_id customer_id;
  personal<user::customer> customer;
  std::int64_t vat_bp;
  std::vector<invoice_line> lines = {};
  taxed_amount total = {};
  since_format<8, bool> reverse_charge = {};  ///< set if the customer owes the VAT; `vat_bp` is 0
};
RESALEHUB_DESCRIBE(invoice_line, fee, count, amount)
RESALEHUB_DESCRIBE(invoice, number, kind, issued_at, month, supplied_in, corrects, issuer,
                   customer_id, customer, vat_bp, lines, total, reverse_charge)

/// The sum of some documents in one currency.
struct invoice_total {
  std::int64_t invoices = 0;
  std::int64_t credit_notes = 0;
  taxed_amount amount = {};
};
RESALEHUB_DESCRIBE(invoice_total, invoices, credit_notes, amount)

/// Adds to the total of the same currency. The totals stay sorted by currency.
void add_total(std::vector<invoice_total>& totals, const invoice_total& more);

}  // namespace resalehub::accounting
