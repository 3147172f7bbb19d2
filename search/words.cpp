#include "search/words.hpp"

#include <libstemmer.h>
#include <utf8proc.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <memory>

#include "base/check.hpp"
#include "base/utf8.hpp"

namespace resalehub::search {
namespace {

const unsigned char* bytes_of(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

/// Returns the code point at the offset `at`, and advances `at`.
std::int32_t take_code_point(std::string_view text, std::size_t& at) {
  std::int32_t point = bytes_of(text)[at];
  const auto left = static_cast<utf8proc_ssize_t>(text.size() - at);
  const auto size = point < 0x80 ? 1 : utf8proc_iterate(bytes_of(text) + at, left, &point);
  at += size > 0 ? size : 1;
  return size > 0 ? point : ' ';
}

bool is_small_letter(int point) { return point >= 'a' && point <= 'z'; }

bool is_part_of_word(std::int32_t point) {
  if (point < 0x80) return is_small_letter(point | 0x20) || (point >= '0' && point <= '9');
  const auto category = utf8proc_category(point);  // letters, marks and numbers are consecutive
  return category >= UTF8PROC_CATEGORY_LU && category <= UTF8PROC_CATEGORY_NO;
}

using replacements = std::initializer_list<std::pair<std::string_view, std::string_view>>;
std::string replace_letters(std::string word, replacements pairs) {
  for (const auto& [letter, spelling] : pairs)
    for (auto at = word.find(letter); at != std::string::npos; at = word.find(letter, at))
      word.replace(at, letter.size(), spelling);
  return word;
}

std::string fold(const std::string& lower_case) {
  if (std::all_of(lower_case.begin(), lower_case.end(), is_small_letter)) return lower_case;
  constexpr int options =
      UTF8PROC_CASEFOLD | UTF8PROC_COMPAT | UTF8PROC_DECOMPOSE | UTF8PROC_STRIPMARK;
  utf8proc_uint8_t* mapped = nullptr;
  const auto size = utf8proc_map(bytes_of(lower_case), std::ssize(lower_case), &mapped,
                                 static_cast<utf8proc_option_t>(options));
  auto folded = size > 0 ? std::string(mapped, mapped + size) : lower_case;
  std::free(mapped);
  return replace_letters(std::move(folded), {{"œ", "oe"}, {"æ", "ae"}, {"ø", "o"}});
}

std::string stem_of(std::string_view folded, listing::language language) {
  // A stemmer has state, so each thread needs its own.
  thread_local std::array<std::shared_ptr<sb_stemmer>, enum_values<listing::language>.size()> all;
  auto& stemmer = all[static_cast<std::size_t>(language)];
  if (!stemmer)
    stemmer.reset(sb_stemmer_new(std::string{name_of(language)}.c_str(), "UTF_8"),
                  sb_stemmer_delete);
  check(stemmer != nullptr, "libstemmer has all languages of listings");
  const auto* begin =
      sb_stemmer_stem(stemmer.get(), bytes_of(folded), static_cast<int>(folded.size()));
  check(begin != nullptr, "libstemmer has enough memory");
  std::string stem(begin, begin + sb_stemmer_length(stemmer.get()));
  // Snowball keeps the plural of "vélos", "Autos" and "bijoux".
  const bool has_plural = stem.size() > 3 && (stem.back() == 's' || stem.back() == 'x') &&
                          stem.find_last_of("aeiouy") == stem.size() - 2;
  if (has_plural) stem.pop_back();
  return stem;
}

/// A typo is a wrong, missing or additional letter, or two swapped letters.
bool is_within_typos(std::string_view a, std::string_view b, std::size_t typos) {
  if (a.size() > b.size() + typos || b.size() > a.size() + typos) return false;
  const auto same = std::mismatch(a.begin(), a.end(), b.begin(), b.end()).first - a.begin();
  a.remove_prefix(same);
  b.remove_prefix(same);
  if (a.empty() || b.empty()) return true;
  if (typos == 0) return false;
  const auto skip = [&](std::size_t of_a, std::size_t of_b) {
    return is_within_typos(a.substr(of_a), b.substr(of_b), typos - 1);
  };
  const bool is_swapped = a.size() > 1 && b.size() > 1 && a[0] == b[1] && a[1] == b[0];
  return skip(1, 1) || skip(1, 0) || skip(0, 1) || (is_swapped && skip(2, 2));
}

}  // namespace

std::vector<std::string_view> split_words(std::string_view text, std::size_t words_max) {
  std::vector<std::string_view> words;
  words.reserve(std::min(words_max, text.size() / 4));
  for (std::size_t at = 0; at < text.size() && words.size() < words_max;) {
    const auto begin = at;
    auto end = at;
    while (at < text.size() && is_part_of_word(take_code_point(text, at))) end = at;
    if (end > begin) words.push_back(utf8_prefix(text.substr(begin, end - begin), word_bytes_max));
  }
  return words;
}

std::string to_lower_case(std::string_view word) {
  if (std::all_of(word.begin(), word.end(), is_small_letter)) return std::string{word};
  std::string lower;
  for (std::size_t at = 0; at < word.size();) {
    std::array<utf8proc_uint8_t, 4> bytes{};
    const auto size =
        utf8proc_encode_char(utf8proc_tolower(take_code_point(word, at)), bytes.data());
    lower.append(reinterpret_cast<const char*>(bytes.data()), size);
  }
  return lower;
}

std::vector<std::string> terms_of(std::string_view word,
                                  std::optional<listing::language> language) {
  std::vector<std::string> terms;
  const auto add = [&](std::string term) {
    if (std::find(terms.begin(), terms.end(), term) == terms.end())
      terms.push_back(std::move(term));
  };
  const auto lower = to_lower_case(word);
  add(fold(lower));
  add(fold(replace_letters(lower, {{"ä", "ae"}, {"ö", "oe"}, {"ü", "ue"}})));
  for (std::size_t i = 0, spellings = terms.size(); i < spellings; ++i)
    for (const auto each : enum_values<listing::language>)
      if (language.value_or(each) == each) add(stem_of(terms[i], each));
  return terms;
}

bool approximates(std::string_view typed, std::string_view term) {
  if (typed.size() < 3 || !term.starts_with(typed.front())) return false;
  if (term.starts_with(typed)) return true;
  // Another digit is another size or model, not a typo.
  return typed.size() >= 4 && is_within_typos(typed, term, typed.size() >= 8 ? 2 : 1) &&
         std::all_of(typed.begin(), typed.end(), is_small_letter);
}

}  // namespace resalehub::search
