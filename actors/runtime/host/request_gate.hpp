#pragma once
/// The place at which a fault can hit a request inside its partition. Timers, answers and the steps
/// of chains pass nothing else on their way to an entity. An operator's faults (live_faults.hpp)
/// and the fault-injection kit implement it. The partition's actor is the only caller.

#include "actors/runtime/request.hpp"

namespace resalehub {

struct gate_verdict {
  bool is_lost = false;
  bool is_doubled = false;  ///< only for a timer or an answer
  /// If set, the request waits until a tick at which this returns true. Others overtake it.
  std::function<bool()> is_released = {};
};

class request_gate {
 public:
  virtual ~request_gate() = default;
  /// If this returns false, the delivery goes through the outbox, where a fault can hit it.
  virtual bool may_chain(const request_envelope& request) = 0;
  /// Called for each command and query that is no step of a chain.
  virtual gate_verdict judge(const request_envelope& request) = 0;
};

/// Returns the name of the alternative that a packed variant holds. Empty if the bytes are not a
/// variant.
std::string_view type_in(std::string_view packed_variant);

}  // namespace resalehub
