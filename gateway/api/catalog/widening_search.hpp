#pragma once
/// Fills a page of hits from the word modes in turn: exact, approximate, partial. A later mode runs
/// only if the earlier ones have no further hit, so a common search costs one round. Used by the
/// request's coroutine only.

#include "actors/catalog/search.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

struct widened_results {
  search::results found;  ///< with the counts of the mode `best`
  /// The first mode with hits, which later pages keep. Empty if there are none.
  std::optional<search::match_kind> best;
  std::string next_position;  ///< empty on the last page
};

/// `position` is the `next_position` of the previous page. It has the weights of the words, so that
/// all pages have one order. No hit is worse than `widest`.
task<result<widened_results>> run_widening_search(request_context& context, search::request wanted,
                                                  std::optional<std::string> position,
                                                  search::match_kind widest);

}  // namespace resalehub
