#include "search/words.hpp"

#include <unicode/brkiter.h>
#include <unicode/normalizer2.h>
#include <unicode/translit.h>
#include <unicode/uchar.h>
#include <unicode/uscript.h>
#include <unicode/utf8.h>

#include <algorithm>
#include <array>
#include <memory>

#include "base/check.hpp"
#include "base/utf8.hpp"

namespace resalehub::search {
namespace {

constexpr char32_t soft_hyphen = 0xAD;

char ascii_lower_case(char letter) {
  return letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
}

char32_t take_wide_code_point(std::string_view text, std::size_t& at) {
  UChar32 point = 0;
  U8_NEXT_OR_FFFD(reinterpret_cast<const std::uint8_t*>(text.data()), at, text.size(), point);
  return static_cast<char32_t>(point);
}

/// Returns the code point at the offset `at`, and advances `at`.
[[gnu::always_inline]] inline char32_t take_code_point(std::string_view text, std::size_t& at) {
  if (static_cast<unsigned char>(text[at]) < 0x80) return static_cast<char32_t>(text[at++]);
  return take_wide_code_point(text, at);
}

bool has_category(char32_t point, std::uint32_t categories) {
  return (U_GET_GC_MASK(static_cast<UChar32>(point)) & categories) != 0;
}

[[gnu::always_inline]] inline bool begins_word(char32_t point) {
  if (point >= 0x80) return has_category(point, U_GC_L_MASK | U_GC_N_MASK);
  return (point | 0x20) - 'a' < 26 || point - '0' < 10;
}

[[gnu::always_inline]] inline bool continues_word(char32_t point) {
  if (point < 0x80) return begins_word(point);
  return point == soft_hyphen || has_category(point, U_GC_L_MASK | U_GC_N_MASK | U_GC_M_MASK);
}

UScriptCode script_of(UChar32 point) {
  UErrorCode status = U_ZERO_ERROR;
  return uscript_getScript(point, &status);
}

/// Appends the words that ICU finds in a run of letters.
void break_run(std::string_view run, std::vector<std::string_view>& words) {
  UErrorCode status = U_ZERO_ERROR;
  // An iterator has state, so each thread needs its own.
  thread_local const std::unique_ptr<icu::BreakIterator> breaks{
      icu::BreakIterator::createWordInstance(icu::Locale::getRoot(), status)};
  const icu::LocalUTextPointer text{utext_openUTF8(nullptr, run.data(), std::ssize(run), &status)};
  check(breaks != nullptr && U_SUCCESS(status), "ICU has its rules for words");
  breaks->setText(text.getAlias(), status);
  for (auto begin = breaks->first(), end = breaks->next(); end != icu::BreakIterator::DONE;
       begin = end, end = breaks->next())
    words.push_back(utf8_prefix(run.substr(begin, end - begin), word_bytes_max));
}

/// In these scripts, people often leave the marks out.
bool has_optional_marks(UScriptCode script) {
  return script == USCRIPT_LATIN || script == USCRIPT_GREEK || script == USCRIPT_CYRILLIC ||
         script == USCRIPT_HEBREW || script == USCRIPT_ARABIC;
}

/// Replaces the Latin letters that have no decomposition, such as ł, ø and æ.
void spell_in_ascii(icu::UnicodeString& text) {
  UErrorCode status = U_ZERO_ERROR;
  thread_local const std::unique_ptr<icu::Transliterator> to_ascii{
      icu::Transliterator::createInstance("Latin-ASCII", UTRANS_FORWARD, status)};
  check(to_ascii != nullptr, "ICU has the transliterator Latin-ASCII");
  to_ascii->transliterate(text);
}

}  // namespace

std::vector<std::string_view> split_words(std::string_view text, std::size_t words_max) {
  std::vector<std::string_view> words;
  words.reserve(std::min(words_max, text.size() / 4));
  for (std::size_t at = 0; at < text.size() && words.size() < words_max;) {
    const auto begin = at;
    const auto first = take_code_point(text, at);
    if (!begins_word(first)) {
      if (is_emoji(first)) words.push_back(text.substr(begin, at - begin));
      continue;
    }
    bool needs_dictionary = is_written_without_spaces(first);
    for (auto next = at; next < text.size(); at = next) {
      const auto point = take_code_point(text, next);
      if (!continues_word(point)) break;
      needs_dictionary = needs_dictionary || (point >= 0x80 && is_written_without_spaces(point));
    }
    const auto run = text.substr(begin, at - begin);
    if (needs_dictionary) break_run(run, words);
    else words.push_back(utf8_prefix(run, word_bytes_max));
  }
  words.resize(std::min(words_max, words.size()));
  return words;
}

std::vector<std::string_view> split_at_digits(std::string_view word) {
  std::vector<std::string_view> parts;
  constexpr unsigned char first_byte_of_arabic_digits = 0xD9;  // the first ones beyond ASCII
  if (std::ranges::none_of(word, [](unsigned char byte) {
        return (byte >= '0' && byte <= '9') || byte >= first_byte_of_arabic_digits;
      }))
    return parts;
  std::size_t begin = 0;
  bool was_digit = false;
  for (std::size_t at = 0; at < word.size();) {
    const auto end = at;
    const auto point = take_code_point(word, at);
    const bool is_now_digit = point < 0x80 ? point - '0' < 10 : is_digit(point);
    if (end > 0 && is_now_digit != was_digit) {
      parts.push_back(word.substr(begin, end - begin));
      begin = end;
    }
    was_digit = is_now_digit;
  }
  if (begin > 0) parts.push_back(word.substr(begin));
  return parts;
}

std::vector<std::string_view> split_title(std::string_view title) {
  std::vector<std::string_view> words;
  for (const auto word : split_words(title, title_words_max)) {
    const auto parts = split_at_digits(word);
    if (parts.empty()) words.push_back(word);
    words.insert(words.end(), parts.begin(), parts.end());
  }
  words.resize(std::min(title_words_max, words.size()));
  return words;
}

bool is_ascii(std::string_view text) {
  return std::ranges::all_of(text, [](unsigned char byte) { return byte < 0x80; });
}

std::string to_lower_case(std::string_view word) {
  if (is_ascii(word)) {
    std::string lower{word};
    std::ranges::transform(lower, lower.begin(), [](char one) { return ascii_lower_case(one); });
    return lower;
  }
  std::string lower;
  for (std::size_t at = 0; at < word.size();) {
    const auto point = take_code_point(word, at);
    if (point < 0x80) {
      lower += ascii_lower_case(static_cast<char>(point));
      continue;
    }
    std::array<char, U8_MAX_LENGTH> bytes{};
    std::size_t size = 0;
    const auto small = u_tolower(static_cast<UChar32>(point));
    U8_APPEND_UNSAFE(bytes, size, small);
    lower.append(bytes.data(), size);
  }
  return lower;
}

std::string fold(std::string_view text) {
  if (is_ascii(text)) return to_lower_case(text);
  UErrorCode status = U_ZERO_ERROR;
  const auto* folding = icu::Normalizer2::getInstance(nullptr, "nfkc_cf", UNORM2_DECOMPOSE, status);
  const auto* composition = icu::Normalizer2::getNFCInstance(status);
  check(U_SUCCESS(status), "ICU has its tables for normalisation");
  const auto decomposed = folding->normalize(icu::UnicodeString::fromUTF8(text), status);
  icu::UnicodeString kept;
  bool has_special_latin = false;
  auto script = USCRIPT_COMMON;
  for (std::int32_t at = 0; at < decomposed.length(); at = decomposed.moveIndex32(at, 1)) {
    const auto point = decomposed.char32At(at);
    if (u_charType(point) != U_NON_SPACING_MARK) {
      script = script_of(point);
      has_special_latin = has_special_latin || (script == USCRIPT_LATIN && point >= 0x80);
    } else if (has_optional_marks(script)) {
      continue;
    }
    kept.append(point);
  }
  if (has_special_latin) spell_in_ascii(kept);
  std::string folded;
  composition->normalize(kept, status).toUTF8String(folded);
  // Folding removes invisible letters, but a word never becomes empty.
  return to_lower_case(folded.empty() ? text : folded);
}

std::u32string code_points_of(std::string_view text) {
  std::u32string points;
  for (std::size_t at = 0; at < text.size();) points += take_code_point(text, at);
  return points;
}

bool is_digit(char32_t point) {
  return point < 0x80 ? point >= '0' && point <= '9' : has_category(point, U_GC_ND_MASK);
}

bool is_emoji(char32_t point) {
  return point >= 0x80 &&
         u_hasBinaryProperty(static_cast<UChar32>(point), UCHAR_EMOJI_PRESENTATION) != 0;
}

bool is_written_without_spaces(char32_t point) {
  constexpr char32_t first_of_thai = 0x0E00;  // no earlier script is such a one
  if (point < first_of_thai) return false;
  const auto script = script_of(static_cast<UChar32>(point));
  return uscript_breaksBetweenLetters(script) != 0;
}

}  // namespace resalehub::search
