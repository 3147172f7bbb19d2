#pragma once
/// An amount of money: a whole number of minor units (cents) with its currency. Calculations report
/// an overflow instead of wrapping around.

#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/described.hpp"

namespace resalehub {

/// An ISO 4217 currency.
class currency {
 public:
  currency() = default;  ///< creates "no currency", which the sum of an empty list has
  /// Returns nothing if `code` is not the code of a current currency, such as "EUR".
  static std::optional<currency> from_text(std::string_view code);
  /// Like from_text(), but also accepts withdrawn currencies, which stored data may contain.
  static std::optional<currency> from_stored_text(std::string_view code);
  static currency euro() { return currency{{'E', 'U', 'R'}}; }
  std::string text() const;
  int decimal_places() const;  ///< number of decimal places: EUR 2, JPY 0, KWD 3
  friend auto operator<=>(const currency&, const currency&) = default;

 private:
  explicit currency(std::array<char, 3> code) : code_(code) {}
  std::array<char, 3> code_{};
};

struct money {
  std::int64_t amount = 0;  ///< in minor units (cents); only ledger entries may be negative
  resalehub::currency currency;

  friend auto operator<=>(const money&, const money&) = default;
};

RESALEHUB_DESCRIBE(money, amount, currency)

/// Largest amount that a request may contain, in minor units.
inline constexpr std::int64_t money_amount_max = 1'000'000'000'000;

/// Returns about what `value` is worth in minor units of `in`, at most `money_amount_max`. The
/// rates are fixed and rounded, so it serves to compare amounts with a limit, and never to charge
/// one.
std::int64_t rough_worth(const money& value, currency in);

/// Adds two amounts. Returns nothing if the currencies differ or the sum overflows. A
/// default-constructed `money` can be added to any currency.
std::optional<money> add(const money& a, const money& b);
/// Multiplies an amount by a quantity. Returns nothing if the product overflows.
std::optional<money> multiply(const money& unit, std::int64_t quantity);

/// Formats an amount for people, such as "45.00 EUR".
std::string to_text(const money& value, std::string_view decimal_separator = ".");

}  // namespace resalehub
