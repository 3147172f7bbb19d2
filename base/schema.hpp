#pragma once
/// Generates JSON Schema 2020-12 for the OpenAPI 3.1 document from the types' descriptions. A
/// struct becomes a named component. The gateway uses it once, when it starts.

#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/json.hpp"
#include "base/type_traits.hpp"

namespace resalehub {

enum class schema_use {
  /// A request's schema has bounds, forbids unknown fields, and lets optional fields be missing.
  request,
  /// A response's schema requires every field and states no bounds, so that the bounds can change
  /// later.
  response,
};

/// The part of JSON Schema that the API documents use. An empty schema accepts any value.
struct json_schema {
  std::string_view type = {};
  std::string component = {};  ///< refers to a component of the registry
  std::vector<json_schema> any_of = {};
  std::vector<std::string_view> choices = {};
  /// The lowest and highest value of an integer, or length of a string.
  std::optional<std::pair<std::int64_t, std::int64_t>> bounds = {};
  std::string pattern = {};
  std::string_view format = {};
  std::vector<json_schema> elements = {};  ///< holds the one schema of an array's or map's values
  std::optional<std::vector<json_schema>> properties = {};
  bool forbids_other_properties = false;
  std::string_view name = {};  ///< set if this schema is one of an object's `properties`
  bool is_required = true;     ///< the object must have this property

  /// Returns the property with this name, which must exist.
  json_schema& property(std::string_view wanted);
  friend void write(std::string& out, const json_schema& schema);
};

namespace schema_parts {

json_schema typed(std::string_view type, std::string_view format = {});
json_schema text_schema(std::size_t min, std::size_t max, text_form form);
json_schema integer_schema(std::int64_t low, std::int64_t high);
json_schema currency_schema();
/// Returns the schema of an id. If `kind` is empty, the schema accepts ids of all entity kinds.
json_schema id_schema(kind_prefix kind);
json_schema enum_schema(std::span<const std::string_view> names);
json_schema optional_schema(json_schema schema);
/// `type` is "array", or "object" for a map.
json_schema container_schema(std::string_view type, json_schema element);
json_schema object_schema(std::vector<json_schema> properties, schema_use use);
json_schema named(std::string_view name, json_schema property);

template <class T>
constexpr std::string_view qualified_name() {
  std::string_view whole = __PRETTY_FUNCTION__;
  const auto begin = whole.find("T = ") + 4;
  return whole.substr(begin, whole.find_first_of(";]", begin) - begin);
}

}  // namespace schema_parts

/// Collects the schemas of one API document. A struct that is used in requests and in responses has
/// two components, `checkout_line_request` and `checkout_line`.
class schema_registry {
 public:
  /// Returns the schema of T. For a struct this is a reference to a component, which this call
  /// adds.
  template <class T>
  json_schema of(schema_use use);

  const std::map<std::string, json_schema>& components() const { return components_; }

 private:
  struct member {
    std::string_view name;
    json_schema (schema_registry::*schema)(schema_use);
    bool is_optional;
  };
  template <class... Types>
  static constexpr std::array<member, sizeof...(Types)> make_members(
      [[maybe_unused]] const member_list<Types...>& members, [[maybe_unused]] bool has_defaults) {
    [[maybe_unused]] std::size_t n = 0;
    return {member{members.places[n++].name, &schema_registry::of<Types>,
                   has_defaults || is_optional<Types>}...};
  }
  template <class T>
  json_schema struct_schema(std::string_view qualified_name, bool is_partial, schema_use use) {
    static constexpr auto members = make_members(members_of<T>, struct_with_defaults<T>);
    return add_component(qualified_name, members, is_partial, use);
  }
  /// Adds the component of a struct if it is missing, and returns a reference to it.
  json_schema add_component(std::string_view qualified_name, std::span<const member> members,
                            bool is_partial, schema_use use);
  /// Returns the component `price` for requests, and `money` for responses.
  json_schema amount_schema(schema_use use);

  std::map<std::string, json_schema> components_;
};

template <class T>
json_schema schema_registry::of(schema_use use) {
  using namespace schema_parts;
  if constexpr (std::is_same_v<T, bool>) {
    return typed("boolean");
  } else if constexpr (is_personal<T>) {
    return of<typename T::unmarked_type>(use);
  } else if constexpr (described_enum<T>) {
    return enum_schema(enum_names<T>);
  } else if constexpr (std::is_integral_v<T>) {
    using limits = std::numeric_limits<T>;
    constexpr bool wide = sizeof(T) > 4;
    return integer_schema(
        std::is_unsigned_v<T> ? 0
        : wide                ? -json_text::safe_integer_max
                              : std::int64_t{limits::min()},
        wide ? json_text::safe_integer_max : static_cast<std::int64_t>(limits::max()));
  } else if constexpr (std::is_same_v<T, hundredths>) {
    return typed("number");
  } else if constexpr (std::is_same_v<T, std::string> || std::is_same_v<T, code>) {
    return typed("string");
  } else if constexpr (std::is_same_v<T, raw_json> || std::is_same_v<T, meta_value>) {
    return {};
  } else if constexpr (std::is_same_v<T, instant>) {
    return typed("string", "date-time");
  } else if constexpr (std::is_same_v<T, milliseconds>) {
    return integer_schema(0, json_text::safe_integer_max);
  } else if constexpr (std::is_same_v<T, currency>) {
    return currency_schema();
  } else if constexpr (std::is_same_v<T, money>) {
    return amount_schema(schema_use::response);
  } else if constexpr (std::is_same_v<T, price>) {
    return amount_schema(use);
  } else if constexpr (std::is_same_v<T, entity_id>) {
    return id_schema({});
  } else if constexpr (is_typed_id<T>) {
    return id_schema(T::kind);
  } else if constexpr (is_text<T>) {
    return use == schema_use::request ? text_schema(T::min, T::max, T::form) : of<std::string>(use);
  } else if constexpr (is_bounded_integer<T>) {
    return use == schema_use::request ? integer_schema(T::low, T::high) : of<std::int64_t>(use);
  } else if constexpr (is_optional<T>) {
    return optional_schema(of<typename T::value_type>(use));
  } else if constexpr (is_sequence<T>) {
    return container_schema("array", of<typename T::value_type>(use));
  } else if constexpr (is_map<T>) {
    return container_schema("object", of<typename T::mapped_type>(use));
  } else if constexpr (is_partial<T>) {
    return struct_schema<typename T::full_struct>(qualified_name<T>(), true, use);
  } else if constexpr (encodable_struct<T>) {
    return struct_schema<T>(qualified_name<T>(), false, use);
  } else {
    static_assert(always_false<T>, "this type has no schema: use RESALEHUB_DESCRIBE");
  }
}

}  // namespace resalehub
