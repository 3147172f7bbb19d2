// The benchmarks `search.*`. `queries` compares searches over HTTP with the same index called
// directly, and `meilisearch` compares them with that program. `fields` compares searches with and
// without fields. `rebuild` starts a node with many listings.

#include <rocksdb/db.h>
#include <rocksdb/utilities/options_util.h>

#include <ctime>
#include <thread>

#include "actors/entity/row_key.hpp"
#include "actors/market/presets.hpp"
#include "base/encoding/format_codec.hpp"
#include "base/encoding/json.hpp"
#include "bench/benchmarks.hpp"
#include "bench/market_settings.hpp"
#include "bench/others/meilisearch.hpp"
#include "bench/readers.hpp"
#include "search/client.hpp"
#include "search/listing_index.hpp"
#include "search/offered_filters.hpp"
#include "tests/support/field_samples.hpp"
#include "tests/support/search_samples.hpp"

namespace resalehub::bench {
namespace {

constexpr std::size_t vocabulary = 30'000;
constexpr std::uint64_t queried_listings_max = 100'000;

struct catalog {
  std::vector<person> sellers;
  std::vector<std::string> paths;
  std::string_view token_of(std::size_t which) const {
    return sellers[which % sellers.size()].token;
  }
};

void publish_samples(const server& node, std::size_t count,
                     const std::function<void(std::string_view json)>& on_published) {
  change_settings(node, without_spam_holds);
  testing::search_samples samples{1, vocabulary};
  catalog made{.paths = std::vector<std::string>(count)};
  for (int i = 0; i < 64; ++i) made.sellers.push_back(sign_up_seller(node.http()));
  const auto create = [&](std::size_t which) {
    return request{.method = "POST",
                   .path = "/v1/listings",
                   .token = made.token_of(which),
                   .body = to_json(listing::create_body{samples.next_details(), 1}),
                   .keyed = true};
  };
  send_all(node.http(),
           {.count = count, .at = create, .take = [&](std::size_t which, const reply& answer) {
              expect(answer, 201);
              made.paths[which] = "/v1/listings/" + std::string{text_in(answer.body, "id")};
            }});
  const auto publish = [&](std::size_t which) {
    return request{.method = "POST",
                   .path = made.paths[which] + "/publish",
                   .token = made.token_of(which),
                   .body = "{}"};
  };
  send_all(node.http(),
           {.count = count, .at = publish, .take = [&](std::size_t, const reply& answer) {
              expect(answer, 200);
              on_published(answer.body);
            }});
}

/// Writes the rows from which the index is built into the state store of a stopped node. Publishing
/// a million listings through the API would take a quarter of an hour.
void store_documents(const std::string& directory, std::size_t count) {
  const auto expect_ok = [](const rocksdb::Status& status) {
    if (!status.ok()) throw std::runtime_error(status.ToString());
  };
  rocksdb::DBOptions stored_options;
  std::vector<rocksdb::ColumnFamilyDescriptor> families;
  expect_ok(
      rocksdb::LoadLatestOptions(rocksdb::ConfigOptions{}, directory, &stored_options, &families));
  std::vector<rocksdb::ColumnFamilyHandle*> handles;
  rocksdb::DB* opened = nullptr;
  expect_ok(rocksdb::DB::Open(stored_options, directory, families, &handles, &opened));
  const std::unique_ptr<rocksdb::DB> database{opened};
  auto* rows = *std::ranges::find(handles, "rows", &rocksdb::ColumnFamilyHandle::GetName);
  testing::search_samples samples{1, vocabulary};
  for (std::size_t number = 0; number < count; ++number) {
    const auto one = samples.next_document(number);
    const auto key = keys::index_row_key(0, search::documents_index, row_key::of_id(one.card.id));
    expect_ok(database->Put({}, rows, key, packed(one)));
  }
  expect_ok(database->Flush({}, rows));
  for (auto* handle : handles) expect_ok(database->DestroyColumnFamilyHandle(handle));
}

request search_for(std::string_view words) {
  request made{.method = "GET", .path = "/v1/search?q="};
  for (const unsigned char byte : words)
    made.path += {'%', "0123456789ABCDEF"[byte >> 4], "0123456789ABCDEF"[byte & 15]};
  return made;
}

/// Searches in the word modes in turn, as the gateway does for a first page.
search::results fill_page(search::request wanted, const auto& run) {
  search::results page = run(wanted);
  const auto limit = wanted.limit;
  for (const auto mode : {search::word_mode::approximate, search::word_mode::partial}) {
    if (page.has_more || !wanted.criteria.q) break;
    wanted.words = mode;
    wanted.limit = limit - static_cast<std::uint32_t>(page.hits.size());
    wanted.with_counts = page.hits.empty();
    search::results more = run(wanted);
    std::ranges::move(more.hits, std::back_inserter(page.hits));
    page.has_more = more.has_more;
    wanted.word_weights = search::weights_of(more);
    if (wanted.word_weights.size() < 2) break;
  }
  return page;
}

double seconds_since(std::int64_t begin_ns) {
  return static_cast<double>(now_ns() - begin_ns) / 1e9;
}

/// Returns settings in which all sample listings have the fields of field_samples as filters.
settings_pointer settings_with_sample_fields() {
  using samples = testing::field_samples;
  const auto filter = [](const char* id, market::field_kind kind, std::size_t options) {
    market::category_field made{.id = id, .kind = kind, .filter = true};
    for (std::size_t n = 0; n < options; ++n)
      made.options.push_back(
          {.id = samples::option_id(n), .names = {{"en", id + std::to_string(n)}}});
    return made;
  };
  auto document = market::default_settings();
  document.categories = {
      {.id = testing::search_samples::categories.front(),
       .fields = {filter("brand", market::field_kind::choice, samples::brands),
                  filter("colour", market::field_kind::choices, samples::colours),
                  filter("frame-height", market::field_kind::number, 0),
                  filter("lights", market::field_kind::yes_no, 0),
                  filter("size", market::field_kind::choice, samples::sizes)}}};
  return std::make_shared<const market::active_settings>(std::move(document), 1);
}

/// Does the work of a node for a search, from the index to the JSON, but without HTTP and threads.
/// These cost the same with and without fields, and would only bring the ratio closer to 1.
class searched_node {
 public:
  explicit searched_node(settings_pointer settings) : settings_(std::move(settings)) {
    index_.use_settings(settings_);
  }

