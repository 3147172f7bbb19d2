#include "tests/simulation/network_faults.hpp"

#include <algorithm>

#include "base/check.hpp"
#include "tests/simulation/random_stream.hpp"

namespace resalehub::simulation {

namespace {

void add_probability(std::uint32_t& probability, const fault& by) {
  probability = static_cast<std::uint32_t>(
      std::min<std::int64_t>(probability + by.strength, always_per_million));
}

void add_effect(path_state& state, const fault& by) {
  switch (by.kind) {
    case fault_kind::slow_link: {
      const auto rate = static_cast<std::uint64_t>(std::max<std::int64_t>(by.strength, 1));
      const bool slowest = state.bytes_per_second == 0 || rate < state.bytes_per_second;
      if (slowest) state.bytes_per_second = rate;
      return;
    }
    case fault_kind::delay_spike: state.extra_ns += by.strength * microsecond_ns; return;
    case fault_kind::one_way_block:
    case fault_kind::partition: state.blocked = true; return;
    case fault_kind::message_loss: return add_probability(state.loss_per_million, by);
    case fault_kind::silent_loss: return add_probability(state.silent_loss_per_million, by);
    case fault_kind::duplication: return add_probability(state.duplication_per_million, by);
    case fault_kind::late_delivery: return add_probability(state.late_delivery_per_million, by);
    case fault_kind::corruption: return add_probability(state.corruption_per_million, by);
    case fault_kind::reset:
    case fault_kind::write_failure:
    case fault_kind::sync_failure:
    case fault_kind::stalled_disk:
    case fault_kind::full_disk:
    case fault_kind::rolled_back_disk:
    case fault_kind::days_pass:
    case fault_kind::damaged_table:
    case fault_kind::slow_disk:
    case fault_kind::flapping_link:
    case fault_kind::stutter:
    case fault_kind::flipped_bit:
    case fault_kind::clock_jump:
    case fault_kind::clock_drift:
    case fault_kind::clock_freeze:
    case fault_kind::pause:
    case fault_kind::crash:
    case fault_kind::crash_loop:
    case fault_kind::crash_all:
    case fault_kind::replace:
    case fault_kind::actor_kill:
    case fault_kind::actor_throw:
    case fault_kind::actor_stall: break;
  }
  fail("only faults of links with a duration are active on a link");
}

}  // namespace

network_faults::number network_faults::begin(const fault& one) {
  path_state unused;
  add_effect(unused, one);
  active_.emplace(++last_number_, one);
  return last_number_;
}

path_state network_faults::between(machine_number from, machine_number to) const {
  path_state state;
  for (const auto& [which, one] : active_) {
    const bool there = one.machines.has(from) && one.others.has(to);
    const bool back = one.machines.has(to) && one.others.has(from);
    if (there || (back && one.kind != fault_kind::one_way_block)) add_effect(state, one);
  }
  return state;
}

}  // namespace resalehub::simulation
