#include "storage/write_list.hpp"

#include <optional>

#include "base/check.hpp"

namespace resalehub {
namespace {

void append_length_prefixed(std::string& bytes, std::string_view text) {
  std::size_t size = text.size();
  while (size >= 0x80) {
    bytes.push_back(static_cast<char>(size | 0x80));
    size >>= 7;
  }
  bytes.push_back(static_cast<char>(size));
  bytes.append(text);
}

/// Reads an encoded write list piece by piece. Each function returns nothing if the bytes are
/// damaged.
class operation_reader {
 public:
  explicit operation_reader(std::string_view bytes) : rest_(bytes) {}

  bool at_end() const { return rest_.empty(); }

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

  std::optional<std::string_view> read_string() {
    std::uint64_t size = 0;
    for (int shift = 0;; shift += 7) {
      const auto part = read_byte();
      if (!part || shift > 28) return std::nullopt;  // a length has at most five bytes
      size |= static_cast<std::uint64_t>(*part & 0x7f) << shift;
      if (*part < 0x80) break;
    }
    if (size > rest_.size()) return std::nullopt;
    const auto found = rest_.substr(0, size);
    rest_.remove_prefix(size);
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

bool visit(std::string_view list, write_visitor& visitor) {
  operation_reader reader(list);
  while (!reader.at_end())
    if (!visit_operation(reader, visitor)) return false;
  return true;
}

}  // namespace resalehub
