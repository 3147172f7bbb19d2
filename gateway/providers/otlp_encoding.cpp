// The field numbers are those of opentelemetry/proto/*/v1/*.proto.

#include "gateway/providers/otlp_encoding.hpp"

#include <prometheus/metric_family.h>

#include <bit>
#include <cmath>
#include <utility>

namespace resalehub::otlp {
namespace {

template <class Number>
void append_fixed64(std::string& bytes, Number value) {
  for (int shift = 0; shift < 64; shift += 8)
    bytes += static_cast<char>(std::bit_cast<std::uint64_t>(value) >> shift);
}

/// Builds a message of Protocol Buffers. Each function appends one field.
class proto_message {
 public:
  proto_message& varint(unsigned field, std::uint64_t value) {
    append_varint(field << 3);
    append_varint(value);
    return *this;
  }
  template <class Number>
  proto_message& fixed64(unsigned field, Number value) {
    append_varint(field << 3 | 1);
    append_fixed64(bytes_, value);
    return *this;
  }
  proto_message& text(unsigned field, std::string_view value) {
    append_varint(field << 3 | 2);
    append_varint(value.size());
    bytes_ += value;
    return *this;
  }
  proto_message& message(unsigned field, const proto_message& value) {
    return text(field, value.bytes_);
  }
  const std::string& bytes() const { return bytes_; }

 private:
  void append_varint(std::uint64_t value) {
    for (; value >= 0x80; value >>= 7) bytes_ += static_cast<char>(value | 0x80);
    bytes_ += static_cast<char>(value);
  }

  std::string bytes_;
};

proto_message key_value_of(const attribute& one) {
  proto_message value;
  if (const auto* text = std::get_if<std::string>(&one.value)) value.text(1, *text);
  else value.varint(3, static_cast<std::uint64_t>(std::get<std::int64_t>(one.value)));
  return proto_message{}.text(1, one.key).message(2, value);
}

/// Spans and metrics have the same envelope: a request with one resource that has one scope.
std::string export_request_of(const attribute_list& resource,
                              const std::vector<proto_message>& items) {
  proto_message origin;
  for (const auto& one : resource) origin.message(1, key_value_of(one));
  auto scope = proto_message{}.message(1, proto_message{}.text(1, "resalehub"));
  for (const auto& item : items) scope.message(2, item);
  return proto_message{}.message(1, proto_message{}.message(1, origin).message(2, scope)).bytes();
}

/// A bucket of Prometheus includes the buckets below it; one of OTLP does not. The lists are
/// packed, because some collectors refuse them otherwise.
void add_histogram(const prometheus::ClientMetric::Histogram& histogram, proto_message& point) {
  point.fixed64(4, histogram.sample_count).fixed64(5, histogram.sample_sum);
  std::uint64_t below = 0;
  std::string counts;
  std::string bounds;
  for (const auto& bucket : histogram.bucket) {
    append_fixed64(counts, bucket.cumulative_count - std::exchange(below, bucket.cumulative_count));
    if (std::isfinite(bucket.upper_bound)) append_fixed64(bounds, bucket.upper_bound);
  }
  point.text(6, counts).text(7, bounds);
}

proto_message metric_of(const prometheus::MetricFamily& family, instant started, instant now) {
  const bool is_histogram = family.type == prometheus::MetricType::Histogram;
  const bool is_counter = family.type == prometheus::MetricType::Counter;
  proto_message data;
  for (const auto& value : family.metric) {
    proto_message point;
    point.fixed64(2, started.unix_ms * 1'000'000).fixed64(3, now.unix_ms * 1'000'000);
    for (const auto& label : value.label)
      point.message(is_histogram ? 9 : 7, key_value_of({label.name, label.value}));
    if (is_histogram) add_histogram(value.histogram, point);
    else point.fixed64(4, is_counter ? value.counter.value : value.gauge.value);
    data.message(1, point);
  }
  constexpr std::uint64_t cumulative = 2;
  constexpr std::uint64_t monotonic = 1;
  auto metric = proto_message{}.text(1, family.name).text(2, family.help);
  if (is_histogram) return metric.message(9, data.varint(2, cumulative));
  if (is_counter) return metric.message(7, data.varint(2, cumulative).varint(3, monotonic));
  return metric.message(5, data);
}

/// Removes a varint from the start of `bytes`. A truncated one ends with them.
std::uint64_t take_proto_varint(std::string_view& bytes) {
  std::uint64_t value = 0;
  for (unsigned shift = 0; shift < 64 && !bytes.empty(); shift += 7) {
    const std::uint64_t byte = static_cast<unsigned char>(bytes.front());
    bytes.remove_prefix(1);
    value |= (byte & 0x7F) << shift;
    if (byte < 0x80) break;
  }
  return value;
}

struct proto_field {
  std::uint64_t number = 0;  ///< the value of a varint
  std::string_view bytes = {};
};

/// Reads varints and fields with a length, which are all that a response has.
proto_field find_proto_field(std::string_view message, unsigned wanted) {
  while (!message.empty()) {
    const auto key = take_proto_varint(message);
    if ((key & 7) != 0 && (key & 7) != 2) break;
    proto_field field{.number = take_proto_varint(message)};
    if ((key & 7) == 2) field = {.bytes = message.substr(0, field.number)};
    message.remove_prefix(field.bytes.size());
    if (key >> 3 == wanted) return field;
  }
  return {};
}

}  // namespace

partial_success read_partial_success(std::string_view response) {
  const auto part = find_proto_field(response, 1).bytes;
  return {.rejected = find_proto_field(part, 1).number,
          .message = std::string{find_proto_field(part, 2).bytes}};
}

std::string encode_spans(const attribute_list& resource, std::span<const span> spans,
                         std::int64_t clock_offset_us) {
  constexpr std::uint64_t status_error = 2;
  std::vector<proto_message> items;
  for (const auto& one : spans) {
    auto& item = items.emplace_back();
    item.text(1, one.trace_id).text(2, one.id).text(4, one.parent_id).text(5, one.name);
    item.varint(6, static_cast<std::uint64_t>(one.kind));
    item.fixed64(7, (one.started_us + clock_offset_us) * 1000);
    item.fixed64(8, (one.ended_us + clock_offset_us) * 1000);
    for (const auto& pair : one.attributes) item.message(9, key_value_of(pair));
    if (one.has_failed) item.message(15, proto_message{}.varint(3, status_error));
  }
  return export_request_of(resource, items);
}

std::string encode_metrics(const attribute_list& resource, const metric_list& metrics,
                           instant started, instant now) {
  std::vector<proto_message> items;
  for (const auto* metric : metrics) {
    prometheus::MetricFamily family;
    family.name = metric->name();
    family.help = metric->help();
    metric->export_values(family);
    if (!family.metric.empty()) items.push_back(metric_of(family, started, now));
  }
  return export_request_of(resource, items);
}

}  // namespace resalehub::otlp
