// Guests, saved items, coupons, shipping, offers and vacations through the API.

#include <catch2/catch.hpp>

#include "actors/entity/ids.hpp"
#include "tests/support/gateway_fixture.hpp"

namespace resalehub::testing::buying {
namespace {

using namespace std::chrono_literals;

json cents(int amount) { return {{"amount", amount}, {"currency", "EUR"}}; }
std::string at(const std::string& resources, const json& one) {
  return "/v1/" + resources + "/" + one.at("id").get<std::string>();
}

struct shop : gateway_fixture {
  static gateway_options with_lasting_tokens() {
    auto options = fast_test_options();
    options.tokens.lifetime_s = 100 * 86'400;
    return options;
  }
  shop() : gateway_fixture(with_lasting_tokens()) {}

  json post(const account& who, const std::string& path, const json& body = json::object()) {
    return call("POST", path, {.token = who.token, .key = fresh_key(), .body = body}).body;
  }
  json get(const account& who, const std::string& path) {
    return call("GET", path, {.token = who.token}).body;
  }
  json patch(const account& who, const std::string& path, const json& body) {
    return call("PATCH", path, {.token = who.token, .body = body}).body;
  }
  account guest() { return {.token = call("POST", "/v1/auth/guest").body["access_token"]}; }
  std::string cart_of(const account& who) { return at("carts", post(who, "/v1/carts")); }
  json add(const account& who, const json& listing, int quantity = 1) {
    return post(who, cart_of(who) + "/items",
                {{"listing_id", listing["id"]}, {"quantity", quantity}});
  }
  std::string check_out(const account& who, const json& body) {
    return at("checkouts", post(who, "/v1/checkouts", body));
  }
  json pay(const account& who, const std::string& checkout, const char* method = "pm_card_visa") {
    return post(who, checkout + "/complete", {{"payment_method", method}});
  }
  int log_in(const account& who, const account& as_guest) {
    const json body{{"email", who.email},
                    {"password", "a long password"},
                    {"guest_token", as_guest.token}};
    return call("POST", "/v1/auth/login", {.body = body}).status;
  }
  std::string make_offer(const account& who, const json& listing, int amount) {
    return at("offers",
              post(who, at("listings", listing) + "/offers", {{"amount", cents(amount)}}));
  }
  json accept(const account& who, const std::string& offer) {
    const auto seen = "\"v" + get(who, offer).at("version").dump() + '"';
    return call("POST", offer + "/accept", {.token = who.token, .fields = {{"if-match", seen}}})
        .body;
  }
  void wait(milliseconds time) {
    clock.at = clock.at + time;
    market.fire_timers();
  }

