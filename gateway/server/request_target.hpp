#pragma once
/// Validates and splits the target of a request line, for example `/v1/listings?limit=10`, and the
/// Host header. Used by head_reader. Pure functions.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "gateway/server/utf8_scan.hpp"

namespace resalehub {

/// Validates the characters of a target while they arrive. Invalid are control characters, spaces,
/// '#', other characters than ASCII, incomplete escapes, %00, and escapes that are not UTF-8.
class target_validator {
 public:
  /// Checks the next bytes of the target. Returns how many of them precede the first invalid one.
  std::size_t validate_next(std::string_view bytes);
  /// Returns whether the target may end after the bytes so far, which is not so inside an escape.
  bool is_complete() const { return escape_digits_ == 0 && escaped_.at_character_boundary(); }

 private:
  bool accept_byte(unsigned char byte);

  bool in_query_ = false;
  std::uint8_t escape_digits_ = 0;  ///< hex digits still expected in the current %XX escape
  std::uint8_t escape_value_ = 0;
  utf8_scan escaped_;
};

/// The forms of a target (RFC 9112 section 3.2): `/path`, `http://host/path`, `host:port` for
/// CONNECT, `*` for OPTIONS.
enum class target_form : std::uint8_t { origin, absolute, authority, asterisk };

struct target_parts {
  target_form form = target_form::origin;
  std::string_view authority;  ///< host and port; empty if the target has none
  std::string_view path;
  std::string_view query;
};

/// Splits the target of a request with this method. Returns nullopt if the target has no form that
/// the method allows, or an invalid host.
std::optional<target_parts> split_target(std::string_view target, std::string_view method);

/// Returns the host of "host", "host:port" or "[IPv6]:port", or nullopt if it is empty or
/// malformed.
std::optional<std::string_view> host_of(std::string_view authority);

/// Compares two ASCII strings, for example header names.
bool equal_ignoring_case(std::string_view a, std::string_view b);

}  // namespace resalehub
