#include "actors/catalog/wishlist.hpp"

#include "actors/catalog/saved_searches.hpp"
#include "actors/catalog/watchers.hpp"
#include "actors/market/presets.hpp"
#include "actors/ports/index_rows.hpp"
#include "tests/support/every_entity.hpp"

namespace resalehub::wish_samples {

using namespace given_words;

const auto owner = nth<user_id>(1);
const auto bike = nth<listing_id>(1);
const auto own_list = wishlist::derive_id(owner);
const auto bike_watchers = listing::watchers_of(bike);

inline money cents(std::int64_t amount) { return {amount, *currency::from_text("EUR")}; }
inline listing::news reduction(std::uint64_t version, std::int64_t amount) {
  return {version, true, "Bike", cents(amount), {.cheaper = version}};
}

}  // namespace resalehub::wish_samples

namespace resalehub::wishlist {

using namespace wish_samples;
DECLARE_RULES()

namespace {

add wish_for(const listing_id& id) {
  return {{id, nth<user_id>(2), "Bike", cents(100), 1, listing::sale_status::on_sale, 2}};
}

/// The wish is added, and the watchers have not answered yet.
struct joining_wish {
  joining_wish() { list.after(owner, wish_for(bike)); }
  receive_answer answer_with(std::optional<listing::news> news) { return {tag, packed(news)}; }

  given<state, command, event, query> list{own_list};
  std::string tag = list.when(owner, wish_for(bike)).effects<send>().at(0).tag;
};

}  // namespace

TEST_CASE_METHOD(joining_wish, "repeated and late news cause no alert", "[wishes]") {
  list.when(bike_watchers, reduction(2, 50)).then();
  list.when(own_list, answer_with(reduction(5, 90))).then_a<joined, alerted>();
  list.after(bike_watchers, reduction(5, 90));
  list.when(own_list, answer_with(reduction(5, 90))).then_a<joined>();
  list.when(bike_watchers, reduction(3, 80)).then();
  list.when(owner, reduction(6, 80)).refused(code::not_found);
}

TEST_CASE("a wish and its alerts have the price with the buyer's fee", "[wishes]") {
  auto settings = market::default_settings();
  settings.fees = {{.payer = market::fee_payer::buyer, .percent_bp = 1000}};
  auto wanted = wish_for(bike);
  wanted.alert.price_below = cents(90);
  given<state, command, event, query> list{own_list};
  list.in_market(settings).after(owner, wanted);
  CHECK(list.state().wishes.at(bike).item.added_buyer_price->amount == 110);
  list.when(bike_watchers, reduction(3, 85)).then();
  const auto alert = list.when(bike_watchers, reduction(3, 80));
  CHECK(std::get<alerted>(alert.then_a<alerted>().made().events[0]).buyer_price->amount == 88);
}

TEST_CASE_METHOD(joining_wish, "a wish leaves the watchers only after it has joined", "[wishes]") {
  CHECK(list.when(owner, remove{bike}).effects<send>().empty());
  list.after(owner, remove{bike});
  if (GENERATE(false, true)) list.after(owner, wish_for(bike));
  CHECK(list.when(own_list, answer_with({})).then().effects<send>().at(0).command ==
        packed_as<watchers::command>(watchers::leave{0}));
}

TEST_CASE_METHOD(joining_wish, "the deletion of an account ends its wishes", "[wishes]") {
  list.after(own_list, answer_with({}));
  CHECK(list.when(own_list, erase_person{owner}).then(removed{bike}).effects<send>().size() == 1);
  list.after(own_list, erase_person{owner}).when(own_list, erase_person{owner}).then();
}

TEST_CASE_METHOD(joining_wish, "wishes and their daily alerts are limited", "[wishes]") {
  for (std::uint32_t n = 0; n < alerts_per_day_max; ++n)
    list.after(bike_watchers, reduction(3 + n, 99 - n));
  list.when(bike_watchers, reduction(20, 10)).then();
  list.at(noon + std::chrono::days{1}).when(bike_watchers, reduction(21, 9)).then_a<alerted>();
  for (slot_number slot = 1; slot < wishes_max; ++slot) list.after(owner, wish_for({slot, {9}}));
  list.when(owner, wish_for(nth<listing_id>(2))).refused(code::limit_exceeded);
  list.when(owner, wish_for(bike)).then();
}

TEST_CASE_METHOD(joining_wish, "golden bytes of wishlist events decode", "[wishes]") {
  check_golden<event>("wishlist", {added{owner, list.state().wishes.at(bike)},
                                   alert_changed{bike, {cents(50)}}, joined{bike}, removed{bike},
                                   alerted{bike, occasion::cheaper, reduction(3, 90), 1}});
}

}  // namespace resalehub::wishlist

