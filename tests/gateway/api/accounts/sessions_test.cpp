#include <catch2/catch.hpp>

#include "gateway/gateway_settings.hpp"
#include "tests/support/gateway_fixture.hpp"

using namespace resalehub;
using namespace resalehub::testing;

namespace {

json signup_body(const std::string& name) {
  return {{"email", name + "@example.com"},
          {"password", "a long password"},
          {"display_name", name}};
}

}  // namespace

TEST_CASE("a wrong password and an unknown address give the same response") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const auto wrong = api.call("POST", "/v1/auth/login",
                              {.body = {{"email", anna.email}, {"password", "not hers"}}});
  const auto unknown = api.call("POST", "/v1/auth/login",
                                {.body = {{"email", "b@example.com"}, {"password", "not hers"}}});
  const auto odd = api.call("POST", "/v1/auth/login",
                            {.body = {{"email", "no address"}, {"password", "not hers"}}});
  CHECK(wrong.status == 401);
  CHECK(wrong.code() == "unauthenticated");
  CHECK(unknown.text == wrong.text);
  CHECK(odd.text == wrong.text);
}

TEST_CASE("an address has one account, and a repeated sign-up the same response") {
  gateway_fixture api;
  const auto first =
      api.call("POST", "/v1/auth/signup", {.key = "k1", .body = signup_body("anna")});
  REQUIRE(first.status == 201);
  const auto again =
      api.call("POST", "/v1/auth/signup", {.key = "k1", .body = signup_body("anna")});
  CHECK(again.status == 201);
  CHECK(again.text == first.text);
  CHECK(again.fields.at("Idempotent-Replayed") == "true");
  auto other_password = signup_body("anna");
  other_password["password"] = "a longer password";
  CHECK(api.call("POST", "/v1/auth/signup", {.key = "k1", .body = other_password}).code() ==
        "idempotency_key_reused");
  CHECK(api.call("POST", "/v1/auth/signup", {.key = "k2", .body = signup_body("anna")}).code() ==
        "already_exists");
}

TEST_CASE("two people may sign up with the same idempotency key") {
  gateway_fixture api;
  for (const auto* name : {"anna", "berta"}) {
    const auto made = api.call("POST", "/v1/auth/signup", {.key = "1", .body = signup_body(name)});
    CHECK(made.status == 201);
    CHECK(made.body["user"]["display_name"] == name);
  }
}

TEST_CASE("white space around an e-mail address is ignored") {
  gateway_fixture api;
  auto body = signup_body("anna");
  body["email"] = " Anna@example.com\n";
  const auto made = api.call("POST", "/v1/auth/signup", {.key = "1", .body = body});
  CHECK(made.body["user"]["email"] == "anna@example.com");
  const json login = {{"email", "anna@example.com "}, {"password", "a long password"}};
  CHECK(api.call("POST", "/v1/auth/login", {.body = login}).status == 200);
}

TEST_CASE("a refresh token continues a session; reusing an old one later ends it") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const auto fresh =
      api.call("POST", "/v1/auth/refresh", {.body = {{"refresh_token", anna.refresh}}});
  REQUIRE(fresh.status == 200);
  const std::string token = fresh.body["access_token"];
  CHECK(api.call("GET", "/v1/me", {.token = token}).status == 200);
  const auto other_tab =
      api.call("POST", "/v1/auth/refresh", {.body = {{"refresh_token", anna.refresh}}});
  CHECK(other_tab.text == fresh.text);
  api.clock.at = api.clock.at + milliseconds{30'000};
  const auto old =
      api.call("POST", "/v1/auth/refresh", {.body = {{"refresh_token", anna.refresh}}});
  CHECK(old.status == 401);
  CHECK(old.code() == "session_revoked");
  api.run_ready_work();
  CHECK(api.call("GET", "/v1/me", {.token = token}).code() == "session_revoked");
  CHECK(api.call("POST", "/v1/auth/refresh",
                 {.body = {{"refresh_token", fresh.body["refresh_token"]}}})
            .code() == "session_revoked");
  CHECK(api.call("POST", "/v1/auth/refresh", {.body = {{"refresh_token", anna.token}}}).code() ==
        "unauthenticated");
}

