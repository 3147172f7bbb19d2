#pragma once
/// Loads a postal-code file of GeoNames into the gazetteer. Used by the request's coroutine only;
/// the file is read on another thread.

#include "actors/market/gazetteer.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

struct loaded_places {
  std::vector<gazetteer::country_summary> countries;
  std::uint64_t skipped_lines;
};
RESALEHUB_DESCRIBE(loaded_places, countries, skipped_lines)

/// Takes the text or its .zip archive, and replaces the places of each country in it. A wrong file
/// changes nothing. After any other failure, each country has either its old or its new places.
task<result<loaded_places>> load_places(const request_context& context, std::string_view file);

}  // namespace resalehub
