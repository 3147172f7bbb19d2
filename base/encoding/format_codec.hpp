#pragma once
/// Decodes the structs that data format 6 has stored as JSON, and that later formats store as
/// MessagePack: replies for clients, chat messages and other rows, public events. Nothing else
/// reads JSON that this program has written. Pure functions, any thread.

#include <string>
#include <string_view>

#include "base/encoding/json.hpp"
#include "base/encoding/message_pack.hpp"

namespace resalehub {

/// A packed struct is a map, and no map of MessagePack starts with this byte.
inline bool is_json_object(std::string_view bytes) { return bytes.starts_with('{'); }

/// Fails with `internal` if the bytes are no packed value of this type.
inline result<done> decode_into(std::string_view bytes, bool may_be_json, void* value,
                                const value_layout& type) {
  if (may_be_json && is_json_object(bytes))
    return json_text::read_into(bytes, json_text::text_source::this_program, value, type);
  if (packing::unpack_value(bytes, value, type)) return done{};
  return problem{code::internal, "The server could not read data of its own."};
}

template <class T>
result<T> decode_packed(std::string_view bytes) {
  T value{};
  TRY_VOID(decode_into(bytes, false, &value, *layout_of<T>));
  return value;
}

/// In both encodings, unknown members are skipped and missing ones keep their default.
template <class T>
result<T> decode_any_format(std::string_view bytes) {
  T value{};
  TRY_VOID(decode_into(bytes, true, &value, *layout_of<T>));
  return value;
}

/// Returns a stored T as JSON. Stored JSON is returned as it is.
template <class T>
raw_json json_of_any_format(std::string_view bytes) {
  if (is_json_object(bytes)) return {std::string{bytes}};
  return {to_json(unpack_trusted<T>(bytes, "a stored value can be read"))};
}

}  // namespace resalehub
