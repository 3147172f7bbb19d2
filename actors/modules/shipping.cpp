#include "actors/modules/module.hpp"
#include "actors/shipping/shipment.hpp"
#include "actors/verify/state_checks.hpp"

namespace resalehub {
namespace verify {
namespace {

void add_shipment(comparisons& sums, const shipment_id& id, const shipment::state& s) {
  if (s.phase == shipment::phase::absent) return;
  const auto unit = s.details.currency.text();
  sums.add_claim({id, topic::posted_label, unit}, shipment::cost_of(s));
  sums.add_claim({id, topic::posted_postage, unit}, -shipment::cost_of(s));
  sums.add_claim({id, topic::shipment_has_order}, 1, {id, s.details.order});
  sums.add_term({id, topic::shipment_phase, std::string{name_of(s.phase)}}, 1);
  if (s.is_void_wanted) sums.add_term({id, topic::shipment_voided}, 1);
}

}  // namespace
}  // namespace verify

constexpr notification_rule shipping_notifications[] = {
    {"shipment.label_created", audience::named_side, "orders", "/orders/{order_id}"},
    {"shipment.label_failed", audience::named_side, "orders", "/orders/{order_id}"},
    {"shipment.out_for_delivery", audience::counterparty, "orders", "/orders/{order_id}"},
    {"shipment.at_pickup_point", audience::counterparty, "orders", "/orders/{order_id}"},
    {"shipment.delivery_failed", audience::counterparty, "orders", "/orders/{order_id}"},
    {"shipment.returned_to_sender", audience::everybody, "orders", "/orders/{order_id}"},
    {"shipment.lost", audience::everybody, "orders", "/orders/{order_id}"},
};

RESALEHUB_KINDS(shipping_kinds, shipment, sandbox_carrier)

area_module shipping_module() {
  return {.kinds = shipping_kinds(),
          .ports = {carrier_port::name},
          .notifications = shipping_notifications,
          .checks = {verify::check_states<verify::add_shipment>}};
}

}  // namespace resalehub
