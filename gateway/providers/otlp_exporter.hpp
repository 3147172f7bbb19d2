#pragma once
/// Sends spans and metrics to an OpenTelemetry collector (docs/operate/monitor.md). A
/// request only adds its spans to a bounded queue; the exporter's thread encodes and posts them.
/// Spans contain names from the program's source, but no ids, paths or texts, which could be
/// personal. Main's thread starts and stops the exporter. It must outlive the node's actors.

#include <condition_variable>
#include <deque>
#include <future>
#include <mutex>

#include "config/options.hpp"
#include "gateway/providers/async_client.hpp"
#include "gateway/providers/otlp_encoding.hpp"
#include "gateway/routing/request_tracer.hpp"

namespace resalehub {

/// The detail of an error is a sentence for the operator.
result<done> check_otlp_options(const options& set);

class otlp_exporter final : public request_tracer {
 public:
  /// The options must have passed `check_otlp_options`.
  otlp_exporter(const options& set, const clock_port& clock, entropy_port& entropy);
  ~otlp_exporter() override { stop(); }

  const metric_list& metrics() const { return own_metrics_; }
  /// The metrics are read until `stop` returns.
  void start(metric_list exported);
  /// Exports the remaining spans and the metrics, for at most a second.
  void stop();

  bool sample(http_request& request) override;
  void trace_call(request_envelope& call) override;
  void finish(const http_request& request, const http_response& response,
              std::int64_t started_us) override;

 private:
  class call_sink;
  struct export_outcome {
    std::uint64_t rejected = 0;  ///< spans or data points; more than were sent stands for all
    bool may_retry = false;
    milliseconds requested_pause = {};
  };

  void end_span(otlp::span ended);
  void run();
  /// Returns true if `stop` was called.
  bool wait_until(steady_instant due);
  milliseconds export_spans();
  milliseconds next_backoff();
  void fill_batch();
  void update_clock_offset();
  export_outcome post(std::string_view path, std::string body);
  void report_failure(std::string_view path, const std::string& reason);

  const options& options_;
  const clock_port& clock_;
  entropy_port& entropy_;
  const instant started_;
  const otlp::attribute_list resource_;
  const std::vector<std::string> headers_;
  async_client client_;

  metric_list own_metrics_;
  counter spans_dropped_{own_metrics_, "resalehub_otlp_spans_dropped_total",
                         "Spans that did not fit into the queue, or that the collector refused."};
  counter exports_failed_{own_metrics_, "resalehub_otlp_exports_failed_total",
                          "Requests to the OpenTelemetry collector that failed."};

  std::mutex mutex_;  ///< guards the next two members
  std::deque<otlp::span> queue_;
  bool is_stopping_ = false;
  std::condition_variable stop_requested_;
  std::future<void> thread_;

  // Only the exporter's thread uses these.
  metric_list exported_;
  std::vector<otlp::span> batch_;  ///< kept while the collector is unavailable
  milliseconds backoff_{};         ///< 0 after an export of spans that needs no retry
  std::int64_t clock_offset_us_ = 0;
  steady_instant next_warning_;
};

}  // namespace resalehub
