#include <catch2/catch.hpp>
#include <set>

#include "gateway/api/shared/routes.hpp"
#include "gateway/routing/admission/request_traits.hpp"
#include "gateway/routing/route_matcher.hpp"
#include "tests/support/gateway_fixture.hpp"

using namespace resalehub;
using namespace resalehub::testing;

namespace {

std::string id_of(const json& thing) { return thing["id"]; }

std::set<std::string> ids_of(const received_response& list) {
  std::set<std::string> out;
  for (const auto& one : list.body["data"]) out.insert(id_of(one));
  return out;
}

}  // namespace

TEST_CASE("a repeated create request returns the same listing; another body is refused") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  api.call("POST", "/v1/me/seller", {.token = anna.token});
  json body = {{"title", "A lamp"},
               {"description", ""},
               {"category", "home"},
               {"condition", "new"},
               {"price", {{"amount", 900}, {"currency", "EUR"}}},
               {"quantity", 1}};
  const auto first =
      api.call("POST", "/v1/listings", {.token = anna.token, .key = "k", .body = body});
  REQUIRE(first.status == 201);
  request_parts reordered{.token = anna.token, .key = "k"};
  reordered.raw_body =
      R"({ "quantity":1.0, "price":{"currency":"EUR","amount":900}, "condition":"new",
          "category":"home", "description":"", "title":"A lamp" })";
  const auto again = api.call("POST", "/v1/listings", reordered);
  CHECK(again.text == first.text);
  CHECK(again.fields.at("Idempotent-Replayed") == "true");
  body["title"] = "Another";
  CHECK(api.call("POST", "/v1/listings", {.token = anna.token, .key = "k", .body = body}).code() ==
        "idempotency_key_reused");
}

TEST_CASE("only sellers create listings, and drafts are visible only to their seller") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const auto berta = api.sign_up("berta");
  const json body = {{"title", "A lamp"},
                     {"description", ""},
                     {"category", "home"},
                     {"condition", "new"},
                     {"price", {{"amount", 900}, {"currency", "EUR"}}},
                     {"quantity", 1}};
  CHECK(api.call("POST", "/v1/listings", {.token = anna.token, .key = "k", .body = body}).code() ==
        "seller_not_ready");
  api.call("POST", "/v1/me/seller", {.token = anna.token});
  const auto made =
      api.call("POST", "/v1/listings", {.token = anna.token, .key = "k", .body = body});
  const auto path = "/v1/listings/" + id_of(made.body);
  CHECK(api.call("GET", path, {.token = berta.token}).code() == "not_found");
  CHECK(api.call("GET", path).code() == "not_found");
  CHECK(api.call("GET", path, {.token = anna.token}).status == 200);
  CHECK(api.call("DELETE", path, {.token = berta.token}).code() == "not_found");
}

TEST_CASE("an unchanged resource is answered with 304") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const std::string path = "/v1/users/" + anna.id;
  const auto first = api.call("GET", path);
  CHECK(first.fields.at("Vary") == "Authorization, Cookie");
  const std::map<std::string, std::string> known{{"if-none-match", first.fields.at("ETag")}};
  const auto again = api.call("GET", path, {.fields = known});
  CHECK(again.status == 304);
  CHECK(again.text.empty());
  for (const auto* name : {"ETag", "Cache-Control", "Vary"})
    CHECK(again.fields.at(name) == first.fields.at(name));
  CHECK(api.call("GET", path + "x", {.fields = known}).status == 404);
  REQUIRE(api.call("PATCH", "/v1/me", {.token = anna.token, .body = {{"display_name", "Annie"}}})
              .status == 200);
  CHECK(api.call("GET", path, {.fields = known}).status == 200);
}

