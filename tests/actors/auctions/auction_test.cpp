#include "actors/auctions/bidder.hpp"
#include "actors/catalog/auctions/auction_events.hpp"
#include "actors/catalog/listing/listing_batch.hpp"
#include "actors/catalog/search.hpp"
#include "actors/trade/offer/offer.hpp"
#include "tests/actors/catalog/sample_market.hpp"
#include "tests/support/every_entity.hpp"

namespace resalehub::auctions {
namespace {

using namespace std::chrono_literals;
using namespace listing::sample_market;
using listing::phase;

const auto bob = nth<user_id>(2);
const auto cat = nth<user_id>(3);
const auto dan = nth<user_id>(4);
const auto batch = nth<listing_batch::listing_batch_id>(1);
const instant closing = noon + 24h;

money in_euros(std::int64_t cents) { return {cents, hundred.currency}; }
place_bid bid_of(std::int64_t cents) { return {{in_euros(cents)}, true}; }

market::market_settings with_auctions(market::auction_settings rules = {}) {
  auto document = settings();
  document.auctions = rules;
  return document;
}

/// It starts at 100 euros, where the step is 2.50.
listing_case running(terms_body terms = {}, const market::market_settings& in = with_auctions()) {
  terms.duration_s = 86'400;
  return draft_of(details_in("bikes"))
      .in_market(in)
      .after(seller, plan_auction{terms})
      .after(seller, listing::publish{});
}
listing_case contested() {
  return running().after(bob, bid_of(12'000)).after(cat, bid_of(15'000)).after(dan, bid_of(19'999));
}
listing_case ended(listing_case one) { return one.at(closing).after(item, advance_auction{}); }

view seen_by(const entity_id& viewer, const listing_case& one) {
  return unpack_trusted<view>(one.ask(viewer, read_auction{}).value().bytes);
}
offer_id offer_of(const listing_case& one) { return seen_by(seller, one).offer_id.value(); }
bool is_searchable(const listing_case& one) {
  return std::ranges::count(one.rows(), search::documents_index, &index_row::index) == 1;
}

}  // namespace

TEST_CASE("an auction needs the setting, a checkout, one piece and sound terms", "[auctions]") {
  const plan_auction day{{86'400}};
  auto one = draft_of(details_in("bikes"));
  one.when(seller, day).refused(code::not_found);
  one.in_market(with_auctions()).when(bob, day).refused(code::not_found);
  for (const auto& terms : {terms_body{60}, terms_body{86'400, hundred},
                            terms_body{86'400, in_euros(30'000), in_euros(20'000)}})
    one.when(seller, plan_auction{terms}).refused(code::validation_failed);
  one.after(seller, listing::adjust_stock{{1}}).when(seller, day).refused(code::invalid_transition);
  draft_of(details_in("flats"))
      .in_market(with_auctions())
      .when(seller, day)
      .refused(code::invalid_transition);
}

TEST_CASE("the price of an auction is the second maximum plus a step", "[auctions]") {
  auto one = running();
  one.when(seller, bid_of(20'000)).refused(code::forbidden);
  one.when(bob, bid_of(9999)).refused(code::price_changed);
  one.when(bob, place_bid{{hundred}}).refused(needs_admission);
  const auto check_bid = [&](user_id by, std::int64_t maximum, std::int64_t price, bool leads) {
    const auto seen = seen_by(by, one.after(by, bid_of(maximum)));
    CHECK(seen.price.amount == price);
    CHECK(seen.my_bid->is_leading == leads);
  };
  check_bid(bob, 15'000, 10'000, true);
  check_bid(cat, 12'000, 12'250, false);
  check_bid(cat, 15'000, 15'000, false);
  check_bid(bob, 20'000, 15'000, true);
  check_bid(dan, 20'001, 20'001, true);
  one.when(cat, bid_of(20'250)).refused(code::price_changed);
  ended(one).when(dan, bid_of(20'001)).then();
}

TEST_CASE("a maximum that reaches the reserve lifts the price to it", "[auctions]") {
  auto one = running({.reserve = in_euros(17'777)}).after(bob, bid_of(15'000));
  CHECK(to_json(seen_by(bob, one)).find("17777") == std::string::npos);
  CHECK(seen_by(seller, ended(one)).status == stage::unsold);
  CHECK(seen_by(seller, ended(one)).next_price.value().amount == 15'000);
  CHECK(seen_by(bob, one.after(bob, bid_of(30'000))).price.amount == 17'777);
  CHECK(seen_by(bob, ended(one)).status == stage::won);
}

TEST_CASE("an auction can be bought at once only until its first bid", "[auctions]") {
  const buy_now buy{{in_euros(30'000)}, true};
  auto one = running({.buy_now_price = in_euros(30'000)});
  one.when(nth<checkout_id>(1), listing::hold{1, bob, 1, hundred})
      .refused(code::invalid_transition);
  one.when(bob, buy_now{{hundred}, true}).refused(code::price_changed);
  listing_case{one}.after(cat, bid_of(10'000)).when(bob, buy).refused(code::invalid_transition);
  CHECK(seen_by(bob, one.after(bob, buy)).offer_id);
  one.when(cat, buy).refused(code::invalid_transition);
  one.when(cat, bid_of(40'000)).refused(code::invalid_transition);
}

TEST_CASE("a late bid extends an auction, unless it is the leader's", "[auctions]") {
  auto one = contested().at(closing - 1s);
  CHECK(seen_by(dan, one.after(dan, bid_of(30'000))).ends_at == closing);
  listing_case{one}.at(closing).when(bob, bid_of(20'000)).refused(code::invalid_transition);
  const auto early = one.after(bob, bid_of(20'000)).at(closing).when(item, advance_auction{});
  CHECK(early.effects<set_timer>().at(0).at == closing + 119s);
  auto fixed = running({}, with_auctions({.extension_s = 0})).at(closing - 1s);
  CHECK(seen_by(bob, fixed.after(bob, bid_of(10'000))).ends_at == closing);
}

TEST_CASE("an outage extends an auction once", "[auctions]") {
  auto one = contested().at(closing + 1h);
  auto ctx = one.context_of(item);
  ctx.operations = std::make_shared<operating_record>(
      operating_record{.outages = {{closing - 2h, closing + 1h}}});
  auto s = one.state();
  for (int round = 0; round < 2; ++round) {
    const auto made = listing::decide(s, advance_auction{}, ctx).value();
    for (const auto& e : made.events) listing::apply(s, e);
    CHECK(s.auction->shown.ends_at == closing + 3h);
  }
  INFO("an outage that the market has not recorded");
  CHECK(seen_by(bob, one.after(item, advance_auction{})).ends_at == closing + 75min);
  CHECK(seen_by(bob, one.at(closing + 2h).after(item, advance_auction{})).status == stage::won);
}

TEST_CASE("the start freezes the fees, and the first bid the listing", "[auctions]") {
  const auto rename = edit_of(R"({"title":"Only the box"})");
  auto one = running();
  auto stale = bid_of(10'000);
  stale.body.listing_version = static_cast<std::int64_t>(one.state().version_for_clients);
  one.when(bob, stale).then_a<bid_placed, auction_shown>();
  auto unseen = stale;
  ++*unseen.body.listing_version;
  one.when(bob, unseen).refused(code::version_conflict);
  one.after(seller, rename).when(bob, stale).refused(code::version_conflict);
  one = contested();
  for (const auto& c :
       std::vector<listing::command>{rename, listing::pause{}, listing::close{}, listing::remove{},
                                     drop_auction{}, plan_auction{{90'000}}})
    one.when(seller, c).refused(code::invalid_transition);
  auto dearer = with_auctions();
  dearer.fees = {{.payer = market::fee_payer::buyer, .percent_bp = 1000}};
  CHECK(seen_by(bob, running({}, dearer)).buyer_price.amount == 11'000);
  CHECK(seen_by(bob, one.in_market(dearer)).buyer_price.amount == 15'250);
}

TEST_CASE("a vacation leaves an auction with bids, and a suspension cancels it", "[auctions]") {
  auto idle = running().after(batch, vacation::notice{1, true});
  CHECK(seen_by(bob, idle).status == stage::planned);
  idle.at(noon + 48h).after(batch, vacation::notice{2, false});
  CHECK(seen_by(bob, idle).ends_at == noon + 72h);
  auto one = contested().after(batch, vacation::notice{1, true});
  CHECK(is_searchable(one));
  one.after(batch, vacation::notice{2, true, true}).after(batch, vacation::notice{3, false});
  CHECK(seen_by(bob, one).status == stage::cancelled);
  CHECK(one.state().phase == phase::paused);
  CHECK(seen_by(seller, contested().after(item, erase_person{seller})).status == stage::cancelled);
}

TEST_CASE("a ban removes a person's bids and leaves time to answer", "[auctions]") {
  auto one = contested().at(closing - 1s).after(bidder::derive_id(dan), remove_bids{});
  const auto seen = seen_by(cat, one);
  CHECK((seen.my_bid->is_leading && seen.price.amount == 12'250 && seen.bids == 2));
  CHECK(seen.ends_at == closing + 119s);
  one.when(bidder::derive_id(dan), remove_bids{}).then();
}

TEST_CASE("an unpaid auction goes to the next bidder at their own maximum", "[auctions]") {
  auto one = ended(contested());
  CHECK((one.state().available() == 0 && !is_searchable(one) && !seen_by(cat, one).offer_id));
  one.when(seller, offer_to_next{}).refused(code::invalid_transition);
  one.after(offer_of(one), listing::release{offer::awarded_round});
  CHECK((one.state().phase == phase::paused && one.state().details.price.value == hundred));
  CHECK(seen_by(bob, listing_case{one}.after(seller, listing::resume{})).bids == 0);
  CHECK(seen_by(cat, one.after(seller, offer_to_next{})).offer_id);
  one.after(offer_of(one), listing::convert{offer::awarded_round});
  CHECK((one.state().phase == phase::sold_out && one.state().last_sale->price.amount == 15'000));
  CHECK(one.after(nth<order_id>(1), listing::restock{1}).state().phase == phase::paused);
}

TEST_CASE("a running auction finishes after auctions are turned off", "[auctions]") {
  auto one = running().in_market(settings());
  ended(one).when(seller, listing::resume{}).refused(code::invalid_transition);
  CHECK(is_searchable(ended(one).after(seller, drop_auction{}).after(seller, listing::resume{})));
  CHECK(seen_by(bob, ended(one.after(bob, bid_of(10'000)))).offer_id);
}

TEST_CASE("a burst of bids has bounded state, notices and pushes", "[auctions]") {
  auto one = running();
  std::int64_t maximum = 0;
  for (std::uint8_t n = 2; n < 255; ++n) one.after(nth<user_id>(n), bid_of(maximum += 50'000));
  CHECK(one.state().auction->bids.size() == bidders_max);
  CHECK(one.state().auction->history.size() == history_max);
  for (int n = 0; n < 24; ++n) one.after(n % 2 == 0 ? bob : cat, bid_of(maximum += 50'000));
  const auto quiet = one.when(bob, bid_of(maximum + 50'000));
  CHECK(quiet.then_a<bid_placed>().made().effects.empty());
  CHECK_FALSE(std::get<bid_placed>(quiet.made().events[0]).outbid);
  const auto shown = one.when(item, show_auction{});
  CHECK(shown.effects<push>().size() == 1);
  CHECK(shown.state().details.price.value.amount == maximum - 40'000);
}

TEST_CASE("random commands keep an auction consistent with its listing", "[auctions]") {
  using step = std::pair<entity_id, listing::command>;
  const auto draw = [](std::mt19937_64& random, const listing::state& s) {
    const auto person = nth<user_id>(static_cast<std::uint8_t>(2 + random() % 3));
    const entity_id holder = s.holds.empty() ? entity_id{} : s.holds.begin()->first;
    const step bid{person, bid_of(10'000 + static_cast<std::int64_t>(random() % 9000))};
    const auto absence = random() % 4;
    const std::vector<step> steps{
        bid,
        bid,
        bid,
        {person, buy_now{{in_euros(30'000)}, true}},
        {bidder::derive_id(person), remove_bids{}},
        {item, advance_auction{}},
        {item, advance_auction{}},
        {seller, plan_auction{{8, in_euros(13'000), in_euros(30'000)}}},
        {seller, listing::pause{}},
        {seller, listing::resume{}},
        {seller, offer_to_next{}},
        {batch, vacation::notice{s.vacation_notice + 1, absence < 2, absence == 0}},
        {holder, listing::release{1}},
        s.sold > 0 ? step{nth<order_id>(1), listing::restock{1}}
                   : step{holder, listing::convert{1}}};
    return steps[random() % steps.size()];
  };
  const auto start = published_with(details_in("bikes"))
                         .in_market(with_auctions({.shortest_s = 1, .extension_s = 2}))
                         .after(seller, plan_auction{{8}});
  std::set<stage> reached;
  for (std::uint64_t seed = 0; seed < 60; ++seed)
    walk(start, seed, draw, [&](const listing::state& s) {
      const auto& a = *s.auction;
      reached.insert(a.status);
      REQUIRE(a.shown.status == a.status);
      REQUIRE(s.held == (a.status == stage::won ? 1 : 0));
      REQUIRE(s.sold == (a.status == stage::sold ? 1 : 0));
      if (a.status != stage::won)
        REQUIRE((s.phase == phase::published) == (a.status == stage::running));
      if (!a.bids.empty()) REQUIRE(a.price <= a.bids[0].maximum);
      if (a.bids.size() > 1) REQUIRE(a.price >= a.bids[1].maximum);
    });
  CHECK(reached.size() == 7);
}

}  // namespace resalehub::auctions
