#pragma once
/// An HTTP request and its response as values, without sockets: the server passes a request to the
/// application (http_application.hpp) and gets the response back.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/problem.hpp"

namespace resalehub {

enum class http_method : std::uint8_t { get, head, post, put, patch, del, options, other };
std::string_view name_of(http_method method);

struct http_request {
  http_method method = http_method::get;
  std::string path;   ///< the URL's path, percent-encoded, without the query
  std::string query;  ///< the URL's query, percent-encoded, without the '?'
  /// Headers in the order received; names in lower case.
  std::vector<std::pair<std::string, std::string>> fields;
  std::string body;
  /// The client's IP address. Behind a proxy that is not trusted, this is the proxy's address.
  std::string remote_address;
  /// True if the client uses TLS to connect to this node or to a trusted proxy.
  bool uses_tls = false;
  std::string request_id;  ///< unique id that the server assigns to the request
  std::string trace;       ///< trace context as a traceparent header; set by request_dispatcher

  /// Returns the value of a header, or nullopt if the header is missing or repeated. `name` is in
  /// lower case, here and in count().
  std::optional<std::string_view> field(std::string_view name) const;
  std::size_t header_count(std::string_view name) const;
};

class body_stream;
class json_document;

struct http_response {
  int status = 200;
  std::string content_type = "application/json";
  /// Headers beyond those that every response has.
  std::vector<std::pair<std::string, std::string>> fields = {};
  std::string body = {};
  bool close = false;            ///< close the connection after this response
  std::string_view route = "-";  ///< the route's path pattern, as a label of metrics
  /// If set, this is sent instead of `body`, and then the connection is closed.
  std::shared_ptr<body_stream> stream = {};
  /// A handler's value, which the dispatcher writes into `body` (routing/json_document.hpp).
  std::shared_ptr<json_document> document = {};
  /// Takes the place of `body` for bytes that last as long as the program, so that no client gets
  /// a copy of its own.
  std::string_view static_body = {};
};

/// Returns the problem as application/problem+json (RFC 9457), with the request id, whether a retry
/// may help and, for 5xx, whether the request may have had an effect.
http_response to_response(const problem& why, const http_request& request);

}  // namespace resalehub
