#pragma once
/// Writes the pages that everybody may read. `name` is the second segment of the path, still
/// percent-encoded. Each function fails with not_found if there is no such page.
///
/// The markup is that of the shop's components for a visitor. tests/browser/shop/test_take_over.py
/// compares both. Used by the request's coroutine only.

#include <string_view>

#include "gateway/pages/page.hpp"

namespace resalehub {

using page_result = task<result<served_page>>;

/// Writes the front page or the list of a category, whose `name` is empty for the front page.
page_result write_browse_page(const page_visit& visit, std::string_view name);
page_result write_listing_page(const page_visit& visit, std::string_view name);
page_result write_person_page(const page_visit& visit, std::string_view name);
page_result write_own_page(const page_visit& visit, std::string_view name);
page_result write_legal_page(const page_visit& visit, std::string_view name);
served_page write_missing_page(const page_visit& visit);

}  // namespace resalehub