  void put(const search::document& listing) {
    index_.put(0, listing);
    rows_[listing.card.id] = packed(listing);
  }

  /// Returns the processor time in seconds, which other processes change least.
  double time_searches(std::span<const search::criteria> searches) {
    const auto begin = std::clock();
    for (const auto& criteria : searches) respond(criteria);
    return static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC;
  }

 private:
  std::string respond(const search::criteria& criteria) {
    const search::request wanted{.criteria = criteria,
                                 .counted_fields = search::fields_to_count(criteria, *settings_)};
    const auto read = [&](auto, const listing_id& id) {
      return unpack_trusted<search::document>(rows_.at(id));
    };
    auto found = fill_page(wanted, [&](const search::request& one) {
      std::vector<listed_row> rows(1);
      rows.front().value = packed(index_.search(one, {0}, read));
      return search::merge_results(std::move(rows), one.limit).value();
    });
    search::remove_unknown_values(found.facets.fields, criteria, *settings_);
    auto json = to_json(found.facets);
    for (const auto& hit : found.hits) write_json(json, hit.view);
    return json;
  }

  settings_pointer settings_;
  search::listing_index index_;
  std::unordered_map<listing_id, std::string> rows_;
};

struct compared_searches {
  std::vector<search::criteria> plain;
  std::vector<search::criteria> with_fields;
};

/// Alternates between the nodes in short turns, so that both meet the same disturbances.
figure compare_searches(const settings& all, std::string name, searched_node& plain,
                        searched_node& with_fields, const compared_searches& searches) {
  constexpr std::size_t turn = 100;
  double count = 0, plain_seconds = 0, field_seconds = 0;
  while (plain_seconds + field_seconds < all.seconds * all.rounds)
    for (std::size_t at = 0; at < searches.plain.size(); at += turn) {
      const auto size = std::min(turn, searches.plain.size() - at);
      plain_seconds += plain.time_searches(std::span{searches.plain}.subspan(at, size));
      field_seconds += with_fields.time_searches(std::span{searches.with_fields}.subspan(at, size));
      count += static_cast<double>(size);
    }
  return {.name = std::move(name),
          .value = count / field_seconds,
          .unit = "queries/s",
          .ceiling = count / plain_seconds};
}

}  // namespace

void measure_search_queries(const settings& all, report& into) {
  const work_directory place(all.directory);
  const server node(all, place.path());
  testing::search_samples samples{2, vocabulary};
  std::map<listing_id, search::document> documents;
  search::listing_index index;
  index.use_settings(
      std::make_shared<const market::active_settings>(market::default_settings(), 0));
  std::vector<std::string> queries, requests;
  publish_samples(node, std::min(all.listings, queried_listings_max), [&](std::string_view json) {
    const auto one = search::make_document(*decode_any_format<listing::view>(json));
    index.put(0, documents[one.card.id] = one);
    if (queries.size() < 1000) queries.push_back(samples.next_query(one.card.title));
  });
  for (const auto& words : queries) append(requests.emplace_back(), search_for(words));

  const auto direct_per_s = [&](bool with_json) {
    const auto begin = now_ns();
    std::size_t count = 0;
    for (; seconds_since(begin) < all.seconds; ++count)
      fill_page({.criteria = {.q = queries[count % queries.size()]}, .with_json = with_json},
                [&](const search::request& wanted) {
                  return index.search(wanted, {0},
                                      [&](auto, const listing_id& id) { return documents.at(id); });
                });
    return static_cast<double>(count) / seconds_since(begin);
  };
  std::vector<double> per_s, ceiling_per_s;
  latency_histogram latency;
  for (int round = 0; round < all.rounds; ++round) {
    all.take_turn();
    ceiling_per_s.push_back(direct_per_s(true));
    const auto run = read_for(all.seconds, {node.http()}, requests);
    per_s.push_back(run.per_s());
    latency.add(run.latency);
  }
  figure found{.name = "search.queries",
               .value = median(per_s),
               .unit = "queries/s",
               .ceiling = median(ceiling_per_s),
               .floor = 0.5,
               .rounds = per_s,
               .details = {{"listings", static_cast<double>(index.size())},
                           {"direct_ids_only_per_s", direct_per_s(false)}}};
  add_latency(found, latency);
  into.add(std::move(found));
  into.note("The ceiling also counts facets and renders 20 hits with snippets, from memory.");
}

void measure_search_meilisearch(const settings& all, report& into) {
  if (const auto reason = meilisearch::missing_reason()) {
    into.add(
        {.name = "search.meilisearch", .value = unmeasured, .unit = "queries/s", .floor = 2.5});
    return into.note(*reason);
  }
  const work_directory place(all.directory);
  const server node(all, place.path());
  std::vector<search::document> listings;
  publish_samples(node, std::min(all.listings, queried_listings_max), [&](std::string_view json) {
    listings.push_back(search::make_document(*decode_any_format<listing::view>(json)));
  });
  const meilisearch other{place.path(), listings};
  testing::search_samples samples{2, vocabulary};
  std::vector<std::string> our_requests, their_requests;
  for (const auto& one : listings) {
    const auto words = samples.next_query(one.card.title);
    append(our_requests.emplace_back(), search_for(words));
    append(their_requests.emplace_back(), meilisearch::search_for(words));
  }
  std::vector<double> ours, theirs;
  for (int round = 0; round < all.rounds; ++round) {
    all.take_turn();
    // Each round has other queries, so that the node's caches help only with frequent words.
    const auto turn = std::ssize(our_requests) / all.rounds;
    std::ranges::rotate(our_requests, our_requests.begin() + turn);
    std::ranges::rotate(their_requests, their_requests.begin() + turn);
    ours.push_back(read_for(all.seconds, {node.http()}, our_requests).per_s());
    theirs.push_back(read_for(all.seconds, {other.http()}, their_requests).per_s());
  }
  into.add({.name = "search.meilisearch",
            .value = median(ours),
            .unit = "queries/s",
            .ceiling = median(theirs),
            .floor = 2.5,
            .goal = 5,
            .details = {{"listings", static_cast<double>(listings.size())}}});
  into.note("The ceiling is Meilisearch, which counts the same facets but makes no snippets.");
}

void measure_search_fields(const settings& all, report& into) {
  testing::search_samples samples{1, vocabulary};
  testing::field_samples fields{1};
  searched_node plain{
      std::make_shared<const market::active_settings>(market::default_settings(), 0)};
  searched_node with_fields{settings_with_sample_fields()};
  compared_searches filtered, only_counted, browsed;
  for (std::size_t number = 0; number < std::min(all.listings, queried_listings_max); ++number) {
    auto listing = samples.next_document(number);
    plain.put(listing);
    listing.card.fields = fields.next_values();
    with_fields.put(listing);
    if (number >= 1000) continue;
    const auto words = samples.next_query(listing.card.title);
    const auto filters = fields.next_filters(*listing.card.fields, 1 + fields.below(2));
    filtered.plain.push_back({.q = words});
    filtered.with_fields.push_back({.q = words, .fields = filters});
    browsed.plain.push_back({});
    browsed.with_fields.push_back({.fields = filters});
  }
  only_counted.plain = only_counted.with_fields = filtered.plain;
  auto main_figure = compare_searches(all, "search.fields", plain, with_fields, filtered);
  main_figure.floor = 0.8;
  into.add(std::move(main_figure));
  into.add(compare_searches(all, "search.fields_counted", plain, with_fields, only_counted));
  into.add(compare_searches(all, "search.fields_no_words", plain, with_fields, browsed));
  into.note(
      "All searches count five fields. Those of search.fields have words and one or two field "
      "filters, the next ones only the words, the last ones only the filters. The ceiling has the "
      "same listings and words, without fields.");
}

void measure_search_rebuild(const settings& all, report& into) {
  const std::vector<std::string> minimal_cache{"storage.state_cache_bytes=1048576"};
  const work_directory place(all.directory);
  const auto empty_bytes = resident_bytes(server(all, place.path(), minimal_cache).id());
  store_documents(std::filesystem::path{place.path()} / "data/state", all.listings);
  const auto begin = now_ns();
  const server node(all, place.path(), minimal_cache);
  while (metric(node.metrics(), "resalehub_search_built_percent") < 100)
    std::this_thread::sleep_for(std::chrono::milliseconds{50});
  into.add({.name = "search.rebuild",
            .value = seconds_since(begin),
            .unit = "s",
            .details = {{"listings", metric(node.metrics(), "resalehub_search_listings")}}});
  into.add({.name = "search.memory",
            .value = (static_cast<double>(resident_bytes(node.id())) -
                      static_cast<double>(empty_bytes)) /
                     1e6,
            .unit = "MB",
            .most = 400,
            .details = {{"empty_node_mb", static_cast<double>(empty_bytes) / 1e6}}});
}

}  // namespace resalehub::bench
