#include "tests/simulation/majority_progress.hpp"

#include <algorithm>
#include <set>

#include "actors/catalog/question.hpp"
#include "actors/runtime/feed/event_scan.hpp"
#include "base/encoding/message_pack.hpp"
#include "tests/simulation/workloads/account_entity.hpp"
#include "tests/simulation/workloads/client_workload.hpp"

namespace resalehub::simulation {
namespace {

constexpr std::int64_t lasting_ms = 3'600'000;
/// The cluster has this long to cope, from the start of the last fault.
constexpr virtual_ns coping_ns = 20 * second_ns;
constexpr std::int64_t fault_start_ms_max = 8000;
constexpr int rounds = 25;
constexpr virtual_ns round_ns = 400 * millisecond_ns;
/// A healthy cluster needs about 5 ms. Nine of ten requests must take at most this long.
constexpr virtual_ns normal_response_ns = 50 * millisecond_ns;
constexpr virtual_ns delivery_ns = 5 * second_ns;
constexpr retry_policy single_attempt{.timeout_ms = 0};

/// A run with spare nodes has five data nodes, and gateways on the other machines.
constexpr std::uint32_t spare_run_data_machines = 5;
constexpr std::uint32_t spare_run_machines = 8;
/// A failed node is replaced after 8 s, and its replicas must be rebuilt within this time.
constexpr virtual_ns healing_ns = 40 * second_ns;

bool has_spare_nodes(const run_options& options) { return options.seed % 3 == 0; }

machine_set gateways_of_spare_run() {
  return machine_set::first(spare_run_machines) - machine_set::first(spare_run_data_machines);
}

machine_set draw_sick_machines(const run_options& options) {
  random_stream random(options.seed, "lasting/machines");
  auto order = machine_set::first(options.machines).list();
  random.shuffle(order);
  return options.machines >= 5 && random.below(2) == 0 ? machine_set{order[0], order[1]}
                                                       : machine_set{order[0]};
}

fault draw_lasting_fault(machine_number sick, machine_set all, random_stream& random) {
  fault one{.at_ms = random.between(0, fault_start_ms_max),
            .machines = {sick},
            .duration_ms = lasting_ms};
  const auto peers = all - one.machines;
  one.others = peers;
  if (random.below(2) == 0) one.others = {random.one_of(peers.list())};
  const auto choose = [&](fault_kind kind, std::int64_t lowest = 0, std::int64_t highest = 0) {
    one.kind = kind;
    one.strength = random.between(lowest, highest);
  };
  switch (random.below(8)) {
    case 0: choose(fault_kind::stalled_disk); break;
    case 1: choose(fault_kind::slow_disk, 100, 2000); break;
    case 2: choose(fault_kind::stutter, 90, 900); break;
    case 3: choose(fault_kind::partition); break;
    case 4: choose(fault_kind::one_way_block); break;
    case 5: choose(fault_kind::delay_spike, 50'000, 400'000); break;
    case 6: choose(fault_kind::slow_link, 2'000, 16'000); break;
    default: choose(fault_kind::flapping_link, 800, 2400);
  }
  if (one.kind == fault_kind::one_way_block && random.below(2) == 0)
    std::swap(one.machines, one.others);
  return one;
}

/// Each round sends a transfer and a question, whose event goes through the feeds, to one of
/// `machines` that is ready, as most of them must be. Nothing is repeated.
class progress_check final : public client_workload {
 public:
  progress_check(simulated_cluster& cluster, machine_set machines)
      : client_workload(cluster, {"majority"}), machines_(machines) {}

  void check() override {
    for (std::uint32_t n = 0; n < 2 * cluster_.options().partitions; ++n) open_account(n);
    for (int round = 0; round < rounds && !cluster_.first_violation(); ++round) {
      act(0);
      cluster_.run_for(round_ns);
    }
    cluster_.run_until_true([this] { return idle(); }, delivery_ns);
    if (cluster_.first_violation()) return;
    std::ranges::sort(response_times_);
    if (const auto slow = response_times_.at(response_times_.size() * 9 / 10);
        slow > normal_response_ns)
      return fail("a tenth of the requests take " + std::to_string(slow / millisecond_ns) + " ms");
    check_eventually("L5", delivery_ns, [this] { return find_missing_delivery(); });
  }

