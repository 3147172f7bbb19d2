#pragma once
/// Writes an HTTP response as bytes: the status line, the headers that every response has, the
/// response's own headers, and its body.

#include <string>
#include <string_view>

#include "base/time.hpp"
#include "gateway/server/http_message.hpp"

namespace resalehub {

/// The Connection header of a response. Only HTTP/1.0 clients need an explicit keep-alive.
enum class connection_header : std::uint8_t { none, keep_alive, close };

struct response_context {
  std::string_view date;  ///< value of the Date header, in the format of to_http_date()
  std::string_view request_id;
  http_method method;  ///< the request's method; a response to HEAD has no body
  connection_header connection;
  bool is_chunked = false;  ///< a streamed body has chunks, unless the client speaks HTTP/1.0
};

/// Appends the response to `out`. Control characters in header values are replaced by spaces, so
/// that no value can add a header. Returns the static bytes that must be sent after `out`, if any.
std::string_view append_response(std::string& out, const http_response& response,
                                 const response_context& context);

/// Appends one chunk of a body (RFC 9112 section 7.1). An empty chunk ends the body.
void append_chunk(std::string& out, std::string_view bytes);

/// Formats a time for the Date header: "Sun, 06 Nov 1994 08:49:37 GMT" (RFC 9110 section 5.6.7).
std::string to_http_date(instant at);

}  // namespace resalehub
