#include "search/snippet.hpp"

#include <algorithm>

#include "base/utf8.hpp"
#include "search/words.hpp"

namespace resalehub::search {
namespace {

constexpr std::ptrdiff_t snippet_lead_bytes = 40;
constexpr std::size_t snippet_bytes = 160;
constexpr std::size_t usual_snippet_parts = 8;

/// Both cases of an ASCII letter have the same class.
unsigned class_of(unsigned char byte) { return byte % 32U; }

std::vector<snippet_part> snippet_of_text(std::string_view text, const highlighted_words& wanted) {
  const auto is_wanted = [&](std::string_view word) { return wanted.contains(word); };
  const auto words = split_words(text);
  const auto found = std::find_if(words.begin(), words.end(), is_wanted);
  if (found == words.end()) return {};
  const auto first = std::find_if(words.begin(), found, [&](std::string_view word) {
    return found->data() - word.data() <= snippet_lead_bytes;
  });
  std::size_t at = text.size() <= snippet_bytes ? 0 : first->data() - text.data();
  const auto end = utf8_prefix(text, at + snippet_bytes).size();
  std::vector<snippet_part> parts;
  parts.reserve(usual_snippet_parts);
  const auto add_until = [&](std::size_t until, bool highlighted) {
    if (until > at)
      parts.push_back(
          {.text = std::string{text.substr(at, until - at)}, .highlighted = highlighted});
    at = until;
  };
  if (at > 0) parts.push_back({.text = "…", .highlighted = false});
  for (auto word = found; word != words.end(); ++word) {
    const std::size_t begin = word->data() - text.data();
    if (begin + word->size() > end) break;
    if (word != found && !is_wanted(*word)) continue;
    add_until(begin, false);
    add_until(begin + word->size(), true);
  }
  add_until(end, false);
  if (end < text.size()) parts.push_back({.text = "…", .highlighted = false});
  return parts;
}

}  // namespace

void highlighted_words::insert(std::string_view word) {
  words_.insert(word);
  last_bytes_[class_of(word.front())] |= 1U << class_of(word.back());
}

bool highlighted_words::contains(std::string_view word) const {
  return contains_whole(word) || std::ranges::any_of(split_at_digits(word), [&](auto part) {
           return contains_whole(part);
         });
}

bool highlighted_words::contains_whole(std::string_view word) const {
  const auto is_wide = [](unsigned char byte) { return byte >= 0x80; };
  if (!is_wide(word.front())) {
    const auto possible = last_bytes_[class_of(word.front())];
    if ((is_wide(word.back()) ? possible : possible >> class_of(word.back()) & 1) == 0)
      return false;
  }
  return words_.contains(to_lower_case(word));
}

std::vector<snippet_part> make_snippet(const document& listing, const highlighted_words& words) {
  if (words.empty()) return {};
  auto parts = snippet_of_text(listing.description, words);
  return parts.empty() ? snippet_of_text(listing.card.title, words) : parts;
}

}  // namespace resalehub::search
