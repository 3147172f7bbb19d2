#pragma once
/// Encodes spans and metrics as the Protocol Buffers messages of OTLP
/// (https://opentelemetry.io/docs/specs/otlp/). Pure functions; any thread.

#include <span>
#include <string>
#include <variant>
#include <vector>

#include "base/time.hpp"
#include "config/metric.hpp"

namespace resalehub::otlp {

struct attribute {
  std::string_view key;
  std::variant<std::string, std::int64_t> value;
};
using attribute_list = std::vector<attribute>;

enum class span_kind { server = 2, client = 3 };

struct span {
  std::string trace_id;  ///< all three ids are bytes, not hexadecimal digits
  std::string id;
  std::string parent_id;  ///< empty for the root of a trace
  std::string name;
  span_kind kind;
  std::int64_t started_us;  ///< both times are those of the monotonic clock
  std::int64_t ended_us = 0;
  attribute_list attributes = {};
  bool has_failed = false;
};

/// Returns an ExportTraceServiceRequest. Adding `clock_offset_us` to the times gives Unix times.
std::string encode_spans(const attribute_list& resource, std::span<const span> spans,
                         std::int64_t clock_offset_us);

/// Returns an ExportMetricsServiceRequest with the current values, cumulative since `started`.
std::string encode_metrics(const attribute_list& resource, const metric_list& metrics,
                           instant started, instant now);

/// The spans or data points that a collector has rejected although its status is 200.
struct partial_success {
  std::uint64_t rejected;
  std::string message;
};
/// Reads the response to either request, which may be truncated.
partial_success read_partial_success(std::string_view response);

}  // namespace resalehub::otlp
