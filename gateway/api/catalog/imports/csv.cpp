#include "gateway/api/catalog/imports/csv.hpp"

#include <algorithm>
#include <charconv>
#include <optional>

namespace resalehub::csv {
namespace {

constexpr auto npos = std::string_view::npos;
constexpr std::string_view no_break_space = "\u00a0";
constexpr std::string_view digits = "0123456789";

/// The cells of a listing have no types, so a negative number must not get an apostrophe.
bool needs_apostrophe(std::string_view cell) {
  if (!looks_like_formula(cell)) return false;
  const auto sign = cell.find_first_of("=+-@");
  return cell[sign] != '-' || cell.find_first_not_of("0123456789.,", sign + 1) != npos;
}

/// Returns the digits of a number that may have `mark` or spaces between groups of three.
std::optional<std::string> without_grouping(std::string_view whole, char mark) {
  if (whole.find_first_not_of(digits) == npos) return std::string{whole};
  if (whole.size() % 4 == 0 || whole.starts_with('0')) return std::nullopt;
  std::string out;
  for (std::size_t at = 0; at < whole.size(); ++at) {
    if ((whole.size() - at) % 4 != 0) out += whole[at];
    else if (whole[at] != mark && whole[at] != ' ') return std::nullopt;
  }
  return out;
}

/// Turns the whole price "120,-" into "120,00".
std::string with_zeros_for_dash(std::string number) {
  const auto mark = number.find_last_of(".,");
  if (mark == npos || number.find_first_of(digits) > mark) return number;
  for (const auto* dash : {"-", "--", "\u2013", "\u2014"})
    if (number.substr(mark + 1) == dash) return number.substr(0, mark + 1) + "00";
  return number;
}

bool has_exponent(std::string_view number) {
  const auto at = number.find_first_of("eE");
  return at != npos && at > 0 && number.find_first_not_of("0123456789.,") == at &&
         at + 1 < number.size() && number.find_first_not_of("0123456789+-", at + 1) == npos;
}

/// Returns nothing unless `text` is an unsigned number with this decimal mark.
std::optional<std::int64_t> read_with_mark(std::string_view text, char mark, int decimals) {
  const auto at = text.find(mark);
  auto number = without_grouping(text.substr(0, at), mark == '.' ? ',' : '.');
  std::string fraction{at == npos ? "" : text.substr(at + 1)};
  const auto places = static_cast<std::size_t>(decimals);
  if (!number || text.find_first_of(digits) == npos ||
      fraction.find_first_not_of('0', places) != npos)
    return std::nullopt;
  fraction.resize(places, '0');
  *number += fraction;
  std::int64_t units = 0;
  if (number->find_first_not_of(digits) != npos ||
      std::from_chars(number->data(), number->data() + number->size(), units).ec != std::errc{})
    return std::nullopt;
  return units;
}

}  // namespace

std::string replace_all(std::string_view text, std::string_view from, std::string_view to) {
  std::string out;
  for (auto at = text.find(from); at != npos; at = text.find(from)) {
    out.append(text.substr(0, at)).append(to);
    text.remove_prefix(at + from.size());
  }
  return out.append(text);
}

std::string_view trim(std::string_view text) {
  for (auto before = npos; text.size() != before;) {
    before = text.size();
    for (const auto space : {std::string_view{" "}, std::string_view{"\t"}, no_break_space}) {
      if (text.starts_with(space)) text.remove_prefix(space.size());
      if (text.ends_with(space)) text.remove_suffix(space.size());
    }
  }
  return text;
}

result<std::vector<std::string>> take_record(std::string_view& text, char separator) {
  const std::string ends{separator, '\n'};
  std::vector<std::string> cells;
  for (bool has_more = true; has_more;) {
    if (cells.size() == cells_max)
      return problem{code::validation_failed, "the line has too many cells"};
    text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
    std::size_t closing = 0;
    if (text.starts_with('"')) {
      closing = text.find('"', 1);
      while (closing != npos && text.substr(closing).starts_with("\"\""))
        closing = text.find('"', closing + 2);
    }
    const auto end = std::min(text.find_first_of(ends, closing), text.size());
    std::string cell{trim(text.substr(0, end))};
    if (closing != 0) {
      if (closing + 1 != cell.size())
        return problem{code::validation_failed,
                       "a cell that starts with a quotation mark must end with one"};
      cell = replace_all(trim(text.substr(1, closing - 1)), "\"\"", "\"");
    }
    if (cell.starts_with('\'') && needs_apostrophe(cell)) cell.erase(0, 1);
    cells.push_back(std::move(cell));
    has_more = text.substr(end).starts_with(separator);
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return cells;
}

void append_record(std::string& out, const std::vector<std::string>& cells, char separator) {
  writer record{separator};
  for (const auto& cell : cells) {
    if (needs_apostrophe(cell)) record.text(cell);
    else record.literal(cell);
  }
  record.end_record();
  out += record.take();
}

result<std::int64_t> read_decimal(std::string_view text, int decimals) {
  auto plain = with_zeros_for_dash(replace_all(text, "\u2212", "-"));
  for (const auto* space : {"\u00a0", "\u202f", "\u2019", "'"})
    plain = replace_all(plain, space, " ");
  const int sign = plain.starts_with('-') ? -1 : 1;
  if (sign < 0) plain.erase(0, 1);
  // One mark before three digits separates decimals if there are so many, and thousands if there
  // are none. Otherwise the number may be large, or not rounded.
  const auto mark = plain.find_first_of(".,");
  const bool is_ambiguous = mark != npos && mark + 4 == plain.size();
  if (is_ambiguous && (decimals == 1 || decimals == 2))
    return problem{code::validation_failed,
                   "is ambiguous; write it with two decimal places, or without a separator"};
  const char first_try = is_ambiguous && (plain[mark] == ',') == (decimals > 0) ? ',' : '.';
  auto units = read_with_mark(plain, first_try, decimals);
  if (!units) units = read_with_mark(plain, first_try == '.' ? ',' : '.', decimals);
  if (units) return sign * *units;
  // A spreadsheet rounds the numbers that it saves like this.
  if (has_exponent(plain))
    return problem{code::validation_failed, "has an exponent; write all of its digits"};
  if (decimals == 0) return problem{code::validation_failed, "must be a whole number"};
  return problem{code::validation_failed,
                 "must be a number with at most " + std::to_string(decimals) + " decimal places"};
}

result<bool> read_yes_or_no(std::string_view text) {
  auto word = replace_all(text, "\u00cd", "\u00ed");  // the capital of the Spanish word
  for (auto& c : word) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  for (const auto* yes :
       {"1", "yes", "true", "ja", "wahr", "oui", "vrai", "s\u00ed", "si", "verdadero"})
    if (word == yes) return true;
  for (const auto* no : {"0", "no", "false", "nein", "falsch", "non", "faux", "falso"})
    if (word == no) return false;
  return problem{code::validation_failed, "must be yes or no"};
}

}  // namespace resalehub::csv