TEST_CASE("an unchanged cart is sent in full, because its prices may have changed") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const auto listing = api.sell(anna, 1000, 1);
  const auto bob = api.sign_up("bob");
  const std::string path =
      "/v1/carts/" +
      api.call("POST", "/v1/carts", {.token = bob.token}).body["id"].get<std::string>();
  const auto filled = api.call("POST", path + "/items",
                               {.token = bob.token,
                                .key = api.fresh_key(),
                                .body = {{"listing_id", listing["id"]}, {"quantity", 1}}});
  REQUIRE(filled.status == 200);
  const auto seen = api.call(
      "GET", path, {.token = bob.token, .fields = {{"if-none-match", filled.fields.at("ETag")}}});
  CHECK(seen.status == 200);
  CHECK(seen.fields.at("ETag") == filled.fields.at("ETag"));
}

TEST_CASE("If-Match with an old version is refused, with the current one accepted") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const auto listing = api.sell(anna, 1000, 3);
  const auto path = "/v1/listings/" + id_of(listing);
  const auto seen = api.call("GET", path);
  CHECK(seen.fields.at("Cache-Control") == "public, no-cache");
  const json change = {{"title", "A better bicycle"}};
  CHECK(api.call("PATCH", path,
                 {.token = anna.token, .body = change, .fields = {{"if-match", "\"v999\""}}})
            .code() == "version_conflict");
  const auto changed = api.call(
      "PATCH", path,
      {.token = anna.token, .body = change, .fields = {{"if-match", seen.fields.at("ETag")}}});
  CHECK(changed.status == 200);
  CHECK(changed.body["title"] == "A better bicycle");
  CHECK(changed.fields.at("ETag") != seen.fields.at("ETag"));
  CHECK(api.call("POST", path + "/close", {.token = anna.token}).status == 200);
  CHECK(api.call("POST", path + "/publish", {.token = anna.token}).code() == "invalid_transition");
}

TEST_CASE("browsing lists published listings in order, filtered, without duplicates") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const auto berta = api.sign_up("berta");
  std::set<std::string> all;
  for (int i = 0; i < 7; ++i) all.insert(id_of(api.sell(anna, 1000 + 100 * i, 1)));
  const auto hers = id_of(api.sell(berta, 5000, 1));
  std::set<std::string> found;
  std::int64_t price = 0;
  std::string target = "/v1/listings?sort=price&limit=3&price[lte]=1600";
  int pages = 0;
  while (true) {
    const auto page = api.call("GET", target);
    CAPTURE(page.text);
    REQUIRE(page.status == 200);
    for (const auto& one : page.body["data"]) {
      CHECK(one["price"]["amount"] >= price);
      price = one["price"]["amount"];
      CHECK(found.insert(id_of(one)).second);
    }
    ++pages;
    if (!page.body["page"]["has_more"]) {
      CHECK(page.body["page"]["next_cursor"].is_null());
      break;
    }
    const auto link = page.fields.at("Link");
    CHECK(link.ends_with(">; rel=\"next\""));
    target = link.substr(1, link.find('>') - 1);
  }
  CHECK(pages == 3);
  CHECK(found == all);
  CHECK(ids_of(api.call("GET", "/v1/listings?seller_id=" + berta.id)) ==
        std::set<std::string>{hers});
  CHECK(ids_of(api.call("GET", "/v1/listings?category=other")).empty());
  CHECK(api.call("GET", "/v1/listings?sort=-price").body["data"][0]["id"] == hers);
  CHECK(api.call("GET", "/v1/listings?seller_id=x").code() == "invalid_parameter");
}

TEST_CASE("a listing names a category of the tree, and a filter includes subcategories") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const auto city = id_of(api.sell(anna, 1000, 1, {{"category", "bikes.city"}}));
  const auto any = id_of(api.sell(anna, 1000, 1));
  CHECK(ids_of(api.call("GET", "/v1/listings?category=bikes")) == std::set<std::string>{city, any});
  for (const auto* sort : {"-published_at", "-created_at", "price"})
    CHECK(ids_of(api.call("GET", "/v1/listings?category=bikes.city&sort=" + std::string{sort})) ==
          std::set<std::string>{city});
  CHECK(ids_of(api.call("GET", "/v1/listings?category=&condition=")).size() == 2);

  const auto refused = api.call("PATCH", "/v1/listings/" + any,
                                {.token = anna.token, .body = {{"category", "Bikes"}}});
  CHECK(refused.status == 422);
  CHECK(refused.body["errors"][0]["pointer"] == "/category");
  CHECK(api.call("GET", "/v1/categories").body["currency"] == "EUR");
  const auto tree = api.call("GET", "/v1/categories").body["data"];
  CHECK(tree[0]["names"]["de"] == "Fahrräder");
  CHECK(tree[0]["children"][0]["id"] == "bikes.city");
}

