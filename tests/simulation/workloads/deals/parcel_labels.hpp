#pragma once
/// What the workload "labels" adds to the workload "histories": sellers and buyers who get labels,
/// a carrier that loses answers and scans in any order and several times, and a comparison of the
/// ledger with the carrier's own records. One thread.

#include <deque>
#include <string>

#include "actors/catalog/listing/listing.hpp"
#include "actors/market/settings.hpp"
#include "actors/sandbox/sandbox_carrier.hpp"
#include "actors/trade/order/order.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/support/market_facts.hpp"

namespace resalehub::simulation {

/// Returns the table that the nodes of a simulation with settings start with.
market::delivery_table simulated_delivery_table();
/// The credit pays for one large label, so that a short run reaches its limit.
inline market::safeguard_settings safeguards_of_tricks() {
  return {.credit = 2000, .coupon_budget = 1500};
}

class parcel_labels {
 public:
  using script = std::deque<resalehub::request_envelope>;

  explicit parcel_labels(simulated_cluster& cluster);

  /// Gives a new listing a parcel size.
  void describe(listing::quote& quote, listing::details& details);
  script life_of(const order::view& placed);
  /// Returns what the seller or an operator does at the same time.
  script rivals_of(const order::view& placed);

  /// Reports a second valid label at once. Returns the steps that end the open cancellations.
  script check_carrier(const verify::market_facts& facts);
  /// Checks the orders, shipments and ledger of a market at rest against the carrier's records.
  void check_postage(const verify::market_facts& facts);

 private:
  bool one_in(std::uint64_t count) { return random_.below(count) == 0; }
  template <class What>
  resalehub::request_envelope step(const entity_id& to, const entity_id& by, What what) {
    return command_of<std::variant<What>>(to, by, std::move(what),
                                          "label " + std::to_string(++keys_));
  }
  void add_purchase(script& steps, const shipment_id& id, const resalehub::request_envelope& ask);
  /// Returns the label with which the parcel leaves.
  shipment_id add_replacement(script& steps, const order::view& placed, const shipment_id& old,
                              std::uint32_t number);
  void add_scans(script& steps, const shipment_id& id);
  void add_return(script& steps, const order::view& placed);
  void expect(bool holds, const entity_id& id, const std::string& sentence);

  simulated_cluster& cluster_;
  random_stream random_;
  std::uint64_t keys_ = 0;
};

}  // namespace resalehub::simulation
