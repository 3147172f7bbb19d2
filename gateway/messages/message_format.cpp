#include "gateway/messages/message_format.hpp"

#include <unicode/messagepattern.h>
#include <unicode/msgfmt.h>

#include <vector>

#include "gateway/messages/message_icu.hpp"

namespace resalehub {
namespace {

problem message_syntax_problem(UErrorCode status, const UParseError& place) {
  std::string detail = "is no valid message: ";
  if (status == U_UNMATCHED_BRACES) detail += "a brace is not closed";
  else if (status == U_DEFAULT_KEYWORD_MISSING) detail += "a plural or select lacks `other`";
  else detail += "the mistake is near character " + std::to_string(place.offset + 1);
  return {code::validation_failed, detail};
}

}  // namespace

result<message_outline> parse_message(std::string_view message) {
  auto status = U_ZERO_ERROR;
  UParseError place{};
  const icu::MessagePattern pattern{to_icu(message), &place, status};
  if (has_failed(status)) return message_syntax_problem(status, place);
  message_outline outline;
  for (std::int32_t i = 0; i < pattern.countParts(); ++i) {
    const auto& part = pattern.getPart(i);
    const auto type = part.getType();
    if (type == UMSGPAT_PART_TYPE_ARG_NAME || type == UMSGPAT_PART_TYPE_ARG_NUMBER)
      outline.placeholders.insert(from_icu(pattern.getSubstring(part)));
    if (type == UMSGPAT_PART_TYPE_ARG_STYLE ||
        (type == UMSGPAT_PART_TYPE_ARG_TYPE && from_icu(pattern.getSubstring(part)) != "number"))
      outline.has_styles = true;
  }
  return outline;
}

std::optional<std::string> format_message(std::string_view message, const std::string& language,
                                          message_arguments arguments) {
  const auto outline = parse_message(message);
  if (!outline || outline->has_styles) return std::nullopt;
  std::vector<icu::UnicodeString> names;
  std::vector<icu::Formattable> values;
  for (const auto& name : outline->placeholders) {
    names.push_back(to_icu(name));
    const auto& value = arguments[name];
    if (const auto* text = std::get_if<std::string>(&value)) values.emplace_back(to_icu(*text));
    else values.emplace_back(std::get<std::int64_t>(value));
  }
  auto status = U_ZERO_ERROR;
  const icu::MessageFormat format{to_icu(message), icu_locale_of(language), status};
  icu::UnicodeString out;
  format.format(names.data(), values.data(), static_cast<std::int32_t>(names.size()), out, status);
  if (has_failed(status)) return std::nullopt;
  return from_icu(out);
}

}  // namespace resalehub
