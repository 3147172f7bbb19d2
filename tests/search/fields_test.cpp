// Field filters, their counts, and the words that a search finds in fields.

#include <catch2/catch.hpp>

#include "actors/market/presets.hpp"
#include "search/client.hpp"
#include "search/listing_index.hpp"
#include "search/offered_filters.hpp"
#include "tests/support/field_samples.hpp"
#include "tests/support/search_samples.hpp"
#include "tests/support/search_scan.hpp"

namespace resalehub::search {
namespace {

using filter_texts = std::vector<field_filter_text>;

settings_pointer settings_with(std::vector<market::category> categories) {
  auto document = market::default_settings();
  document.languages = {{.code = "fr", .name = "Français"}, {.code = "en-GB", .name = "English"}};
  document.categories = std::move(categories);
  return std::make_shared<const market::active_settings>(std::move(document), 1);
}

std::vector<market::category> two_top_categories() {
  return from_json<std::vector<market::category>>(R"([
    {"id": "bikes", "fields": [
      {"id": "colour", "kind": "choices", "filter": true, "options": [
        {"id": "c1", "names": {"fr": "Rouge", "en-GB": "Cherry red", "de": "Kirschrot"}},
        {"id": "c2", "names": {"fr": "Bleu"}, "retired": true}]},
      {"id": "height", "kind": "number", "filter": true},
      {"id": "weight", "kind": "number"},
      {"id": "gears", "kind": "number", "filter": true, "retired": true},
      {"id": "note", "kind": "text"}],
     "children": [{"id": "bikes.city", "fields": [{"id": "lights", "kind": "yes_no", "filter": true}]}]},
    {"id": "shirts", "fields": [
      {"id": "colour", "kind": "choices", "filter": true, "options": [
        {"id": "c1", "names": {"fr": "Vert"}}, {"id": "c3", "names": {"fr": "Noir"}}]}]},
    {"id": "toys", "retired": true}])")
      .value();
}

/// Listings in three partitions on two nodes.
struct listings_with_fields {
  void put(const document& one) { index.put(one.card.id.slot % 3, all[one.card.id] = one); }
  document add(const std::string& fields, const std::string& category = "bikes") {
    const auto slot = static_cast<slot_number>(all.size() % 3);
    const document made{.card = {.id = {slot, derive_ulid("listing", std::to_string(all.size()))},
                                 .title = "Thing",
                                 .category = category,
                                 .fields = from_json<market::field_values>(fields).value()}};
    put(made);
    return made;
  }

  /// Also checks that the index and a scan agree.
  results find(request wanted) {
    wanted.with_json = false;
    index.use_settings(settings);
    std::vector<listed_row> parts;
    for (const auto& partitions : {partition_list{0, 2}, partition_list{1}})
      parts.push_back({.value = packed(index.search(wanted, partitions, {}))});
    auto found = testing::without_estimates(*merge_results(parts, wanted.limit));
    const auto scanned = testing::scan_documents(all, wanted, settings.get());
    CAPTURE(to_json(wanted.criteria));
    REQUIRE(found.facets.fields == scanned.facets.fields);
    REQUIRE(found == scanned);
    return found;
  }
  std::uint64_t matches(filter_texts filters) {
    return find({.criteria = {.fields = std::move(filters)}}).total;
  }
  std::uint64_t matches_of_words(const std::string& words, word_mode mode = word_mode::exact) {
    return find({.criteria = {.q = words}, .words = mode}).total;
  }

