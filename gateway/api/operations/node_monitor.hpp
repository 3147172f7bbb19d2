#pragma once
/// Reports whether the node is ready, and the metrics of all its components. It is created before
/// the node and reports "not ready" until attach_node(). Any thread may call it, except where
/// noted.

#include <atomic>

#include "cluster/node/node.hpp"
#include "config/metric.hpp"
#include "gateway/routing/node_status.hpp"

namespace resalehub {

class node_monitor final : public node_status {
 public:
  // -- called at start, before the listeners open -------------------------------------------------
  /// Starts reporting the node's readiness and metrics. The node must outlive the last request.
  void attach_node(node& running);
  void add_metrics(const metric_list& more);
  const duration_histogram& api_durations() const { return api_durations_; }
  const metric_list& metrics() const { return all_; }

  /// Makes GET /readyz return 503, so that load balancers choose other nodes.
  void mark_not_ready() { marked_not_ready_ = true; }

  bool ready() const override;
  std::string not_ready_reason() const override;
  std::string ready_remark() const override;
  std::string metrics_text() const override;
  void count_request(std::string_view method, std::string_view route, int status,
                     std::int64_t took_us) override;

 private:
  metric_list all_;
  computed_gauge ready_{all_, "resalehub_ready", "1 if the node is ready for requests, else 0.",
                        [this] { return ready(); }};
  computed_gauges certificates_{
      all_, "resalehub_certificate_days_left",
      "Whole days until a loaded certificate expires; negative afterwards.", "file",
      days_left_of_certificates};
  labelled_counter requests_{
      all_, "resalehub_http_requests_total", "HTTP requests.", {"method", "route", "status"}};
  labelled_durations durations_{all_,
                                "resalehub_http_request_duration_seconds",
                                "Time from receiving a whole request to sending its response.",
                                {"route", "status"}};
  duration_histogram api_durations_;
  std::atomic<node*> node_{nullptr};
  std::atomic<bool> marked_not_ready_{false};
};

}  // namespace resalehub
