#include "actors/auctions/bidder.hpp"

#include "actors/market/presets.hpp"
#include "tests/support/every_entity.hpp"

namespace resalehub::bidder {
DECLARE_RULES()
namespace {

using namespace given_words;
using auctions::bid_outcome;
using auctions::note_bid;
using bidder_case = given<state, command, event, query>;

const auto bob = nth<user_id>(2);
const auto lamp = nth<listing_id>(1);
const auto vase = nth<listing_id>(2);

bidder_case admitted_to_lamp(std::int64_t unpaid_pieces = 1) {
  auto document = market::default_settings();
  document.safeguards = market::safeguard_settings{.unpaid_pieces = unpaid_pieces};
  return bidder_case{derive_id(bob)}.in_market(document).after(bob, admit{lamp});
}

}  // namespace

TEST_CASE("the safeguards limit a person's open bids", "[auctions]") {
  admitted_to_lamp(2).when(bob, admit{vase}).then_a<entry_set>();
  auto one = admitted_to_lamp();
  one.when(nth<user_id>(3), admit{vase}).refused(code::not_found);
  one.when(bob, admit{vase}).refused(code::too_much_reserved);
  one.when(bob, admit{vase, trust_level::member}).then_a<entry_set>();
  one.at(noon + std::chrono::minutes{1}).when(bob, admit{vase}).then_a<entry_set>();
  one.after(lamp, note_bid{1}).when(bob, admit{vase}).refused(code::too_much_reserved);
  one.after(lamp, note_bid{3, bid_outcome::lost}).when(lamp, note_bid{2}).then();
  one.when(bob, admit{vase}).then_a<entry_set>();
}

TEST_CASE("an unpaid auction counts against its winner for 30 days", "[auctions]") {
  auto one = admitted_to_lamp().after(lamp, note_bid{1, bid_outcome::unpaid});
  one.at(noon + std::chrono::days{29}).when(bob, admit{vase}).refused(code::too_much_reserved);
  one.when(bob, admit{lamp}).refused(code::forbidden);
  one.at(noon + std::chrono::days{30}).when(bob, admit{lamp}).then_a<entry_set>();
}

TEST_CASE("a ban also removes a bid that is reported after it", "[auctions]") {
  const auto departed = nth<departure::departure_id>(2);
  auto one = admitted_to_lamp();
  one.when(departed, departure::report_standing{1, account_standing::good}).then();
  one.when(departed, departure::report_standing{1, account_standing::suspended})
      .then(all_removed{});
  CHECK(one.when(departed, departure::account_closed).effects<send>().at(0).to == lamp);
  one.after(departed, departure::account_closed);
  CHECK(one.when(lamp, note_bid{1}).effects<send>().at(0).to == lamp);
  CHECK(one.when(lamp, note_bid{2, bid_outcome::lost}).effects<send>().empty());
}

TEST_CASE("golden bytes of bidder events decode", "[auctions]") {
  check_golden<event>("bidder",
                      {entry_set{bob, {lamp, noon, noon, note_bid{1}}, vase}, all_removed{}});
}

}  // namespace resalehub::bidder
