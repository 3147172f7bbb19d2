// The benchmark `hot`: reservations of a single listing on 64 connections. The ceiling is the same
// number of reservations of many listings. The checkouts are created before; only the reservations
// are measured.

#include "bench/benchmarks.hpp"
#include "bench/test_data.hpp"

namespace resalehub::bench {
namespace {

constexpr std::size_t many_listings = 1'000;
constexpr double floor_ratio = 0.8;
constexpr double holds_per_second_of_measuring = 2'000;  ///< so that --seconds decides the duration

struct side {
  std::vector<double> per_s;
  latency_histogram latency;
  usage before, after;
  std::uint64_t answers = 0;
};

void hold_all(const server& node, std::size_t count, const std::vector<std::string>& listings,
              side& into) {
  const unpaid_checkouts started(node.http(), count, listings);
  wait_until_quiet(node);
  into.before += usage_of(node);
  const auto run = reserve_all(node.http(), started.checkouts);
  into.after += usage_of(node);
  started.cancel_all(node.http());
  into.per_s.push_back(run.per_s());
  into.latency.add(run.latency);
  into.answers += run.all_answers;
}

figure figure_of(const char* name, const side& one) {
  auto found = median_figure(name, one.per_s, "holds/s");
  add_latency(found, one.latency);
  add_costs(found, one.before, one.after, one.answers);
  return found;
}

}  // namespace

void measure_hot(const settings& all, report& into) {
  const work_directory place(all.directory);
  const server node(all, place.path());
  const auto& http = node.http();
  const auto seller = sign_up_seller(http);
  const auto many = publish_listings(http, seller, {.listings = many_listings});
  const auto count = static_cast<std::size_t>(all.seconds * holds_per_second_of_measuring);

  side hot, spread;
  for (int round = 0; round < all.rounds; ++round) {
    all.take_turn();
    // A new listing in each round, so that none has reservations at the start.
    const auto one = publish_listings(http, seller, {.listings = 1});
    hold_all(node, count, many, spread);
    hold_all(node, count, one, hot);
  }
  auto ceiling = figure_of("hot.spread", spread);
  auto found = figure_of("hot.one_listing", hot);
  found.ceiling = ceiling.value;
  found.floor = floor_ratio;
  into.add(std::move(ceiling));
  into.add(std::move(found));
}

}  // namespace resalehub::bench