  settings_pointer settings = settings_with(two_top_categories());
  testing::documents_by_id all;
  listing_index index;
};

TEST_CASE_METHOD(listings_with_fields, "a listing needs any value of all field filters") {
  add(R"({"brand": "trek", "colour": ["red", "blue"], "height": 54, "lights": true})");
  add(R"({"brand": "giant", "colour": ["red"], "height": 56.001, "lights": false})");
  add(R"({"brand": "54", "height": -0.5})");
  add("{}");
  CHECK(matches({}) == 4);
  CHECK(matches({"brand:trek,giant"}) == 2);
  CHECK(matches({"brand:trek,giant", "colour:blue"}) == 1);
  CHECK(matches({"colour:red,blue"}) == 2);
  CHECK(matches({"lights:false"}) == 1);
  CHECK(matches({"height:54..56"}) == 1);
  CHECK(matches({"height:54..56.001"}) == 2);
  CHECK(matches({"height:54.001.."}) == 1);
  CHECK(matches({"height:..54"}) == 2);
  CHECK(matches({"height:-0.5,54.0"}) == 2);
  CHECK(matches({"brand:54"}) == 1);
  CHECK(matches({"brand:50..60"}) == 0);
  CHECK(matches({"unknown:trek"}) == 0);
  CHECK(matches({"brand"}) == 0);
}

TEST_CASE_METHOD(listings_with_fields, "a field is counted without its own filter") {
  add(R"({"brand": "trek", "colour": ["red", "blue"], "height": 54.5})");
  add(R"({"brand": "trek", "colour": ["green"], "height": 54.5})");
  add(R"({"brand": "giant", "colour": ["red"], "height": 56})");
  add(R"({"brand": "cube", "colour": ["green"], "height": 58})");
  add(R"({"colour": ["red"]})");
  request wanted{.criteria = {.fields = filter_texts{"brand:trek", "colour:red"}},
                 .counted_fields = {"brand", "colour", "height", "lights"}};
  const auto found = find(wanted);
  CHECK(found.total == 1);
  CHECK(found.facets.fields == counts_by_field{{"brand", {{"giant", 1}, {"trek", 1}}},
                                               {"colour", {{"blue", 1}, {"green", 1}, {"red", 1}}},
                                               {"height", {{"54.5", 1}}},
                                               {"lights", {}}});
  wanted.with_counts = false;
  CHECK(find(wanted).facets.fields.empty());
}

TEST_CASE_METHOD(listings_with_fields, "a field with too many numbers is not counted") {
  const auto add_until = [&](std::size_t count) {
    while (all.size() < count) add(R"({"height": )" + std::to_string(all.size()) + "}");
  };
  const request wanted{.counted_fields = {"height"}};
  add_until(counted_numbers_max);
  CHECK(find(wanted).facets.fields.at("height").size() == counted_numbers_max);
  add_until(counted_numbers_max + 1);  // too many only for both nodes together
  CHECK(find(wanted).facets.fields.empty());
  add_until(4 * counted_numbers_max);
  CHECK(find(wanted).facets.fields.empty());
}

TEST_CASE_METHOD(listings_with_fields, "values that do not fit into a short row are found") {
  market::field_values many;
  for (std::int64_t n = 0; n <= UINT16_MAX; ++n) {
    many["f" + std::to_string(n % 16)] = {std::to_string(n)};
    if (n % 16 == 15) add(to_json(many));
  }
  add(R"({"f0": 70000})");
  const auto found =
      find({.criteria = {.fields = filter_texts{"f0:16,70000"}}, .counted_fields = {"f15"}});
  CHECK(found.total == 2);
  CHECK(found.facets.fields == counts_by_field{{"f15", {{"31", 1}}}});
}

TEST_CASE_METHOD(listings_with_fields, "words find texts and the present names of options") {
  add(R"({"colour": ["c1"], "note": "Selles Brooks"})", "bikes.city");
  add(R"({"colour": ["c2"], "note": "brooks"})", "bikes.deleted");
  add(R"({"colour": ["c1"], "note": "brooks"})", "shirts");
  CHECK(matches_of_words("rouges") == 1);
  CHECK(matches_of_words("thing cherries selle") == 1);
  CHECK(matches_of_words("bleu") == 1);
  CHECK(matches_of_words("vert") == 1);
  CHECK(matches_of_words("brooks") == 2);
  CHECK(matches_of_words("ruoge broo", word_mode::approximate) == 1);
  CHECK(matches_of_words("kirschrot") == 0);  // the market has no German
  CHECK(matches_of_words("c1") == 0);

  auto changed = two_top_categories();
  changed[0].fields[0].options[0].names = {{"fr", "Carmin"}};
  changed[0].fields.pop_back();
  settings = settings_with(changed);
  CHECK(matches_of_words("carmin") == 1);
  CHECK(matches_of_words("rouge") == 0);
  CHECK(matches_of_words("brooks") == 0);
}

TEST_CASE_METHOD(listings_with_fields, "a value finds its field, also with its name or unit") {
  settings = settings_with(from_json<std::vector<market::category>>(R"([{"id": "bikes", "fields": [
      {"id": "size", "names": {"fr": "Taille", "en-GB": "Size"}, "kind": "choice", "options": [
        {"id": "m", "names": {"fr": "M"}}, {"id": "xl", "names": {"fr": "XL"}}]},
      {"id": "brand", "kind": "choice", "options": [{"id": "hm", "names": {"fr": "H&M"}}]},
      {"id": "height", "names": {"fr": "Hauteur"}, "kind": "number", "unit": "cm"},
      {"id": "lights", "names": {"fr": "Phares"}, "kind": "yes_no"}]}])")
                               .value());
  const auto medium = add(R"({"size": "m", "height": 54.5, "lights": true})");
  auto large = add(R"({"size": "xl", "brand": "hm", "height": 54, "lights": false})");
  for (const auto* typed : {"thing m", "size M", "taille m", "hauteur 54,5cm", "phare"}) {
    CAPTURE(typed);
    const auto hits = find({.criteria = {.q = typed}}).hits;
    REQUIRE(hits.size() == 1);
    CHECK(hits[0].id == medium.card.id);
  }
  CHECK(matches_of_words("h&m xl 54") == 1);
  CHECK(matches_of_words("size") == 0);
  CHECK(matches_of_words("size 54") == 0);

  large.description = "Too large for size M";
  large.card.published_at = {1};
  put(large);
  CHECK(find({.criteria = {.q = "size M"}}).hits.at(0).id == medium.card.id);
}

