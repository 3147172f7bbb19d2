#pragma once
/// Finds the separator and the header of a table, decides what each column is used as, and sorts
/// the cells of each row by that. Pure functions, any thread.

#include "gateway/api/catalog/imports/sheet.hpp"
#include "gateway/api/catalog/imports/shop_exports.hpp"

namespace resalehub::listing_files {

inline constexpr std::size_t header_row_max = 20;

/// The meanings that the seller has chosen for a table. They override its header.
struct layout_choices {
  std::optional<std::uint32_t> header_row = {};  ///< 0: the table has no header
  /// Our names of columns, by their position from 0. An empty name ignores the column.
  std::map<std::size_t, std::string> columns = {};
};

struct column_layout {
  std::uint32_t header_row = 0;
  shop_export shop = {};
  std::vector<std::string> names = {};    ///< as the header has them
  std::vector<std::string> used_as = {};  ///< for each of `names`; empty if it is ignored

  bool has(std::string_view column) const { return std::ranges::count(used_as, column) > 0; }
};

char find_separator(std::string_view csv_text, const vocabulary& words);
/// Returns true if one of the first rows names two columns that we know.
bool has_known_header(const sheet& table, const vocabulary& words);

/// Fails if two columns have the same meaning. A column of ids of which none can be a listing in
/// `sellers_slot` is from another shop or account, and is used as `sku`.
result<column_layout> find_layout(const sheet& table, const vocabulary& words,
                                  const layout_choices& choices, slot_number sellers_slot);

/// Returns the rows below the header. A row whose cells may have shifted has a refusal.
std::vector<file_line> sort_cells(const sheet& table, const column_layout& layout,
                                  const vocabulary& words);

}  // namespace resalehub::listing_files
