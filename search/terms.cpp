#include "search/terms.hpp"

#include <libstemmer.h>

#include <algorithm>
#include <map>
#include <memory>

#include "base/check.hpp"
#include "search/words.hpp"

namespace resalehub::search {
namespace {

/// Returns null if Snowball has no stemmer for the language.
sb_stemmer* stemmer_for(std::string_view code) {
  // A stemmer has state, so each thread needs its own.
  thread_local std::map<std::string, std::shared_ptr<sb_stemmer>, std::less<>> all;
  auto found = all.find(code);
  if (found == all.end()) {
    found = all.try_emplace(std::string{code}).first;
    found->second.reset(sb_stemmer_new(found->first.c_str(), "UTF_8"), sb_stemmer_delete);
  }
  return found->second.get();
}

std::string stem_of(std::string_view word, std::string_view language) {
  auto* stemmer = stemmer_for(language);
  check(stemmer != nullptr, "libstemmer has all languages of listings");
  const auto* begin = sb_stemmer_stem(stemmer, reinterpret_cast<const sb_symbol*>(word.data()),
                                      static_cast<int>(word.size()));
  check(begin != nullptr, "libstemmer has enough memory");
  std::string stem(begin, begin + sb_stemmer_length(stemmer));
  // Snowball keeps the plural of "vélos", "Autos" and "bijoux".
  const bool has_plural = stem.size() > 3 && (stem.back() == 's' || stem.back() == 'x') &&
                          stem.find_last_of("aeiouy") == stem.size() - 2;
  if (has_plural) stem.pop_back();
  return stem;
}

/// Germans write "Mueller" for "Müller", which is no rule of Unicode.
std::string spell_out_umlauts(std::string word) {
  using replacement = std::pair<std::string_view, std::string_view>;
  for (const auto& [letter, spelling] : {replacement{"ä", "ae"}, {"ö", "oe"}, {"ü", "ue"}})
    for (auto at = word.find(letter); at != std::string::npos; at = word.find(letter, at))
      word.replace(at, letter.size(), spelling);
  return word;
}

}  // namespace

std::optional<listing::language> listing_language_of(std::string_view tag) {
  return enum_from_name<listing::language>(tag.substr(0, tag.find('-')));
}

std::optional<std::string> further_language_of(std::string_view tag) {
  auto code = tag.substr(0, tag.find('-'));
  if (code == "nb" || code == "nn") code = "no";
  if (listing_language_of(code) || stemmer_for(code) == nullptr) return std::nullopt;
  return std::string{code};
}

term_list terms_of(std::string_view word, std::optional<listing::language> language,
                   const further_languages& further) {
  term_list terms;
  const auto add = [&](std::string term) {
    if (!term.empty() && std::ranges::find(terms, term) == terms.end())
      terms.push_back(std::move(term));
  };
  const auto lower = to_lower_case(word);
  add(fold(lower));
  const bool has_accents = terms.front() != lower;
  if (has_accents) add(fold(spell_out_umlauts(lower)));
  for (std::size_t i = 0, spellings = terms.size(); i < spellings; ++i)
    for (const auto each : enum_values<listing::language>)
      if (language.value_or(each) == each) add(stem_of(terms[i], name_of(each)));
  if (language) return terms;
  for (const auto& code : further) {
    add(stem_of(terms.front(), code));
    if (has_accents) add(fold(stem_of(lower, code)));  // many endings have accents
  }
  return terms;
}

}  // namespace resalehub::search
