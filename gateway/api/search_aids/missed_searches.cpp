// The route with which the owner reads the searches that found nothing.

#include "gateway/api/search_aids/missed_search_counter.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

struct missed_search {
  std::string q;
  std::uint64_t count;
};
struct missed_search_list {
  std::vector<missed_search> data;
};
RESALEHUB_DESCRIBE(missed_search, q, count)
RESALEHUB_DESCRIBE(missed_search_list, data)

handler_result list_missed_searches(request_context& context) {
  co_await store_missed_searches(context.loop);
  scan all_tallies{.index = std::string{missed_searches::tallies_index},
                   .limit = missed_searches::tallies_max,
                   .slot = missed_searches::derive_id(context.parts()).slot};
  CO_TRY(rows, co_await context.read_rows(std::move(all_tallies)));
  missed_searches::search_counts sums;
  for (const auto& row : rows) {
    CO_TRY(counts, decode_packed<missed_searches::search_counts>(row.value));
    for (const auto& [words, count] : counts) sums[words] += count;
  }
  const auto limit = static_cast<std::size_t>(*context.query_parameters.integer_value("limit"));
  missed_search_list shown;
  for (auto& [words, count] : most_frequent_searches(sums, limit))
    shown.data.push_back({.q = std::move(words), .count = count});
  co_return json_response(200, std::move(shown));
}

}  // namespace

api_resource missed_search_routes() {
  return {.name = "Missed searches",
          .description = "The searches that found nothing, without who has searched.",
          .example_values = R"({"q": "chesterfield", "count": 12})",
          .routes = {
              {.at = {http_method::get, "/v1/admin/missed-searches"},
               .summary = "Lists the most frequent searches of 30 days that found nothing.",
               .description = "A search counts if it has no filter, and no listing has all its "
                              "words. The counts of other nodes may be a minute old.",
               .caller = access::administrator,
               .parameters = {limit_parameter},
               .handler = list_missed_searches,
               .responses = {json_response_spec<missed_search_list>()}},
          }};
}

}  // namespace resalehub
