#include "gateway/pages/sitemap.hpp"

#include <algorithm>
#include <span>

#include "actors/entity/row_key.hpp"
#include "base/text.hpp"
#include "gateway/api/catalog/listing_search.hpp"
#include "gateway/pages/addresses.hpp"
#include "gateway/routing/market_gate.hpp"

namespace resalehub {
namespace {

/// A period has at most this many listings when the index is made.
constexpr std::uint32_t period_listings_max = 1'000;
/// The latest period grows until a crawler reads the index again. The protocol allows 50,000.
constexpr std::uint32_t sitemap_listings_max = 10'000;
constexpr std::uint32_t times_per_search = 5'000;
constexpr instant end_of_periods{std::int64_t{1} << 48};  ///< search keys have 48 bits of time

http_response sitemap_xml_response(const html& root) {
  http_response out{.content_type = "application/xml; charset=utf-8", .route = "pages"};
  out.fields = {{"Cache-Control", "public, max-age=3600"}};
  out.body = make_html("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n{}\n", root).release();
  return out;
}

http_response url_set_response(const html& urls) {
  return sitemap_xml_response(
      make_html(R"(<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9" )"
                R"(xmlns:image="http://www.google.com/schemas/sitemap-image/1.1">{}</urlset>)",
                urls));
}

void add_periods(std::vector<sitemap_period>& periods, std::span<const instant> times, instant from,
                 instant until, std::size_t listings_max) {
  if (times.empty()) return;
  const auto middle = from + (until - from) / 2;
  if (times.size() <= listings_max || middle == from)
    return periods.push_back({.from = from, .until = until, .newest = times.back()});
  const auto later = std::ranges::lower_bound(times, middle);
  add_periods(periods, {times.begin(), later}, from, middle, listings_max);
  add_periods(periods, {later, times.end()}, middle, until, listings_max);
}

search::request newest_first_request(std::uint32_t limit) {
  return {.sort = search::sort_order::last_published, .limit = limit, .with_counts = false};
}

/// Returns the times at which all listings on sale were published, the earliest first.
task<result<std::vector<instant>>> read_publication_times(loop_state& loop) {
  auto wanted = newest_first_request(times_per_search);
  wanted.with_json = false;
  std::vector<instant> times;
  data_age age;
  for (bool has_more = true; has_more;) {
    CO_TRY(found, co_await run_search(loop, wanted, loop.shared.deadline(), &age));
    // In this order, a key begins with the inverted time.
    for (const auto& hit : found.hits)
      times.push_back({static_cast<std::int64_t>(~row_key::leading_number(hit.key).value_or(0))});
    has_more = found.has_more && !found.hits.empty();
    if (has_more) wanted.after = found.hits.back().key;
  }
  std::ranges::reverse(times);
  co_return times;
}

/// Reads a name such as "listings-0-1024.xml".
std::optional<sitemap_period> period_of_sitemap(std::string_view name) {
  constexpr std::string_view start = "listings-";
  constexpr std::string_view end = ".xml";
  if (!name.starts_with(start) || !name.ends_with(end)) return std::nullopt;
  name = name.substr(start.size(), name.size() - start.size() - end.size());
  const auto dash = name.find('-');
  if (dash == std::string_view::npos) return std::nullopt;
  const auto from = parse_number<std::int64_t>(name.substr(0, dash));
  const auto until = parse_number<std::int64_t>(name.substr(dash + 1));
  if (!from || !until || *from >= *until || *until > end_of_periods.unix_ms) return std::nullopt;
  return sitemap_period{.from = {*from}, .until = {*until}, .newest = {}};
}

void add_listing_url(html& urls, const page_visit& visit, const search::card& listing) {
  urls.add("\n<url><loc>{}{}</loc><lastmod>{}</lastmod>", visit.site,
           listing_page_path(listing.id, listing.title), to_rfc3339(listing.published_at));
  for (const auto& image : listing.images)
    urls.add("<image:image><image:loc>{}{}</image:loc></image:image>", visit.site,
             photo_path(image, 1600));
  urls.add("</url>");
}

task<std::optional<problem>> refresh_periods(loop_state& loop, sitemap_cache& cache) {
  const auto& clock = loop.shared.ports.clock;
  if (clock.steady_now() < cache.fresh_until) co_return std::nullopt;
  CO_TRY(times, co_await read_publication_times(loop));
  cache.periods = split_into_periods(times, period_listings_max);
  // With a millisecond for each listing, the work takes the same small share of any market's time.
  cache.fresh_until = clock.steady_now() + milliseconds{times.size()};
  co_return std::nullopt;
}

task<result<crawler_file>> build_sitemap_index(const page_visit& visit, sitemap_cache& cache) {
  CO_TRY_VOID(co_await refresh_periods(visit.loop, cache));
  auto files = make_html("\n<sitemap><loc>{}{}</loc></sitemap>", visit.site, pages_sitemap_path);
  for (const auto& [from, until, newest] : cache.periods)
    files.add("\n<sitemap><loc>{}{}listings-{}-{}.xml</loc><lastmod>{}</lastmod></sitemap>",
              visit.site, sitemaps_folder, from.unix_ms, until.unix_ms, to_rfc3339(newest));
  const auto index = make_html(
      R"(<sitemapindex xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">{}</sitemapindex>)",
      files);
  co_return crawler_file{
      .response = sitemap_xml_response(index),
      .lifetime = cache.fresh_until - visit.loop.shared.ports.clock.steady_now()};
}

