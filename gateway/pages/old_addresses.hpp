#pragma once
/// Redirects the addresses that listings and profiles had in the market from which they were
/// imported (docs/rules/moving-in.md). They are looked up only where the shop would answer 404,
/// so they hide no page and cost no page anything. The pure functions run on any thread.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "gateway/pages/page.hpp"

namespace resalehub {

inline constexpr std::size_t old_address_bytes_max = 2000;

/// Returns the normal form of a path or URL in a market file: without host, fragment, empty
/// segments and tracking parameters, with sorted parameters, and with one way to percent-encode.
/// A `*` stands for a slug. The detail of a problem completes a sentence about the address, which
/// is malformed or belongs to the shop.
result<std::string> normalize_old_address(std::string_view written);

/// Returns the normal forms that match a request, the most exact first. They are at most five.
std::vector<std::string> old_addresses_matching(std::string_view path, std::string_view query);

/// Returns true for the folders in which programs ask for resources, and people for no pages.
bool is_api_path(std::string_view path);

/// Returns the present path of the page that had the request's address. Fails with not_found if
/// there was none, or if visitors cannot see it any more.
task<result<std::string>> find_moved_page(const page_visit& visit);

}  // namespace resalehub
