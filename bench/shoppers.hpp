#pragma once
/// Complete purchases of 64 buyers at the same time: each fills a cart with 1 to 5 lines, starts a
/// checkout, reserves the items and pays.

#include <cstdint>
#include <string>
#include <vector>

#include "bench/test_data.hpp"

namespace resalehub::bench {

constexpr std::size_t shoppers_count = 64;
constexpr std::size_t shop_listings = 1'000;
constexpr std::size_t lines_max = 5;  ///< the carts have 1, 2, ... 5 lines in turn

/// The buyers, and the listings that they buy.
struct shop {
  explicit shop(const endpoint& to);

  std::vector<person> people;
  std::vector<std::string> listings;
};

struct purchases_outcome {
  double per_s = 0, requests_per_s = 0;
  latency_histogram latency;  ///< of complete purchases
  std::uint64_t count = 0;    ///< including those before and after the measured time
  std::uint64_t repeats = 0;
};

/// Distributes the buyers over the endpoints in turn.
purchases_outcome buy_for(double seconds, const std::vector<endpoint>& endpoints, const shop& where,
                          std::size_t buyers = shoppers_count);

}  // namespace resalehub::bench
