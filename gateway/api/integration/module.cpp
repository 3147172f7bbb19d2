#include "gateway/api/shared/routes.hpp"

namespace resalehub {

RESALEHUB_RESOURCES(integration, consumer_routes, event_routes, webhook_endpoint_routes,
                    live_channel_routes)

}  // namespace resalehub