namespace resalehub::watchers {

using namespace wish_samples;
DECLARE_RULES()

TEST_CASE("a sweep has one page under way, and later occasions share one more sweep", "[wishes]") {
  given<state, command, event, query> entity{bike_watchers};
  const receive_answer full_page{
      "page", packed(index_rows_page(page_size, {to_text(own_list) + "/0", ""}))};
  const receive_answer last_page{"page", packed(index_rows_page{})};
  const receive_answer delivery{"news", ""};
  entity.after(bike, reduction(3, 90));
  CHECK(entity.when(bike_watchers, full_page).made().effects.size() == page_size);
  entity.after(bike_watchers, full_page);
  for (std::uint32_t n = 1; n < page_size; ++n) {
    CHECK(entity.when(bike, reduction(3 + n, 90 - n)).made().effects.empty());
    CHECK(entity.when(bike_watchers, delivery).made().effects.empty());
    entity.after(bike, reduction(3 + n, 90 - n)).after(bike_watchers, delivery);
  }
  CHECK(entity.when(bike_watchers, delivery).effects<call_port>().size() == 1);
  entity.after(bike_watchers, delivery);
  entity.when(bike_watchers, last_page).then(sweep_ended{}, sweep_started{});
  entity.after(bike_watchers, last_page).when(bike_watchers, last_page).then(sweep_ended{});
  entity.when(bike, reduction(4, 89)).then();

  auto sold_out = reduction(100, 1);
  sold_out.is_on_sale = false;
  entity.after(bike, sold_out).when(bike_watchers, full_page).then(sweep_ended{});
}

TEST_CASE("golden bytes of watchers events decode", "[wishes]") {
  check_golden<event>("watchers",
                      {joined{}, left{}, news_received{reduction(3, 90)}, sweep_started{},
                       page_sent{"key", 1}, delivered{}, sweep_ended{}});
}

}  // namespace resalehub::watchers

namespace resalehub::saved_searches {

using namespace wish_samples;
DECLARE_RULES()

TEST_CASE("a saved search runs again after a failure, and not after its removal", "[wishes]") {
  const auto self = derive_id(owner);
  given<state, command, event, query> entity{self};
  const auto id = entity.after(owner, save{{.q = "bike"}}).state().searches.at(0).id;
  const receive_answer failure{entity.when(self, run{id}).effects<call_port>().at(0).tag, "",
                               problem{code::invalid_parameter, ""}};
  using std::chrono::hours;
  for (const auto& [age, next] : {std::pair{1, 2}, {100, 124}}) {
    entity.at(noon + hours{age});
    CHECK(entity.when(self, failure).then().effects<set_timer>().at(0).at == noon + hours{next});
  }
  entity.after(self, erase_person{owner});
  CHECK(entity.when(self, failure).made().effects.empty());
  CHECK(entity.when(self, run{id}).made().effects.empty());
  for (std::size_t n = 0; n < searches_max; ++n)
    entity.after(owner, save{{.q = std::to_string(n)}});
  entity.when(owner, save{{.q = "bike"}}).refused(code::limit_exceeded);
}

TEST_CASE("golden bytes of saved_searches events decode", "[wishes]") {
  const auto id = nth<search_id>(1);
  check_golden<event>("saved_searches",
                      {saved{owner, {id, search::criteria{.q = "bike"}, noon, noon}}, removed{id},
                       matched{{id, 2, bike, "Bike"}, noon}});
}

}  // namespace resalehub::saved_searches
