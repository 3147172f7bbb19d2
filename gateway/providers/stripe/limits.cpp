// Stripe's smallest charges (https://docs.stripe.com/currencies) and payouts
// (https://docs.stripe.com/payouts), in minor units. For other currencies Stripe's refusal decides.

#include "gateway/providers/stripe/drivers.hpp"

namespace resalehub::stripe {
namespace {

struct currency_limits {
  std::string_view name;
  std::int64_t charge_min;
  std::int64_t payout_min = 1;
  std::int64_t payout_step = 1;
};

constexpr currency_limits limits_by_currency[] = {
    {"AUD", 50},         {"CAD", 50},        {"CHF", 50, 500},
    {"CZK", 1500, 3000}, {"DKK", 250, 2000}, {"EUR", 50, 100},
    {"GBP", 30, 100},    {"HKD", 400},       {"HUF", 17'500, 36'000, 100},
    {"JPY", 50},         {"MXN", 1000},      {"NOK", 300, 2000},
    {"NZD", 50},         {"PLN", 200, 500},  {"RON", 200, 500},
    {"SEK", 300, 2000},  {"SGD", 50},        {"TWD", 1, 100, 100},
    {"USD", 50}};

}  // namespace

std::vector<money> smallest_charges() {
  std::vector<money> all;
  for (const auto& one : limits_by_currency)
    if (const auto unit = currency::from_stored_text(one.name))
      all.push_back({one.charge_min, *unit});
  return all;
}

payout_port::payout_limit payout_limit_of(const currency& unit) {
  for (const auto& one : limits_by_currency)
    if (one.name == unit.text())
      return {.minimum = {one.payout_min, unit}, .step = one.payout_step};
  return {.minimum = {1, unit}};
}

}  // namespace resalehub::stripe
