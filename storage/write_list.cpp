#include "storage/write_list.hpp"

#include <lz4.h>

#include <optional>

#include "base/check.hpp"
#include "storage/log_dictionary.hpp"

namespace resalehub {
namespace {

constexpr char compressed_marker = 'z';
constexpr char dictionary_marker = 'd';
/// LZ4 cannot shrink anything by a greater factor.
constexpr std::size_t compression_factor_max = 255;

void append_size(std::string& bytes, std::size_t size) {
  while (size >= 0x80) {
    bytes.push_back(static_cast<char>(size | 0x80));
    size >>= 7;
  }
  bytes.push_back(static_cast<char>(size));
}

void append_length_prefixed(std::string& bytes, std::string_view text) {
  append_size(bytes, text.size());
  bytes.append(text);
}

/// Reads an encoded write list piece by piece. Each function returns nothing if the bytes are
/// damaged.
class operation_reader {
 public:
  explicit operation_reader(std::string_view bytes) : rest_(bytes) {}

  bool at_end() const { return rest_.empty(); }
  std::string_view rest() const { return rest_; }

  std::optional<std::uint8_t> read_byte() {
    if (rest_.empty()) return std::nullopt;
    const auto first = static_cast<std::uint8_t>(rest_.front());
    rest_.remove_prefix(1);
    return first;
  }

  std::optional<family> read_family() {
    const auto number = read_byte();
    if (!number || *number >= family_count) return std::nullopt;
    return static_cast<family>(*number);
  }

  std::optional<std::uint64_t> read_size() {
    std::uint64_t size = 0;
    for (int shift = 0;; shift += 7) {
      const auto part = read_byte();
      if (!part || shift > 28) return std::nullopt;  // a length has at most five bytes
      size |= static_cast<std::uint64_t>(*part & 0x7f) << shift;
      if (*part < 0x80) return size;
    }
  }

  std::optional<std::string_view> read_string() {
    const auto size = read_size();
    if (!size || *size > rest_.size()) return std::nullopt;
    const auto found = rest_.substr(0, *size);
    rest_.remove_prefix(*size);
    return found;
  }

 private:
  std::string_view rest_;
};

bool visit_operation(operation_reader& reader, write_visitor& visitor) {
  const auto op = reader.read_byte();
  const auto column_family = reader.read_family();
  const auto key = column_family ? reader.read_string() : std::nullopt;
  if (!op || !key) return false;
  if (*op == 'e') {
    visitor.erase(*column_family, *key);
    return true;
  }
  if (*op != 'p' && *op != 'r') return false;
  const auto second = reader.read_string();
  if (!second) return false;
  if (*op == 'p') {
    visitor.put(*column_family, *key, *second);
    return true;
  }
  if (*second < *key) return false;
  visitor.erase_range(*column_family, *key, *second);
  return true;
}

bool visit_operations(std::string_view operations, write_visitor& visitor) {
  operation_reader reader(operations);
  while (!reader.at_end())
    if (!visit_operation(reader, visitor)) return false;
  return true;
}

std::optional<std::string> decompress_operations(std::string_view compressed,
                                                 std::string_view dictionary) {
  operation_reader reader(compressed);
  const auto size = reader.read_size();
  const auto block = reader.rest();
  if (!size || *size > LZ4_MAX_INPUT_SIZE || *size > compression_factor_max * block.size())
    return std::nullopt;
  std::string operations(*size, '\0');
  const auto expected = static_cast<int>(*size);
  const int written = LZ4_decompress_safe_usingDict(
      block.data(), operations.data(), static_cast<int>(block.size()), expected, dictionary.data(),
      static_cast<int>(dictionary.size()));
  if (written != expected) return std::nullopt;
  return operations;
}

/// Like LZ4_compress_default, with the log's dictionary.
int compress_with_dictionary(const char* from, char* into, int size, int capacity) {
  // Copying a prepared stream is much faster than indexing the dictionary again.
  static const LZ4_stream_t prepared = [] {
    LZ4_stream_t stream;
    LZ4_initStream(&stream, sizeof stream);
    LZ4_loadDict(&stream, log_dictionary().data(), static_cast<int>(log_dictionary().size()));
    return stream;
  }();
  auto stream = prepared;
  return LZ4_compress_fast_continue(&stream, from, into, size, capacity, 1);
}

std::string compress_with_marker(std::string list, char marker) {
  std::string compressed(1, marker);
  append_size(compressed, list.size());
  const auto header_bytes = compressed.size();
  if (list.size() <= header_bytes) return list;
  compressed.resize(list.size());
  const auto compress =
      marker == dictionary_marker ? compress_with_dictionary : LZ4_compress_default;
  const int written =
      compress(list.data(), compressed.data() + header_bytes, static_cast<int>(list.size()),
               static_cast<int>(list.size() - header_bytes));
  if (written == 0) return list;  // the result would be longer
  compressed.resize(header_bytes + static_cast<std::size_t>(written));
  return compressed;
}

}  // namespace

void write_list::put(family column_family, std::string_view key, std::string_view value) {
  bytes_.push_back('p');
  bytes_.push_back(static_cast<char>(column_family));
  append_length_prefixed(bytes_, key);
  append_length_prefixed(bytes_, value);
}

void write_list::erase(family column_family, std::string_view key) {
  bytes_.push_back('e');
  bytes_.push_back(static_cast<char>(column_family));
  append_length_prefixed(bytes_, key);
}

void write_list::erase_range(family column_family, std::string_view from, std::string_view to) {
  check(from <= to, "an erased range does not end before it starts");
  bytes_.push_back('r');
  bytes_.push_back(static_cast<char>(column_family));
  append_length_prefixed(bytes_, from);
  append_length_prefixed(bytes_, to);
}

std::string compress_write_list(std::string list) {
  return compress_with_marker(std::move(list), compressed_marker);
}

std::string compress_log_entry(std::string list) {
  return compress_with_marker(std::move(list), dictionary_marker);
}

bool visit(std::string_view list, write_visitor& visitor) {
  const bool has_dictionary = list.starts_with(dictionary_marker);
  if (!has_dictionary && !list.starts_with(compressed_marker))
    return visit_operations(list, visitor);
  const auto operations =
      decompress_operations(list.substr(1), has_dictionary ? log_dictionary() : "");
  return operations && visit_operations(*operations, visitor);
}

}  // namespace resalehub
