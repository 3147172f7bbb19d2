#include "gateway/messages/message_checks.hpp"

#include <unicode/uloc.h>

#include <algorithm>

#include "gateway/messages/message_catalog.hpp"
#include "gateway/messages/message_format.hpp"
#include "gateway/messages/message_values.hpp"

namespace resalehub {
namespace {

bool is_country_code(std::string_view code) {
  for (const auto* known = uloc_getISOCountries(); *known != nullptr; ++known)
    if (code == *known) return true;
  return code == "XK";  // Kosovo has no code in ISO 3166, but banks and posts use this one
}

/// Escapes a key for a JSON pointer (RFC 6901).
std::string text_key_in_pointer(std::string_view key) {
  std::string out;
  for (const char c : key) {
    if (c == '~') out += "~0";
    else if (c == '/') out += "~1";
    else out += c;
  }
  return out;
}

/// Returns what is wrong with a text of the owner, or nothing.
std::optional<std::string> check_owner_text(const std::string& key, const std::string& message,
                                            const std::string& language) {
  const auto outline = parse_message(message);
  if (!outline) return outline.problem().detail;
  if (!key.starts_with("mail.")) return std::nullopt;
  if (!english_messages().contains(key)) return "is not the key of a text";
  const auto known = placeholders_of_key(key);
  for (const auto& used : outline->placeholders)
    if (!known.contains(used)) return "has no value for {" + used + "}";
  if (known.contains("code") && !outline->placeholders.contains("code"))
    return "must contain {code}, or nobody gets their code";
  if (!format_message(message, language, {{"count", std::int64_t{1}}}))
    return "may use plural and number only for {count}, and no other format";
  return std::nullopt;
}

}  // namespace

std::vector<field_problem> check_texts_and_zone(const market::market_settings& settings) {
  std::vector<field_problem> problems;
  const auto add = [&](std::string pointer, std::string detail) {
    problems.push_back({.pointer = std::move(pointer),
                        .code = code::validation_failed,
                        .detail = std::move(detail)});
  };
  for (std::size_t i = 0; i < settings.languages.size(); ++i) {
    const auto& language = settings.languages[i];
    for (const auto& [key, message] : language.texts)
      if (auto wrong = check_owner_text(key, message.value, language.code.value))
        add("/languages/" + std::to_string(i) + "/texts/" + text_key_in_pointer(key),
            *std::move(wrong));
  }
  if (!is_time_zone(settings.time_zone.value))
    add("/time_zone", "must be a time zone such as Europe/Paris");
  for (std::size_t i = 0; i < settings.countries.size(); ++i)
    if (!is_country_code(settings.countries[i].value))
      add("/countries/" + std::to_string(i), "must be the code of a country, such as FR");
  return problems;
}

std::vector<field_problem> check_security_texts(const market::market_settings& settings,
                                                const market::market_settings& stored) {
  std::vector<field_problem> problems;
  for (std::size_t i = 0; i < settings.languages.size(); ++i) {
    const auto& language = settings.languages[i];
    for (const auto& text : language.texts) {
      const auto has_it = [&](const market::market_language& earlier) {
        return earlier.code == language.code && std::ranges::count(earlier.texts, text) > 0;
      };
      if (!is_security_text(text.first) || std::ranges::any_of(stored.languages, has_it)) continue;
      problems.push_back(
          {.pointer =
               "/languages/" + std::to_string(i) + "/texts/" + text_key_in_pointer(text.first),
           .code = code::validation_failed,
           .detail = "carries a code or a security warning, so only the operator can reword it"});
    }
  }
  return problems;
}

}  // namespace resalehub
