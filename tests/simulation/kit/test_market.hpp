#pragma once
/// A `test_cluster` with the gateway in front of it, so that a test uses the market's routes as a
/// client does (docs/internals/fault-injection.md). Every failure throws `cluster_failure`. One
/// thread.

#include <deque>
#include <nlohmann/json.hpp>

#include "actors/verify/report.hpp"
#include "tests/simulation/kit/simulated_gateway.hpp"
#include "tests/simulation/kit/test_cluster.hpp"

namespace resalehub::simulation {

inline constexpr const char* story_password = "a password for stories";

struct market_options {
  std::uint64_t seed = 1;
  std::uint32_t partitions = 2;
  bool has_chains = true;
  flaky_providers flaky = flaky_providers::none;
  /// Options of the gateway and the market, such as {"payments.declines_per_day", "10"}.
  std::vector<std::pair<std::string, std::string>> options = {};
  std::uint32_t machines = 3;
  /// From 1 to `machines`. They get the requests, and the repetitions of each, in turn.
  std::uint32_t gateways = 1;
};

struct route_response {
  std::string request;  ///< the method and the path
  int status = 0;       ///< 0 until the response is final
  nlohmann::json body = {};
  bool was_retried = false;

  /// Returns the value at a JSON pointer such as "/order_ids/0", as text.
  std::string at(const std::string& pointer) const;
  std::string id() const { return at("/id"); }
  const route_response& expect(const std::string& pointer, const nlohmann::json& value) const;
};

class test_market;

/// Each request has an idempotency key, and is repeated while its response is temporary.
class market_client {
 public:
  explicit market_client(test_market& market) : market_(&market) {}

  /// These must succeed. All but `get` then wait until the market is at rest.
  route_response get(const std::string& path);
  route_response post(const std::string& path,
                      const nlohmann::json& body = nlohmann::json::object());
  route_response put(const std::string& path,
                     const nlohmann::json& body = nlohmann::json::object());
  route_response patch(const std::string& path, const nlohmann::json& body);
  route_response remove(const std::string& path);
  /// Makes the next request send this version as If-Match.
  market_client& having_seen(std::uint64_t version);

  /// Adds an authenticator app, which staff need. Call it before the account gets its role. The
  /// client then proves the app after each sign-in.
  void add_second_factor();

  /// A request in two steps, for races and refusals. `finish` accepts any final status.
  std::shared_ptr<const route_response> start(http_method method, const std::string& path,
                                              const nlohmann::json& body = {});
  route_response finish(const std::shared_ptr<const route_response>& response);

  std::string id;  ///< empty for a visitor or an operator
  std::string network_address = "192.0.2.1";

 private:
  friend class test_market;
  route_response call(http_method method, const std::string& path, const nlohmann::json& body);
  void use_session(const route_response& session);
  void sign_in_again();

  test_market* market_;
  nlohmann::json credentials_;
  std::string token_;
  std::string app_key_;
  instant signed_in_at_;
  std::optional<std::uint64_t> seen_version_;
};

/// A base class, so that the settings outlive the cluster.
struct market_setup {
  explicit market_setup(const market_options& given);
  options set;
  market::settings_copy settings;
};

class test_market : private market_setup, public test_cluster {
 public:
  explicit test_market(const market_options& given = {});

  /// The account has the address NAME@example.org and `story_password`. The sixth call lifts the
  /// safeguard `forms_per_hour`, because a proof of work costs a second.
  market_client sign_up(const std::string& name);
  /// A visitor, who is the operator on paths below /admin and /sandbox.
  market_client visitor() { return market_client{*this}; }
  simulated_gateway& gateway() { return gateways_.front(); }

  /// Runs until no message waits and no timer is due within ten seconds. While a message is held or
  /// a kind is down, it runs for a second instead.
  void come_to_rest();
  /// Moves all clocks on, and comes to rest.
  void skip(milliseconds time);
  /// Comes to rest, and returns the report of `resalehub verify`.
  verify::verification verify();

 private:
  friend class market_client;
  void attempt(const http_request& request, const std::shared_ptr<route_response>& response);
  bool is_at_rest();

  std::deque<simulated_gateway> gateways_;
  std::uint64_t attempts_ = 0;
  std::uint64_t keys_ = 0;
  int sign_ups_ = 0;
};

/// Saves these values of the safeguards, and keeps the others.
void set_safeguards(test_market& market, const nlohmann::json& values);

inline nlohmann::json euro_cents(std::int64_t amount) {
  return {{"amount", amount}, {"currency", "EUR"}};
}

}  // namespace resalehub::simulation
