#pragma once
/// The fault that an operator has injected into a partition of a running sandbox
/// (docs/operate/console.md). It is kept only in the leader's memory, so it also ends with the
/// leadership. Part of the entity host.

#include "actors/runtime/host/request_gate.hpp"
#include "base/ports.hpp"

namespace resalehub {

struct live_fault {
  std::uint32_t kind = 0;    ///< the packed prefix of the receivers
  std::string message = {};  ///< KIND.COMMAND
  std::int64_t times = 0;
  milliseconds delay_ms{0};  ///< 0 drops the command
  milliseconds duration_ms{0};
};
RESALEHUB_DESCRIBE(live_fault, kind, message, times, delay_ms, duration_ms)

struct live_fault_report {
  std::string message;
  std::int64_t hits = 0;
  milliseconds left_ms{0};
};
RESALEHUB_DESCRIBE(live_fault_report, message, hits, left_ms)

class live_faults final : public request_gate {
 public:
  explicit live_faults(const clock_port& clock) : clock_(clock) {}

  /// Replaces the fault, and releases the commands that it has delayed. An empty one only ends it.
  void set(live_fault fault);
  bool is_active() const { return hits_ < fault_.times && clock_.steady_now() < end_; }
  live_fault_report report() const;

  bool may_chain(const request_envelope& request) override { return !selects(request); }
  gate_verdict judge(const request_envelope& request) override;

 private:
  bool selects(const request_envelope& request) const;

  const clock_port& clock_;
  live_fault fault_;
  std::uint64_t number_ = 0;  ///< counts the calls of `set`
  steady_instant end_;
  steady_instant delayed_until_;
  std::int64_t hits_ = 0;
};

}  // namespace resalehub
