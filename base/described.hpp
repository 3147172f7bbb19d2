#pragma once
/// Compile-time reflection on top of Boost.Describe: the members of a struct, the names of an enum.
/// The JSON and MessagePack encoders and the API schema are generated from it. A struct becomes
/// encodable by one line after its definition, `RESALEHUB_DESCRIBE(type, member, ...)`.

#include <array>
#include <boost/describe.hpp>
#include <boost/mp11.hpp>
#include <optional>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>

namespace resalehub {

// clang-format off: version 14 breaks concepts
// -- structs --------------------------------------------------------------------------------------

template <class T>
concept described_struct =
    std::is_class_v<T> && boost::describe::has_describe_members<T>::value && !std::is_union_v<T>;

/// Structs that can be encoded: described ones, and empty ones, which need no description.
template <class T>
concept encodable_struct = described_struct<T> ||(std::is_class_v<T>&& std::is_empty_v<T>);

/// A struct that was described with RESALEHUB_DESCRIBE_GROUP.
template <class T>
concept field_group = described_struct<T> && requires {
  is_field_group(std::type_identity<T>{});
};

/// Returns the name under which a member, enumerator or type is encoded. A trailing underscore is
/// removed, because it only avoids a C++ keyword (`new_`).
constexpr std::string_view external_name(std::string_view name) {
  if (!name.empty() && name.back() == '_') name.remove_suffix(1);
  return name;
}

/// One encoded member of a struct. `Path` has several descriptors when the member belongs to a
/// field group: the group's, then the member's.
template <class... Path>
struct described_member {
  static constexpr std::string_view name =
      external_name(boost::mp11::mp_back<boost::mp11::mp_list<Path...>>::name);

  template <class T>
  static constexpr auto& of(T& object) {
    return (object.*....*Path::pointer);
  }
  /// Like `of`, for tables of members whose readers do not know the types.
  template <class T>
  static void* address(const void* object) {
    return &((*static_cast<T*>(const_cast<void*>(object))).*....*Path::pointer);
  }
  template <class T>
  using type = std::remove_cvref_t<decltype(of(std::declval<T&>()))>;
};

namespace described_detail {

template <class T>
using descriptors_of =
    boost::mp11::mp_rename<boost::describe::describe_members<T, boost::describe::mod_public>,
                           boost::mp11::mp_list>;

template <class Member, class T>
Member pointee_type_of(Member T::*);
template <class Descriptor>
using member_type = decltype(pointee_type_of(Descriptor::pointer));

template <class Descriptors, class... Path>
struct flat_member_list;
template <class Descriptor, class... Path>
struct expanded_member {
  using type = boost::mp11::mp_list<described_member<Path..., Descriptor>>;
};
template <class Descriptor, class... Path>
requires field_group<member_type<Descriptor>>
struct expanded_member<Descriptor, Path...>
    : flat_member_list<descriptors_of<member_type<Descriptor>>, Path..., Descriptor> {
};
template <class... Descriptors, class... Path>
struct flat_member_list<boost::mp11::mp_list<Descriptors...>, Path...> {
  using type = boost::mp11::mp_append<boost::mp11::mp_list<>,
                                      typename expanded_member<Descriptors, Path...>::type...>;
};

template <class T>
struct members {
  using type = boost::mp11::mp_list<>;
};
template <described_struct T>
struct members<T> : flat_member_list<descriptors_of<T>> {};

}  // namespace described_detail

/// An mp_list of `described_member`, in the order of the description; the members of a field group
/// take the group's place.
template <encodable_struct T>
using members_of = typename described_detail::members<T>::type;

/// Calls `f(described_member)` for each member of T, in order.
template <encodable_struct T, class F>
constexpr void for_each_member(F&& f) {
  [&]<class... Member>(boost::mp11::mp_list<Member...>) { (f(Member{}), ...); }(members_of<T>{});
}

template <described_struct T>
bool equal_members(const T& a, const T& b) {
  return [&]<class... Member>(boost::mp11::mp_list<Member...>) {
    return ((Member::of(a) == Member::of(b)) && ...);
  }(members_of<T>{});
}

// -- types and enums ------------------------------------------------------------------------------

// clang-format on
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

/// Makes a struct encodable and comparable. Write it after the struct, in the same namespace. The
/// comparison is a template, so that it is compiled only where it is used.
#define RESALEHUB_DESCRIBE(type, ...)             \
  BOOST_DESCRIBE_STRUCT(type, (), (__VA_ARGS__))  \
  template <class T = type>                       \
  bool operator==(const type& a, const type& b) { \
    return ::resalehub::equal_members<T>(a, b);   \
  }

/// Like RESALEHUB_DESCRIBE, for a group of fields that several structs share. If a described struct
/// has the group as a member, the fields are encoded as if they were its own:
///   struct view { listing_id id; listing::details details; };   {"id":"...","title":"...",...}
/// So moving fields into a group changes neither the JSON nor the stored bytes.
#define RESALEHUB_DESCRIBE_GROUP(type, ...) \
  RESALEHUB_DESCRIBE(type, __VA_ARGS__)     \
  [[maybe_unused]] constexpr void is_field_group(std::type_identity<type>) {}
