#pragma once
/// Part of listing_index: all words of the indexed listings, each with the numbers of the entries
/// that contain it. Terms lead to words and only words have postings, so a word is stemmed once,
/// and its stems take no memory for each listing.

#include <cstdint>
#include <map>
#include <string>
#include <unordered_map>
#include <vector>

#include "actors/catalog/search.hpp"
#include "search/postings.hpp"

namespace resalehub::search {

class dictionary {
 public:
  struct occurrences {
    const postings* entries;
    int points;
  };
  struct completion {
    std::string_view word;
    const postings* titles;
  };

  /// `entry` must be greater than all numbers that were added before.
  void add(std::uint32_t entry, const document& listing);
  bool has_all_words(std::uint32_t entry, const document& listing) const;
  /// Renumbers all postings, and drops the words that have none left.
  void renumber(const std::vector<std::uint32_t>& new_numbers);

  /// Finds a word of a query by its terms. The postings with the highest points come first, and an
  /// entry may be in several of them.
  std::vector<occurrences> find(const std::vector<std::string>& terms, word_mode mode) const;
  std::vector<completion> complete(const std::string& folded_prefix) const;

 private:
  struct word_postings {
    postings titles;
    postings descriptions;
  };
  /// The key is one byte for the language, followed by the word in lower case.
  using word_map = std::unordered_map<std::string, word_postings>;
  struct term_source {
    const word_map::value_type* word;
    bool is_folded_word;  ///< false for a stem or another spelling
  };
  word_postings& find_or_add(std::string_view word, std::optional<listing::language> language);

  word_map words_;
  std::multimap<std::string, term_source> terms_;
};

}  // namespace resalehub::search
