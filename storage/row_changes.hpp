#pragma once
/// The puts and erasures of one round of the applier, reduced to the last one of each row and
/// sorted by key, the order in which RocksDB inserts them fastest. Keeps its memory between rounds.

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "storage/write_list.hpp"

namespace resalehub {

class row_changes {
 public:
  enum class outcome : std::uint8_t { put, erased, put_and_erased };
  struct change {
    family column_family;
    std::string_view key;
    std::string_view value;  ///< empty unless the row is put
    outcome what;
  };

  void put(family column_family, std::string_view key, std::string_view value);
  void erase(family column_family, std::string_view key);
  /// Returns the keys in [from, to) that were put, perhaps several times.
  std::vector<std::string> keys_put_in(family column_family, std::string_view from,
                                       std::string_view to) const;
  /// Visits each changed row once.
  void for_each_row(const std::function<void(const change&)>& visit);
  void clear();

 private:
  struct operation {
    std::size_t offset;  ///< of the key in `bytes_`, which the value follows; later ones are larger
    std::uint32_t key_bytes;
    std::uint32_t value_bytes;
    family column_family;
    bool is_put;
  };
  void add(family column_family, std::string_view key, std::string_view value, bool is_put);
  std::string_view key_of(const operation& one) const {
    return {bytes_.data() + one.offset, one.key_bytes};
  }

  std::string bytes_;
  std::vector<operation> operations_;
};

}  // namespace resalehub
