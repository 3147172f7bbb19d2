#pragma once
/// A new cluster with a shop and the buyers of a crowd, for the benchmarks `overload.*`. One
/// thread.

#include "bench/crowd.hpp"
#include "bench/local_nodes.hpp"
#include "bench/shoppers.hpp"

namespace resalehub::bench {

struct crowded_market {
  static constexpr std::size_t buyers = 2000;

  crowded_market(const settings& all, std::size_t node_count)
      : place(all.directory), nodes(all, place.path(), node_count) {
    where.people = sign_up(nodes.endpoints().front(), buyers);
    wait_until_quiet(nodes);
  }

  /// The buyers take turns. Each buys the listings one after the other, because a person cannot pay
  /// for one listing twice at once.
  request purchase(std::uint64_t number) const {
    const auto buyer = number % buyers;
    return purchase_at_once(where.people[buyer],
                            where.listings[(buyer + number / buyers) % where.listings.size()]);
  }

  const work_directory place;
  local_nodes nodes;
  shop where{nodes.endpoints().front()};
};

/// Returns the rate of the same purchases on connections that wait for each response.
inline double measure_capacity(const settings& all, std::size_t node_count, double seconds) {
  crowded_market market(all, node_count);
  std::uint64_t number = 0;
  const auto ask = [&](std::size_t, std::string& text) {
    append(text, market.purchase(number++));
    return true;
  };
  return run_load(market.nodes.endpoints(),
                  {.connections = shoppers_count * node_count, .measured_s = seconds},
                  {.ask = ask, .take = [](auto, const reply& answer) { expect(answer, 201); }})
      .per_s();
}

/// Returns the time of the response to a first attempt, since the crowd began.
inline double answered_at_s(const crowd_request& one, const reply& answer) {
  return one.at_s + static_cast<double>(answer.took_ns) / 1e9;
}

}  // namespace resalehub::bench
