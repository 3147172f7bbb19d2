#pragma once
/// Sends HTTP requests to other servers: to nodes for `resalehub ctl` and `resalehub up`, and to
/// payment, mail and SMS providers. `send` blocks. A client keeps its connections open for the next
/// request, so create one for each thread and reuse it.

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "base/result.hpp"
#include "base/time.hpp"

namespace resalehub {

struct client_request {
  std::string method;               ///< HTTP method, such as "GET"
  std::string url;                  ///< URL with the scheme http or https
  std::vector<std::string> fields;  ///< header fields, such as "Content-Type: application/json"
  std::string body;
  /// Time limit for the whole request, from the name lookup to the last byte.
  milliseconds timeout;
  std::size_t response_bytes_max;  ///< the request fails if the response body is larger
};

struct client_response {
  int status;  ///< the HTTP status; redirects are returned, not followed
  std::string body;
};

class http_client {
 public:
  http_client();

  /// Returns the response, whatever its status is. Fails with `provider_error` if there is no
  /// complete response; the detail is the reason, such as "Connection refused". The server may have
  /// processed the request all the same.
  result<client_response> send(const client_request& request);

 private:
  std::unique_ptr<void, void (*)(void*)> curl_;  ///< the libcurl handle (a CURL*)
};

}  // namespace resalehub
