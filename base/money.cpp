#include "base/money.hpp"

#include <algorithm>
#include <iterator>

namespace resalehub {
namespace {

struct currency_row {
  std::string_view code;
  int exponent;
  std::int64_t per_euro;  ///< minor units, from rounded exchange rates of 2025
};

// The currencies in "List One" of ISO 4217, as published on 2026-09-17, with their number of
// decimal places; sorted by code. Funds, metals and units of account are left out: nothing is sold
// in them. https://www.six-group.com/en/products-services/financial-information/data-standards.html
// clang-format off
constexpr currency_row currencies[] = {
    {"AED", 2, 400}, {"AFN", 2, 8000}, {"ALL", 2, 10000}, {"AMD", 2, 45000}, {"AOA", 2, 100000},
    {"ARS", 2, 160000}, {"AUD", 2, 180}, {"AWG", 2, 200}, {"AZN", 2, 200}, {"BAM", 2, 200},
    {"BBD", 2, 200}, {"BDT", 2, 14000}, {"BHD", 3, 400}, {"BIF", 0, 3500}, {"BMD", 2, 100},
    {"BND", 2, 150}, {"BOB", 2, 800}, {"BRL", 2, 600}, {"BSD", 2, 100}, {"BTN", 2, 10000},
    {"BWP", 2, 1600}, {"BYN", 2, 400}, {"BZD", 2, 200}, {"CAD", 2, 160}, {"CDF", 2, 300000},
    {"CHF", 2, 100}, {"CLP", 0, 1000}, {"CNY", 2, 800}, {"COP", 2, 450000}, {"CRC", 2, 60000},
    {"CUP", 2, 3000}, {"CVE", 2, 11000}, {"CZK", 2, 2500}, {"DJF", 0, 200}, {"DKK", 2, 750},
    {"DOP", 2, 7000}, {"DZD", 2, 15000}, {"EGP", 2, 5500}, {"ERN", 2, 1700}, {"ETB", 2, 17000},
    {"EUR", 2, 100}, {"FJD", 2, 250}, {"FKP", 2, 100}, {"GBP", 2, 100}, {"GEL", 2, 300},
    {"GHS", 2, 1300}, {"GIP", 2, 100}, {"GMD", 2, 8500}, {"GNF", 0, 10000}, {"GTQ", 2, 900},
    {"GYD", 2, 24000}, {"HKD", 2, 900}, {"HNL", 2, 3000}, {"HTG", 2, 15000}, {"HUF", 2, 40000},
    {"IDR", 2, 1900000}, {"ILS", 2, 400}, {"INR", 2, 10000}, {"IQD", 3, 1500000},
    {"IRR", 2, 100000000}, {"ISK", 0, 150}, {"JMD", 2, 18000}, {"JOD", 3, 800}, {"JPY", 0, 180},
    {"KES", 2, 15000}, {"KGS", 2, 10000}, {"KHR", 2, 450000}, {"KMF", 0, 500}, {"KPW", 2, 100000},
    {"KRW", 0, 1600}, {"KWD", 3, 350}, {"KYD", 2, 100}, {"KZT", 2, 60000}, {"LAK", 2, 2500000},
    {"LBP", 2, 10000000}, {"LKR", 2, 35000}, {"LRD", 2, 20000}, {"LSL", 2, 2000}, {"LYD", 3, 6000},
    {"MAD", 2, 1000}, {"MDL", 2, 2000}, {"MGA", 2, 500000}, {"MKD", 2, 6000}, {"MMK", 2, 250000},
    {"MNT", 2, 400000}, {"MOP", 2, 900}, {"MRU", 2, 4500}, {"MUR", 2, 5000}, {"MVR", 2, 1800},
    {"MWK", 2, 200000}, {"MXN", 2, 2000}, {"MYR", 2, 500}, {"MZN", 2, 7500}, {"NAD", 2, 2000},
    {"NGN", 2, 170000}, {"NIO", 2, 4000}, {"NOK", 2, 1200}, {"NPR", 2, 16000}, {"NZD", 2, 200},
    {"OMR", 3, 450}, {"PAB", 2, 100}, {"PEN", 2, 400}, {"PGK", 2, 500}, {"PHP", 2, 6500},
    {"PKR", 2, 33000}, {"PLN", 2, 400}, {"PYG", 0, 8000}, {"QAR", 2, 400}, {"RON", 2, 500},
    {"RSD", 2, 12000}, {"RUB", 2, 9000}, {"RWF", 0, 1700}, {"SAR", 2, 400}, {"SBD", 2, 1000},
    {"SCR", 2, 1600}, {"SDG", 2, 70000}, {"SEK", 2, 1100}, {"SGD", 2, 150}, {"SHP", 2, 100},
    {"SLE", 2, 2700}, {"SOS", 2, 65000}, {"SRD", 2, 4500}, {"SSP", 2, 500000}, {"STN", 2, 2500},
    {"SVC", 2, 1000}, {"SYP", 2, 13000}, {"SZL", 2, 2000}, {"THB", 2, 3800}, {"TJS", 2, 1100},
    {"TMT", 2, 400}, {"TND", 3, 3400}, {"TOP", 2, 280}, {"TRY", 2, 5000}, {"TTD", 2, 800},
    {"TWD", 2, 3600}, {"TZS", 2, 300000}, {"UAH", 2, 5000}, {"UGX", 0, 4000}, {"USD", 2, 100},
    {"UYU", 2, 4500}, {"UZS", 2, 1400000}, {"VED", 2, 30000}, {"VES", 2, 30000}, {"VND", 0, 30000},
    {"VUV", 0, 140}, {"WST", 2, 300}, {"XAF", 0, 650}, {"XCD", 2, 300}, {"XCG", 2, 200},
    {"XOF", 0, 650}, {"XPF", 0, 120}, {"YER", 2, 28000}, {"ZAR", 2, 2000}, {"ZMW", 2, 2700},
    {"ZWG", 2, 3000},
};
// clang-format on
static_assert(std::is_sorted(std::begin(currencies), std::end(currencies),
                             [](auto a, auto b) { return a.code < b.code; }));

// Move a withdrawn currency here instead of deleting it: stored amounts must stay readable.
constexpr currency_row withdrawn_currencies[] = {
    {"ANG", 2, 200}, {"BGN", 2, 200}, {"ZWL", 2, 1000000}};

const currency_row* find_currency(std::string_view code) {
  const auto before = [](const currency_row& a, std::string_view b) { return a.code < b; };
  const auto* row = std::lower_bound(std::begin(currencies), std::end(currencies), code, before);
  return row != std::end(currencies) && row->code == code ? row : nullptr;
}

const currency_row* find_stored_currency(std::string_view code) {
  if (const auto* row = find_currency(code)) return row;
  for (const auto& row : withdrawn_currencies)
    if (row.code == code) return &row;
  return nullptr;
}

}  // namespace

std::optional<currency> currency::from_text(std::string_view code) {
  if (code.size() != 3 || find_currency(code) == nullptr) return std::nullopt;
  return currency{{code[0], code[1], code[2]}};
}

std::optional<currency> currency::from_stored_text(std::string_view code) {
  if (find_stored_currency(code) == nullptr) return std::nullopt;
  return currency{{code[0], code[1], code[2]}};
}

std::string currency::text() const {
  return code_[0] == '\0' ? std::string{} : std::string{code_.data(), code_.size()};
}

int currency::decimal_places() const {
  const auto* row = find_stored_currency({code_.data(), code_.size()});
  return row == nullptr ? 0 : row->exponent;
}

std::int64_t rough_worth(const money& value, currency in) {
  const auto per_euro = [](currency unit) {
    const auto* row = find_stored_currency(unit.text());
    return row == nullptr ? 100 : row->per_euro;
  };
  if (value.currency == in) return value.amount;
  const auto divisor = per_euro(value.currency);
  __extension__ using wide = __int128;
  const auto half = (value.amount < 0 ? -divisor : divisor) / 2;
  const auto worth = (wide{value.amount} * per_euro(in) + half) / divisor;
  return static_cast<std::int64_t>(std::clamp<wide>(worth, -money_amount_max, money_amount_max));
}

std::optional<money> add(const money& a, const money& b) {
  const auto is_nothing = [](const money& m) { return m.amount == 0 && m.currency == currency{}; };
  if (is_nothing(a)) return b;
  if (is_nothing(b)) return a;
  if (a.currency != b.currency) return std::nullopt;
  money sum{0, a.currency};
  if (__builtin_add_overflow(a.amount, b.amount, &sum.amount)) return std::nullopt;
  return sum;
}

std::optional<money> multiply(const money& unit, std::int64_t quantity) {
  money product{0, unit.currency};
  if (__builtin_mul_overflow(unit.amount, quantity, &product.amount)) return std::nullopt;
  return product;
}

std::string to_text(const money& value, std::string_view decimal_separator) {
  auto digits = std::to_string(value.amount).substr(value.amount < 0 ? 1 : 0);
  const auto decimals = static_cast<std::size_t>(value.currency.decimal_places());
  if (digits.size() <= decimals) digits.insert(0, decimals + 1 - digits.size(), '0');
  if (decimals > 0) digits.insert(digits.size() - decimals, decimal_separator);
  return (value.amount < 0 ? "-" : "") + digits + " " + value.currency.text();
}

}  // namespace resalehub
