#include "base/encoding/message_pack.hpp"

#include <cstring>
#include <limits>
#include <optional>

namespace resalehub::packing {
namespace {

// Format bytes of https://github.com/msgpack/msgpack/blob/master/spec.md.
// clang-format off
enum format_byte : std::uint8_t {
  fixmap = 0x80, fixarray = 0x90, fixstr = 0xA0,
  nil = 0xC0, no = 0xC2, yes = 0xC3,
  bin8 = 0xC4, bin16, bin32,
  ext8 = 0xC7, ext16, ext32,
  float32 = 0xCA, float64 = 0xCB,
  uint8 = 0xCC, uint16, uint32, uint64,
  int8 = 0xD0, int16, int32, int64,
  fixext1 = 0xD4, fixext16 = 0xD8,
  str8 = 0xD9, str16, str32,
  array16 = 0xDC, array32, map16 = 0xDE, map32,
  negative_fixint = 0xE0,
};
// clang-format on

constexpr int skip_depth_max = 64;

template <class Unsigned>
void put_tag_and_number(std::string& out, int tag, Unsigned value) {
  char bytes[1 + sizeof value];
  bytes[0] = static_cast<char>(tag);
  for (std::size_t i = 0; i < sizeof value; ++i)
    bytes[1 + i] = static_cast<char>(value >> (8 * (sizeof value - 1 - i)));
  out.append(bytes, sizeof bytes);
}

/// Appends the header of a string, binary, array or map with a 1, 2 or 4 byte length. `tag8` is 0
/// for arrays and maps, which have no 1 byte form.
void put_length(std::string& out, std::uint8_t tag8, std::uint8_t tag16, std::size_t size) {
  if (tag8 != 0 && size <= 0xFF)
    return put_tag_and_number(out, tag8, static_cast<std::uint8_t>(size));
  if (size <= 0xFFFF) return put_tag_and_number(out, tag16, static_cast<std::uint16_t>(size));
  put_tag_and_number(out, tag16 + 1, static_cast<std::uint32_t>(size));
}

}  // namespace

// -- writing --------------------------------------------------------------------------------------

void put_nil(std::string& out) { out.push_back(static_cast<char>(nil)); }

void put_bool(std::string& out, bool value) { out.push_back(static_cast<char>(value ? yes : no)); }

void put_unsigned(std::string& out, std::uint64_t value) {
  if (value < 0x80) return out.push_back(static_cast<char>(value));
  if (value <= 0xFF) return put_tag_and_number(out, uint8, static_cast<std::uint8_t>(value));
  if (value <= 0xFFFF) return put_tag_and_number(out, uint16, static_cast<std::uint16_t>(value));
  if (value <= 0xFFFFFFFF)
    return put_tag_and_number(out, uint32, static_cast<std::uint32_t>(value));
  put_tag_and_number(out, uint64, value);
}

void put_signed(std::string& out, std::int64_t value) {
  if (value >= 0) return put_unsigned(out, static_cast<std::uint64_t>(value));
  if (value >= -32) return out.push_back(static_cast<char>(value));
  if (value >= -0x80) return put_tag_and_number(out, int8, static_cast<std::uint8_t>(value));
  if (value >= -0x8000) return put_tag_and_number(out, int16, static_cast<std::uint16_t>(value));
  if (value >= std::numeric_limits<std::int32_t>::min())
    return put_tag_and_number(out, int32, static_cast<std::uint32_t>(value));
  put_tag_and_number(out, int64, static_cast<std::uint64_t>(value));
}

void put_text(std::string& out, std::string_view value) {
  if (value.size() < 32) out.push_back(static_cast<char>(fixstr | value.size()));
  else put_length(out, str8, str16, value.size());
  out.append(value);
}

void put_binary(std::string& out, const void* bytes, std::size_t size) {
  put_length(out, bin8, bin16, size);
  out.append(static_cast<const char*>(bytes), size);
}

void put_array_size(std::string& out, std::size_t count) {
  if (count < 16) return out.push_back(static_cast<char>(fixarray | count));
  put_length(out, 0, array16, count);
}

void put_map_size(std::string& out, std::size_t count) {
  if (count < 16) return out.push_back(static_cast<char>(fixmap | count));
  put_length(out, 0, map16, count);
}

// -- reading --------------------------------------------------------------------------------------

bool message_pack_reader::read_big_endian(int size, std::uint64_t& value) {
  if (bytes_left() < static_cast<std::size_t>(size)) return false;
  value = 0;
  for (int i = 0; i < size; ++i) value = value << 8 | static_cast<std::uint8_t>(*at_++);
  return true;
}

bool message_pack_reader::read_bytes(std::uint64_t size, std::string_view& value) {
  if (size > bytes_left()) return false;
  value = {at_, static_cast<std::size_t>(size)};
  at_ += size;
  return true;
}

bool message_pack_reader::take_nil() {
  if (at_end() || static_cast<std::uint8_t>(*at_) != nil) return false;
  ++at_;
  return true;
}

bool message_pack_reader::read_bool(bool& value) {
  if (at_end()) return false;
  const auto tag = static_cast<std::uint8_t>(*at_++);
  value = tag == yes;
  return tag == yes || tag == no;
}

bool message_pack_reader::read_signed(std::int64_t& value) {
  if (at_end()) return false;
  const auto tag = static_cast<std::uint8_t>(*at_);
  if (tag >= negative_fixint) {
    ++at_;
    value = static_cast<std::int8_t>(tag);
    return true;
  }
  std::uint64_t bits = 0;
  if (tag < int8 || tag > int64) {
    if (!read_unsigned(bits) || bits > std::numeric_limits<std::int64_t>::max()) return false;
    value = static_cast<std::int64_t>(bits);
    return true;
  }
  ++at_;
  const int size = 1 << (tag - int8);
  if (!read_big_endian(size, bits)) return false;
  const int unused = 64 - 8 * size;
  value = static_cast<std::int64_t>(bits << unused) >> unused;
  return true;
}

bool message_pack_reader::read_unsigned(std::uint64_t& value) {
  if (at_end()) return false;
  const auto tag = static_cast<std::uint8_t>(*at_++);
  if (tag < 0x80) return value = tag, true;
  return tag >= uint8 && tag <= uint64 && read_big_endian(1 << (tag - uint8), value);
}

bool message_pack_reader::read_text(std::string_view& value) {
  if (at_end()) return false;
  const auto tag = static_cast<std::uint8_t>(*at_++);
  if ((tag & 0xE0) == fixstr) return read_bytes(tag & 0x1F, value);
  std::uint64_t size = 0;
  return tag >= str8 && tag <= str32 && read_big_endian(1 << (tag - str8), size) &&
         read_bytes(size, value);
}

bool message_pack_reader::read_binary(std::string_view& value) {
  if (at_end()) return false;
  const auto tag = static_cast<std::uint8_t>(*at_++);
  std::uint64_t claimed = 0;
  return tag >= bin8 && tag <= bin32 && read_big_endian(1 << (tag - bin8), claimed) &&
         read_bytes(claimed, value);
}

bool message_pack_reader::read_binary(void* bytes, std::size_t size) {
  std::string_view seen;
  if (!read_binary(seen) || seen.size() != size) return false;
  std::memcpy(bytes, seen.data(), size);
  return true;
}

bool message_pack_reader::read_array_size(std::size_t& count) {
  if (at_end()) return false;
  const auto tag = static_cast<std::uint8_t>(*at_++);
  std::uint64_t claimed = tag & 0x0F;
  if ((tag & 0xF0) != fixarray &&
      !((tag == array16 || tag == array32) && read_big_endian(2 << (tag - array16), claimed)))
    return false;
  count = static_cast<std::size_t>(claimed);
  return claimed <= bytes_left();
}

bool message_pack_reader::read_map_size(std::size_t& count) {
  if (at_end()) return false;
  const auto tag = static_cast<std::uint8_t>(*at_++);
  std::uint64_t claimed = tag & 0x0F;
  if ((tag & 0xF0) != fixmap &&
      !((tag == map16 || tag == map32) && read_big_endian(2 << (tag - map16), claimed)))
    return false;
  count = static_cast<std::size_t>(claimed);
  return 2 * claimed <= bytes_left();
}

bool message_pack_reader::skip_value() { return skip_nested_value(skip_depth_max); }

bool message_pack_reader::skip_nested_value(int depth) {
  if (at_end() || depth == 0) return false;
  const auto tag = static_cast<std::uint8_t>(*at_);
  std::string_view seen;
  std::uint64_t size = 0;
  std::size_t count = 0;
  if ((tag & 0xF0) == fixmap || tag == map16 || tag == map32) {
    if (!read_map_size(count)) return false;
    for (count *= 2; count > 0; --count)
      if (!skip_nested_value(depth - 1)) return false;
    return true;
  }
  if ((tag & 0xF0) == fixarray || tag == array16 || tag == array32) {
    if (!read_array_size(count)) return false;
    for (; count > 0; --count)
      if (!skip_nested_value(depth - 1)) return false;
    return true;
  }
  if ((tag & 0xE0) == fixstr || (tag >= str8 && tag <= str32)) return read_text(seen);
  ++at_;
  if (tag < 0x80 || tag >= negative_fixint || tag == nil || tag == no || tag == yes) return true;
  if (tag >= uint8 && tag <= uint64) return read_bytes(1u << (tag - uint8), seen);
  if (tag >= int8 && tag <= int64) return read_bytes(1u << (tag - int8), seen);
  if (tag == float32 || tag == float64) return read_bytes(tag == float32 ? 4 : 8, seen);
  if (tag >= bin8 && tag <= bin32)
    return read_big_endian(1 << (tag - bin8), size) && read_bytes(size, seen);
  if (tag >= ext8 && tag <= ext32)
    return read_big_endian(1 << (tag - ext8), size) && read_bytes(size + 1, seen);
  if (tag >= fixext1 && tag <= fixext16) return read_bytes((1u << (tag - fixext1)) + 1, seen);
  return false;
}

// -- structs --------------------------------------------------------------------------------------

message_pack_reader::kind message_pack_reader::peek_kind() const {
  if (at_end()) return kind::other;
  const auto tag = static_cast<std::uint8_t>(*at_);
  if (tag < 0x80 || tag >= negative_fixint) return kind::number;
  if ((tag >= uint8 && tag <= uint64) || (tag >= int8 && tag <= int64)) return kind::number;
  if ((tag & 0xE0) == fixstr || (tag >= str8 && tag <= str32)) return kind::text;
  if ((tag & 0xF0) == fixarray || tag == array16 || tag == array32) return kind::array;
  if ((tag & 0xF0) == fixmap || tag == map16 || tag == map32) return kind::map;
  return kind::other;
}

}  // namespace resalehub::packing
