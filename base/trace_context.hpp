#pragma once
/// W3C trace context (https://www.w3.org/TR/trace-context/): the trace id in the `traceparent`
/// header links the log lines of one request on all nodes that work on it. Pure functions; any
/// thread.

#include <string>
#include <string_view>

namespace resalehub {

/// Returns true if `text` is a valid traceparent: version, trace id, span id and flags. Versions
/// after 00 may append more fields.
bool is_traceparent(std::string_view text);

/// Returns the traceparent for a request with the id `request_id` (32 hexadecimal digits): a new
/// span in the client's trace if the client `sent` a valid traceparent, otherwise in a new trace
/// whose id is the request id.
std::string make_traceparent(std::string_view sent, std::string_view request_id);

/// trace_id_of() and span_id_of() return an empty text if `traceparent` is not valid.
std::string_view trace_id_of(std::string_view traceparent);
std::string_view span_id_of(std::string_view traceparent);

/// The flag "sampled" says that the spans of the request are recorded. Both functions take a result
/// of make_traceparent(); is_sampled() also takes an empty text.
bool is_sampled(std::string_view traceparent);
void set_sampled(std::string& traceparent, bool sampled);

}  // namespace resalehub
