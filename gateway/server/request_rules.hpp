#pragma once
/// Checks what the headers of a syntactically valid request mean: how the body is delimited, host,
/// method, connection options, expectations. head_reader calls it when a head is complete. Pure
/// functions.

#include <optional>

#include "gateway/server/request_head.hpp"

namespace resalehub {

http_method method_named(std::string_view name);
/// Returns a refusal for methods that no route has: CONNECT, TRACE and unknown ones.
std::optional<request_refusal> check_method_supported(http_method method, std::string_view name);

/// Sets `head.framing` and the members after it from the headers. Returns a refusal if the request
/// must not be served.
std::optional<request_refusal> validate_head(request_head& head, const http_limits& limits);

/// Returns whether the gateway reads this header. Such headers must be ASCII.
bool is_header_read_by_gateway(std::string_view name);

/// Calls `visit(element)` for each element of a comma-separated list. Removes spaces around the
/// elements and skips empty ones.
template <class Visit>
void for_each_comma_separated(std::string_view list, Visit&& visit) {
  while (!list.empty()) {
    auto comma = list.find(',');
    auto element = list.substr(0, comma);
    list = comma == std::string_view::npos ? std::string_view() : list.substr(comma + 1);
    while (!element.empty() && (element.front() == ' ' || element.front() == '\t'))
      element.remove_prefix(1);
    while (!element.empty() && (element.back() == ' ' || element.back() == '\t'))
      element.remove_suffix(1);
    if (!element.empty()) visit(element);
  }
}

/// Returns whether `text` is a token (RFC 9110 section 5.6.2): at least one letter, digit or one of
/// !#$%&'*+-.^_`|~
bool is_token(std::string_view text);
bool is_token_byte(char byte);

}  // namespace resalehub
