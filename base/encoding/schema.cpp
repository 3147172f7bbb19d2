#include "base/encoding/schema.hpp"

#include <algorithm>
#include <utility>

#include "base/check.hpp"
#include "base/encoding/schema_names.hpp"

namespace resalehub {
namespace {

std::string component_name(std::string_view qualified_name, schema_use use) {
  return published_schema_name(qualified_name) + (use == schema_use::request ? "_request" : "");
}

}  // namespace

json_schema& json_schema::property(std::string_view wanted) {
  const auto found = std::ranges::find(properties.value(), wanted, &json_schema::name);
  check(found != properties->end(), "the schema has this property");
  return *found;
}

void write(std::string& out, const json_schema& schema) {
  const auto add = [&](std::string_view key, const auto& value) {
    write_json_member(out, key, value);
  };
  out += '{';
  if (!schema.component.empty()) add("$ref", "#/components/schemas/" + schema.component);
  if (!schema.description.empty()) add("description", schema.description);
  if (!schema.type.empty()) add("type", schema.type);
  if (!schema.any_of.empty()) add("anyOf", schema.any_of);
  if (!schema.choices.empty())
    add(schema.has_open_choices ? "x-extensible-enum" : "enum", schema.choices);
  if (schema.bounds) {
    add(schema.type == "string" ? "minLength" : "minimum", schema.bounds->first);
    add(schema.type == "string" ? "maxLength" : "maximum", schema.bounds->second);
  }
  if (!schema.pattern.empty()) add("pattern", schema.pattern);
  if (!schema.format.empty()) add("format", schema.format);
  for (const auto& one : schema.elements)
    add(schema.type == "array" ? "items" : "additionalProperties", one);
  if (schema.properties) {
    std::vector<std::string_view> required;
    add("properties", raw_json{"{"});
    for (const auto& one : *schema.properties) {
      add(one.name, one);
      if (one.is_required) required.push_back(one.name);
    }
    out += '}';
    if (!required.empty()) add("required", required);
    // Some generators make closed classes unless the schema says otherwise.
    add("additionalProperties", !schema.forbids_other_properties);
  }
  out += '}';
}

namespace schema_parts {

json_schema typed(std::string_view type, std::string_view format) {
  return {.type = type, .format = format};
}

json_schema text_schema(std::size_t min, std::size_t max, text_form form) {
  return {.type = "string",
          .bounds = std::pair{min, max},
          .pattern = form == text_form::printable_ascii ? "^[!-~]*$" : "",
          .format = form == text_form::secret ? "password" : ""};
}

json_schema integer_schema(std::int64_t low, std::int64_t high) {
  const bool is_narrow = std::in_range<std::int32_t>(low) && std::in_range<std::int32_t>(high);
  return {.type = "integer",
          .bounds = std::pair{low, high},
          .format = is_narrow ? "int32" : "int64"};
}

json_schema currency_schema() { return {.type = "string", .pattern = "^[A-Z]{3}$"}; }

json_schema id_schema(kind_prefix kind) {
  const std::string letters = kind.packed == 0 ? "[a-z]{1,4}" : kind.text();
  return {.type = "string",
          .pattern = "^" + letters + "_[0-9A-HJKMNP-TV-Z]{3}[0-7][0-9A-HJKMNP-TV-Z]{25}$"};
}

json_schema enum_schema(std::span<const std::string_view> names, schema_use use) {
  return {.type = "string",
          .choices = {names.begin(), names.end()},
          .has_open_choices = use == schema_use::response};
}

json_schema optional_schema(json_schema schema) {
  return {.any_of = {std::move(schema), typed("null")}};
}

json_schema container_schema(std::string_view type, json_schema element) {
  return {.type = type, .elements = {std::move(element)}};
}

json_schema object_schema(std::vector<json_schema> properties, schema_use use) {
  return {.type = "object",
          .properties = std::move(properties),
          .forbids_other_properties = use == schema_use::request};
}

json_schema named(std::string_view name, json_schema property) {
  property.name = name;
  return property;
}

}  // namespace schema_parts

json_schema schema_registry::add_component(const record_layout& type, bool is_partial,
                                           schema_use use) {
  using namespace schema_parts;
  const auto qualified_name = qualified_type_name(type.signature);
  const auto name = component_name(qualified_name, use);
  // The empty schema ends the recursion of a struct that contains itself.
  if (components_.try_emplace(name).second) {
    std::vector<json_schema> properties;
    for (const auto& one : type.members) {
      const auto schema = of(*one.type, use);
      const bool is_optional = type.has_defaults || one.type->kind == value_kind::optional;
      properties.push_back(named(one.place.name, is_partial ? optional_schema(schema) : schema));
      properties.back().is_required = !is_partial && (use == schema_use::response || !is_optional);
      properties.back().description = find_meaning_(qualified_name, one.place.name);
    }
    components_[name] = object_schema(std::move(properties), use);
    components_[name].description = find_meaning_(qualified_name, {});
  }
  return {.component = name};
}

json_schema schema_registry::add_enum(const enum_layout& type, schema_use use) {
  auto schema = schema_parts::enum_schema(type.names, use);
  if (enums_ == enum_placement::in_place) return schema;
  const auto name = component_name(qualified_type_name(type.signature), use);
  components_.try_emplace(name, std::move(schema));
  return {.component = name};
}

json_schema schema_registry::of(const value_layout& type, schema_use use) {
  using namespace schema_parts;
  const auto& is = type.of;
  switch (type.kind) {
    case value_kind::boolean: return typed("boolean");
    case value_kind::bounded_integer:
      if (use == schema_use::response) return of<std::int64_t>(use);
      [[fallthrough]];
    case value_kind::signed_integer:
    case value_kind::unsigned_integer: return integer_schema(is.bounds.low, is.bounds.high);
    case value_kind::hundredths: return typed("number", "double");
    case value_kind::enumeration: return add_enum(is.enumeration, use);
    case value_kind::bounded_text:
      if (use == schema_use::request)
        return text_schema(static_cast<std::size_t>(is.bounds.low),
                           static_cast<std::size_t>(is.bounds.high), is.bounds.form);
      [[fallthrough]];
    case value_kind::text:
    case value_kind::text_view:
    case value_kind::text_pointer:
    case value_kind::problem_code: return typed("string");
    case value_kind::raw_json:
    case value_kind::meta_value: return {};
    case value_kind::instant: return typed("string", "date-time");
    case value_kind::currency: return currency_schema();
    case value_kind::money: return amount_schema(schema_use::response);
    case value_kind::price: return amount_schema(use);
    case value_kind::entity_id: return id_schema({});
    case value_kind::typed_id: return id_schema(kind_prefix{is.id_prefix});
    case value_kind::optional: return optional_schema(of(*is.optional.element, use));
    case value_kind::sequence: return container_schema("array", of(*is.container.element, use));
    case value_kind::map: return container_schema("object", of(*is.container.element, use));
    case value_kind::record:
    case value_kind::partial:
      return add_component(is.record, type.kind == value_kind::partial, use);
    case value_kind::bytes:
    case value_kind::pair:
    case value_kind::variant:
    case value_kind::own_writer: break;
  }
  fail("a type in the API has a schema");
}

json_schema schema_registry::amount_schema(schema_use use) {
  using namespace schema_parts;
  const bool is_price = use == schema_use::request;
  const auto amount = is_price ? integer_schema(0, money_amount_max) : of<std::int64_t>(use);
  const auto* name = is_price ? "price" : "money";
  auto& schema = components_[name] =
      object_schema({named("amount", amount), named("currency", currency_schema())}, use);
  schema.property("amount").description = "In minor units: 4500 in EUR is 45.00 euros.";
  schema.property("currency").description = "A code of ISO 4217, such as `EUR`.";
  return {.component = name};
}

}  // namespace resalehub
