#include "gateway/messages/sms_text.hpp"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

namespace resalehub {
namespace {

constexpr std::string_view gsm_signs =
    "\n\r !\"#$%&'()*+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ_abcdefghijklmnopqrstuvwxyz"
    "£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà";
constexpr std::string_view gsm_double_signs = "^{}\\[~]|€";  ///< each counts as two

/// Characters that the alphabet lacks, and what replaces each of them.
constexpr std::pair<std::string_view, std::string_view> gsm_replacements[] = {
    {"\u00a0\u202f", " "}, {"“”„«»", "\""}, {"‘’‚‹›`´", "'"},
    {"–—", "-"},           {"…", "..."},    {"áâ", "a"},
    {"êë", "e"},           {"íîï", "i"},    {"óô", "o"},
    {"úû", "u"},           {"ç", "c"},      {"œ", "oe"},
    {"ÁÀÂ", "A"},          {"ÈÊ", "E"},     {"ÍÎ", "I"},
    {"ÓÔ", "O"},           {"Ú", "U"},      {"Œ", "OE"}};

std::vector<std::string_view> sms_characters(std::string_view text) {
  std::vector<std::string_view> characters;
  while (!text.empty()) {
    std::size_t size = 1;
    while (size < text.size() && (static_cast<unsigned char>(text[size]) & 0xC0) == 0x80) ++size;
    characters.push_back(text.substr(0, size));
    text.remove_prefix(size);
  }
  return characters;
}

bool lists_character(std::string_view list, std::string_view character) {
  return list.find(character) != std::string_view::npos;
}

std::optional<std::string_view> gsm_form(std::string_view character) {
  if (lists_character(gsm_signs, character) || lists_character(gsm_double_signs, character))
    return character;
  for (const auto& [originals, replacement] : gsm_replacements)
    if (lists_character(originals, character)) return replacement;
  return std::nullopt;
}

bool has_gsm_form(std::string_view text) {
  return std::ranges::all_of(sms_characters(text),
                             [](std::string_view one) { return gsm_form(one).has_value(); });
}

/// Returns the septets or UTF-16 units that a character takes.
std::size_t sms_width(std::string_view character, bool is_gsm) {
  if (!is_gsm) return character.size() == 4 ? 2 : 1;
  if (lists_character(gsm_double_signs, character)) return 2;
  return sms_characters(gsm_form(character).value_or(character)).size();
}

}  // namespace

std::string in_sms_alphabet(std::string_view text) {
  std::string out;
  for (const auto one : sms_characters(text)) {
    const auto form = gsm_form(one);
    if (!form) return std::string{text};
    out += *form;
  }
  return out;
}

std::string title_for_sms(std::string_view title, std::string_view text) {
  constexpr std::size_t kept_min = 20;
  constexpr std::string_view dots = "...";
  const bool is_gsm = has_gsm_form(text);
  const std::size_t width_max = is_gsm ? 160 : 2 * 67;
  std::size_t width = 0;
  for (const auto one : sms_characters(text)) width += sms_width(one, is_gsm);
  auto kept = sms_characters(title);
  if (width <= width_max || kept.size() <= kept_min + dots.size()) return std::string{title};
  for (width += dots.size(); width > width_max && kept.size() > kept_min; kept.pop_back()) {
    width -= sms_width(kept.back(), is_gsm);
    title.remove_suffix(kept.back().size());
  }
  return std::string{title}.append(dots);
}

}  // namespace resalehub
