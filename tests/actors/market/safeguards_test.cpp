#include "actors/market/safeguards.hpp"

#include <catch2/catch.hpp>

namespace resalehub::market {
namespace {

using guard_amounts = std::array<std::int64_t, 3>;

currency named_currency(const char* code) { return *currency::from_text(code); }

guard_amounts amounts_in_force(const std::optional<safeguard_settings>& chosen, const char* main) {
  const auto values = safeguards_in_force(chosen, {}, named_currency(main));
  CHECK(values.currency.value() == named_currency(main));
  return {values.credit.value, values.postage_without_fee.value, values.coupon_budget.value};
}

}  // namespace

TEST_CASE("the default amounts of the safeguards are worth the same in every market") {
  const auto budget = safeguard_settings{}.coupon_budget.value;
  CHECK(amounts_in_force({}, "EUR") == guard_amounts{5000, 2000, budget});
  CHECK(amounts_in_force({}, "HUF") == guard_amounts{2'000'000, 800'000, budget * 400});
  CHECK(amounts_in_force({}, "JPY") == guard_amounts{9000, 3600, budget * 18 / 10});
  CHECK(amounts_in_force(safeguard_settings{}, "HUF") == amounts_in_force({}, "HUF"));
}

TEST_CASE("a chosen amount is in the named currency, or else in the main one") {
  const auto budget = safeguard_settings{}.coupon_budget.value;
  safeguard_settings chosen{.credit = 7000};
  CHECK(amounts_in_force(chosen, "JPY") == guard_amounts{7000, 3600, budget * 18 / 10});
  chosen.currency = named_currency("JPY");
  CHECK(amounts_in_force(chosen, "JPY") == guard_amounts{7000, 2000, budget});
  chosen.currency = named_currency("EUR");
  CHECK(amounts_in_force(chosen, "HUF") == guard_amounts{2'800'000, 800'000, budget * 400});
}

TEST_CASE("lifted safeguards have no limit in any currency, and no switch") {
  const auto forints = named_currency("HUF");
  const auto lifted =
      GENERATE(false, true)
          ? safeguards_in_force(safeguard_settings{.on = false, .credit = 1}, {}, forints)
          : safeguards_in_force({}, {.is_on_by_default = false}, forints);
  for (const auto amount : {lifted.credit, lifted.postage_without_fee, lifted.coupon_budget})
    CHECK(lifted.worth_of(amount, currency::euro()) == money_amount_max);
  for (const bool is_on :
       {lifted.on, lifted.payout_checks, lifted.bundle_recount, lifted.staff_second_factor,
        lifted.reserved_names, lifted.spam_holds, lifted.mixed_pages})
    CHECK_FALSE(is_on);
  CHECK(lifted.unpaid_pieces.value == 100'000);
}

TEST_CASE("the owner's choice beats the option, and required safeguards beat both") {
  const auto euro = currency::euro();
  CHECK(safeguards_in_force(safeguard_settings{}, {.is_on_by_default = false}, euro).on);
  const safeguard_policy required{.is_on_by_default = false, .is_required = true};
  CHECK((safeguards_in_force({}, required, euro) == safeguards_in_force({}, {}, euro)));
  const auto forced =
      safeguards_in_force(safeguard_settings{.on = false, .credit = 700}, required, euro);
  CHECK(forced.on);
  CHECK(forced.staff_second_factor);
  CHECK(forced.credit.value == 700);
}

}  // namespace resalehub::market
