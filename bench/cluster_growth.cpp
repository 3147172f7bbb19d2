// Two benchmarks. `cluster.join`: the time until a node that joins three others has its share of
// partitions and leaderships. `cluster.recovery`: the time from kill -9 until a node serves again,
// with logs of different sizes.

#include "bench/benchmarks.hpp"
#include "bench/chat_load.hpp"
#include "bench/local_nodes.hpp"

namespace resalehub::bench {
namespace {

constexpr std::size_t node_count = 3;
constexpr std::uint64_t written_before_join = 20'000;
constexpr double join_s_max = 60;
constexpr std::size_t writers = 256;

double since_s(std::int64_t begin_ns) { return static_cast<double>(now_ns() - begin_ns) / 1e9; }

/// Sends this number of commands.
void write_entries(const local_nodes& nodes, chat_load& messages, std::uint64_t count) {
  const auto what = messages.requests();
  std::uint64_t asked = 0;
  run_load(nodes.endpoints(), {.connections = writers},
           {.ask = [&](std::size_t which,
                       std::string& out) { return asked++ < count && what.ask(which, out); },
            .take = what.take});
}

}  // namespace

void measure_cluster_join(const settings& all, report& into) {
  std::vector<double> balanced_s, ready_s;
  for (int round = 0; round < all.rounds; ++round) {
    all.take_turn();
    const work_directory place(all.directory);
    local_nodes nodes(all, place.path(), node_count);
    const chat_market market(nodes.endpoints().front());
    chat_load messages(market.rooms);
    write_entries(nodes, messages, written_before_join);
    const auto begin = now_ns();
    nodes.add();
    ready_s.push_back(since_s(begin));
    nodes.wait_until_balanced();
    balanced_s.push_back(since_s(begin));
  }
  into.add({.name = "cluster.join_even",
            .value = median(balanced_s),
            .unit = "s",
            .most = join_s_max,
            .details = {{"ready_s", median(ready_s)},
                        {"entries_before", static_cast<double>(written_before_join)}}});
}

void measure_cluster_recovery(const settings& all, report& into) {
  constexpr std::size_t killed = 1;
  const work_directory place(all.directory);
  local_nodes nodes(all, place.path(), node_count);
  const chat_market market(nodes.endpoints().front());
  chat_load messages(market.rooms);
  std::uint64_t written = 0;
  for (const std::uint64_t entries : {10'000, 100'000, 1'000'000}) {
    if (entries > all.log_entries) break;
    write_entries(nodes, messages, entries - written);
    written = entries;
    std::vector<double> took_s;
    const auto bytes = static_cast<double>(nodes.log_bytes(killed));
    for (int round = 0; round < all.rounds; ++round) {
      all.take_turn();
      const auto begin = now_ns();
      nodes.kill(killed);
      nodes.start(killed);
      nodes.wait_until_ready(killed);
      took_s.push_back(since_s(begin));
      nodes.wait_until_balanced();
    }
    into.add({.name = "cluster.recovery_" + std::to_string(entries / 1000) + "k",
              .value = median(took_s),
              .unit = "s",
              .details = {{"log_mib_on_disk", bytes / (1 << 20)}}});
  }
}

}  // namespace resalehub::bench
