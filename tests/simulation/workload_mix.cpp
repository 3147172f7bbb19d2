#include "tests/simulation/workload_mix.hpp"

#include <algorithm>
#include <utility>

#include "tests/simulation/random_stream.hpp"

namespace resalehub::simulation {
namespace {

constexpr std::size_t mixed_workloads_max = 4;

/// Stands for all workloads but those of the runtime, which have entities of their own.
constexpr std::string_view whole_market = "market";
constexpr std::string_view runtime_workloads =
    "registers outbox chains timers splits resizing watchers deadlines stragglers bad_disk outages "
    "backups regions days";

/// No name on the left shares a run with another one on the right.
constexpr std::pair<std::string_view, std::string_view> exclusions[] = {
    // They have the same people or categories.
    {"histories fees labels", "histories fees labels"},
    {"totals old_totals searches fields", "totals old_totals searches fields"},
    // They change the rules or the providers of the whole market.
    {"tricks extras restores old_totals", whole_market},
    {"fees", "bicycle purchases money wishes"},
    {"extras", "splits resizing watchers"},
    // Their categories are unknown to the settings, which those on the right turn on.
    {"searches fields search_aids sellers", "notices seller_report fees labels bundles auctions"},
    // Their checks expect that nothing expires.
    {"extras search_aids notices sellers evidence auctions", "days outages"},
    // An outage extends the deadlines for which their checks wait.
    {"histories fees labels tricks bargains bundles invoices seller_report", "outages"},
    // They set the clocks, the machines or the partitions in their own way.
    {"deadlines outages", "days deadlines outages"},
    {"auctions deadlines", "takeovers timers deadlines"},
    {"stragglers bad_disk regions", "stragglers bad_disk regions splits resizing outages"},
};

bool is_named_in(std::string_view names, std::string_view name) {
  if (names == whole_market) return !is_named_in(runtime_workloads, name);
  return (' ' + std::string{names} + ' ').find(' ' + std::string{name} + ' ') != std::string::npos;
}

}  // namespace

bool can_share_run(std::string_view one, std::string_view other) {
  return one == other || std::ranges::none_of(exclusions, [&](const auto& pair) {
           const auto [left, right] = pair;
           return (is_named_in(left, one) && is_named_in(right, other)) ||
                  (is_named_in(left, other) && is_named_in(right, one));
         });
}

run_options mix_workloads(run_options drawn) {
  auto candidates = std::exchange(drawn.workloads, {});
  random_stream random(drawn.seed, "options/mix");
  random.shuffle(candidates);
  // A restore shares a run with few workloads, so it would be too rare as one of them.
  if (random.below(12) == 0) candidates.insert(candidates.begin(), "restores");
  auto& kept = drawn.workloads;
  for (const auto& name : candidates) {
    const auto fits = [&](const std::string& other) {
      return name != other && can_share_run(name, other);
    };
    if (kept.size() < mixed_workloads_max && std::ranges::all_of(kept, fits)) kept.push_back(name);
  }
  if (drawn.has_resizing()) return with_resizing(std::move(drawn));
  return std::ranges::count(kept, "splits") > 0 ? with_splits(std::move(drawn)) : drawn;
}

}  // namespace resalehub::simulation
