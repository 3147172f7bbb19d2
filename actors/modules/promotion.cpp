#include "actors/modules/module.hpp"
#include "actors/promotion/campaign.hpp"
#include "actors/verify/state_checks.hpp"

namespace resalehub {
namespace verify {
namespace {

void add_campaign(comparisons& sums, const campaign_id& id, const campaign::state& s) {
  const auto [spent, unit] = s.totals.spent;
  if (spent > s.settings.budget.value.amount)
    violate(sums, invariant::money_accounted, id, "more than the budget is spent");
  sums.add_claim({id, topic::posted_clicks, unit.text()}, spent);
  sums.involve(balance::derive_id(s.seller), id);
}

}  // namespace
}  // namespace verify

constexpr notification_rule promotion_notifications[] = {
    {"campaign.exhausted", audience::seller, "updates", "/sell/campaigns/{id}"},
    {"campaign.out_of_credit", audience::seller, "payouts", "/sell/campaigns/{id}"},
};

RESALEHUB_KINDS(promotion_kinds, campaign)

area_module promotion_module() {
  return {.kinds = promotion_kinds(),
          .notifications = promotion_notifications,
          .checks = {verify::check_states<verify::add_campaign>}};
}

}  // namespace resalehub
