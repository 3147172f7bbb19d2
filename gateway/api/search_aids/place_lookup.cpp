#include "gateway/api/search_aids/place_lookup.hpp"

#include "gateway/routing/nearest_reads.hpp"

namespace resalehub {
namespace {

/// Sellers must be able to list while the gazetteer's partition is unavailable.
constexpr milliseconds locating_time_max{1000};

task<result<found_places>> find_in_countries(loop_state& loop,
                                             const gazetteer::country_list& loaded,
                                             std::string_view text, steady_instant deadline,
                                             data_age* age) {
  found_places found{.key = place_index::place_key(text), .matches = {}};
  if (found.key.empty()) co_return found;
  const auto id = gazetteer::derive_id(loop.shared.ports.entities.parts());
  std::vector<scan> scans;
  for (const auto& one : loaded.countries)
    scans.push_back({.index = gazetteer::rows_index(id, one.load),
                     .to = found.key + '\0',
                     .descending = true,
                     .limit = 1,
                     .slot = id.slot,
                     .deadline = deadline,
                     .accepts_stale = loop.shared.options.has_homes()});
  auto responses = co_await loop.entities->scan_all(std::move(scans), age);
  std::vector<place_index::entry> candidates;
  for (std::size_t i = 0; i < responses.size(); ++i) {
    CO_TRY(rows, std::move(responses[i]));
    if (rows.empty()) continue;
    CO_TRY(entries, decode_packed<std::vector<place_index::entry>>(rows.front().value));
    for (auto& one : entries)
      candidates.emplace_back(std::move(one)).country = loaded.countries[i].summary.country;
  }
  found.matches = place_index::best_matches(std::move(candidates), found.key);
  co_return found;
}

/// Returns the first word if it has a digit and more follows: the files of some countries have only
/// that part of a postal code, such as "SW1A" of "SW1A 1AA".
std::string_view leading_postal_code(std::string_view text) {
  const auto word = text.substr(0, text.find(' '));
  const bool has_digit = word.find_first_of("0123456789") != std::string_view::npos;
  return has_digit && word != text ? word : std::string_view{};
}

}  // namespace

task<result<gazetteer::country_list>> read_loaded_countries(loop_state& loop,
                                                            steady_instant deadline,
                                                            data_age* age) {
  const auto& entities = loop.shared.ports.entities;
  const gazetteer::read_countries query;
  std::vector<request_envelope> queries;
  queries.push_back(
      request_to(gazetteer::derive_id(entities.parts()), query, gateway_caller, deadline));
  auto responses = co_await query_nearest(loop, std::move(queries), age);
  co_return take_reply<gazetteer::protocol::reply_to<gazetteer::read_countries>>(responses.front());
}

task<result<found_places>> find_places(loop_state& loop, const place_query& query, data_age* age) {
  CO_TRY(loaded, co_await read_loaded_countries(loop, query.deadline, age));
  if (!query.country.empty())
    std::erase_if(loaded.countries,
                  [&](const auto& one) { return one.summary.country != query.country; });
  if (loaded.countries.empty()) co_return found_places{};
  CO_TRY(found, co_await find_in_countries(loop, loaded, query.text, query.deadline, age));
  if (!found.matches.empty()) co_return std::move(found);
  const auto postal_code = leading_postal_code(query.text);
  co_return co_await find_in_countries(loop, loaded, postal_code, query.deadline, age);
}

task<void> locate_listing(loop_state& loop, listing::details& listing) {
  auto& location = listing.location;
  if (!location || location->coordinates || location->place.value.empty()) co_return;
  const place_query query{.text = location->place.value,
                          .country = location->country ? location->country->value : std::string{},
                          .deadline = loop.shared.ports.clock.steady_now() + locating_time_max};
  data_age age;
  const auto found = co_await find_places(loop, query, &age);
  if (!found) co_return;
  if (const auto* place = place_index::find_certain_match(found->matches, found->key))
    location->coordinates =
        coordinates{.latitude_e6 = {place->latitude_e6}, .longitude_e6 = {place->longitude_e6}};
}

}  // namespace resalehub
