#include "gateway/api/shared/routes.hpp"

namespace resalehub {

RESALEHUB_RESOURCES(catalog, import_routes, listing_routes, market_picture_routes, picture_routes,
                    question_routes, saved_search_routes, search_routes, sold_price_routes,
                    vacation_routes, wishlist_routes, missed_search_routes, place_routes)

}  // namespace resalehub
