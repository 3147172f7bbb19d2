#pragma once
/// Reads a market file once, reports what is wrong within each line, and returns the records in the
/// order of the import. They wait in temporary files, so a later change of the file has no effect.
/// One thread at a time.

#include <array>

#include "actors/verify/external_sort.hpp"
#include "app/market_import/line_messages.hpp"
#include "app/market_import/line_reader.hpp"
#include "base/encoding/json.hpp"
#include "gateway/api/market/import/record.hpp"

namespace resalehub::market_import {

struct sorted_record {
  record_type type{};
  std::uint64_t line = 0;
  record_outline outline{};
  /// Empty if the line has an error. Such a record only shows that its id exists.
  std::string json{};
};
RESALEHUB_DESCRIBE(sorted_record, type, line, outline, json)

class sorted_file {
 public:
  sorted_file(scratch_file_factory create_file, line_messages& errors);

  void add_line(const file_line& line);
  /// Returns true if the file does not start like a market file, so that no further line matters.
  bool is_foreign() const { return last_line_ > 0 && !market_; }
  /// Call it after the last line. Returns false, after adding an error, unless the file is whole.
  bool finish();

  const market_record& market() const { return *market_; }
  std::uint64_t count(record_type type) const { return counts_[static_cast<std::size_t>(type)]; }
  std::uint64_t record_lines() const { return record_lines_; }
  std::optional<sorted_record> next();
  const std::optional<problem>& failure() const { return records_.failure(); }

 private:
  void read_first_line(const file_line& line);
  void read_last_line(std::uint64_t line, const json_text::document& parsed);
  void add_record(record_type type, const file_line& line, const json_text::document& parsed);

  line_messages& errors_;
  verify::external_sort records_;
  std::optional<market_record> market_;
  std::array<std::uint64_t, enum_values<record_type>.size()> counts_{};
  std::uint64_t record_lines_ = 0;  ///< with those that cannot be read
  std::uint64_t last_line_ = 0;
  std::uint64_t end_line_ = 0;
};

}  // namespace resalehub::market_import
