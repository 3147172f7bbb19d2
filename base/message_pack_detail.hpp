#pragma once
/// The templates that implement message_pack.hpp; only message_pack.hpp includes this file. A
/// struct is encoded with a table that has one row for each member. The functions that go through
/// such a table are compiled once for all types (message_pack.cpp). This saves seconds of compile
/// time in every source file that uses entities.

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>

#include "base/message_pack_bytes.hpp"
#include "base/time.hpp"
#include "base/type_traits.hpp"

namespace resalehub::packing {

template <class T>
void put_value(std::string& out, const T& value);
template <class T>
bool take_value(message_pack_reader& in, T& value);

// -- structs --------------------------------------------------------------------------------------

/// A name as a MessagePack string, built at compile time.
class packed_name {
 public:
  constexpr explicit packed_name(std::string_view name) {
    if (name.size() < 32) {
      bytes_[size_++] = static_cast<char>(0xA0 | name.size());
    } else {
      bytes_[size_++] = static_cast<char>(0xD9);
      bytes_[size_++] = static_cast<char>(name.size());
    }
    for (const char c : name) bytes_[size_++] = c;
  }
  constexpr std::string_view view() const { return {bytes_, size_}; }

 private:
  char bytes_[47]{};  ///< a longer name does not compile
  std::uint8_t size_ = 0;
};
template <class T>
inline constexpr packed_name packed_type_name{type_name<T>()};

struct member_codec {
  member_place place;
  void (*put_value)(std::string& out, const void* member);
  bool (*take_value)(message_pack_reader& in, void* member);
  packed_name name{place.name};
};

template <class T>
void put_value_at(std::string& out, const void* value) {
  put_value(out, *static_cast<const T*>(value));
}
template <class T>
bool take_value_at(message_pack_reader& in, void* value) {
  return take_value(in, *static_cast<T*>(value));
}

template <class... Types>
constexpr std::array<member_codec, sizeof...(Types)> make_member_codecs(
    [[maybe_unused]] const member_list<Types...>& members) {
  [[maybe_unused]] std::size_t n = 0;
  return {member_codec{members.places[n++], put_value_at<Types>, take_value_at<Types>}...};
}
template <class T>
inline constexpr auto member_codecs = make_member_codecs(members_of<T>);

void put_members(std::string& out, const void* object, std::span<const member_codec> members);
bool take_members(message_pack_reader& in, void* object, std::span<const member_codec> members);

/// Writes the members whose bit is set in `present`: bit n stands for `members[n]`.
void put_partial(std::string& out, const void* object, std::uint64_t present,
                 std::span<const member_codec> members);
bool take_partial(message_pack_reader& in, void* object, std::uint64_t& present,
                  std::span<const member_codec> members);

/// Returns the `present` for a struct with `packed_only_if_set`.
template <class T>
std::uint64_t members_to_pack(const T& value) {
  std::uint64_t present = 0;
  std::size_t n = 0;
  members_of<T>.for_each([&](auto member) {
    using type = typename decltype(member)::type;
    bool is_packed = true;
    for (const auto name : T::packed_only_if_set) {
      if (name != member.name) continue;
      if constexpr (is_optional<type> || std::is_integral_v<type>)
        is_packed = static_cast<bool>(member.of(&value));
      else if constexpr (is_sequence<type> || is_map<type> || std::is_same_v<type, std::string>)
        is_packed = !member.of(&value).empty();
    }
    present |= std::uint64_t{is_packed} << n++;
  });
  return present;
}

// -- variants -------------------------------------------------------------------------------------

struct alternative_codec {
  std::string_view name;
  std::string_view packed_name;
  std::span<const member_codec> members;
  const void* (*get)(const void* variant);  ///< returns the alternative that the variant holds
  void* (*emplace)(void* variant);
};

template <class... Ts>
constexpr bool have_different_names() {
  constexpr std::string_view names[] = {type_name<Ts>()...};
  for (std::size_t i = 0; i < sizeof...(Ts); ++i)
    for (std::size_t k = 0; k < i; ++k)
      if (names[i] == names[k]) return false;
  return true;
}

template <class Variant>
inline constexpr std::array<alternative_codec, 0> alternative_codecs{};
template <class... Ts>
inline constexpr auto alternative_codecs<std::variant<Ts...>> = [] {
  static_assert((encodable_struct<Ts> && ...), "the alternatives are described structs");
  static_assert(have_different_names<Ts...>(),
                "the last part of its type's name identifies an alternative");
  using variant = std::variant<Ts...>;
  return std::array<alternative_codec, sizeof...(Ts)>{
      alternative_codec{.name = type_name<Ts>(),
                        .packed_name = packed_type_name<Ts>.view(),
                        .members = member_codecs<Ts>,
                        .get = [](const void* object) -> const void* {
                          return std::get_if<Ts>(static_cast<const variant*>(object));
                        },
                        .emplace = [](void* object) noexcept -> void* {
                          // Constructs in place, because variant::emplace is slower to compile.
                          static_cast<variant*>(object)->~variant();
                          return std::get_if<Ts>(new (object) variant(std::in_place_type<Ts>));
                        }}...};
}();

void put_alternative(std::string& out, const void* variant, const alternative_codec& held);
std::string packed_alternative(std::string_view packed_name, const void* object,
                               std::span<const member_codec> members);
bool take_alternative(message_pack_reader& in, void* variant,
                      std::span<const alternative_codec> alternatives);

// -- any type -------------------------------------------------------------------------------------

template <class T>
void put_value(std::string& out, const T& value) {
  if constexpr (std::is_same_v<T, bool>) {
    put_bool(out, value);
  } else if constexpr (is_personal<T>) {
    put_value(out, value.unmarked());
  } else if constexpr (std::is_same_v<T, code>) {
    put_text(out, code_row_of(value).name);
  } else if constexpr (described_enum<T>) {
    put_text(out, name_of(value));
  } else if constexpr (std::is_integral_v<T> && std::is_signed_v<T>) {
    put_signed(out, value);
  } else if constexpr (std::is_integral_v<T>) {
    put_unsigned(out, value);
  } else if constexpr (std::is_same_v<T, std::string>) {
    put_text(out, value);
  } else if constexpr (std::is_same_v<T, instant>) {
    put_signed(out, value.unix_ms);
  } else if constexpr (std::is_same_v<T, milliseconds>) {
    put_signed(out, value.count());
  } else if constexpr (is_typed_id<T>) {
    put_typed_id(out, value.slot, value.unique);
  } else if constexpr (is_bytes<T>) {
    put_binary(out, value.data(), value.size());
  } else if constexpr (is_bounded<T>) {
    put_value(out, value.value);
  } else if constexpr (is_optional<T>) {
    if (value) put_value(out, *value);
    else put_nil(out);
  } else if constexpr (is_sequence<T>) {
    put_array_size(out, value.size());
    for (const auto& one : value) put_value(out, one);
  } else if constexpr (is_map<T>) {
    put_map_size(out, value.size());
    for (const auto& [key, one] : value) put_value(out, key), put_value(out, one);
  } else if constexpr (is_pair<T>) {
    put_array_size(out, 2);
    put_value(out, value.first), put_value(out, value.second);
  } else if constexpr (is_variant<T>::value) {
    put_alternative(out, &value, alternative_codecs<T>[value.index()]);
  } else if constexpr (is_partial<T>) {
    put_partial(out, &value.values, value.present, member_codecs<typename T::full_struct>);
  } else if constexpr (requires { T::packed_only_if_set; }) {
    put_partial(out, &value, members_to_pack(value), member_codecs<T>);
  } else if constexpr (encodable_struct<T>) {
    put_members(out, &value, member_codecs<T>);
  } else {
    static_assert(always_false<T>, "this type has no packed form: use RESALEHUB_DESCRIBE");
  }
}

template <class T>
bool take_number(message_pack_reader& in, T& value) {
  std::conditional_t<std::is_signed_v<T>, std::int64_t, std::uint64_t> wide = 0;
  if constexpr (std::is_signed_v<T>) {
    if (!in.read_signed(wide)) return false;
  } else {
    if (!in.read_unsigned(wide)) return false;
  }
  value = static_cast<T>(wide);
  return std::in_range<T>(wide);
}

template <class T>
bool take_sequence(message_pack_reader& in, T& value) {
  std::size_t count = 0;
  if (!in.read_array_size(count)) return false;
  value.clear();
  for (std::size_t i = 0; i < count; ++i) {
    if constexpr (is_filled_in_place<T>) {
      if (!take_value(in, value.emplace_back())) return false;
    } else {
      typename T::value_type one{};
      if (!take_value(in, one)) return false;
      value.insert(value.end(), std::move(one));
    }
  }
  return true;
}

template <class T>
bool take_map(message_pack_reader& in, T& value) {
  std::size_t count = 0;
  if (!in.read_map_size(count)) return false;
  value.clear();
  for (std::size_t i = 0; i < count; ++i) {
    typename T::key_type key{};
    typename T::mapped_type one{};
    if (!take_value(in, key) || !take_value(in, one)) return false;
    value.insert_or_assign(value.end(), std::move(key), std::move(one));
  }
  return true;
}

template <class T>
bool take_enum_name(message_pack_reader& in, T& value) {
  std::string_view name;
  if (!in.read_text(name)) return false;
  std::optional<T> found;
  if constexpr (std::is_same_v<T, code>) found = code_from_name(name);
  else found = enum_from_name<T>(name);
  if (found) value = *found;
  return found.has_value();
}

template <class T>
bool take_value(message_pack_reader& in, T& value) {
  if constexpr (std::is_same_v<T, bool>) {
    return in.read_bool(value);
  } else if constexpr (is_personal<T>) {
    return take_value(in, value.unmarked());
  } else if constexpr (std::is_same_v<T, code> || described_enum<T>) {
    return take_enum_name(in, value);
  } else if constexpr (std::is_integral_v<T>) {
    return take_number(in, value);
  } else if constexpr (std::is_same_v<T, std::string>) {
    std::string_view seen;
    return in.read_text(seen) && (value.assign(seen), true);
  } else if constexpr (std::is_same_v<T, instant>) {
    return in.read_signed(value.unix_ms);
  } else if constexpr (std::is_same_v<T, milliseconds>) {
    std::int64_t count = 0;
    return in.read_signed(count) && (value = milliseconds{count}, true);
  } else if constexpr (is_typed_id<T>) {
    return take_typed_id(in, value.slot, value.unique);
  } else if constexpr (is_bytes<T>) {
    return in.read_binary(value.data(), value.size());
  } else if constexpr (is_bounded<T>) {
    return take_value(in, value.value);
  } else if constexpr (is_optional<T>) {
    if (in.take_nil()) return value.reset(), true;
    return take_value(in, value.emplace());
  } else if constexpr (is_sequence<T>) {
    return take_sequence(in, value);
  } else if constexpr (is_map<T>) {
    return take_map(in, value);
  } else if constexpr (is_pair<T>) {
    std::size_t count = 0;
    return in.read_array_size(count) && count == 2 && take_value(in, value.first) &&
           take_value(in, value.second);
  } else if constexpr (is_variant<T>::value) {
    return take_alternative(in, &value, alternative_codecs<T>);
  } else if constexpr (is_partial<T>) {
    return take_partial(in, &value.values, value.present, member_codecs<typename T::full_struct>);
  } else if constexpr (encodable_struct<T>) {
    return take_members(in, &value, member_codecs<T>);
  } else {
    static_assert(always_false<T>, "this type has no packed form: use RESALEHUB_DESCRIBE");
  }
}

}  // namespace resalehub::packing

namespace resalehub {

template <class T>
void pack(std::string& out, const T& value) {
  packing::put_value(out, value);
}

template <class Variant, class Alternative>
std::string packed_as(const Alternative& value) {
  if constexpr (boost::mp11::mp_contains<Variant, Alternative>::value)
    return packing::packed_alternative(packing::packed_type_name<Alternative>.view(), &value,
                                       packing::member_codecs<Alternative>);
  else return packed<Variant>(value);
}

template <class T>
bool unpack(std::string_view bytes, T& value) {
  std::string buffer;
  if (!expand_compact_form(bytes, buffer)) return false;
  packing::message_pack_reader in{bytes};
  return packing::take_value(in, value) && in.at_end();
}

}  // namespace resalehub
