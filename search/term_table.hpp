#pragma once
/// Part of dictionary: leads from terms to the words that have them. Finding the terms that
/// resemble a word means reading a summary of each term, so the table remembers the results.
/// New terms are appended, and a remembered result only has to catch up with them. One thread.

#include <boost/container/small_vector.hpp>
#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "search/resemblance.hpp"

namespace resalehub::search {

struct indexed_word;

class term_table {
 public:
  struct source {
    indexed_word* word;
    bool is_folded_word;  ///< false for a stem or another spelling
  };
  using visitor = std::function<void(const source&)>;

  void add(indexed_word& word, const term_list& terms);
  /// `terms` must be those with which the word was added.
  void remove(const indexed_word& word, const term_list& terms);

  /// The result is valid until the next change.
  std::span<const source> find(const std::string& term) const;
  /// These two may visit a word once for each of its terms.
  void visit_resembling(const term_list& typed, const visitor& visit);
  void visit_with_prefix(const std::string& prefix, const visitor& visit) const;

 private:
  struct known_term {
    boost::container::small_vector<source, 1> sources;
    std::uint32_t position = 0;  ///< in `in_order_`
  };
  using term_map = std::unordered_map<std::string, known_term>;
  struct remembered_scan {
    std::uint32_t end = 0;
    std::vector<std::uint32_t> found;
  };
  struct signed_position {
    term_signature signature;
    std::uint32_t position;
  };
  void append(term_map::value_type& term);
  std::span<const signed_position> with_first_byte(char first) const;
  /// Appends the positions from `begin` on whose terms resemble the word; some of them twice.
  void scan(const term_list& typed, std::uint32_t begin, std::vector<std::uint32_t>& found) const;
  void close_gaps();
  void forget_scans();

  term_map terms_;
  std::vector<term_map::value_type*> in_order_;  ///< null for a removed term
  std::vector<byte_pairs> pairs_;                ///< one for each of `in_order_`
  std::map<char, std::vector<signed_position>> by_first_byte_;
  std::unordered_map<std::string, remembered_scan> scans_;
  std::size_t remembered_bytes_ = 0;
};

}  // namespace resalehub::search
