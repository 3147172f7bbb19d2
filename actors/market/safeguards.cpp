#include "actors/market/safeguards.hpp"

namespace resalehub::market {

safeguard_settings safeguards_in_force(const std::optional<safeguard_settings>& chosen,
                                       safeguard_policy policy, currency main) {
  if (!policy.is_required && !(chosen ? chosen->on : policy.is_on_by_default))
    return {.on = false,
            .credit = money_amount_max,
            .postage_without_fee = money_amount_max,
            .coupon_budget = money_amount_max,
            .payout_checks = false,
            .bundle_recount = false,
            .staff_second_factor = false,
            .reserved_names = false,
            .spam_holds = false,
            .mixed_pages = false,
            .contacts_per_day = 100'000,
            .unpaid_pieces = 100'000,
            .forms_per_hour = 1'000'000,
            .declines_per_hour = 1'000'000,
            .currency = main};
  const safeguard_settings defaults;
  auto values = chosen.value_or(defaults);
  for (const auto member : {&safeguard_settings::credit, &safeguard_settings::postage_without_fee,
                            &safeguard_settings::coupon_budget}) {
    auto& amount = (values.*member).value;
    const auto implied = amount == (defaults.*member).value ? currency::euro() : main;
    amount = rough_worth({amount, values.currency.value_or(implied)}, main);
  }
  values.on = true;
  values.currency = main;
  return values;
}

}  // namespace resalehub::market
