#include "search/listing_index.hpp"

#include <catch2/catch.hpp>

#include "search/client.hpp"
#include "tests/support/search_samples.hpp"
#include "tests/support/search_scan.hpp"

namespace resalehub::search {
namespace {

document with_texts(const std::string& title, std::string description = {}) {
  return {.card = {.id = {0, derive_ulid(title)}, .title = title, .category = "bikes"},
          .description = std::move(description)};
}

/// Also checks that the index and a scan agree.
bool finds(request wanted, const document& listing) {
  listing_index index;
  index.put(0, listing);
  wanted.with_json = false;
  const bool is_found = index.search(wanted, {0}, {}).total == 1;
  CHECK(is_found == (testing::scan_documents({{listing.card.id, listing}}, wanted).total == 1));
  return is_found;
}

TEST_CASE("postings keep numbers with differences of every length", "[search]") {
  postings list;
  CHECK_FALSE(list.contains(0));
  std::vector<std::uint32_t> added, visited;
  for (std::uint32_t i = 0, number = 0; i < 200; number += 2U << (i++ % 28)) {
    list.append(added.emplace_back(number));
    list.append(number);
  }
  list.for_each([&](std::uint32_t number) { visited.push_back(number); });
  CHECK(visited == added);
  CHECK(list.size() == added.size());
  for (const auto number : added) {
    CHECK(list.contains(number));
    CHECK_FALSE(list.contains(number + 1));
  }
}

TEST_CASE("forms, accents and case of a word match in both directions") {
  using enum listing::language;
  const auto [language, a, b] =
      GENERATE(table<listing::language, std::string, std::string>({{en, "Bicycles", "bicycle"},
                                                                   {en, "knife", "KNIVES"},
                                                                   {en, "shelves", "shelf"},
                                                                   {en, "TVs", "tv"},
                                                                   {en, "lenses", "lens"},
                                                                   {en, "dresses", "dress"},
                                                                   {de, "roter", "rotes"},
                                                                   {de, "Stühle", "Stuhl"},
                                                                   {de, "Jacken", "Jacke"},
                                                                   {fr, "noires", "noir"},
                                                                   {es, "rojas", "rojo"},
                                                                   {es, "luces", "luz"},
                                                                   {en, "batteries", "battery"},
                                                                   {de, "Fahrräder", "fahrrad"},
                                                                   {de, "Straße", "STRASSE"},
                                                                   {de, "Müller", "mueller"},
                                                                   {de, "Öl", "ol"},
                                                                   {de, "Sofas", "Sofa"},
                                                                   {de, "Handys", "Handy"},
                                                                   {fr, "vélos", "VELO"},
                                                                   {fr, "cœur", "coeur"},
                                                                   {fr, "chevaux", "cheval"},
                                                                   {fr, "bijoux", "bijou"},
                                                                   {fr, "École", "e\u0301coles"},
                                                                   {es, "camión", "camiones"},
                                                                   {es, "niños", "NINO"}}));
  for (const auto& pair : {std::pair{a, b}, std::pair{b, a}}) {
    CAPTURE(pair.first, pair.second);
    auto listing = with_texts("(" + pair.first + ")");
    CHECK(finds({.criteria = {.q = pair.second}}, listing) !=
          finds({.criteria = {.q = pair.second}, .words = word_mode::approximate}, listing));
    listing.language = language;
    CHECK(finds({.criteria = {.q = pair.second}}, listing));
    CHECK_FALSE(finds({.criteria = {.q = pair.second + " piano"}}, listing));
  }
}

TEST_CASE("another word with the same stem is only an approximate match") {
  using enum listing::language;
  const auto [language, title, typed] =
      GENERATE(table<listing::language, std::string, std::string>({
          {en, "University", "universe"},
          {en, "Table legs", "leggings"},
          {en, "Bedding", "bed"},
          {en, "running", "RUNS"},
          {en, "dying", "die"},
          {en, "Short sleeves", "shorts"},
          {de, "Druck", "Drucker"},
          {de, "Mode", "Modem"},
          {fr, "Port", "porte"},
          {es, "Bolsa", "bolso"},
      }));
  CAPTURE(title, typed);
  auto listing = with_texts(title);
  listing.language = language;
  CHECK_FALSE(finds({.criteria = {.q = typed}}, listing));
  CHECK(finds({.criteria = {.q = typed}, .words = word_mode::approximate}, listing));
}

TEST_CASE("a stem or form of another language is no exact match") {
  using enum listing::language;
  const auto [language, title, typed] =
      GENERATE(table<listing::language, std::string, std::string>({
          {en, "Art print", "printer"},
          {en, "Flat near the bus route", "router"},
          {en, "Car", "care"},
          {en, "Kind", "Kinder"},
          {de, "Bluse Seide", "blue"},
          {es, "Blusa de seda", "blue"},
      }));
  CAPTURE(title, typed);
  auto listing = with_texts(title);
  CHECK_FALSE(finds({.criteria = {.q = typed}}, listing));
  listing.language = language;
  CHECK_FALSE(finds({.criteria = {.q = typed}}, listing));
}

TEST_CASE("one typo is allowed from four letters, and two from eight") {
  const auto listing = with_texts("Red lamp, bicycle, keyboard 1200");
  for (const auto* typed : {"lanp", "lmap", "bicycel", "bicyle", "kayboart", "keyb"}) {
    CAPTURE(typed);
    CHECK(finds({.criteria = {.q = typed}, .words = word_mode::approximate}, listing));
    CHECK_FALSE(finds({.criteria = {.q = typed}}, listing));
  }
  for (const auto* typed : {"rad", "lunp", "bacycla", "kaybuart", "ramp", "1300", "ke"}) {
    CAPTURE(typed);
    CHECK_FALSE(finds({.criteria = {.q = typed}, .words = word_mode::approximate}, listing));
  }
}

TEST_CASE("a word counts more in the title than in the description, and more than its stem") {
  testing::word_scan lamp{{.criteria = {.q = "lamp"}}};
  CHECK(lamp.score(with_texts("Lamp")) > lamp.score(with_texts("Lamps")));
  CHECK(lamp.score(with_texts("Lamps")) > lamp.score(with_texts("Desk", "lamp lamp lamp")));
}

TEST_CASE("a search can leave out the listings of another market") {
  auto listing = with_texts("Boat");
  CHECK(finds({.except_adopted = true}, listing));
  listing.is_adopted = true;
  CHECK(finds({}, listing));
  CHECK_FALSE(finds({.except_adopted = true}, listing));
}

TEST_CASE("a move to the top is no news for a saved search") {
  auto listing = with_texts("Boat");
  listing.card.published_at = {5};
  listing.bumped_at = instant{9};
  CHECK(finds({.published_after = instant{4}, .published_until = instant{6}}, listing));
  CHECK_FALSE(finds({.published_after = instant{6}}, listing));
}

TEST_CASE("filters have exact bounds") {
  auto listing = with_texts("Boat");
  listing.card.published_at = {5};
  CHECK(finds({.published_after = instant{4}, .published_until = instant{5}}, listing));
  CHECK_FALSE(finds({.published_after = instant{5}}, listing));
  CHECK_FALSE(finds({.published_until = instant{4}}, listing));
  CHECK_FALSE(finds({.criteria = {.category = "bike"}}, listing));
  const coordinates across_the_date_line{0, -179'500'000};
  CHECK_FALSE(finds({.criteria = {.near = across_the_date_line}}, listing));
  listing.card.location = {.coordinates = coordinates{0, 179'500'000}};
  CHECK(finds({.criteria = {.near = across_the_date_line, .radius_km = 112}}, listing));
  CHECK_FALSE(finds({.criteria = {.near = across_the_date_line, .radius_km = 111}}, listing));
}

TEST_CASE("a snippet marks the matches and does not split characters") {
  const auto snippet_of = [](const document& listing, const char* typed = "velo",
                             word_mode mode = word_mode::exact) {
    std::string text;
    listing_index index;
    index.put(0, listing);
    const auto found = index.search({.criteria = {.q = typed}, .words = mode}, {0},
                                    [&](auto, auto) { return listing; });
    for (const auto& part : found.hits.at(0).view->snippet)
      text += part.highlighted ? '[' + part.text + ']' : part.text;
    return text;
  };
  CHECK(snippet_of(with_texts("Vélo", "(Deux vélos, un VELO.)")) == "(Deux [vélos], un [VELO].)");
  CHECK(snippet_of(with_texts("Mon Vélo26")) == "Mon [Vélo26]");
  CHECK(snippet_of(with_texts("Un vélo", "Rouge")) == "Un [vélo]");
  CHECK(snippet_of(with_texts("Route, routers"), "router") == "Route, [routers]");
  CHECK(snippet_of(with_texts("Men's, S, 10.5, 5"), "s 5") == "Men's, [S], 10.5, [5]");
  CHECK(snippet_of(with_texts("Rad 27,5″"), "27.5 zoll") == "Rad [27,5][″]");
  CHECK(snippet_of(with_texts("Uhr für Damen"), "Damenuhr", word_mode::approximate) ==
        "[Uhr] für [Damen]");
  const std::string dots(151, '.');
  CHECK(snippet_of(with_texts("x", "a" + dots + "un vélo" + dots + "é")) ==
        "…un [vélo]" + dots + "…");
}

TEST_CASE("completions come from the titles of listings that have the other words") {
  listing_index index;
  for (const auto* title : {"Red Vélo", "Blue vélo", "Red vest", "Red veil"})
    index.put(0, with_texts(title, "very good"));
  index.erase(0, with_texts("Red veil").card.id);
  const auto complete = [&](const char* typed) {
    return index.search({.criteria = {.q = typed}, .words = word_mode::complete}, {0}, {})
        .completions;
  };
  CHECK(complete("VE") == counts{{"vélo", 2}, {"vest", 1}});
  CHECK(complete("blue ve") == counts{{"vélo", 1}});
  CHECK(complete("v").empty());
  CHECK(complete("?").empty());
  for (const auto* title : {"Jacke M blau", "Jacke XL blond", "Boots 10.5"})
    index.put(0, with_texts(title));
  CHECK(complete("jacke m bl") == counts{{"blau", 1}});
  CHECK(complete("boots 10") == counts{{"10.5", 1}});
}

TEST_CASE("words are found while they wait to be renumbered, and after they were dropped") {
  const auto numbered = [](int number) {
    std::string description;  // more words than the changes renumber
    for (int i = 0; i < 100; ++i) description += std::to_string(1000 * number + i) + "é ";
    return with_texts("Vélo" + std::string(1, static_cast<char>('a' + number)), description);
  };
  listing_index index;
  for (int round = 0; round < 2; ++round) {
    for (int number = 0; number < 10; ++number) index.put(0, numbered(number));
    for (int erased = 0; erased < 10; ++erased) {
      CAPTURE(round, erased);
      index.erase(0, numbered(erased).card.id);
      const request word{.criteria = {.q = std::to_string(9050 + erased) + "e"},
                         .with_json = false};
      const auto hits = index.search(word, {0}, {}).hits;
      REQUIRE(hits.size() == (erased < 9 ? 1U : 0U));
      if (!hits.empty()) CHECK(hits.front().id == numbered(9).card.id);
      const request prefix{.criteria = {.q = "velo"}, .words = word_mode::complete};
      CHECK(std::ssize(index.search(prefix, {0}, {}).completions) == 9 - erased);
      CHECK(index.contains(0, numbered(7)) == (erased < 7));
    }
  }
}

TEST_CASE("merged pages equal a scan while listings change") {
  const bool is_full_size = std::getenv("RESALEHUB_FULL_SIZE") != nullptr;
  const std::size_t listings = is_full_size ? 20'000 : 500;
  const std::size_t queries = is_full_size ? 1000 : 150;
  testing::search_samples samples{1, listings};
  testing::documents_by_id all;
  listing_index index;
  const auto put = [&](const document& one) {
    index.put(one.card.id.slot % 3, all[one.card.id] = one);
  };
  for (std::size_t number = 0; number < listings; ++number) put(samples.next_document(number));
  std::size_t next_pages = 0;
  request wanted;
  for (std::size_t query = 0; query < queries; ++query) {
    CAPTURE(query);
    std::vector<listed_row> parts;
    wanted.with_json = false;
    for (const auto& partitions : {partition_list{0, 2}, partition_list{1}})
      parts.push_back({.value = packed(index.search(wanted, partitions, {}))});
    const auto found = testing::without_estimates(*merge_results(parts, wanted.limit));
    REQUIRE(found == testing::scan_documents(all, wanted));
    for (int change = 0; change < 10; ++change) {
      const auto one = samples.next_document(samples.below(listings));
      if (change > 0) put(one);
      else if (all.erase(one.card.id) > 0) index.erase(one.card.id.slot % 3, one.card.id);
    }
    if (found.has_more && wanted.after.empty()) {
      wanted.after = found.hits.back().key;
      ++next_pages;
    } else {
      wanted = samples.next_request(std::next(all.begin(), samples.below(all.size()))->second.card);
    }
  }
  CHECK(next_pages > queries / 8);
  CHECK(3 * index.dead_entries() <= index.size());
}

TEST_CASE("postings give the numbers of any range", "[search]") {
  postings list;
  for (std::uint32_t number = 5; number < 3000; number += 3) list.append(number);
  for (std::uint32_t first = 0; first < 3100; first += 97) {
    const auto end = first + first % 400;
    std::vector<std::uint32_t> expected;
    std::vector<std::uint32_t> visited;
    list.for_each([&](std::uint32_t number) {
      if (number >= first && number < end) expected.push_back(number);
    });
    const auto decoded = list.for_each_in({.first = first, .end = end},
                                          [&](std::uint32_t number) { visited.push_back(number); });
    CHECK(visited == expected);
    CHECK(decoded <= expected.size() + 128);
  }
}

/// Three sellers have imported their listings, one after the other. Each listing has about 60 % of
/// the ten words.
struct three_sellers {
  static constexpr std::int64_t size = 24'000;
  static constexpr std::array words{"red",   "blue",  "green", "small", "large",
                                    "chair", "table", "lamp",  "oak",   "steel"};