TEST_CASE_METHOD(listings_with_fields, "completions and bids follow the field filters") {
  const auto listing = add(R"({"height": 54})");
  add(R"({"height": 60})");
  index.put_bid(0, {.listing = listing.card.id, .amount = 10});
  for (const auto& [filter, bids] : {std::pair{"height:54", 1U}, std::pair{"height:60", 0U}}) {
    const criteria only{.q = "thing", .fields = filter_texts{filter}};
    CHECK(index.search({.criteria = only, .words = word_mode::complete}, {0, 1}, {}).completions ==
          counts{{"thing", 1}});
    CHECK(index.search({.criteria = only, .with_json = false, .auction_seed = 1}, {0, 1}, {})
              .bids.size() == bids);
  }
}

TEST_CASE_METHOD(listings_with_fields, "verification notices other field values") {
  add(R"({"height": 55, "note": "Old saddle"})");
  auto listing = add(R"({"height": 54, "note": "New saddle"})");
  CHECK(index.contains(1, listing));
  for (const auto* other : {R"({"height": 55, "note": "New saddle"})", R"({"note": "New saddle"})",
                            R"({"height": 54, "note": "Old saddle"})", R"({"gears": 3})"}) {
    CAPTURE(other);
    listing.card.fields = from_json<market::field_values>(other).value();
    CHECK_FALSE(index.contains(1, listing));
  }
}

TEST_CASE("the row of a listing without fields has no member that format 6 lacks") {
  const auto row = packed(document{.card = {.location = item_location{}}});
  for (const auto* member : {"fields", "reserved", "country"})
    CHECK_THAT(row, !Catch::Contains(member));
  const document with_all{
      .card = {.fields = market::field_values{{"lights", {"true"}}}, .reserved = true}};
  CHECK(unpack_trusted<document>(packed(with_all)) == with_all);
}

// -- the filters that the settings offer ----------------------------------------------------------