TEST_CASE("after a logout the access token is refused, also where it was cached") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  REQUIRE(api.call("GET", "/v1/me", {.token = anna.token}).status == 200);
  const auto out = api.call("POST", "/v1/auth/logout", {.body = {{"refresh_token", anna.refresh}}});
  CHECK(out.status == 204);
  CHECK(out.text.empty());
  api.run_ready_work();
  CHECK(api.call("GET", "/v1/me", {.token = anna.token}).code() == "session_revoked");
}

TEST_CASE("a cached token is rechecked with its user at intervals") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  api.call("GET", "/v1/me", {.token = anna.token});
  const auto before = api.market.asked;
  api.call("GET", "/v1/me", {.token = anna.token});
  CHECK(api.market.asked == before + 1);
  api.clock.at = api.clock.at + milliseconds{31'000};
  api.call("GET", "/v1/me", {.token = anna.token});
  CHECK(api.market.asked == before + 3);
  api.clock.at = api.clock.at + milliseconds{930'000};
  CHECK(api.call("GET", "/v1/me", {.token = anna.token}).code() == "token_expired");
}

TEST_CASE("when users are unavailable, only recently checked sessions continue") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  api.call("GET", "/v1/listings", {.token = anna.token});
  api.market.unavailable.insert(kind_prefix{"usr"});
  api.clock.at = api.clock.at + milliseconds{31'000};
  CHECK(api.call("GET", "/v1/listings", {.token = anna.token}).status == 200);
  // A check that may fail must not use up the request's time.
  CHECK(api.market.unavailable_deadline - api.clock.steady_now() < milliseconds{500});
  api.clock.at = api.clock.at + milliseconds{31'000};
  const auto refused = api.call("GET", "/v1/listings", {.token = anna.token});
  CHECK(api.market.unavailable_deadline - api.clock.steady_now() > milliseconds{1500});
  CHECK(refused.status == 503);
  CHECK(refused.body["effect"] == "none");
}

TEST_CASE("the account response is not cacheable and has an ETag") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const auto me = api.call("GET", "/v1/me", {.token = anna.token});
  CHECK(me.body["email"] == anna.email);
  CHECK(me.text.find("argon2") == std::string::npos);
  CHECK(me.fields.at("Cache-Control") == "no-store");
  CHECK(me.fields.at("ETag") == "\"v" + std::to_string(me.body["version"].get<int>()) + "\"");
  CHECK(api.call("POST", "/v1/me/seller", {.token = anna.token}).body["status"] == "open");
  CHECK(api.call("POST", "/v1/me/seller", {.token = anna.token, .body = json::object()})
            .body["user_id"] == anna.id);
}

TEST_CASE("login and sign-up limits answer 429 with the waiting time") {
  auto options = gateway_fixture::fast_test_options();
  options.rates = gateway_options_of(*options.set).rates;
  gateway_fixture api{options};
  const request_parts login{.body = {{"email", "a@example.com"}, {"password", "x"}}};
  for (int i = 0; i < 5; ++i)
    CHECK(api.call("POST", "/v1/auth/login", login).code() == "unauthenticated");
  const auto refused = api.call("POST", "/v1/auth/login", login);
  CHECK(refused.code() == "rate_limited");
  CHECK(refused.fields.at("Retry-After") == "12");
  CHECK(refused.fields.at("RateLimit-Policy") == "\"login\";q=5;w=60");
  CHECK(refused.fields.at("RateLimit") == "\"login\";r=0;t=60");
  CHECK(api.call("GET", "/v1/listings").fields.at("RateLimit") == "\"read\";r=999;t=1");
}

TEST_CASE("wrong passwords from elsewhere do not keep a person out") {
  auto options = gateway_fixture::fast_test_options();
  options.rates[rate_class_index(rate_class::login)] = {.permits = 5, .window_s = 60};
  gateway_fixture api{options};
  const auto anna = api.sign_up("anna");
  const auto login = [&](const std::string& address, const std::string& password) {
    return api.call("POST", "/v1/auth/login",
                    {.body = {{"email", anna.email}, {"password", password}}, .address = address});
  };
  for (int i = 0; i < 5; ++i)
    CHECK(login("198.51.100." + std::to_string(i), "a guess").code() == "unauthenticated");
  CHECK(login("198.51.100.9", "a guess").code() == "rate_limited");
  CHECK(login("192.0.2.1", "a long password").status == 200);
}

// -- cookies --------------------------------------------------------------------------------------

namespace {

/// A browser: keeps the cookies and repeats the CSRF token, as the pages of the shop do.
struct browser {
  gateway_fixture& api;
  std::string cookies{};
  std::string csrf{};

  received_response call(const std::string& method, const std::string& target,
                         json body = json::value_t::discarded) {
    request_parts request{.body = std::move(body)};
    if (!cookies.empty()) request.fields["cookie"] = cookies;
    if (!csrf.empty()) request.fields["x-csrf-token"] = csrf;
    return api.call(method, target, request);
  }
  received_response sign_in(const std::string& name) {
    auto response =
        call("POST", "/v1/auth/login",
             {{"email", name + "@example.com"}, {"password", "a long password"}, {"cookie", true}});
    keep(response);
    return response;
  }
  void keep(const received_response& response) {
    cookies = "theme=dark; " + gateway_fixture::cookie_header(response);
    csrf = response.body.value("csrf_token", "");
  }
};

}  // namespace

TEST_CASE("a browser signs in by cookie and sends a CSRF token with each change") {
  gateway_fixture api;
  api.sign_up("anna");
  browser shop{api};
  const auto signed_in = shop.sign_in("anna");
  REQUIRE(signed_in.status == 200);
  CHECK(signed_in.body["user"]["display_name"] == "anna");
  CHECK(signed_in.body["expires_in"] == 300);
  CHECK_FALSE(signed_in.body.contains("access_token"));
  CHECK(signed_in.cookies.at("access_token")
            .ends_with("; Path=/; SameSite=Lax; Max-Age=300; HttpOnly"));
  CHECK(signed_in.cookies.at("refresh_token").ends_with("; HttpOnly"));
  CHECK(signed_in.cookies.at("csrf_token").starts_with(shop.csrf + "; Path=/"));
  CHECK(signed_in.cookies.at("csrf_token").find("HttpOnly") == std::string::npos);

  CHECK(shop.call("GET", "/v1/me").status == 200);
  CHECK(shop.call("POST", "/v1/me/seller").status == 200);
  const auto csrf = std::exchange(shop.csrf, "");
  CHECK(shop.call("GET", "/v1/me").status == 200);
  for (const auto* wrong : {"", "x"}) {
    shop.csrf = wrong;
    for (const auto* path : {"/v1/me/seller", "/v1/auth/refresh", "/v1/auth/logout"}) {
      const auto refused = shop.call("POST", path, json::object());
      CHECK(refused.status == 403);
      CHECK(refused.code() == "forbidden");
      CHECK(refused.cookies.empty());
    }
  }
  shop.csrf = csrf;
  const auto refreshed = shop.call("POST", "/v1/auth/refresh", json::object());
  REQUIRE(refreshed.status == 200);
  CHECK(refreshed.body["csrf_token"] == csrf);  // the other tabs keep theirs
  CHECK(refreshed.cookies.at("access_token") != signed_in.cookies.at("access_token"));
  shop.keep(refreshed);
  CHECK(shop.call("GET", "/v1/me").status == 200);

  const auto out = shop.call("POST", "/v1/auth/logout");
  CHECK(out.status == 204);
  for (const auto* name : {"access_token", "refresh_token", "csrf_token"})
    CHECK(out.cookies.at(name).starts_with("; "));
}

TEST_CASE("cookies are sent over TLS only if the server has a certificate") {
  auto options = gateway_fixture::fast_test_options();
  options.secure_cookies = true;
  gateway_fixture api{options};
  api.sign_up("anna");
  browser shop{api};
  for (const auto& [name, value] : shop.sign_in("anna").cookies)
    CHECK(value.find("; Secure") != std::string::npos);
}

TEST_CASE("a sign-up by cookie is repeated with the same cookies") {
  gateway_fixture api;
  auto body = signup_body("anna");
  body["cookie"] = true;
  const auto first = api.call("POST", "/v1/auth/signup", {.key = "k", .body = body});
  REQUIRE(first.status == 201);
  const auto again = api.call("POST", "/v1/auth/signup", {.key = "k", .body = body});
  CHECK(again.text == first.text);
  CHECK(again.cookies == first.cookies);
}

TEST_CASE("the access token in the header counts before the one in a cookie") {
  gateway_fixture api;
  api.sign_up("anna");
  const auto berta = api.sign_up("berta");
  browser shop{api};
  shop.sign_in("anna");
  const std::map<std::string, std::string> fields{{"cookie", shop.cookies}};
  CHECK(api.call("GET", "/v1/me", {.token = berta.token, .fields = fields}).body["id"] == berta.id);
  CHECK(api.call("POST", "/v1/me/seller", {.token = berta.token, .fields = fields}).status == 200);
}

TEST_CASE("an old token never hides a public page") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const std::string path = "/v1/listings/" + api.sell(anna, 1000, 1)["id"].get<std::string>();
  browser shop{api};
  shop.sign_in("anna");
  CHECK_FALSE(shop.call("GET", path).body["allowed_actions"].empty());

  SECTION("whose session has ended") {
    const auto sessions = api.call("GET", "/v1/auth/sessions", {.token = anna.token}).body["data"];
    REQUIRE(sessions.size() == 2);
    const std::string newest = sessions[0]["id"];
    CHECK(sessions[0]["current"] == false);
    CHECK(sessions[1]["current"] == true);
    const auto ended = "/v1/auth/sessions/" + newest;
    CHECK(api.call("DELETE", ended, {.token = anna.token}).status == 204);
    CHECK(api.call("DELETE", ended, {.token = anna.token}).status == 404);
    api.run_ready_work();
    const auto seen = shop.call("GET", path);
    CHECK(seen.status == 200);
    CHECK(seen.body["allowed_actions"].empty());
    CHECK(seen.fields.at("Cache-Control") == "no-store");
    CHECK(seen.cookies.at("refresh_token").starts_with("; "));
    CHECK(shop.call("GET", "/v1/me").status == 401);
  }
  SECTION("that has expired") {
    api.clock.at = api.clock.at + milliseconds{400'000};
    CHECK(api.call("GET", path, {.token = anna.token}).status == 200);
    const auto seen = shop.call("GET", path);
    CHECK(seen.status == 200);
    CHECK(seen.cookies.empty());  // the refresh token is still good
    CHECK(shop.call("GET", "/v1/me").code() == "token_expired");
  }
  SECTION("that another cluster has issued") {
    shop.cookies = "access_token=abc";
    CHECK(shop.call("GET", path).status == 200);
    CHECK(api.call("GET", path, {.token = "abc"}).status == 401);
  }
}

TEST_CASE("a new password ends the other sessions") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  browser shop{api};
  shop.sign_in("anna");
  const auto change = [&](const std::string& current) {
    return shop.call("POST", "/v1/me/password",
                     {{"current_password", current}, {"new_password", "a longer password"}});
  };
  const auto refused = change("a guess");
  CHECK(refused.status == 422);
  CHECK(refused.body["errors"][0]["pointer"] == "/current_password");
  CHECK(change("a long password").status == 204);
  api.run_ready_work();
  CHECK(shop.call("GET", "/v1/me").status == 200);
  CHECK(api.call("GET", "/v1/me", {.token = anna.token}).code() == "session_revoked");
  CHECK(shop.sign_in("anna").status == 401);
}

