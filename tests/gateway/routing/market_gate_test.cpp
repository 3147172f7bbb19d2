// The gate of a closed market. As in access_matrix_test.cpp, `unknown_parameter` means "admitted".
// tests/process/membership/test_closed_walk.py searches the responses for content.

#include <boost/asio/post.hpp>
#include <catch2/catch.hpp>
#include <set>

#include "gateway/api/shared/routes.hpp"
#include "tests/gateway/api/community/chat_fixture.hpp"

using namespace resalehub;
using namespace resalehub::testing;

namespace {

struct gated_market : chat_fixture {
  using enum market::admission;

  void set_rules(const market::membership_settings& rules) {
    auto document = api.settings.current()->document();
    document.membership.emplace(rules);
    api.settings.install(document, api.settings.current()->revision() + 1);
  }
  void decide_on(const gateway_fixture::account& person, const std::string& decision) {
    const auto path = "/v1/admin/members/" + person.id + "/" + decision;
    REQUIRE(api.call("POST", path, {.token = staff.token}).status == 200);
    api.run_ready_work();
  }
  /// Sends a request to every route that is not for staff. An empty token is a visitor.
  void check_circles(const std::string& token, const std::set<circle>& admitted) {
    for (const auto& group : api_resources())
      for (const auto& row : group.routes) {
        if (row.served_on == listener::admin || row.is_for_staff()) continue;
        if (token.empty() && row.caller >= access::signed_in) continue;
        const std::string method{name_of(row.at.method)};
        std::string target{row.at.pattern};
        std::erase_if(target, [](char c) { return c == '{' || c == '}'; });
        const auto* refusal = token.empty() ? "unauthenticated" : "members_only";
        const bool is_in = row.open_to == circle::everybody || admitted.contains(row.open_to);
        CAPTURE(method, target);
        CHECK(api.call(method, target + "?probe=1", {.token = token}).code() ==
              (is_in ? "unknown_parameter" : refusal));
      }
  }
  json watch(live_client& client, const std::string& name) {
    api.send(client, message("subscribe", name, json::object()));
    return client.take_messages().at(0);
  }
  void set_price(int amount) {
    const json body{{"price", {{"amount", amount}, {"currency", "EUR"}}}};
    REQUIRE(
        api.call("PATCH", "/v1/listings/" + listing, {.token = anna.token, .body = body}).status ==
        200);
    api.run_ready_work();
  }

  gateway_fixture::account staff = api.sign_up_staff("stella", "moderator");
  const std::set<circle> all{circle::viewers, circle::traders, circle::sellers, circle::buyers};
};

}  // namespace

TEST_CASE("every route says whom a closed market admits", "[membership]") {
  for (const auto& group : api_resources())
    for (const auto& row : group.routes) {
      INFO("Set `open_to` for " << row.at.pattern);
      CHECK(row.open_to != circle::unstated);
    }
}

TEST_CASE_METHOD(gated_market, "a closed market answers as each route's row says", "[membership]") {
  set_rules({.on = true, .look = approved});
  check_circles("", {});
  check_circles(bob.token, {});
  check_circles(staff.token, all);
  decide_on(bob, "approve");
  check_circles(bob.token, all);
  decide_on(bob, "remove");
  check_circles(bob.token, {});

  set_rules({.on = true, .list = approved});
  check_circles("", {circle::viewers, circle::buyers});
  check_circles(anna.token, {circle::viewers, circle::traders, circle::buyers});
  check_circles(bob.token, {circle::viewers});
  set_rules({.on = true, .buy = invited});
  check_circles(anna.token, {circle::viewers, circle::traders, circle::sellers});
  set_rules({.on = false, .look = approved});
  check_circles(bob.token, all);
}

TEST_CASE_METHOD(gated_market, "a node shows no listing before it has the settings",
                 "[membership]") {
  const bool do_settings_arrive = GENERATE(true, false);
  api.settings.set_loaded(false);
  // The request starts within these rounds of the loop, and then waits.
  const std::function<void(int)> after_rounds = [&](int rounds) {
    if (rounds > 0) return boost::asio::post(api.loop, [&, rounds] { after_rounds(rounds - 1); });
    set_rules({.on = true, .look = approved});
    api.settings.set_loaded(do_settings_arrive);
    api.clock.at = api.clock.at + std::chrono::minutes{1};
  };
  after_rounds(100);
  CHECK(api.call("GET", "/v1/listings/" + listing).code() ==
        (do_settings_arrive ? "unauthenticated" : "shard_unavailable"));
}

TEST_CASE_METHOD(gated_market, "a node that returns during a request checks its settings again",
                 "[membership]") {
  const std::string path = GENERATE(as<std::string>{}, "/v1/search", "/v1/listings", "/");
  const std::string news = GENERATE(as<std::string>{}, "unchanged", "closed", "unreadable");
  CAPTURE(path, news);
  const auto learn_news = [&] {
    if (news == "closed") set_rules({.on = true, .look = approved});
    if (news == "unreadable") api.clock.at = api.clock.at + std::chrono::minutes{1};
    else api.settings.clear_doubts(api.settings.doubt_count());
  };
  // The request has read its data within these rounds of the loop, and then waits.
  const std::function<void(int)> after_rounds = [&](int rounds) {
    if (rounds == 0) return learn_news();
    boost::asio::post(api.loop, [&, rounds] { after_rounds(rounds - 1); });
  };
  api.market.before_rows = [&] {
    api.settings.add_doubt();
    after_rounds(1000);
  };
  const auto response = api.call("GET", path, {.fields = {{"accept", "text/html, */*"}}});
  CHECK(response.text.contains(listing) == (news == "unchanged"));
  if (news == "unreadable") CHECK(response.status == 503);
  else CHECK(response.status == (news == "closed" && path != "/" ? 401 : 200));
}

TEST_CASE_METHOD(gated_market, "an open live channel ends with the right to look", "[membership]") {
  const auto watched = "listing:" + listing;
  const bool was_member = GENERATE(true, false);
  auto client = connect(bob);
  CHECK(watch(client, watched)["type"] == "subscribed");
  set_rules({.on = true, .look = approved});
  decide_on(anna, "approve");
  if (was_member) {
    decide_on(bob, "approve");
    set_price(900);
    CHECK(client.take_messages().size() == 1);
    decide_on(bob, "remove");
  }
  set_price(800);
  CHECK(client.take_messages().empty());
  CHECK(client.sender->closed == 1012);

  auto again = connect(bob);
  CHECK(watch(again, watched)["data"]["code"] == "members_only");
  CHECK(watch(again, channel)["type"] == "subscribed");
}