TEST_CASE("prices are compared within one currency") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const auto sell = [&](std::int64_t amount, const std::string& currency) {
    return id_of(api.sell(anna, 1, 1, {{"price", {{"amount", amount}, {"currency", currency}}}}));
  };
  const auto cheap = sell(900, "EUR");
  const auto yen = sell(1500, "JPY");
  const auto dear = sell(2000, "EUR");
  const auto sorted = api.call("GET", "/v1/listings?sort=price").body["data"];
  REQUIRE(sorted.size() == 2);
  CHECK(id_of(sorted[0]) == cheap);
  CHECK(id_of(sorted[1]) == dear);
  CHECK(ids_of(api.call("GET", "/v1/listings?price[gte]=1000")) == std::set<std::string>{dear});
  for (const auto* query :
       {"currency=JPY", "currency=JPY&sort=-price", "currency=JPY&price[lte]=1500"})
    CHECK(ids_of(api.call("GET", "/v1/listings?" + std::string{query})) ==
          std::set<std::string>{yen});
  CHECK(ids_of(api.call("GET", "/v1/listings")).size() == 3);
  CHECK(api.call("GET", "/v1/listings?currency=euro").code() == "invalid_parameter");
}

TEST_CASE("listings are sorted by publication unless the client asks for another order") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  std::vector<std::string> ids;
  for (int i = 0; i < 3; ++i) {
    ids.push_back(id_of(api.sell(anna, 1000, 1)));
    api.clock.at = api.clock.at + milliseconds{1000};
  }
  const auto listed = api.call("GET", "/v1/listings").body["data"];
  REQUIRE(listed.size() == 3);
  CHECK(id_of(listed[0]) == ids[2]);
  CHECK(api.call("GET", "/v1/listings?sort=-published_at").body["data"] == listed);
}

TEST_CASE("a filtered page is full while there is more, and the last one says so") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  for (int i = 0; i < 60; ++i)
    api.sell(
        anna, 1000, 1,
        {{"title", "Bicycle " + std::to_string(i)}, {"condition", i % 10 == 0 ? "poor" : "good"}});
  const auto first = api.call("GET", "/v1/listings?condition=poor&limit=4");
  CHECK(first.body["data"].size() == 4);
  CHECK(first.body["page"]["has_more"] == true);
  CHECK(first.body["page"].at("prev_cursor").is_null());
  const std::string cursor = first.body["page"]["next_cursor"];
  const auto last = api.call("GET", "/v1/listings?condition=poor&limit=2&cursor=" + cursor);
  CHECK(last.body["data"].size() == 2);
  CHECK(last.body["page"]["has_more"] == false);
}

TEST_CASE("a reservation does not get in the way of a seller who edits the listing") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const auto bob = api.sign_up("bob");
  const auto id = id_of(api.sell(anna, 1000, 2));
  const auto path = "/v1/listings/" + id;
  const auto tag = api.call("GET", path).fields.at("ETag");
  const auto checkout =
      api.call("POST", "/v1/checkouts",
               {.token = bob.token, .key = "c", .body = {{"listing_id", id}, {"quantity", 1}}});
  REQUIRE(api.call("POST", "/v1/checkouts/" + id_of(checkout.body) + "/reserve",
                   {.token = bob.token, .key = "r"})
              .status == 200);
  const auto seen = api.call("GET", path, {.fields = {{"if-none-match", tag}}});
  CHECK(seen.status == 200);  // what is available has changed
  CHECK(seen.body["available"] == 1);
  CHECK(seen.fields.at("ETag") == tag);
  const auto changed =
      api.call("PATCH", path,
               {.token = anna.token, .body = {{"title", "Red"}}, .fields = {{"if-match", tag}}});
  CHECK(changed.status == 200);
  CHECK(changed.fields.at("ETag") != tag);
  CHECK(changed.fields.at("ETag") ==
        "\"v" + std::to_string(changed.body["version"].get<int>()) + "\"");
}

