#pragma once
/// Decides whether a request of the public listener begins now, waits or is refused, before any
/// costly work (docs/internals/admission.md). Every request passes the gate of the node. A
/// partition, the search and the payment provider have a gate of their own while they are behind.
/// Each event loop has an `admission_control`, and is its only caller.

#include <boost/container/static_vector.hpp>
#include <memory>

#include "base/result.hpp"
#include "gateway/routing/admission/urgency.hpp"
#include "gateway/server/http_message.hpp"
#include "gateway/server/loop.hpp"

namespace resalehub {

class admission_gate;
struct loop_state;

/// Counts its request as running until it is destroyed. It may outlive the gateway.
class admission_permit {
 public:
  /// Those of two partitions, of a side queue and of the node.
  using gate_list = boost::container::static_vector<std::shared_ptr<admission_gate>, 4>;

  admission_permit() = default;
  admission_permit(const admission_permit&) = delete;
  admission_permit& operator=(const admission_permit&) = delete;
  ~admission_permit();

 private:
  friend class admission_control;
  gate_list entered_;
  std::uint64_t caller_ = 0;  ///< 0 if no gate was busy: then the request is not charged
  std::int64_t began_us_ = 0;
};

class admission_control {
 public:
  explicit admission_control(loop_state& loop);
  ~admission_control();

  /// From now on a timer looks after waiting requests. Without it, only other requests do.
  void start_timer();

  /// Returns the problem `overloaded`, or nothing when the request may begin.
  task<std::optional<problem>> admit(const http_request& request, urgency level, side_queue queue,
                                     admission_permit& permit);

 private:
  class gates;
  task<std::optional<problem>> pass_gates(const http_request& request, urgency level,
                                          side_queue queue, admission_permit& permit);

  std::unique_ptr<gates> gates_;
};

}  // namespace resalehub
