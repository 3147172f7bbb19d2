#include "gateway/routing/openapi_examples.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "base/check.hpp"
#include "base/schema.hpp"

namespace resalehub {
namespace {

using json = nlohmann::ordered_json;

/// The characters that follow the prefix (such as "lst_") in every example id.
constexpr std::string_view id_digits = "VF413HFM8DKN4HV8VW6KXXS31Z5N3";

json parse(std::string_view text) {
  auto out = json::parse(text, nullptr, false);
  check(!out.is_discarded(), "schemas and example values are valid JSON");
  return out;
}

/// Returns an example of an id that matches the pattern: "lst_VF41..." for "^lst_[0-9A-...". If ids
/// of any kind match, returns the id of a listing.
std::string example_id(const std::string& pattern) {
  const auto prefix = pattern.substr(1, pattern.find('_') - 1);
  return (prefix.starts_with('[') ? "lst" : prefix) + "_" + std::string{id_digits};
}

class example_maker {
 public:
  example_maker(const schema_registry& schemas, const std::vector<std::string_view>& values)
      : schemas_(schemas) {
    for (const auto one : values)
      if (!one.empty()) values_.push_back(parse(one));
  }

  json make(const std::string& name, const json& schema) const {
    if (schema.contains("$ref")) return make(name, resolve_schema_reference(schema["$ref"]));
    const auto type = schema.value("type", json{});
    const auto pattern = schema.value("pattern", std::string{});
    if (pattern.ends_with("{25}$")) return example_id(pattern);
    const bool has_choices = schema.contains("anyOf");
    const bool nullable =
        type.is_array() || (has_choices && schema["anyOf"].back().value("type", json{}) == "null");
    if (has_choices && !nullable) return make(name, schema["anyOf"].front());
    for (const auto& values : values_)
      if (values.contains(name) && (nullable || !values[name].is_null())) return values[name];
    if (nullable) return nullptr;
    if (schema.contains("enum")) return schema["enum"].front();
    if (type == "object") return make_object(schema);
    if (type == "array") return json::array({make({}, schema["items"])});
    if (type == "integer")
      return name == "amount" ? 4500 : std::max<std::int64_t>(1, schema.value("minimum", 1));
    if (type == "number") return 4.5;
    if (type == "boolean") return false;
    return type == "string" ? make_example_string(schema) : json::object();
  }

 private:
  json resolve_schema_reference(const std::string& reference) const {
    const auto found = schemas_.components().find(reference.substr(reference.rfind('/') + 1));
    check(found != schemas_.components().end(), "every referenced schema is a component");
    return parse(found->second);
  }

  json make_object(const json& schema) const {
    json out = json::object();
    const auto required = schema.value("required", json::array());
    const auto properties = schema.value("properties", json::object());
    for (const auto& [name, property] : properties.items()) {
      auto value = make(name, property);
      const bool optional = std::find(required.begin(), required.end(), name) == required.end();
      if (!optional || !value.is_null()) out[name] = std::move(value);
    }
    return out;
  }

  static json make_example_string(const json& schema) {
    if (schema.value("pattern", std::string{}) == "^[A-Z]{3}$") return "EUR";
    if (schema.value("format", std::string{}) == "date-time") return "2027-03-01T12:00:00.000Z";
    return "string";
  }

  const schema_registry& schemas_;
  std::vector<json> values_;
};

}  // namespace

std::string example_for(const std::string& schema, const schema_registry& schemas,
                        const std::vector<std::string_view>& values) {
  return example_maker{schemas, values}.make({}, parse(schema)).dump();
}

}  // namespace resalehub
