#pragma once
/// A seller's sales by quarter, and the thresholds of the yearly report on sellers
/// (docs/rules/seller-report.md). Earnings tell the balance their part, the balance adds the parts
/// up and rates each year, and the tax record (actors/accounting/tax_record.hpp) acts on the
/// rating. Years and quarters are those of UTC. Values and pure functions, any thread.

#include <cstdint>
#include <span>
#include <vector>

#include "actors/accounts/customer.hpp"
#include "actors/entity/ids.hpp"
#include "actors/market/duties.hpp"
#include "base/money.hpp"
#include "base/time.hpp"

namespace resalehub::yearly_sales {

/// A seller with this many sales in a year is reported.
inline constexpr std::int64_t reported_sales_min = 30;
/// A seller who has earned more than this in a year is reported.
inline constexpr std::int64_t unreported_euro_cents_max = 200'000;
// From either of these on, the market asks for the tax data.
inline constexpr std::int64_t near_sales_min = 25;
inline constexpr std::int64_t near_euro_cents_min = 160'000;

std::int64_t year_of(instant at);
instant start_of_year(std::int64_t year);
/// Returns 4 times the year, plus 0 to 3.
std::int64_t quarter_of(instant at);

/// The sales that were placed in one quarter, after all their refunds so far; or a change of them.
/// The members have names that the compact form knows, because each purchase stores one.
struct quarter_sales {
  std::int64_t number = 0;  ///< see `quarter_of`
  resalehub::currency currency = {};
  std::int64_t quantity = 0;  ///< of orders
  std::int64_t amount = 0;    ///< the earnings, which are net of fees
  std::int64_t commission = 0;

  std::int64_t year() const { return number / 4; }
  bool is_zero() const { return quantity == 0 && amount == 0 && commission == 0; }
};
RESALEHUB_DESCRIBE(quarter_sales, number, currency, quantity, amount, commission)

/// Keeps one element for each quarter and currency, in this order, and none that is zero.
void add_sales(std::vector<quarter_sales>& all, const quarter_sales& change);

/// A year in which the seller has come near a threshold.
struct rated_year {
  std::int64_t year = 0;
  bool is_reportable = false;
  std::vector<price> limits = {};  ///< of the duty; they no longer change after the next year
};
struct rating {
  bool is_on = false;
  std::int64_t keep_years = 0;
  std::vector<rated_year> years = {};  ///< ascending; a year is never removed
  since_format<8, bool> includes_limit = {};
};
RESALEHUB_DESCRIBE(rated_year, year, is_reportable, limits)
RESALEHUB_DESCRIBE(rating, is_on, keep_years, years, includes_limit)

/// Returns the rating with another state of the duty.
rating with_duty(rating before, const market::seller_report_duty& duty, instant now);
/// Rates the years again. While the duty is on, it adds this year and the previous one if they are
/// near a threshold, with `limits`.
rating rate(rating before, std::span<const quarter_sales> sales, const std::vector<price>& limits,
            instant now);

}  // namespace resalehub::yearly_sales

namespace resalehub::tax_record {

inline tax_record_id derive_id(const user_id& seller) { return {seller.slot, seller.unique}; }

/// Sent by the balance. Deliveries are not ordered, so the highest number counts.
struct note_rating {
  std::uint64_t number = 0;
  yearly_sales::rating rating = {};
};
RESALEHUB_DESCRIBE(note_rating, number, rating)

/// The VAT records name a seller once for each year and declaration.
struct supply_period {
  std::int64_t year = 0;
  std::uint32_t declaration = 0;  ///< 0: the sale has none

  instant kept_until() const { return yearly_sales::start_of_year(year + 1 + kept_years); }
  std::string key() const { return std::to_string(year) + '/' + std::to_string(declaration); }
  static constexpr std::int64_t kept_years = 10;
};
RESALEHUB_DESCRIBE(supply_period, year, declaration)

}  // namespace resalehub::tax_record
