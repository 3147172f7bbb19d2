#pragma once
/// Generated listings and searches, and the scan with which tests compare the search index. Equal
/// seeds give equal samples. The benchmarks use them too.

#include <algorithm>
#include <cmath>
#include <map>
#include <random>
#include <utility>

#include "actors/entity/row_key.hpp"
#include "search/matcher.hpp"
#include "search/words.hpp"

namespace resalehub::testing {

class search_samples {
 public:
  /// Each language has `vocabulary` words, whose frequencies follow Zipf's law.
  search_samples(std::uint64_t seed, std::size_t vocabulary)
      : random_(seed), vocabulary_(vocabulary) {}

  std::int64_t below(std::size_t bound) { return static_cast<std::int64_t>(random_() % bound); }

  listing::details next_details() {
    const auto language = below(4);
    listing::details made{.title = next_text(language, 3 + below(6)),
                          .description = next_text(language, 10 + below(51)),
                          .category = categories[below(categories.size())],
                          .condition = static_cast<listing::condition>(below(5)),
                          .price = money{100 * below(200), next_currency()}};
    if (below(20) > 0) made.language = static_cast<listing::language>(language);
    if (below(4) > 0) made.location = {.place = "Town", .coordinates = next_coordinates()};
    return made;
  }

  search::document next_document(std::size_t number) {
    listing::state made{};
    made.seller = {static_cast<slot_number>(number % 64), ulid{1}};
    made.id = {made.seller.slot, derive_ulid("sample", std::to_string(number))};
    made.details = next_details();
    made.created_at = {below(1000)};
    made.published_at = {below(1000)};
    return search::make_document(made);
  }

  /// Returns one to three words of a title.
  std::string next_query(const std::string& title) {
    const auto words = search::split_words(title);
    std::string query{words[below(words.size())]};
    for (auto more = below(3); more > 0; --more) (query += ' ') += words[below(words.size())];
    return query;
  }

  /// Returns any kind of search, with words and filters that often fit this listing.
  search::request next_request(const search::card& like) {
    search::request made{.words = static_cast<search::word_mode>(below(3)),
                         .sort = static_cast<search::sort_order>(below(6)),
                         .limit = static_cast<std::uint32_t>(1 + below(40)),
                         .with_counts = below(4) > 0,
                         .with_json = false};
    auto& only = made.criteria;
    if (below(4) > 0) only.q = next_query(like.title);
    if (only.q && made.words == search::word_mode::approximate) only.q->value += 'a';
    if (below(4) == 0) only.category = categories[below(categories.size())];
    if (below(4) == 0) only.condition = like.condition;
    if (below(8) == 0) only.seller_id = like.seller_id;
    if (below(4) == 0) only.currency = next_currency();
    if (below(4) == 0) only.price_min = like.price.amount;
    if (below(4) == 0) only.price_max = 2 * like.price.amount;
    if (below(4) == 0) only.near = next_coordinates();
    if (below(2) == 0) only.radius_km = 1 + below(300);
    return made;
  }

  static constexpr std::array categories{"sports", "sports.ball", "sports.fitness", "sports.water",
                                         "sports.winter"};

 private:
  currency next_currency() { return *currency::from_text(below(5) > 0 ? "EUR" : "CHF"); }
  coordinates next_coordinates() { return {48'000'000 + below(5'000'000), below(9'000'000)}; }

  std::string next_text(std::int64_t language, std::int64_t words) {
    constexpr std::array vowels{"a", "e", "i", "o", "u", "a", "e", "i", "o", "ä", "é"};
    constexpr std::array endings{"", "s", "en"};
    std::string text;
    for (; words > 0; --words) {
      const auto rank = static_cast<std::size_t>(std::pow(vocabulary_, below(1'000'000) / 1e6));
      std::minstd_rand letters(1 + (rank / endings.size() * 4 + language) * 7919);
      for (auto syllables = 2 + letters() % 3; syllables > 0; --syllables) {
        text += "bcdfghklmnprstvwz"[letters() % 17];
        text += vowels[letters() % vowels.size()];
      }
      (text += endings[rank % endings.size()]) += words > 1 ? " " : "";
    }
    return text;
  }

  std::mt19937_64 random_;
  std::size_t vocabulary_;
};

using documents_by_id = std::map<listing_id, search::document>;

/// Counts each field of the listing whose other fields pass their filters.
inline void count_fields(const search::card& listing, const search::request& wanted,
                         const std::vector<std::string>& failed_fields, search::results& found) {
  const auto& values = search::fields_of(listing);
  for (const auto& id : wanted.counted_fields) {
    if (!values.contains(id) || std::ranges::count(failed_fields, id) < std::ssize(failed_fields))
      continue;
    for (const auto& value : search::facet_values_of(values.at(id))) {
      ++found.facets.fields[id][search::facet_text(value)];
      if (std::holds_alternative<market::field_number>(value))
        ++found.field_numbers[id][search::facet_text(value)];
    }
  }
}

/// Answers a search without an index.
inline search::results scan_documents(const documents_by_id& all, const search::request& wanted,
                                      const market::active_settings* settings = nullptr) {
  const auto field_filters = search::matcher{wanted}.field_filters();
  auto without_fields = wanted;
  without_fields.criteria.fields.reset();
  const search::matcher matcher{without_fields};
  search::results found;
  if (wanted.with_counts)
    for (const auto& id : wanted.counted_fields) found.facets.fields[id] = {};
  for (const auto& [id, one] : all) {
    const auto score = matcher.score(one, settings);
    if (!score) continue;
    std::vector<std::string> failed_fields;
    for (const auto& filter : field_filters)
      if (!filter.accepts(search::fields_of(one.card))) failed_fields.push_back(filter.field);
    if (wanted.with_counts) count_fields(one.card, wanted, failed_fields, found);
    if (!failed_fields.empty()) continue;
    const auto rank = matcher.rank(search::attributes_of(one.card, one.created_at), *score);
    const auto key = row_key::ascending(rank) + row_key::of_id(id);
    if (key > wanted.after) found.hits.push_back({.key = key, .id = id});
    if (!wanted.with_counts) continue;
    ++found.total;
    ++found.facets.condition[std::string{name_of(one.card.condition)}];
    const auto path = one.card.category + '.';
    for (auto dot = path.find('.'); dot != std::string::npos; dot = path.find('.', dot + 1))
      ++found.facets.category[path.substr(0, dot)];
  }
  for (const auto& [id, numbers] : std::exchange(found.field_numbers, {}))
    if (numbers.size() > search::counted_numbers_max) found.facets.fields.erase(id);
  std::ranges::sort(found.hits, {}, &search::hit::key);
  found.has_more = found.hits.size() > wanted.limit;
  if (found.has_more) found.hits.resize(wanted.limit);
  return found;
}

}  // namespace resalehub::testing
