// The benchmark `cluster.commands`: commands (chat messages) on three nodes at 1, 64 and 256
// connections. The ceiling is a cluster of three etcd nodes.

#include "bench/benchmarks.hpp"
#include "bench/chat_load.hpp"
#include "bench/local_nodes.hpp"
#include "bench/others/etcd.hpp"

namespace resalehub::bench {
namespace {

constexpr std::size_t node_count = 3;

/// The measurements with one number of connections.
struct series {
  std::size_t connections;
  std::optional<double> floor, goal;
  std::vector<double> per_s, puts_per_s;
  latency_histogram latency, put_latency;
  usage before, after;
  double puts_s = 0;
  std::uint64_t answers = 0, puts = 0, repeats = 0;
};

load_plan plan_of(const settings& all, const series& one) {
  return {.connections = one.connections, .warm_up_s = all.seconds / 5, .measured_s = all.seconds};
}

void measure_ours(const settings& all, const local_nodes& nodes, chat_load& messages, series& one) {
  one.before += usage_of(nodes);
  const auto run = run_load(nodes.endpoints(), plan_of(all, one), messages.requests());
  wait_until_quiet(nodes);
  one.after += usage_of(nodes);
  one.per_s.push_back(run.per_s());
  one.latency.add(run.latency);
  one.answers += run.all_answers;
  one.repeats += run.repeats;
}

void measure_puts(const settings& all, const etcd_nodes& etcd, series& one) {
  const auto before = etcd.used_s();
  const auto run = run_load(etcd.endpoints(), plan_of(all, one), etcd_puts());
  one.puts_s += etcd.used_s() - before;
  one.puts_per_s.push_back(run.per_s());
  one.put_latency.add(run.latency);
  one.puts += run.all_answers;
}

figure figure_of(const series& one) {
  auto found =
      median_figure("cluster.commands_" + std::to_string(one.connections), one.per_s, "commands/s");
  found.floor = one.floor;
  found.goal = one.goal;
  add_latency(found, one.latency);
  add_costs(found, one.before, one.after, one.answers);
  found.details.emplace_back("repeated", static_cast<double>(one.repeats));
  if (one.puts == 0) return found;
  found.ceiling = median(one.puts_per_s);
  found.details.emplace_back("etcd_us", 1e6 * one.puts_s / static_cast<double>(one.puts));
  found.details.emplace_back("etcd_p50_us", one.put_latency.quantile_us(0.50));
  found.details.emplace_back("etcd_p99_us", one.put_latency.quantile_us(0.99));
  return found;
}

}  // namespace

void measure_cluster_commands(const settings& all, report& into) {
  const work_directory place(all.directory), comparison(all.directory);
  const local_nodes nodes(all, place.path(), node_count);
  const chat_market market(nodes.endpoints().front());
  chat_load messages(market.rooms);
  std::optional<etcd_nodes> etcd;
  if (const auto reason = etcd_nodes::missing_reason()) into.note(*reason);
  else if (!all.compares_programs) etcd.emplace(all, comparison.path());
  wait_until_quiet(nodes);

  series all_series[] = {{.connections = 1},
                         {.connections = 64, .floor = 1.5, .goal = 2.5},
                         {.connections = 256, .floor = 1.5, .goal = 2.5}};
  for (int round = 0; round < all.rounds; ++round) {
    all.take_turn();
    for (auto& one : all_series) {
      measure_ours(all, nodes, messages, one);
      if (etcd) measure_puts(all, *etcd, one);
    }
  }
  for (const auto& one : all_series) into.add(figure_of(one));
  if (etcd)
    into.note(
        "Ceiling: puts of the same size into three etcd nodes over their HTTP/JSON gateway, "
        "with the same load generator on the same cores.");
}

}  // namespace resalehub::bench