TEST_CASE("a cursor belongs to one list and survives the removal of its listing") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  for (int i = 0; i < 4; ++i) api.sell(anna, 1000 + i, 1);
  const auto page = api.call("GET", "/v1/listings?sort=price&limit=2");
  const std::string cursor = page.body["page"]["next_cursor"];
  CHECK(api.call("GET", "/v1/listings?sort=-price&limit=2&cursor=" + cursor).code() ==
        "invalid_cursor");
  CHECK(api.call("GET", "/v1/listings?sort=price&cursor=" + cursor + "A").code() ==
        "invalid_cursor");
  const std::string last = page.body["data"][1]["id"];
  CHECK(api.call("DELETE", "/v1/listings/" + last, {.token = anna.token}).status == 200);
  const auto rest = api.call("GET", "/v1/listings?sort=price&limit=2&cursor=" + cursor);
  CHECK(rest.body["data"].size() == 2);
  CHECK(rest.body["data"][0]["price"]["amount"] == 1002);
  api.clock.at = api.clock.at + milliseconds{25LL * 3600 * 1000};
  const auto late = api.call("GET", "/v1/listings?sort=price&limit=2&cursor=" + cursor);
  CHECK(late.status == 410);
  CHECK(late.code() == "cursor_expired");
}

TEST_CASE("a selective filter reads a bounded number of rows") {
  auto options = gateway_fixture::fast_test_options();
  options.list_rows_max = 3;
  gateway_fixture api{options};
  const auto anna = api.sign_up("anna");
  for (int i = 0; i < 5; ++i) api.sell(anna, 1000 + i, 1);
  const auto page = api.call("GET", "/v1/me/listings?condition=poor", {.token = anna.token});
  CHECK(page.body["data"].empty());
  CHECK(page.body["page"]["has_more"] == true);
  const auto next = api.call("GET",
                             "/v1/me/listings?condition=poor&cursor=" +
                                 page.body["page"]["next_cursor"].get<std::string>(),
                             {.token = anna.token});
  CHECK(next.body["page"]["has_more"] == false);
}

TEST_CASE("a lookup by sku reads only its own rows, and a search reads rows in bulk") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const auto first = id_of(api.sell(anna, 1000, 1, {{"sku", "AB-17"}}));
  api.sell(api.sign_up("bob"), 1000, 1, {{"sku", "AB-17"}});
  constexpr int others = 420;
  for (int i = 0; i < others; ++i) {
    api.clock.at = api.clock.at + milliseconds{10};
    const json body{{"title", "Lamp " + std::to_string(i)},
                    {"description", "It shines."},
                    {"category", "bikes"},
                    {"quantity", 1},
                    {"condition", "good"},
                    {"price", {{"amount", 1000}, {"currency", "EUR"}}},
                    {"sku", "AB-17-" + std::to_string(i)}};
    REQUIRE(api.call("POST", "/v1/listings",
                     {.token = anna.token, .key = api.fresh_key(), .body = body})
                .status == 201);
  }
  const auto find = [&](const std::string& query) {
    api.market.scans = api.market.rows_listed = 0;
    return api.call("GET", "/v1/me/listings?" + query, {.token = anna.token}).body["data"];
  };
  const auto found = find("sku=AB-17");
  REQUIRE(found.size() == 1);
  CHECK(id_of(found[0]) == first);
  CHECK(api.market.rows_listed < 5);
  CHECK(find("sku=AB-1").empty());
  CHECK(find("sku=AB-17&status=draft").empty());

  api.market.is_filled_in = false;
  CHECK(find("sku=AB-17") == found);
  CHECK(find("q=AB-17-419").size() == 1);
  CHECK(api.market.scans < others / 3);
}