  static user_id seller(std::int64_t number) {
    return {0, derive_ulid("seller", std::to_string(number))};
  }

  /// The index gets the listings in the order of `stride`, which has no factor of `size`.
  explicit three_sellers(std::int64_t stride) {
    testing::search_samples random{3, 10};
    for (std::int64_t step = 0; step < size; ++step) {
      const auto number = step * stride % size;
      auto one = with_texts(std::to_string(number));
      one.card.title = "item";
      for (const auto* word : words)
        if (random.below(10) < 6) (one.card.title += ' ') += word;
      one.card.seller_id = seller(3 * number / size);
      one.card.published_at = {1 + number / 3};
      one.card.price.amount = random.below(1000);
      word_count += split_words(one.card.title).size() - 1;
      index.put(0, one);
    }
  }

  /// Returns the postings that the search has read. Its hits must be those of a search that counts,
  /// and therefore looks at all matches.
  std::size_t cost_of(request wanted) const {
    wanted.with_json = false;
    const auto complete = index.search(wanted, {0}, {});
    wanted.with_counts = false;
    std::size_t read = 0;
    const auto found = index.search(wanted, {0}, {}, {}, &read);
    CHECK(found.hits == complete.hits);
    CHECK(found.has_more == complete.has_more);
    return read;
  }

