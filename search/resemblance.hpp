#pragma once
/// Defines which terms a word of a query matches approximately. Pure, any thread.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "search/terms.hpp"

namespace resalehub::search {

/// Enough about a term to rule out most of them without reading their text.
struct term_signature {
  std::uint32_t letters = 0;  ///< one bit for each letter; different letters may share it
  std::uint8_t length = 0;    ///< in code points
  char first_byte = 0;

  bool has_letters(std::uint32_t wanted) const { return (wanted & ~letters) == 0; }
};
term_signature signature_of(std::string_view term);

/// A word resembles a term in three ways:
/// - It is the beginning of the term, from three letters.
/// - It has one typo from four letters, or two from eight. The first letter must be right.
/// - It is a part of a compound: the end from three letters, any part from five.
/// In a script without spaces, one letter is enough for a beginning or an end.
class resemblance {
 public:
  explicit resemblance(const term_list& typed);

  /// Returns true for each term that `matches`, and for a few others.
  bool may_match(const term_signature& term) const {
    if (term.has_letters(letters_of_parts_)) return true;
    return term.first_byte == signature_.first_byte && may_have_typos(term);
  }
  bool matches(std::string_view term) const;

 private:
  struct compound_part {
    std::string text;
    std::size_t rest_bytes_min;  ///< a shorter rest is a prefix, not a word: "bi" + "cycle"
    bool may_be_inside;
  };
  bool may_have_typos(const term_signature& term) const;

  std::string folded_;
  std::u32string letters_;
  term_signature signature_;
  bool may_be_beginning_ = false;
  std::size_t typos_max_ = 0;
  std::vector<compound_part> parts_;
  std::uint32_t letters_of_parts_;  ///< those that the word and all `parts_` have in common
};

}  // namespace resalehub::search