TEST_CASE("a scan of a person's own rows waits behind buyers") {
  const route_matcher routes{api_resources(), listener::public_api};
  const auto is_background = [&](const std::string& path, const std::string& query) {
    http_request request;
    request.query = query;
    return urgency_of(*routes.match(http_method::get, path)->row, request) == urgency::background;
  };
  for (const auto* query : {"q=AB-17", "limit=1&%71=AB-17", "status=expired"})
    CHECK(is_background("/v1/me/listings", query));
  for (const auto* query : {"", "sku=AB-17", "q=", "unknown=1"})
    CHECK_FALSE(is_background("/v1/me/listings", query));
  CHECK(is_background("/v1/orders", "q=lamp"));
  CHECK_FALSE(is_background("/v1/orders", "role=seller"));
  CHECK_FALSE(is_background("/v1/search", "q=lamp"));
  for (const auto* path : {"/v1/me/listings/count", "/v1/me/seller/sales.csv", "/v1/messages"})
    CHECK(is_background(path, ""));
}

TEST_CASE("a seller can list their listings in all states or in one") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const auto a = id_of(api.sell(anna, 1000, 1));
  const auto b = id_of(api.sell(anna, 2000, 1));
  api.call("POST", "/v1/listings/" + a + "/pause", {.token = anna.token});
  CHECK(ids_of(api.call("GET", "/v1/me/listings", {.token = anna.token})) ==
        std::set<std::string>{a, b});
  CHECK(ids_of(api.call("GET", "/v1/me/listings?status=paused", {.token = anna.token})) ==
        std::set<std::string>{a});
  CHECK(ids_of(api.call("GET", "/v1/listings")) == std::set<std::string>{b});
  CHECK(ids_of(api.call("GET", "/v1/me/listings?sort=price&price[gte]=1500&category=bikes",
                        {.token = anna.token})) == std::set<std::string>{b});
  CHECK(ids_of(api.call("GET", "/v1/listings?sort=price&seller_id=" + anna.id)) ==
        std::set<std::string>{b});
}

