#pragma once
/// Turns a carrier's name, as a person has typed it, and a tracking number into the address of the
/// carrier's page. Pure function, any thread.

#include <optional>
#include <string>
#include <string_view>

namespace resalehub {

/// Returns nothing for an unknown carrier, and for a number that has other characters than letters,
/// digits, hyphens and spaces.
std::optional<std::string> tracking_url_of(std::string_view carrier, std::string_view number);

}  // namespace resalehub
