#include "actors/accounts/user/user.hpp"
#include "tests/gateway/api/community/chat_fixture.hpp"

using namespace resalehub;
using namespace resalehub::testing;

namespace {

struct staff_fixture : chat_fixture {
  received_response post_as(const std::string& token, const std::string& path,
                            const json& body = json::object()) {
    return api.call("POST", path, {.token = token, .key = api.fresh_key(), .body = body});
  }
  received_response get_as(const std::string& token, const std::string& path) {
    return api.call("GET", path, {.token = token});
  }
  received_response act_on(const gateway_fixture::account& user, const std::string& step) {
    const bool has_reason = step == "ban" || step == "suspend";
    auto response = post_as(ada.token, "/v1/admin/users/" + user.id + "/" + step,
                            has_reason ? json{{"reason", "fraud"}} : json::object());
    api.run_ready_work();
    return response;
  }
  received_response log_in(const gateway_fixture::account& user) {
    return post_as("", "/v1/auth/login", {{"email", user.email}, {"password", "a long password"}});
  }
  received_response create_key(const std::string& scope) {
    return post_as(anna.token, "/v1/api-keys",
                   {{"name", "Sync"}, {"scopes", json::array({scope})}});
  }
  void advance(milliseconds by) { api.clock.at = api.clock.at + by; }

  gateway_fixture::account ada = api.sign_up_staff("ada", "administrator");
};

}  // namespace

TEST_CASE_METHOD(staff_fixture, "a ban ends sessions, keys, sockets and sales", "[access]") {
  const std::string key = create_key("orders:read").body["secret"];
  REQUIRE(get_as(key, "/v1/orders").status == 200);
  const auto socket = connect(anna);
  const auto reserve =
      "/v1/checkouts/" +
      post_as(bob.token, "/v1/checkouts", {{"listing_id", listing}, {"quantity", 1}})
          .body["id"]
          .get<std::string>() +
      "/reserve";
  CHECK(act_on(anna, "ban").body["standing"] == "banned");
  CHECK(get_as(anna.token, "/v1/me").code() == "session_revoked");
  CHECK(get_as(key, "/v1/orders").code() == "session_revoked");
  CHECK(socket.sender->closed == 4401);
  CHECK(post_as("", "/v1/auth/refresh", {{"refresh_token", anna.refresh}}).status == 401);
  CHECK(log_in(anna).code() == "account_suspended");
  CHECK(post_as(bob.token, reserve).status == 409);
  CHECK(get_as(ada.token, "/v1/admin/users?group=restricted").body["data"][0]["id"] == anna.id);

  act_on(anna, "reinstate");
  CHECK(get_as(anna.token, "/v1/me").code() == "session_revoked");
  anna.token = log_in(anna).body["access_token"];
  CHECK(post(anna, "1", "Back again").status == 201);
  CHECK(post_as(bob.token, reserve).status == 200);
}

TEST_CASE_METHOD(staff_fixture, "entities refuse a banned person whom a gateway still admits",
                 "[access]") {
  const std::string cart = post_as(bob.token, "/v1/carts").body["id"];
  post_as(bob.token, "/v1/carts/" + cart + "/items", {{"listing_id", listing}, {"quantity", 1}});
  const std::string checkout = post_as(bob.token, "/v1/checkouts", {{"cart_id", cart}}).body["id"];
  const std::string other = api.sell(anna, 500, 1)["id"];
  api.market.pushes = nullptr;
  act_on(bob, "ban");
  REQUIRE(get_as(bob.token, "/v1/me").status == 200);
  CHECK(post(bob, "1", "Hello").code() == "account_suspended");
  CHECK(post(anna, "2", "Hello").status == 201);
  room = post_as(bob.token, "/v1/rooms", {{"listing_id", other}}).body["id"];
  CHECK(post(bob, "3", "A new room").code() == "account_suspended");
  CHECK(post_as(bob.token, "/v1/checkouts/" + checkout + "/complete",
                {{"payment_method", "pm_card_visa"}})
            .code() == "account_suspended");
  act_on(anna, "ban");
  CHECK(post_as(anna.token, "/v1/listings/" + other + "/resume").code() == "account_suspended");
  advance(milliseconds{1000});
  CHECK(post(bob, "4", "Hello").code() == "session_revoked");
}

TEST_CASE_METHOD(staff_fixture, "the account refuses direct purchases, offers and questions",
                 "[access]") {
  const std::string checkout =
      post_as(bob.token, "/v1/checkouts", {{"listing_id", listing}, {"quantity", 1}}).body["id"];
  auto path = "/v1/listings/" + listing;
  json body;
  SECTION("a purchase without a cart") {
    path = "/v1/checkouts/" + checkout + "/complete";
    body["payment_method"] = "pm_card_visa";
  }
  SECTION("an offer") {
    path += "/offers";
    body["amount"] = {{"amount", 500}, {"currency", "EUR"}};
  }
  SECTION("a question") {
    path += "/questions";
    body["text"] = "Is it red?";
  }
  api.market.pushes = nullptr;
  act_on(bob, "suspend");
  REQUIRE(post_as(bob.token, "/v1/me/seller").status == 200);  // the gateway has missed it
  CHECK(post_as(bob.token, path, body).code() == "account_suspended");
  act_on(bob, "reinstate");
  CHECK(post_as(bob.token, path, body).status < 300);
}

