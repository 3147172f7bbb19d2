#include "search/dictionary.hpp"

#include <algorithm>
#include <boost/unordered/unordered_flat_map.hpp>
#include <utility>

#include "search/matcher.hpp"
#include "search/words.hpp"

namespace resalehub::search {
namespace {

constexpr char no_language = '*';

std::string word_key(std::string_view word, std::optional<listing::language> language) {
  return (language ? static_cast<char>(*language) : no_language) + to_lower_case(word);
}

std::vector<std::string> terms_of_key(std::string_view key) {
  if (key.front() == no_language) return terms_of(key.substr(1), std::nullopt);
  return terms_of(key.substr(1), static_cast<listing::language>(key.front()));
}

}  // namespace

dictionary::word_postings& dictionary::find_or_add(std::string_view word,
                                                   std::optional<listing::language> language) {
  const auto [found, is_new] = words_.try_emplace(word_key(word, language));
  if (is_new) {
    const auto terms = terms_of_key(found->first);
    for (const auto& term : terms)
      terms_.emplace(term, term_source{.word = &*found, .is_folded_word = term == terms.front()});
    queue_.push_back(&*found);
  }
  return renumbered(found->second);
}

void dictionary::add(std::uint32_t entry, const document& listing) {
  for (const auto word : split_words(listing.card.title))
    find_or_add(word, listing.language).titles.append(entry);
  add_text(entry, listing.description, listing.language);
}

void dictionary::add_text(std::uint32_t entry, std::string_view content,
                          std::optional<listing::language> language) {
  for (const auto word : split_words(content))
    find_or_add(word, language).descriptions.append(entry);
}

bool dictionary::has_words(std::uint32_t entry, std::string_view content,
                           std::optional<listing::language> language,
                           postings word_postings::*place) {
  return std::ranges::all_of(split_words(content), [&](std::string_view word) {
    const auto found = words_.find(word_key(word, language));
    return found != words_.end() && (renumbered(found->second).*place).contains(entry);
  });
}

bool dictionary::has_all_words(std::uint32_t entry, const document& listing) {
  return has_words(entry, listing.card.title, listing.language, &word_postings::titles) &&
         has_text(entry, listing.description, listing.language);
}

bool dictionary::has_text(std::uint32_t entry, std::string_view content,
                          std::optional<listing::language> language) {
  return has_words(entry, content, language, &word_postings::descriptions);
}

void dictionary::start_renumbering(std::vector<std::uint32_t> new_numbers) {
  continue_renumbering(words_to_renumber_);
  new_numbers_ = std::move(new_numbers);
  words_to_renumber_ = queue_.size();
  ++numbering_;
}

void dictionary::continue_renumbering(std::size_t words_max) {
  for (; words_max > 0 && words_to_renumber_ > 0; --words_max, --words_to_renumber_) {
    auto* word = queue_.front();
    queue_.pop_front();
    const auto& lists = renumbered(word->second);
    if (lists.titles.empty() && lists.descriptions.empty()) drop(*word);
    else queue_.push_back(word);
  }
}

void dictionary::renumber_at_once(const std::vector<std::uint32_t>& new_numbers) {
  if (words_.empty()) return;
  start_renumbering(new_numbers);
  continue_renumbering(words_to_renumber_);
  new_numbers_ = std::vector<std::uint32_t>{};
}

dictionary::word_postings& dictionary::renumbered(word_postings& word) {
  if (std::exchange(word.numbering, numbering_) != numbering_) {
    word.titles.renumber(new_numbers_);
    word.descriptions.renumber(new_numbers_);
  }
  return word;
}

void dictionary::drop(const word_map::value_type& word) {
  for (const auto& term : terms_of_key(word.first)) {
    auto at = terms_.lower_bound(term);
    while (at->second.word != &word) ++at;
    terms_.erase(at);
  }
  words_.erase(words_.find(word.first));
}

std::vector<dictionary::occurrences> dictionary::find(const std::vector<std::string>& terms,
                                                      word_mode mode) {
  std::vector<occurrences> found;
  boost::unordered_flat_map<const word_map::value_type*, int> points_by_word;
  const auto add = [&](const term_source& source, int points) {
    auto& best = points_by_word[source.word];
    if (points <= best) return;
    best = points;
    const auto& word = renumbered(source.word->second);
    found.push_back({.entries = &word.titles, .points = title_factor * points});
    found.push_back({.entries = &word.descriptions, .points = points});
  };
  const auto& typed = terms.front();
  for (const auto& term : terms)
    for (auto at = terms_.lower_bound(term); at != terms_.end() && at->first == term; ++at)
      add(at->second,
          term == typed && at->second.is_folded_word ? same_word_points : same_stem_points);
  if (mode == word_mode::approximate)
    for (auto at = terms_.lower_bound(typed.substr(0, 1));
         at != terms_.end() && at->first.starts_with(typed.front()); ++at)
      if (approximates(typed, at->first)) add(at->second, approximate_points);
  std::ranges::sort(found, std::greater{}, &occurrences::points);
  return found;
}

std::vector<dictionary::completion> dictionary::complete(const std::string& folded_prefix) {
  std::vector<completion> found;
  for (auto at = terms_.lower_bound(folded_prefix);
       at != terms_.end() && at->first.starts_with(folded_prefix); ++at) {
    auto& [key, word] = *at->second.word;
    if (at->second.is_folded_word)
      found.push_back(
          {.word = std::string_view{key}.substr(1), .titles = &renumbered(word).titles});
  }
  return found;
}

}  // namespace resalehub::search
