#include "gateway/api/shared/csv_writer.hpp"

#include <cstdlib>

namespace resalehub::csv {

bool looks_like_formula(std::string_view cell) {
  const auto first = cell.find_first_not_of("' \t\r\n");
  return first != cell.npos && std::string_view{"=+-@"}.find(cell[first]) != cell.npos;
}

std::string decimal_text(std::int64_t units, int decimals, char decimal_mark) {
  const auto places = static_cast<std::size_t>(decimals);
  auto out = std::to_string(std::abs(units));
  if (out.size() <= places) out.insert(0, places + 1 - out.size(), '0');
  if (places > 0) out.insert(out.size() - places, 1, decimal_mark);
  return units < 0 ? '-' + out : out;
}

writer& writer::text(std::string_view cell) {
  return looks_like_formula(cell) ? literal(std::string{"'"}.append(cell)) : literal(cell);
}

writer& writer::number(std::int64_t units, int decimals) {
  return literal(decimal_text(units, decimals, separator_ == ';' ? ',' : '.'));
}

writer& writer::amount(const money& value) {
  return number(value.amount, value.currency.decimal_places());
}

writer& writer::time(instant at) {
  const auto whole = to_rfc3339(at);
  return literal(whole.substr(0, 10) + ' ' + whole.substr(11, 8));
}

void writer::end_record() {
  out_ += "\r\n";
  is_in_record_ = false;
}

writer& writer::literal(std::string_view cell) {
  if (std::exchange(is_in_record_, true)) out_ += separator_;
  if (cell.find_first_of("\",;\t\r\n") == cell.npos) {
    out_ += cell;
    return *this;
  }
  out_ += '"';
  for (const char c : cell) out_.append(c == '"' ? 2 : 1, c);
  out_ += '"';
  return *this;
}

}  // namespace resalehub::csv
