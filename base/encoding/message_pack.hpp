#pragma once
/// The encoding of everything that is stored or sent between nodes: MessagePack maps by member
/// name, generated from a type's description (base/described.hpp). Unknown members are skipped and
/// missing ones keep their default, so that versions of the program can read each other's data. The
/// same value always gives the same bytes. Any thread may call these functions.
///
/// A variant is a map with one entry, {alternative's type name: its members}; an enum is its name;
/// an id is 22 bytes (entity_id) or 18 (id of one kind); an empty optional is nil.
///
/// `verify` compares index rows by their bytes, so a new member must not change the rows that an
/// earlier version has written: a `since_format` is left out while it is empty. The members that a
/// struct lists in `packed_only_if_set` are left out while they are empty, 0 or false, except in a
/// group or a variant's alternative.

#include <cstdint>
#include <string>
#include <string_view>

#include "base/check.hpp"
#include "base/encoding/message_pack_bytes.hpp"
#include "base/encoding/value_layout.hpp"

namespace resalehub {

namespace packing {

void put_value(std::string& out, const void* value, const value_layout& type);
std::string packed_value(const void* value, const value_layout& type);
std::string packed_alternative(std::string_view name, const void* value, const value_layout& type);
/// Returns the newest `since_format` of the parts that it has read, or nothing if it has failed.
std::optional<std::uint32_t> unpack_value(std::string_view bytes, void* value,
                                          const value_layout& type);

}  // namespace packing

/// Appends the encoding of `value`.
template <class T>
void pack(std::string& out, const T& value) {
  packing::put_value(out, &value, *layout_of<T>);
}

template <class T>
std::string packed(const T& value) {
  return packing::packed_value(&value, *layout_of<T>);
}

/// Returns the encoding of a `Variant` that holds `value`. Unlike `packed(Variant{value})`, it does
/// not copy the value, and does not compile the layouts of the other alternatives.
template <class Variant, class Alternative>
std::string packed_as(const Alternative& value) {
  if constexpr (boost::mp11::mp_contains<Variant, Alternative>::value)
    return packing::packed_alternative(layout_detail::alternative_name<Alternative>, &value,
                                       *layout_of<Alternative>);
  else return packed<Variant>(value);
}

/// MessagePack never uses this byte, with which the compact form starts.
inline constexpr char compact_marker = '\xC1';
/// Returns packed bytes in the compact form for stored rows (packing/compact_form.cpp), which
/// `unpack` reads as well. The first occurrence of an id or of a text is stored as it is.
std::string to_compact_form(std::string packed_bytes);
/// If `bytes` are in the compact form, writes the exact packed bytes to `buffer` and makes `bytes`
/// refer to them. Returns false if the compact form is damaged.
[[nodiscard]] bool expand_compact_form(std::string_view& bytes, std::string& buffer);

/// Decodes `bytes` into `value`. Returns false when the bytes are damaged or encode another type;
/// `value` is then unspecified. Lengths in the input are checked against its size, so that damaged
/// bytes cannot cause a huge allocation.
template <class T>
[[nodiscard]] bool unpack(std::string_view bytes, T& value) {
  return packing::unpack_value(bytes, &value, *layout_of<T>).has_value();
}

/// Returns the newest `since_format` of the alternatives and fields in a packed T, or 0.
template <class T>
std::uint32_t format_needed_by(std::string_view bytes) {
  T value{};
  return packing::unpack_value(bytes, &value, *layout_of<T>).value_or(0);
}

/// Decodes bytes that this program has written. If it cannot, it aborts and names `invariant`.
template <class T>
T unpack_trusted(std::string_view bytes, std::string_view invariant = "own bytes can be decoded") {
  T value{};
  check(unpack(bytes, value), invariant);
  return value;
}

}  // namespace resalehub
