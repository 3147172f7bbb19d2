#pragma once
/// Splits texts into words and derives the terms by which words are compared. Listings and queries
/// go through the same functions, so accents and case are ignored in both directions. Pure
/// functions of valid UTF-8, any thread.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/catalog/listing.hpp"

namespace resalehub::search {

inline constexpr std::size_t word_bytes_max = 60;
inline constexpr std::size_t text_words_max = 1000;
inline constexpr std::size_t query_words_max = 10;

/// Returns the first `words_max` runs of letters and digits, each cut to `word_bytes_max`.
std::vector<std::string_view> split_words(std::string_view text,
                                          std::size_t words_max = text_words_max);
std::string to_lower_case(std::string_view word);

/// Returns the folded word (lower case, no accents or ligatures), followed by its other spellings
/// and stems. Without a language, it returns the stems in all languages.
std::vector<std::string> terms_of(std::string_view word, std::optional<listing::language> language);

/// Returns true if the folded word `typed` may be meant as `term`: it is the beginning (from three
/// letters), or has one typo (from four) or two (from eight). The first letter must be right.
bool approximates(std::string_view typed, std::string_view term);

}  // namespace resalehub::search
