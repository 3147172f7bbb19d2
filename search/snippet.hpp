#pragma once
/// Cuts the text around the first match out of a hit. Pure, any thread.

#include <boost/unordered/unordered_flat_set.hpp>
#include <string_view>
#include <vector>

#include "actors/catalog/search.hpp"

namespace resalehub::search {

/// Words in lower case.
using highlighted_words = boost::unordered_flat_set<std::string_view, std::hash<std::string_view>>;

/// Uses the description, or else the title. Returns nothing if neither has one of the words.
std::vector<snippet_part> make_snippet(const document& listing, const highlighted_words& words);

}  // namespace resalehub::search
