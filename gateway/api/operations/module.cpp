#include "gateway/api/shared/routes.hpp"

namespace resalehub {

RESALEHUB_RESOURCES(operations, backup_routes, cluster_admin_routes, documentation_routes,
                    fault_routes, machine_setup_routes, monitoring_routes, node_health_routes,
                    shop_error_routes)

}  // namespace resalehub
