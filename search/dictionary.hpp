#pragma once
/// Part of listing_index: all words of the indexed listings, each with the numbers of the entries
/// that contain it. Terms lead to words and only words have postings, so a word is stemmed once,
/// and its stems take no memory for each listing.
///
/// Renumbering all postings at once would hold up the searches. So a word is renumbered when it is
/// next used, or when its turn comes; this is why the functions that read are not const.

#include <cstdint>
#include <deque>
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
  /// Adds words that count like those of a description. `entry` may be the last number again.
  void add_text(std::uint32_t entry, std::string_view content,
                std::optional<listing::language> language);
  bool has_all_words(std::uint32_t entry, const document& listing);
  bool has_text(std::uint32_t entry, std::string_view content,
                std::optional<listing::language> language);
  /// From now on, the entry n has the number `new_numbers[n]`, or is dropped if that is `no_entry`.
  void start_renumbering(std::vector<std::uint32_t> new_numbers);
  /// Renumbers the next `words_max` words, and drops those that have no postings left.
  void continue_renumbering(std::size_t words_max);
  /// For a small dictionary, which then need not keep the numbers.
  void renumber_at_once(const std::vector<std::uint32_t>& new_numbers);

  /// Finds a word of a query by its terms. The postings with the highest points come first, and an
  /// entry may be in several of them.
  std::vector<occurrences> find(const std::vector<std::string>& terms, word_mode mode);
  std::vector<completion> complete(const std::string& folded_prefix);

 private:
  struct word_postings {
    postings titles;
    postings descriptions;
    std::uint32_t numbering;  ///< the value of `numbering_` when they were last renumbered
  };
  /// The key is one byte for the language, followed by the word in lower case.
  using word_map = std::unordered_map<std::string, word_postings>;
  struct term_source {
    word_map::value_type* word;
    bool is_folded_word;  ///< false for a stem or another spelling
  };
  word_postings& find_or_add(std::string_view word, std::optional<listing::language> language);
  bool has_words(std::uint32_t entry, std::string_view content,
                 std::optional<listing::language> language, postings word_postings::*place);
  word_postings& renumbered(word_postings& word);
  void drop(const word_map::value_type& word);

  word_map words_;
  std::multimap<std::string, term_source> terms_;
  /// All words. `continue_renumbering` has yet to visit the first `words_to_renumber_`.
  std::deque<word_map::value_type*> queue_;
  std::size_t words_to_renumber_ = 0;
  std::uint32_t numbering_ = 0;  ///< counts the calls of `start_renumbering`
  std::vector<std::uint32_t> new_numbers_;
};

}  // namespace resalehub::search
