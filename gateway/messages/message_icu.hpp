#pragma once
/// Conversions between our UTF-8 and the types of ICU. Any thread.

#include <unicode/locid.h>
#include <unicode/unistr.h>

#include <string>
#include <string_view>

namespace resalehub {

inline icu::UnicodeString to_icu(std::string_view text) {
  return icu::UnicodeString::fromUTF8(text);
}

inline std::string from_icu(const icu::UnicodeString& text) {
  std::string out;
  text.toUTF8String(out);
  return out;
}

inline bool has_failed(UErrorCode status) { return U_FAILURE(status) != 0; }

/// Returns English for a malformed tag.
inline icu::Locale icu_locale_of(const std::string& language) {
  auto status = U_ZERO_ERROR;
  const auto locale = icu::Locale::forLanguageTag(language, status);
  return has_failed(status) ? icu::Locale::getEnglish() : locale;
}

}  // namespace resalehub
