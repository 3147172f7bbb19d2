#include "gateway/routing/openapi_examples.hpp"

#include <algorithm>

namespace resalehub {
namespace {

/// The characters that follow the prefix (such as "lst_") in every example id.
constexpr std::string_view id_digits = "VF413HFM8DKN4HV8VW6KXXS31Z5N3";

/// Returns an example of an id that matches the pattern: "lst_VF41..." for "^lst_[0-9A-...". If ids
/// of any kind match, returns the id of a listing.
std::string example_id(const std::string& pattern) {
  const auto prefix = pattern.substr(1, pattern.find('_') - 1);
  return (prefix.starts_with('[') ? "lst" : prefix) + "_" + std::string{id_digits};
}

struct example_maker {
  const schema_registry& schemas;
  const std::vector<example_values>& values;

  std::string make(std::string_view name, const json_schema& schema) const {
    if (!schema.component.empty()) return make(name, schemas.components().at(schema.component));
    if (schema.pattern.ends_with("{25}$")) return to_json(example_id(schema.pattern));
    const bool nullable = !schema.any_of.empty() && schema.any_of.back().type == "null";
    if (!schema.any_of.empty() && !nullable) return make(name, schema.any_of.front());
    for (const auto& given : values)
      if (const auto found = given.find(std::string{name});
          found != given.end() && (nullable || found->second.text != "null"))
        return found->second.text;
    if (nullable) return "null";
    if (!schema.choices.empty()) return to_json(schema.choices.front());
    if (schema.properties) return make_object(*schema.properties);
    if (schema.type == "array") return "[" + make({}, schema.elements.front()) + "]";
    if (schema.type == "integer")
      return to_json(name == "amount" ? 4500 : std::max<std::int64_t>(1, schema.bounds->first));
    if (schema.type == "number") return "4.5";
    if (schema.type == "boolean") return "false";
    if (schema.pattern == schema_parts::currency_schema().pattern) return R"("EUR")";
    if (schema.format == "date-time") return R"("2027-03-01T12:00:00.000Z")";
    return schema.type == "string" ? R"("string")" : "{}";
  }

  std::string make_object(const std::vector<json_schema>& properties) const {
    std::string out = "{";
    for (const auto& one : properties)
      if (const raw_json value{make(one.name, one)}; one.is_required || value.text != "null")
        write_json_member(out, one.name, value);
    return out + "}";
  }
};

}  // namespace

example_values read_example_values(std::string_view written) {
  return written.empty() ? example_values{} : from_json<example_values>(written).value();
}

std::string example_for(const json_schema& schema, const schema_registry& schemas,
                        const std::vector<example_values>& values) {
  return example_maker{schemas, values}.make({}, schema);
}

}  // namespace resalehub
