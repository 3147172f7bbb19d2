#pragma once
/// Appends single values as JSON. Use json.hpp, which writes any described type with these
/// functions.

#include <cstdint>
#include <string>
#include <string_view>

#include "base/bounded.hpp"
#include "base/id.hpp"
#include "base/money.hpp"
#include "base/problem.hpp"
#include "base/time.hpp"

namespace resalehub::json_text {

/// Appends the value as a JSON string, with quotes and escapes.
void write_text(std::string& out, std::string_view value);
void write_signed(std::string& out, std::int64_t value);
void write_unsigned(std::string& out, std::uint64_t value);

void write(std::string& out, const entity_id& value);  ///< writes null for an empty id
void write(std::string& out, const hundredths& value);
void write(std::string& out, const instant& value);
void write(std::string& out, const currency& value);
void write(std::string& out, const money& value);
void write(std::string& out, const meta_value& value);

}  // namespace resalehub::json_text
