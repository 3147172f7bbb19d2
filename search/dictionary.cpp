#include "search/dictionary.hpp"

#include <algorithm>
#include <boost/unordered/unordered_flat_map.hpp>

#include "search/matcher.hpp"
#include "search/words.hpp"

namespace resalehub::search {
namespace {

std::string word_key(std::string_view word, std::optional<listing::language> language) {
  return (language ? static_cast<char>(*language) : '*') + to_lower_case(word);
}

}  // namespace

dictionary::word_postings& dictionary::find_or_add(std::string_view word,
                                                   std::optional<listing::language> language) {
  const auto [found, is_new] = words_.try_emplace(word_key(word, language));
  if (is_new) {
    const auto terms = terms_of(word, language);
    for (const auto& term : terms)
      terms_.emplace(term, term_source{.word = &*found, .is_folded_word = term == terms.front()});
  }
  return found->second;
}

void dictionary::add(std::uint32_t entry, const document& listing) {
  for (const auto word : split_words(listing.card.title))
    find_or_add(word, listing.language).titles.append(entry);
  for (const auto word : split_words(listing.description))
    find_or_add(word, listing.language).descriptions.append(entry);
}

bool dictionary::has_all_words(std::uint32_t entry, const document& listing) const {
  const auto has_text = [&](std::string_view text, postings word_postings::*field) {
    return std::ranges::all_of(split_words(text), [&](std::string_view word) {
      const auto found = words_.find(word_key(word, listing.language));
      return found != words_.end() && (found->second.*field).contains(entry);
    });
  };
  return has_text(listing.card.title, &word_postings::titles) &&
         has_text(listing.description, &word_postings::descriptions);
}

void dictionary::renumber(const std::vector<std::uint32_t>& new_numbers) {
  for (auto& [key, word] : words_) {
    word.titles.renumber(new_numbers);
    word.descriptions.renumber(new_numbers);
  }
  const auto is_unused = [](const word_map::value_type& word) {
    return word.second.titles.empty() && word.second.descriptions.empty();
  };
  std::erase_if(terms_, [&](const auto& term) { return is_unused(*term.second.word); });
  std::erase_if(words_, is_unused);
}

std::vector<dictionary::occurrences> dictionary::find(const std::vector<std::string>& terms,
                                                      word_mode mode) const {
  std::vector<occurrences> found;
  boost::unordered_flat_map<const word_map::value_type*, int> points_by_word;
  const auto add = [&](const term_source& source, int points) {
    auto& best = points_by_word[source.word];
    if (points <= best) return;
    best = points;
    found.push_back({.entries = &source.word->second.titles, .points = title_factor * points});
    found.push_back({.entries = &source.word->second.descriptions, .points = points});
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

std::vector<dictionary::completion> dictionary::complete(const std::string& folded_prefix) const {
  std::vector<completion> found;
  for (auto at = terms_.lower_bound(folded_prefix);
       at != terms_.end() && at->first.starts_with(folded_prefix); ++at) {
    const auto& [key, word] = *at->second.word;
    if (at->second.is_folded_word)
      found.push_back({.word = std::string_view{key}.substr(1), .titles = &word.titles});
  }
  return found;
}

}  // namespace resalehub::search
