#include "gateway/api/catalog/imports/text_encoding.hpp"

#include <algorithm>

#include "gateway/api/catalog/imports/code_pages.hpp"
#include "gateway/api/catalog/imports/csv.hpp"
#include "gateway/server/utf8_scan.hpp"

namespace resalehub {
namespace {

constexpr std::string_view save_as_utf8 = "Save it as UTF-8 (in Excel: \"CSV UTF-8\")";

bool is_utf8(std::string_view bytes) {
  utf8_scan scan;
  for (const char byte : bytes)
    if (!scan.validate_next(static_cast<unsigned char>(byte))) return false;
  return scan.at_character_boundary();
}

/// Recognises the accented Latin letters of UTF-8 inside of words. Asian code pages have the same
/// pairs of bytes, but seldom between two Latin letters.
bool has_utf8_letter(std::string_view bytes) {
  const auto is_ascii = [&](std::size_t at) {
    return at >= bytes.size() || static_cast<unsigned char>(bytes[at]) < 0x80;
  };
  for (std::size_t at = 0; at + 1 < bytes.size(); ++at)
    if (bytes[at] == '\xC3' && (bytes[at + 1] & 0xC0) == 0x80 && at > 0 && is_ascii(at - 1) &&
        is_ascii(at + 2))
      return true;
  return false;
}

/// Returns an empty name for any other file.
std::string find_unicode_form(std::string_view bytes) {
  using namespace std::string_view_literals;
  if (bytes.starts_with("\xFF\xFE\0\0"sv) || bytes.starts_with("\0\0\xFE\xFF"sv)) return "utf-32";
  if (bytes.starts_with("\xFF\xFE") || bytes.starts_with("\xFE\xFF")) return "utf-16";
  // Without a byte order mark, the zeros of the first two Latin letters show UTF-16.
  if (bytes.size() >= 4 && (bytes[0] == 0) != (bytes[1] == 0) &&
      (bytes[0] == 0) == (bytes[2] == 0) && (bytes[1] == 0) == (bytes[3] == 0))
    return bytes[0] == 0 ? "utf-16be" : "utf-16le";
  return bytes.starts_with(byte_order_mark) || is_utf8(bytes) ? "utf-8" : "";
}

problem not_text_problem() {
  return {code::validation_failed,
          "The file is not text in one encoding. " + std::string{save_as_utf8} + "."};
}

result<std::string> choose_code_page(std::string_view bytes, const encoding_hints& hints) {
  if (!hints.code_page.empty()) return hints.code_page;
  if (bytes.find('\0') != std::string_view::npos || has_utf8_letter(bytes))
    return not_text_problem();
  if (auto certain = code_pages::detect(bytes, hints.languages)) return *std::move(certain);
  std::vector<std::string> names;
  std::vector<std::string> samples;
  for (auto& one : code_pages::list_readings(bytes)) {
    names.push_back(std::move(one.code_page));
    samples.push_back(std::move(one.sample));
  }
  return problem{code::validation_failed,
                 "The encoding of the file is not certain. " + std::string{save_as_utf8} + "."}
      .with("encodings", std::move(names))
      .with("samples", std::move(samples));
}

}  // namespace

result<decoded_text> decode_text(std::string_view bytes, const encoding_hints& hints) {
  auto encoding = find_unicode_form(bytes);
  if (encoding.empty()) {
    TRY(code_page, choose_code_page(bytes, hints));
    encoding = std::move(code_page);
  }
  auto text = code_pages::to_utf8(bytes, encoding);
  if (!text || text->find('\0') != std::string::npos) return not_text_problem();
  if (text->starts_with(byte_order_mark)) text->erase(0, byte_order_mark.size());
  return decoded_text{.text = csv::replace_all(csv::replace_all(*text, "\r\n", "\n"), "\r", "\n"),
                      .encoding = std::move(encoding)};
}

}  // namespace resalehub
