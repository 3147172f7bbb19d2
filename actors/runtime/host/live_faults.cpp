#include "actors/runtime/host/live_faults.hpp"

#include "base/log.hpp"

namespace resalehub {

void live_faults::set(live_fault fault) {
  ++number_;
  delayed_until_ = {};
  end_ = clock_.steady_now() + fault.duration_ms;
  if (fault.times == 0) {
    fault_.times = 0;
  } else {
    fault_ = std::move(fault);
    hits_ = 0;
  }
}

live_fault_report live_faults::report() const {
  const auto now = clock_.steady_now();
  return {.message = fault_.message,
          .hits = hits_,
          .left_ms = std::max(is_active() ? end_ : now, delayed_until_) - now};
}

bool live_faults::selects(const request_envelope& request) const {
  return is_active() && request.to.kind.packed == fault_.kind &&
         type_in(request.body) ==
             std::string_view{fault_.message}.substr(fault_.message.find('.') + 1);
}

gate_verdict live_faults::judge(const request_envelope& request) {
  if (!selects(request)) return {};
  ++hits_;
  log_event(log_level::warning, "fault_injected",
            {{"entity", to_text(request.to)},
             {"fault", fault_.delay_ms.count() == 0 ? "drop" : "delay"},
             {"command", fault_.message}});
  if (fault_.delay_ms.count() == 0) return {.is_lost = true};
  delayed_until_ = clock_.steady_now() + fault_.delay_ms;
  return {.is_released = [this, number = number_, until = delayed_until_] {
    return number != number_ || clock_.steady_now() >= until;
  }};
}

}  // namespace resalehub
