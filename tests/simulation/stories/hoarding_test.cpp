// The limits of unpaid reservations that need time to pass or a leader to fail. All clients of a
// test_market have one network address.

#include <catch2/catch.hpp>

#include "tests/simulation/stories/market_stories.hpp"

namespace resalehub::simulation {
namespace {

using namespace std::chrono_literals;
using nlohmann::json;

struct guarded_shop : small_shop {
  guarded_shop(test_market& of, int unpaid_pieces) : small_shop(of) {
    for (auto& id : stock) id = sell({{"quantity", 10}});
    set_safeguards(of, {{"unpaid_pieces", unpaid_pieces}});
  }

  std::string check_out_one(std::size_t number = 0) {
    return check_out({{"listing_id", stock.at(number)}, {"quantity", 1}});
  }
  auto start_reserving(const std::string& checkout) {
    return buyer.start(http_method::post, checkout + "/reserve", json::object());
  }
  void expect_available(int pieces) {
    seller.get("/v1/listings/" + stock.front()).expect("/available", pieces);
  }

  std::array<std::string, 6> stock;
};

}  // namespace

TEST_CASE("parallel reservations keep to the buyer's limit through a failover", "[hoarding]") {
  test_market market;
  guarded_shop s{market, 2};
  std::vector<std::string> checkouts;
  for (std::size_t n = 0; n < s.stock.size(); ++n) checkouts.push_back(s.check_out_one(n));
  market.kill_partition_leader(market.partition_of(*entity_id_from_text(s.buyer.id)),
                               GENERATE(1, 2, 3));
  std::vector<std::shared_ptr<const route_response>> responses;
  for (const auto& one : checkouts) responses.push_back(s.start_reserving(one));
  std::map<int, int> by_status;
  for (const auto& one : responses) ++by_status[s.buyer.finish(one).status];
  CHECK(by_status == std::map<int, int>{{200, 2}, {409, 4}});
}

TEST_CASE("three expired reservations cause a pause, which ends", "[hoarding]") {
  test_market market;
  guarded_shop s{market, 2};
  for (int round = 0; round < 3; ++round) {
    s.buyer.post(s.check_out_one() + "/reserve");
    market.skip(3min);
    s.expect_available(9);
    market.skip(13min);
    s.expect_available(10);
  }
  const auto next = s.check_out_one();
  CHECK(s.buyer.finish(s.start_reserving(next)).at("/meta/reason") == "abandoned_checkouts");
  market.skip(15min);
  CHECK(s.buyer.finish(s.start_reserving(next)).status == 200);
}

TEST_CASE("a full network address ends small reservations, which can still be paid", "[hoarding]") {
  test_market market;
  guarded_shop s{market, 1};
  std::string last;
  for (int number = 0; number < 6; ++number) {
    s.buyer = market.sign_up("neighbour" + std::to_string(number));
    last = s.check_out_one();
    s.buyer.post(last + "/reserve");
    market.skip(1min);
  }
  s.buyer.post(last + "/extend");
  market.skip(1min);
  s.expect_available(5);
  CHECK(s.buyer.get(last).at("/status") == "open");
  s.pay(last);
}

TEST_CASE("a ban releases the stock that the person has reserved", "[hoarding]") {
  test_market market;
  guarded_shop s{market, 2};
  s.buyer.post(s.check_out_one() + "/reserve");
  s.hire("mona", "moderator").post("/v1/admin/users/" + s.buyer.id + "/ban", {{"reason", "fraud"}});
  s.expect_available(10);
}

}  // namespace resalehub::simulation
