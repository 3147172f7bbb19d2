#include "gateway/providers/otlp_exporter.hpp"

#include <algorithm>

#include "actors/entity_kinds.hpp"
#include "base/backoff.hpp"
#include "base/encoding/message_pack_json.hpp"
#include "base/log.hpp"
#include "base/this_thread.hpp"
#include "base/trace_context.hpp"
#include "gateway/auth/digest.hpp"
#include "gateway/providers/response_reading.hpp"
#include "gateway/routing/parameters.hpp"
#include "storage/big_endian.hpp"

namespace resalehub {
namespace {

constexpr std::size_t batch_spans_max = 512;
constexpr milliseconds export_timeout{10'000};
constexpr milliseconds last_export_timeout{1000};
constexpr milliseconds export_warning_interval{60'000};
constexpr milliseconds export_backoff_max{30'000};
constexpr milliseconds export_pause_max{600'000};  ///< for the collector's Retry-After

/// Parses the format of OTEL_EXPORTER_OTLP_HEADERS. Returns nothing if the text is malformed.
std::optional<std::vector<std::string>> export_headers_of(std::string_view text) {
  std::vector<std::string> fields{"Content-Type: application/x-protobuf"};
  while (!text.empty()) {
    const auto pair = text.substr(0, text.find(','));
    text.remove_prefix(std::min(text.size(), pair.size() + 1));
    const auto equals = pair.find_first_of("=: ");
    if (equals == 0 || equals == std::string_view::npos || pair[equals] != '=') return std::nullopt;
    const auto value = percent_decode(pair.substr(equals + 1), url_part::path);
    if (!value) return std::nullopt;
    fields.push_back(std::string{pair.substr(0, equals)} + ": " + *value);
    if (fields.back().find_first_of("\r\n") != std::string::npos) return std::nullopt;
  }
  return fields;
}

otlp::attribute_list resource_attributes_of(const options& set) {
  otlp::attribute_list resource{{"service.name", "resalehub"},
                                {"service.instance.id", *set.node_name},
                                {"deployment.environment.name", *set.stage}};
  if (!set.node_region->empty()) resource.push_back({"cloud.region", *set.node_region});
  return resource;
}

/// Returns the entity's kind with the command or query, such as "checkout.complete".
std::string span_name_of(const request_envelope& call) {
  const auto* kind = find_entity_kind(call.to.kind);
  std::string name{kind != nullptr ? kind->name : "entity"};
  if (const auto message = split_packed_variant(call.body)) name.append(".").append(message->first);
  return name;
}

}  // namespace

result<done> check_otlp_options(const options& set) {
  const auto& url = *set.otlp_url;
  if (!url.empty() && !url.starts_with("http://") && !url.starts_with("https://"))
    return problem{code::validation_failed, "otlp.url must start with http:// or https://"};
  if (!export_headers_of(*set.otlp_headers_secret))
    return problem{code::validation_failed,
                   "otlp.headers_secret must have the form name=value,name=value"};
  return done{};
}

otlp_exporter::otlp_exporter(const options& set, const clock_port& clock, entropy_port& entropy)
    : options_(set),
      clock_(clock),
      entropy_(entropy),
      started_(clock.now()),
      resource_(resource_attributes_of(set)),
      headers_(*export_headers_of(*set.otlp_headers_secret)),
      client_({.connections_max = 1, .queued_max = 1, .addresses = address_policy::any}, clock) {}

void otlp_exporter::start(metric_list exported) {
  exported_ = std::move(exported);
  thread_ = std::async(std::launch::async, [this] { run(); });
}

void otlp_exporter::stop() {
  if (!thread_.valid()) return;
  {
    const std::lock_guard lock(mutex_);
    is_stopping_ = true;
  }
  stop_requested_.notify_one();
  thread_.wait_for(last_export_timeout);
  client_.stop();
  thread_.get();
}

// -- recording spans ------------------------------------------------------------------------------

bool otlp_exporter::sample(http_request& request) {
  if (*options_.otlp_follow_parent && is_traceparent(request.field("traceparent").value_or("")))
    return is_sampled(request.trace);
  // The trace id must not decide, because a client can choose it.
  const bool is_chosen = std::cmp_less(entropy_.next() % 10'000, *options_.otlp_sample_bp);
  set_sampled(request.trace, is_chosen);
  return is_chosen;
}

/// Receives the one response to a traced call.
class otlp_exporter::call_sink final : public response_sink {
 public:
  call_sink(otlp_exporter& exporter, otlp::span started, std::shared_ptr<response_sink> caller)
      : exporter_(exporter), span_(std::move(started)), caller_(std::move(caller)) {}

  void deliver(std::vector<response_envelope> batch) override {
    if (const auto& outcome = batch.front().outcome; !outcome) {
      const auto& refusal = code_row_of(outcome.problem().code);
      span_.attributes.push_back({"resalehub.problem", std::string{refusal.name}});
      span_.has_failed = refusal.status >= 500;
    } else if (outcome->commit) {
      span_.attributes.push_back({"resalehub.partition", outcome->commit->partition});
    }
    exporter_.end_span(std::move(span_));
    caller_->deliver(std::move(batch));
  }

 private:
  otlp_exporter& exporter_;
  otlp::span span_;
  std::shared_ptr<response_sink> caller_;
};

void otlp_exporter::trace_call(request_envelope& call) {
  if (!is_sampled(call.trace)) return;
  otlp::span started{.trace_id = from_hex(trace_id_of(call.trace)),
                     .id = {},
                     .parent_id = from_hex(span_id_of(call.trace)),
                     .name = span_name_of(call),
                     .kind = otlp::span_kind::client,
                     .started_us = clock_.monotonic_us()};
  append_big_endian(started.id, entropy_.next());
  call.sink = std::make_shared<call_sink>(*this, std::move(started), std::move(call.sink));
}

void otlp_exporter::finish(const http_request& request, const http_response& response,
                           std::int64_t started_us) {
  const std::string method{name_of(request.method)};
  otlp::span ended{.trace_id = from_hex(trace_id_of(request.trace)),
                   .id = from_hex(span_id_of(request.trace)),
                   .parent_id = from_hex(span_id_of(request.field("traceparent").value_or(""))),
                   .name = method,
                   .kind = otlp::span_kind::server,
                   .started_us = started_us,
                   .attributes = {{"http.request.method", method},
                                  {"http.response.status_code", response.status}},
                   .has_failed = response.status >= 500};
  if (response.route.starts_with('/')) {
    ended.name.append(" ").append(response.route);
    ended.attributes.push_back({"http.route", std::string{response.route}});
  }
  end_span(std::move(ended));
}

void otlp_exporter::end_span(otlp::span ended) {
  ended.ended_us = clock_.monotonic_us();
  const std::lock_guard lock(mutex_);
  if (std::ssize(queue_) < *options_.otlp_queue) queue_.push_back(std::move(ended));
  else ++spans_dropped_;
}

// -- the exporter's thread ------------------------------------------------------------------------

void otlp_exporter::run() {
  name_thread("otlp");
  const bool has_metrics = options_.otlp_metrics_ms->count() > 0;
  auto spans_due = clock_.steady_now() + *options_.otlp_traces_ms;
  auto metrics_due = clock_.steady_now() + *options_.otlp_metrics_ms;
  for (bool is_last = false; !is_last;) {
    is_last = wait_until(has_metrics ? std::min(spans_due, metrics_due) : spans_due);
    if (is_last || spans_due <= clock_.steady_now()) {
      const auto pause = export_spans();
      spans_due = clock_.steady_now() + std::max(pause, *options_.otlp_traces_ms);
    }
    if (has_metrics && (is_last || metrics_due <= clock_.steady_now())) {
      // The values are cumulative, so the next export makes up for a failed one.
      const auto outcome =
          post("v1/metrics", otlp::encode_metrics(resource_, exported_, started_, clock_.now()));
      metrics_due =
          clock_.steady_now() + std::max(outcome.requested_pause, *options_.otlp_metrics_ms);
    }
  }
}

bool otlp_exporter::wait_until(steady_instant due) {
  std::unique_lock lock(mutex_);
  return stop_requested_.wait_for(lock, due - clock_.steady_now(), [this] { return is_stopping_; });
}

/// Exports about one full queue at most, so that a flood of spans does not starve the metrics.
/// Returns the pause that an unavailable collector needs.
milliseconds otlp_exporter::export_spans() {
  update_clock_offset();
  for (std::int64_t sent = 0; sent <= *options_.otlp_queue; sent += batch_spans_max) {
    fill_batch();
    if (batch_.empty()) break;
    const auto outcome = post("v1/traces", otlp::encode_spans(resource_, batch_, clock_offset_us_));
    if (outcome.may_retry) return std::max(outcome.requested_pause, next_backoff());
    backoff_ = {};
    spans_dropped_ += std::min<std::uint64_t>(outcome.rejected, batch_.size());
    if (std::exchange(batch_, {}).size() < batch_spans_max) break;
  }
  return {};
}

/// The random part keeps the nodes from retrying at the same time.
milliseconds otlp_exporter::next_backoff() {
  backoff_ = backoff{2 * *options_.otlp_traces_ms, export_backoff_max}.next(backoff_);
  return backoff_ - backoff_ * static_cast<std::int64_t>(entropy_.next() % 50) / 100;
}

void otlp_exporter::fill_batch() {
  const std::lock_guard lock(mutex_);
  for (; !queue_.empty() && batch_.size() < batch_spans_max; queue_.pop_front())
    batch_.push_back(std::move(queue_.front()));
}

/// The wall clock counts whole milliseconds. Following each small difference would move a span out
/// of its parent in another batch.
void otlp_exporter::update_clock_offset() {
  constexpr std::int64_t tolerance_us = 5000;
  const auto offset_us = clock_.now().unix_ms * 1000 - clock_.monotonic_us();
  if (std::abs(offset_us - clock_offset_us_) > tolerance_us) clock_offset_us_ = offset_us;
}

otlp_exporter::export_outcome otlp_exporter::post(std::string_view path, std::string body) {
  const auto& url = *options_.otlp_url;
  const auto promise = std::make_shared<std::promise<result<client_response>>>();
  auto future = promise->get_future();
  client_.send({.method = "POST",
                .url = url + (url.ends_with('/') ? "" : "/") + std::string{path},
                .fields = headers_,
                .body = std::move(body),
                .timeout = export_timeout,
                .response_bytes_max = 1024,
                .truncates_response = true},
               [promise](result<client_response> ended) { promise->set_value(std::move(ended)); });
  const auto response = future.get();
  if (!response) {
    report_failure(path, response.problem().detail);
    return {.may_retry = true};
  }
  const int status = response->status;
  if (status / 100 == 2) {
    const auto [rejected, message] = otlp::read_partial_success(response->body);
    if (rejected > 0)
      report_failure(path, std::to_string(rejected) + " rejected: " + to_printable_ascii(message));
    return {.rejected = rejected};
  }
  report_failure(path, "status " + std::to_string(status));
  if (status != 429 && (status < 502 || status > 504)) return {.rejected = UINT64_MAX};
  return {.may_retry = true,
          .requested_pause = std::min(requested_pause(*response, clock_.now()), export_pause_max)};
}

void otlp_exporter::report_failure(std::string_view path, const std::string& reason) {
  ++exports_failed_;
  const auto now = clock_.steady_now();
  if (now < next_warning_) return;
  next_warning_ = now + export_warning_interval;
  log_event(log_level::warning, "otlp_export_failed", {{"path", path}, {"reason", reason}});
}

}  // namespace resalehub
