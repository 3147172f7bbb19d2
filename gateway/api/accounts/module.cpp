#include "gateway/api/shared/routes.hpp"

namespace resalehub {

RESALEHUB_RESOURCES(accounts, api_key_routes, privacy_routes, session_routes, user_routes,
                    proof_of_work_routes, throwaway_domain_routes)

}  // namespace resalehub
