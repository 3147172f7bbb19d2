#include "gateway/api/shared/routes.hpp"

namespace resalehub {

RESALEHUB_RESOURCES(shipping, carrier_routes, sandbox_shipment_routes, shipment_routes)

}  // namespace resalehub
