#pragma once
/// The interface of the node to its gateway. The gateway shows the node's readiness and metrics,
/// and reports each answered request to the node. Called from all loops; no function may block.

#include <cstdint>
#include <string>
#include <string_view>

namespace resalehub {

class node_status {
 public:
  virtual ~node_status() = default;
  virtual bool ready() const = 0;
  /// Returns a sentence for the response of /readyz while the node is not ready.
  virtual std::string not_ready_reason() const { return "The node is starting or shutting down."; }
  /// Returns a sentence for the same response while the node is ready; usually an empty one.
  virtual std::string ready_remark() const { return {}; }
  /// Returns all metrics in the Prometheus text format.
  virtual std::string metrics_text() const = 0;
  /// Counts one response. `route` is the pattern of its route, or "-" if there was none.
  virtual void count_request(std::string_view method, std::string_view route, int status,
                             std::int64_t took_us) = 0;
};

}  // namespace resalehub
