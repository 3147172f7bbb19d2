// The benchmark `endurance`: purchases by cart on three nodes for ten minutes without a pause, so
// that flushes and compactions count. It gives the rate in each tenth of the time.

#include <algorithm>

#include "bench/benchmarks.hpp"
#include "bench/local_nodes.hpp"
#include "bench/shoppers.hpp"

namespace resalehub::bench {
namespace {

constexpr std::size_t node_count = 3;
constexpr std::size_t parts = 10;

}  // namespace

void measure_endurance(const settings& all, report& into) {
  const work_directory place(all.directory);
  const local_nodes nodes(all, place.path(), node_count);
  const shop where(nodes.endpoints().front());
  wait_until_quiet(nodes);

  all.take_turn();
  purchase_series carts({.seconds = all.endurance_s, .parts = parts});
  const auto run = carts.measure(nodes, where);
  auto whole = carts.rate("endurance.purchases");
  whole.details.emplace_back("purchases", static_cast<double>(run.count));
  whole.details.emplace_back(
      "node_mb_max", static_cast<double>(resident_bytes_max(nodes.nodes().front().id)) / 1e6);
  into.add(std::move(whole));
  into.add(carts.processor_time("endurance.purchase_time"));

  figure slowest{.name = "endurance.slowest_part",
                 .value = std::ranges::min(run.parts_per_s),
                 .unit = "purchases/s",
                 .ceiling = run.parts_per_s.front(),
                 .details = {{"part_s", all.endurance_s / parts}}};
  for (std::size_t part = 0; part < parts; ++part)
    slowest.details.emplace_back("part_" + std::to_string(part + 1), run.parts_per_s[part]);
  into.add(std::move(slowest));
  into.note("Ceiling: the first part. By default, a part is a minute.");
}

}  // namespace resalehub::bench
