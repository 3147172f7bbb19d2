#pragma once
/// Reads CSV as spreadsheets save it, and writes CSV that is safe to open in one (RFC 4180). Pure
/// functions, any thread.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"
#include "gateway/api/shared/csv_writer.hpp"

namespace resalehub::csv {

/// A sheet of Excel has this many columns.
inline constexpr std::size_t cells_max = 16'384;

std::string replace_all(std::string_view text, std::string_view from, std::string_view to);

/// Removes spaces, tabs and no-break spaces at both ends.
std::string_view trim(std::string_view text);

/// Removes the first record from `text` (see text_encoding.hpp) and returns its cells, trimmed and
/// without the apostrophe that `append_record` adds. Fails if a quotation mark is not closed, or if
/// the record has more than `cells_max` cells.
result<std::vector<std::string>> take_record(std::string_view& text, char separator);

/// Puts an apostrophe before each cell that a spreadsheet would run as a formula.
void append_record(std::string& out, const std::vector<std::string>& cells, char separator);

/// Reads a number such as 1234.5, 1,234.50, 1.234,50 or 120,- in units of 10^-`decimals`. Fails for
/// 1,234 if it has two possible meanings, and for more decimal places unless they are zeros.
result<std::int64_t> read_decimal(std::string_view text, int decimals);

/// Reads 1 and 0, and yes, no, true and false in English, German, French and Spanish.
result<bool> read_yes_or_no(std::string_view text);

}  // namespace resalehub::csv
