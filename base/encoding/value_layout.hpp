#pragma once
/// Describes a type as constant data: its kind, its members with their offsets, and how to reach
/// the elements of a container. MessagePack, JSON and the API schema are each one ordinary function
/// that walks such a layout, so they are compiled once, and a source file emits only tables for the
/// types that it encodes. Constants, any thread.

#include <algorithm>
#include <limits>
#include <span>
#include <string_view>

#include "base/check.hpp"
#include "base/time.hpp"
#include "base/type_traits.hpp"

namespace resalehub {

/// The largest integer that every JSON parser reads exactly (RFC 7493, section 2.2).
inline constexpr std::int64_t safe_integer_max = (std::int64_t{1} << 53) - 1;

enum class value_kind : std::uint8_t {
  boolean,
  signed_integer,
  unsigned_integer,
  bounded_integer,
  enumeration,
  problem_code,
  text,
  bounded_text,
  instant,
  currency,
  typed_id,
  entity_id,
  meta_value,
  optional,
  sequence,
  map,
  record,
  partial,
  // Records that have a form of their own in JSON.
  money,
  price,
  hundredths,
  raw_json,
  // These have no JSON form. Encoding a value in a form that it lacks aborts the program.
  bytes,
  pair,
  variant,
  // These can only be written as JSON.
  text_view,
  text_pointer,
  own_writer,
};

struct value_layout;

struct member_layout {
  member_place place;
  const value_layout* type;
};

struct alternative_layout {
  std::string_view name;
  const value_layout* type;
  void (*emplace)(void* variant);
};

/// Refers to a function that takes the key, or null, and the value of a container's element.
template <class Pointer>
class element_callback {
 public:
  template <class F>
  explicit element_callback(const F& f)
      : closure_(&f), call_([](const void* closure, Pointer key, Pointer element) {
          return (*static_cast<const F*>(closure))(key, element);
        }) {}
  bool operator()(Pointer key, Pointer element) const { return call_(closure_, key, element); }

 private:
  const void* closure_;
  bool (*call_)(const void* closure, Pointer key, Pointer element);
};
using element_reader = element_callback<const void*>;
using element_filler = element_callback<void*>;

struct container_layout {
  const value_layout* key = nullptr;  ///< of a map
  const value_layout* element = nullptr;
  /// Returns the number of elements, and passes each to `read` unless that is null.
  std::size_t (*visit)(const void* container, const element_reader* read) = nullptr;
  /// Adds an element that `fill` has completed, and returns its result. Null removes all elements.
  bool (*add)(void* container, const element_filler* fill) = nullptr;
};

struct optional_layout {
  const value_layout* element = nullptr;
  const void* (*get)(const void* optional) = nullptr;  ///< returns null if it is empty
  /// Empties it, or gives it a default value and returns that.
  void* (*reset)(void* optional, bool has_value) = nullptr;
};

struct record_layout {
  std::span<const member_layout> members = {};
  const char* signature = nullptr;  ///< of a function whose template argument is the type
  /// Bit n is set if `members[n]` is one of the struct's `packed_only_if_set`.
  std::uint64_t packed_only_if_set = 0;
  bool has_defaults = false;
  std::uint32_t present_offset = 0;  ///< of `partial::present`

