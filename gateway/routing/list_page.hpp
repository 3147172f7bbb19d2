#pragma once
/// The body of the responses that `list_response` makes. Used by the request's coroutine only.

#include <vector>

#include "gateway/routing/request_context.hpp"

namespace resalehub {

struct list_page {
  std::vector<document_ptr> data;
  page_position page;
};
RESALEHUB_DESCRIBE(list_page, data, page)

}  // namespace resalehub
