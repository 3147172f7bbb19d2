#pragma once
/// Reads and writes one value of `field_values`. It needs no settings: a listing may have a value
/// whose field was deleted, or has another kind now. Pure functions, any thread.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "actors/market/field_values.hpp"

namespace resalehub::market {

struct field_number {
  std::int64_t thousandths = 0;
  friend auto operator<=>(const field_number&, const field_number&) = default;
};

/// A string is a text or the id of an option; a vector has the ids of several options.
using field_value = std::variant<std::string, std::vector<std::string>, field_number, bool>;

/// Reads a number such as "-54.5". Returns nullopt for anything else, for more than three decimals
/// that are not zero, and beyond `field_number_max`.
std::optional<field_number> parse_field_number(std::string_view written);
/// Returns the shortest form: "54.5", "54".
std::string field_number_text(field_number number);

/// Returns nullopt for JSON that no kind of field accepts.
std::optional<field_value> parse_field_value(const raw_json& value);
/// Equal values have equal JSON.
raw_json field_value_json(const field_value& value);

/// Returns the values that are strings, each after a line break. A field can change its kind, so
/// any of them may be shown as a text.
std::string field_texts(const field_values& values);

}  // namespace resalehub::market
