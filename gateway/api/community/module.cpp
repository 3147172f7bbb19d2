#include "gateway/api/shared/routes.hpp"

namespace resalehub {

RESALEHUB_RESOURCES(community, block_routes, mail_status_routes, notification_routes, review_routes,
                    room_routes, sandbox_outbox_routes)

}  // namespace resalehub
