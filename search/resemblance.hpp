#pragma once
/// Defines which terms a word of a query matches approximately. Pure, any thread.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "search/terms.hpp"

namespace resalehub::search {

// These two summaries rule out most terms without reading their text. Different letters, and
// different pairs, may share a bit.

struct term_signature {
  std::uint32_t letters = 0;
  std::uint32_t length = 0;  ///< in code points
};
term_signature signature_of(std::string_view term);
/// Has one bit for each two bytes that follow each other.
using byte_pairs = std::uint64_t;
byte_pairs byte_pairs_of(std::string_view term);

/// A word resembles a term in three ways:
/// - It is the beginning of the term, from three letters.
/// - It has one typo from four letters, or two from eight. The first letter must be right.
/// - It is a part of a compound: the end from three letters, any part from five.
/// In a script without spaces, one letter is enough for a beginning or an end.
class resemblance {
 public:
  explicit resemblance(const term_list& typed);

  /// For a term with the same first byte: returns false if the word cannot be its beginning
  /// or a typo of it.
  bool may_match_from_start(const term_signature& term) const {
    auto missing = signature_.letters & ~term.letters;
    if (missing == 0) return true;
    if (term.length + typos_max_ < signature_.length ||
        term.length > signature_.length + typos_max_)
      return false;
    for (auto typos = typos_max_; typos > 0; --typos) missing &= missing - 1;
    return missing == 0;
  }
  /// Returns pairs that each compound with this word has, or nothing if it is no part of any.
  std::optional<byte_pairs> pairs_of_compounds() const { return pairs_of_compounds_; }
  bool matches(std::string_view term) const;

 private:
  struct compound_part {
    std::string text;
    std::size_t rest_bytes_min;  ///< a shorter rest is a prefix, not a word: "bi" + "cycle"
    bool may_be_inside;
  };

  std::string folded_;
  std::u32string letters_;
  term_signature signature_;
  bool may_be_beginning_ = false;
  std::size_t typos_max_ = 0;
  std::vector<compound_part> parts_;
  std::optional<byte_pairs> pairs_of_compounds_;
};

}  // namespace resalehub::search
