#pragma once
/// A request to another server over HTTP, and its response. The clients in
/// gateway/providers/ send them. Values, any thread.

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/time.hpp"

namespace resalehub {

struct client_request {
  std::string method;               ///< HTTP method, such as "GET"
  std::string url;                  ///< the scheme is http or https
  std::vector<std::string> fields;  ///< HTTP header fields, such as "Accept: application/json"
  std::string body;
  /// Time limit for the whole request, from the name lookup to the last byte.
  milliseconds timeout;
  std::size_t response_bytes_max;  ///< the request fails if the response body is larger
  /// Return the first `response_bytes_max` bytes of a larger body instead of failing.
  bool truncates_response = false;
  std::string user = {};  ///< for HTTP Basic authentication; empty for none
  std::string password = {};
  /// PEM file with the certificate authorities to trust; empty for those of the system.
  std::string authority_file = {};
  /// PEM files with a client certificate and its key; empty for none.
  std::string certificate_file = {};
  std::string key_file = {};
  /// False accepts any certificate of `authority_file`, which must then be a private authority.
  bool checks_host_name = true;
  /// The request changes nothing, and a copy of the market needs it (copy_guard.hpp).
  bool is_allowed_in_copy = false;
};

struct client_response {
  /// The HTTP status. Redirects are returned, not followed.
  int status;
  std::string body;
  std::map<std::string, std::string> fields = {};  ///< HTTP header fields by lower-case name
};

}  // namespace resalehub
