#pragma once
/// The interface through which the gateway records the spans of a request; see
/// gateway/providers/otlp_exporter.hpp. Called from all loops; no function waits for the network.

#include "actors/runtime/request.hpp"
#include "gateway/server/http_message.hpp"

namespace resalehub {

class request_tracer {
 public:
  virtual ~request_tracer() = default;
  /// Decides whether the request is traced, and sets the flag "sampled" in its `trace` accordingly.
  virtual bool sample(http_request& request) = 0;
  /// If the call belongs to a sampled request, wraps its sink, so that the response ends a span.
  virtual void trace_call(request_envelope& call) = 0;
  /// Ends the span of a sampled request. `started_us` is a time of the monotonic clock.
  virtual void finish(const http_request& request, const http_response& response,
                      std::int64_t started_us) = 0;
};

}  // namespace resalehub
