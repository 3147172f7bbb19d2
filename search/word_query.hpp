#pragma once
/// Looks up the words of one search in a dictionary, and scores the entries that have them. The
/// index must not change meanwhile. One thread.

#include <cstdint>
#include <forward_list>
#include <memory>
#include <span>
#include <vector>

#include "search/snippet.hpp"
#include "search/title_table.hpp"

namespace resalehub::search {

/// Entries that get these points for a word of the query.
struct scored_postings {
  const postings* entries;
  int points;
};
/// Postings of which an entry must be in at least one. Those with the highest points come first.
using alternatives = std::vector<scored_postings>;

std::size_t count_postings(std::span<const scored_postings> lists);

struct candidate {
  std::uint32_t number;
  std::uint16_t word_points;  ///< the first part of its score
  /// A `word_set`, then four bits for `title_count`, and at the top `has_approximate_word`.
  std::uint16_t marks;

  static constexpr unsigned one_in_title = 1U << query_words_max;
  static constexpr unsigned approximate_mark = 1U << 15;

  word_set words() const { return marks % one_in_title; }
  int title_count() const { return static_cast<int>(marks % approximate_mark / one_in_title); }
  bool has_approximate_word() const { return marks >= approximate_mark; }
};

class word_query {
 public:
  /// All references must outlive this object.
  word_query(const query& parsed, const request& wanted, const dictionary& words,
             const title_table& titles, std::size_t entry_count);

  /// Adds occurrences from outside the dictionary.
  void add_postings(word_set covered, scored_postings list);
  /// Returns an empty list that lives as long as this object.
  postings& make_postings() { return own_postings_.emplace_front(); }

  const scorer& scores() const { return scorer_; }
  const alternatives& postings_of(std::size_t word) const { return by_word_[word]; }
  const highlighted_words& found_words() const { return found_words_; }
  /// See `results::word_counts`.
  std::vector<std::uint64_t> count_words() const;

  /// Limits the following candidates to these entries. At first, the window has all entries.
  void move_window(entry_range window) { window_ = window; }
  /// Keeps those of the entries that are in the window from becoming candidates.
  void leave_out(const postings& entries);
  /// Returns false if no entry of the window can become a candidate any more.
  bool has_entries_left() const;
  /// Returns each entry of the lists that no earlier call has returned. The best and newest entries
  /// come first: they fill the page, so most others need no rank. They get points for `word`, if
  /// there is one.
  std::vector<candidate> take_candidates(std::span<const scored_postings> lists,
                                         std::optional<std::size_t> word);
  /// Adds the points for a word. If it is required, removes the candidates without it.
  void add_word(std::size_t word, bool is_required, std::vector<candidate>& candidates);
  /// Sets the `words` of the candidates, without points. It reads each list once.
  void mark_words(std::vector<candidate>& candidates);
  int points_for_order(const candidate& found) const;
  /// Returns how many postings were read to find and score the candidates.
  std::size_t postings_read() const { return postings_read_; }

 private:
  /// A reading, each of whose words stands for these words of the dictionary.
  struct found_reading {
    word_set covered;
    std::vector<std::vector<dictionary::match>> words;

    bool is_at(const title_words& title, std::size_t position) const;
  };
  void add_reading(const reading& one, const dictionary& words);
  void add_phrase(const found_reading& found, int points);
  void add_compound(const found_reading& found);
  /// Calls `visit` with each candidate that is in the list, and maybe with other entries of the
  /// list that are in the window.
  void visit_candidates(const postings& list, std::span<const candidate> candidates, auto visit);

  const title_table& titles_;
  const word_mode mode_;
  const scorer scorer_;
  std::vector<found_reading> readings_;
  std::vector<alternatives> by_word_;
  std::forward_list<postings> own_postings_;
  highlighted_words found_words_;
  const std::size_t entry_count_;
  entry_range window_{.first = 0, .end = static_cast<std::uint32_t>(entry_count_)};
  std::size_t postings_read_ = 0;
  std::vector<std::uint8_t> is_taken_;  ///< by entry
  /// By entry, and not initialised: only `add_word` knows what is valid.
  std::unique_ptr<std::uint8_t[]> points_;
};

}  // namespace resalehub::search