TEST_CASE("cookies are Secure if the client reaches a proxy over TLS") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const auto response =
      api.call("POST", "/v1/auth/login",
               {.body = {{"email", anna.email}, {"password", "a long password"}, {"cookie", true}},
                .uses_tls = true});
  REQUIRE(response.cookies.size() == 3);
  for (const auto& [name, value] : response.cookies)
    CHECK(value.find("; Secure") != std::string::npos);
}

TEST_CASE("password guesses from the owner's IPv6 network share one limit") {
  auto options = gateway_fixture::fast_test_options();
  options.rates[rate_class_index(rate_class::login)] = {.permits = 5, .window_s = 60};
  gateway_fixture api{options};
  const auto anna = api.sign_up("anna");
  const auto login = [&](const std::string& address, const std::string& password) {
    return api.call("POST", "/v1/auth/login",
                    {.body = {{"email", anna.email}, {"password", password}}, .address = address});
  };
  REQUIRE(login("2001:db8::1", "a long password").status == 200);
  for (int i = 2; i <= 5; ++i)
    CHECK(login("2001:db8::" + std::to_string(i), "a guess").code() == "unauthenticated");
  CHECK(login("2001:db8::6", "a guess").code() == "rate_limited");
  CHECK(login("2001:db8:0:1::1", "a guess").code() == "unauthenticated");
}