bool is_in_sitemap_index(const sitemap_cache& cache, const sitemap_period& period) {
  return std::ranges::any_of(cache.periods, [&](const sitemap_period& one) {
    return one.from == period.from && one.until == period.until;
  });
}

task<result<crawler_file>> build_period_sitemap(const page_visit& visit, sitemap_cache& cache,
                                                sitemap_period period) {
  if (!is_in_sitemap_index(cache, period)) {
    CO_TRY_VOID(co_await refresh_periods(visit.loop, cache));
    if (!is_in_sitemap_index(cache, period))
      co_return problem{code::not_found, "The index /sitemap.xml does not name this file."};
  }
  auto wanted = newest_first_request(period_listings_max);
  wanted.published_after = period.from - milliseconds{1};
  wanted.published_until = period.until - milliseconds{1};
  html urls;
  data_age age;
  std::size_t count = 0;
  while (count < sitemap_listings_max) {
    CO_TRY(found, co_await run_search(visit.loop, wanted, visit.loop.shared.deadline(), &age));
    for (const auto& hit : found.hits) {
      if (hit.view) add_listing_url(urls, visit, hit.view->card);
      co_await yield_between_listings(visit.loop, ++count);
    }
    if (!found.has_more || found.hits.empty()) break;
    wanted.after = found.hits.back().key;
  }
  co_return crawler_file{.response = url_set_response(urls),
                         .lifetime = lifetime_for_listings(count)};
}

}  // namespace

std::vector<sitemap_period> split_into_periods(const std::vector<instant>& times,
                                               std::size_t listings_max) {
  std::vector<sitemap_period> periods;
  add_periods(periods, times, instant{}, end_of_periods, listings_max);
  return periods;
}

http_response robots_response(const page_visit& visit) {
  http_response out{.content_type = "text/plain; charset=utf-8", .route = "pages"};
  out.fields = {{"Cache-Control", "public, max-age=3600"}};
  // Crawlers that run scripts need the routes from which the shop loads. The last three addresses
  // come in one variant for each page that links to them.
  out.body =
      "User-agent: *\n"
      "Allow: /v1/media/\nAllow: /v1/market\nAllow: /v1/listings\nAllow: /v1/search\n"
      "Allow: /v1/categories\nAllow: /v1/users/\nAllow: /v1/legal\n"
      "Disallow: /v1/\nDisallow: /sign-in\nDisallow: /support\nDisallow: /report/\n"
      "Disallow: /notices/\nDisallow: /restrictions/\nDisallow: /tickets/\n";
  // The pages of a closed market stay allowed, so that crawlers find their `noindex`.
  if (admits_anybody(visit.loop.shared, circle::viewers))
    out.body += "Sitemap: " + visit.site + std::string{sitemap_index_path} + '\n';
  return out;
}

http_response pages_sitemap_response(const page_visit& visit) {
  auto urls = make_html("\n<url><loc>{}/</loc></url>", visit.site);
  for (const auto& [id, category] : visit.settings.categories())
    if (!category.is_retired)
      urls.add("\n<url><loc>{}{}</loc></url>", visit.site, category_page_path(id));
  for (const auto& page : visit.settings.document().pages)
    urls.add("\n<url><loc>{}/pages/{}</loc></url>", visit.site, page.id.value);
  const auto legal = visit.pages.legal.known.value_or(legal_pages::view{});
  for (const auto& one : legal.data)
    urls.add("\n<url><loc>{}/legal/{}</loc><lastmod>{}</lastmod></url>", visit.site,
             name_of(one.page), to_rfc3339(one.published_at));
  return url_set_response(urls);
}

task<result<http_response>> sitemap_index_response(const page_visit& visit, crawler_files& files,
                                                   sitemap_cache& cache) {
  const crawler_files::builder build = [&] { return build_sitemap_index(visit, cache); };
  co_return co_await files.respond(visit, visit.request.path, build);
}

task<result<http_response>> period_sitemap_response(const page_visit& visit, crawler_files& files,
                                                    sitemap_cache& cache) {
  const auto period =
      period_of_sitemap(std::string_view{visit.request.path}.substr(sitemaps_folder.size()));
  if (!period) co_return no_resource_problem();
  // The path may have leading zeros.
  const auto name = "period " + std::to_string(period->from.unix_ms) + ' ' +
                    std::to_string(period->until.unix_ms);
  const crawler_files::builder build = [&] { return build_period_sitemap(visit, cache, *period); };
  co_return co_await files.respond(visit, name, build);
}

}  // namespace resalehub
