// The workload "outages": all machines are off for a week, once, beside the faults
// of the seed. Invariant T3: every node ends with exactly that outage, and no node is free to fire
// timers before it knows of it.

#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"

namespace resalehub::simulation {
namespace {

constexpr milliseconds outage_length = std::chrono::weeks{1};

class outage_workload final : public client_workload {
 public:
  explicit outage_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "outages"}) {}

  void start() override {
    cluster_.time().after(
        random_.between(500, cluster_.options().fault_phase_ms) * millisecond_ns, [this] {
          for (const auto number : machines_) cluster_.crash(cluster_.at(number));
          cluster_.skip_time(outage_length);
          for (const auto number : machines_) {
            cluster_.time().after(random_.between(0, 3000) * millisecond_ns,
                                  [this, number] { cluster_.start(cluster_.at(number)); });
          }
          watch_timers();
        });
  }

  void check() override {
    for (const auto number : machines_) {
      const auto& known = cluster_.at(number).persisted.known.outages;
      if (known.size() != 1 ||
          std::chrono::floor<std::chrono::hours>(known[0].until - known[0].from) != outage_length)
        report_violation("T3", "machine " + std::to_string(number) + " has other outages");
    }
  }

 private:
  void act(std::uint32_t) override {}

  void watch_timers() {
    for (const auto number : machines_) {
      if (!cluster_.is_up(number)) continue;
      const auto known = operations_of(cluster_.at(number).running->actors().shared_context().host);
      if (!known->is_in_outage && known->outages.empty())
        report_violation("T3", "machine " + std::to_string(number) + " has missed the outage");
    }
    if (!stopped()) cluster_.time().after(20 * millisecond_ns, [this] { watch_timers(); });
  }

  const std::vector<machine_number> machines_ = machine_set::first(cluster_.machines()).list();
};

}  // namespace

std::unique_ptr<workload> make_outage_workload(simulated_cluster& cluster) {
  return std::make_unique<outage_workload>(cluster);
}

}  // namespace resalehub::simulation
