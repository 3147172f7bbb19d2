#pragma once
/// Compile-time reflection: the members of a struct, and with Boost.Describe the names of an enum.
/// The JSON and MessagePack encoders and the API schema are generated from it. A struct becomes
/// encodable by one line after its definition, `RESALEHUB_DESCRIBE(type, member, ...)`.
///
/// A description is a template, so a source file pays only for the structs that it encodes.
/// Boost.Describe instantiates a class for each member of every struct that a file includes.

#include <array>
#include <boost/describe/enum.hpp>
#include <boost/describe/enumerators.hpp>
#include <boost/mp11/algorithm.hpp>
#include <cstddef>
#include <optional>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>

namespace resalehub {

// clang-format off: version 14 breaks concepts
// -- structs --------------------------------------------------------------------------------------

template <class T>
concept described_struct = requires(T** tag) {
  is_described(tag);
};

/// Structs that can be encoded: described ones, and empty ones, which need no description.
template <class T>
concept encodable_struct = described_struct<T> ||(std::is_class_v<T>&& std::is_empty_v<T>);

/// A struct of a document that people write by hand. JSON may leave out any of its members.
template <class T>
concept struct_with_defaults = T::has_defaults;

/// A struct that was described with RESALEHUB_DESCRIBE_GROUP.
template <class T>
concept field_group = requires(T** tag) {
  is_field_group(tag);
};
// clang-format on

/// Returns the name under which a member, enumerator or type is encoded. A trailing underscore is
/// removed, because it only avoids a C++ keyword (`new_`).
constexpr std::string_view external_name(std::string_view name) {
  if (!name.empty() && name.back() == '_') name.remove_suffix(1);
  return name;
}

struct member_place {
  std::string_view name;
  std::size_t offset = 0;  ///< in bytes from the start of the struct

  void* in(void* object) const { return static_cast<char*>(object) + offset; }
  const void* in(const void* object) const { return static_cast<const char*>(object) + offset; }
};

template <class Type>
struct described_member : member_place {
  using type = Type;

  Type& of(void* object) const { return *static_cast<Type*>(in(object)); }
  const Type& of(const void* object) const { return *static_cast<const Type*>(in(object)); }
};

/// The members of a struct: their types, and their places in the same order.
template <class... Types>
struct member_list {
  std::array<member_place, sizeof...(Types)> places;

