#pragma once
/// Listings as the lines of CSV and NDJSON files (docs/market/selling.md). A line of a CSV file is
/// first turned into JSON, so both formats pass the checks of the API's request bodies. Any thread.

#include "actors/catalog/listing.hpp"
#include "gateway/api/catalog/field_cells.hpp"

namespace resalehub::listing_files {

/// `csv_semicolon` also has decimal commas. A reader finds the separator itself.
enum class format { csv, csv_semicolon, ndjson };

using cells = std::map<std::string, std::string, std::less<>>;  ///< by column

struct entry {
  std::optional<listing_id> id;  ///< of the listing to change; without it, all fields are present
  listing::edit_body fields;
  std::optional<std::int64_t> quantity;
};

class reader {
 public:
  /// `text` is a result of csv::decode_text, and must outlive the reader. Fails for CSV without a
  /// usable header.
  static result<reader> open(std::string_view text, format kind, const settings_pointer& settings);

  bool is_at_end() const { return rest_.empty(); }
  /// Returns the number of the next line. Like a row of a spreadsheet, it counts a cell with line
  /// breaks only once.
  std::uint32_t line() const { return line_; }
  /// Reads one line. Returns nothing if it is empty.
  std::optional<result<entry>> next();
  /// Returns true if the last problem makes the rest of the file unreadable.
  bool is_broken() const { return is_broken_; }
  /// Returns the first few names in the header that an import does not know.
  std::vector<std::string> ignored_columns() const;

 private:
  reader(std::string_view text, const settings_pointer& settings)
      : rest_(text), main_currency_(settings->document().currency), field_cells_(settings) {}
  bool is_column(std::string_view name) const;
  bool find_header(char separator);

  std::string_view rest_;
  currency main_currency_;
  field_cells field_cells_;
  std::uint32_t line_ = 1;
  char separator_ = ',';
  std::vector<std::string> header_;  ///< empty for NDJSON
  bool is_broken_ = false;
};

/// A file has the columns or members for the country and for fields only if one of its listings has
/// a value, so that programs which read exports by position keep working.
class writer {
 public:
  writer(format kind, const settings_pointer& settings);

  /// Adds nothing and returns false if the file would become too large.
  bool add_listing(const listing::view& one, std::size_t file_bytes_max);
  std::string file() const;

 private:
  cells cells_of(const listing::view& one) const;
  std::string head_of(const std::set<std::string>& further) const;
  std::string record_of(const cells& row, const std::set<std::string>& further) const;

  format kind_;
  field_cells field_cells_;
  std::string json_lines_;
  std::vector<cells> rows_;
  std::size_t rows_bytes_ = 0;  ///< without the separators of empty further columns
  std::set<std::string> further_columns_;
};

}  // namespace resalehub::listing_files