  account anna = sign_up("anna"), berta = sign_up("berta"), carl = sign_up("carl");
  json bike = sell(anna, 4000, 1), lamps = sell(anna, 1000, 9);
};

}  // namespace

TEST_CASE_METHOD(shop, "a guest token opens its own cart and nothing else", "[buying]") {
  const auto visitor = guest();
  auto cart = add(visitor, bike);
  CHECK(get(visitor, at("listings", bike))["status"] == "published");
  CHECK(post(visitor, "/v1/checkouts", {{"cart_id", cart["id"]}})["code"] == "unauthenticated");
  CHECK(get(guest(), at("carts", cart))["code"] == "not_found");
  CHECK(get({.token = visitor.token + "A"}, at("carts", cart))["code"] == "unauthenticated");
  wait(30 * 24h);
  CHECK(get(visitor, at("carts", cart))["code"] == "unauthenticated");
  CHECK(log_in(berta, visitor) == 200);
}

TEST_CASE_METHOD(shop, "the cart of a guest is merged once", "[buying]") {
  const auto visitor = guest();
  add(visitor, lamps, 3);
  add(visitor, bike);
  add(berta, lamps, 2);
  SECTION("at sign-in") { CHECK(log_in(berta, visitor) == 200); }
  SECTION("on request") {
    CHECK(
        post(berta, cart_of(berta) + "/merge", {{"guest_token", visitor.token}})["lines"].size() ==
        2);
  }
  CHECK(get(berta, cart_of(berta))["totals"]["items"] == cents(7000));
  CHECK(log_in(carl, visitor) == 200);
  CHECK(get(carl, cart_of(carl))["totals"]["items"] == cents(0));
  CHECK(post(visitor, "/v1/carts")["code"] == "session_revoked");
}

TEST_CASE_METHOD(shop, "a sign-in does not need the carts", "[buying]") {
  const auto visitor = guest();
  add(visitor, bike);
  market.unavailable = {cart_id::kind};
  CHECK(log_in(berta, visitor) == 200);
}

TEST_CASE_METHOD(shop, "a saved item is not bought and outlasts the purchase", "[buying]") {
  add(berta, bike);
  add(berta, lamps);
  auto cart = post(berta, cart_of(berta) + "/items/1/save-for-later");
  CHECK(pay(berta, check_out(berta, {{"cart_id", cart["id"]}}))["totals"]["total"] == cents(1000));
  CHECK(post(berta, cart_of(berta) + "/items/1/move-to-cart")["totals"]["total"] == cents(4000));
}

TEST_CASE_METHOD(shop, "coupons and one shipment per seller make up the orders", "[buying]") {
  const auto sent_for = [](int amount) -> json {
    return {{"shipping_options",
             {{{"method", "standard"}, {"price", cents(amount)}},
              {{"method", "pickup"}, {"price", cents(0)}}}}};
  };
  post(anna, "/v1/me/seller/coupons", {{"code", "anna"}, {"amount_off", cents(1000)}});
  admin("POST", "/admin/coupons", {.body = {{"code", "ALL"}, {"percent_off", 10}}});
  add(berta, sell(anna, 2000, 1, sent_for(300)));
  add(berta, sell(anna, 3000, 1, sent_for(500)));
  const auto chair = sell(carl, 1000, 1, sent_for(700));
  add(berta, chair);
  post(berta, cart_of(berta) + "/coupons/all");
  auto cart = post(berta, cart_of(berta) + "/coupons/Anna");
  CHECK(cart["totals"]["total"] == cents(4500));
  const auto checkout = check_out(berta, {{"cart_id", cart["id"]}});
  CHECK(pay(berta, checkout)["errors"][0]["pointer"] == "/address");
  const json address{{"name", "B"},
                     {"line1", "Quay 5"},
                     {"postal_code", "24103"},
                     {"city", "Kiel"},
                     {"country", "DE"}};
  CHECK(patch(berta, checkout, {{"address", address}})["totals"]["total"] == cents(5700));
  const auto choose = [&](const char* method) {
    return patch(berta, checkout, {{"shipments", {{{"seller_id", carl.id}, {"method", method}}}}});
  };
  CHECK(choose("express")["code"] == "validation_failed");
  CHECK(choose("pickup")["totals"]["total"] == cents(5000));
  SECTION("the buyer pays") {
    CHECK(pay(berta, checkout)["status"] == "completed");
    auto sent = get(anna, "/v1/orders?role=seller")["data"][0];
    auto picked_up = get(carl, "/v1/orders?role=seller")["data"][0];
    CHECK(sent["totals"]["total"] == cents(4100));
    CHECK(picked_up["totals"]["total"] == cents(900));
    CHECK_THAT(sent.dump(), Catch::Contains("Quay 5"));
    CHECK_THAT(picked_up.dump(), !Catch::Contains("Quay 5"));
    CHECK(admin("GET", "/admin/coupons").body["data"][0]["used"] == 1);
  }
  SECTION("the seller has raised the price of shipping") {
    patch(carl, at("listings", chair), sent_for(900));
    CHECK(pay(berta, checkout)["code"] == "price_changed");
    CHECK(admin("GET", "/admin/coupons").body["data"][0]["reserved"] == 0);
  }
  SECTION("a new total ends the payment that waits for its second step") {
    CHECK(pay(berta, checkout, "pm_card_authenticationRequired")["status"] == 402);
    CHECK(get(berta, checkout)["payment_id"].is_string());
    CHECK(choose("standard").at("payment_id").is_null());
  }
}

TEST_CASE_METHOD(shop, "a purchase in one request is refused only if it is known to be new",
                 "[buying]") {
  const json wanted{
      {"listing_id", bike["id"]},
      {"quantity", 1},
      {"complete", {{"payment_method", "pm_card_visa"}, {"expected_total", cents(4000)}}}};
  const auto buy = [&] {
    return call("POST", "/v1/checkouts", {.token = berta.token, .key = "once", .body = wanted});
  };
  market.unavailable = {listing_id::kind};
  CHECK(buy().code() == "shard_unavailable");
  CHECK(get(berta, "/v1/checkouts")["data"].empty());
  market.unavailable = {};
  CHECK(buy().body["status"] == "completed");
  market.unavailable = {listing_id::kind};
  CHECK(buy().body["status"] == "completed");
  market.unavailable = {checkout_id::kind};
  CHECK(buy().code() == "shard_unavailable");
}

TEST_CASE_METHOD(shop, "an unpaid checkout gives its coupon back", "[buying]") {
  post(anna, "/v1/me/seller/coupons", {{"code", "ONE"}, {"percent_off", 100}, {"uses_max", 1}});
  const json wanted{{"listing_id", lamps["id"]}, {"quantity", 1}, {"coupon_codes", {"ONE"}}};
  post(berta, check_out(berta, wanted) + "/reserve");
  const auto late = check_out(carl, wanted);
  CHECK(pay(carl, late)["meta"] == json{{"reason", "used_up"}, {"coupon_code", "ONE"}});
  CHECK(get(anna, at("listings", lamps))["available"] == 8);
  wait(15min);
  CHECK(post(carl, late + "/complete")["status"] == "completed");
}

TEST_CASE_METHOD(shop, "the latest checkout of a buyer gets the buyer's one use", "[buying]") {
  post(anna, "/v1/me/seller/coupons",
       {{"code", "EACH"}, {"percent_off", 5}, {"uses_per_person_max", 1}});
  const json wanted{{"listing_id", lamps["id"]}, {"quantity", 1}, {"coupon_codes", {"EACH"}}};
  const auto first = check_out(berta, wanted), third = check_out(berta, wanted);
  post(berta, first + "/reserve");
  wait(1s);
  CHECK(pay(berta, check_out(berta, wanted))["status"] == "completed");
  CHECK(get(berta, first)["status"] == "cancelled");
  CHECK(pay(berta, third)["meta"]["reason"] == "used_by_you");
  CHECK(post(berta, cart_of(berta) + "/coupons/EACH")["meta"]["reason"] == "used_by_you");
  CHECK(pay(carl, check_out(carl, wanted))["status"] == "completed");
}

TEST_CASE_METHOD(shop, "a reservation can be extended to twice its time", "[buying]") {
  const auto checkout = check_out(berta, {{"listing_id", bike["id"]}, {"quantity", 1}});
  post(berta, checkout + "/reserve");
  for (int n = 0; n < 2; ++n) {
    wait(14min);
    CHECK(post(berta, checkout + "/extend")["status"] == "reserved");
  }
  wait(2min);
  CHECK(get(berta, checkout)["status"] == "expired");
}

TEST_CASE_METHOD(shop, "an accepted offer keeps its price and its stock for a day", "[buying]") {
  const auto replaced = make_offer(berta, bike, 2000);
  const auto offer = make_offer(berta, bike, 3000);
  const auto rival = make_offer(carl, bike, 3100);
  CHECK(get(berta, replaced)["status"] == "superseded");
  CHECK(get(berta, "/v1/offers?role=buyer")["data"].size() == 2);
  post(anna, offer + "/counter", {{"amount", cents(3500)}});
  const json wanted{{"offer_id", accept(berta, offer)["id"]}};
  CHECK(accept(anna, rival)["code"] == "insufficient_stock");
  CHECK(post(carl, "/v1/checkouts", wanted)["code"] == "not_found");
  patch(anna, at("listings", bike), {{"price", cents(9000)}});
  post(berta, check_out(berta, wanted) + "/reserve");
  wait(23h);
  CHECK(get(carl, at("listings", bike))["available"] == 0);
  const auto checkout = check_out(berta, wanted);
  SECTION("paid") {
    CHECK(pay(berta, checkout)["totals"]["total"] == cents(3500));
    CHECK(get(berta, offer)["status"] == "ordered");
    CHECK(get(carl, rival)["status"] == "superseded");
    CHECK(post(berta, "/v1/checkouts", wanted)["code"] == "invalid_transition");
  }
  SECTION("not paid") {
    wait(1h);
    CHECK(pay(berta, checkout)["code"] == "reservation_expired");
    CHECK(accept(anna, rival)["status"] == "accepted");
  }
}

TEST_CASE_METHOD(shop, "a bundle is reserved whole or not at all, and bought", "[bundles]") {
  const auto propose = [&](const json& ids) {
    return post(berta, "/v1/offers", {{"listing_ids", ids}, {"amount", cents(3000)}});
  };
  CHECK(propose(json::array({bike["id"]}))["errors"][0]["pointer"] == "/listing_ids");
  CHECK(propose(json::array({bike["id"], "nope"}))["code"] == "not_found");
  const auto made = propose(json::array({lamps["id"], bike["id"]}));
  const auto offer = at("offers", made);
  const auto count_for = [&](const json& listing) {
    return get(berta, "/v1/offers?listing_id=" + listing["id"].get<std::string>())["data"].size();
  };
  CHECK(count_for(bike) == 1);
  CHECK(count_for(sell(anna, 100, 1)) == 0);

  const auto rival = check_out(carl, {{"listing_id", bike["id"]}, {"quantity", 1}});
  post(carl, rival + "/reserve");
  CHECK(accept(anna, offer)["meta"]["listing_id"] == bike["id"]);
  CHECK(get(carl, at("listings", lamps))["available"] == 9);
  call("DELETE", rival, {.token = carl.token});
  post(anna, offer + "/counter", {{"amount", cents(4001)}});
  CHECK(accept(berta, offer)["status"] == "accepted");
  auto paid = pay(berta, check_out(berta, {{"offer_id", made["id"]}}));
  CHECK(paid["lines"][0]["unit_price"] == cents(800));
  CHECK(paid["lines"][1]["unit_price"] == cents(3201));
  CHECK(get(carl, at("listings", lamps))["available"] == 8);
  CHECK(get(carl, at("listings", bike))["status"] == "sold_out");
}

TEST_CASE_METHOD(shop, "a seller's discount applies in the cart and the checkout", "[bundles]") {
  const auto tiers = json::parse(R"({"tiers": [{"items_min": 3, "percent_off": 10}]})");
  const auto set_by = [&](const account& who) {
    return call("PUT", "/v1/me/seller/bundle-discounts", {.token = who.token, .body = tiers}).body;
  };
  CHECK(set_by(berta)["code"] == "seller_not_ready");
  CHECK(set_by(anna) == tiers);
  CHECK(call("GET", "/v1/users/" + anna.id + "/bundle-discounts").body == tiers);
  CHECK(add(berta, lamps, 2)["bundle_discounts"].empty());
  CHECK(add(berta, bike)["bundle_discounts"][0]["amount"] == cents(600));
  auto cart = get(berta, cart_of(berta));
  CHECK(cart["totals"]["total"] == cents(5400));
  CHECK(get(berta, cart_of(berta) + "/delivery?country=DE")["data"][0]["ways"]["is_arranged"] ==
        true);
  CHECK(get(berta, cart_of(berta) + "/delivery?country=x")["status"] >= 400);
  CHECK(pay(berta, check_out(berta, {{"cart_id", cart["id"]}}))["totals"]["total"] == cents(5400));
  CHECK(get(berta, "/v1/orders")["data"][0]["lines"][1]["paid"] == cents(3600));
}

TEST_CASE_METHOD(shop, "a vacation pauses listings and resumes those that it paused", "[buying]") {
  const auto checkout = check_out(berta, {{"listing_id", bike["id"]}, {"quantity", 1}});
  post(berta, checkout + "/reserve");
  post(anna, "/v1/me/seller/vacation", {{"until", to_rfc3339(clock.at + 24h)}});
  const auto later = sell(anna, 500, 1);
  CHECK(get(berta, "/v1/listings")["data"] == json::array());
  CHECK(pay(berta, checkout)["status"] == "completed");
  post(anna, at("listings", lamps) + "/pause");
  wait(24h);
  CHECK(get(berta, at("listings", bike))["status"] == "sold_out");
  CHECK(get(berta, at("listings", lamps))["status"] == "paused");
  CHECK(get(berta, at("listings", later))["status"] == "published");
}

}  // namespace resalehub::testing::buying
