#include "search/query.hpp"

#include <algorithm>

#include "base/utf8.hpp"
#include "search/words.hpp"

namespace resalehub::search {
namespace {

constexpr std::size_t split_bytes_min = 3;
constexpr std::size_t split_bytes_max = 30;

word_set words_from(std::size_t first, std::size_t count) {
  return static_cast<word_set>(((1U << count) - 1) << first);
}

bool has_digit(std::string_view word) {
  return std::ranges::any_of(code_points_of(word), is_digit);
}

/// Divides the stems too, so that "tshirts" finds "T-Shirt".
void add_splits(const term_list& terms, word_set covered, std::vector<reading>& readings) {
  const auto& folded = terms.front();
  if (folded.size() < split_bytes_min || folded.size() > split_bytes_max) return;
  for (std::size_t size = 1; size < folded.size(); ++size) {
    const auto head = utf8_prefix(folded, size);
    if (head.size() < size) continue;
    term_list tails;
    for (const auto& term : terms)
      if (term.size() > size && term.starts_with(head)) tails.push_back(term.substr(size));
    readings.push_back({.from = reading::origin::respaced,
                        .covered = covered,
                        .words = {{std::string{head}}, std::move(tails)}});
  }
}

void add_parts_beside_digits(std::string_view word, word_set covered,
                             std::vector<reading>& readings) {
  phrase parts;
  for (const auto part : split_at_digits(word)) parts.push_back({fold(part)});
  if (!parts.empty())
    readings.push_back(
        {.from = reading::origin::respaced, .covered = covered, .words = std::move(parts)});
}

}  // namespace

query parse_query(std::string_view text, const lexicon& known) {
  using enum reading::origin;
  const auto words = split_query(text);
  query parsed{.word_count = words.size(),
               .finds_nothing = words.empty() && text.find_first_not_of(' ') != text.npos};
  auto& readings = parsed.readings;
  phrase terms;
  for (const auto word : words) terms.push_back(terms_of(word, std::nullopt, known.languages()));
  std::size_t synonym_count = 0;
  for (std::size_t n = 0; n < words.size(); ++n) {
    readings.push_back({.from = typed, .covered = words_from(n, 1), .words = {terms[n]}});
    for (const auto& one : known.synonyms_at_start(std::span{terms}.subspan(n)))
      if (++synonym_count <= query_synonyms_max)
        readings.push_back(
            {.from = synonym, .covered = words_from(n, one.replaced_words), .words = *one.words});
    if (has_digit(words[n])) {
      add_parts_beside_digits(words[n], words_from(n, 1), readings);
      continue;
    }
    add_splits(terms[n], words_from(n, 1), readings);
    if (n + 1 < words.size() && !has_digit(words[n + 1]))
      readings.push_back({.from = respaced,
                          .covered = words_from(n, 2),
                          .words = {terms_of(std::string{words[n]}.append(words[n + 1]),
                                             std::nullopt, known.languages())}});
  }
  return parsed;
}

}  // namespace resalehub::search
