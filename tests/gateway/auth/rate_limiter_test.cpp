#include "gateway/auth/rate_limiter.hpp"

#include <atomic>
#include <catch2/catch.hpp>
#include <thread>

using namespace resalehub;

namespace {

rate_rules five_logins() {
  rate_rules rules{};
  rules[static_cast<std::size_t>(rate_class::login)] = {.permits = 5, .window_s = 60};
  return rules;
}

}  // namespace

TEST_CASE("the sixth request in a minute is refused with the waiting time") {
  rate_limiter limits{five_logins(), 100};
  for (int i = 0; i < 5; ++i) {
    const auto verdict = limits.take_from_bucket(rate_class::login, "a", 1'000'000);
    REQUIRE(verdict.allowed);
    CHECK(verdict.remaining == 4 - i);
  }
  const auto refused = limits.take_from_bucket(rate_class::login, "a", 1'000'000);
  REQUIRE_FALSE(refused.allowed);
  CHECK(refused.retry_after_ms == 12'000);
  CHECK(refused.remaining == 0);
  CHECK(limits.take_from_bucket(rate_class::login, "b", 1'000'000).allowed);
  CHECK_FALSE(limits.take_from_bucket(rate_class::login, "a", 12'900'000).allowed);
  CHECK(limits.take_from_bucket(rate_class::login, "a", 13'000'000).allowed);
  CHECK_FALSE(limits.take_from_bucket(rate_class::login, "a", 13'000'000).allowed);
}

TEST_CASE("a class without a rule is not limited, and classes are independent") {
  rate_limiter limits{five_logins(), 100};
  for (int i = 0; i < 1000; ++i) CHECK(limits.take_from_bucket(rate_class::read, "a", 0).allowed);
  CHECK(limits.size() == 0);
  CHECK(limits.take_from_bucket(rate_class::login, "a", 0).allowed);
}

TEST_CASE("the number of buckets is bounded") {
  rate_limiter limits{five_logins(), 100};
  for (int i = 0; i < 10'000; ++i) limits.take_from_bucket(rate_class::login, std::to_string(i), 0);
  CHECK(limits.size() <= 100);
}

TEST_CASE("the response headers contain the policy and the remaining requests") {
  const rate_rule rule{.permits = 5, .window_s = 60};
  CHECK(rate_limit_policy_header(rate_class::login, rule) == "\"login\";q=5;w=60");
  CHECK(rate_limit_header(rate_class::login, {.rule = rule, .remaining = 3, .reset_s = 24}) ==
        "\"login\";r=3;t=24");
}

TEST_CASE("threads that share a limiter get the permits of a client only once") {
  rate_limiter limits{five_logins(), 100'000};
  std::atomic<int> allowed = 0;
  std::vector<std::jthread> threads;
  for (int n = 0; n < 4; ++n)
    threads.emplace_back([&] {
      for (int i = 0; i < 3000; ++i)
        if (limits.take_from_bucket(rate_class::login, std::to_string(i % 1000), 0).allowed)
          ++allowed;
    });
  threads.clear();
  CHECK(allowed == 5 * 1000);
  CHECK(limits.size() == 1000);
}