TEST_CASE_METHOD(staff_fixture, "without a check for a second, no change is accepted", "[access]") {
  auto socket = connect(bob);
  api.market.unavailable = {user_id::kind};
  advance(milliseconds{999});
  CHECK(post(bob, "1", "Hello").status == 201);
  advance(milliseconds{1});
  CHECK(post(bob, "2", "Hello").code() == "shard_unavailable");
  api.send(socket, {{"v", 1},
                    {"id", "m"},
                    {"type", "chat.send"},
                    {"ch", channel},
                    {"data", {{"client_msg_id", "3"}, {"text", "Hello"}}}});
  CHECK(socket.take_messages().back()["data"]["code"] == "shard_unavailable");
  CHECK(get_as(bob.token, "/v1/rooms/" + room).body["last_seq"] == 1);
}

TEST_CASE_METHOD(staff_fixture, "a role counts at once, and staff cannot lock out staff",
                 "[access]") {
  api.market.pushes = nullptr;
  const auto set_roles = [&](const std::string& id, const json& roles) {
    return api
        .call("PUT", "/v1/admin/users/" + id + "/roles",
              {.token = ada.token, .body = {{"roles", roles}}})
        .status;
  };
  api.add_second_factor(bob);
  CHECK(set_roles(bob.id, json::array({"moderator"})) == 200);
  CHECK(get_as(bob.token, "/v1/admin/users?email=Anna@example.com").body["data"][0]["id"] ==
        anna.id);
  CHECK(act_on(bob, "ban").code() == "forbidden");
  CHECK(act_on(bob, "login-as").code() == "forbidden");
  CHECK(set_roles(ada.id, json::array()) == 403);
  CHECK(set_roles(bob.id, json::array()) == 200);
  CHECK(get_as(bob.token, "/v1/admin/users").code() == "forbidden");
}

TEST_CASE_METHOD(staff_fixture, "an API key is used, narrowed, rotated and revoked", "[access]") {
  CHECK(create_key("everything").code() == "validation_failed");
  const auto made = create_key("orders:read").body;
  const std::string first = made["secret"];
  const auto path = "/v1/api-keys/" + made["id"].get<std::string>();
  CHECK(get_as(anna.token, path).body["last_used_at"].is_null());
  CHECK(get_as(first, "/v1/orders").status == 200);
  CHECK(get_as(anna.token, path).body["last_used_at"] == made["created_at"]);
  CHECK(get_as("rk_" + anna.refresh.substr(3), "/v1/orders").code() == "unauthenticated");

  api.call("PATCH", path,
           {.token = anna.token, .body = {{"scopes", json::array({"messages:read"})}}});
  CHECK(get_as(first, "/v1/orders").code() == "forbidden");
  const std::string second = post_as(anna.token, path + "/rotate").body["secret"];
  advance(user::key_overlap - milliseconds{1});
  CHECK(get_as(first, "/v1/rooms").status == 200);
  advance(milliseconds{1});
  CHECK(get_as(first, "/v1/rooms").status == 401);
  CHECK(get_as(second, "/v1/rooms").status == 200);

  anna.token = log_in(anna).body["access_token"];
  CHECK(api.call("DELETE", path, {.token = anna.token}).status == 204);
  CHECK(get_as(second, "/v1/rooms").status == 401);
  for (std::size_t n = 0; n < user::api_keys_max; ++n) create_key("orders:read");
  CHECK(create_key("orders:read").code() == "limit_exceeded");
}

TEST_CASE_METHOD(staff_fixture, "support acts as a user openly and for a limited time",
                 "[access]") {
  const auto made = act_on(anna, "login-as").body;
  const std::string key = made["secret"];
  CHECK(get_as(key, "/v1/me").body["id"] == anna.id);
  CHECK(get_as(anna.token, "/v1/api-keys").body["data"][0]["for_support"] == true);
  CHECK_THAT(get_as(anna.token, "/v1/notifications").text, Catch::Contains("Support has opened"));
  CHECK(get_as(key, "/v1/events/stream").code() == "forbidden");
  CHECK(get_as(key, "/v1/me/export").code() == "forbidden");
  SECTION("the time is up") { advance(user::support_access_lifetime); }
  SECTION("the user revokes it") {
    api.call("DELETE", "/v1/api-keys/" + made["id"].get<std::string>(), {.token = anna.token});
  }
  SECTION("the agent signs out") {
    post_as("", "/v1/auth/logout", {{"refresh_token", ada.refresh}});
  }
  SECTION("the agent loses the role") {
    api.admin("PUT", "/admin/users/" + ada.id + "/roles", {.body = {{"roles", json::array()}}});
  }
  CHECK(get_as(key, "/v1/me").code() == "session_revoked");
}

TEST_CASE_METHOD(staff_fixture, "support that acts as a seller cannot sell anything cheaply",
                 "[access]") {
  const std::string key = act_on(anna, "login-as").body["secret"];
  const auto path = "/v1/listings/" + listing;
  const json cheap{{"price", {{"amount", 1}, {"currency", "EUR"}}}};
  CHECK(api.call("PATCH", path, {.token = key, .body = cheap}).code() == "forbidden");
  CHECK(post_as(key, path + "/pause").status == 200);
  CHECK(post_as(key, path + "/resume").code() == "forbidden");
}
