#pragma once
/// The listings that can be bought, as a feed for Google Merchant Center: RSS 2.0 with the
/// attributes of https://support.google.com/merchants/answer/7052112. Used on the first loop.

#include "gateway/pages/crawler_files.hpp"

namespace resalehub {

inline constexpr std::string_view product_feed_path = "/feeds/google.xml";

/// Responds with one page of the feed. docs/rules/search-engines.md has its parameters and limits.
task<result<http_response>> product_feed_response(const page_visit& visit, crawler_files& files);

}  // namespace resalehub
