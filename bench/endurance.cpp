// The benchmark `endurance`: purchases by cart on three nodes for 30 minutes without a pause, so
// that flushes and compactions count. A fixed loop runs beside them, and corrects the rate of each
// minute for changes of the machine's own speed.

#include <algorithm>
#include <ctime>
#include <future>
#include <numeric>
#include <thread>
#include <utility>

#include "bench/benchmarks.hpp"
#include "bench/local_nodes.hpp"
#include "bench/shoppers.hpp"

namespace resalehub::bench {
namespace {

constexpr std::size_t node_count = 3;
constexpr std::size_t parts = 30;

double thread_ms() {
  timespec used{};
  ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
  return 1e3 * static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) / 1e6;
}

/// Returns for each part the median processor time of sorting the same numbers.
std::vector<double> time_fixed_loop(double seconds) {
  constexpr int samples_per_part = 30;
  const std::chrono::duration<double> interval{seconds / parts / samples_per_part};
  auto next = std::chrono::steady_clock::now() + interval;
  std::vector<double> part_ms(parts), samples(samples_per_part);
  std::vector<std::uint64_t> numbers(100'000);
  for (auto& part : part_ms) {
    for (auto& sample : samples) {
      std::this_thread::sleep_until(std::exchange(next, next + interval));
      const auto began = thread_ms();
      std::ranges::generate(numbers, std::mt19937_64{1});
      std::ranges::sort(numbers);
      sample = thread_ms() - began;
    }
    part = median(samples);
  }
  return part_ms;
}

}  // namespace

void measure_endurance(const settings& all, report& into) {
  const work_directory place(all.directory);
  const local_nodes nodes(all, place.path(), node_count);
  const shop where(nodes.endpoints().front());
  wait_until_quiet(nodes);

  all.take_turn();
  purchase_series carts({.seconds = all.endurance_s, .parts = parts});
  auto timing = std::async(std::launch::async, time_fixed_loop, all.endurance_s);
  const auto run = carts.measure(nodes, where);
  auto whole = carts.rate("endurance.purchases");
  whole.details.emplace_back("purchases", static_cast<double>(run.count));
  whole.details.emplace_back(
      "node_mb_max", static_cast<double>(resident_bytes_max(nodes.nodes().front().id)) / 1e6);
  into.add(std::move(whole));
  into.add(carts.processor_time("endurance.purchase_time"));

  const auto loop_ms = timing.get();
  const auto corrected_rate = [&](std::ptrdiff_t first, std::ptrdiff_t end) {
    const auto rates = run.parts_per_s.begin();
    return std::inner_product(rates + first, rates + end, loop_ms.begin() + first, 0.0) /
           median(loop_ms) / static_cast<double>(end - first);
  };
  figure late{.name = "endurance.late",
              .value = corrected_rate(25, 30),
              .unit = "purchases/s",
              .ceiling = corrected_rate(5, 10),
              .floor = 0.85,
              .goal = 0.95,
              .details = {{"part_s", all.endurance_s / parts}}};
  for (std::size_t part = 0; part < parts; ++part) {
    late.details.emplace_back("part_" + std::to_string(part + 1), run.parts_per_s[part]);
    late.details.emplace_back("loop_ms_" + std::to_string(part + 1), loop_ms[part]);
  }
  into.add(std::move(late));
  into.note("Parts 26 to 30 beside parts 6 to 10, both corrected. By default, a part is a minute.");
}

}  // namespace resalehub::bench
