#pragma once
/// The handlers that export a seller's listings. Each responds with a file that is small enough for
/// an import, and links to the next one. imports.cpp has their routes.

#include "gateway/routing/request_context.hpp"

namespace resalehub {

handler_result export_csv(request_context& context);
handler_result export_ndjson(request_context& context);

}  // namespace resalehub
