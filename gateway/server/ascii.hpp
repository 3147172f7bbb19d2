#pragma once
/// Character classes for the HTTP parsers. Unlike <cctype>, they do not depend on the locale.

namespace resalehub::ascii {

constexpr bool is_blank(char byte) { return byte == ' ' || byte == '\t'; }
constexpr bool is_digit(char byte) { return byte >= '0' && byte <= '9'; }

/// Returns the value of a hexadecimal digit, or -1 for any other byte.
constexpr int hex_value(int byte) {
  if (byte >= '0' && byte <= '9') return byte - '0';
  if (byte >= 'a' && byte <= 'f') return byte - 'a' + 10;
  if (byte >= 'A' && byte <= 'F') return byte - 'A' + 10;
  return -1;
}

}  // namespace resalehub::ascii
