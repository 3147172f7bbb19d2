// The benchmark `consumer`: the time of purchases on two nodes that take turns. One of them has a
// durable consumer of the event feed that pulls events and never acknowledges them.

#include <array>
#include <stdexcept>

#include "bench/benchmarks.hpp"
#include "bench/shoppers.hpp"

namespace resalehub::bench {
namespace {

/// Few buyers, so that the time of a purchase is not mostly the wait for the processor.
constexpr std::size_t buyers = 8;

struct measured_shop {
  explicit measured_shop(const settings& all)
      : place(all.directory), node(all, place.path()), market(node.http()) {}

  work_directory place;
  server node;
  shop market;
  std::vector<double> p99_ms;
};

std::string call_consumer(const server& node, std::string_view method, const std::string& action,
                          std::string body) {
  return send_accepted(
      node.admin(),
      {.method = method, .path = "/admin/consumers/stalled" + action, .body = std::move(body)});
}

}  // namespace

void measure_consumer(const settings& all, report& into) {
  std::array<measured_shop, 2> shops{measured_shop(all), measured_shop(all)};
  auto& [without, stalled] = shops;
  call_consumer(stalled.node, "PUT", "", R"({"types":["*"]})");
  for (int round = 0; round < all.rounds; ++round) {
    all.take_turn();
    call_consumer(stalled.node, "POST", "/pull", R"({"limit":100})");
    for (const int turn : {round, round + 1}) {
      auto& one = shops[turn % 2];
      const auto run =
          buy({one.node.http()}, one.market, {.buyers = buyers, .seconds = all.seconds});
      one.p99_ms.push_back(run.latency.quantile_us(0.99) / 1000);
    }
  }
  into.add({.name = "consumer.purchase_p99",
            .value = median(stalled.p99_ms),
            .unit = "ms",
            .ceiling = median(without.p99_ms),
            .rounds = stalled.p99_ms,
            .details = {{"lag", number_in(call_consumer(stalled.node, "GET", "", ""), "lag")}}});
  into.note("Ceiling: the same purchases on a node without a consumer.");
}

}  // namespace resalehub::bench
