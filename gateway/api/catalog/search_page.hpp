#pragma once
/// The response of `GET /v1/search`, which the server's own pages read too.

#include <optional>
#include <vector>

#include "actors/catalog/search.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

struct search_summary {
  std::optional<std::uint64_t> total;
  std::optional<search::facet_counts> facets;
  bool approximate;
  std::uint64_t index_seq;
  std::optional<search::match_kind> match;  ///< of the first hit; `total` counts only such hits
};
struct search_page {
  std::vector<search::hit_view> hits;
  page_position page;
  search_summary summary;
};
RESALEHUB_DESCRIBE_GROUP(search_summary, total, facets, approximate, index_seq, match)
RESALEHUB_DESCRIBE(search_page, hits, page, summary)

}  // namespace resalehub
