#pragma once
/// Defines which terms a word of a query matches approximately. Pure, any thread.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "search/terms.hpp"

namespace resalehub::search {

/// Rules out most terms as typos without reading their text. Different letters may share a bit.
using letter_set = std::uint32_t;
letter_set letter_set_of(std::u32string_view letters);

/// In a fragment, these stand for the two ends of a term.
inline constexpr char term_begin = '^';
inline constexpr char term_end = '$';

/// A word resembles a term in three ways:
/// - It is the beginning of the term, from three letters.
/// - It has one typo from four letters, or two from eight. The first letter must be right.
/// - It is a part of a compound: the end from three letters, any part from five.
/// In a script without spaces, one letter is enough for a beginning or an end.
class resemblance {
 public:
  explicit resemblance(const term_list& typed);

  /// Each term that matches without a typo contains one of these.
  std::vector<std::string> fragments() const;
  const std::u32string& letters() const { return letters_; }
  std::size_t typos_max() const { return typos_max_; }
  /// A typo removes at most one letter, and adds at most one.
  bool may_be_typo_of(letter_set term) const {
    const auto beyond_typos = [&](letter_set differing) {
      differing &= differing - 1;
      return typos_max_ > 1 ? differing & (differing - 1) : differing;
    };
    return (beyond_typos(letter_set_ & ~term) | beyond_typos(term & ~letter_set_)) == 0;
  }
  bool matches(std::string_view term) const;

 private:
  struct compound_part {
    std::string text;
    std::size_t rest_bytes_min;  ///< a shorter rest is a prefix, not a word: "bi" + "cycle"
    bool may_be_inside;
  };

  std::string folded_;
  std::u32string letters_;
  letter_set letter_set_;
  bool may_be_beginning_ = false;
  std::size_t typos_max_ = 0;
  std::vector<compound_part> parts_;
};

}  // namespace resalehub::search