  /// Calls `f(described_member)` for each member, in order.
  template <class F>
  constexpr void for_each([[maybe_unused]] F&& f) const {
    [[maybe_unused]] std::size_t n = 0;
    (f(described_member<Types>{places[n++]}), ...);
  }
};

namespace described_detail {

template <class... Types>
constexpr member_list<Types...> make_list(described_member<Types>... members) {
  return {{member_place{external_name(members.name), members.offset}...}};
}

template <class... Left, class... Right>
constexpr member_list<Left..., Right...> operator+(member_list<Left...> left,
                                                   member_list<Right...> right) {
  member_list<Left..., Right...> both{};
  std::size_t n = 0;
  for (const auto& place : left.places) both.places[n++] = place;
  for (const auto& place : right.places) both.places[n++] = place;
  return both;
}

template <class T>
constexpr auto declared_members() {
  if constexpr (described_struct<T>) return describe_members(static_cast<T**>(nullptr));
  else return member_list<>{};
}

template <class... Types>
constexpr auto expand_groups(member_list<Types...> members);

template <class Type>
constexpr auto expand_group(member_place place) {
  if constexpr (field_group<Type>) {
    auto fields = expand_groups(declared_members<Type>());
    for (auto& field : fields.places) field.offset += place.offset;
    return fields;
  } else {
    return member_list<Type>{{place}};
  }
}

template <class... Types>
constexpr auto expand_groups(member_list<Types...> members) {
  if constexpr ((field_group<Types> || ...)) {
    return [&]<std::size_t... N>(std::index_sequence<N...>) {
      return (... + expand_group<Types>(members.places[N]));
    }
    (std::index_sequence_for<Types...>{});
  } else {
    return members;
  }
}

/// Returns false for the empty types of the standard library, which have their own comparisons.
template <class T>
constexpr bool is_own_empty_struct() {
  if constexpr (std::is_class_v<T> && std::is_empty_v<T>)
    return std::string_view{__PRETTY_FUNCTION__}.find("T = std::") == std::string_view::npos;
  else return false;
}

// clang-format off
/// Compares structs by their members. RESALEHUB_DESCRIBE declares it in the struct's namespace, so
/// it also serves the empty structs there. It does not use `described_struct`, whose answer clang
/// would keep for a struct that has its own comparison and is compared before its description.
template <class T> requires(requires(T** tag) { is_described(tag); } || is_own_empty_struct<T>())
bool operator==(const T& a, const T& b) {
  bool is_equal = true;
  declared_members<T>().for_each(
      [&](auto member) { is_equal = is_equal && member.of(&a) == member.of(&b); });
  return is_equal;
}
// clang-format on

}  // namespace described_detail

/// The members as the description names them.
template <class T>
inline constexpr auto declared_members_of = described_detail::declared_members<T>();
/// The members as they are encoded: those of a field group take the group's place.
template <class T>
inline constexpr auto members_of = described_detail::expand_groups(declared_members_of<T>);

// -- types and enums ------------------------------------------------------------------------------

/// Returns the last part of a type's qualified name: `published` for resalehub::listing::published.
/// Events and commands are stored and sent under this name, so renaming such a struct makes old
/// data unreadable.
template <class T>
constexpr std::string_view type_name() {
  std::string_view whole = __PRETTY_FUNCTION__;
  // g++: "... [with T = a::b::c; std::string_view = ...]"; clang: "... [T = a::b::c]"
  const auto begin = whole.find("T = ") + 4;
  const auto end = whole.find_first_of(";]", begin);
  whole = whole.substr(begin, end - begin);
  const auto colon = whole.rfind(':');
  return external_name(colon == std::string_view::npos ? whole : whole.substr(colon + 1));
}

template <class T>
concept described_enum = std::is_enum_v<T> && boost::describe::has_describe_enumerators<T>::value;

template <class E>
inline constexpr auto enum_names = []<class... D>(boost::mp11::mp_list<D...>) {
  return std::array<std::string_view, sizeof...(D)>{external_name(D::name)...};
}(boost::mp11::mp_rename<boost::describe::describe_enumerators<E>, boost::mp11::mp_list>{});

template <class E>
inline constexpr auto enum_values = []<class... D>(boost::mp11::mp_list<D...>) {
  return std::array<E, sizeof...(D)>{D::value...};
}(boost::mp11::mp_rename<boost::describe::describe_enumerators<E>, boost::mp11::mp_list>{});

template <described_enum E>
constexpr std::string_view name_of(E value) {
  for (std::size_t i = 0; i < enum_values<E>.size(); ++i)
    if (enum_values<E>[i] == value) return enum_names<E>[i];
  return {};
}

/// Returns nothing when E has no enumerator of this name.
template <described_enum E>
constexpr std::optional<E> enum_from_name(std::string_view name) {
  for (std::size_t i = 0; i < enum_names<E>.size(); ++i)
    if (enum_names<E>[i] == name) return enum_values<E>[i];
  return std::nullopt;
}

template <class T>
struct is_variant : std::false_type {};
template <class... Ts>
struct is_variant<std::variant<Ts...>> : std::true_type {};

}  // namespace resalehub

#define RESALEHUB_DESCRIBED_MEMBER(T, name)            \
  , ::resalehub::described_member<decltype(T::name)> { \
    { #name, offsetof(T, name) }                       \
  }
#define RESALEHUB_AFTER_FIRST_COMMA(...) RESALEHUB_WITHOUT_FIRST(__VA_ARGS__)
#define RESALEHUB_WITHOUT_FIRST(first, ...) __VA_ARGS__

/// Makes a struct encodable and comparable. Write it after the struct, in the same namespace.
#define RESALEHUB_DESCRIBE(type, ...)                                                     \
  using ::resalehub::described_detail::operator==;                                        \
  [[maybe_unused]] constexpr void is_described(type**) {}                                 \
  template <class Described = type>                                                       \
  constexpr auto describe_members(type**) {                                               \
    return ::resalehub::described_detail::make_list(RESALEHUB_AFTER_FIRST_COMMA(          \
        BOOST_DESCRIBE_PP_FOR_EACH(RESALEHUB_DESCRIBED_MEMBER, Described, __VA_ARGS__))); \
  }

/// Like RESALEHUB_DESCRIBE, for a group of fields that several structs share. If a described struct
/// has the group as a member, the fields are encoded as if they were its own:
///   struct view { listing_id id; listing::details details; };   {"id":"...","title":"...",...}
/// So moving fields into a group changes neither the JSON nor the stored bytes.
#define RESALEHUB_DESCRIBE_GROUP(type, ...) \
  RESALEHUB_DESCRIBE(type, __VA_ARGS__)     \
  [[maybe_unused]] constexpr void is_field_group(type**) {}
