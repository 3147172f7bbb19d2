#pragma once
/// Reads and writes JSON according to a type's description (base/described.hpp). Ids, instants and
/// enums are strings; money is {"amount","currency"}; an empty optional is written as null and may
/// be missing when it is read. Any thread may call these functions.

#include <cstddef>
#include <string>
#include <string_view>

#include "base/encoding/json_tokens.hpp"
#include "base/encoding/json_write.hpp"
#include "base/encoding/value_layout.hpp"
#include "base/result.hpp"

namespace resalehub {

/// Any JSON value, kept as text. Writing copies the text unchanged; reading removes white space.
struct raw_json {
  std::string text = "null";
};
RESALEHUB_DESCRIBE(raw_json, text)

/// Appends `value` as JSON. A type without a description may have a function
/// `void write(std::string& out, const T& value)` in its namespace.
template <class T>
void write_json(std::string& out, const T& value) {
  if constexpr (std::is_array_v<T>) json_text::write_text(out, value);
  else json_text::write_value(out, &value, *layout_of<T>);
}

template <class T>
std::string to_json(const T& value) {
  std::string out;
  out.reserve(512);
  write_json(out, value);
  return out;
}

/// Appends a member to the object that is still open at the end of `out`.
template <class T>
void write_json_member(std::string& out, std::string_view name, const T& value) {
  if (out.back() != '{') out += ',';
  write_json(out, name);
  out += ':';
  write_json(out, value);
}

/// Reads one JSON value of type T. Returns malformed_json for text that is not valid JSON,
/// duplicate_key for an object with the same key twice, and json_too_deep for more than 32 levels.
/// Up to 16 invalid fields are reported together, each with its JSON pointer. If all of them have
/// the same code, such as unknown_field, out_of_range (also for integers beyond 2^53) or not_found
/// (for an id of another kind), the problem has this code too; otherwise it is validation_failed.
template <class T>
result<T> from_json(std::string_view text) {
  T value{};
  TRY_VOID(json_text::read_into(text, json_text::text_source::client, &value, *layout_of<T>));
  return value;
}

}  // namespace resalehub
