#pragma once
/// Finds the places that a person means, in the rows of the gazetteer. The nearest replicas may
/// answer. Call the functions on the given loop.

#include "actors/catalog/listing/listing.hpp"
#include "gateway/api/search_aids/place_index.hpp"
#include "gateway/routing/loop_state.hpp"

namespace resalehub {

struct place_query {
  std::string text;
  std::string country;  ///< empty: all that are loaded
  steady_instant deadline;
};

struct found_places {
  std::string key;  ///< the `place_key` that the matches begin with
  std::vector<place_index::entry> matches;
};

task<result<gazetteer::country_list>> read_loaded_countries(loop_state& loop,
                                                            steady_instant deadline, data_age* age);

task<result<found_places>> find_places(loop_state& loop, const place_query& query, data_age* age);

/// Gives a listing that has a place without coordinates those of its town or postal code. It leaves
/// the listing as it is if the place is unknown or ambiguous, or the look-up fails.
task<void> locate_listing(loop_state& loop, listing::details& listing);

}  // namespace resalehub
