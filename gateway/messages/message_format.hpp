#pragma once
/// ICU messages, such as "{count, plural, one {# item} other {# items}}". All texts are UTF-8. Any
/// thread.

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <variant>

#include "base/problem.hpp"

namespace resalehub {

using message_arguments = std::map<std::string, std::variant<std::string, std::int64_t>>;

struct message_outline {
  std::set<std::string> placeholders;
  /// The message has a form such as {at, date} or {count, number, percent}. A style can ask for
  /// millions of digits, so `format_message` refuses them all.
  bool has_styles = false;
};

/// The detail of an error says where the syntax is wrong.
result<message_outline> parse_message(std::string_view message);

/// Formats with the plural rules and the digits of `language`. A placeholder without an argument
/// becomes empty, and arguments are never searched for placeholders. Returns nothing for wrong
/// syntax, for a style, and for an argument of the wrong type, such as a text in a plural.
std::optional<std::string> format_message(std::string_view message, const std::string& language,
                                          message_arguments arguments);

}  // namespace resalehub
