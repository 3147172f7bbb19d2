#pragma once
/// Finds the route of a request by method and path. Immutable after construction, so any thread may
/// use it.

#include <string>
#include <string_view>
#include <vector>

#include "gateway/routing/route.hpp"

namespace resalehub {

struct matched_route {
  const route* row = nullptr;                ///< null: the path exists, but not with this method
  std::vector<std::string> path_parameters;  ///< percent-decoded values of "{...}", in order
  /// The methods that the path supports, for the Allow header if no route has the request's method.
  std::string allowed_methods;
};

class route_matcher {
 public:
  /// Keeps pointers to the routes: `resources` must outlive the matcher.
  route_matcher(const std::vector<api_resource>& resources, listener served_on);

  /// Returns the route of a request. Fails with not_found for an unknown path and malformed_request
  /// for a malformed escape. HEAD matches the routes of GET.
  result<matched_route> match(http_method method, std::string_view path) const;

  /// Returns the route whose GET is a WebSocket handshake at exactly this path, or null.
  const route* find_websocket(std::string_view path) const;

 private:
  struct split_route {
    const route* row;
    std::string_view resource;  ///< one of `parts`, which is compared first; empty: a parameter
    std::vector<std::string_view> parts;
  };
  std::vector<std::vector<split_route>> routes_by_size_;  ///< by the number of parts
  std::vector<const route*> websockets_;  ///< separate, because every request is compared with them
};

}  // namespace resalehub
