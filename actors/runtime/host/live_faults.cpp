#include "actors/runtime/host/live_faults.hpp"

#include "base/log.hpp"

namespace resalehub {

void live_faults::set(live_fault fault) {
  fault_ = std::move(fault);
  end_ = clock_.steady_now() + fault_.duration_ms;
  hits_ = 0;
  ++number_;
}

live_fault_report live_faults::report() const {
  return {.hits = hits_, .left_ms = is_active() ? end_ - clock_.steady_now() : milliseconds{0}};
}

bool live_faults::selects(const request_envelope& request) const {
  return is_active() && request.to.kind.packed == fault_.kind &&
         type_in(request.body) == fault_.command;
}

gate_verdict live_faults::judge(const request_envelope& request) {
  if (!selects(request)) return {};
  ++hits_;
  log_event(log_level::warning, "fault_injected",
            {{"entity", to_text(request.to)}, {"command", fault_.command}});
  if (fault_.delay_ms.count() == 0) return {.is_lost = true};
  return {.is_released = [this, number = number_, until = clock_.steady_now() + fault_.delay_ms] {
    return number != number_ || clock_.steady_now() >= until;
  }};
}

}  // namespace resalehub
