#pragma once
/// Makes the examples in the API document from its schemas, so that they always have exactly the
/// fields that the server reads and writes. A pure function; the document is built once.

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/encoding/schema.hpp"

namespace resalehub {

using example_values = std::map<std::string, raw_json>;  ///< by the name of a field

/// Reads the `example_values` of a route or a type of event. An empty text gives no values.
example_values read_example_values(std::string_view written);

/// Returns a JSON example for `schema`, whose references are components of `schemas`. A field of
/// the example gets the first of the `values` that has its name. Other fields get a value that fits
/// their schema: null if it is allowed, "string" for text of any form.
std::string example_for(const json_schema& schema, const schema_registry& schemas,
                        const std::vector<example_values>& values);

}  // namespace resalehub
