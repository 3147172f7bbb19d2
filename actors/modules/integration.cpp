#include "actors/integration/event_log.hpp"
#include "actors/modules/module.hpp"
#include "actors/ports/webhook.hpp"
#include "actors/verify/state_checks.hpp"

namespace resalehub {
namespace verify {
namespace {

void add_event_log(comparisons& sums, const event_log_id& id, const event_log::state& s) {
  for (const auto& [partition, position] : s.positions)
    sums.add_claim({id, topic::feed_position, std::to_string(partition)}, as_signed(position));
}

}  // namespace
}  // namespace verify

constexpr notification_rule integration_notifications[] = {
    {"webhook_endpoint.delivery_exhausted", audience::everybody, "account",
     "/sell/integration/{id}"},
    {"webhook_endpoint.disabled", audience::everybody, "account", "/sell/integration/{id}"},
};

RESALEHUB_KINDS(integration_kinds, event_log, consumer, webhook_endpoint)

area_module integration_module() {
  return {.kinds = integration_kinds(),
          .ports = {webhook::port},
          .notifications = integration_notifications,
          .checks = {verify::check_states<verify::add_event_log>}};
}

}  // namespace resalehub