TEST_CASE("a purchase, from the cart to the order on both sides") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const auto bob = api.sign_up("bob");
  const auto listing = api.sell(anna, 4500, 2);

  const auto cart = api.call("POST", "/v1/carts", {.token = bob.token});
  REQUIRE(cart.status == 201);
  CHECK(api.call("POST", "/v1/carts", {.token = bob.token}).status == 200);
  const auto path = "/v1/carts/" + id_of(cart.body);
  const json item = {{"listing_id", id_of(listing)}, {"quantity", 1}};
  CHECK(api.call("POST", path + "/items",
                 {.token = bob.token,
                  .key = "i0",
                  .body = {{"listing_id", "lst_nothing"}, {"quantity", 1}}})
            .code() == "not_found");
  const auto added =
      api.call("POST", path + "/items", {.token = bob.token, .key = "i1", .body = item});
  REQUIRE(added.status == 200);
  CHECK(api.call("GET", path, {.token = anna.token}).code() == "not_found");

  api.call("PATCH", "/v1/listings/" + id_of(listing),
           {.token = anna.token, .body = {{"price", {{"amount", 4400}, {"currency", "EUR"}}}}});
  const auto repriced = api.call("GET", path, {.token = bob.token});
  CHECK(repriced.body["problems"][0]["code"] == "price_changed");
  CHECK(repriced.body["totals"]["items"]["amount"] == 4400);

  const auto checkout =
      api.call("POST", "/v1/checkouts",
               {.token = bob.token, .key = "c1", .body = {{"cart_id", id_of(cart.body)}}});
  CAPTURE(checkout.text);
  REQUIRE(checkout.status == 201);
  const auto buying = "/v1/checkouts/" + id_of(checkout.body);
  const auto reserved = api.call("POST", buying + "/reserve", {.token = bob.token, .key = "r1"});
  CHECK(reserved.body["status"] == "reserved");
  CHECK(api.call("POST", buying + "/complete",
                 {.token = bob.token,
                  .key = "p1",
                  .body = {{"payment_method", "pm_card_visa_chargeDeclined"}}})
            .status == 402);
  const auto paid =
      api.call("POST", buying + "/complete",
               {.token = bob.token, .key = "p2", .body = {{"payment_method", "pm_card_visa"}}});
  CAPTURE(paid.text);
  REQUIRE(paid.status == 200);
  CHECK(paid.body["status"] == "completed");
  const auto order = paid.body["order_ids"][0].get<std::string>();

  // The facts have changed; the repeated requests have their first answers all the same.
  api.call("DELETE", "/v1/listings/" + id_of(listing), {.token = anna.token});
  const auto added_again =
      api.call("POST", path + "/items", {.token = bob.token, .key = "i1", .body = item});
  CHECK(added_again.text == added.text);
  const auto started_again =
      api.call("POST", "/v1/checkouts",
               {.token = bob.token, .key = "c1", .body = {{"cart_id", id_of(cart.body)}}});
  CHECK(started_again.text == checkout.text);
  CHECK(started_again.fields.at("Idempotent-Replayed") == "true");

  CHECK(api.call("GET", "/v1/orders/" + order, {.token = bob.token}).status == 200);
  CHECK(api.call("GET", "/v1/orders/" + order, {.token = api.sign_up("eve").token}).code() ==
        "not_found");
  CHECK(ids_of(api.call("GET", "/v1/orders", {.token = bob.token})) ==
        std::set<std::string>{order});
  CHECK(ids_of(api.call("GET", "/v1/orders?role=seller", {.token = anna.token})) ==
        std::set<std::string>{order});
  const auto captures = api.admin("GET", "/sandbox/payments");
  CHECK(captures.body["data"].size() == 1);
  CHECK(captures.body["data"][0]["amount"]["amount"] == 4400);
  CHECK(api.call("DELETE", buying, {.token = bob.token}).code() == "checkout_completed");
}

TEST_CASE("every response with a cart shows the same prices, problems and totals") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const auto bob = api.sign_up("bob");
  const auto bicycle = api.sell(anna, 4500, 5);
  const auto lamp = api.sell(anna, 1000, 5);
  const auto path = "/v1/carts/" + id_of(api.call("POST", "/v1/carts", {.token = bob.token}).body);
  const auto add = [&](const json& listing, const std::string& key) {
    return api.call("POST", path + "/items",
                    {.token = bob.token,
                     .key = key,
                     .body = {{"listing_id", id_of(listing)}, {"quantity", 1}}});
  };
  const auto change = [&](json body) {
    return api.call("PATCH", path + "/items/1", {.token = bob.token, .body = std::move(body)});
  };
  add(bicycle, "a");
  const json cheaper = {{"amount", 2500}, {"currency", "EUR"}};
  api.call("PATCH", "/v1/listings/" + id_of(bicycle),
           {.token = anna.token, .body = {{"price", cheaper}}});

  const auto added = add(lamp, "b");
  CHECK(added.body["problems"][0]["code"] == "price_changed");
  CHECK(added.body["totals"]["items"]["amount"] == 3500);
  CHECK(added.text == api.call("GET", path, {.token = bob.token}).text);
  CHECK(added.text == api.call("POST", "/v1/carts", {.token = bob.token}).text);
  CHECK(added.body["lines"][0]["seller"]["id"] == anna.id);

  CHECK(change({{"unit_price", {{"amount", 1}, {"currency", "EUR"}}}}).code() == "price_changed");
  CHECK(change(json::object()).status == 422);
  const auto accepted = change({{"unit_price", cheaper}});
  CHECK(accepted.status == 200);
  CHECK(accepted.body["problems"].empty());
  const auto too_many = change({{"quantity", 6}});
  CHECK(too_many.body["problems"][0]["code"] == "insufficient_stock");
  CHECK(too_many.body["totals"]["items"]["amount"] == 1000);
  CHECK(add(lamp, "b").text == added.text);  // a retry gets the stored response
}

