#include "actors/catalog/listing/listing_batch.hpp"
#include "tests/actors/catalog/sample_market.hpp"
#include "tests/support/every_entity.hpp"

namespace resalehub::listing::sample_market {
namespace {

constexpr std::chrono::days period{60};
const auto a_checkout = nth<checkout_id>(1);
const hold reservation{.round = 1, .buyer = nth<user_id>(2), .quantity = 1, .unit_price = hundred};

listing_case flat() { return published_with(details_in("flats")); }
mark mark_as(ad_mark wanted) { return {{wanted}}; }

market::market_settings with_swapped_ways() {
  auto document = settings();
  std::swap(document.categories[0].way_to_sell, document.categories[1].way_to_sell);
  return document;
}

view shown_to(const entity_id& viewer, const listing_case& one) {
  auto shown = view_of(one.state(), viewer);
  show_by_settings(shown, *one.context_of(viewer).settings);
  return shown;
}

}  // namespace

TEST_CASE("only the seller of an ad that is on sale or paused can mark and renew it") {
  for (const auto& c : std::vector<command>{mark_as(ad_mark::sold), renew{}}) {
    flat().when(nth<user_id>(2), c).refused(code::not_found);
    draft_of(details_in("flats")).when(seller, c).refused(code::invalid_transition);
    published_with(details_in("bikes")).when(seller, c).refused(code::invalid_transition);
  }
  flat().at(noon + period).when(seller, expire{}).refused(code::not_found);
}

TEST_CASE("an ad takes no reservations and no offers") {
  flat().when(a_checkout, reservation).refused(code::invalid_transition);
  flat().when(nth<offer_id>(1), reservation).refused(code::invalid_transition);
  CHECK_FALSE(unpack_trusted<quote>(flat().ask({}, read_quote{})->bytes).allows_offers);
}

TEST_CASE("the view of an ad has its mark, and its actions for the seller") {
  const auto ad = flat().after(seller, mark_as(ad_mark::reserved));
  CHECK(shown_to({}, ad).way_to_sell == market::way_to_sell::contact);
  CHECK((shown_to({}, ad).classified == classified_ad{ad_mark::reserved, noon + period}));
  CHECK(shown_to({}, ad).allowed_actions.empty());
  CHECK(to_json(shown_to(seller, ad).allowed_actions).ends_with(R"("mark","renew"])"));
  CHECK_FALSE(shown_to(seller, published_with(details_in("bikes"))).classified);
}

TEST_CASE("an ad expires by its timer, and a renewal puts it on sale again") {
  const auto start = draft_of(details_in("flats")).when(seller, publish{});
  start.then(published{noon}, ad_renewed{noon + period});
  CHECK(start.effects<set_timer>().at(0).at == noon + period);
  auto ad = flat();
  const auto end = noon + period;
  ad.at(end).when(item, expire{}).then(ad_expired{end});
  CHECK(ad.after(item, expire{}).state().phase == phase::paused);
  ad.when(item, expire{}).then();
  ad.when(seller, renew{}).then(resumed{end}, ad_renewed{end + period});
  ad.when(seller, resume{}).then(resumed{end}, ad_renewed{end + period});
}

TEST_CASE("a timer that crosses a renewal does not end the ad") {
  const auto late = noon + period - milliseconds{1};
  const auto timer = flat().at(late).after(seller, renew{}).at(noon + period).when(item, expire{});
  CHECK(timer.then().effects<set_timer>().at(0).at == late + period);
}

TEST_CASE("a pause or an edit does not give an ad more time") {
  auto ad = flat();
  ad.at(noon + period / 2).after(seller, pause{}).after(seller, resume{});
  CHECK(ad.after(seller, edit_of(R"({"title":"New"})")).state().ad.expires_at == noon + period);
  CHECK(ad.when(seller, close{}).effects<cancel_timer>().size() == 1);
}

TEST_CASE("a sold ad is off sale until its seller says otherwise") {
  const auto batch = nth<listing_batch::listing_batch_id>(1);
  auto ad = flat();
  ad.after(batch, vacation::notice{1, true}).after(seller, mark_as(ad_mark::sold));
  CHECK(ad.after(batch, vacation::notice{2, false}).state().phase == phase::paused);
  ad.when(seller, mark_as(ad_mark::sold)).then();
  ad.when(seller, mark_as(ad_mark::reserved)).then_a<ad_marked, resumed>();
  ad.when(seller, resume{}).then(resumed{noon}, ad_marked{ad_mark::available, noon});
  ad.after(batch, vacation::notice{.number = 3, .is_away = true, .is_restricted = true});
  ad.when(seller, renew{}).refused(code::account_suspended);
  ad.when(seller, mark_as(ad_mark::available)).refused(code::account_suspended);
}

TEST_CASE("a running checkout finishes when its listing becomes an ad") {
  auto bike = published_with(details_in("bikes")).after(a_checkout, reservation);
  bike.in_market(with_swapped_ways());
  bike.when(a_checkout, convert{1}).then_a<reservation_converted, stock_ran_out, sale_noted>();
  bike.when(a_checkout, release{1}).then_a<reservation_released>();
  bike.when(nth<checkout_id>(2), reservation).refused(code::invalid_transition);
  CHECK((shown_to({}, bike).classified == classified_ad{}));
  bike.when(seller, edit_of(R"({"title":"New"})")).then_a<edited, ad_renewed, edition_kept>();
}

TEST_CASE("an ad whose category gets a checkout can be bought and does not expire") {
  auto former = flat();
  former.in_market(with_swapped_ways()).at(noon + period);
  CHECK_FALSE(shown_to({}, former).classified);
  former.when(a_checkout, reservation).then_a<stock_reserved>();
  former.when(item, expire{}).then(ad_ended{});
  flat()
      .after(seller, mark_as(ad_mark::sold))
      .in_market(with_swapped_ways())
      .when(a_checkout, reservation)
      .refused(code::invalid_transition);
  const auto moved = flat().when(seller, edit_of(R"({"category":"bikes"})"));
  CHECK(moved.then_a<edited, ad_ended>().effects<cancel_timer>().size() == 1);
}

TEST_CASE("a reserved ad whose category gets a checkout waits for its seller") {
  auto former = flat();
  former.after(seller, mark_as(ad_mark::reserved));
  former.in_market(with_swapped_ways());
  former.when(a_checkout, reservation).refused(code::invalid_transition);
  const auto end = noon + period;
  former.at(end).when(item, expire{}).then(ad_expired{end});
  former.after(item, expire{}).after(seller, resume{});
  former.when(a_checkout, reservation).then_a<stock_reserved>();
}

TEST_CASE("after any accepted sequence an ad on sale is not sold and has an end") {
  const std::vector<command> commands{pause{},
                                      resume{},
                                      renew{},
                                      mark_as(ad_mark::available),
                                      mark_as(ad_mark::reserved),
                                      mark_as(ad_mark::sold),
                                      adjust_stock{{.delta = 1}},
                                      adjust_stock{{.delta = -1}},
                                      edit_of(R"({"category":"bikes"})"),
                                      edit_of(R"({"category":"flats"})")};
  const auto draw = [&](std::mt19937_64& random, const state&) {
    return std::pair<entity_id, command>{seller, commands[random() % commands.size()]};
  };
  std::size_t accepted = 0;
  for (std::uint64_t seed = 1; seed <= 20; ++seed)
    accepted += walk(flat(), seed, draw, [](const state& s) {
      if (s.details.category.value == "bikes") REQUIRE((s.ad == classified_ad{}));
      else if (s.phase == phase::published)
        REQUIRE((s.ad.mark != ad_mark::sold && s.ad.expires_at));
      REQUIRE((s.phase == phase::published) <= (s.stock() > 0));
    });
  CHECK(accepted > 2000);
}

}  // namespace resalehub::listing::sample_market
