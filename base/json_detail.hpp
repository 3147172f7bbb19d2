#pragma once
/// The templates that implement json.hpp; only json.hpp includes this file. They go through the
/// members of a type and call the functions of json_write.hpp and json_tokens.hpp for single
/// values.

#include <array>
#include <chrono>
#include <cstdint>
#include <limits>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "base/json_tokens.hpp"
#include "base/json_write.hpp"
#include "base/type_traits.hpp"

namespace resalehub::json_text {

// -- writing --------------------------------------------------------------------------------------

template <class T>
void write(std::string& out, const T& value);

template <class T>
void write_at(std::string& out, const void* value) {
  write(out, *static_cast<const T*>(value));
}

struct member_writer {
  member_place place;
  void (*write)(std::string& out, const void* member);
};

template <class... Types>
constexpr std::array<member_writer, sizeof...(Types)> make_member_writers(
    [[maybe_unused]] const member_list<Types...>& members) {
  static_assert(sizeof...(Types) <= 64, "write_members has one bit for each member");
  [[maybe_unused]] std::size_t n = 0;
  return {member_writer{members.places[n++], write_at<Types>}...};
}
template <class T>
inline constexpr auto member_writers = make_member_writers(members_of<T>);

/// Writes an object with the members whose bit is set in `present`: bit n stands for `members[n]`.
void write_members(std::string& out, const void* object, std::span<const member_writer> members,
                   std::uint64_t present = ~std::uint64_t{0});

template <class T>
void write_map(std::string& out, const T& value) {
  char before = '{';
  for (const auto& [key, one] : value) {
    out += std::exchange(before, ',');
    write(out, key);
    out += ':';
    write(out, one);
  }
  if (value.empty()) out += '{';
  out += '}';
}

template <class T>
void write_sequence(std::string& out, const T& value) {
  char before = '[';
  for (const auto& one : value) {
    out += std::exchange(before, ',');
    write(out, one);
  }
  if (value.empty()) out += '[';
  out += ']';
}

template <class T>
void write(std::string& out, const T& value) {
  if constexpr (std::is_same_v<T, bool>) {
    out += value ? std::string_view{"true"} : std::string_view{"false"};  // no strlen
  } else if constexpr (is_personal<T>) {
    write(out, value.unmarked());
  } else if constexpr (std::is_same_v<T, code>) {
    write_text(out, code_row_of(value).name);
  } else if constexpr (described_enum<T>) {
    write_text(out, name_of(value));
  } else if constexpr (std::is_integral_v<T> && std::is_signed_v<T>) {
    write_signed(out, value);
  } else if constexpr (std::is_integral_v<T>) {
    write_unsigned(out, value);
  } else if constexpr (std::is_convertible_v<const T&, std::string_view>) {
    write_text(out, value);
  } else if constexpr (std::is_same_v<T, raw_json>) {
    out += value.text;
  } else if constexpr (std::is_same_v<T, milliseconds>) {
    write_signed(out, value.count());
  } else if constexpr (is_typed_id<T>) {
    write(out, static_cast<entity_id>(value));
  } else if constexpr (is_bounded<T>) {
    write(out, value.value);
  } else if constexpr (is_optional<T>) {
    if (value) write(out, *value);
    else out += std::string_view{"null"};
  } else if constexpr (is_sequence<T>) {
    write_sequence(out, value);
  } else if constexpr (is_map<T>) {
    write_map(out, value);
  } else if constexpr (is_partial<T>) {
    write_members(out, &value.values, member_writers<typename T::full_struct>, value.present);
  } else if constexpr (encodable_struct<T>) {
    write_members(out, &value, member_writers<T>);
  } else {
    static_assert(always_false<T>, "this type has no JSON form: use RESALEHUB_DESCRIBE");
  }
}

// -- reading --------------------------------------------------------------------------------------

template <class T>
void read(json_reader& from, std::uint32_t at, const path& where, T& value);

template <class T>
void read_at(json_reader& from, std::uint32_t at, const path& where, void* value) {
  read(from, at, where, *static_cast<T*>(value));
}

template <class... Types>
constexpr std::array<json_reader::member, sizeof...(Types)> make_member_readers(
    [[maybe_unused]] const member_list<Types...>& members, [[maybe_unused]] bool has_defaults) {
  static_assert(sizeof...(Types) <= 64, "json_reader keeps one bit for each member");
  [[maybe_unused]] std::size_t n = 0;
  return {json_reader::member{members.places[n++], !has_defaults && !is_optional<Types>,
                              read_at<Types>}...};
}
template <class T>
inline constexpr auto member_readers = make_member_readers(members_of<T>, struct_with_defaults<T>);

template <class T>
void read_integer(json_reader& from, std::uint32_t at, const path& where, T& value) {
  using limits = std::numeric_limits<T>;
  json_reader::integer_range within{-safe_integer_max, safe_integer_max};
  if (std::cmp_greater(limits::min(), within.low)) within.low = limits::min();
  if (std::cmp_less(limits::max(), within.high))
    within.high = static_cast<std::int64_t>(limits::max());
  if (const auto number = from.read_number(at, where, within)) value = static_cast<T>(*number);
}

template <class T>
void read_sequence(json_reader& from, std::uint32_t at, const path& where, T& value) {
  if (!from.expect_kind(at, where, token_kind::array, "an array")) return;
  std::int64_t index = 0;
  for (auto child = at + 1; child < from.next_sibling(at); child = from.next_sibling(child)) {
    const path place{.parent = &where, .name = {}, .index = index++};
    if constexpr (is_filled_in_place<T>) {
      read(from, child, place, value.emplace_back());
    } else {
      typename T::value_type one{};
      read(from, child, place, one);
      value.insert(value.end(), std::move(one));
    }
  }
}

template <class T>
void read_map(json_reader& from, std::uint32_t at, const path& where, T& value) {
  static_assert(std::is_same_v<typename T::key_type, std::string>, "keys of JSON are strings");
  if (!from.expect_kind(at, where, token_kind::object, "an object")) return;
  for (auto key = at + 1; key < from.next_sibling(at); key = from.next_sibling(key + 1)) {
    typename T::mapped_type one{};
    read(from, key + 1, path{&where, from.text_at(key)}, one);
    value.emplace(from.text_at(key), std::move(one));
  }
}

template <class T>
void read_id(json_reader& from, std::uint32_t at, const path& where, T& value) {
  entity_id any;
  from.read(at, where, any);
  if (any.is_none()) return;  // json_reader::read() has already added an error
  if (T::has_same_kind(any)) value = T{any};
  else from.add_error(where, code::not_found, "there is nothing with this id");
}

template <class T>
void read(json_reader& from, std::uint32_t at, const path& where, T& value) {
  if constexpr (is_personal<T>) {
    read(from, at, where, value.unmarked());
  } else if constexpr (requires { from.read(at, where, value); }) {
    from.read(at, where, value);
  } else if constexpr (std::is_same_v<T, code>) {
    std::string name;
    from.read(at, where, name);
    value = code_from_name(name).value_or(code::internal);
  } else if constexpr (described_enum<T>) {
    if (const auto found = from.read_enum_name(at, where, enum_names<T>))
      value = enum_values<T>[*found];
  } else if constexpr (std::is_integral_v<T>) {
    read_integer(from, at, where, value);
  } else if constexpr (std::is_same_v<T, milliseconds>) {
    if (const auto count = from.read_number(at, where, {0, safe_integer_max})) value = T{*count};
  } else if constexpr (std::is_same_v<T, raw_json>) {
    value.text = from.minified_json(at);
  } else if constexpr (is_typed_id<T>) {
    read_id(from, at, where, value);
  } else if constexpr (is_text<T>) {
    from.read_bounded_text(at, where, {.min = T::min, .max = T::max, .form = T::form}, value.value);
  } else if constexpr (is_bounded_integer<T>) {
    if (const auto number = from.read_number(at, where, {T::low, T::high})) value.value = *number;
  } else if constexpr (is_optional<T>) {
    if (from.kind_at(at) != token_kind::null) read(from, at, where, value.emplace());
  } else if constexpr (is_sequence<T>) {
    read_sequence(from, at, where, value);
  } else if constexpr (is_map<T>) {
    read_map(from, at, where, value);
  } else if constexpr (is_partial<T>) {
    value.present =
        from.read_partial(at, where, member_readers<typename T::full_struct>, &value.values);
  } else if constexpr (encodable_struct<T>) {
    from.read_members(at, where, member_readers<T>, &value);
  } else {
    static_assert(always_false<T>, "this type cannot be read from JSON: describe it");
  }
}

template <class T>
result<T> read_document(std::string_view text, text_source source) {
  T value{};
  TRY_VOID(read_into(text, source, read_at<T>, &value));
  return value;
}

}  // namespace resalehub::json_text

namespace resalehub {

template <class T>
void write_json(std::string& out, const T& value) {
  using json_text::write;  // a type may have a `write` of its own
  write(out, value);
}

template <class T>
result<T> from_json(std::string_view text) {
  return json_text::read_document<T>(text, json_text::text_source::client);
}

}  // namespace resalehub
