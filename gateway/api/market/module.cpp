#include "gateway/api/shared/routes.hpp"

namespace resalehub {

RESALEHUB_RESOURCES(market, fee_routes, going_live_routes, market_import_routes, legal_page_routes,
                    public_settings_routes, market_routes)

}  // namespace resalehub