TEST_CASE("a field filter must fit a filter of the searched category") {
  const auto settings = settings_with(two_top_categories());
  const auto error_of = [&](filter_texts filters, const std::string& category = "bikes") {
    criteria wanted{.fields = std::move(filters)};
    if (!category.empty()) wanted.category = category;
    const auto error = check_field_filters(wanted, *settings);
    return error ? std::to_string(error->position) + " " + error->sentence : "";
  };
  using Catch::Contains;
  CHECK(error_of({"colour:c1,c2", "height:-1,54..56,60..,..2.125", "lights:true", "gears:3"}) ==
        "");
  CHECK(error_of({"colour:c2,c3", "lights:false"}, "") == "");
  CHECK(error_of({"colour:c1"}, "bikes.city") == "");
  CHECK(error_of({"height:1", "colour:c3"}) == "1 The field colour has no option \"c3\".");
  CHECK(error_of({"lights:yes"}) == "0 The field lights takes true or false.");
  CHECK_THAT(error_of({"height:54"}, "shirts"), Contains("not a filter of this category"));
  CHECK_THAT(error_of({"size:m"}, ""), Contains("not a filter of this market"));
  CHECK_THAT(error_of({"weight:9"}), Contains("not a filter"));
  CHECK_THAT(error_of({"colour:c1", "colour:c2"}), Contains("1 Give the field colour one filter"));
  for (const auto* wrong : {"colour", "colour:", ":c1"})
    CHECK_THAT(error_of({wrong}), Contains("a colon"));
  for (const auto* wrong : {"..", "56..54", "1..2..3", "1.0001", "1e3", "54,", "9999999999999"})
    CHECK_THAT(error_of({std::string{"height:"} + wrong}), Contains("takes numbers"));
  std::string longest = "height:0";
  for (std::size_t count = 1; count < filter_values_max; ++count) longest += ",1";
  CHECK(error_of({longest}) == "");
  CHECK_THAT(error_of({longest + ",2"}), Contains("at most 30 values"));
}

TEST_CASE("a search has at most 20 field filters") {
  market::category top{.id = "top"};
  criteria wanted{.fields = filter_texts{}};
  for (std::size_t n = 0; n <= field_filters_max; ++n) {
    const auto id = "f" + std::to_string(n);
    top.children.push_back(
        {.id = "top." + id,
         .fields = {{.id = id, .kind = market::field_kind::number, .filter = true}}});
    wanted.fields->emplace_back(id + ":1");
  }
  CHECK(check_field_filters(wanted, *settings_with({top})).value().position == field_filters_max);
}

TEST_CASE("the filters of the searched category are counted, with their known values") {
  const auto settings = settings_with(two_top_categories());
  using ids = std::vector<std::string>;
  CHECK(fields_to_count({.category = "bikes"}, *settings) == ids{"colour", "height"});
  CHECK(fields_to_count({.category = "bikes.city"}, *settings) ==
        ids{"colour", "height", "lights"});
  CHECK(fields_to_count({.category = "boats"}, *settings).empty());
  CHECK(fields_to_count({}, *settings) == ids{"colour"});

  counts_by_field facets{{"colour", {{"c1", 1}, {"c2", 2}, {"deleted", 3}}},
                         {"height", {{"54.5", 1}, {"tall", 2}}},
                         {"lights", {{"true", 1}, {"led", 2}}}};
  remove_unknown_values(facets, {.category = "bikes.city"}, *settings);
  CHECK(facets == counts_by_field{{"colour", {{"c1", 1}, {"c2", 2}}},
                                  {"height", {{"54.5", 1}}},
                                  {"lights", {{"true", 1}}}});
}

// -- random listings ------------------------------------------------------------------------------

struct changing_market : listings_with_fields {
  static constexpr std::array field_words{"rouge", "rouges", "cherry", "cherries", "acier", "steel",
                                          "grand", "large",  "léger",  "light",    "vélo",  "led"};
  std::string next_word() { return field_words[fields.below(field_words.size())]; }

