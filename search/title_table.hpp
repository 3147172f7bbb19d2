#pragma once
/// Part of listing_index: the words of each entry's title in their order, as the numbers that the
/// dictionary has given them.

#include <cstdint>
#include <span>
#include <vector>

#include "search/dictionary.hpp"

namespace resalehub::search {

using title_words = std::span<const word_number>;

class title_table {
 public:
  /// Adds the next entry.
  void append(std::span<const word_number> words) {
    // Growing by a quarter leaves less memory unused than doubling.
    if (words_.size() + words.size() > words_.capacity())
      words_.reserve(words_.size() + words_.size() / 4 + words.size());
    words_.insert(words_.end(), words.begin(), words.end());
    starts_.push_back(static_cast<std::uint32_t>(words_.size()));
  }

  /// See `postings::renumber`.
  void renumber(const std::vector<std::uint32_t>& new_numbers) {
    std::vector<std::uint32_t> starts{0};
    auto end = words_.begin();
    for (std::uint32_t entry = 0; entry < new_numbers.size(); ++entry) {
      if (new_numbers[entry] == no_entry) continue;
      for (const auto word : words_of(entry)) *end++ = word;
      starts.push_back(static_cast<std::uint32_t>(end - words_.begin()));
    }
    words_.erase(end, words_.end());
    starts_ = std::move(starts);
  }

  /// Starts to load what `words_of` reads first.
  void prefetch_start(std::uint32_t entry) const { __builtin_prefetch(&starts_[entry]); }
  title_words words_of(std::uint32_t entry) const {
    return {words_.begin() + starts_[entry], words_.begin() + starts_[entry + 1]};
  }

 private:
  std::vector<word_number> words_;
  std::vector<std::uint32_t> starts_{0};  ///< positions in `words_`; the last one is its end
};

}  // namespace resalehub::search
