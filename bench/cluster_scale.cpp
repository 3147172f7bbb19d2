// `cluster.scale` gives each node of clusters of several sizes the same small share of a core, and
// keeps all of them saturated. `cluster.copies` measures what the copies of the search rows cost on
// twelve nodes, and how soon they have a change.

#include <algorithm>
#include <deque>
#include <map>
#include <stdexcept>
#include <thread>

#include "bench/benchmarks.hpp"
#include "bench/browsed_market.hpp"
#include "bench/chat_load.hpp"
#include "bench/local_nodes.hpp"
#include "bench/market_settings.hpp"
#include "bench/processor_quota.hpp"

namespace resalehub::bench {
namespace {

constexpr std::size_t large_cluster = 12;
constexpr std::size_t small_cluster = 3;
constexpr std::uint64_t listings_max = 24'000;
constexpr std::size_t connections_per_node = 48;
constexpr double share_max = 0.12;
constexpr double share_min = 0.03;

struct scaled_load {
  std::string name;
  void (browsed_market::*ask)(std::string&);  ///< null: chat messages
  std::optional<double> gain_min = {};        ///< of the large cluster beside the small one
  bool has_changes = false;
  double share = share_max;
  std::map<std::size_t, double> rate_by_nodes = {};
};

struct saturated_run {
  double per_s;
  double least_used;  ///< of its quota, by the idlest node
  double generator_share;
};

saturated_run saturate(const local_nodes& nodes, double share, double seconds, const script& load) {
  std::deque<processor_quota> quotas;
  std::vector<double> used;
  for (const auto& one : nodes.nodes()) {
    quotas.emplace_back(one.id, share);
    used.push_back(processor_s(one.id));
  }
  const auto began_ns = now_ns();
  const auto generator_s = own_processor_s();
  const auto run = run_load(nodes.endpoints(),
                            {.connections = connections_per_node * used.size(),
                             .warm_up_s = seconds / 4,
                             .measured_s = seconds},
                            load);
  const auto passed_s = static_cast<double>(now_ns() - began_ns) / 1e9;
  for (std::size_t n = 0; n < used.size(); ++n)
    used[n] = processor_s(nodes.nodes()[n].id) - used[n];
  return {.per_s = run.per_s(),
          .least_used = std::ranges::min(used) / passed_s / share,
          .generator_share = (own_processor_s() - generator_s) / passed_s};
}

/// The generator has one thread, and only the cores that the nodes leave to it.
bool is_generator_near_limit(const saturated_run& run, double nodes_share) {
  const auto left = std::min(1.0, std::thread::hardware_concurrency() - nodes_share);
  return run.generator_share > 0.5 * left;
}

/// The largest cluster comes first, and may lower the quota of the load for all sizes.
figure measure_load(const settings& all, const local_nodes& nodes, const script& requests,
                    scaled_load& load) {
  const auto count = nodes.nodes().size();
  std::vector<double> per_core;
  saturated_run run{};
  while (std::ssize(per_core) < all.rounds) {
    run = saturate(nodes, load.share, all.seconds, requests);
    if (count == large_cluster && per_core.empty() && load.share > share_min &&
        is_generator_near_limit(run, load.share * large_cluster))
      load.share /= 2;
    else per_core.push_back(run.per_s / load.share);
  }
  auto found =
      median_figure("scale." + load.name + "_" + std::to_string(count), per_core, "requests/s");
  found.details = {{"quota", load.share},
                   {"idlest_node_used", run.least_used},
                   {"generator_cores", run.generator_share}};
  load.rate_by_nodes[count] = found.value;
  return found;
}

void measure_loads(const settings& all, std::size_t count, std::vector<scaled_load>& loads,
                   report& into) {
  auto throttled = all;
  throttled.options.emplace_back("cluster.tick_ms=200");  // a throttled node answers late
  const work_directory place(all.directory);
  const local_nodes nodes(throttled, place.path(), count);
  change_settings(nodes, without_spam_holds);
  browsed_market market(nodes.endpoints(), std::min(all.listings, listings_max));
  const chat_market rooms(nodes.endpoints().front());
  chat_load chat(rooms.rooms);
  for (auto& load : loads) {
    change_settings(nodes, load.has_changes ? without_spam_holds : with_spam_holds);
    const auto requests =
        load.ask == nullptr ? chat.requests() : repeat_requests(std::bind_front(load.ask, &market));
    wait_until_quiet(nodes);
    all.take_turn();
    run_load(nodes.endpoints(), {.connections = 8 * count, .measured_s = 1}, requests);
    wait_until_quiet(nodes);
    std::optional<listing_editors> editors;
    if (load.has_changes) editors.emplace(market, nodes.endpoints());
    into.add(measure_load(all, nodes, requests, load));
    if (editors) editors->stop();
  }
}

/// Adds the time from the acknowledgement of a change until a search at `reader` finds it.
void time_change(const browsed_market& market, const endpoint& writer, const endpoint& reader,
                 latency_histogram& latency) {
  constexpr std::int64_t time_limit_ns = 10'000'000'000;
  const auto number = fresh_number();
  const auto word = "x" + std::to_string(number) + "x";
  if (!send_once(writer, market.retitle(number, word)).starts_with("HTTP/1.1 200"))
    throw std::runtime_error("a change is refused");
  const auto acknowledged_ns = now_ns();
  const request search{.method = "GET", .path = "/v1/search?match=exact&q=" + word};
  while (send_once(reader, search).find(R"("title":")" + word) == std::string::npos) {
    if (now_ns() - acknowledged_ns > time_limit_ns)
      throw std::runtime_error("a change is not found");
    std::this_thread::sleep_for(std::chrono::milliseconds{5});
  }
  latency.record(now_ns() - acknowledged_ns);
}

}  // namespace

void measure_cluster_scale(const settings& all, report& into) {
  if (!processor_quota::is_available())
    return into.note("Not measured: it needs root, and the cpu controller of control groups.");
  using market = browsed_market;
  std::vector<scaled_load> loads{{"front", &market::ask_front_page, 3},
                                 {"changing_front", &market::ask_front_page, 3, true},
                                 {"popular", &market::ask_popular_page, 3},
                                 {"listing", &market::ask_any_page},
                                 {"search", &market::ask_search, 3},
                                 {"visit", &market::ask_visit, 3, true},
                                 {"read", &market::ask_read},
                                 {"chat", nullptr},
                                 {"purchase", &market::ask_purchase}};
  for (const auto count : {large_cluster, small_cluster, std::size_t{1}})
    measure_loads(all, count, loads, into);
  for (const auto& load : loads)
    into.add({.name = "scale." + load.name,
              .value = load.rate_by_nodes.at(large_cluster),
              .unit = "requests/s",
              .ceiling = load.rate_by_nodes.at(small_cluster),
              .floor = load.gain_min,
              .goal = 3.8});
  into.note("Rates are divided by the quota, so they stand for a whole core in each node.");
  into.note("A visit has " + std::to_string(market::visit_requests) + " requests.");
}

void measure_cluster_copies(const settings& all, report& into) {
  const work_directory place(all.directory);
  const local_nodes nodes(all, place.path(), large_cluster);
  change_settings(nodes, without_spam_holds);
  const auto endpoints = nodes.endpoints();
  const auto listings = std::min(all.listings, listings_max);
  wait_until_quiet(nodes);
  all.take_turn();
  double used_s = 0;
  const browsed_market market(endpoints, listings, [&] { used_s = nodes.used_s(); });
  wait_until_quiet(nodes);
  into.add({.name = "copies.publishing",
            .value = 1000 * (nodes.used_s() - used_s) / static_cast<double>(listings),
            .unit = "ms"});

  all.take_turn();
  latency_histogram latency;
  const auto end_ns = now_ns() + static_cast<std::int64_t>(1e9 * all.seconds * all.rounds);
  listing_editors editors(market, endpoints);
  for (std::size_t n = 0; now_ns() < end_ns; ++n)
    time_change(market, endpoints[n * 5 % large_cluster], endpoints[(n + 1) % large_cluster],
                latency);
  editors.stop();
  into.add({.name = "copies.visible_p99",
            .value = latency.quantile_us(0.99) / 1000,
            .unit = "ms",
            .most = 250,
            .details = {{"changes", static_cast<double>(latency.count())},
                        {"p50_ms", latency.quantile_us(0.5) / 1000}}});
  into.note("Publishing is the processor time of all nodes to create and publish a listing.");
}

}  // namespace resalehub::bench
