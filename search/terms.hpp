#pragma once
/// Derives the terms by which words are compared: spellings and stems. Two words match if they
/// share a term. Pure functions of valid UTF-8, any thread.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/catalog/listing/listing.hpp"

namespace resalehub::search {

/// The folded word, followed by its other spellings and its stems.
using term_list = std::vector<std::string>;
/// The ISO 639 codes of a market's languages that have a stemmer and that no listing can name.
using further_languages = std::vector<std::string>;

/// Returns the language of listings for a tag such as "de-AT", if it is one.
std::optional<listing::language> listing_language_of(std::string_view tag);
/// Returns the code for `further_languages` of a tag such as "pt-BR", if it has one.
std::optional<std::string> further_language_of(std::string_view tag);

/// Without a language, it returns the stems in all languages of listings, and in the further ones.
term_list terms_of(std::string_view word, std::optional<listing::language> language,
                   const further_languages& further);

}  // namespace resalehub::search
