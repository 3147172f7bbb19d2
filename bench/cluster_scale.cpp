// Two benchmarks with the requests of a whole market. `cluster.scale` gives clusters of several
// sizes the same steady load, which leaves two cores unsaturated, and compares their busiest nodes.
// `cluster.mixed` sends all kinds of requests together, as fast as three nodes answer.

#include <algorithm>
#include <numeric>
#include <thread>

#include "bench/benchmarks.hpp"
#include "bench/chat_load.hpp"
#include "bench/local_nodes.hpp"
#include "bench/shoppers.hpp"

namespace resalehub::bench {
namespace {

/// People who each sell one listing, whose title has four of sixteen words.
class busy_market {
 public:
  explicit busy_market(const endpoint& to)
      : people_(sign_up_sellers(to, people_count)),
        listings_(publish_listings(to, people_, {.listings = people_count})) {
    send_all(to, {.count = people_count,
                  .at =
                      [&](std::size_t n) {
                        return request{.method = "PATCH",
                                       .path = "/v1/listings/" + listings_[n],
                                       .token = people_[n].token,
                                       .body = R"({"description":"Used.","title":")" +
                                               words(4, ' ') + R"("})"};
                      },
                  .take = [](std::size_t, const reply& answer) { expect(answer, 200); }});
  }

  request read() {
    return {.method = "GET", .path = "/v1/listings/" + listings_[random_() % people_count]};
  }
  request search() { return {.method = "GET", .path = "/v1/search?limit=10&q=" + words(2, '+')}; }
  request purchase() {
    const auto buyer = random_() % people_count;
    return purchase_at_once(people_[buyer],
                            listings_[(buyer + 1 + random_() % (people_count - 1)) % people_count]);
  }

 private:
  static constexpr std::size_t people_count = 300;

  std::string words(std::size_t count, char between) {
    std::array all{"red",  "blue", "green", "small", "large", "old",  "new",  "bike",
                   "lamp", "coat", "chair", "table", "phone", "book", "shoe", "clock"};
    std::ranges::shuffle(all, random_);
    std::string text = all.front();
    for (std::size_t n = 1; n < count; ++n) (text += between) += all.at(n);
    return text;
  }

  std::mt19937 random_{1};
  std::vector<person> people_;
  std::vector<std::string> listings_;
};

script repeat(std::function<request()> next) {
  return {.ask =
              [next = std::move(next)](std::size_t, std::string& out) {
                append(out, next());
                return true;
              },
          .take =
              [](std::size_t, const reply& answer) {
                if (answer.status != 201) expect(answer, 200);
              }};
}

std::vector<double> shares_of_a_core(const local_nodes& nodes, const std::function<void()>& work) {
  std::vector<double> shares;
  for (const auto& one : nodes.nodes()) shares.push_back(processor_s(one.id));
  const auto began = now_ns();
  work();
  const auto seconds = static_cast<double>(now_ns() - began) / 1e9;
  for (std::size_t n = 0; n < shares.size(); ++n)
    shares[n] = (processor_s(nodes.nodes()[n].id) - shares[n]) / seconds;
  return shares;
}

struct steady_load {
  std::string name;
  double per_s;
  request (busy_market::*next)();
  double smallest_ms = 0;  ///< of the busiest of three nodes, times three
};

/// Returns the busiest node's processor time for a request, without its idle use, times the number
/// of nodes.
figure measure_busiest(const settings& all, const local_nodes& nodes, busy_market& market,
                       const steady_load& load) {
  const auto count = nodes.nodes().size();
  const auto offer = [&] {
    run_load(nodes.endpoints(),
             {.connections = 4 * count, .measured_s = all.seconds, .per_s = load.per_s},
             repeat(std::bind_front(load.next, &market)));
  };
  all.take_turn();
  offer();
  std::this_thread::sleep_for(std::chrono::seconds{1});  // the partitions fall asleep
  const auto idle = shares_of_a_core(
      nodes, [&] { std::this_thread::sleep_for(std::chrono::duration<double>(all.seconds)); });
  std::vector<double> busiest_ms, sum_ms;
  for (int round = 0; round < all.rounds; ++round) {
    all.take_turn();
    auto used = shares_of_a_core(nodes, offer);
    for (std::size_t n = 0; n < count; ++n) used[n] = 1000 * (used[n] - idle[n]) / load.per_s;
    busiest_ms.push_back(std::ranges::max(used) * static_cast<double>(count));
    sum_ms.push_back(std::reduce(used.begin(), used.end()));
  }
  auto found =
      median_figure("scale." + load.name + "_ms_" + std::to_string(count), busiest_ms, "ms");
  found.details.emplace_back("all_nodes_ms", median(sum_ms));
  return found;
}

}  // namespace

void measure_cluster_scale(const settings& all, report& into) {
  steady_load loads[] = {{"read", 400, &busy_market::read},
                         {"search", 160, &busy_market::search},
                         {"purchase", 80, &busy_market::purchase}};
  for (const std::size_t count : {3, 9, 15}) {
    const work_directory place(all.directory);
    const local_nodes nodes(all, place.path(), count);
    busy_market market(nodes.endpoints().front());
    for (auto& load : loads) {
      const auto busiest = measure_busiest(all, nodes, market, load);
      into.add(busiest);
      if (count == 3) load.smallest_ms = busiest.value;
      if (count == 15)
        into.add({.name = "scale." + load.name,
                  .value = load.smallest_ms / busiest.value,
                  .unit = "efficiency",
                  .ceiling = 1,
                  .floor = 0.6,
                  .goal = 0.8});
    }
  }
  into.note("A projection: it leaves out the network, the disks and large batches.");
}

void measure_cluster_mixed(const settings& all, report& into) {
  const work_directory place(all.directory);
  const local_nodes nodes(all, place.path(), 3);
  busy_market market(nodes.endpoints().front());
  const chat_market chat(nodes.endpoints().front());
  std::mt19937 random{1};
  const auto mixed = repeat([&] {
    const auto percent = random() % 100;
    if (percent < 55) return market.read();
    if (percent < 85) return market.search();
    return percent < 95 ? message_to(chat.rooms[random() % chat.rooms.size()]) : market.purchase();
  });
  std::vector<double> per_s;
  latency_histogram latency;
  for (int round = 0; round < all.rounds; ++round) {
    wait_until_quiet(nodes);
    all.take_turn();
    const auto run = run_load(
        nodes.endpoints(),
        {.connections = 64, .warm_up_s = all.seconds / 5, .measured_s = all.seconds}, mixed);
    per_s.push_back(run.per_s());
    latency.add(run.latency);
  }
  auto found = median_figure("cluster.mixed", per_s, "requests/s");
  add_latency(found, latency);
  into.add(std::move(found));
  into.note("55 % reads, 30 % searches, 10 % chat messages and 5 % purchases in one request.");
}

}  // namespace resalehub::bench
