#pragma once
/// A simulated node that hosts all entities of the product, with one function for each step of a
/// purchase. Use it for tests of processes over several entities that need the real runtime, for
/// example what a crash in the middle of a checkout leaves. One thread.

#include <memory>
#include <string>
#include <vector>

#include "actors/accounts/user/user.hpp"
#include "actors/catalog/listing/listing.hpp"
#include "actors/community/room.hpp"
#include "actors/entity_kinds.hpp"
#include "actors/trade/cart.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "tests/support/market_facts.hpp"
#include "tests/support/scripted_port.hpp"
#include "tests/support/simulated_node.hpp"

namespace resalehub::testing {

class marketplace_fixture {
 public:
  explicit marketplace_fixture(simulated_node_options options = {},
                               simulated_node::kinds_lookup kinds = find_entity_kind);
  ~marketplace_fixture();

  /// Nothing if the node has nothing left to do before the response arrives.
  using optional_answer = std::optional<result<answer>>;
  template <class Command, class What>
  request_envelope request_to(const entity_id& to, const entity_id& by, What what,
                              std::string key = {}) {
    request_envelope request;
    request.to = to;
    request.by = by;
    request.body = packed_as<Command>(what);
    if (!key.empty()) {
      request.mode = request_mode::keyed;
      request.id = derive_request_id(to_text(by), to_text(to), key);
      request.fingerprint = 1;
    }
    return request;
  }
  template <class Command, class What>
  optional_answer send(const entity_id& to, const entity_id& by, What what, std::string key = {}) {
    return node.response_to(request_to<Command>(to, by, std::move(what), std::move(key)));
  }
  template <class Query, class What>
  optional_answer read(const entity_id& of, const entity_id& by, What what) {
    auto request = request_to<Query>(of, by, std::move(what));
    request.mode = request_mode::query;
    return node.response_to(std::move(request));
  }

  user_id sign_up(const std::string& name);
  user_id sign_up_seller(const std::string& name);
  listing_id publish(const user_id& seller, const std::string& title, std::int64_t quantity);
  std::optional<listing::quote> quote(const listing_id& id);
  cart_id open_cart(const user_id& buyer);
  checkout_id start(const user_id& buyer, const std::vector<listing_id>& wanted,
                    std::optional<cart_id> cart = {});
  order_id buy(const user_id& buyer, const listing_id& listing);
  /// The buyer also gives up the return, so that the earning becomes available.
  void receive(const user_id& buyer, const user_id& seller, const order_id& order);
  void onboard(const user_id& seller, milliseconds payout_interval = milliseconds{1000});

  verify::market_facts collect_facts(const std::function<void()>& before_scan = [] {});
  std::size_t captures();  ///< number of charges that the payment sandbox captured
  std::size_t orders(const user_id& buyer);  ///< number of the buyer's orders

  simulated_node node;

 private:
  std::unique_ptr<external_port> messaging_;
  std::unique_ptr<external_port> payment_;
  std::unique_ptr<external_port> payout_;
  std::unique_ptr<external_port> carrier_;
  scripted_port webhook_receiver_;
  int made_ = 0;
};

inline const money ten_euro{1000, *currency::from_text("EUR")};
inline constexpr milliseconds hold_for{60'000};

}  // namespace resalehub::testing
