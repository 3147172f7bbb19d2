#include "gateway/api/shared/routes.hpp"

namespace resalehub {

RESALEHUB_RESOURCES(promotion, campaign_routes)

}  // namespace resalehub
