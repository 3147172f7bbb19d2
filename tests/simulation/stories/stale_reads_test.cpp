// Handlers read from a leader that was deposed while it was paused, and from followers.

#include <catch2/catch.hpp>

#include "tests/simulation/stories/market_stories.hpp"

namespace resalehub::simulation {
namespace {

using namespace std::chrono_literals;

/// Stops the actors of the entity's leader and cuts it off, until `change` has been made at the
/// next one. From then on, the old leader gets each query to the entity that needs no proof.
/// Returns a count of these queries.
std::shared_ptr<const int> depose_leader(test_market& market, const std::string& id,
                                         const std::function<void()>& change) {
  const auto entity = *entity_id_from_text(id);
  const auto old = market.leader_of(entity);
  const machine_number other = old % 3 + 1;
  market.disconnect({old}, machine_set::first(3) - machine_set{old}, 60s);
  market.cluster().at(old).paused = true;
  market.gateway().route_by([other](const auto&) { return other; });
  market.run_for(2s);
  change();
  auto asked = std::make_shared<int>(0);
  market.gateway().route_by([=, &market](const request_envelope& request) {
    if (request.needs_proof || request.to != entity) return other;
    market.cluster().at(old).paused = false;
    ++*asked;
    return old;
  });
  return asked;
}

route_response ask(market_client& who, http_method method, const std::string& path,
                   const nlohmann::json& body = nlohmann::json::object()) {
  return who.finish(who.start(method, path, body));
}

}  // namespace

TEST_CASE("a buyer sees nothing that only a deposed leader believes") {
  using enum http_method;
  test_market market;
  small_shop s{market};
  s.separate_buyer();
  const auto cart = s.buyer.post("/v1/carts").id();
  const auto listing = "/v1/listings/" + s.listing;
  const auto add = [&] {
    return ask(s.buyer, post, "/v1/carts/" + cart + "/items",
               {{"listing_id", s.listing}, {"quantity", 1}});
  };
  std::shared_ptr<const int> asked;
  SECTION("not an old price") {
    asked = depose_leader(market, s.listing, [&] {
      ask(s.seller, patch, listing, {{"price", euro_cents(5000)}});
    });
    add().expect("/totals/items", euro_cents(5000)).expect("/problems/0/code", "price_changed");
  }
  SECTION("not a refusal of a listing that is on sale again") {
    s.seller.post(listing + "/pause");
    asked = depose_leader(market, s.listing, [&] { ask(s.seller, post, listing + "/resume"); });
    add().expect("/lines/0/quantity", 1);
  }
  SECTION("not a checkout at an old price") {
    asked = depose_leader(market, s.listing, [&] {
      ask(s.seller, patch, listing, {{"price", euro_cents(5000)}});
    });
    ask(s.buyer, post, "/v1/checkouts", {{"listing_id", s.listing}, {"quantity", 1}})
        .expect("/totals/items", euro_cents(5000));
  }
  SECTION("not a checkout of an old cart") {
    add();
    asked = depose_leader(market, cart, add);
    ask(s.buyer, post, "/v1/checkouts", {{"cart_id", cart}}).expect("/lines/0/quantity", 2);
  }
  CHECK(*asked == 1);
}

TEST_CASE("a follower's search waits for a change that it has received") {
  test_market market;
  small_shop s{market};
  for (int price = 1000; price < 1030; ++price) {
    ask(s.seller, http_method::patch, "/v1/listings/" + s.listing, {{"price", euro_cents(price)}});
    CHECK(s.buyer.get("/v1/search?q=bicycle").at("/hits/0/price/amount") == std::to_string(price));
  }
}

TEST_CASE("a gateway keeps a seller's name and rating until they change") {
  test_market market;
  small_shop s{market};
  const auto listing = "/v1/listings/" + s.listing;
  const auto order = s.deliver(s.buy());
  s.admin.get(listing);
  market.run_for(5s);
  int requests = 0;
  market.gateway().route_by([&](const auto&) { return ++requests, 0; });
  s.admin.get(listing).expect("/seller/display_name", "seller");
  CHECK(requests == 1);
  s.buyer.post(order + "/reviews", {{"rating", 5}});
  s.seller.post(order + "/reviews", {{"rating", 4}});
  s.admin.get(listing).expect("/seller/rating/count", 1);
}

}  // namespace resalehub::simulation
