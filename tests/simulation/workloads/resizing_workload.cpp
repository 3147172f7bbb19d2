// The workload "resizing": the controller splits and merges partitions by itself, with small
// thresholds (simulated_cluster.cpp), and nodes restart with other numbers of workers. It runs
// beside "splits", which checks the data. Checks that the partitions settle after the faults, and
// that each worker has one then.

#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"

namespace resalehub::simulation {
namespace {

class resizing_workload final : public client_workload {
 public:
  explicit resizing_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "resizing"}) {}

  void start() override {
    switch_resizing(true, [this] { watch(); });
  }

  bool idle() const override { return has_settled_ && client_workload::idle(); }

  void check() override {
    if (const auto map = cluster_.newest_map(); map.used_count() < workers_ && !map.move)
      report_violation("resizing", "the cluster has settled with fewer partitions than workers");
  }

 private:
  void act(std::uint32_t) override {}

  void switch_resizing(bool automatic, std::function<void()> then) {
    send(
        command_of<controller::command>(controller_id(), operator_caller,
                                        controller::set_resizing{automatic}, fresh_key()),
        [this, then](const client_response& response) {
          if (!response || !*response)
            report_violation("resizing", "the switch was " + describe_outcome(response));
          then();
        },
        setup_retries);
  }

  void watch() {
    if (!stopped() && cluster_.machines() <= 3)  // a node takes the number when it starts
      cluster_.options_of_nodes().workers = random_.chance(300'000) ? 2 : 1;
    send(query_of<controller::query>(controller_id(), operator_caller, controller::read{}),
         [this](const client_response& response) {
           controller::view record;
           if (response && *response && unpack((*response)->bytes, record) && has_settled(record))
             return switch_resizing(false, [this] { has_settled_ = true; });
           cluster_.time().after(200 * millisecond_ns, [this] { watch(); });
         });
  }

  bool has_settled(const controller::view& record) {
    const auto& last = record.resizing.last_move;
    if (last && std::exchange(counted_, last) != last)
      ++cluster_.counts()["automatic moves for " + std::string{resalehub::name_of(last->reason)}];
    workers_ = 0;
    for (machine_number number = 1; number <= cluster_.machines(); ++number)
      if (cluster_.is_up(number))
        workers_ += cluster_.at(number).running->actors().shared_context().options.workers;
    return stopped() && record.resizing.phase == placement::resizing_phase::settled &&
           record.resizing.workers == workers_;
  }

  std::optional<placement::started_move> counted_;
  std::uint32_t workers_ = 0;  ///< of the running nodes
  bool has_settled_ = false;
};

}  // namespace

std::unique_ptr<workload> make_resizing_workload(simulated_cluster& cluster) {
  return std::make_unique<resizing_workload>(cluster);
}

}  // namespace resalehub::simulation
