// The workload "stragglers": answers that arrive long after their question has lost its meaning. It
// replaces the faults of the seed by two kinds of its own, in turns. A node gets a snapshot while a
// sync of its old log is still running. And a node restarts again and again while the others cannot
// commit its requests. Checks that each response belongs to its request.

#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/register_entity.hpp"
#include "tests/simulation/workloads/workloads.hpp"

namespace resalehub::simulation {
namespace {

constexpr std::int64_t turn_ms = 8000;
constexpr int turns_max = 4;

class straggler_workload final : public client_workload {
 public:
  explicit straggler_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "stragglers"}) {}

  void start() override {
    for (int turn = 0; turn < turns_max; ++turn)
      after_ms(1000 + turn * turn_ms, [this, turn] {
        const auto machine = static_cast<machine_number>(1 + random_.below(cluster_.machines()));
        turn % 2 == 0 ? overtake_log_of(machine) : restart_repeatedly(machine);
      });
  }
  void check() override {}

 private:
  void act(std::uint32_t) override {}

  void after_ms(std::int64_t delay, std::function<void()> what) {
    cluster_.time().after(delay * millisecond_ns, [this, what = std::move(what)] {
      if (!stopped()) what();
    });
  }

  machine_set others_than(machine_number machine) const {
    return machine_set::first(cluster_.machines()) - machine_set{machine};
  }

  /// The next write to the log takes seconds, in which the others drop the entries that it lacks.
  void overtake_log_of(machine_number machine) {
    auto& slowdown = cluster_.at(machine).log_slowdown;
    cluster_.time().after(200 * millisecond_ns,
                          [&slowdown, usual = std::exchange(slowdown, 3000)] { slowdown = usual; });
    cluster_.schedule_faults({{.at_ms = 200,
                               .kind = fault_kind::partition,
                               .machines = {machine},
                               .others = others_than(machine),
                               .duration_ms = 2000}});
    write_for(2000, machine % cluster_.machines() + 1);
  }

  void restart_repeatedly(machine_number machine) {
    cluster_.schedule_faults(
        {{.kind = fault_kind::stalled_disk, .machines = others_than(machine), .duration_ms = 2400},
         {.kind = fault_kind::crash_loop,
          .machines = {machine},
          .duration_ms = 2400,
          .strength = 3}});
    write_for(2400, machine);
  }

  /// Writes a new register every 10 ms. The response must have the value that was written.
  void write_for(std::int64_t duration_ms, machine_number through) {
    for (std::int64_t delay = 0; delay < duration_ms; delay += 10)
      after_ms(delay, [this, through] {
        const auto value = ++last_value_;
        const registers::register_id id{static_cast<slot_number>(random_.below(slots_max)),
                                        derive_ulid("straggler", std::to_string(value))};
        send(command_of<registers::command>(id, id, registers::write{value}, fresh_key()),
             [this, value](const client_response& response) {
               if (response && *response && registers::value_in((*response)->bytes) != value)
                 report_violation("A1", "a client got the response to another request");
             },
             {.timeout_ms = 3000, .pause_ms = 3000, .machine = through});
      });
  }

  std::uint64_t last_value_ = 0;
};

}  // namespace

std::unique_ptr<workload> make_straggler_workload(simulated_cluster& cluster) {
  return std::make_unique<straggler_workload>(cluster);
}

}  // namespace resalehub::simulation
