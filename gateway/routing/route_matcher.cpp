#include "gateway/routing/route_matcher.hpp"

#include <algorithm>
#include <boost/container/static_vector.hpp>

#include "base/check.hpp"

namespace resalehub {
namespace {

constexpr std::size_t parts_max = 12;  ///< limit for the parts of a path; no pattern has so many

using path_parts = boost::container::static_vector<std::string_view, parts_max + 1>;

path_parts split_path(std::string_view path) {
  path_parts out;
  if (!path.empty()) path.remove_prefix(1);
  while (true) {
    const auto end = path.find('/');
    out.push_back(path.substr(0, end));
    if (end == std::string_view::npos || out.size() > parts_max) return out;
    path.remove_prefix(end + 1);
  }
}

bool is_parameter(std::string_view part) { return part.starts_with('{'); }

/// Compares from the end, because nearly all patterns start alike.
bool pattern_matches_path(const std::vector<std::string_view>& pattern, const path_parts& path) {
  const auto* expected = pattern.data();
  for (auto n = path.size(); n-- > 0;)
    if (is_parameter(expected[n]) ? path[n].empty() : expected[n] != path[n]) return false;
  return true;
}

/// Returns the part that rules out most routes, such as "listings" in /v1/listings/{id}.
std::string_view resource_part(const path_parts& parts) { return parts[parts.size() > 1 ? 1 : 0]; }

bool needs_decoding(std::string_view part) {
  return std::ranges::any_of(part, [](unsigned char c) { return c == '%' || c >= 0x80; });
}

}  // namespace

route_matcher::route_matcher(const std::vector<api_resource>& resources, listener served_on)
    : routes_by_size_(parts_max + 2) {
  for (const auto& group : resources)
    for (const auto& row : group.routes) {
      check(row.handler.run != nullptr, "every route has a handler");
      if (row.served_on != served_on && row.served_on != listener::both) continue;
      const auto parts = split_path(row.at.pattern);
      const auto resource = resource_part(parts);
      routes_by_size_[parts.size()].push_back(
          {.row = &row,
           .resource = is_parameter(resource) ? std::string_view{} : resource,
           .parts = {parts.begin(), parts.end()}});
      if (row.accept_websocket != nullptr) websockets_.push_back(&row);
    }
}

result<matched_route> route_matcher::match(http_method method, std::string_view path) const {
  static const problem unknown{code::not_found, "There is no resource at this address."};
  if (!path.starts_with('/')) return unknown;
  auto given = split_path(path);
  boost::container::static_vector<std::string, parts_max + 1> decoded_parts;
  for (auto& part : given) {
    if (!needs_decoding(part)) continue;
    auto decoded = percent_decode(part, url_part::path);
    if (!decoded) return problem{code::malformed_request, "The path is not percent-encoded UTF-8."};
    part = decoded_parts.emplace_back(*std::move(decoded));
  }
  const auto given_resource = resource_part(given);
  const auto wanted = method == http_method::head ? http_method::get : method;
  matched_route out;
  for (const auto& [row, resource, parts] : routes_by_size_[given.size()]) {
    if (!resource.empty() && resource != given_resource) continue;
    if (!pattern_matches_path(parts, given)) continue;
    if (row->at.method == wanted) {
      out.row = row;
      for (std::size_t i = 0; i < parts.size(); ++i)
        if (is_parameter(parts[i])) out.path_parameters.emplace_back(given[i]);
      return out;
    }
    if (!out.allowed_methods.empty()) out.allowed_methods += ", ";
    out.allowed_methods += name_of(row->at.method);
    if (row->at.method == http_method::get) out.allowed_methods += ", HEAD";
  }
  if (!out.allowed_methods.empty()) return out;
  const bool has_extra_slash = path.ends_with('/') && !path.ends_with("//") && path.size() > 1;
  if (has_extra_slash && match(method, path.substr(0, path.size() - 1)))
    return problem{code::not_found, "Leave out the slash at the end of the address."};
  return unknown;
}

const route* route_matcher::find_websocket(std::string_view path) const {
  for (const auto* row : websockets_)
    if (row->at.pattern == path) return row;
  return nullptr;
}

}  // namespace resalehub
