// The benchmark `cluster.latency`: the median time of a command and of a purchase by cart on three
// nodes that have a single client.

#include "bench/benchmarks.hpp"
#include "bench/chat_load.hpp"
#include "bench/local_nodes.hpp"
#include "bench/shoppers.hpp"

namespace resalehub::bench {
namespace {

constexpr std::size_t node_count = 3;

}  // namespace

void measure_cluster_latency(const settings& all, report& into) {
  const work_directory place(all.directory);
  const local_nodes nodes(all, place.path(), node_count);
  const shop where(nodes.endpoints().front());
  const chat_market market(nodes.endpoints().front(), 1);
  chat_load messages(market.rooms);
  wait_until_quiet(nodes);

  const auto seconds = all.seconds / node_count;
  std::vector<double> command_ms, purchase_ms;
  for (int round = 0; round < all.rounds; ++round) {
    all.take_turn();
    // One of the nodes leads the buyer's partition and responds sooner, so each gets an equal time.
    latency_histogram commands, purchases;
    for (const auto& node : nodes.endpoints())
      commands.add(
          run_load(node, {.warm_up_s = seconds / 5, .measured_s = seconds}, messages.requests())
              .latency);
    for (const auto& node : nodes.endpoints())
      purchases.add(buy({node}, where, {.buyers = 1, .seconds = seconds}).latency);
    command_ms.push_back(commands.quantile_us(0.5) / 1000);
    purchase_ms.push_back(purchases.quantile_us(0.5) / 1000);
    wait_until_quiet(nodes);
  }
  into.add(median_figure("cluster.command_latency", command_ms, "ms"));
  into.add(median_figure("cluster.purchase_latency", purchase_ms, "ms"));
}

}  // namespace resalehub::bench
