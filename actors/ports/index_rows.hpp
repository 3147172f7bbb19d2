#pragma once
/// The port through which a rule reads the rows of an index page by page, when they are too many
/// for its state. A page includes all rows that were committed before the call. Values, any thread.

#include "actors/entity/entity.hpp"

namespace resalehub {

inline constexpr std::string_view index_rows_port_name = "rows";

struct index_rows_request {
  std::string index;
  slot_number slot;
  std::string after;  ///< the last key of the previous page; empty: the first page
  std::uint32_t limit;
  /// Ignores `slot`, and merges the rows of all partitions. These may lag by a second.
  bool reads_all_slots = false;
};
RESALEHUB_DESCRIBE(index_rows_request, index, slot, after, limit, reads_all_slots)

/// The answer: keys and values, in the order of the keys.
using index_rows_page = std::vector<std::pair<std::string, std::string>>;

inline call_port read_index_rows(const index_rows_request& request, std::string tag) {
  return {.port = std::string{index_rows_port_name},
          .key = {},
          .request = packed(request),
          .tag = std::move(tag)};
}

}  // namespace resalehub