  std::uint64_t& present_in(void* partial) const {
    return *static_cast<std::uint64_t*>(member_place{{}, present_offset}.in(partial));
  }
  std::uint64_t present_in(const void* partial) const {
    return *static_cast<const std::uint64_t*>(member_place{{}, present_offset}.in(partial));
  }
};

struct variant_layout {
  std::span<const alternative_layout> alternatives = {};
  /// The alternative with this number lies at the address of the variant.
  std::size_t (*index)(const void* variant) = nullptr;
};

struct enum_layout {
  std::span<const std::string_view> names = {};
  const void* values = nullptr;     ///< an array of the enum, in the order of `names`
  const char* signature = nullptr;  ///< of a function whose template argument is the enum
};

/// The range of an integer in JSON, or the number of code points of a text.
struct bounds_layout {
  std::int64_t low = 0;
  std::int64_t high = 0;
  text_form form = text_form::line;
};

struct value_layout {
  value_kind kind;
  std::uint8_t since_format = 0;  ///< see data_format.hpp
  std::uint16_t size = 0;         ///< of an integer, an enum or bytes
  /// The member that `kind` selects.
  union details {
    bounds_layout bounds = {};
    enum_layout enumeration;
    std::uint32_t id_prefix;
    optional_layout optional;
    container_layout container;
    record_layout record;
    variant_layout variant;
    void (*write_json)(std::string& out, const void* value);
  } of = {};
};

template <class T>
const T& value_as(const void* value) {
  return *static_cast<const T*>(value);
}
template <class T>
T& value_as(void* value) {
  return *static_cast<T*>(value);
}
std::int64_t load_signed(const void* value, std::size_t size);
std::uint64_t load_unsigned(const void* value, std::size_t size);
void store_integer(void* value, std::size_t size, std::uint64_t number);
/// Returns an empty name for a value that is no enumerator.
std::string_view load_enum_name(const void* value, const value_layout& type);
void store_enumerator(void* value, const value_layout& type, std::size_t position);
entity_id load_typed_id(const void* value, const value_layout& type);
void store_typed_id(void* value, const entity_id& any);

struct raw_json;

namespace layout_detail {

template <class T>
constexpr value_layout make_layout();

template <class T>
inline constinit const value_layout stored = make_layout<T>();

/// The type whose layout a T has.
template <class T>
struct bare_type : std::remove_const<T> {};
template <class T, class Whose>
struct bare_type<personal<T, Whose>> : std::type_identity<T> {};
template <class T>
using bare = typename bare_type<T>::type;

// -- single values --------------------------------------------------------------------------------

#define RESALEHUB_LAYOUT(type, ...) \
  template <>                       \
  inline constinit const value_layout stored<type>{.kind = value_kind::__VA_ARGS__};
RESALEHUB_LAYOUT(bool, boolean, .size = 1)
RESALEHUB_LAYOUT(code, problem_code)
RESALEHUB_LAYOUT(std::string, text)
RESALEHUB_LAYOUT(std::string_view, text_view)
RESALEHUB_LAYOUT(const char*, text_pointer)
RESALEHUB_LAYOUT(instant, instant)
RESALEHUB_LAYOUT(milliseconds, signed_integer, .size = 8, .of = {.bounds = {0, safe_integer_max}})
RESALEHUB_LAYOUT(currency, currency)
RESALEHUB_LAYOUT(entity_id, entity_id)
RESALEHUB_LAYOUT(request_id, bytes, .size = sizeof(request_id))
RESALEHUB_LAYOUT(meta_value, meta_value)
#undef RESALEHUB_LAYOUT

template <std::uint32_t Prefix>
inline constinit const value_layout stored<id<Prefix>>{.kind = value_kind::typed_id,
                                                       .of = {.id_prefix = Prefix}};
template <std::size_t Size>
inline constinit const value_layout stored<std::array<std::uint8_t, Size>>{
    .kind = value_kind::bytes, .size = Size};
template <std::size_t Min, std::size_t Max, text_form Form>
inline constinit const value_layout stored<text<Min, Max, Form>>{
    .kind = value_kind::bounded_text, .of = {.bounds = {Min, Max, Form}}};
template <std::int64_t Low, std::int64_t High>
inline constinit const value_layout stored<bounded_integer<Low, High>>{
    .kind = value_kind::bounded_integer, .size = 8, .of = {.bounds = {Low, High}}};

inline constexpr member_layout price_members[] = {
    {{"amount", offsetof(money, amount)}, &stored<bounded_integer<0, money_amount_max>>},
    {{"currency", offsetof(money, currency)}, &stored<currency>}};
template <>
inline constinit const value_layout stored<price>{.kind = value_kind::price,
                                                  .of = {.record = {.members = price_members}}};

// -- containers -----------------------------------------------------------------------------------

template <class Optional>
const void* get_optional(const void* optional) {
  const auto& held = *static_cast<const Optional*>(optional);
  return held ? &*held : nullptr;
}
template <class Optional>
void* reset_optional(void* optional, bool has_value) {
  // Constructs in place, because optional::emplace is slower to compile.
  static_cast<Optional*>(optional)->~Optional();
  if (has_value) return &**new (optional) Optional(std::in_place);
  new (optional) Optional();
  return nullptr;
}
template <class T>
inline constinit const value_layout stored<std::optional<T>>{
    .kind = value_kind::optional,
    .of = {.optional = {&stored<bare<T>>, get_optional<std::optional<T>>,
                        reset_optional<std::optional<T>>}}};
template <std::uint32_t Format, class T>
inline constinit const value_layout stored<since_format<Format, T>>{
    .kind = value_kind::optional,
    .since_format = Format,
    .of = {.optional = {&stored<bare<T>>, get_optional<since_format<Format, T>>,
                        reset_optional<since_format<Format, T>>}}};

template <class Container>
std::size_t visit_elements(const void* container, const element_reader* read) {
  const auto& all = *static_cast<const Container*>(container);
  if (read == nullptr) return all.size();
  for (const auto& one : all) {
    if constexpr (is_map<Container>) (*read)(&one.first, &one.second);
    else (*read)(nullptr, &one);
  }
  return all.size();
}
template <class Container>
bool add_element(void* container, const element_filler* fill) {
  auto& all = *static_cast<Container*>(container);
  if (fill == nullptr) return all.clear(), true;
  if constexpr (is_map<Container>) {
    typename Container::key_type key{};
    typename Container::mapped_type one{};
    if (!(*fill)(&key, &one)) return false;
    all.insert_or_assign(all.end(), std::move(key), std::move(one));
    return true;
  } else if constexpr (is_filled_in_place<Container>) {
    return (*fill)(nullptr, &all.emplace_back());
  } else {
    typename Container::value_type one{};
    if (!(*fill)(nullptr, &one)) return false;
    all.insert(all.end(), std::move(one));
    return true;
  }
}
template <class Container>
constexpr value_layout make_container(const value_layout* key, const value_layout* element) {
  return {.kind = is_map<Container> ? value_kind::map : value_kind::sequence,
          .of = {.container = {key, element, visit_elements<Container>, add_element<Container>}}};
}
template <class T>
inline constinit const value_layout stored<std::vector<T>> =
    make_container<std::vector<T>>(nullptr, &stored<bare<T>>);
template <class T>
inline constinit const value_layout stored<std::set<T>> =
    make_container<std::set<T>>(nullptr, &stored<bare<T>>);
template <class K, class V>
inline constinit const value_layout stored<std::map<K, V>> =
    make_container<std::map<K, V>>(&stored<bare<K>>, &stored<bare<V>>);

template <class Pair>
inline constexpr member_layout pair_members[] = {
    {{{}, offsetof(Pair, first)}, &stored<bare<typename Pair::first_type>>},
    {{{}, offsetof(Pair, second)}, &stored<bare<typename Pair::second_type>>}};
template <class A, class B>
inline constinit const value_layout stored<std::pair<A, B>>{
    .kind = value_kind::pair, .of = {.record = {.members = pair_members<std::pair<A, B>>}}};

// -- variants -------------------------------------------------------------------------------------

template <class T>
inline constexpr std::string_view alternative_name = type_name<T>();

template <class Variant, std::size_t Index>
void emplace_alternative(void* variant) {
  // Constructs in place, because variant::emplace is slower to compile.
  static_cast<Variant*>(variant)->~Variant();
  new (variant) Variant(std::in_place_index<Index>);
}
template <class Variant>
std::size_t index_of_alternative(const void* variant) {
  return static_cast<const Variant*>(variant)->index();
}

constexpr bool have_different_names(std::span<const alternative_layout> all) {
  for (std::size_t i = 0; i < all.size(); ++i)
    for (std::size_t k = 0; k < i; ++k)
      if (all[i].name == all[k].name) return false;
  return true;
}

template <class Indexes, class... Ts>
struct alternatives;
template <std::size_t... Index, class... Ts>
struct alternatives<std::index_sequence<Index...>, Ts...> {
  static constexpr alternative_layout all[] = {
      {alternative_name<Ts>, &stored<bare<Ts>>,
       emplace_alternative<std::variant<Ts...>, Index>}...};
  static_assert((encodable_struct<Ts> && ...), "the alternatives are described structs");
  static_assert(have_different_names(all),
                "the last part of its type's name identifies an alternative");
};
template <class... Ts>
inline constinit const value_layout stored<std::variant<Ts...>>{
    .kind = value_kind::variant,
    .of = {.variant = {alternatives<std::index_sequence_for<Ts...>, Ts...>::all,
                       index_of_alternative<std::variant<Ts...>>}}};

// -- structs, enums and integers ------------------------------------------------------------------

template <class T, class... Types, std::size_t... Index>
constexpr std::array<member_layout, sizeof...(Types)> make_members(const member_list<Types...>&,
                                                                   std::index_sequence<Index...>) {
  static_assert(sizeof...(Types) <= 64, "the encoders keep one bit for each member");
  return {member_layout{members_of<T>.places[Index], &stored<bare<Types>>}...};
}
template <class T>
inline constexpr auto member_layouts =
    make_members<T>(members_of<T>, std::make_index_sequence<members_of<T>.places.size()>{});

template <class... Types>
constexpr std::uint64_t find_members(const member_list<Types...>& members,
                                     std::span<const std::string_view> names) {
  constexpr bool can_be_unset[] = {is_optional<Types> || std::is_integral_v<Types> ||
                                   is_sequence<Types> || is_map<Types> ||
                                   std::is_same_v<Types, std::string>...};
  std::uint64_t found = 0;
  for (std::size_t n = 0; n < sizeof...(Types); ++n)
    for (const auto name : names)
      if (can_be_unset[n] && name == members.places[n].name) found |= std::uint64_t{1} << n;
  return found;
}

template <class T>
constexpr const char* signature_of() {
  return __PRETTY_FUNCTION__;
}

template <class T>
inline constexpr value_kind record_kind = value_kind::record;
template <>
inline constexpr value_kind record_kind<money> = value_kind::money;
template <>
inline constexpr value_kind record_kind<hundredths> = value_kind::hundredths;
template <>
inline constexpr value_kind record_kind<raw_json> = value_kind::raw_json;

template <class T>
void write_own_json(std::string& out, const void* value) {
  write(out, *static_cast<const T*>(value));
}

template <class T>
constexpr value_layout make_layout() {
  if constexpr (std::is_integral_v<T>) {
    using limits = std::numeric_limits<T>;
    return {.kind = limits::is_signed ? value_kind::signed_integer : value_kind::unsigned_integer,
            .size = sizeof(T),
            .of = {.bounds = {std::max<std::int64_t>(limits::min(), -safe_integer_max),
                              sizeof(T) < 8 ? static_cast<std::int64_t>(limits::max())
                                            : safe_integer_max}}};
  } else if constexpr (std::is_enum_v<T>) {
    return {.kind = value_kind::enumeration,
            .size = sizeof(T),
            .of = {.enumeration = {enum_names<T>, enum_values<T>.data(), signature_of<T>()}}};
  } else if constexpr (is_partial<T>) {
    using base = partial<typename T::full_struct>;
    return {.kind = value_kind::partial,
            .of = {.record = {.members = member_layouts<typename T::full_struct>,
                              .signature = signature_of<T>(),
                              .present_offset = offsetof(base, present)}}};
  } else if constexpr (encodable_struct<T>) {
    record_layout record{.members = member_layouts<T>,
                         .signature = signature_of<T>(),
                         .has_defaults = struct_with_defaults<T>};
    if constexpr (requires { T::packed_only_if_set; })
      record.packed_only_if_set = find_members(members_of<T>, T::packed_only_if_set);
    return {.kind = record_kind<T>, .since_format = declared_format<T>, .of = {.record = record}};
  } else {
    static_assert(
        requires(std::string & out, const T& value) { write(out, value); },
        "this type cannot be encoded: use RESALEHUB_DESCRIBE");
    return {.kind = value_kind::own_writer, .of = {.write_json = write_own_json<T>}};
  }
}

}  // namespace layout_detail

/// The layouts themselves take the address of `stored` instead, because a struct may contain
/// itself, and a constant cannot be read in its own initialiser.
template <class T>
inline constexpr const value_layout* layout_of = &layout_detail::stored<layout_detail::bare<T>>;

}  // namespace resalehub