  /// Some values are missing, and some have the kind that their field had earlier.
  document next_listing(std::size_t number) {
    auto made = samples.next_document(number);
    made.description.clear();  // saves the scan most of its time
    auto values = fields.next_values();
    const char* suffix = fields.below(2) ? "" : " Brooks";
    values["note"] = market::field_value_json(next_word() + suffix);
    values["weight"] = {market::field_number_text({samples.below(3000)})};
    if (fields.below(20) == 0) std::swap(values["size"], values["frame-height"]);
    if (fields.below(20) == 0) std::swap(values["brand"], values["note"]);
    std::erase_if(values, [&](const auto&) { return fields.below(8) == 0; });
    if (fields.below(10) > 0) made.card.fields = std::move(values);
    return made;
  }

  market::category_field next_definition(const std::string& id, market::field_kind kind) {
    market::category_field made{.id = id, .kind = kind};
    made.filter = kind != market::field_kind::text && fields.below(8) > 0;
    if (kind != market::field_kind::choice && kind != market::field_kind::choices) return made;
    for (std::size_t n = 0; n < testing::field_samples::colours; ++n)
      if (fields.below(4) > 0)
        made.options.push_back(
            {.id = fields.option_id(n), .names = {{"fr", next_word()}, {"en-GB", next_word()}}});
    return made;
  }

  /// Moves, deletes and renames fields and options, and changes kinds.
  void change_settings() {
    using enum market::field_kind;
    market::category top{.id = samples.categories[0]};
    for (const auto* id : std::span{samples.categories}.subspan(1))
      top.children.push_back({.id = id});
    for (auto [id, kind] : {std::pair{"brand", choice},
                            {"colour", choices},
                            {"size", choice},
                            {"frame-height", number},
                            {"weight", number},
                            {"lights", yes_no},
                            {"note", text}}) {
      if (fields.below(6) == 0) kind = static_cast<market::field_kind>(fields.below(5));
      if (fields.below(3) > 0) top.fields.push_back(next_definition(id, kind));
      else
        for (auto& child : top.children)
          if (fields.below(2) == 0) child.fields.push_back(next_definition(id, kind));
    }
    settings = settings_with({top});
  }

  request next_request() {
    const auto& like = std::next(all.begin(), samples.below(all.size()))->second.card;
    auto wanted = fields.below(2) == 0 ? samples.next_request(like) : request{};
    if (fields.below(3) == 0) wanted.criteria.q = next_word();
    if (fields.below(3) == 0) wanted.criteria.category = like.category;
    wanted.criteria.fields = fields.next_filters(fields_of(like), fields.below(4));
    wanted.counted_fields = fields_to_count(wanted.criteria, *settings);
    return wanted;
  }

  testing::search_samples samples{3, 200};
  testing::field_samples fields{3};
};

TEST_CASE_METHOD(changing_market,
                 "field filters and counts equal a scan while listings and fields change") {
  constexpr std::size_t listings = 20'000;
  const std::size_t queries = std::getenv("RESALEHUB_FULL_SIZE") != nullptr ? 1000 : 60;
  for (std::size_t number = 0; number < listings; ++number) put(next_listing(number));
  std::size_t with_results = 0;
  bool has_dropped_entries = false;
  for (std::size_t query = 0; query < queries; ++query) {
    CAPTURE(query);
    if (query % 3 == 0) change_settings();
    const auto found = find(next_request());
    if (found.total > 0 && !found.facets.fields.empty()) ++with_results;
    const auto dead_before = index.dead_entries();
    for (int change = 0; change < 250; ++change) {
      const auto one = next_listing(samples.below(listings));
      if (change % 50 > 0) put(one);
      else if (all.erase(one.card.id) > 0) index.erase(one.card.id.slot % 3, one.card.id);
    }
    has_dropped_entries = has_dropped_entries || index.dead_entries() < dead_before;
  }
  CHECK(with_results > queries / 2);
  CHECK(has_dropped_entries);
  CHECK(std::ranges::all_of(
      all, [&](const auto& one) { return index.contains(one.first.slot % 3, one.second); }));
}

}  // namespace
}  // namespace resalehub::search
