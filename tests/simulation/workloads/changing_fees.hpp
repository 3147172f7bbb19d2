#pragma once
/// What the workload "fees" adds to the workload "histories": an owner who keeps saving random fee
/// rules, which each node learns at its own time, and a model of the fees that shares no code with
/// the product. One thread.

#include <map>
#include <string>
#include <vector>

#include "actors/market/settings.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/order/order.hpp"
#include "tests/simulation/simulated_cluster.hpp"
#include "tests/support/market_facts.hpp"

namespace resalehub::simulation {

class changing_fees {
 public:
  changing_fees(simulated_cluster& cluster, std::vector<currency> currencies);

  void start();
  void stop() { is_stopped_ = true; }

  /// Gives a new listing a category and a price for shipping.
  void describe(listing::quote& quote, listing::details& details);
  /// Sets the `buyer_price` of each line to the price on its card, which a random node shows.
  void read_cards(const checkout_id& id, checkout::start& wanted);
  /// Checks that the prices on the cards and the delivery, less coupons, were charged.
  void check_paid(const checkout::view& paid);
  /// Checks each order and its transactions against the model and the fee preview.
  void check_orders(const verify::market_facts& facts);

 private:
  using rules = std::vector<market::fee_rule>;
  struct purchase {
    checkout::start wanted;
    std::size_t revision;  ///< the newest when the cards were read
  };

  market::fee_rule draw_rule();
  void save_rules_repeatedly();
  void spread_rules_repeatedly();
  void check_order(const order::state& sold, const std::vector<ledger::transaction>& posted);

  simulated_cluster& cluster_;
  random_stream random_;
  const std::vector<currency> currencies_;
  std::vector<rules> revisions_{rules{}};
  std::map<checkout_id, purchase> purchases_;
  bool is_stopped_ = false;
};

}  // namespace resalehub::simulation
