#include "search/snippet.hpp"

#include <algorithm>

#include "base/utf8.hpp"
#include "search/words.hpp"

namespace resalehub::search {
namespace {

constexpr std::ptrdiff_t snippet_lead_bytes = 40;
constexpr std::size_t snippet_bytes = 160;

std::vector<snippet_part> snippet_of_text(std::string_view text, const highlighted_words& wanted) {
  const auto is_listed = [&](std::string_view word) {
    return wanted.contains(to_lower_case(word));
  };
  const auto is_wanted = [&](std::string_view word) {
    return is_listed(word) || std::ranges::any_of(split_at_digits(word), is_listed);
  };
  const auto words = split_words(text);
  const auto found = std::find_if(words.begin(), words.end(), is_wanted);
  if (found == words.end()) return {};
  const auto first = std::find_if(words.begin(), found, [&](std::string_view word) {
    return found->data() - word.data() <= snippet_lead_bytes;
  });
  std::size_t at = text.size() <= snippet_bytes ? 0 : first->data() - text.data();
  const auto end = utf8_prefix(text, at + snippet_bytes).size();
  std::vector<snippet_part> parts;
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

std::vector<snippet_part> make_snippet(const document& listing, const highlighted_words& words) {
  if (words.empty()) return {};
  auto parts = snippet_of_text(listing.description, words);
  return parts.empty() ? snippet_of_text(listing.card.title, words) : parts;
}

}  // namespace resalehub::search
