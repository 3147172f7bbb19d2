#include "actors/staff/rule_matcher.hpp"

#include <utf8proc.h>

#include <algorithm>
#include <bit>
#include <charconv>

namespace resalehub::moderation {
namespace {

/// Scaling or compressing a picture changes a few bits of its hash.
constexpr int picture_distance_max = 6;

bool is_letter_or_number(utf8proc_int32_t point) {
  const char group = *utf8proc_category_string(point);
  return group == 'L' || group == 'N';
}

std::vector<std::string> split_words(std::string_view text) {
  std::vector<std::string> words(1);
  while (!text.empty()) {
    utf8proc_int32_t point = 0;
    const auto size = utf8proc_iterate(reinterpret_cast<const utf8proc_uint8_t*>(text.data()),
                                       static_cast<utf8proc_ssize_t>(text.size()), &point);
    if (size <= 0) break;
    const auto character = text.substr(0, static_cast<std::size_t>(size));
    if (is_letter_or_number(point)) words.back() += character;
    else if (!words.back().empty()) words.emplace_back();
    text.remove_prefix(character.size());
  }
  if (words.back().empty()) words.pop_back();
  return words;
}

}  // namespace

std::string picture_hash_text(std::uint64_t hash) {
  std::array<char, 16> digits{};
  return {digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), hash, 16).ptr};
}

std::optional<std::uint64_t> parse_picture_hash(std::string_view text) {
  std::uint64_t hash = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), hash, 16);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return hash;
}

std::string without_case_and_accents(std::string_view text) {
  constexpr auto how =
      static_cast<utf8proc_option_t>(UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT | UTF8PROC_IGNORE |
                                     UTF8PROC_CASEFOLD | UTF8PROC_STRIPMARK);
  utf8proc_uint8_t* folded = nullptr;
  const auto size = utf8proc_map(reinterpret_cast<const utf8proc_uint8_t*>(text.data()),
                                 static_cast<utf8proc_ssize_t>(text.size()), &folded, how);
  if (size < 0) return {};
  std::string out{reinterpret_cast<const char*>(folded), static_cast<std::size_t>(size)};
  std::free(folded);
  return out;
}

bool rule_matcher::prepared_rule::applies_to(content_kind kind) const {
  return rule.details.action != rule_action::allow &&
         std::ranges::count(rule.details.applies_to, kind) > 0;
}

bool rule_matcher::prepared_rule::has_phrase_in(const std::vector<std::string>& words) const {
  for (auto word = words.begin(); word != words.end(); ++word) {
    const auto begins_here = [&](const auto& entry) {
      const auto& phrase = entry.second;
      return std::mismatch(phrase.begin(), phrase.end(), word, words.end()).first == phrase.end();
    };
    const auto [first, last] = phrases.equal_range(*word);
    if (std::any_of(first, last, begins_here)) return true;
  }
  return false;
}

bool rule_matcher::prepared_rule::knows_picture(std::uint64_t hash) const {
  return std::ranges::any_of(hashes, [&](std::uint64_t known) {
    return std::popcount(known ^ hash) <= picture_distance_max;
  });
}

rule_matcher::rule_matcher(std::vector<rule_book::rule> rules) {
  for (auto& rule : rules) {
    auto& one = rules_.emplace_back(prepared_rule{.rule = std::move(rule)});
    if (!one.rule.details.values) continue;
    for (const auto& [value] : *one.rule.details.values) {
      if (const auto hash = parse_picture_hash(value)) one.hashes.push_back(*hash);
      const auto words = split_words(without_case_and_accents(value));
      if (!words.empty()) one.phrases.emplace(words.front(), words);
    }
  }
}

bool rule_matcher::has_rules_for(content_kind kind) const {
  return std::ranges::any_of(rules_, [&](const auto& one) { return one.applies_to(kind); });
}

screening rule_matcher::screen(const sample& checked, const speed_check& is_too_fast) const {
  screening out;
  if (!has_rules_for(checked.kind)) return out;
  const auto text = without_case_and_accents(checked.text);
  const auto words = split_words(text);
  const auto matches = [&](const prepared_rule& one) {
    switch (one.rule.details.type) {
      case rule_book::rule_type::words: return one.has_phrase_in(words);
      case rule_book::rule_type::contact_details: return checked.has_contact_details;
      case rule_book::rule_type::speed: return is_too_fast(one.rule);
      case rule_book::rule_type::known_pictures:
        return checked.picture_hash && one.knows_picture(*checked.picture_hash);
      case rule_book::rule_type::everything: break;
    }
    return true;
  };
  for (const auto& one : rules_) {
    if (one.rule.details.newcomers_only.value_or(false) && !checked.is_by_newcomer) continue;
    if (!one.applies_to(checked.kind) || !matches(one)) continue;
    out.action = std::max(out.action, one.rule.details.action);
    out.rules.push_back(one.rule.details.name.value);
  }
  return out;
}

}  // namespace resalehub::moderation
