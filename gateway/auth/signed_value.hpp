#pragma once
/// Values that a client keeps between two steps of a sign-in, so that the first step stores nothing
/// and any node can take the second. The client can read such a value, but not change it or use it
/// as one of another type. `Value` is a described struct with a member `expires_at`. Any thread.

#include <optional>
#include <variant>

#include "base/bounded.hpp"
#include "base/encoding/message_pack.hpp"
#include "gateway/auth/secrets.hpp"

namespace resalehub {

using signed_value_text = text<1, 2000, text_form::printable_ascii>;

template <class Value>
std::string sign_value(const secrets& keys, const Value& value) {
  return to_signed_text(keys.signed_value, packed_as<std::variant<Value>>(value));
}

/// Returns nothing if the text is forged, has another type or has expired.
template <class Value>
std::optional<Value> read_signed_value(const secrets& keys, std::string_view text, instant now) {
  std::string bytes;
  std::variant<Value> named;
  if (!verify_signed_text(keys.signed_value, text, bytes) || !unpack(bytes, named) ||
      now >= std::get<Value>(named).expires_at)
    return std::nullopt;
  return std::get<Value>(std::move(named));
}

}  // namespace resalehub
