#include "actors/runtime/host/request_gate.hpp"

namespace resalehub {

/// A packed variant is a map of one entry: 0x81, then its key, a string of up to 255 bytes.
std::string_view type_in(std::string_view packed_variant) {
  const auto at = [&](std::size_t n) { return static_cast<std::uint8_t>(packed_variant[n]); };
  if (packed_variant.size() < 2 || at(0) != 0x81) return {};
  constexpr std::uint8_t short_string = 0xa0, string_8 = 0xd9;
  if ((at(1) & 0xe0) == short_string) return packed_variant.substr(2, at(1) & 0x1f);
  if (at(1) == string_8 && packed_variant.size() > 2) return packed_variant.substr(3, at(2));
  return {};
}

}  // namespace resalehub
