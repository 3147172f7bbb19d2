#pragma once
/// SHA-256 and the text forms of its digests, for protocols that prescribe them. Pure functions,
/// any thread.

#include <string>
#include <string_view>
#include "base/text.hpp"

namespace resalehub {

std::string sha256_digest(std::string_view bytes);
std::string hmac_sha256(std::string_view key, std::string_view message);

/// Returns an empty string if the text is not hexadecimal.
std::string from_hex(std::string_view text);
std::string to_padded_base64(std::string_view bytes);

}  // namespace resalehub