  listing_index index;
  std::size_t word_count = 0;
  const std::string all_words = "red blue green small large chair table lamp oak steel";
};

TEST_CASE("a sorted search for many words reads what its page needs") {
  const three_sellers market{1};
  request wanted{.criteria = {.q = market.all_words},
                 .words = word_mode::partial,
                 .sort = sort_order::last_published};
  CHECK(market.cost_of(wanted) > 0);
  // A mixed page leaves out one more seller each time.
  wanted.after_by_seller.emplace();
  for (std::int64_t number = 2; number >= 0; --number) {
    CHECK(market.cost_of(wanted) < market.word_count / 5);
    (*wanted.after_by_seller)[three_sellers::seller(number)] = "";
  }
  CHECK(market.cost_of(wanted) == 0);

  CHECK(market.cost_of({.criteria = {.q = "red oak chair"}, .sort = sort_order::last_published}) <
        market.word_count / 20);
  CHECK(market.cost_of({.criteria = {.q = market.all_words},
                        .words = word_mode::partial,
                        .sort = sort_order::cheapest}) < 2 * market.word_count);
}

TEST_CASE("the newest hits do not depend on the order of the entries") {
  const three_sellers market{GENERATE(1, 7919)};
  for (const auto mode : {word_mode::exact, word_mode::approximate, word_mode::partial}) {
    request wanted{
        .criteria = {.q = mode == word_mode::approximate ? "red oak chaor" : "red oak chair"},
        .words = mode,
        .sort = sort_order::last_published,
        .limit = 100,
        .with_json = false};
    for (int page = 0; page < 6; ++page) {
      CAPTURE(static_cast<int>(mode), page);
      CHECK(market.cost_of(wanted) > 0);
      const auto found = market.index.search(wanted, {0}, {});
      REQUIRE(found.has_more);
      wanted.after = found.hits.back().key;
    }
  }
}

TEST_CASE("browsing skips no block that has a hit") {
  testing::search_samples samples{2, 10};
  testing::documents_by_id all;
  listing_index index;
  for (std::size_t change = 0; change < 600; ++change) {
    auto one = samples.next_document(samples.below(400));
    one.card.published_at.unix_ms /= 20;  // many equal times
    index.put(0, all[one.card.id] = one);
  }
  request wanted{.limit = 2, .with_counts = false, .with_json = false};
  for (int page = 0; page < 10; ++page) {
    const auto found = index.search(wanted, {0}, {});
    REQUIRE(found == testing::scan_documents(all, wanted));
    wanted.after = found.hits.back().key;
  }
}

}  // namespace
}  // namespace resalehub::search
