#pragma once
/// Puts the document around a page: head, top bar and footer (web/src/ui/shell.tsx). Used on the
/// request's loop.

#include "gateway/pages/page.hpp"

namespace resalehub {

http_response framed_page_response(const page_visit& visit, int status, served_page page);

}  // namespace resalehub
