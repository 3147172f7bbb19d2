#pragma once
/// Reads and writes single MessagePack values. Use message_pack.hpp, which encodes any described
/// type with these functions.

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>

namespace resalehub::packing {

void put_nil(std::string& out);
void put_bool(std::string& out, bool value);
void put_signed(std::string& out, std::int64_t value);
void put_unsigned(std::string& out, std::uint64_t value);
void put_text(std::string& out, std::string_view value);
void put_binary(std::string& out, const void* bytes, std::size_t size);
void put_array_size(std::string& out, std::size_t count);
void put_map_size(std::string& out, std::size_t count);

/// Reads one value after another from a buffer, which must outlive the reader. Each function
/// returns false if the input is damaged or the next value has another type. The position is then
/// unspecified, so the caller must stop reading.
class message_pack_reader {
 public:
  explicit message_pack_reader(std::string_view bytes)
      : at_(bytes.data()), end_(at_ + bytes.size()) {}

  bool at_end() const { return at_ == end_; }
  std::size_t bytes_left() const { return static_cast<std::size_t>(end_ - at_); }
  std::string_view unread_bytes() const { return {at_, bytes_left()}; }
  /// Consumes the next value if it is nil. Otherwise returns false and consumes nothing.
  bool take_nil();
  /// Consumes the next value if it is this text, and that has fewer than 32 bytes. Otherwise
  /// returns false and consumes nothing.
  bool take_if_short_text(std::string_view text) {
    if (text.size() >= 32 || bytes_left() <= text.size() ||
        *at_ != static_cast<char>(0xA0 | text.size()) ||
        std::memcmp(at_ + 1, text.data(), text.size()) != 0)
      return false;
    at_ += 1 + text.size();
    return true;
  }
  bool read_bool(bool& value);
  bool read_signed(std::int64_t& value);
  bool read_unsigned(std::uint64_t& value);
  bool read_text(std::string_view& value);
  bool read_binary(void* bytes, std::size_t size);  ///< reads a binary value of exactly this size
  bool read_binary(std::string_view& value);
  bool read_array_size(std::size_t& count);  ///< reads an array's number of elements
  bool read_map_size(std::size_t& count);    ///< reads a map's number of entries
  bool skip_value();                         ///< skips one value of any type

  enum class kind { number, text, array, map, other };
  kind peek_kind() const;

  /// Keeps the newest `since_format` (data_format.hpp) of the values that were read.
  void note_format(std::uint32_t format) { newest_format_ = std::max(newest_format_, format); }
  std::uint32_t newest_format() const { return newest_format_; }

 private:
  bool skip_nested_value(int depth);
  bool read_big_endian(int size, std::uint64_t& value);
  bool read_bytes(std::uint64_t size, std::string_view& value);

  const char* at_;
  const char* end_;
  std::uint32_t newest_format_ = 0;
};

}  // namespace resalehub::packing
