#include "gateway/api/catalog/imports/code_pages.hpp"

#include <unicode/uchar.h>
#include <unicode/ucnv.h>
#include <unicode/ucsdet.h>
#include <unicode/ulocdata.h>
#include <unicode/uniset.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <ranges>
#include <set>

#include "gateway/messages/message_icu.hpp"

namespace resalehub::code_pages {
namespace {

struct code_page {
  const char* name;
  std::string_view languages;
  bool resembles_western = false;  ///< its texts may look like words in Windows-1252
};

constexpr std::string_view western_languages = "en de fr es it pt nl da sv no";
constexpr std::string_view central_languages = "pl cs sk hu ro sl hr";
constexpr code_page pages[] = {{"windows-1252", western_languages},
                               {"windows-1250", central_languages, true},
                               {"windows-1254", "tr", true},
                               {"windows-1257", "lt lv et", true},
                               {"windows-1251", "ru uk bg sr"},
                               {"windows-1253", "el"},
                               {"windows-1255", "he"},
                               {"windows-1256", "ar fa"},
                               {"windows-874", "th"},
                               {"iso-8859-15", western_languages},
                               {"iso-8859-2", central_languages},
                               {"koi8-r", "ru"},
                               {"macintosh", western_languages},
                               {"ibm850", western_languages},
                               {"shift_jis", "ja"},
                               {"euc-jp", "ja"},
                               {"gb18030", "zh"},
                               {"big5", "zh_Hant"},
                               {"windows-949", "ko"}};
constexpr const code_page& western = pages[0];

std::optional<icu::UnicodeString> convert(std::string_view bytes, const char* encoding) {
  auto status = U_ZERO_ERROR;
  const icu::LocalUConverterPointer converter{ucnv_open(encoding, &status)};
  ucnv_setToUCallBack(converter.getAlias(), UCNV_TO_U_CALLBACK_STOP, nullptr, nullptr, nullptr,
                      &status);
  icu::UnicodeString text{bytes.data(), static_cast<std::int32_t>(bytes.size()),
                          converter.getAlias(), status};
  if (has_failed(status)) return std::nullopt;
  return text;
}

/// Returns the cells that are not ASCII. The names of columns and categories are often English, and
/// would mislead the detector.
std::string special_cells(std::string_view bytes) {
  std::string out = " ";
  while (!bytes.empty()) {
    const auto cell = bytes.substr(0, bytes.find_first_of(",;\"\t\r\n"));
    if (std::ranges::any_of(cell, [](unsigned char byte) { return byte >= 0x80; }))
      out.append(cell).append(" ");
    bytes.remove_prefix(std::min(cell.size() + 1, bytes.size()));
  }
  return out;
}

/// Returns the letters of these languages, which are separated by spaces.
icu::UnicodeSet alphabet_of(std::string_view languages) {
  icu::UnicodeSet all;
  for (const auto language : std::views::split(languages, ' ')) {
    auto status = U_ZERO_ERROR;
    const icu::LocalULocaleDataPointer data{
        ulocdata_open(std::string{language.begin(), language.end()}.c_str(), &status)};
    icu::UnicodeSet letters;
    ulocdata_getExemplarSet(data.getAlias(), letters.toUSet(), USET_ADD_CASE_MAPPINGS,
                            ULOCDATA_ES_STANDARD, &status);
    all.addAll(letters);
  }
  return all;
}

bool is_letter(char16_t c) { return u_isalpha(c) != 0; }

/// Returns false if no word has this letter or sign at this place, as in "£ó¿ko" and "StŸhle".
bool fits_in_place(const icu::UnicodeString& text, std::int32_t at,
                   const icu::UnicodeSet& letters) {
  constexpr std::u16string_view inside_words = u"’´–—…·•×、。，・「」（）！？：\u00a0\u00ad\u3000";
  constexpr std::u16string_view before_words = u"‘“„«»‹›¿¡°µ";
  constexpr std::u16string_view after_words = u"‘“”«»‹›®™©°²³€ºª";
  constexpr std::u16string_view nowhere = u"¤¯¸¨Ÿ";  // letters and signs of other code pages
  const auto c = text[at];
  const auto before = text[at - 1];
  const auto after = text[at + 1];
  const auto is_in = [c](std::u16string_view set) {
    return set.find(c) != std::u16string_view::npos;
  };
  if (is_in(nowhere)) return false;
  if (is_letter(c) && !is_in(before_words) && !is_in(after_words)) {
    const bool breaks_case = u_isupper(c) != 0
                                 ? u_islower(before) != 0
                                 : u_islower(c) != 0 && !is_letter(before) && u_isupper(after) != 0;
    return letters.contains(c) != 0 && !breaks_case;
  }
  if (is_in(inside_words)) return true;
  if (u_iscntrl(c) != 0 || (is_letter(before) && is_letter(after))) return false;
  return (!is_letter(before) || is_in(after_words)) && (!is_letter(after) || is_in(before_words));
}

bool reads_like(const icu::UnicodeString& text, std::string_view languages) {
  // A quotation that never ends is the letter ä of DOS.
  if (text.indexOf(u'„') >= 0 && text.indexOf(u'“') < 0 && text.indexOf(u'”') < 0) return false;
  const auto letters = alphabet_of(languages);
  for (std::int32_t at = 0; at < text.length(); ++at)
    if (text[at] >= 0x80 && !fits_in_place(text, at, letters)) return false;
  return true;
}

/// Words of other scripts consist only of accented letters and signs in Windows-1252.
bool has_run_of_accents(const icu::UnicodeString& text) {
  int letters = 0;
  int any = 0;
  for (std::int32_t at = 0; at < text.length(); ++at) {
    any = text[at] >= 0x80 && text[at] != u'\u00a0' ? any + 1 : 0;
    letters = any > 0 && is_letter(text[at]) ? letters + 1 : 0;
    if (letters == 3 || any == 4) return true;
  }
  return false;
}

/// Returns true if `page` has another letter of its languages in one of the words.
bool has_other_word(std::string_view bytes, const code_page& page,
                    const icu::UnicodeString& as_western) {
  const auto text = convert(bytes, page.name);
  if (!text) return false;
  const auto letters = alphabet_of(page.languages);
  for (std::int32_t at = 0; at < text->length(); ++at)
    if ((*text)[at] != as_western[at] && is_letter((*text)[at]) &&
        (is_letter((*text)[at - 1]) || is_letter((*text)[at + 1])) &&
        fits_in_place(*text, at, letters))
      return true;
  return false;
}

bool has_language(const code_page& page, std::string_view language) {
  return std::ranges::any_of(std::views::split(page.languages, ' '), [&](const auto& one) {
    return std::string_view{one.begin(), one.end()} == language;
  });
}

struct language_guess {
  std::string language = {};
  int lead = 0;  ///< over the next language, in ICU's confidence from 0 to 100
};

language_guess guess_language(std::string_view bytes) {
  auto status = U_ZERO_ERROR;
  const icu::LocalUCharsetDetectorPointer detector{ucsdet_open(&status)};
  ucsdet_setText(detector.getAlias(), bytes.data(), static_cast<std::int32_t>(bytes.size()),
                 &status);
  std::int32_t count = 0;
  const auto* const* matches = ucsdet_detectAll(detector.getAlias(), &count, &status);
  language_guess best;
  for (std::int32_t at = 0; at < count; ++at) {
    const std::string language = ucsdet_getLanguage(matches[at], &status);
    const int confidence = ucsdet_getConfidence(matches[at], &status);
    if (language.empty() || language == best.language) continue;
    if (!best.language.empty()) {
      best.lead -= confidence;
      break;
    }
    best = {.language = language, .lead = confidence};
  }
  return best;
}

/// Returns nothing unless all code pages that give a text in this language give the same one.
std::optional<std::string> only_page_for(std::string_view bytes, const std::string& language) {
  std::map<icu::UnicodeString, const char*> by_text;
  for (const auto& page : pages)
    if (has_language(page, language))
      if (const auto text = convert(bytes, page.name); text && reads_like(*text, language))
        by_text.emplace(*text, page.name);
  if (by_text.size() != 1) return std::nullopt;
  return by_text.begin()->second;
}

/// Returns the first words that have a special letter which the words before them lack.
std::string sample_of(const icu::UnicodeString& text) {
  constexpr std::int32_t sample_length = 50;
  constexpr std::int32_t word_length_max = 20;
  std::set<char16_t> seen;
  icu::UnicodeString sample;
  for (std::int32_t at = 0; at < text.length() && sample.length() < sample_length; ++at) {
    if (text[at] < 0x80 || seen.contains(text[at])) continue;
    const auto begin = std::max(text.lastIndexOf(u' ', 0, at) + 1, at - word_length_max);
    const auto end = std::min(text.indexOf(u' ', at), at + word_length_max);
    for (auto in_word = begin; in_word < end; ++in_word) seen.insert(text[in_word]);
    sample.append(text, begin, end - begin).append(u' ');
  }
  return from_icu(sample.trim());
}

}  // namespace

std::string_view all_names() {
  static const auto names = [] {
    std::string out;
    for (const auto& page : pages) out.append(out.empty() ? "" : "|").append(page.name);
    return out;
  }();
  return names;
}

std::optional<std::string> to_utf8(std::string_view bytes, const std::string& encoding) {
  const auto text = convert(bytes, encoding.c_str());
  if (!text) return std::nullopt;
  return from_icu(*text);
}

std::optional<std::string> detect(std::string_view bytes, const std::string& likely_languages) {
  // The detector is often wrong about a short text. About a long one, a small lead is enough to
  // confirm Windows-1252, which most files have.
  constexpr std::size_t long_text_bytes = 100;
  constexpr int western_lead_min = 10;
  constexpr int other_lead_min = 20;
  const auto cells = special_cells(bytes);
  const auto text = convert(cells, western.name);
  const auto guess = guess_language(cells);
  const bool is_long = cells.size() >= long_text_bytes;
  if (text && reads_like(*text, western.languages) && !has_run_of_accents(*text)) {
    const auto is_rival = [&](const code_page& page) {
      return page.resembles_western && has_other_word(cells, page, *text);
    };
    if (std::ranges::none_of(pages, is_rival)) return western.name;
    const bool is_sure = is_long && guess.lead >= western_lead_min;
    const bool is_western = has_language(western, guess.language);
    if (is_sure && is_western && reads_like(*text, guess.language)) return western.name;
    if ((!is_sure || is_western) && reads_like(*text, likely_languages)) return western.name;
  }
  if (guess.lead < other_lead_min || !is_long) return std::nullopt;
  return only_page_for(cells, guess.language);
}

std::vector<reading> list_readings(std::string_view bytes) {
  const auto cells = special_cells(bytes);
  std::vector<reading> sound;
  std::vector<reading> odd;
  std::set<icu::UnicodeString> texts;
  for (const auto& page : pages)
    if (const auto text = convert(cells, page.name); text && texts.insert(*text).second) {
      const bool is_garbled = page.languages == western_languages && has_run_of_accents(*text);
      auto& list = !is_garbled && reads_like(*text, page.languages) ? sound : odd;
      list.push_back({.code_page = page.name, .sample = sample_of(*text)});
    }
  sound.insert(sound.end(), odd.begin(), odd.end());
  return sound;
}

}  // namespace resalehub::code_pages
