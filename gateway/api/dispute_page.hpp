#pragma once
/// The page of the admin listener on which an operator decides disputes. It is a fixed text whose
/// script calls /admin/disputes. The script sends the admin token itself, and no cookie exists, so
/// another site cannot make the browser act as the operator.

#include "gateway/routing/route.hpp"

namespace resalehub {

handler_result show_dispute_page(request_context& context);

}  // namespace resalehub
