#pragma once
/// Cursors of lists. A cursor contains the last key of a page, is signed, expires, and is valid
/// only for one scope: path, filters, order and caller. Pure functions, any thread.

#include <optional>
#include <string>
#include <string_view>

#include "base/result.hpp"
#include "base/time.hpp"
#include "gateway/auth/secrets.hpp"

namespace resalehub {

/// `last_key` is the key of the last row on this page; the next page starts after it.
std::string issue_cursor(const secret_key& key, std::string_view scope, std::string_view last_key,
                         instant expires_at);

/// Returns a cursor of `issue_cursor` that never expires, and so is always the same for the same
/// position. Crawlers follow the links of a page days later.
std::string without_expiry(const secret_key& key, std::string_view cursor);

/// Returns the last key of the previous page. Fails with invalid_cursor if the cursor was altered
/// or belongs to another list, and with cursor_expired if it is too old.
result<std::string> read_cursor(const secret_key& key, std::string_view scope,
                                std::string_view text, instant now);

}  // namespace resalehub
