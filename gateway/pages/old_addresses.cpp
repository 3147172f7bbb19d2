#include "gateway/pages/old_addresses.hpp"

#include <algorithm>

#include "actors/market/redirect.hpp"
#include "base/data_format.hpp"
#include "base/text.hpp"
#include "gateway/api/shared/routes.hpp"
#include "gateway/pages/addresses.hpp"
#include "gateway/pages/market_look.hpp"
#include "gateway/pages/product_feed.hpp"
#include "gateway/pages/shop_build.hpp"
#include "gateway/pages/sitemap.hpp"
#include "gateway/pages/visitor_api.hpp"
#include "gateway/pages/web_files.hpp"
#include "gateway/routing/route_matcher.hpp"

namespace resalehub {
namespace {

using path_segments = std::vector<std::string>;

constexpr std::string_view encoded_star = "%2A";

/// Returns nothing unless the path is percent-encoded UTF-8.
std::optional<path_segments> normal_segments(std::string_view path) {
  path_segments segments;
  while (!path.empty()) {
    const auto decoded = percent_decode(take_path_segment(path), url_part::path);
    if (!decoded) return std::nullopt;
    if (!decoded->empty()) segments.push_back(percent_encode(*decoded));
  }
  return segments;
}

std::string path_of_segments(const path_segments& segments) {
  std::string path;
  for (const auto& segment : segments) path.append("/").append(segment);
  return path.empty() ? "/" : path;
}

bool is_tracking_parameter(std::string_view name) {
  return name.starts_with("utm_") || name == "gclid" || name == "fbclid" || name == "msclkid" ||
         name == "srsltid";
}

/// Returns an empty text, or the parameters with their question mark.
std::string normal_query(std::string_view query) {
  const auto normal = [](std::string_view part) {
    const auto decoded = percent_decode(part, url_part::query);
    return decoded ? percent_encode(*decoded) : std::string{part};
  };
  std::vector<std::string> pairs;
  while (!query.empty()) {
    const auto pair = query.substr(0, query.find('&'));
    query.remove_prefix(std::min(pair.size() + 1, query.size()));
    const auto name = pair.substr(0, pair.find('='));
    if (!name.empty() && !is_tracking_parameter(name))
      pairs.push_back(normal(name) + '=' +
                      normal(pair.substr(std::min(name.size() + 1, pair.size()))));
  }
  std::ranges::sort(pairs);
  std::string out;
  for (const auto& pair : pairs) out.append(out.empty() ? "?" : "&").append(pair);
  return out;
}

/// Returns the path with a `*` in each place where a pattern may have one.
std::vector<std::string> slug_patterns_of(const path_segments& segments) {
  std::vector<std::string> patterns;
  const auto add = [&](std::size_t from_end, std::string replacement) {
    if (segments.size() <= from_end) return;  // the first segment is never a slug
    auto pattern = segments;
    pattern[segments.size() - from_end] = std::move(replacement);
    patterns.push_back(path_of_segments(pattern));
  };
  add(2, "*");
  if (segments.empty()) return patterns;
  if (const auto hyphen = segments.back().find('-'); hyphen != std::string::npos && hyphen > 0)
    add(1, segments.back().substr(0, hyphen) + "-*");
  add(1, "*");
  return patterns;
}

/// Returns true if the shop or the API answers at this path, now or after a change of the settings.
bool is_own_path(const std::string& path) {
  static const route_matcher routes{api_resources(), listener::public_api};
  if (is_api_path(path) || routes.match(http_method::get, path) || find_web_file(path) != nullptr ||
      path == manifest_path || path == default_icon_path || path == product_feed_path ||
      path == robots_path || path == sitemap_index_path || path.starts_with(sitemaps_folder))
    return true;
  // Many markets have such paths. Without one of our ids, they are no pages of the shop.
  std::string_view rest = path;
  const auto first = take_path_segment(rest);
  const auto name = take_path_segment(rest);
  if (first == "listings" || (first == "people" && rest.empty()))
    return entity_id_from_text(name).has_value();
  return is_shop_route(path);
}

/// Returns the path and the query, or nothing if `address` is neither a path nor a URL of the web.
std::optional<std::string_view> without_origin(std::string_view address) {
  const auto start = lowercased(address.substr(0, 8));
  for (const std::string_view scheme : {"https://", "http://", "//"})
    if (start.starts_with(scheme))
      return address.substr(std::min(address.find_first_of("/?", scheme.size()), address.size()));
  if (address.starts_with('/')) return address;
  return std::nullopt;
}

problem wrong_old_address(std::string why) { return {code::validation_failed, std::move(why)}; }

task<result<std::string>> present_path_of(const page_visit& visit, redirect::destination to) {
  const bool is_profile = to.listing.is_none();
  const auto target =
      is_profile ? "/v1/users/" + to_text(to.owner) : "/v1/listings/" + to_text(to.listing);
  CO_TRY(shown, co_await get_as_visitor(visit, target));
  if (is_profile) co_return person_page_path(to.owner);
  co_return listing_page_path(to.listing, body_as<listing::view>(shown).details.title.value);
}

}  // namespace

result<std::string> normalize_old_address(std::string_view written) {
  const auto target = without_origin(written.substr(0, written.find('#')));
  if (!target) return wrong_old_address("must begin with /, https:// or http://");
  const auto path = target->substr(0, target->find('?'));
  const auto query = normal_query(target->substr(std::min(path.size() + 1, target->size())));
  auto segments = normal_segments(path);
  if (!segments) return wrong_old_address("must be UTF-8, with two hexadecimal digits after a %");
  auto normal = path_of_segments(*segments);
  if (normal.size() + query.size() > old_address_bytes_max)
    return wrong_old_address("must have at most 2,000 bytes when it is percent-encoded");
  if (is_own_path(normal))
    return wrong_old_address("is an address of this shop, so it cannot redirect");
  const auto star = normal.find(encoded_star);
  if (star == std::string::npos || path.find('*') == std::string_view::npos) return normal + query;
  normal.replace(star, encoded_star.size(), "*");
  if (!query.empty() || normal.find(encoded_star) != std::string::npos ||
      std::ranges::count(slug_patterns_of(*segments), normal) == 0)
    return wrong_old_address(
        "may have one * and then no query, as in /l/*/123, /l/123/* or /l/123-*");
  return normal;
}

std::vector<std::string> old_addresses_matching(std::string_view path, std::string_view query) {
  if (path.size() > old_address_bytes_max || is_api_path(path)) return {};
  const auto segments = normal_segments(path);
  if (!segments) return {};
  auto matching = slug_patterns_of(*segments);
  matching.insert(matching.begin(), path_of_segments(*segments));
  if (const auto parameters = normal_query(query); !parameters.empty())
    matching.insert(matching.begin(), matching.front() + parameters);
  return matching;
}

bool is_api_path(std::string_view path) {
  return path.starts_with("/v1/") || path.starts_with("/problems") ||
         path.starts_with("/assets/") || path.starts_with("/.well-known/");
}

task<result<std::string>> find_moved_page(const page_visit& visit) {
  const auto& cluster = visit.loop.shared.ports.entities;
  std::vector<request_envelope> queries;
  for (const auto& address : old_addresses_matching(visit.request.path, visit.request.query))
    queries.push_back(request_to(redirect::derive_id(address, cluster.parts()),
                                 redirect::read_destination{}, gateway_caller, visit.deadline));
  if (queries.empty()) co_return no_resource_problem();
  auto replies = co_await await_replies<redirect::protocol::reply_to<redirect::read_destination>>(
      visit.loop.entities->send_all(std::move(queries)));
  for (auto& one : replies) {
    if (one) co_return co_await present_path_of(visit, *one);
    if (one.problem().code != code::not_found) co_return std::move(one).problem();
  }
  co_return no_resource_problem();
}

}  // namespace resalehub