TEST_CASE("a buyer who begins again takes over their own reservation of the last item") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const auto bob = api.sign_up("bob");
  const auto listing = api.sell(anna, 4500, 1);
  const auto start = [&](const gateway_fixture::account& buyer) {
    return api.call("POST", "/v1/checkouts",
                    {.token = buyer.token,
                     .key = api.fresh_key(),
                     .body = {{"listing_id", id_of(listing)}, {"quantity", 1}}});
  };
  const auto reserve = [&](const received_response& checkout) {
    return api.call("POST", "/v1/checkouts/" + id_of(checkout.body) + "/reserve",
                    {.token = bob.token, .key = api.fresh_key()});
  };
  const auto first = start(bob);
  REQUIRE(reserve(first).status == 200);
  api.clock.at = api.clock.at + milliseconds{1'000};
  const auto second = start(bob);
  REQUIRE(second.status == 201);
  CHECK(start(api.sign_up("eve")).code() == "insufficient_stock");
  CHECK(reserve(second).body["status"] == "reserved");

  const auto all = api.call("GET", "/v1/checkouts", {.token = bob.token});
  REQUIRE(all.body["data"].size() == 2);
  CHECK(all.body["data"][0]["id"] == second.body["id"]);
  CHECK(all.body["data"][0]["status"] == "reserved");
  CHECK(all.body["data"][1]["status"] == "cancelled");
  CHECK(api.call("GET", "/v1/checkouts", {.token = anna.token}).body["data"].empty());
}

TEST_CASE("an item for nothing is bought without a payment") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const auto bob = api.sign_up("bob");
  const auto listing = api.sell(anna, 0, 1);
  const auto checkout = api.call(
      "POST", "/v1/checkouts",
      {.token = bob.token, .key = "c", .body = {{"listing_id", id_of(listing)}, {"quantity", 1}}});
  const auto bought = api.call("POST", "/v1/checkouts/" + id_of(checkout.body) + "/complete",
                               {.token = bob.token, .key = "p", .body = json::object()});
  CHECK(bought.body["status"] == "completed");
  CHECK(bought.body["order_ids"].size() == 1);
  CHECK(api.admin("GET", "/sandbox/payments").body["data"].empty());
}

TEST_CASE("a checkout of unavailable listings is refused") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const auto bob = api.sign_up("bob");
  const auto listing = api.sell(anna, 4500, 1);
  const auto start = [&](const std::string& token, json body) {
    return api.call("POST", "/v1/checkouts",
                    {.token = token, .key = api.fresh_key(), .body = std::move(body)});
  };
  CHECK(start(bob.token, {{"listing_id", id_of(listing)}, {"quantity", 2}}).code() ==
        "insufficient_stock");
  CHECK(start(anna.token, {{"listing_id", id_of(listing)}, {"quantity", 1}}).code() == "forbidden");
  CHECK(start(bob.token, {{"listing_id", bob.id}, {"quantity", 1}}).code() == "not_found");
  CHECK(start(bob.token, {{"cart_id", "crt_00000000000000000000000000000"}}).code() == "not_found");
  CHECK(start(bob.token, json::object()).status == 422);
  CHECK(start(bob.token, {{"listing_id", id_of(listing)}}).status == 422);
  CHECK(start(bob.token, {{"listing_id", id_of(listing)}, {"quantity", 0}}).status == 422);
  api.call("POST", "/v1/listings/" + id_of(listing) + "/close", {.token = anna.token});
  CHECK(start(bob.token, {{"listing_id", id_of(listing)}, {"quantity", 1}}).code() == "not_found");
}
