#pragma once
/// A list of puts and erasures for the state store, encoded as one byte string. It is the payload
/// of a log entry: the leader's entities decide what to write, and every replica applies the same
/// list without knowing the entities. The encoding is stored in the log and must stay readable.
///
///   write_list := op* | marker size LZ4(op*)  size := varint, bytes before compression
///   marker     := 'z' | 'd'                   'd': with the dictionary of log_dictionary.hpp
///   op         := put | erase | erase_range
///   put        := 'p' family key value        erase := 'e' family key
///   erase_range:= 'r' family key(from) key(to, excluded)
///   family     := u8                          key, value := varint length, bytes

#include <cstdint>
#include <string>
#include <string_view>

namespace resalehub {

/// Column families of the state store (see keys.hpp). The numbers are stored in the log: add new
/// ones at the end and never renumber.
enum class family : std::uint8_t { records = 0, events = 1, rows = 2, requests = 3, queue = 4 };
inline constexpr int family_count = 5;

class write_list {
 public:
  write_list() = default;
  explicit write_list(std::string uncompressed) : bytes_(std::move(uncompressed)) {}

  void put(family column_family, std::string_view key, std::string_view value);
  void erase(family column_family, std::string_view key);
  void erase_range(family column_family, std::string_view from, std::string_view to);
  void append(const write_list& other) { bytes_ += other.bytes_; }

  bool empty() const { return bytes_.empty(); }
  const std::string& bytes() const { return bytes_; }
  std::string take() { return std::move(bytes_); }

 private:
  std::string bytes_;
};

/// Returns the compressed form of an uncompressed write list, or the list itself if that is
/// shorter. Events, views and index rows of one decision repeat the same ids, field names and
/// texts.
std::string compress_write_list(std::string list);
/// The same for a log entry, with a dictionary.
std::string compress_log_entry(std::string list);

/// Receives the operations of a write list, in order.
class write_visitor {
 public:
  virtual ~write_visitor() = default;
  virtual void put(family column_family, std::string_view key, std::string_view value) = 0;
  virtual void erase(family column_family, std::string_view key) = 0;
  virtual void erase_range(family column_family, std::string_view from, std::string_view to) = 0;
};
/// Decodes a write list and calls the visitor for each operation. Returns false if the bytes are
/// damaged; the visitor has then received the operations before the damage.
[[nodiscard]] bool visit(std::string_view list, write_visitor& visitor);

}  // namespace resalehub
