#include <catch2/catch.hpp>

#include "actors/money/earning.hpp"
#include "tests/support/marketplace_fixture.hpp"

namespace resalehub {

TEST_CASE("verify finds a report that differs from the ledger", "[seller_report]") {
  testing::marketplace_fixture shop;
  const auto seller = shop.sign_up_seller("ann");
  const auto bicycle = shop.publish(seller, "Bicycle", 1);
  const auto sale = shop.buy(shop.sign_up("bob"), bicycle);
  shop.node.advance(milliseconds{2000});
  auto facts = shop.collect_facts();
  REQUIRE(verify::check_invariants(facts).violations.empty());
  auto& stored_balance = facts.entities.at(balance::derive_id(seller)).audit.state;
  auto& stored_earning = facts.entities.at(earning::derive_id(seller, sale)).audit.state;
  auto counted = unpack_trusted<balance::state>(stored_balance);
  auto earned = unpack_trusted<earning::state>(stored_earning);
  std::string expected;
  SECTION("a quarter that is not the sum of its sales") {
    ++counted.sold.at(0).quantity;
    expected = "the reported figure for sales in EUR of 2026 Q1 is 2, not 1";
  }
  SECTION("a sale that differs from its entries") {
    counted.sold.at(0).amount = earned.sold->amount += 1;
    expected = "the counted consideration of the sale is";
  }
  SECTION("a sale in another quarter") {
    counted.sold.at(0).number = earned.sold->number += 1;
    expected = "the counted quarter of the sale is";
  }
  SECTION("a seller who is reported without a reason") {
    counted.rating = yearly_sales::rating{true, 5, {{2026, true, {}}}};
    expected = "the rating of 2026 does not follow from the sales";
  }
  stored_balance = packed(counted);
  stored_earning = packed(earned);
  const auto found = verify::check_invariants(facts).violations;
  REQUIRE_FALSE(found.empty());
  CHECK(found.front().invariant == verify::invariant::sellers_reported);
  CHECK_THAT(found.front().detail, Catch::StartsWith(expected));
}

}  // namespace resalehub
