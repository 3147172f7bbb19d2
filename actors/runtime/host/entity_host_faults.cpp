// The part of the entity host that carries out injected faults.

#include <caf/send.hpp>

#include "actors/runtime/host/entity_host.hpp"
#include "base/log.hpp"

namespace resalehub {

void entity_host::accept_fault(const request_envelope& request) {
  if (const auto* slot = entities_.find(request.to); slot != nullptr && slot->actor) {
    log_event(log_level::warning, "fault_injected",
              {{"entity", to_text(request.to)}, {"fault", "kill"}});
    caf::anon_send_exit(slot->actor, caf::exit_reason::kill);
  }
  if (live_fault fault; unpack(request.body, fault)) faults_.set(std::move(fault));
  requests_.respond(make_waiter(request), answer{.bytes = packed(faults_.report())});
}

void entity_host::pass_gate(std::uint64_t number, const request_envelope& request) {
  auto verdict = gate()->judge(request);
  if (verdict.is_lost)
    return abandon_request(number,
                           {code::deadline_exceeded, "an injected fault has dropped the request"});
  if (verdict.is_doubled) send_to_entity(requests_.add(request));
  if (verdict.is_released) delayed_requests_.emplace(number, std::move(verdict.is_released));
  else send_to_entity(number);
}

void entity_host::release_delayed_requests() {
  for (auto& [number, is_released] : std::exchange(delayed_requests_, {})) {
    const auto* entry = requests_.find(number);
    if (entry == nullptr || entry->phase != request_phase::processing) continue;
    if (is_released()) send_to_entity(number);
    else if (!draining_) delayed_requests_.emplace(number, std::move(is_released));
    else abandon_request(number, {code::shard_unavailable, "the leadership is being transferred"});
  }
}

}  // namespace resalehub
