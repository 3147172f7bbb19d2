#pragma once
/// The addresses of the shop's public pages. web/src/catalog/addresses.ts makes the same ones. Pure
/// functions, any thread.

#include <optional>
#include <string>
#include <string_view>

#include "actors/entity/ids.hpp"

namespace resalehub {

/// Returns for example "/listings/lst_…/velo-de-ville". Only the id finds the listing, so the
/// address outlasts a change of the title.
std::string listing_page_path(const listing_id& id, std::string_view title);
std::string category_page_path(std::string_view category);
std::string person_page_path(const user_id& id);
std::string photo_path(const picture_id& id, std::uint32_t width);

/// Removes "/first" from "/first/second", and returns "first".
std::string_view take_path_segment(std::string_view& path);
/// Returns the decoded value of the first parameter with this name. It is empty for "?name".
std::optional<std::string> find_query_value(std::string_view query, std::string_view name);
std::string with_parameter(std::string address, std::string_view name, std::string_view value);

}  // namespace resalehub
