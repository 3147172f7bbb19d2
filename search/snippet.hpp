#pragma once
/// Cuts the text around the first match out of a hit. Pure, any thread.

#include <array>
#include <boost/unordered/unordered_flat_set.hpp>
#include <cstdint>
#include <string_view>
#include <vector>

#include "actors/catalog/search.hpp"

namespace resalehub::search {

class highlighted_words {
 public:
  /// The word must be in lower case, and outlive this object.
  void insert(std::string_view word);
  bool empty() const { return words_.empty(); }
  /// Ignores case. Also true if a part of the word beside a digit was inserted.
  bool contains(std::string_view word) const;

 private:
  bool contains_whole(std::string_view word) const;

  boost::unordered_flat_set<std::string_view, std::hash<std::string_view>> words_;
  /// By the first byte: a bit for each last byte. This rules out most words of a text at once.
  std::array<std::uint32_t, 32> last_bytes_{};
};

/// Uses the description, or else the title. Returns nothing if neither has one of the words.
std::vector<snippet_part> make_snippet(const document& listing, const highlighted_words& words);

}  // namespace resalehub::search
