#pragma once
/// The part of the settings that turns on what the law asks of a marketplace
/// (docs/rules/duties.md). Everything is off by default. Values, any thread.

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/bounded.hpp"
#include "base/described.hpp"
#include "base/type_traits.hpp"

namespace resalehub::market {

/// Sellers say whether they are private or a business. Both periods count from the receipt.
struct seller_kind_duty {
  bool on = false;
  /// A buyer may withdraw from the sale of a business, which cannot refuse.
  bounded_integer<14, 100> withdrawal_days = 14;
  /// A buyer may ask a private seller for a return, and dispute a refusal.
  bounded_integer<2, 100> private_return_days = 14;
  static constexpr bool has_defaults = true;
};
RESALEHUB_DESCRIBE(seller_kind_duty, on, withdrawal_days, private_return_days)

/// Visitors may send notices, and restrictions come with a statement of reasons.
struct notice_duty {
  bool on = false;
  /// By the name of a `restriction::category`: the clause of the terms for a statement without one.
  since_format<8, std::map<std::string, text<1, 200>>> clauses = {};
  static constexpr bool has_defaults = true;
};
RESALEHUB_DESCRIBE(notice_duty, on, clauses)

/// The market collects the tax data of sellers for the yearly report.
struct seller_report_duty {
  bool on = false;
  /// The years after a reported year for which the tax data of a deleted seller stays.
  bounded_integer<5, 11> keep_years = 5;
  /// For each currency but the euro: the amount that is worth 2,000 euros.
  std::vector<price> limits = {};
  since_format<8, bool> includes_limit = {};  ///< exactly 2,000 euros are reported, as in Germany
  static constexpr bool has_defaults = true;
};
RESALEHUB_DESCRIBE(seller_report_duty, on, keep_years, limits, includes_limit)

/// The market keeps a record of each sale for ten years, and checks the form of VAT numbers.
struct vat_record_duty {
  bool on = false;
  bool needs_vat_number = false;  ///< the declaration of a business is refused without one
  static constexpr bool has_defaults = true;
};
RESALEHUB_DESCRIBE(vat_record_duty, on, needs_vat_number)

/// The market issues invoices for its fees. They need the issuer's name and address.
struct invoice_duty {
  bool on = false;
  bounded_integer<0, 10'000> vat_bp = 0;  ///< in hundredths of a percent; the fees include it
  std::optional<text<1, 200>> issuer_name = {};
  std::optional<text<1, 500, text_form::paragraph>> issuer_address = {};
  std::optional<text<1, 40>> vat_number = {};
  std::optional<text<1, 500, text_form::paragraph>> note = {};  ///< on every invoice
  since_format<8, bool> declined = {};  ///< the owner issues them elsewhere; only for the checklist
  static constexpr bool has_defaults = true;
};
RESALEHUB_DESCRIBE(invoice_duty, on, vat_bp, issuer_name, issuer_address, vat_number, note,
                   declined)

struct legal_duties {
  seller_kind_duty seller_kinds = {};
  notice_duty notices = {};
  seller_report_duty seller_report = {};
  invoice_duty invoices = {};
  since_format<8, vat_record_duty> vat_records = {};
  static constexpr bool has_defaults = true;

  bool keeps_vat_records() const { return vat_records && vat_records->on; }
};
RESALEHUB_DESCRIBE(legal_duties, seller_kinds, notices, seller_report, invoices, vat_records)

inline constexpr std::string_view eu_countries[] = {
    "AT", "BE", "BG", "CY", "CZ", "DE", "DK", "EE", "ES", "FI", "FR", "GR", "HR", "HU",
    "IE", "IT", "LT", "LU", "LV", "MT", "NL", "PL", "PT", "RO", "SE", "SI", "SK"};

}  // namespace resalehub::market
