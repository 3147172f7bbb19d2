#pragma once
/// Writes CSV that is safe to open in a spreadsheet (RFC 4180). Every export of the product goes
/// through this file. Values and pure functions, any thread.

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "base/money.hpp"
#include "base/time.hpp"

namespace resalehub::csv {

/// Returns true if the cell begins with = + - or @, after any spaces. Leading apostrophes are
/// skipped, too, so that an import can undo the escaping.
bool looks_like_formula(std::string_view cell);

std::string decimal_text(std::int64_t units, int decimals, char decimal_mark);

class writer {
 public:
  /// With ';' as the separator, numbers have a decimal comma.
  explicit writer(char separator = ',') : separator_(separator) {}

  /// Puts an apostrophe before a text that `looks_like_formula`.
  writer& text(std::string_view cell);
  /// Writes `units` times 10^-`decimals`.
  writer& number(std::int64_t units, int decimals = 0);
  /// Writes the number without its currency, which needs a column of its own.
  writer& amount(const money& value);
  /// Writes "2026-01-31 12:00:00" in UTC, which spreadsheets read as a time.
  writer& time(instant at);
  /// Writes a cell without an apostrophe. It must not contain a person's text.
  writer& literal(std::string_view cell);
  void end_record();

  /// Appends bytes as they are, for a download that is no CSV.
  void append_raw(std::string_view bytes) { out_ += bytes; }
  std::size_t size() const { return out_.size(); }
  std::string take() { return std::exchange(out_, {}); }

 private:
  char separator_;
  bool is_in_record_ = false;
  std::string out_;
};

}  // namespace resalehub::csv
