#include "gateway/server/caller_accounts.hpp"

#include <catch2/catch.hpp>
#include <list>
#include <map>

#include "gateway/server/client_address.hpp"
#include "tests/gateway/server/http_server_fixture.hpp"

namespace resalehub {
namespace {

struct accounts_fixture {
  /// Returns the holding, also if it is refused.
  holding& take(std::string_view caller, std::size_t amount = 1) {
    auto& one = held.emplace_back(accounts);
    one.hold(resource, caller, amount);
    return one;
  }

  held_resource resource = held_resource::connections;
  advanceable_clock clock;
  metric_list metrics;
  std::shared_ptr<caller_accounts> accounts = std::make_shared<caller_accounts>(
      http_limits{.connections = 16, .buffer_bytes = 8000}, clock, metrics);
  std::list<holding> held;
};

}  // namespace

TEST_CASE_METHOD(accounts_fixture, "one caller may take all, and loses its oldest to another") {
  for (int i = 0; i < 16; ++i) CHECK_FALSE(take("large").is_revoked());
  int wakes = 0;
  held.front().on_revocation([&] { ++wakes; });
  CHECK(take("large").is_revoked());
  CHECK(wakes == 0);
  CHECK_FALSE(take(GENERATE(std::string_view{"small"}, unnamed_client)).is_revoked());
  CHECK((held.front().is_revoked() && wakes == 1));
  CHECK_FALSE(held.front().hold(resource, "small", 1));
}

TEST_CASE_METHOD(accounts_fixture, "equal callers and a proxy lose nothing") {
  const bool is_proxy = GENERATE(false, true);
  for (int i = 0; i < 16; ++i) take(is_proxy ? std::string{unnamed_client} : std::to_string(i));
  CHECK(take("late").is_revoked());
  CHECK(std::ranges::count_if(held, &holding::is_revoked) == 1);
}

TEST_CASE_METHOD(accounts_fixture, "revoked holdings that stay have a limit") {
  for (int i = 0; i < 16; ++i) take("large");
  for (const auto* caller : {"a", "b", "c"}) CHECK_FALSE(take(caller).is_revoked());
  CHECK(take("d").is_revoked());
  held.pop_front();
  CHECK_FALSE(take("d").is_revoked());
}

TEST_CASE_METHOD(accounts_fixture, "unknown senders have an eighth of the memory") {
  resource = held_resource::unknown_bodies;
  CHECK_FALSE(take("a", 600).is_revoked());
  CHECK(take("b", 600).is_revoked());
  resource = held_resource::buffers;
  CHECK_FALSE(take("c", 3500).is_revoked());
  CHECK_FALSE(take("c", 3500).is_revoked());
}

TEST_CASE_METHOD(accounts_fixture,
                 "greedy callers end with equal shares, and a small one with all") {
  std::mt19937 random{GENERATE(1U, 2U, 3U)};
  resource = held_resource::buffers;
  std::map<const holding*, std::string> callers;
  for (int i = 0; i < 2000; ++i) {
    const std::string caller = i % 200 == 199 ? "small" : random() % 10 == 0 ? "slow" : "fast";
    callers[&take(caller, 50)] = caller;
    held.remove_if([](const holding& one) { return one.is_revoked(); });
    REQUIRE(held.size() * 50 <= 7000);
  }
  std::map<std::string, int> counts;
  for (const auto& one : held) ++counts[callers.at(&one)];
  CHECK(counts["small"] == 10);
  CHECK(std::abs(counts["fast"] - counts["slow"]) <= 2);
}

TEST_CASE("the log names only the network of an address") {
  CHECK(network_of_client("203.0.113.77") == "203.0.113.0/24");
  CHECK(network_of_client("2001:db8:1:2::") == "2001:db8:1::/48");
  CHECK(network_of_client("usr_1") == "usr_1");
}

}  // namespace resalehub
