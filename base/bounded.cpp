#include "base/bounded.hpp"

#include <utf8proc.h>

#include <algorithm>
#include <cstdlib>

namespace resalehub {
namespace {

field_problem invalid_text_problem(std::string sentence) {
  return {.pointer = {}, .code = code::validation_failed, .detail = std::move(sentence)};
}

field_problem length_problem(std::size_t min, std::size_t max) {
  if (min == max) return invalid_text_problem("must have " + std::to_string(max) + " characters");
  if (min == 0)
    return invalid_text_problem("must have at most " + std::to_string(max) + " characters");
  return invalid_text_problem("must have " + std::to_string(min) + " to " + std::to_string(max) +
                              " characters");
}

constexpr utf8proc_int32_t malformed = -1;

/// Removes one code point from the front of `rest`; returns `malformed` for invalid UTF-8.
utf8proc_int32_t take_code_point(std::string_view& rest) {
  utf8proc_int32_t point = malformed;
  const auto used = utf8proc_iterate(reinterpret_cast<const utf8proc_uint8_t*>(rest.data()),
                                     static_cast<utf8proc_ssize_t>(rest.size()), &point);
  if (used <= 0) return malformed;
  rest.remove_prefix(static_cast<std::size_t>(used));
  return point;
}

/// Returns the number of code points in the text, or nothing for invalid UTF-8.
std::optional<std::size_t> count_code_points(std::string_view text) {
  std::size_t count = 0;
  while (!text.empty()) {
    if (take_code_point(text) == malformed) return std::nullopt;
    ++count;
  }
  return count;
}

bool is_bidi_control(utf8proc_int32_t point) {
  return (point >= 0x202A && point <= 0x202E) || (point >= 0x2066 && point <= 0x2069);
}

/// Returns true for characters that Unicode calls letters or symbols, but that are drawn as empty
/// space.
bool is_blank_letter(utf8proc_int32_t point) {
  constexpr utf8proc_int32_t blanks[] = {0x115F, 0x1160, 0x2800, 0x3164, 0xFFA0};
  return std::find(std::begin(blanks), std::end(blanks), point) != std::end(blanks);
}

/// Returns true for unassigned code points that Unicode reserves for invisible characters
/// (Default_Ignorable_Code_Point).
bool is_unassigned_invisible(utf8proc_int32_t point) {
  return point == 0x2065 || (point >= 0xFFF0 && point <= 0xFFF8) ||
         (point >= 0xE0000 && point <= 0xE0FFF);
}

bool is_visible(utf8proc_int32_t point, utf8proc_category_t category) {
  switch (category) {
    // A code point that utf8proc does not know may be a newer character, such as an emoji.
    case UTF8PROC_CATEGORY_CN: return !is_unassigned_invisible(point);
    case UTF8PROC_CATEGORY_CC:
    case UTF8PROC_CATEGORY_CF:
    case UTF8PROC_CATEGORY_CS:
    case UTF8PROC_CATEGORY_MN:
    case UTF8PROC_CATEGORY_ME:
    case UTF8PROC_CATEGORY_ZS:
    case UTF8PROC_CATEGORY_ZL:
    case UTF8PROC_CATEGORY_ZP: return false;
    default: return !is_blank_letter(point);
  }
}

/// Returns whether the text is prose that people paste from elsewhere. Such a text is cleaned of
/// direction marks and line separators; a text of another form is refused if it contains them.
bool is_prose(text_form form) { return form == text_form::paragraph; }

bool is_trimmable_space(utf8proc_int32_t point, text_form form) {
  if (is_prose(form) && (point == '\n' || point == '\t')) return true;
  const bool is_break_or_tab =
      (point >= '\t' && point <= '\r') || point == 0x85 || point == 0x2028 || point == 0x2029;
  if (form == text_form::title && is_break_or_tab) return true;
  return utf8proc_category(point) == UTF8PROC_CATEGORY_ZS;
}

/// Removes outer white space. Expects valid UTF-8.
void trim(std::string& text, text_form form) {
  std::string_view rest = text;
  std::size_t begin = 0;
  std::size_t end = 0;
  bool started = false;
  while (!rest.empty()) {
    const std::size_t at = text.size() - rest.size();
    if (is_trimmable_space(take_code_point(rest), form)) continue;
    if (!started) begin = at;
    started = true;
    end = text.size() - rest.size();
  }
  text.resize(end);
  text.erase(0, begin);
}

/// Drops the marks that change the direction of text: unbalanced ones would reorder what stands
/// beside the text. Replaces line and paragraph separators by line feeds, or by spaces in a text of
/// one line. Expects valid UTF-8.
void clean_bidi_marks_and_separators(std::string& text, text_form form) {
  // In UTF-8, all direction marks and separators that are cleaned start with the byte E2.
  if (text.find('\xE2') == std::string::npos) return;
  std::string cleaned;
  for (std::string_view rest = text; !rest.empty();) {
    const auto character = rest;
    const auto point = take_code_point(rest);
    if (point == 0x2028 || point == 0x2029) cleaned += form == text_form::paragraph ? '\n' : ' ';
    else if (!is_bidi_control(point))
      cleaned += character.substr(0, character.size() - rest.size());
  }
  text = std::move(cleaned);
}

/// Replaces CR LF by LF.
void normalise_line_ends(std::string& text) {
  std::size_t kept = 0;
  for (std::size_t i = 0; i < text.size(); ++i)
    if (text[i] != '\r' || i + 1 == text.size() || text[i + 1] != '\n') text[kept++] = text[i];
  text.resize(kept);
}

/// Converts to Unicode's normalisation form C. Returns false when out of memory.
bool normalise_to_nfc(std::string& text) {
  const auto is_ascii = [](char c) { return static_cast<unsigned char>(c) < 0x80; };
  if (std::all_of(text.begin(), text.end(), is_ascii)) return true;
  constexpr auto nfc = static_cast<utf8proc_option_t>(UTF8PROC_STABLE | UTF8PROC_COMPOSE);
  utf8proc_uint8_t* composed = nullptr;
  const auto size = utf8proc_map(reinterpret_cast<const utf8proc_uint8_t*>(text.data()),
                                 static_cast<utf8proc_ssize_t>(text.size()), &composed, nfc);
  if (size < 0) return false;
  text.assign(reinterpret_cast<const char*>(composed), static_cast<std::size_t>(size));
  std::free(composed);
  return true;
}

/// Refuses control characters and others that hide or reorder text. Expects valid UTF-8.
std::optional<field_problem> check_characters(std::string_view text, text_form form) {
  bool visible = text.empty();
  while (!text.empty()) {
    const auto point = take_code_point(text);
    const auto category = utf8proc_category(point);
    if (form == text_form::paragraph && (point == '\n' || point == '\t')) continue;
    if (category == UTF8PROC_CATEGORY_CC || category == UTF8PROC_CATEGORY_ZL ||
        category == UTF8PROC_CATEGORY_ZP)
      return invalid_text_problem("must not contain control characters");
    if (is_bidi_control(point))
      return invalid_text_problem("must not contain bidirectional controls");
    if ((point & 0xFFFE) == 0xFFFE || (point >= 0xFDD0 && point <= 0xFDEF))
      return invalid_text_problem("must not contain noncharacters");
    visible = visible || is_visible(point, category);
  }
  if (!visible) return invalid_text_problem("must contain something visible");
  return std::nullopt;
}

/// Returns true for printable ASCII. Such a text needs no normalisation and contains no forbidden
/// characters, so validate_text() has a fast path for it.
bool is_printable_ascii(std::string_view text) {
  return std::all_of(text.begin(), text.end(), [](char c) { return c >= 0x20 && c <= 0x7E; });
}

std::optional<field_problem> trim_and_check_length(std::string& text, std::size_t min,
                                                   std::size_t max) {
  text.resize(text.find_last_not_of(' ') + 1);
  text.erase(0, text.find_first_not_of(' '));
  if (text.size() < min || text.size() > max) return length_problem(min, max);
  return std::nullopt;
}

std::optional<field_problem> validate_printable_ascii(std::string_view text, std::size_t min,
                                                      std::size_t max) {
  for (const char c : text)
    if (c < 0x21 || c > 0x7E) return invalid_text_problem("must be printable ASCII without spaces");
  if (text.size() < min || text.size() > max) return length_problem(min, max);
  return std::nullopt;
}

}  // namespace

std::optional<field_problem> validate_text(std::string& text, std::size_t min, std::size_t max,
                                           text_form form) {
  if (form == text_form::printable_ascii) return validate_printable_ascii(text, min, max);
  if (form != text_form::secret && is_printable_ascii(text))
    return trim_and_check_length(text, min, max);
  auto count = count_code_points(text);
  if (!count) return invalid_text_problem("must be UTF-8");
  if (text.find('\0') != std::string::npos) return invalid_text_problem("must not contain NUL");
  if (form != text_form::secret) {
    if (is_prose(form)) {
      clean_bidi_marks_and_separators(text, form);
      normalise_line_ends(text);
    }
    trim(text, form);
    // Normalisation joins at most four code points into one. Refuse a text that would still be too
    // long before this slow step.
    if (count = count_code_points(text); *count / 4 > max) return length_problem(min, max);
    if (!normalise_to_nfc(text)) return invalid_text_problem("cannot be normalised");
    count = count_code_points(text);
  }
  if (!count || *count < min || *count > max) return length_problem(min, max);
  return form == text_form::secret ? std::nullopt : check_characters(text, form);
}

}  // namespace resalehub
