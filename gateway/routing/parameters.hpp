#pragma once
/// Query parameters: what a route declares, and what a request has. A request with an unknown
/// or invalid parameter, or one that it repeats too often, is refused with the parameter's name. An
/// empty parameter counts as missing. Pure functions, any thread.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.hpp"

namespace resalehub {

inline constexpr std::size_t opaque_size_max = 2048;

enum class parameter_kind : std::uint8_t {
  word,     ///< a text of 1 to `word_characters_max` characters, no control characters
  opaque,   ///< a cursor or ticket that the server issued: only its length is checked here
  choice,   ///< the value must be one of the parameter's `choices`
  integer,  ///< a whole number from `low` to `high`, inclusive
};

struct parameter_spec {
  std::string_view name;
  parameter_kind kind = parameter_kind::word;
  std::string_view description;
  std::string_view choices{};  ///< the allowed values, separated by '|'
  std::int64_t low = 0;
  std::int64_t high = 0;
  std::string_view default_value{};  ///< value used if the request does not have the parameter
  std::size_t word_characters_max = 200;
  std::size_t times_max = 1;       ///< how often a request may have the parameter
  bool takes_line_breaks = false;  ///< for pasted text: tabs and line ends become spaces
  bool starts_scan = false;        ///< no index serves this filter, so its request is `background`
};
using parameter_specs = std::vector<parameter_spec>;

/// The parameters of one request, checked against the rows of its route, with defaults filled in.
class parameters {
 public:
  std::optional<std::string_view> text_value(std::string_view name) const;
  /// Returns all values of a parameter that may be repeated, in the order of the request.
  std::vector<std::string_view> text_values(std::string_view name) const;
  std::optional<std::int64_t> integer_value(std::string_view name) const;
  /// Returns the filters and the sort order of a list as one text; a cursor is valid only for this
  /// text. The order of the parameters does not matter, and `cursor` and `limit` are left out.
  std::string canonical_filters() const;
  /// Returns the query string of the next page: all parameters, with this cursor instead of theirs.
  std::string query_with_cursor(std::string_view cursor) const;

  friend result<parameters> read_parameters(std::string_view query, const parameter_specs& rows);

 private:
  std::vector<std::pair<std::string, std::string>> given_;
};

problem parameter_problem(std::string_view name, std::string sentence);
result<parameters> read_parameters(std::string_view query, const parameter_specs& rows);

/// The part of a URL from which a text comes: a '+' stands for a space in a query, and for itself
/// in a path.
enum class url_part { path, query };
/// Returns nullopt if a % is not followed by two hexadecimal digits or the text is not UTF-8.
std::optional<std::string> percent_decode(std::string_view text, url_part where);
std::string percent_encode(std::string_view text);

}  // namespace resalehub
