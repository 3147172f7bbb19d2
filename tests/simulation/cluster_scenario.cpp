// The scenario of `./test sim`. It starts a cluster and the workloads, applies the faults of the
// seed, ends all faults, and checks that the cluster recovers: every client gets a response, the
// workloads find no violation, and all replicas are equal.

#include "actors/entity_kinds.hpp"
#include "tests/simulation/majority_progress.hpp"
#include "tests/simulation/stable_hash.hpp"
#include "tests/simulation/workload_mix.hpp"
#include "tests/simulation/workloads/account_entity.hpp"
#include "tests/simulation/workloads/alarm_entity.hpp"
#include "tests/simulation/workloads/deals/parcel_labels.hpp"
#include "tests/simulation/workloads/register_entity.hpp"
#include "tests/simulation/workloads/workloads.hpp"

namespace resalehub::simulation {
namespace {

const entity_kind* kinds(kind_prefix prefix) {
  for (const auto* own : {&registers::kind(), &accounts::kind(), &alarms::kind()})
    if (prefix == own->prefix) return own;
  return find_entity_kind(prefix);
}

run_options draw_cluster_options(std::uint64_t seed) {
  std::array<std::string_view, workload_rows.size()> names;
  for (std::size_t n = 0; n < names.size(); ++n) names[n] = workload_rows[n].name;
  return mix_workloads(draw_options(seed, names));
}

/// The last applied entry and a hash of all rows of a replica.
struct contents {
  std::uint64_t applied = 0;
  std::uint64_t hash = 0;
  friend bool operator==(const contents&, const contents&) = default;
};

contents contents_of(const state_store& store, keys::partition_number partition) {
  stable_hash hash;
  const auto from = keys::partition_prefix(partition);
  const auto to = keys::prefix_end_key(from);
  for (int f = 0; f < family_count; ++f)
    store.scan({static_cast<family>(f), from, to}, [&](std::string_view key, std::string_view row) {
      hash.add(key);
      hash.add(row);
      return true;
    });
  return {store.applied(partition).index, hash.value()};
}

/// Invariant L3: all replicas of a partition have the same content. `difference` says how they
/// differ.
bool replicas_agree(simulated_cluster& cluster, std::string* difference) {
  for (keys::partition_number p = 0; p < cluster.partition_count(); ++p) {
    std::optional<contents> first;
    for (machine_number number = 1; number <= cluster.machines(); ++number) {
      contents here;
      bool has_replica = false;
      const bool seen = cluster.read_state(cluster.at(number), [&](const state_store& store) {
        has_replica = !store.members(p).empty();
        if (has_replica) here = contents_of(store, p);
      });
      if (!seen) return *difference = "a node does not run", false;
      if (!has_replica) continue;
      if (!first) first = here;
      if (here == *first) continue;
      *difference = "partition " + std::to_string(p) + " on machine " + std::to_string(number) +
                    " is at entry " + std::to_string(here.applied) + ", on another machine at " +
                    std::to_string(first->applied) +
                    (here.applied == first->applied ? ", with other contents" : "");
      return false;
    }
  }
  return true;
}

struct running_workload {
  std::string_view name;
  std::unique_ptr<workload> clients;
};

void recover(simulated_cluster& cluster, std::vector<running_workload>& work) {
  cluster.end_faults();
  cluster.run_for(10 * second_ns);
  for (auto& one : work) one.clients->stop();
  std::string waiting;
  const auto all_idle = [&] {
    waiting.clear();
    for (const auto& one : work)
      if (!one.clients->idle()) waiting += " " + std::string(one.name);
    return waiting.empty();
  };
  // With small limits, a split copies only a few rows in each round trip.
  const bool has_splits = std::ranges::any_of(
      work, [](const auto& one) { return std::string_view{one.name} == "splits"; });
  const auto idle_limit = (has_splits || cluster.options().has_regions() ? 300 : 30) * second_ns;
  if (!cluster.run_until_true(all_idle, idle_limit))
    cluster.report_violation(
        "L2", "clients still wait for responses although all faults have ended:" + waiting);
  for (auto& one : work)
    if (!cluster.first_violation()) one.clients->check();
  std::string difference;
  if (!cluster.first_violation() &&
      !cluster.run_until_true([&] { return replicas_agree(cluster, &difference); }, 40 * second_ns))
    cluster.report_violation("L3", difference);
}

void shorten_fault_phase(run_options& options, schedule& faults, std::int64_t to_ms) {
  options.fault_phase_ms = std::min(options.fault_phase_ms, to_ms);
  const auto end_ms = options.warmup_ms + options.fault_phase_ms;
  std::erase_if(faults, [&](const fault& one) { return one.at_ms >= end_ms; });
  for (auto& one : faults) one.duration_ms = std::min(one.duration_ms, end_ms - one.at_ms);
}

/// Returns nothing for the defaults.
std::optional<market::safeguard_settings> safeguards_for(const run_options& options) {
  if (std::ranges::count(options.workloads, "tricks") > 0) return safeguards_of_tricks();
  // Only without this switch can an earning be paid out before its order is returned.
  if (std::ranges::count(options.workloads, "fees") > 0 && options.seed % 2 == 0)
    return market::safeguard_settings{.payout_checks = false};
  return std::nullopt;
}

run_result run(run_options options, schedule faults, trace& log) {
  for (const auto& name : options.workloads)
    if (!can_share_run(name, "days"))
      std::erase_if(faults, [](const fault& one) { return one.kind == fault_kind::days_pass; });
  // That workload moves clocks itself, and needs a majority of them to be right.
  if (std::ranges::count(options.workloads, "deadlines") > 0) {
    options.machines = std::max(options.machines, 3u);
    std::erase_if(faults,
                  [](const fault& one) { return class_of(one.kind) == fault_class::clocks; });
  }
  if (std::ranges::count(options.workloads, "stragglers") > 0) {
    options.machines = 3;
    options.limits = size_limits::small;
    faults.clear();
  }
  // Pushes are not repeated, so they need the guarantees of the real links.
  if (std::ranges::count(options.workloads, "watchers") > 0) {
    options.machines = std::max(options.machines, 3u);
    std::erase_if(faults, [](const fault& one) {
      return one.kind == fault_kind::silent_loss || one.kind == fault_kind::late_delivery ||
             one.kind == fault_kind::duplication;
    });
  }
  const bool has_bad_disk = std::ranges::count(options.workloads, "bad_disk") > 0;
  const bool has_outage = std::ranges::count(options.workloads, "outages") > 0;
  if (has_bad_disk) options.machines = std::max(options.machines, 3u);
  std::erase_if(faults, [&](const fault& one) {
    const bool loses_disk = one.kind == fault_kind::replace || one.kind == fault_kind::flipped_bit;
    return ((has_bad_disk || has_outage) && loses_disk) ||
           (has_outage && class_of(one.kind) == fault_class::clocks);
  });
  const bool has_auction = std::ranges::count(options.workloads, "auctions") > 0;
  if (has_auction) {
    options.machines = std::max(options.machines, 3u);
    shorten_fault_phase(options, faults, 8000);
  }
  if (options.has_lasting_faults()) options.machines = count_lasting_machines(options);
  // Where "searches" has a run to itself, some nodes must lack partitions, so that they copy them.
  const bool has_gateways = std::ranges::count(options.workloads, "searches") > 0 &&
                            std::ranges::all_of(options.workloads, [](const std::string& name) {
                              return name == "searches" || name == "splits" || name == "resizing";
                            });
  if (has_gateways) options.machines = 5;
  simulated_cluster cluster(options, log, kinds);
  for (machine_number gateways = 0; has_gateways && gateways < options.seed % 3; ++gateways)
    cluster.at(2 + gateways).persisted.profile.role = controller::node_role::gateway;
  if (options.has_lasting_faults()) prepare_for_lasting_faults(cluster);
  if (has_auction) {
    cluster.environment().has_settings = true;
    cluster.environment().auctions =
        market::auction_settings{.shortest_s = 1,
                                 .extension_s = static_cast<std::int64_t>(options.seed % 3),
                                 .reminder_s = 2};
  }
  cluster.environment().safeguards = safeguards_for(options);
  if (std::ranges::count(options.workloads, "restores") > 0) cluster.use_outside_providers();
  if (has_bad_disk) cluster.options_of_nodes().check_interval = milliseconds{3000};
  if (has_outage) cluster.options_of_nodes().clocks.outage = std::chrono::hours{1};
  if (std::ranges::count(options.workloads, "old_totals") > 0) {
    cluster.options_of_nodes().format_delay = milliseconds{500};
    for (machine_number number = 1; number <= cluster.machines(); ++number) {
      auto& stored = cluster.at(number).persisted;
      stored.program_format = stored.directory_format = 6;
    }
  }
  if (!cluster.start_cluster()) cluster.report_violation("L1", "the cluster does not start");
  std::vector<running_workload> work;
  for (const auto& row : workload_rows)
    for (const auto& name : options.workloads)
      if (name == row.name) work.push_back({row.name, row.make(cluster)});
  for (auto& one : work) one.clients->start();
  cluster.schedule_faults(faults);
  cluster.run_for((options.warmup_ms + options.fault_phase_ms) * millisecond_ns);
  if (!cluster.first_violation() && options.has_lasting_faults()) check_majority_progress(cluster);
  if (!cluster.first_violation()) recover(cluster, work);
  run_result out;
  out.broken = cluster.first_violation();
  out.hash = log.hash();
  out.simulated_ms = cluster.time().now() / millisecond_ns;
  out.counts = cluster.counts();
  out.counts["entries applied"] += cluster.logs().entries_applied();
  return out;
}

}  // namespace

scenario linked_scenario() {
  return {draw_cluster_options, [](const run_options& options, const schedule& faults, trace& log) {
            return run(options, faults, log);
          }};
}

}  // namespace resalehub::simulation
