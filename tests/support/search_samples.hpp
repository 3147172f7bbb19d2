#pragma once
/// Generated listings and searches. Equal seeds give equal samples. The benchmarks use them too.

#include <algorithm>
#include <cmath>
#include <random>
#include <utility>

#include "search/lexicon.hpp"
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
    using enum search::word_mode;
    search::request made{.words = std::array{exact, approximate, optional, partial}[below(4)],
                         .sort = static_cast<search::sort_order>(below(6)),
                         .limit = static_cast<std::uint32_t>(1 + below(40)),
                         .with_counts = below(4) > 0,
                         .with_json = false};
    auto& only = made.criteria;
    if (below(4) > 0) only.q = next_query(like.title);
    if (only.q && made.words == approximate) only.q->value += 'a';
    if (only.q && made.words == partial) {
      const auto words = 1 + below(2);
      const auto language = below(4);
      only.q->value += ' ' + next_text(language, words);
      for (auto left = search::split_query(only.q->value).size(); left > 0; --left)
        made.word_weights.push_back(static_cast<std::uint8_t>(below(60)));
    }
    // Two words as one, or one word as two.
    if (const auto space = only.q ? only.q->value.find(' ') : 0;
        made.words == exact && only.q && below(3) == 0) {
      if (space != std::string::npos) only.q->value.erase(space, 1);
      else only.q->value.insert(1, " ");
    }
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

}  // namespace resalehub::testing
