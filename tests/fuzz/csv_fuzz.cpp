// Fuzzes the reader of CSV files: their encoding, their records, and the numbers, HTML and
// addresses in their cells.

#include <algorithm>
#include <string>

#include "gateway/api/catalog/imports/csv.hpp"
#include "gateway/api/catalog/imports/html_text.hpp"
#include "gateway/api/catalog/imports/picture_urls.hpp"
#include "gateway/api/catalog/imports/text_encoding.hpp"
#include "tests/fuzz/fuzzers.hpp"

namespace resalehub::fuzz {
namespace {

void check_decimal(std::string_view cell) {
  for (int decimals = 0; decimals <= 3; ++decimals) {
    const auto units = csv::read_decimal(cell, decimals);
    if (!units) continue;
    for (const char mark : {'.', ','}) {
      const auto again = csv::read_decimal(csv::decimal_text(*units, decimals, mark), decimals);
      check(again && *again == *units, "a number is read as it was written");
    }
  }
}

void check_record(const std::vector<std::string>& cells, char separator) {
  std::string written;
  csv::append_record(written, cells, separator);
  const auto first = written[written.starts_with('"') ? 1 : 0];
  check(first != '=' && first != '+' && first != '@', "a written cell is no formula");
  // decode_text() would do this, but it is slow.
  written.erase(written.size() - 2, 1);
  std::string_view rest = written;
  const auto again = csv::take_record(rest, separator);
  check(again && *again == cells && rest.empty(), "a record is read as it was written");
}

void check_html_and_addresses(std::string_view text) {
  const auto plain = html_to_text(text);
  check(is_valid_utf8(plain), "the text of HTML is UTF-8");
  check(!plain.starts_with('\n') && plain.find("\n\n\n") == plain.npos, "it has no empty runs");
  const auto is_http_url = [](const std::string& url) {
    return (url[0] == 'h' || url[0] == 'H') &&
           std::ranges::all_of(url, [](char c) { return c > ' ' && c <= '~'; });
  };
  for (const auto& url : listing_files::split_picture_urls(text).urls) {
    check(is_http_url(url), "an address is printable");
    const auto next = listing_files::follow_location(url, text.substr(text.rfind(' ') + 1));
    check(!next || is_http_url(*next), "a redirect leads to a printable address");
  }
}

}  // namespace

bool fuzz_csv(std::string_view input) {
  const auto decoded = decode_text(input);
  if (!decoded) return false;
  const auto& text = decoded->text;
  check(is_valid_utf8(text), "decoded text is UTF-8");
  check(text.find_first_of("\r\0", 0, 2) == input.npos, "decoded text has no CR and no NUL");
  check_html_and_addresses(text);
  const char separator = ",;\t"[input.size() % 3];
  for (std::string_view rest = text; !rest.empty();) {
    const auto before = rest.size();
    const auto cells = csv::take_record(rest, separator);
    if (!cells) return false;
    check(rest.size() < before, "a record consumes text");
    check_record(*cells, separator);
    check_decimal(cells->back());
  }
  return !text.empty();
}

}  // namespace resalehub::fuzz
