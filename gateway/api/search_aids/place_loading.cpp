#include "gateway/api/search_aids/place_loading.hpp"

#include "gateway/api/search_aids/geonames_zip.hpp"
#include "gateway/api/search_aids/place_index.hpp"
#include "gateway/server/worker_pool.hpp"

namespace resalehub {
namespace {

/// The commits are small and follow each other, so the partition's other requests hardly wait.
constexpr std::size_t place_commit_bytes = 128 << 10;

struct indexed_places {
  std::vector<place_index::indexed_country> countries;
  std::uint64_t skipped_lines;
};

result<geonames::file> read_places_file(std::string_view bytes) {
  if (!geonames::is_zip(bytes)) return geonames::read_text(bytes);
  TRY(text, geonames::unzip_text(bytes));
  return geonames::read_text(text);
}

result<indexed_places> index_places_file(std::string_view bytes) {
  TRY(file, read_places_file(bytes));
  indexed_places out{.countries = {}, .skipped_lines = file.skipped_lines};
  for (const auto& [country, lines] : file.countries)
    out.countries.push_back(place_index::index_country(country, lines));
  return out;
}

/// Each step has its own deadline, because a large file may take longer than a request. Only the
/// last step of a country goes into the audit log.
template <class Command>
request_for<Command> load_step(const request_context& context, const Command& command) {
  auto request = context.request_to(gazetteer::derive_id(context.parts()), command);
  request.deadline = context.services().deadline();
  request.expected_version.reset();
  if (!std::is_same_v<Command, gazetteer::finish_load>) request.staff_request.clear();
  return request;
}

task<result<done>> load_country(const request_context& context,
                                place_index::indexed_country& country) {
  const gazetteer::start_load start{country.summary};
  CO_TRY(started, co_await context.call(load_step(context, start)));
  for (auto next = country.rows.begin(); next != country.rows.end();) {
    gazetteer::add_rows part{.load = started.load, .rows = {}};
    for (std::size_t bytes = 0; next != country.rows.end() && bytes < place_commit_bytes; ++next)
      bytes += part.rows.emplace_back(std::move(*next)).value.size();
    CO_TRY_VOID(co_await context.call(load_step(context, part)));
  }
  const gazetteer::finish_load finish{started.load};
  co_return co_await context.call(load_step(context, finish));
}

}  // namespace

task<result<loaded_places>> load_places(const request_context& context, std::string_view file) {
  const auto& shared = context.services();
  std::optional<result<indexed_places>> outcome;
  const auto read = [&] { outcome.emplace(index_places_file(file)); };
  co_await shared.verify_thread->run(read);
  CO_TRY(indexed, *std::move(outcome));
  loaded_places loaded{.countries = {}, .skipped_lines = indexed.skipped_lines};
  for (auto& country : indexed.countries) {
    CO_TRY_VOID(co_await load_country(context, country));
    loaded.countries.push_back(country.summary);
  }
  co_return loaded;
}

}  // namespace resalehub
