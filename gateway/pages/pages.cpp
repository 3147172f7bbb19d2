#include "gateway/pages/pages.hpp"

#include "actors/catalog/listing.hpp"
#include "actors/catalog/picture.hpp"
#include "actors/market/fees.hpp"
#include "actors/ports/bucket.hpp"
#include "base/check.hpp"
#include "base/utf8.hpp"
#include "gateway/api/catalog/listing_search.hpp"
#include "gateway/api/shared/html.hpp"
#include "gateway/pages/market_look.hpp"
#include "gateway/pages/web_files.hpp"
#include "gateway/routing/content_negotiation.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {
namespace {

constexpr std::string_view listing_path = "/listings/";
constexpr std::string_view console_page_path = "/console.html";
/// Maximum length of a page's description: link previews in messengers show about 200 bytes.
constexpr std::size_t description_bytes_max = 200;
constexpr std::uint32_t sitemap_listings_max = 1000;

/// No other site can show the pages in a frame, and they load nothing from other servers except the
/// card form (https://docs.stripe.com/security/guide). All pages allow it, because the browser
/// reaches the checkout without a new document. React sets styles through the DOM, which is
/// allowed.
std::string security_policy(const gateway_services& shared,
                            const market::active_settings& settings) {
  auto sources = "style-src 'self' " + palette_style_source(settings) + "; connect-src 'self'";
  if (shared.ports.bucket != nullptr) sources += ' ' + shared.ports.bucket->origin();  // uploads
  if (!shared.options.set->stripe_publishable_key->empty())
    sources +=
        " https://api.stripe.com; "
        "script-src 'self' https://js.stripe.com https://*.js.stripe.com; "
        "frame-src https://js.stripe.com https://*.js.stripe.com https://hooks.stripe.com";
  return "default-src 'self'; img-src 'self' data: blob:; " + sources +
         "; object-src 'none'; base-uri 'self'; form-action 'self'; frame-ancestors 'none'";
}

/// Returns the address of this web site as the client sees it, such as "https://shop.example".
std::string site_base_url(const http_request& request) {
  return (request.uses_tls ? "https://" : "http://") +
         std::string{request.field("host").value_or("")};
}

// -- files ----------------------------------------------------------------------------------------

http_response file_response(const http_request& request, const web_file& file) {
  // The names of the files in /assets/ contain a hash of their content.
  const bool is_immutable = file.path.starts_with("/assets/");
  http_response out{.content_type = std::string{file.content_type}, .route = "files"};
  out.fields = {
      {"Cache-Control", is_immutable ? "public, max-age=31536000, immutable" : "public, no-cache"},
      {"ETag", std::string{file.tag}},
      {"Vary", "Accept-Encoding"}};
  if (matches_if_none_match(request, file.tag)) {
    out.status = 304;
  } else if (!file.gzipped.empty() && accepts_gzip(request)) {
    out.body = file.gzipped;
    out.fields.emplace_back("Content-Encoding", "gzip");
  } else {
    out.body = file.content;
  }
  return out;
}

// -- pages ----------------------------------------------------------------------------------------

/// The metadata in a page's head, for search engines and for previews in messengers.
struct page_head {
  std::string_view type;  ///< of Open Graph
  std::string title;
  std::string description;
  std::string picture_path;
};

std::string preview_elements(const page_head& head, const http_request& request) {
  const auto title = escape_html(head.title);
  const auto description = escape_html(head.description);
  const auto site = escape_html(site_base_url(request));
  std::string elements = "<title>" + title + "</title>";
  elements += "<meta name=\"description\" content=\"" + description + "\">";
  elements += "<meta property=\"og:type\" content=\"" + std::string{head.type} + "\">";
  elements += "<meta property=\"og:title\" content=\"" + title + "\">";
  elements += "<meta property=\"og:description\" content=\"" + description + "\">";
  elements += "<meta property=\"og:url\" content=\"" + site + escape_html(request.path) + "\">";
  if (!head.picture_path.empty())
    elements += "<meta property=\"og:image\" content=\"" + site + head.picture_path + "\">";
  return elements;
}

page_head head_of_market(const market::active_settings& settings, std::string_view language) {
  const auto& document = settings.document();
  return {.type = "website",
          .title = document.name.value,
          .description = std::string{settings.translate(document.slogan, language)},
          .picture_path = document.logo ? market::picture_path(*document.logo) : ""};
}

/// Replaces the first part of index.html from `begin` to `end`, with both.
void replace_in_page(std::string& page, std::string_view begin, std::string_view end,
                     const std::string& replacement) {
  const auto from = page.find(begin);
  const auto to = page.find(end, from);
  check(to != std::string::npos, "index.html has the elements that the server replaces");
  page.replace(from, to + end.size() - from, replacement);
}

/// Returns index.html with this head, or else with that of the market. The browser then renders the
/// page that the address names.
http_response page_response(const loop_state& loop, const http_request& request, int status,
                            const std::optional<page_head>& head) {
  const auto& stripe_key = *loop.shared.options.set->stripe_publishable_key;
  const auto settings = loop.shared.settings();
  const auto& language = choose_page_language(*settings, request);
  const auto* index = find_web_file("/index.html");
  check(index != nullptr, "the web build has an index.html");
  http_response out{.status = status, .content_type = "text/html; charset=utf-8", .route = "pages"};
  out.fields = {{"Cache-Control", "no-cache"},
                {"Content-Security-Policy", security_policy(loop.shared, *settings)},
                {"Referrer-Policy", "strict-origin-when-cross-origin"}};
  auto elements =
      preview_elements(head ? *head : head_of_market(*settings, language.code.value), request);
  elements += market_elements(*settings, language);
  if (!stripe_key.empty())
    elements += "<meta name=\"stripe-key\" content=\"" + escape_html(stripe_key) + "\">";
  out.body = index->content;
  replace_in_page(out.body, "<html", ">", "<html lang=\"" + language.code.value + "\">");
  replace_in_page(out.body, "<title>", "</title>", elements);
  return out;
}

/// Returns the manifest or the default icon.
http_response look_response(const loop_state& loop, const http_request& request) {
  const auto settings = loop.shared.settings();
  const bool is_icon = request.path == default_icon_path;
  http_response out{.content_type = is_icon ? "image/svg+xml" : "application/manifest+json",
                    .route = "pages"};
  out.fields = {{"Cache-Control", "no-cache"}};
  out.body = is_icon ? default_icon_svg(*settings)
                     : manifest_json(*settings, choose_page_language(*settings, request));
  return out;
}

/// Returns the path of the placeholder picture for a category such as "bikes.city",
/// or nothing.
std::string category_picture_path(std::string_view category) {
  const auto path = "/pictures/" + std::string{category.substr(0, category.find('.'))} + ".png";
  return find_web_file(path) == nullptr ? std::string{} : path;
}

/// Returns the page of a listing, with status 404 if the listing does not exist or is not public.
/// While the listing cannot be read, the page has no description.
task<http_response> listing_page_response(loop_state& loop, const http_request& request) {
  const auto id =
      id_from_text<listing_id>(std::string_view{request.path}.substr(listing_path.size()));
  if (!id) co_return page_response(loop, request, 404, std::nullopt);
  const auto shown =
      co_await loop.entities->call(request_to(*id, listing::read{}, {}, loop.shared.deadline()));
  if (!shown) {
    const bool is_missing = shown.problem().code == code::not_found;
    co_return page_response(loop, request, is_missing ? 404 : 200, std::nullopt);
  }
  const auto& details = shown->details;
  const auto price =
      market::buyer_price(*loop.shared.settings(), details.category.value, details.price.value);
  page_head head{
      .type = "product",
      .title = details.title.value + " · " + to_text(price),
      .description = std::string{utf8_prefix(details.description.value, description_bytes_max)},
      .picture_path = category_picture_path(details.category.value)};
  if (details.images && !details.images->empty())
    head.picture_path = picture::media_path(details.images->front());
  co_return page_response(loop, request, 200, head);
}

/// Lists the newest listings for search engines, which read this file again and again.
task<http_response> sitemap_response(loop_state& loop, const http_request& request) {
  const search::request newest{.limit = sitemap_listings_max,
                               .with_counts = false,
                               .with_json = false};
  const auto found = co_await run_search(loop, newest, loop.shared.deadline(), nullptr);
  if (!found) co_return to_response(found.problem(), request);
  const auto site = escape_html(site_base_url(request));
  http_response out{.content_type = "application/xml; charset=utf-8", .route = "pages"};
  out.fields = {{"Cache-Control", "public, max-age=3600"}};
  out.body =
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
      "<urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n"
      "<url><loc>" +
      site + "/</loc></url>\n";
  for (const auto& hit : found->hits)
    out.body +=
        "<url><loc>" + site + std::string{listing_path} + to_text(hit.id) + "</loc></url>\n";
  out.body += "</urlset>\n";
  co_return out;
}

http_response robots_response(const http_request& request) {
  http_response out{.content_type = "text/plain; charset=utf-8", .route = "pages"};
  out.fields = {{"Cache-Control", "public, max-age=3600"}};
  // Search engines render the pages, which load their content from the allowed routes.
  out.body =
      "User-agent: *\nAllow: /v1/listings\nAllow: /v1/categories\nAllow: /v1/users\n"
      "Allow: /v1/market\n"
      "Disallow: /v1/\nSitemap: " +
      site_base_url(request) + "/sitemap.xml\n";
  return out;
}

/// Returns whether a browser asks for a page. Programs that look for an unknown resource of the API
/// get a problem document instead.
bool wants_html_page(const http_request& request) {
  const std::string_view path = request.path;
  for (const std::string_view of_api : {"/v1/", "/problems", "/assets/", "/.well-known/"})
    if (path.starts_with(of_api)) return false;
  return request.field("accept").value_or("").find("text/html") != std::string_view::npos;
}

}  // namespace

task<std::optional<http_response>> try_make_web_response(loop_state& loop,
                                                         const http_request& request) {
  const std::string_view path = request.path;
  if (path == "/" || path == "/index.html")
    co_return page_response(loop, request, 200, std::nullopt);
  if (path == console_page_path) co_return std::nullopt;
  if (path == manifest_path || path == default_icon_path) co_return look_response(loop, request);
  if (path == "/robots.txt") co_return robots_response(request);
  if (path == "/sitemap.xml") co_return co_await sitemap_response(loop, request);
  if (path.starts_with(listing_path)) co_return co_await listing_page_response(loop, request);
  if (const auto* file = find_web_file(path)) co_return file_response(request, *file);
  if (wants_html_page(request)) co_return page_response(loop, request, 200, std::nullopt);
  co_return std::nullopt;
}

handler_result serve_console_file(request_context& context) {
  const std::string_view path = context.request.path;
  const auto* file = find_web_file(context.path_parameters.empty() ? console_page_path : path);
  if (file == nullptr) co_return problem{code::not_found, "The console has no such file."};
  auto out = file_response(context.request, *file);
  out.fields.emplace_back(
      "Content-Security-Policy",
      "default-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'");
  co_return out;
}

}  // namespace resalehub
