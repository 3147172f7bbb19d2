#pragma once
/// The stories of the market that the fault matrix explores. One thread.

#include "tests/simulation/kit/explore.hpp"

namespace resalehub::simulation {

/// Returns the value of an environment variable.
std::string variable_or(const char* name, const char* otherwise);

/// A seller with a listing of two pieces at 40 euros, and a buyer.
struct small_shop {
  explicit small_shop(test_market& market);

  /// Publishes a listing, in which `other` replaces fields, and returns its id.
  std::string sell(const nlohmann::json& other = nlohmann::json::object());
  /// These return the path of the checkout or the order.
  std::string check_out(const nlohmann::json& body);
  std::string pay(const std::string& checkout);
  std::string buy() { return pay(check_out({{"listing_id", listing}, {"quantity", 1}})); }
  std::string deliver(const std::string& order);
  /// Makes `buyer` a person whose partition is not the seller's.
  void separate_buyer();
  market_client hire(const std::string& name, const std::string& role);

  test_market& market;
  market_client admin = market.visitor();
  market_client seller = market.sign_up("seller");
  market_client buyer = market.sign_up("buyer");
  std::string listing;
  int listings_made = 0;  ///< numbers the descriptions, because a repeated listing is held
};

struct market_story {
  std::string name;
  void (*tell)(small_shop&);
  market_options options = {};

  void operator()(test_market& market) const {
    small_shop shop{market};
    tell(shop);
  }
};
const std::vector<market_story>& market_stories();

}  // namespace resalehub::simulation
