#pragma once
/// Complete purchases of 64 buyers at the same time, from 200 sellers. Each buyer starts the next
/// purchase when the last one is paid.

#include <cstdint>
#include <random>
#include <string>
#include <vector>

#include "bench/test_data.hpp"

namespace resalehub::bench {

constexpr std::size_t shoppers_count = 64;
constexpr std::size_t lines_max = 5;
constexpr std::size_t shop_sellers = 200;
/// Listing number `n` belongs to seller number `n % shop_sellers`.
constexpr std::size_t shop_listings = shop_sellers * lines_max;

enum class purchase_kind {
  cart,        ///< 1 to 5 listings of one seller, and one order: on average seven requests
  mixed_cart,  ///< the same with another seller, and so another order, for each line
  at_once      ///< one listing in one request
};

/// Draws the listings of one purchase after another. Carts have 1, 2, ... 5 lines in turn, and the
/// seller is random. The purchases in PostgreSQL use it, too.
class listing_chooser {
 public:
  /// Returns numbers of different listings.
  std::vector<std::size_t> next(purchase_kind kind);

 private:
  std::mt19937 random_{static_cast<std::uint32_t>(fresh_number())};
  std::size_t carts_ = 0;
};

/// The buyers, and the listings that they buy.
struct shop {
  explicit shop(const endpoint& to);

  std::vector<person> people;
  std::vector<std::string> listings;
};

request purchase_at_once(const person& who, const std::string& listing);

struct purchase_plan {
  purchase_kind kind = purchase_kind::cart;
  std::size_t buyers = shoppers_count;
  double seconds = 0;  ///< measured, after a warm-up of a fifth of this but at most a second
  std::size_t parts = 1;

  double warm_up_s() const;
};

struct purchases_outcome {
  double per_s = 0;
  std::vector<double> parts_per_s;  ///< in each of the equal parts of the measured time
  latency_histogram latency;        ///< of complete purchases
  /// These include the purchases before and after the measured time.
  std::uint64_t count = 0, requests = 0, response_bytes = 0, repeats = 0;
};

/// Distributes the buyers over the endpoints in turn. They complete every purchase that they start.
purchases_outcome buy(const std::vector<endpoint>& endpoints, const shop& where,
                      const purchase_plan& plan);

/// Rounds of purchases with their costs, which include the work after the last response:
/// deliveries, the fan-out of events, and notifications.
class purchase_series {
 public:
  explicit purchase_series(purchase_plan plan) : plan_(plan) {}

  /// `Nodes` is `server` or `local_nodes`. They must be quiet, and are so again afterwards.
  template <typename Nodes>
  purchases_outcome measure(const Nodes& nodes, const shop& where) {
    const auto before = usage_of(nodes);
    const auto run = buy(nodes.endpoints(), where, plan_);
    const auto answered = usage_of(nodes);
    wait_until_quiet(nodes);
    add(run, before, answered, usage_of(nodes));
    return run;
  }

  /// The mean of a counter for a purchase.
  double each(double usage::*what) const;
  double response_bytes() const;  ///< mean size of a response's body

  figure rate(std::string name) const;
  figure processor_time(std::string name) const;  ///< of all nodes, for a purchase
  /// Adds the figures GROUP.rows and GROUP.row_bytes, with the targets of a cart.
  void report_rows(const std::string& group, report& into) const;

 private:
  void add(const purchases_outcome& run, const usage& before, const usage& answered,
           const usage& after);

  purchase_plan plan_;
  std::vector<double> per_s_, processor_ms_, rows_, row_kilobytes_;
  purchases_outcome sum_;
  usage before_, answered_, after_;
};

}  // namespace resalehub::bench
