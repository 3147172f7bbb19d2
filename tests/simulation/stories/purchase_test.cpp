#include <catch2/catch.hpp>

#include "tests/simulation/kit/explore.hpp"

using namespace resalehub::simulation;

TEST_CASE("a purchase survives each fault on each of its messages") {
  CHECK(explore([](test_market& market) {
    auto seller = market.sign_up("seller");
    auto buyer = market.sign_up("buyer");
    seller.post("/v1/me/seller");
    const auto bike = seller.post("/v1/listings", {{"title", "Bicycle"},
                                                   {"description", "Rides well."},
                                                   {"category", "bikes"},
                                                   {"condition", "good"},
                                                   {"price", euro_cents(4000)},
                                                   {"quantity", 1}});
    seller.post("/v1/listings/" + bike.id() + "/publish");
    const auto checkout = buyer.post("/v1/checkouts", {{"listing_id", bike.id()}, {"quantity", 1}});
    const auto paid = buyer.post("/v1/checkouts/" + checkout.id() + "/complete",
                                 {{"payment_method", "pm_card_visa"}});
    seller.get("/v1/orders/" + paid.at("/order_ids/0")).expect("/status", "paid");
    seller.get("/v1/me/seller/balance").expect("/balances/0/pending", euro_cents(3600));
  }));
}
