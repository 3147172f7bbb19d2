// Two benchmarks. `cluster.costs`: processor time of a thousand commands and of a thousand
// purchases on one, three and five nodes. `cluster.idle`: that of three idle nodes.

#include <chrono>
#include <functional>
#include <thread>

#include "bench/benchmarks.hpp"
#include "bench/chat_load.hpp"
#include "bench/local_nodes.hpp"
#include "bench/shoppers.hpp"

namespace resalehub::bench {
namespace {

constexpr std::size_t connections = 64;
constexpr std::size_t idle_nodes = 3;
constexpr double idle_percent_max = 1;  ///< of one core, per node
constexpr auto idle_wait = std::chrono::seconds(3);

struct finished_work {
  std::uint64_t count;
  double per_s;
};

figure measure_cost(const std::string& name, const settings& all, const local_nodes& nodes,
                    const std::function<finished_work()>& run_round) {
  std::vector<double> per_s;
  usage before, after;
  std::uint64_t count = 0;
  wait_until_quiet(nodes);
  for (int round = 0; round < all.rounds; ++round) {
    all.take_turn();
    before += usage_of(nodes);
    const auto finished = run_round();
    wait_until_quiet(nodes);
    after += usage_of(nodes);
    per_s.push_back(finished.per_s);
    count += finished.count;
  }
  figure found{.name = "cluster." + name + "_" + std::to_string(nodes.nodes().size()),
               .value = 1e3 * (after.server_s - before.server_s) / static_cast<double>(count),
               .unit = "s/1000",
               .details = {{"per_s", median(per_s)}}};
  add_costs(found, before, after, count);
  return found;
}

figure measure_command_cost(const settings& all, const local_nodes& nodes) {
  const chat_market market(nodes.endpoints().front());
  chat_load messages(market.rooms);
  return measure_cost("command_cost", all, nodes, [&] {
    const auto run = run_load(
        nodes.endpoints(),
        {.connections = connections, .warm_up_s = all.seconds / 5, .measured_s = all.seconds},
        messages.requests());
    return finished_work{.count = run.all_answers, .per_s = run.per_s()};
  });
}

figure measure_purchase_cost(const settings& all, const local_nodes& nodes) {
  const shop where(nodes.endpoints().front());
  return measure_cost("purchase_cost", all, nodes, [&] {
    const auto run = buy(nodes.endpoints(), where, {.seconds = all.seconds});
    return finished_work{.count = run.count, .per_s = run.per_s};
  });
}

}  // namespace

void measure_cluster_costs(const settings& all, report& into) {
  for (const std::size_t count : {1, 3, 5}) {
    const work_directory place(all.directory);
    const local_nodes nodes(all, place.path(), count);
    into.add(measure_command_cost(all, nodes));
    into.add(measure_purchase_cost(all, nodes));
  }
}

void measure_cluster_idle(const settings& all, report& into) {
  const work_directory place(all.directory);
  const local_nodes nodes(all, place.path(), idle_nodes);
  std::this_thread::sleep_for(idle_wait);
  std::vector<double> percent;
  for (int round = 0; round < all.rounds; ++round) {
    all.take_turn();
    const auto before = nodes.used_s();
    std::this_thread::sleep_for(std::chrono::duration<double>(all.seconds));
    percent.push_back(100 * (nodes.used_s() - before) / all.seconds / double{idle_nodes});
  }
  auto found = median_figure("cluster.idle", percent, "% of core");
  found.most = idle_percent_max;
  into.add(std::move(found));
}

}  // namespace resalehub::bench
