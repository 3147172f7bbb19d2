#include "actors/promotion/campaign.hpp"

#include "actors/promotion/auction.hpp"
#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::campaign {

using namespace given_words;
using namespace std::chrono_literals;
DECLARE_RULES()

namespace {

using entity = given<state, command, event, query>;
const auto self = nth<campaign_id>(1);
const auto ann = nth<user_id>(1);
const auto midnight = noon - 12h;

money cents(std::int64_t amount) { return {amount, *currency::from_text("EUR")}; }
const terms market{.bid_min = cents(5), .credit = 200};
const settings usual{{nth<listing_id>(1)}, cents(30), cents(100), cents(50)};

record click(std::int64_t price) { return {interaction::click, price}; }
receive_answer funds(std::int64_t amount) { return {.tag = "charge", .value = packed(amount)}; }
template <class Member>
edit change(Member settings::*member, std::type_identity_t<Member> value) {
  edit out{.terms = market};
  out.changes.set(member, value);
  return out;
}
entity running() { return entity{self}.after(ann, create{usual, market}).after(ann, start{}); }
entity spent_for_today() { return running().after({}, click(30)).after({}, click(30)); }

}  // namespace

TEST_CASE("a winner pays the next seller's bid, in any order of the bids", "[ads]") {
  std::vector<std::pair<int, int>> bids{{1, 80}, {1, 90}, {2, 70}, {3, 60},
                                        {4, 50}, {5, 40}, {6, 30}};
  std::mt19937 random{1};
  for (int round = 0; round < 100; ++round) {
    std::ranges::shuffle(bids, random);
    std::vector<auction::bid> ranking;
    for (const auto& [seller, amount] : bids)
      auction::add_bid(ranking, {self, nth<user_id>(seller), nth<listing_id>(amount), amount}, 7);
    std::vector<std::int64_t> prices;
    for (const auto& one : auction::choose_winners(ranking, 100, 5)) prices.push_back(one.amount);
    REQUIRE(prices == std::vector<std::int64_t>{70, 60, 50, 40});
    REQUIRE(auction::choose_winners(ranking, 9, 5).size() == 1);
    REQUIRE(auction::choose_winners({ranking[0]}, 5, 5).at(0).amount == 5);
  }
}

TEST_CASE("equal bids win about equally often", "[ads]") {
  int wins = 0;
  for (std::uint64_t seed = 0; seed < 1000; ++seed) {
    std::vector<auction::bid> ranking;
    for (const int n : {1, 2})
      auction::add_bid(ranking, {self, nth<user_id>(n), {7, derive_ulid(std::to_string(n))}, 9},
                       seed);
    wins += ranking[0].seller == ann;
  }
  CHECK((wins > 400 && wins < 600));
}

TEST_CASE("invalid settings of a campaign are refused", "[ads]") {
  for (const auto& wrong :
       {change(&settings::listing_ids, {}),
        change(&settings::listing_ids, std::vector(2, nth<listing_id>(1))),
        change(&settings::bid, cents(4)), change(&settings::bid, cents(51)),
        change(&settings::bid, money{30, *currency::from_text("USD")}),
        change(&settings::budget, cents(49)), change(&settings::schedule, period{noon, noon})})
    spent_for_today().when(ann, wrong).refused(code::validation_failed);
  running().when(nth<user_id>(2), pause{}).refused(code::not_found);
}

TEST_CASE("a click costs at most the bid and the rest of the budgets", "[ads]") {
  running().when({}, click(99)).then(counted{interaction::click, 30, midnight});
  const auto last = running().after({}, click(30)).when({}, click(30));
  last.then(counted{interaction::click, 20, midnight}, exhausted{});
  CHECK(last.effects<set_timer>().at(0).at == midnight + 24h);
  spent_for_today().when({}, click(30)).then();
  running().when(ann, click(30)).then();

  auto next_day = spent_for_today().at(midnight + 24h).after(self, check_schedule{});
  next_day.after({}, click(30)).at(noon);  // a new leader has a slow clock
  const auto over = next_day.when({}, click(30));
  over.then(counted{interaction::click, 20, midnight + 24h}, exhausted{});
  CHECK(over.effects<set_timer>().empty());
}

TEST_CASE("a campaign keeps its schedule even if its timer is early or late", "[ads]") {
  auto planned = running().after(ann, change(&settings::schedule, period{noon + 1h, noon + 48h}));
  CHECK(planned.when(self, check_schedule{}).then().effects<set_timer>().at(0).at == noon + 1h);
  const auto begun = planned.at(noon + 1h).when(self, check_schedule{}).then(activated{});
  CHECK(begun.effects<set_timer>().at(0).at == noon + 48h);
  planned.after(self, check_schedule{}).at(noon + 48h).when({}, click(9)).then();
  planned.when(self, check_schedule{}).then(ended{});
}

TEST_CASE("a campaign pauses when the credit is used up, and ends with its account", "[ads]") {
  running().when(self, funds(-199)).then();
  running().when(self, funds(-200)).then(paused{true});
  running().when(self, erase_person{ann}).then(ended{});
}

TEST_CASE("a campaign takes every transition of its table and no other", "[ads]") {
  const auto commands = [](const state&) -> std::vector<tried_command<command>> {
    return {{role::seller, ann, create{usual, market}},
            {role::seller, ann, change(&settings::schedule, period{noon + 1h})},
            {role::seller, ann, change(&settings::schedule, period{{}, noon})},
            {role::seller, ann, start{}},
            {role::seller, ann, pause{}},
            {role::seller, ann, resume{}},
            {role::seller, ann, end{}},
            {role::anyone, {}, click(30)},
            {role::system, self, check_schedule{}, 24h},
            {role::system, self, funds(-200)}};
  };
  // Starting a started campaign is a repetition.
  check_transitions<entity>(
      {entity{self}, spent_for_today()}, commands,
      {"active start", "active resume", "exhausted start", "exhausted resume"});
}

TEST_CASE("golden bytes of campaign events decode", "[ads]") {
  check_golden<event>("campaign", {created{self, ann, usual, 200, noon}, edited{usual, 200},
                                   scheduled{}, activated{}, exhausted{}, paused{true}, ended{},
                                   counted{interaction::click, 30, midnight}});
}

}  // namespace resalehub::campaign
