// Every route against every kind of caller. Each request has an unknown parameter, which is checked
// right after the access: so `unknown_parameter` means "admitted", and no request has an effect.
// tests/process/gateway/test_bad_requests.py checks that admitted callers do not reach foreign
// objects.

#include <catch2/catch.hpp>

#include "gateway/api/shared/routes.hpp"
#include "tests/support/gateway_fixture.hpp"

using namespace resalehub;
using namespace resalehub::testing;

namespace {

/// Returns the token of each kind of caller.
std::map<std::string, std::string> make_callers(gateway_fixture& api) {
  std::map<std::string, std::string> tokens{{"anonymous", ""}};
  std::map<std::string, gateway_fixture::account> people;
  for (const auto* name : {"buyer", "seller", "other_seller", "suspended", "banned", "deleted"})
    people[name] = api.sign_up(name);
  people["moderator"] = api.sign_up_staff("mona", "moderator");
  people["support"] = api.sign_up_staff("sue", "support");
  people["administrator"] = api.sign_up_staff("ada", "administrator");
  for (const auto& [name, one] : people) tokens[name] = one.token;
  for (const auto* name : {"seller", "other_seller", "suspended", "banned", "deleted"})
    api.sell(people[name], 100, 1);
  const auto as_administrator = [&](const std::string& path, const json& body) {
    const auto response =
        api.call("POST", path, {.token = tokens["administrator"], .key = "k", .body = body});
    REQUIRE(response.status < 300);
    return response.body;
  };
  const std::string users = "/v1/admin/users/";
  as_administrator(users + people["suspended"].id + "/suspend", {{"reason", "spam"}});
  as_administrator(users + people["banned"].id + "/ban", {{"reason", "fraud"}});
  tokens["acting_support"] =
      as_administrator(users + people["seller"].id + "/login-as", json::object())["secret"];
  tokens["key"] = as_administrator(
      "/v1/api-keys",
      {{"name", "k"}, {"scopes", json::array({"orders:read", "listings:write"})}})["secret"];
  tokens["guest"] = api.call("POST", "/v1/auth/guest").body["access_token"];

  const auto deleted = *id_from_text<user_id>(people["deleted"].id);
  api.market.send({.to = deleted,
                   .by = deleted,
                   .body = packed_as<std::variant<erase_person>>(erase_person{deleted})});
  api.run_ready_work();
  return tokens;
}

std::string expected_code(const route& row, const std::string& caller) {
  const auto admitted_if = [](bool condition, const char* refusal) {
    return condition ? "unknown_parameter" : refusal;
  };
  const bool reads = row.at.method == http_method::get;
  if (row.caller == access::anonymous || row.caller == access::optional_sign_in)
    return "unknown_parameter";
  if (caller == "anonymous") return "unauthenticated";
  if (caller == "guest")
    return admitted_if(row.caller == access::signed_in_or_guest, "unauthenticated");
  if (caller == "banned" || caller == "deleted") return "session_revoked";
  if (row.is_for_staff())
    return admitted_if(caller == "administrator" || caller == name_of(row.caller) ||
                           (row.caller == access::staff && enum_from_name<staff_role>(caller)),
                       "forbidden");
  if (caller == "suspended") return admitted_if(reads || row.allows_suspended, "account_suspended");
  if (caller == "key")
    return admitted_if(row.scope == (reads ? "orders" : "listings"), "forbidden");
  if (caller == "acting_support")
    return admitted_if(
        !row.is_owner_only && (reads || row.at.pattern == "/v1/listings/{id}/pause" ||
                               row.at.pattern.starts_with("/v1/carts")),
        "forbidden");
  return "unknown_parameter";
}

}  // namespace

TEST_CASE("every route answers every kind of caller as its row says", "[access]") {
  gateway_fixture api;
  const auto callers = make_callers(api);
  for (const auto& group : api_resources())
    for (const auto& row : group.routes) {
      const std::string method{name_of(row.at.method)};
      std::string target{row.at.pattern};
      std::erase_if(target, [](char c) { return c == '{' || c == '}'; });
      CAPTURE(method, row.at.pattern);
      CHECK(row.is_for_staff() == row.at.pattern.starts_with("/v1/admin/"));
      if (row.at.pattern.starts_with("/admin/")) CHECK(row.served_on == listener::admin);
      if (row.served_on == listener::admin) continue;
      for (const auto& [caller, token] : callers) {
        CAPTURE(caller);
        CHECK(api.call(method, target + "?probe=1", {.token = token}).code() ==
              expected_code(row, caller));
      }
    }
}