 private:
  void fail(std::string sentence) {
    for (machine_number at = 1; at <= cluster_.machines(); ++at) {
      if (!cluster_.is_up(at)) continue;
      const auto& node = cluster_.at(at).running->actors();
      sentence += " | n" + std::to_string(at) + (node.ready() ? "" : " (not ready)") + " leads " +
                  std::to_string(node.metrics().leaderships) + ". " + node.describe_outage();
    }
    report_violation("L5", sentence);
  }

  machine_number choose_ready_machine() {
    std::vector<machine_number> ready;
    for (const auto at : machines_.list())
      if (cluster_.is_up(at) && cluster_.at(at).running->actors().ready()) ready.push_back(at);
    if (2 * ready.size() <= machines_.count())
      fail("only " + std::to_string(ready.size()) + " nodes are ready");
    return ready.empty() ? 1 : random_.one_of(ready);
  }

  void send_once(resalehub::request_envelope request) {
    auto how = single_attempt;
    how.machine = choose_ready_machine();
    const auto on_response = [this, how, began = cluster_.time().now()](client_response response) {
      response_times_.push_back(cluster_.time().now() - began);
      if (!response || !*response)
        fail("a request through n" + std::to_string(how.machine) + " is " +
             describe_outcome(response));
    };
    send(std::move(request), on_response, how);
  }

  void open_account(std::uint32_t number) {
    const auto slot = number * slots_max / (2 * cluster_.options().partitions);
    accounts_.push_back({static_cast<slot_number>(slot), derive_ulid("majority")});
    send_once(command_of<accounts::command>(accounts_.back(), {}, accounts::open{1000}, "open"));
    cluster_.run_until_true([this] { return idle(); }, delivery_ns);
  }

  void act(std::uint32_t) override {
    const auto key = fresh_key();
    const accounts::transfer transfer{.number = ++sent_,
                                      .amount = 1,
                                      .path = {random_.one_of(accounts_)}};
    send_once(command_of<accounts::command>(random_.one_of(accounts_), {},
                                            accounts::send_transfer{transfer}, key));
    const question::question_id id{static_cast<slot_number>(random_.below(slots_max)),
                                   derive_ulid("question", key)};
    const user_id author{id.slot, derive_ulid("majority author")};
    const question::submit question{.details = {.id = id,
                                                .listing_id = {id.slot, id.unique},
                                                .seller_id = seller_,
                                                .author = {.id = author},
                                                .text = "Is it red?",
                                                .created_at = {}}};
    send_once(command_of<question::command>(id, author, question, key));
  }

  std::string find_missing_delivery() {
    std::size_t answered = 0;
    for (const auto& id : accounts_) {
      const auto response =
          response_of(choose_ready_machine(), query_of<accounts::query>(id, {}, accounts::read{}));
      if (accounts::state s; response && *response && unpack((*response)->bytes, s))
        answered += s.answered.size();
    }
    if (answered != sent_) return std::to_string(sent_ - answered) + " transfers wait in outboxes";
    const event_range log{account_events_index(seller_), seller_.slot, 0, all_rows};
    const auto events = events_in_rows(log, rows_of(choose_ready_machine(), make_event_scan(log)));
    if (events.size() >= sent_) return {};
    return "the log of an account lacks " + std::to_string(sent_ - events.size()) + " events";
  }

