#pragma once
/// Appends single values as JSON. Use json.hpp, which writes any described type with these
/// functions.

#include <cstdint>
#include <string>
#include <string_view>

#include "base/encoding/value_layout.hpp"

namespace resalehub::json_text {

/// Appends the value as a JSON string, with quotes and escapes.
void write_text(std::string& out, std::string_view value);
void write_signed(std::string& out, std::int64_t value);
void write_unsigned(std::string& out, std::uint64_t value);

/// Returns true if an optional member of this type is left out while it is empty.
using omission_rule = bool (*)(const value_layout& member);

/// Writes every empty member as null, unless `omits` is given. That is for JSON that is hashed.
void write_value(std::string& out, const void* value, const value_layout& type,
                 omission_rule omits = nullptr);

}  // namespace resalehub::json_text
