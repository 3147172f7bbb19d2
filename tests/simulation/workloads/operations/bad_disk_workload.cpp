// The workload "bad_disk": the disk of one machine is put back to earlier states, gets flipped
// bytes in a table file, or gets a wrong row, beside the faults of the seed. Other workloads check
// what clients see. This one checks invariant L5: in the end each partition has three voters on
// running nodes, no file is damaged, and no other node has given up its data.

#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"

namespace resalehub::simulation {
namespace {

class bad_disk_workload final : public client_workload {
 public:
  explicit bad_disk_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "bad_disk"}),
        machine_(static_cast<machine_number>(1 + random_.below(cluster.machines()))) {}

  void start() override {
    const auto end_ms = cluster_.options().warmup_ms + cluster_.options().fault_phase_ms;
    for (auto at_ms = random_.between(500, 3000); at_ms < end_ms;
         at_ms += random_.between(4000, 12'000)) {
      const auto choice = random_.below(5);
      if (choice == 0) cluster_.time().after(at_ms * millisecond_ns, [this] { add_wrong_row(); });
      else
        cluster_.schedule_faults(
            {{.at_ms = at_ms,
              .kind = choice == 1 ? fault_kind::damaged_table : fault_kind::rolled_back_disk,
              .machines = {machine_},
              .duration_ms = choice == 1 ? 0 : random_.between(100, 3500),
              .strength = random_.between(0, 1'000'000'000)}});
    }
  }

  void check() override {
    for (int second = 0; second < 60 && !find_fault().empty(); ++second)
      cluster_.run_for(second_ns);
    if (const auto fault = find_fault(); !fault.empty()) report_violation("L5", fault);
  }

 private:
  void act(std::uint32_t) override {}

  void add_wrong_row() {
    auto& of = cluster_.at(machine_);
    // A leader could pass the row on in a snapshot, which would make it the majority's.
    if (!cluster_.is_up(machine_) || cluster_.machines() > 3 ||
        cluster_.options().limits != size_limits::ordinary ||
        of.running->state().applied(0).index == 0)
      return;
    write_list row;
    row.put(family::rows, keys::index_row_key(0, "wrong", ""), "");
    of.running->use_stores([&] { of.running->state().import_rows(row.bytes()); });
    ++cluster_.counts()["wrong rows"];
  }

  std::string find_fault() {
    std::set<node_number> running;
    for (machine_number number = 1; number <= cluster_.machines(); ++number) {
      auto& of = cluster_.at(number);
      const auto name = "machine " + std::to_string(number);
      if (!cluster_.is_up(number)) return name + " does not run";
      if (number != machine_ && of.disks > 1) return name + " was rebuilt, but had no damage";
      if (of.persisted.is_damaged) return name + " is not rebuilt";
      for (const auto& files : {of.running->state().table_files(), of.running->log().table_files()})
        for (const auto& file : files)
          if (const auto damage = find_table_damage(file)) return *damage;
      running.insert(of.persisted.node);
    }
    for (keys::partition_number p = 0; p < cluster_.partition_count(); ++p) {
      const auto voters = cluster_.members_of(p).value_or(stored_membership{}).members.voters;
      if (std::ranges::count_if(
              voters, [&](member_number one) { return running.contains(node_of(one)); }) < 3)
        return "partition " + std::to_string(p) + " has fewer than three replicas";
    }
    return {};
  }

  const machine_number machine_;
};

}  // namespace

std::unique_ptr<workload> make_bad_disk_workload(simulated_cluster& cluster) {
  return std::make_unique<bad_disk_workload>(cluster);
}

}  // namespace resalehub::simulation
