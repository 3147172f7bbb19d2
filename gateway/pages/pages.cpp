#include "gateway/pages/pages.hpp"

#include <boost/asio/co_spawn.hpp>

#include "actors/market/settings_copy.hpp"
#include "gateway/api/market/storefront.hpp"
#include "gateway/pages/addresses.hpp"
#include "gateway/pages/market_look.hpp"
#include "gateway/pages/old_addresses.hpp"
#include "gateway/pages/page_frame.hpp"
#include "gateway/pages/product_feed.hpp"
#include "gateway/pages/public_pages.hpp"
#include "gateway/pages/shop_build.hpp"
#include "gateway/pages/sitemap.hpp"
#include "gateway/pages/visitor_api.hpp"
#include "gateway/pages/web_files.hpp"
#include "gateway/routing/content_negotiation.hpp"
#include "gateway/routing/market_gate.hpp"
#include "gateway/server/client_address.hpp"

namespace resalehub {
namespace {

constexpr std::string_view console_page_path = "/console.html";
constexpr std::string_view manual_index_path = "/manual/index.html";
constexpr milliseconds legal_list_lifetime{2'000};

// -- files ----------------------------------------------------------------------------------------

http_response file_response(const http_request& request, const web_file& file) {
  // The names of the files in /assets/ contain a hash of their content.
  const bool is_immutable =
      file.path.starts_with("/assets/") || file.path.starts_with("/manual/assets/");
  http_response out{.content_type = std::string{file.content_type}, .route = "files"};
  out.fields = {
      {"Cache-Control", is_immutable ? "public, max-age=31536000, immutable" : "public, no-cache"},
      {"ETag", std::string{file.tag}},
      {"Vary", "Accept-Encoding"}};
  if (file.path.starts_with(manual_folder)) {
    // People who search for the market should find its listings, not the manual.
    out.fields.emplace_back("X-Robots-Tag", "noindex");
    out.fields.emplace_back("Content-Security-Policy",
                            "default-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' "
                            "data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'");
  }
  if (matches_if_none_match(request, file.tag)) {
    out.status = 304;
  } else if (!file.brotli.empty() && accepts_brotli(request)) {
    out.static_body = file.brotli;
    out.fields.emplace_back("Content-Encoding", "br");
  } else if (!file.gzipped.empty() && accepts_gzip(request)) {
    out.static_body = file.gzipped;
    out.fields.emplace_back("Content-Encoding", "gzip");
  } else {
    out.static_body = file.content;
  }
  return out;
}

/// Returns the manifest or the default icon.
http_response look_response(const loop_state& loop, const http_request& request) {
  const auto settings = loop.shared.settings();
  const bool is_icon = request.path == default_icon_path;
  http_response out{.content_type = is_icon ? "image/svg+xml" : "application/manifest+json",
                    .route = "pages"};
  out.fields = {{"Cache-Control", "no-cache"}};
  const bool is_maskable = find_query_value(request.query, maskable_parameter).has_value();
  out.body = is_icon ? default_icon_svg(*settings, is_maskable)
                     : manifest_json(*settings, choose_page_language(*settings, request));
  return out;
}

http_response permanent_redirect(const std::string& path) {
  return {.status = 301,
          .content_type = "text/plain; charset=utf-8",
          .fields = {{"Location", path}},
          .route = "pages"};
}

bool is_manual_root(std::string_view path) { return path == "/manual" || path == manual_folder; }

// -- pages ----------------------------------------------------------------------------------------

using page_writer = page_result (*)(const page_visit& visit, std::string_view name);

/// Returns null for the pages that only the shop renders.
page_writer find_page_writer(std::string_view first_segment) {
  if (first_segment.empty() || first_segment == "categories") return write_browse_page;
  if (first_segment == "listings") return write_listing_page;
  if (first_segment == "people") return write_person_page;
  if (first_segment == "pages") return write_own_page;
  return first_segment == "legal" ? write_legal_page : nullptr;
}

bool has_fresh_legal_list(const page_visit& visit) {
  const auto& shared = visit.loop.shared;
  return shared.ports.clock.steady_now() < visit.pages.legal.fresh_until &&
         visit.pages.legal.changes_seen == shared.legal_changes;
}

/// One entity has the list, so not every visit may ask for it. A push reports most changes at once.
/// After a failure, footers keep the last list that was read.
task<void> refresh_legal_list(const page_visit& visit) {
  if (has_fresh_legal_list(visit)) co_return;
  auto& legal = visit.pages.legal;
  const std::uint64_t changes = visit.loop.shared.legal_changes;
  const auto list = co_await get_from_nearest(visit, "/v1/legal");
  if (list && legal.known != body_as<legal_pages::view>(*list)) {
    legal.known = body_as<legal_pages::view>(*list);
    ++legal.number;
  }
  if (!legal.known) co_return;
  legal.changes_seen = changes;
  legal.fresh_until = visit.loop.shared.ports.clock.steady_now() + legal_list_lifetime;
}

/// A crawler comes back later, and the shop keeps trying.
page_pointer unavailable_page(const page_visit& visit) {
  auto out = frame_page(visit, 503, {});
  out->head.fields.emplace_back("Retry-After", "10");
  return out;
}

/// Returns null if the address is unknown.
task<page_pointer> try_redirect_old_address(const page_visit& visit) {
  const auto path = co_await find_moved_page(visit);
  if (path)
    co_return std::make_shared<written_page>(written_page{.head = permanent_redirect(*path)});
  if (to_response(path.problem(), visit.request).status < 500) co_return nullptr;
  co_return unavailable_page(visit);
}

/// Responds with the top bar alone. The shop loads the content.
task<http_response> empty_page_response(page_visit& visit) {
  const page_cache::writer write = [&visit](const page_pointer& previous) -> task<page_pointer> {
    visit.previous = previous;
    co_return frame_page(visit, 200, {});
  };
  const auto key = "empty " + visit.cache_key();
  const auto page = co_await visit.pages.cache.read(key, write);
  co_return response_with_page(visit, *page);
}

task<http_response> refused_page_response(page_visit& visit, std::int64_t retry_after_ms) {
  auto out = co_await empty_page_response(visit);
  if (out.status != 200) co_return out;  // the browser has the empty page, whose shop keeps trying
  out.status = 503;
  std::erase_if(out.fields, [](const auto& field) { return field.first == "ETag"; });
  out.fields.emplace_back("Retry-After", std::to_string((retry_after_ms + 999) / 1000));
  co_return out;
}

task<page_pointer> write_public_page(const page_visit& visit, page_writer write,
                                     std::string_view name) {
  auto page = co_await write(visit, name);
  if (page) co_return frame_page(visit, 200, *std::move(page));
  // A refused cursor or revision is an unknown address, too.
  if (to_response(page.problem(), visit.request).status >= 500) co_return unavailable_page(visit);
  auto moved = co_await try_redirect_old_address(visit);
  co_return moved ? moved : frame_page(visit, 404, write_missing_page(visit));
}

task<http_response> public_page_response(page_visit& visit, page_writer write,
                                         std::string_view name) {
  auto& cache = visit.pages.cache;
  // Sending a busy list costs less than refusing it.
  if (write != write_listing_page && has_fresh_legal_list(visit))
    if (const auto recent = cache.visit_list(visit.cache_key()))
      co_return response_with_page(visit, *recent);
  const auto queue = write == write_browse_page ? side_queue::search : side_queue::none;
  admission_permit permit;
  if (const auto refusal =
          co_await visit.loop.admission.admit(visit.request, urgency::usual, queue, permit))
    co_return co_await refused_page_response(visit, *refusal->retry_after_ms);
  co_await refresh_legal_list(visit);
  const page_cache::writer write_again = [&](const page_pointer& previous) {
    visit.previous = previous;
    return write_public_page(visit, write, name);
  };
  const auto key = visit.cache_key();
  const auto page = co_await cache.read(key, write_again);
  co_return response_with_page(visit, *page);
}

/// Returns whether a browser asks for a page. Programs that look for an unknown resource of the API
/// get a problem document instead.
bool wants_html_page(const http_request& request) {
  return !is_api_path(request.path) &&
         request.field("accept").value_or("").find("text/html") != std::string_view::npos;
}

task<std::optional<http_response>> try_make_page_response(page_visit& visit) {
  std::string_view rest = visit.request.path;
  const bool is_known = is_shop_route(rest);
  const auto write = find_page_writer(take_path_segment(rest));
  const auto name = take_path_segment(rest);
  const bool is_below_person = write == write_person_page && !take_path_segment(rest).empty();
  if (is_known && write != nullptr && !is_below_person) {
    const bool is_public_text =
        write == write_legal_page ||
        (write == write_own_page && !market::is_private_page(visit.settings, name));
    if (is_public_text ||
        (write != write_own_page && admits_anybody(visit.loop.shared, circle::viewers)))
      co_return co_await public_page_response(visit, write, name);
    if (!visit.loop.shared.ports.settings.is_loaded())
      co_return response_with_page(visit, *unavailable_page(visit));
    // In a closed market, the shop loads the content with the member's session.
    co_return co_await empty_page_response(visit);
  }
  if (!is_known) {
    const auto moved = co_await try_redirect_old_address(visit);
    if (moved) co_return response_with_page(visit, *moved);
    if (is_manual_root(visit.request.path))
      co_return permanent_redirect(std::string{manual_index_path});
  }
  if (!wants_html_page(visit.request)) co_return std::nullopt;
  if (is_known) co_return co_await empty_page_response(visit);
  co_await refresh_legal_list(visit);
  co_return response_with_page(visit, *frame_page(visit, 404, write_missing_page(visit)));
}

// -- feeds and sitemaps ---------------------------------------------------------------------------

/// A crawler may fetch all files of a large market in one go, but not again and again.
std::optional<problem> check_crawler_rate(gateway_services& shared, const http_request& request) {
  const bool is_feed = request.path == product_feed_path;
  const rate_rule rule{.permits = is_feed ? 60 : 600, .window_s = 600};
  const auto key = (is_feed ? "feed/" : "sitemap/") + client_limit_key(request);
  const auto limit = shared.limits.take_by_rule(rule, key, shared.ports.clock.monotonic_us());
  if (limit.allowed) return std::nullopt;
  return rate_limited_problem(limit);
}

http_response response_or_problem(result<http_response> outcome, const http_request& request) {
  return outcome ? *std::move(outcome) : to_response(outcome.problem(), request);
}

}  // namespace

struct shop_site::crawler_caches {
  crawler_files files;
  sitemap_cache sitemap;
};

shop_site::shop_site(std::size_t loop_count, const clock_port& clock)
    : crawlers_(std::make_unique<crawler_caches>()) {
  while (pages_.size() < loop_count) pages_.push_back(std::make_unique<loop_pages>(clock));
}

shop_site::~shop_site() = default;

task<std::optional<http_response>> shop_site::respond(loop_state& loop,
                                                      const http_request& request) {
  const std::string_view path = request.path;
  if (path == console_page_path || path == server_manifest_path) co_return std::nullopt;
  if (path == "/index.html") co_return permanent_redirect("/");
  if (path == manifest_path || path == default_icon_path) co_return look_response(loop, request);
  if (const auto* file = find_web_file(path)) co_return file_response(request, *file);

  const auto& copy = loop.shared.ports.settings;
  const auto cleared_doubts = copy.cleared_doubts();
  const auto revision = copy.current()->revision();
  const auto deadline = loop.shared.deadline();
  auto response = co_await respond_with_content(loop, request);
  if (!response || !copy.is_loaded() || copy.doubt_count() == cleared_doubts) co_return response;
  // The content may be newer than the settings that allowed it.
  if (const auto refusal = co_await wait_for_settings(loop, deadline)) {
    if (!wants_html_page(request)) co_return to_response(*refusal, request);
    page_visit visit{loop, pages_of(loop), request};
    co_return response_with_page(visit, *unavailable_page(visit));
  }
  if (copy.current()->revision() == revision) co_return response;
  co_return co_await respond_with_content(loop, request);
}

loop_pages& shop_site::pages_of(const loop_state& loop) {
  std::size_t number = 0;
  while (loop.shared.loops[number].get() != &loop) ++number;
  return *pages_[number];
}

task<std::optional<http_response>> shop_site::respond_with_content(loop_state& loop,
                                                                   const http_request& request) {
  const std::string_view path = request.path;
  const bool is_for_crawlers =
      path == product_feed_path || path == sitemap_index_path || path.starts_with(sitemaps_folder);
  if (is_for_crawlers || path == robots_path) {
    if (const auto refusal = co_await wait_for_settings(loop, loop.shared.deadline()))
      co_return to_response(*refusal, request);
  }
  if (is_for_crawlers && !admits_anybody(loop.shared, circle::viewers)) co_return std::nullopt;
  if (is_for_crawlers && path != pages_sitemap_path) {
    if (const auto refusal = check_crawler_rate(loop.shared, request))
      co_return to_response(*refusal, request);
    admission_permit permit;
    if (const auto refusal =
            co_await loop.admission.admit(request, urgency::background, {}, permit))
      co_return to_response(*refusal, request);
    auto& first = loop.shared.first_loop();
    const boost::asio::use_awaitable_t<loop_executor> resume_here;
    auto response = co_await boost::asio::co_spawn(first.executor,
                                                   respond_to_crawler(first, request), resume_here);
    co_return response;
  }

  page_visit visit{loop, pages_of(loop), request};
  if (path == robots_path) co_return robots_response(visit);
  if (path == pages_sitemap_path) {
    co_await refresh_legal_list(visit);
    co_return pages_sitemap_response(visit);
  }
  co_return co_await try_make_page_response(visit);
}

task<http_response> shop_site::respond_to_crawler(loop_state& first, const http_request& request) {
  const page_visit visit{first, *pages_.front(), request};
  auto& files = crawlers_->files;
  auto& sitemap = crawlers_->sitemap;
  if (request.path == product_feed_path)
    co_return response_or_problem(co_await product_feed_response(visit, files), request);
  if (request.path == sitemap_index_path)
    co_return response_or_problem(co_await sitemap_index_response(visit, files, sitemap), request);
  co_return response_or_problem(co_await period_sitemap_response(visit, files, sitemap), request);
}

task<std::optional<http_response>> serve_manual_file(loop_state&, const http_request& request) {
  const std::string_view path = request.path;
  if (is_manual_root(path)) co_return permanent_redirect(std::string{manual_index_path});
  const auto* file = path.starts_with(manual_folder) ? find_web_file(path) : nullptr;
  if (file == nullptr) co_return std::nullopt;
  co_return file_response(request, *file);
}

handler_result serve_console_file(request_context& context) {
  const std::string_view path = context.request.path;
  const auto* file = find_web_file(context.path_parameters.empty() ? console_page_path : path);
  if (file == nullptr) co_return problem{code::not_found, "The console has no such file."};
  auto out = file_response(context.request, *file);
  out.fields.emplace_back("Content-Security-Policy",
                          "default-src 'self'; img-src 'self' blob:; base-uri 'none'; form-action "
                          "'none'; frame-ancestors 'none'");
  co_return out;
}

}  // namespace resalehub