  const machine_set machines_;
  const user_id seller_{static_cast<slot_number>(random_.below(slots_max)),
                        derive_ulid("majority seller")};
  std::vector<accounts::account_id> accounts_;
  std::uint64_t sent_ = 0;
  std::vector<virtual_ns> response_times_;
};

/// Gives each of `sick` faults towards `running`, and checks the progress of `serving`.
void check_with_sick_machines(simulated_cluster& cluster, machine_set sick, machine_set running,
                              machine_set serving) {
  random_stream random(cluster.options().seed, "lasting/faults");
  schedule faults;
  for (const auto machine : sick.list())
    for (auto count = random.between(1, 2); count > 0; --count)
      faults.push_back(draw_lasting_fault(machine, running, random));
  cluster.schedule_faults(faults);
  for (const auto& one : faults) ++cluster.counts()["lasting " + std::string{name_of(one.kind)}];
  cluster.run_for(std::ranges::max(faults, {}, &fault::at_ms).at_ms * millisecond_ns + coping_ns);
  if (!cluster.first_violation()) progress_check{cluster, serving}.check();
}

/// Returns an empty text if `well` are all well, and have all voters of each partition.
std::string find_missing_repair(simulated_cluster& cluster, machine_set well) {
  std::set<node_number> nodes;
  for (const auto at : well.list()) {
    if (!cluster.is_up(at)) return "n" + std::to_string(at) + " does not run";
    const auto health = cluster.at(at).running->actors().health();
    if (is_sickness(health->own().cause))
      return "a node with working peers is sick: " + health->own().sentence;
    nodes.insert(health->self);
  }
  const auto is_well = [&](member_number voter) { return nodes.contains(node_of(voter)); };
  for (keys::partition_number p = 0; p < cluster.partition_count(); ++p) {
    const auto known = cluster.members_of(p);
    if (!known || known->members.is_joint_consensus() ||
        known->members.voters.size() != cluster.options_of_nodes().placement.replication ||
        !std::ranges::all_of(known->members.voters, is_well))
      return "partition " + std::to_string(p) + " has not regained its replicas";
  }
  return {};
}

bool wait_for_repair(simulated_cluster& cluster, machine_set well) {
  const auto deadline = cluster.time().now() + healing_ns;
  while (!cluster.first_violation()) {
    cluster.run_for(second_ns);
    const auto missing = find_missing_repair(cluster, well);
    if (missing.empty()) return true;
    if (cluster.time().now() >= deadline) cluster.report_violation("L5", missing);
  }
  return false;
}

void stop_machine(simulated_cluster& cluster, machine_number which) {
  cluster.at(which).down = true;
  cluster.crash(cluster.at(which));
}

void set_disk_space(simulated_cluster& cluster, machine_set which, disk_space_level level) {
  for (const auto at : which.list())
    if (cluster.is_up(at)) cluster.at(at).running->actors().set_disk_space_level(level);
}

/// The gateways stop, and then two data nodes die or fill up, one after the other. The three that
/// are left must regain all replicas, and bear a sick one like any cluster of three.
void check_with_spare_nodes(simulated_cluster& cluster) {
  random_stream random(cluster.options().seed, "lasting/spares");
  auto well = machine_set::first(spare_run_data_machines);
  machine_set full;
  cluster.run_for(10 * second_ns);  // until the last effects of the ordinary faults have passed
  for (const auto gateway : gateways_of_spare_run().list()) stop_machine(cluster, gateway);
  for (int failures = 0; failures < 2; ++failures) {
    const auto failed = random.one_of(well.list());
    well = well - machine_set{failed};
    const bool dies = random.below(2) == 0;
    ++cluster.counts()[dies ? "lasting dead nodes" : "lasting full disks"];
    if (dies) {
      stop_machine(cluster, failed);
    } else {
      full.add(failed);
      set_disk_space(cluster, {failed}, static_cast<disk_space_level>(random.between(1, 3)));
    }
    if (!wait_for_repair(cluster, well)) return;
  }
  check_with_sick_machines(cluster, {random.one_of(well.list())}, well | full, well);
  set_disk_space(cluster, full, disk_space_level::enough);
}

}  // namespace

std::uint32_t count_lasting_machines(const run_options& options) {
  return has_spare_nodes(options) ? spare_run_machines : std::max(options.machines, 3u);
}

void prepare_for_lasting_faults(simulated_cluster& cluster) {
  if (has_spare_nodes(cluster.options())) {
    for (const auto gateway : gateways_of_spare_run().list())
      cluster.at(gateway).persisted.profile.role = controller::node_role::gateway;
  } else if (draw_sick_machines(cluster.options()).count() > 1) {
    // Otherwise some partition would have no healthy majority.
    cluster.options_of_nodes().placement.replication = cluster.machines();
  }
}

void check_majority_progress(simulated_cluster& cluster) {
  cluster.end_faults();
  cluster.make_steady();
  if (has_spare_nodes(cluster.options())) return check_with_spare_nodes(cluster);
  const auto all = machine_set::first(cluster.machines());
  check_with_sick_machines(cluster, draw_sick_machines(cluster.options()), all, all);
}

}  // namespace resalehub::simulation
