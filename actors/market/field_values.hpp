#pragma once
/// The values that a listing has in the fields of its category. Values, any thread.

#include <map>
#include <string>

#include "base/encoding/json.hpp"

namespace resalehub::market {

/// By the id of the field: the id of an option, an array of such ids, a number with at most three
/// decimals, true or false, or a text. A value keeps its meaning without the settings.
using field_values = std::map<std::string, raw_json>;

}  // namespace resalehub::market
