// Crowds of buyers before the gateway of a simulated cluster. Most repeat a refused purchase with
// its key after Retry-After. The others give up, and must have bought nothing.

#include <catch2/catch.hpp>

#include "tests/simulation/stories/market_stories.hpp"

namespace resalehub::simulation {
namespace {

using namespace std::chrono_literals;
using nlohmann::json;

class buying_crowd {
 public:
  explicit buying_crowd(test_market& market) : market_(market), shop_(market) {
    // Each person pays for dozens of pieces at once.
    set_safeguards(market, {{"forms_per_hour", 1000}, {"unpaid_pieces", 1000}});
    set_safeguards(market, {{"unpaid_pieces", 100'000}});  // each buyer pays for many at once
    for (int n = 0; auto& id : listings_)
      id = shop_.sell({{"title", "Bicycle " + std::to_string(++n)}, {"quantity", stock}});
    for (std::size_t i = 0; i < tokens_.size(); ++i) {
      const auto name = "person" + std::to_string(i);
      tokens_[i] = shop_.admin
                       .post("/v1/auth/signup", {{"email", name + "@example.org"},
                                                 {"password", story_password},
                                                 {"display_name", name}})
                       .at("/access_token");
    }
  }

  /// Lets the purchases begin evenly over this time, and waits until all have ended.
  void buy(std::size_t count, milliseconds time) {
    const auto pause_ns = time.count() * millisecond_ns / static_cast<virtual_ns>(count);
    for (std::size_t i = 0; i < count; ++i)
      market_.cluster().time().after(static_cast<virtual_ns>(i) * pause_ns,
                                     [this, number = begun_++] { attempt(number, false); });
    market_.run_until(
        "all purchases have ended", [this] { return bought + given_up == begun_; }, 5min);
  }

  /// Each purchase that succeeded has one checkout and took one piece, and no other has either.
  void check_effects() {
    market_.end_faults();
    CHECK(market_.verify().violations.empty());
    std::size_t taken = 0;
    for (const auto& id : listings_)
      taken += stock - shop_.seller.get("/v1/listings/" + id).body["available"].get<std::size_t>();
    CHECK(taken == bought);
    CHECK(count_checkouts() == bought);
  }

  std::size_t bought = 0, given_up = 0, refusals = 0;

 private:
  static constexpr std::size_t stock = 1000;

  http_request request_of(std::size_t person, http_method method) const {
    http_request request;
    request.method = method;
    request.path = "/v1/checkouts";
    request.remote_address = "192.0.2." + std::to_string(person);
    request.fields = {{"authorization", "Bearer " + tokens_.at(person)}};
    return request;
  }

  void attempt(std::size_t number, bool may_have_effect) {
    auto request = request_of(number % tokens_.size(), http_method::post);
    request.body = json{{"listing_id", listings_[number % listings_.size()]},
                        {"quantity", 1},
                        {"complete",
                         {{"payment_method", "pm_card_visa"},
                          {"expected_total", {{"amount", 4000}, {"currency", "EUR"}}}}}}
                       .dump();
    request.fields.emplace_back("idempotency-key", "purchase-" + std::to_string(number));
    request.fields.emplace_back("content-type", "application/json");
    market_.gateway().send(request, [=, this](const http_response& got) {
      if (got.status < 300) return void(++bought);
      const auto why = json::parse(got.body);
      REQUIRE(why.at("retryable") == true);
      const bool is_refused = why.at("code") == "overloaded";
      refusals += is_refused ? 1 : 0;
      if (is_refused) REQUIRE(why.at("effect") == "none");
      if (is_refused && !may_have_effect && number % 3 == 0) return void(++given_up);
      market_.cluster().time().after(why.value("retry_after_ms", 1000) * millisecond_ns, [=, this] {
        attempt(number, may_have_effect || !is_refused);
      });
    });
  }

  std::size_t count_checkouts() {
    std::size_t count = 0;
    for (std::size_t person = 0; person < tokens_.size(); ++person) {
      auto request = request_of(person, http_method::get);
      request.query = "limit=100";
      std::optional<json> page;
      market_.gateway().send(request,
                             [&](const http_response& got) { page = json::parse(got.body); });
      market_.run_until("the checkouts are listed", [&] { return page.has_value(); });
      count += page->at("data").size();
    }
    return count;
  }

  test_market& market_;
  small_shop shop_;
  /// No two purchases have the same buyer and listing, because the second would be refused.
  std::array<std::string, 51> listings_;
  std::array<std::string, 40> tokens_;
  std::size_t begun_ = 0;
};

}  // namespace

TEST_CASE("a refused purchase has no effect, and a repeated one has one", "[crowd]") {
  const auto seed = GENERATE(1U, 2U, 3U);
  test_market market{{.seed = seed, .options = {{"limits.request_deadline_ms", "2000"}}}};
  buying_crowd crowd{market};
  for (machine_number machine = 1; machine <= 3; ++machine) market.slow_disk(machine, 300ms, 10s);
  if (seed > 1) market.kill_partition_leader(static_cast<keys::partition_number>(seed - 2), 40);
  crowd.buy(2000, 500ms);
  CHECK(crowd.given_up > 0);
  CHECK(crowd.refusals > crowd.given_up);
  crowd.check_effects();
}

TEST_CASE("500 buyers who reach a quiet market at once are all served", "[crowd]") {
  test_market market;
  buying_crowd crowd{market};
  crowd.buy(500, 0ms);
  CHECK(crowd.refusals == 0);
  crowd.check_effects();
}

TEST_CASE("distant regions cause no refusal", "[crowd]") {
  test_market market;
  buying_crowd crowd{market};
  market.slow_links({1}, {2, 3}, 200ms, 1min);
  market.slow_links({2}, {3}, 280ms, 1min);
  market.run_for(10s);
  crowd.buy(1500, 5s);
  CHECK(crowd.refusals == 0);
  crowd.check_effects();
}

}  // namespace resalehub::simulation
