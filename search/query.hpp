#pragma once
/// The words of a query, with all the ways in which a listing may have them. Pure, any thread.

#include <cstdint>
#include <string_view>
#include <vector>

#include "search/lexicon.hpp"

namespace resalehub::search {

/// Bit n stands for word n of a query.
using word_set = std::uint16_t;

/// Synonyms beyond this number are ignored, which bounds the work of a search.
inline constexpr std::size_t query_synonyms_max = 100;

/// Words that stand for some words of the query. A single word may be anywhere in a listing.
/// Several must follow each other in its title, because only titles keep their order in the index.
struct reading {
  enum class origin : std::uint8_t {
    typed,
    respaced,  ///< two words as one, or one as several: "t shirt" and "tshirt"
    synonym,
  };
  reading::origin from;
  word_set covered;
  phrase words;
};

struct query {
  std::size_t word_count = 0;
  std::vector<reading> readings = {};
  /// True if the text has only signs that no listing is found by. An empty text finds all.
  bool finds_nothing = false;

  word_set all_words() const { return static_cast<word_set>((1U << word_count) - 1); }
};

query parse_query(std::string_view text, const lexicon& known);

}  // namespace resalehub::search
