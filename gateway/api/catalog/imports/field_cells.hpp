#pragma once
/// The fields of categories as the columns `field.<id>` of a CSV file (docs/rules/importing.md).
/// This only converts: the listing checks the values. Immutable, so any thread may use it.

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "actors/entity/settings_source.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/market/field_values.hpp"
#include "base/result.hpp"

namespace resalehub::listing_files {

inline constexpr std::string_view field_column_prefix = "field.";
inline constexpr int field_decimals = 3;

class field_cells {
 public:
  explicit field_cells(settings_pointer settings);

  bool has_column(std::string_view name) const { return fields_.contains(name); }
  bool is_text_column(std::string_view name) const;

  /// Reads a cell as people type it. `category` is empty if the line names none. The detail of a
  /// problem completes a sentence that begins with the column.
  result<raw_json> read(std::string_view column, std::string_view category,
                        std::string_view cell) const;
  /// Returns an empty cell for a value that `read` could not bring back, because its field has
  /// another kind now. An import then leaves that value as it is.
  std::string write(std::string_view column, const raw_json& value, char decimal_mark) const;

 private:
  using definitions = std::vector<const market::category_field*>;

  settings_pointer settings_;
  /// By column. Several categories may have a field of one id, with the same kind.
  std::map<std::string, definitions, std::less<>> fields_;
};

}  // namespace resalehub::listing_files
