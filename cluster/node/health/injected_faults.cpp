#include "cluster/node/health/injected_faults.hpp"

namespace resalehub {

void injected_faults::set(const node_fault& fault) {
  latest_.store(std::make_shared<const timed_fault>(
      timed_fault{fault, clock_.steady_now() + fault.duration_ms}));
}

node_fault injected_faults::current() const {
  const auto latest = latest_.load();
  if (!latest) return {};
  auto left = latest->fault;
  left.duration_ms = latest->ends_at - clock_.steady_now();
  return left.duration_ms.count() > 0 ? left : node_fault{};
}

bool injected_faults::delays_sync(steady_instant ended_at) const {
  const auto fault = current();
  if (fault.duration_ms.count() == 0 || fault.peer != 0) return false;
  return !fault.sync_delay_ms || clock_.steady_now() < ended_at + *fault.sync_delay_ms;
}

std::string injected_faults::describe(const std::map<node_number, std::string>& names) const {
  const auto fault = current();
  if (fault.duration_ms.count() == 0) return {};
  const auto left = std::chrono::ceil<std::chrono::seconds>(fault.duration_ms);
  const auto time = " for another " + std::to_string(left.count()) + " s";
  if (fault.peer != 0)
    return names.contains(fault.peer) ? "the link to " + names.at(fault.peer) + " is cut" + time
                                      : "";
  if (!fault.sync_delay_ms) return "the disk hangs" + time;
  return "syncs are delayed by " + std::to_string(fault.sync_delay_ms->count()) + " ms" + time;
}

}  // namespace resalehub
