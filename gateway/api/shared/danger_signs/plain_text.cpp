#include "gateway/api/shared/danger_signs/plain_text.hpp"

#include <unicode/normalizer2.h>
#include <unicode/uchar.h>
#include <unicode/uspoof.h>

#include <algorithm>

namespace resalehub::moderation {
namespace {

/// Returns the ASCII characters that ICU takes for confusable with this one, or nothing.
std::string ascii_skeleton(UChar32 point) {
  UErrorCode status = U_ZERO_ERROR;
  static const USpoofChecker* const checker = uspoof_open(&status);
  icu::UnicodeString skeleton;
  uspoof_getSkeletonUnicodeString(checker, 0, icu::UnicodeString{point}, skeleton, &status);
  std::string out;
  for (int i = 0; i < skeleton.length(); ++i) {
    const char16_t unit = skeleton[i];
    if (u_charType(unit) == U_NON_SPACING_MARK) continue;
    if (unit >= 0x80 || u_isdigit(unit)) return {};
    out += static_cast<char>(unit);
  }
  // A skeleton has "l" for "I", and "rn" for "m".
  if (out == "l" && u_isupper(point) && point != u'Ł') return "I";
  return out == "rn" ? "m" : out;
}

std::string ascii_look_alike(UChar32 point) {
  constexpr std::u32string_view small_capitals =
      U"ᴀʙᴄᴅᴇꜰɢʜɪᴊᴋʟᴍɴᴏᴘꞯʀꜱᴛᴜᴠᴡxʏᴢ";
  if (point == u'ß') return "ss";
  if (point == u'。') return ".";
  if (u_isdigit(point)) return {static_cast<char>('0' + u_charDigitValue(point))};
  if (const auto at = small_capitals.find(static_cast<char32_t>(point)); at != small_capitals.npos)
    return {static_cast<char>('a' + at)};
  for (const UChar32 a : {0x1F150, 0x1F170})  // letters in black circles and squares
    if (point >= a && point < a + 26) return {static_cast<char>('a' + point - a)};
  if (!u_isalpha(point) && !u_ispunct(point) && point != u'∕') return {};
  auto out = ascii_skeleton(point);
  if (!out.empty()) return out;
  // The Cyrillic "т" resembles a Latin letter only as a capital.
  out = ascii_skeleton(u_islower(point) ? u_toupper(point) : u_tolower(point));
  for (char& c : out) c = static_cast<char>(u_tolower(c));
  return out;
}

std::string plain_letters_of(UChar32 given) {
  UErrorCode status = U_ZERO_ERROR;
  icu::UnicodeString parts;
  // A few ligatures stand for a whole phrase, and would multiply the work.
  if (!icu::Normalizer2::getNFKDInstance(status)->getDecomposition(given, parts) ||
      parts.length() > 4)
    parts.setTo(given);
  std::string out;
  for (int i = 0; i < parts.length(); i = parts.moveIndex32(i, 1)) {
    const UChar32 point = parts.char32At(i);
    if ((U_GET_GC_MASK(point) & U_GC_M_MASK) != 0 ||
        u_hasBinaryProperty(point, UCHAR_DEFAULT_IGNORABLE_CODE_POINT))
      continue;
    if (point < 0x80) out += static_cast<char>(point);
    else if (const auto ascii = ascii_look_alike(point); !ascii.empty()) out += ascii;
    else icu::UnicodeString{u_tolower(point)}.toUTF8String(out);
  }
  return out;
}

void append_plain_letters(std::string& out, std::string_view not_ascii) {
  // ICU needs a microsecond for a character, and a language uses few.
  thread_local std::vector<std::pair<UChar32, std::string>> cache(256);
  const auto given = icu::UnicodeString::fromUTF8(not_ascii);
  for (int i = 0; i < given.length(); i = given.moveIndex32(i, 1)) {
    const UChar32 point = given.char32At(i);
    auto& cached = cache[static_cast<std::size_t>(point) % cache.size()];
    if (cached.first != point) cached = {point, plain_letters_of(point)};
    out += cached.second;
  }
}

std::size_t word_outline(std::string_view word) {
  return (static_cast<std::size_t>(word.front() * 37 + word.back()) * 7 + word.size()) % 1024;
}

}  // namespace

std::string with_plain_letters(std::string_view text) {
  const auto is_ascii = [](unsigned char c) { return c < 0x80; };
  std::string out;
  out.reserve(text.size());
  for (auto at = text.begin(); at != text.end();) {
    const auto other = std::find_if_not(at, text.end(), is_ascii);
    out.append(at, other);
    at = std::find_if(other, text.end(), is_ascii);
    if (other != at) append_plain_letters(out, {other, at});
  }
  return out;
}

std::vector<plain_word> lower_and_split(std::string& text) {
  const auto is_lower = [](char c) { return c >= 'a' && c <= 'z'; };
  const auto is_upper = [](char c) { return c >= 'A' && c <= 'Z'; };
  const auto is_in_word = [&](char c) {
    return is_lower(c) || is_upper(c) || (c >= '0' && c <= '9');
  };
  std::vector<plain_word> words;
  words.reserve(text.size() / 4);
  char* const end = text.data() + text.size();
  for (char* at = text.data(); at != end;) {
    char* const first = std::find_if(at, end, is_in_word);
    const std::string_view gap{at, first};
    if (!words.empty()) words.back().after = gap;
    if (first == end) break;
    const bool is_capitalised = is_upper(first[0]) && is_lower(first[1]);
    for (at = first; is_in_word(*at); ++at)
      if (is_upper(*at)) *at += 'a' - 'A';
    words.push_back(
        {.text = {first, at}, .before = gap, .after = {}, .is_capitalised = is_capitalised});
  }
  return words;
}

std::vector<std::string_view> split_list(std::string_view list, char separator) {
  std::vector<std::string_view> parts;
  for (std::size_t at = 0; at < list.size();) {
    const auto part = list.substr(at, list.find(separator, at) - at);
    if (!part.empty()) parts.push_back(part);
    at += part.size() + 1;
  }
  return parts;
}

known_words::known_words(std::string_view list) {
  for (const auto word : split_list(list, ' ')) {
    words_.insert(word);
    outlines_.set(word_outline(word));
  }
}

bool known_words::has(std::string_view word) const {
  return !word.empty() && outlines_[word_outline(word)] && words_.contains(word);
}

bool known_words::has_one_before(plain_words words, std::size_t at, std::size_t count) const {
  return std::ranges::any_of(words.first(at).last(std::min(at, count)),
                             [&](const plain_word& word) { return has(word.text); });
}

}  // namespace resalehub::moderation
