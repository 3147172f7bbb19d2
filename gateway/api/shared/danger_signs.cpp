#include "gateway/api/shared/danger_signs.hpp"

#include <algorithm>

#include "gateway/api/shared/danger_signs/finders.hpp"

namespace resalehub::moderation {
namespace {

/// Returns whether the text has the host with other than ASCII letters, which makes it another one.
bool imitates_host(std::string_view text, std::string_view host) {
  for (std::size_t at = 0; at < text.size();) {
    const auto part = text.substr(at, text.find_first_of(" \n/", at) - at);
    if (std::ranges::any_of(part, [](unsigned char c) { return c >= 0x80; }) &&
        without_disguises(part).find(host) != part.npos)
      return true;
    at += part.size() + 1;
  }
  return false;
}

}  // namespace

std::vector<danger_sign> find_danger_signs(std::string_view text, std::string_view own_host) {
  auto plain = with_plain_letters(text);
  const auto words = lower_and_split(plain);
  if (own_host.empty() || plain.find(own_host) == plain.npos || imitates_host(text, own_host))
    own_host = {};
  std::vector<danger_sign> signs;
  find_addresses(words, own_host, signs);
  find_numbers(words, signs);
  find_phrases(words, signs);
  std::ranges::sort(signs);
  signs.erase(std::unique(signs.begin(), signs.end()), signs.end());
  return signs;
}

std::string without_disguises(std::string_view text) {
  auto plain = with_plain_letters(text);
  lower_and_split(plain);
  return plain;
}

bool has_contact_details(std::string_view text, const std::vector<danger_sign>& signs) {
  // Dates and prices have fewer digits than this; phone numbers and bank accounts have more.
  constexpr int contact_digits_min = 9;
  int digits = 0;
  for (const char c : with_plain_letters(text)) {
    if (c >= '0' && c <= '9') ++digits;
    else if (std::string_view{" -/()"}.find(c) == std::string_view::npos) digits = 0;
    if (digits == contact_digits_min) return true;
  }
  return std::ranges::any_of(signs, [](danger_sign sign) {
    return sign == danger_sign::link || sign == danger_sign::contact_data;
  });
}

}  // namespace resalehub::moderation
