// Sold prices, from purchases to the quartiles.

#include "actors/catalog/sold_prices.hpp"

#include <catch2/catch.hpp>

#include "actors/market/presets.hpp"
#include "tests/support/gateway_fixture.hpp"

using namespace resalehub;
using namespace resalehub::testing;

namespace {

struct market_with_sales {
  market_with_sales() { call(anna, "POST", "/v1/me/seller"); }

  received_response call(const gateway_fixture::account& who, const std::string& method,
                         const std::string& target, const json& body = json::value_t::discarded) {
    return api.call(method, target, {.token = who.token, .key = api.fresh_key(), .body = body});
  }
  std::string list(std::int64_t price, const char* brand = "trek", std::int64_t quantity = 1) {
    const json details{{"category", "bikes.road"}, {"fields", {{"brand", brand}}}};
    return api.sell(anna, price, quantity, details)["id"];
  }
  /// Returns the path of the order.
  std::string pay(const json& wanted) {
    const std::string checkout = call(berta, "POST", "/v1/checkouts", wanted).body["id"];
    const auto paid = call(berta, "POST", "/v1/checkouts/" + checkout + "/complete",
                           {{"payment_method", "pm_card_visa"}});
    REQUIRE(paid.status == 200);
    return "/v1/orders/" + paid.body["order_ids"][0].get<std::string>();
  }
  std::string buy(const std::string& id) { return pay({{"listing_id", id}, {"quantity", 1}}); }
  json prices(const std::string& more = "") {
    const auto response = call(anna, "GET", "/v1/sold-prices?category=bikes.road" + more);
    INFO(response.text);
    REQUIRE(response.status == 200);
    return response.body;
  }

  gateway_fixture api;
  gateway_fixture::account anna = api.sign_up("anna");
  gateway_fixture::account berta = api.sign_up("berta");
};

}  // namespace

TEST_CASE("quartiles lie between the sales and have two digits", "[sold prices]") {
  const auto euro = *currency::from_text("EUR");
  std::vector<std::int64_t> amounts{9000, 8000, 7000, 6000, 5000, 4000, 3000, 2000, 1000};
  CHECK_FALSE(listing::quartiles_of(amounts, euro));
  amounts.push_back(money_amount_max);
  const auto found = listing::quartiles_of(amounts, euro).value();
  CHECK(found.low.amount == 3300);
  CHECK(found.median.amount == 5500);
  CHECK(found.high.amount == 7800);
}

TEST_CASE_METHOD(market_with_sales, "sold prices need ten sales, and fall back to the category",
                 "[sold prices]") {
  for (int n = 0; n < 9; ++n) buy(list(10'000));
  buy(list(10'000, "trek", 2));  // it has not sold out
  buy(list(0));
  CHECK(prices() == json::parse(R"({"quartiles": null, "sales": 0, "matched_fields": []})"));

  const auto tenth = list(10'000);
  buy(tenth);
  for (int n = 0; n < 4; ++n) buy(list(50'000, "giant"));
  auto found = prices("&field=brand:trek&field=frame-height:54");
  CHECK(found["sales"] == 10);
  CHECK(found["matched_fields"] == json::array({"brand"}));
  CHECK(found["quartiles"]["high"]["amount"] == 10'000);
  found = prices("&field=brand:giant");
  CHECK(found["sales"] == 14);
  CHECK(found["matched_fields"].empty());
  CHECK(found["quartiles"]["high"]["amount"] == 40'000);
  CHECK(prices("&currency=CHF")["quartiles"].is_null());

  REQUIRE(call(anna, "DELETE", "/v1/listings/" + tenth).status < 300);
  CHECK(prices()["sales"] == 13);
  const auto order = buy(list(10'000));
  CHECK(prices()["sales"] == 14);
  REQUIRE(call(berta, "POST", order + "/cancel", json::object()).status == 200);
  CHECK(prices()["sales"] == 13);
}

TEST_CASE_METHOD(market_with_sales, "a sale by offer counts with the agreed price",
                 "[sold prices]") {
  for (int n = 0; n < 10; ++n) {
    const json amount{{"amount", 8000}, {"currency", "EUR"}};
    const std::string offer =
        call(berta, "POST", "/v1/listings/" + list(10'000) + "/offers", {{"amount", amount}})
            .body["id"];
    const request_parts as_seen{.token = anna.token, .fields = {{"if-match", R"("v1")"}}};
    REQUIRE(api.call("POST", "/v1/offers/" + offer + "/accept", as_seen).status == 200);
    pay({{"offer_id", offer}});
  }
  CHECK(prices()["quartiles"]["median"]["amount"] == 8000);
}

TEST_CASE_METHOD(market_with_sales, "a wrong request for sold prices is refused", "[sold prices]") {
  for (const std::string query :
       {"", "category=nothing", "category=bikes&currency=x", "category=bikes&field=nothing:1"}) {
    INFO(query);
    CHECK(call(anna, "GET", "/v1/sold-prices?" + query).body["code"] == "invalid_parameter");
  }
  CHECK(api.call("GET", "/v1/sold-prices?category=bikes").status == 401);
}
