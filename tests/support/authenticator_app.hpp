#pragma once
/// The authenticator app of staff in tests. A pure function, any thread.

#include "gateway/auth/authenticator_codes.hpp"

namespace resalehub::testing {

/// Returns the code that an app with this key, in base32, shows at this time.
inline std::string app_code_at(std::string_view key_text, instant time) {
  std::string key;
  std::uint32_t pending = 0;
  int bits = 0;
  for (const char letter : key_text) {
    const auto value = letter >= 'A' ? letter - 'A' : letter - '2' + 26;
    pending = pending << 5 | static_cast<std::uint32_t>(value);
    if (bits += 5; bits >= 8) key += static_cast<char>(pending >> (bits -= 8));
  }
  return totp_code(key, time.unix_ms / 30'000);
}

}  // namespace resalehub::testing
