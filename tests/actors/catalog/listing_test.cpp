#include "actors/catalog/listing/listing.hpp"

#include "actors/auctions/bidder.hpp"
#include "actors/catalog/listing/listing_batch.hpp"
#include "actors/entity/channels.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity_kinds.hpp"
#include "tests/actors/catalog/sample_market.hpp"
#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::listing {

using namespace given_words;

namespace {

using given_listing = given<state, command, event, query>;

const auto bike = nth<listing_id>(1);
const auto ann = nth<user_id>(1);
const auto bob = nth<user_id>(2);
const auto purchase = nth<checkout_id>(1);
const auto other_purchase = nth<checkout_id>(2);
const money ten{1000, *currency::from_text("EUR")};
const money nine{900, *currency::from_text("EUR")};

const details red_bicycle{.title = "A bicycle",
                          .description = "Red",
                          .category = "bikes",
                          .condition = condition::good,
                          .price = ten};

create create_by(const user_id& seller, std::int64_t quantity = 2, bool is_seller = true) {
  return {.body = {.details = red_bicycle, .quantity = quantity},
          .seller = {.user_id = seller, .is_seller = is_seller}};
}
created made(std::int64_t quantity) {
  return {.id = bike,
          .seller = ann,
          .creation_request = nth_request(1),
          .details = red_bicycle,
          .quantity = quantity,
          .at = noon};
}
stock_reserved reserved(std::uint32_t round, std::int64_t quantity) {
  return {.holder = purchase, .round = round, .quantity = quantity, .buyer = bob};
}
stock_adjusted adjusted(std::int64_t delta, const std::string& reason = {}) {
  return {.delta = delta, .reason = reason, .at = noon};
}
adjust_stock adjust_by(std::int64_t delta) { return {{.delta = delta}}; }

given_listing with(std::vector<event> history) { return {bike, history}; }
given_listing nothing() { return with({}); }
given_listing draft() { return with({made(2)}); }
given_listing on_sale() { return with({made(2), published{noon}}); }
given_listing one_held() { return with({made(2), published{noon}, reserved(1, 1)}); }
given_listing sold_out() {
  return with(
      {made(1), published{noon}, reserved(1, 1), reservation_converted{purchase}, stock_ran_out{}});
}
given_listing paused_one() { return with({made(2), published{noon}, paused{noon}}); }
given_listing closed_one() { return with({made(2), published{noon}, closed{noon}}); }
given_listing removed_one() { return with({made(2), published{noon}, removed{noon}}); }
hold hold_for(const user_id& buyer, std::int64_t quantity, const money& unit_price = ten) {
  return {.round = 1, .buyer = buyer, .quantity = quantity, .unit_price = unit_price};
}
hold one_of_it(std::uint32_t round = 1) {
  return {.round = round, .buyer = bob, .quantity = 1, .unit_price = ten};
}

}  // namespace

TEST_CASE("an invalid listing is refused") {
  SECTION("a user without seller account") {
    nothing().when(ann, create_by(ann, 2, false)).refused(code::seller_not_ready);
  }
  SECTION("for another user") { nothing().when(ann, create_by(bob)).refused(code::not_found); }
  SECTION("the same id in another request") {
    draft().with_request_id(nth_request(2)).when(ann, create_by(ann)).refused(code::already_exists);
  }
}

TEST_CASE("an invalid hold of stock is refused") {
  SECTION("sent by a user") { on_sale().when(bob, one_of_it()).refused(code::not_found); }
  SECTION("the buyer is the seller") {
    on_sale().when(purchase, hold_for(ann, 1)).refused(code::forbidden);
  }
  SECTION("another price") {
    const auto refusal = on_sale().when(purchase, hold_for(bob, 1, nine));
    refusal.refused(code::price_changed);
    CHECK((refusal.refusal().meta == std::vector<meta_entry>{{"old", nine}, {"new", ten}}));
  }
  SECTION("more than the available stock") {
    const auto refusal = one_held().when(other_purchase, hold_for(nth<user_id>(9), 2));
    refusal.refused(code::insufficient_stock);
    CHECK((refusal.refusal().meta == std::vector<meta_entry>{{"available", std::int64_t{1}}}));
  }
  SECTION("stock that the buyer has reserved in another checkout, which is named") {
    const auto refusal = one_held().when(other_purchase, hold_for(bob, 2));
    refusal.refused(code::insufficient_stock);
    CHECK((refusal.refusal().meta ==
           std::vector<meta_entry>{{"available", std::int64_t{1}},
                                   {"your_checkout_id", to_text(purchase)}}));
    const auto too_many = one_held().when(other_purchase, hold_for(bob, 3));
    CHECK(too_many.refusal().meta.size() == 1);
  }
  SECTION("a sold out listing") {
    sold_out().when(other_purchase, one_of_it()).refused(code::insufficient_stock);
  }
  SECTION("a paused listing") {
    paused_one().when(purchase, one_of_it()).refused(code::invalid_transition);
  }
}

TEST_CASE("an invalid stock adjustment is refused") {
  SECTION("by zero") { on_sale().when(ann, adjust_by(0)).refused(code::validation_failed); }
  SECTION("below the reserved stock") {
    one_held().when(ann, adjust_by(-2)).refused(code::insufficient_stock);
  }
  SECTION("another quantity than expected") {
    on_sale()
        .when(ann, adjust_stock{{.delta = 1, .expected_quantity = 3}})
        .refused(code::version_conflict);
  }
  SECTION("above the maximum") {
    with({made(quantity_max)}).when(ann, adjust_by(1)).refused(code::limit_exceeded);
  }
  SECTION("a closed listing") {
    closed_one().when(ann, adjust_by(1)).refused(code::invalid_transition);
  }
}

TEST_CASE("a refused transition names the current state and the allowed actions") {
  const auto refusal = closed_one().when(ann, publish{});
  refusal.refused(code::invalid_transition);
  CHECK((refusal.refusal().meta ==
         std::vector<meta_entry>{{"from", "closed"},
                                 {"allowed", std::vector<std::string>{"remove"}}}));
}

TEST_CASE("another seller's listing is not found") {
  for (const auto& c : std::vector<command>{edit{}, publish{}, pause{}, resume{}, close{}, remove{},
                                            adjust_by(1)}) {
    on_sale().when(bob, c).refused(code::not_found);
    on_sale().when({}, c).refused(code::not_found);
    nothing().when({}, c).refused(code::not_found);
  }
}

TEST_CASE("a seller creates a draft") {
  const auto d = nothing().when(ann, create_by(ann)).then(made(2));
  CHECK(d.made().reply.created);
}

TEST_CASE("repeating a create request creates no second listing") {
  draft().when(ann, create_by(ann)).then();
}

TEST_CASE("an edit stores only the changed fields") {
  edited cheaper{.changes = {}, .at = noon};
  cheaper.changes.set(&details::price, nine);
  edit_body body;
  body.set(&details::title, "A bicycle");
  body.set(&details::price, nine);
  on_sale().when(ann, edit{body}).then(cheaper);
  body.set(&details::price, ten);
  on_sale().when(ann, edit{body}).then();
}

TEST_CASE("publishing a listing without stock makes it sold out") {
  with({made(1), adjusted(-1)}).when(ann, publish{}).then(published{noon}, stock_ran_out{});
}

TEST_CASE("held stock is unavailable until it is released") {
  on_sale().when(purchase, one_of_it()).then(reserved(1, 1));
  CHECK(one_held().state().available() == 1);
  const auto d = one_held().when(purchase, release{1}).then(reservation_released{purchase});
  CHECK(d.state().available() == 2);
  CHECK(d.reply_as<availability>().available == 2);
}

TEST_CASE("holding, releasing and converting stock are idempotent") {
  one_held().when(purchase, one_of_it()).then();
  on_sale().when(purchase, release{1}).then();
  sold_out().when(purchase, release{1}).then();
}

TEST_CASE("a late release of an earlier round keeps the current hold") {
  const auto second = with({made(2), published{noon}, reserved(2, 1)});
  second.when(purchase, release{1}).then();
  second.when(purchase, one_of_it(1)).then();
  second.when(purchase, convert{1}).refused(code::invalid_transition);
}

TEST_CASE("a new hold replaces the stock held in an earlier round") {
  with({made(1), published{noon}, reserved(1, 1)})
      .when(purchase, one_of_it(2))
      .then(reservation_released{purchase}, reserved(2, 1));
}

TEST_CASE("converting the last item sells a listing out; restocking reopens it") {
  with({made(1), published{noon}, reserved(1, 1)})
      .when(purchase, convert{1})
      .then(reservation_converted{purchase}, stock_ran_out{}, sale_noted{ten, noon});
  sold_out().when(ann, adjust_by(2)).then(adjusted(2), restocked{});
}

TEST_CASE("a running checkout finishes whatever the seller does to the listing") {
  for (const auto& gone : {event{paused{noon}}, event{closed{noon}}, event{removed{noon}}}) {
    const auto g = with({made(2), published{noon}, reserved(1, 1), gone});
    g.when(purchase, convert{1}).then(reservation_converted{purchase});
    g.when(purchase, release{1}).then(reservation_released{purchase});
  }
}

TEST_CASE("only the seller sees a draft or a removed listing") {
  for (const auto& g : {draft(), removed_one()}) {
    CHECK(g.ask(ann, read{}).ok());
    CHECK(g.ask(bob, read{}).problem().code == code::not_found);
    CHECK(g.ask({}, read_quote{}).problem().code == code::not_found);
  }
  CHECK(closed_one().ask(bob, read{}).ok());
  CHECK(nothing().ask({}, read{}).problem().code == code::not_found);
}

TEST_CASE("the view of a listing contains the actions allowed to its viewer") {
  CHECK(
      draft().view_for(ann) ==
      R"({"id":")" + to_text(bike) + R"(","seller_id":")" + to_text(ann) + R"(","seller":{"id":")" +
          to_text(ann) +
          R"(","display_name":"","rating":null},"title":"A bicycle","description":"Red","category":"bikes","condition":"good",)"
          R"("price":{"amount":1000,"currency":"EUR"},"shipping_options":null,)"
          R"("allow_offers":null,"language":null,"location":null,"images":null,"fields":null,)"
          R"("delivery":null,"product_safety":null,"sku":null,"quantity":2,"available":2,)"
          R"("status":"draft","version":1,"created_at":"2026-01-01T12:00:00.000Z",)"
          R"("updated_at":"2026-01-01T12:00:00.000Z","published_at":null,)"
          R"("allowed_actions":["edit","publish","adjust_stock","remove"],"case_id":null,)"
          R"("buyer_price":{"amount":1000,"currency":"EUR"},"way_to_sell":"buy","classified":null,)"
          R"("is_unavailable":false,"is_seller_away":null,"extras":null,"auction":null})");
  CHECK_THAT(on_sale().view_for(bob), Catch::Contains(R"("allowed_actions":[],"case_id":null,)"));
}

TEST_CASE("a quote contains the price and stock that a cart needs") {
  quote q{};
  REQUIRE(unpack(one_held().ask({}, read_quote{})->bytes, q));
  CHECK((q == quote{.listing_id = bike,
                    .seller_id = ann,
                    .title = "A bicycle",
                    .unit_price = ten,
                    .available = 1,
                    .sale_status = sale_status::on_sale,
                    .version = 3,
                    .category = "bikes"}));
  // Bob's own reservation is available to him.
  REQUIRE(unpack(one_held().ask(bob, read_quote{})->bytes, q));
  CHECK(q.available == 2);
}

TEST_CASE("a listing that is loaded from a snapshot knows the reservations of a buyer") {
  const auto loaded = find_entity_kind(listing_id::kind)->make_entity();
  loaded->restore(packed(one_held().state()));
  context ctx{};
  ctx.caller = bob;
  quote q{};
  REQUIRE(unpack(loaded->ask(packed(query{read_quote{}}), ctx)->bytes, q));
  CHECK(q.available == 2);
}

TEST_CASE("a change of a listing is pushed to those who look at it") {
  const auto d = on_sale().when(purchase, one_of_it());
  REQUIRE(d.effects<push>().size() == 1);
  CHECK(d.effects<push>()[0].channel == listing_channel(bike));
  CHECK(d.effects<push>()[0].type == "listing.updated");
  CHECK(on_sale().when(purchase, release{1}).effects<push>().empty());
}

TEST_CASE("public lists have published listings; the seller's list all but removed") {
  const auto count = [](const given_listing& g) {  // without the lists of the staff
    return std::ranges::count_if(g.rows(),
                                 [](const index_row& r) { return !r.index.starts_with("list/"); });
  };
  CHECK(count(nothing()) == 0);
  CHECK(count(draft()) == 3);
  CHECK(count(on_sale()) == 4);
  CHECK(count(sold_out()) == 3);
  CHECK(count(removed_one()) == 0);
  for (const auto& r : on_sale().rows()) CHECK(row_key::id_at_end<listing_id>(r.key) == bike);
}

TEST_CASE("reservations and purchases do not change the version that a seller names") {
  auto g = on_sale();
  const auto version = g.state().version_for_clients;
  g.after(purchase, one_of_it()).after(other_purchase, one_of_it());
  g.after(purchase, release{1}).after(other_purchase, convert{1});
  CHECK(g.state().version_for_clients == version);
  CHECK(g.state().version > version);
  g.after(ann, adjust_by(1));
  CHECK(g.state().version_for_clients == g.state().version);
}

TEST_CASE("every change that buyers can see is pushed to those who look at the listing") {
  const auto pushes = [](const auto& outcome) { return outcome.template effects<push>().size(); };
  CHECK(pushes(draft().when(ann, adjust_by(1))) == 0);
  CHECK(pushes(on_sale().when(ann, adjust_by(1))) == 1);
  CHECK(pushes(on_sale().when(ann, publish{})) == 0);
  CHECK(pushes(on_sale().when(ann, pause{})) == 1);
  CHECK(pushes(on_sale().when(purchase, one_of_it())) == 1);
  CHECK(pushes(one_held().when(purchase, convert{1})) == 0);
  const auto message = on_sale().when(ann, remove{}).effects<push>().at(0);
  CHECK(message.channel == "listing:" + to_text(bike));
  CHECK(message.type == "listing.updated");
}

TEST_CASE("an event marked as not changing index rows changes none") {
  const auto sample = on_sale();
  for (const auto& e : std::vector<event>{adjusted(5), reserved(1, 1), ad_renewed{noon}}) {
    auto after = sample.state();
    apply(after, e);
    CHECK(collect_index_rows(after) == sample.rows());
  }
}

TEST_CASE("every command in every phase of a listing is accepted or refused by name") {
  edit_body title;
  title.set(&details::title, "Another");
  CHECK(matrix<given_listing, command>({{"absent", nothing()},
                                        {"draft", draft()},
                                        {"published", on_sale()},
                                        {"paused", paused_one()},
                                        {"sold_out", sold_out()},
                                        {"closed", closed_one()},
                                        {"removed", removed_one()}},
                                       {{ann, create_by(ann, 1)},
                                        {ann, edit{title}},
                                        {ann, publish{}},
                                        {ann, pause{}},
                                        {ann, resume{}},
                                        {ann, close{}},
                                        {ann, remove{}},
                                        {ann, adjust_by(1)},
                                        {other_purchase, one_of_it()},
                                        {other_purchase, release{1}},
                                        {other_purchase, convert{1}}}) ==
        "create: ok - - - - - -\n"
        "edit: not_found ok ok ok ok invalid_transition invalid_transition\n"
        "publish: not_found ok - invalid_transition - invalid_transition invalid_transition\n"
        "pause: not_found invalid_transition ok - ok invalid_transition invalid_transition\n"
        "resume: not_found invalid_transition - ok - invalid_transition invalid_transition\n"
        "close: not_found invalid_transition ok ok ok - invalid_transition\n"
        "remove: not_found ok ok ok ok ok -\n"
        "adjust_stock: not_found ok ok ok ok invalid_transition invalid_transition\n"
        "hold: not_found not_found ok invalid_transition insufficient_stock invalid_transition "
        "not_found\n"
        "release: not_found - - - - - -\n"
        "convert: not_found invalid_transition invalid_transition invalid_transition "
        "invalid_transition invalid_transition invalid_transition\n");
}

TEST_CASE("any accepted sequence keeps a listing's stock consistent") {
  const auto draw = [](std::mt19937_64& random, const state&) -> std::pair<entity_id, command> {
    const auto checkout = nth<checkout_id>(1 + random() % 5);
    const auto round = static_cast<std::uint32_t>(1 + random() % 3);
    const auto delta = static_cast<std::int64_t>(random() % 7) - 3;
    switch (random() % 16) {
      case 0: return {ann, publish{}};
      case 1: return {ann, pause{}};
      case 2: return {ann, resume{}};
      case 3: return {ann, adjust_by(delta)};
      case 4: return {ann, random() % 20 == 0 ? command{close{}} : command{publish{}}};
      case 5: return {ann, random() % 20 == 0 ? command{remove{}} : command{resume{}}};
      case 6:
      case 7: return {checkout, release{round}};
      case 8: return {checkout, convert{round}};
      default:
        return {checkout, hold{.round = round,
                               .buyer = bob,
                               .quantity = 1 + std::int64_t(random() % 2),
                               .unit_price = ten}};
    }
  };
  std::size_t accepted = 0;
  for (std::uint64_t seed = 1; seed <= 100; ++seed)
    accepted += walk(on_sale(), seed, draw, [](const state& s) {
      std::int64_t held = 0;
      for (const auto& [checkout, reservation] : s.holds) held += reservation.quantity;
      REQUIRE(s.held == held);
      std::int64_t held_by_buyers = 0;
      for (const auto& [buyer, own] : s.holds_by_buyer) held_by_buyers += own.quantity;
      REQUIRE(held_by_buyers == held);
      REQUIRE(s.available() >= 0);
      REQUIRE((s.phase == phase::sold_out) <= (s.stock() == 0));
      REQUIRE((s.phase == phase::published) <= (s.stock() > 0));
    });
  CHECK(accepted > 5000);
}

TEST_CASE("a listing refuses shipping options that a checkout could not combine") {
  using enum shipping_method;
  const money dollar{100, *currency::from_text("USD")};
  for (const auto& options : {shipping_options{{express, ten}}, shipping_options{{pickup, dollar}},
                              shipping_options{{standard, ten}, {standard, nine}}}) {
    edit change;
    change.body.set(&details::shipping_options, options);
    on_sale().when(ann, change).refused(code::validation_failed);
  }
}

TEST_CASE("a listing supersedes the offers that it does not keep") {
  auto wanted = on_sale();
  for (std::uint8_t n = 1; n <= offers_max; ++n)
    wanted.after(nth<offer_id>(n), add_offer{nth<user_id>(n), noon});
  const auto next = nth<offer_id>(200);
  const auto superseded = [&](const given_listing& by, const add_offer& c) {
    return by.when(next, c).effects<send>().at(0).to;
  };
  CHECK(superseded(wanted, {nth<user_id>(200), noon}) == nth<offer_id>(1));
  CHECK(superseded(wanted, {bob, noon - milliseconds{1}}) == next);
  CHECK(superseded(sold_out(), {bob, noon}) == next);
  CHECK(wanted.when(ann, close{}).effects<send>().size() == offers_max);
}

TEST_CASE("a listing takes every transition and no other") {
  const auto commands = [](const state& s) {
    const auto batch = nth<listing_batch::listing_batch_id>(1);
    std::vector<tried_command<command>> all{
        {role::saga, purchase, one_of_it()},
        {role::saga, purchase, release{1}},
        {role::saga, purchase, convert{1}},
        {role::saga, batch, vacation::notice{s.vacation_notice + 1, !s.is_paused_for_vacation}}};
    for (const auto& c : std::vector<command>{create_by(ann, 1), edit{}, publish{}, pause{},
                                              resume{}, close{}, remove{}, adjust_by(1)})
      all.push_back({role::seller, ann, c});
    all.push_back({role::seller, ann, publish{{moderation::rule_action::hold}}});
    for (const auto status : enum_values<moderation::content_status>)
      all.push_back({role::system, moderation::case_of(bike),
                     moderation::verdict{{}, {status, s.review.standing.revision}}});
    if (s.details.category.value != "flats") return all;
    all.push_back({role::seller, ann, mark{{ad_mark::sold}}});
    all.push_back({role::seller, ann, renew{}});
    all.push_back({role::system, bike, expire{}, std::chrono::days{365}});
    return all;
  };
  // The refusals of an auction name its stage, not the phase. auction_test.cpp has them.
  const auto auction_commands = [](const state& s) -> std::vector<tried_command<command>> {
    using std::chrono::minutes;
    if (s.held > 0) return {{role::saga, s.holds.begin()->first, convert{1}}};
    if (s.phase == phase::paused) return {{role::seller, ann, auctions::offer_to_next{}}};
    if (s.phase != phase::published) return {};
    return {{role::buyer, bob, auctions::place_bid{{nine}, true}},
            {role::buyer, bob, auctions::place_bid{{money{950, nine.currency}}, true}},
            {role::buyer, bob, auctions::lower_maximum{{nine}}},
            {role::seller, ann, auctions::end_auction{}},
            {role::staff, staff_caller, auctions::strike_bidder{bob}},
            {role::buyer, bob, auctions::buy_now{{ten}, true}},
            {role::saga, bidder::derive_id(bob), auctions::remove_bids{}},
            {role::system, bike, auctions::advance_auction{}, minutes{1}},
            {role::system, bike, auctions::advance_auction{}, minutes{10}}};
  };
  const auto auctioned =
      with({made(1), published{noon}, auctions::auction_planned{{{600, ten, ten}}},
            auctions::auction_started{nine, {}, noon, noon + std::chrono::minutes{10}, 4}});
  const auto unsold = given_listing{auctioned}
                          .after(bob, auctions::place_bid{{nine}, true})
                          .at(noon + std::chrono::minutes{10})
                          .after(bike, auctions::advance_auction{});
  const auto ad = [] { return sample_market::published_with(sample_market::details_in("flats")); };
  check_transitions<given_listing>(
      {nothing().in_market(sample_market::settings()), ad(), ad().after(ann, pause{}),
       given_listing{bike, {made(1), published{noon}, closed{noon}, rejected{noon}}},
       given_listing{bike, {made(1), published{noon}, reserved(1, 1), submitted{1, noon}}},
       auctioned, unsold},
      [&](const state& s) { return s.auction ? auction_commands(s) : commands(s); },
      {"sold_out publish", "sold_out resume", "paused pause",
       "pending_review publish"});  // repetitions
}

TEST_CASE("an approved listing goes on sale only if its seller wants that") {
  const auto phase_after = [](const std::vector<event>& history) {
    return given_listing{bike, history}
        .when(moderation::case_of(bike), moderation::verdict{})
        .state()
        .phase;
  };
  CHECK(phase_after({made(1), published{noon}, rejected{noon}}) == phase::published);
  CHECK(phase_after({made(1), published{noon}, paused{noon}, rejected{noon}}) == phase::paused);
  CHECK(phase_after({made(1), published{noon}, rejected{noon},
                     vacation_noted{.notice = 1, .is_away = true}}) == phase::paused);
  CHECK(phase_after({made(1), published{noon}, rejected{noon}, removed{noon}}) == phase::removed);
}

TEST_CASE("a draft that was edited after its screening is not published") {
  given_listing{bike, {made(1)}}
      .when(ann, publish{{}, "Another text"})
      .refused(code::version_conflict);
}

TEST_CASE("a restock may overtake the purchase that it undoes") {
  given<state, command, event, query> one{bike, {made(1), published{noon}, reserved(1, 1)}};
  CHECK(one.after(nth<order_id>(1), restock{1}).state().available() == 1);
  CHECK(one.after(purchase, convert{1}).state().available() == 1);
  CHECK(one.state().sold == 0);
  CHECK(one.state().phase == phase::published);
}

TEST_CASE("golden bytes of listing events decode") {
  edited e{.changes = {}, .at = noon};
  e.changes.set(&details::title, "Another");
  e.changes.set(&details::condition, condition::new_);
  e.changes.set(&details::price, nine);
  auto with_fields = made(2);
  with_fields.details.fields = sample_market::values(R"({"brand":"trek","height":54.5})");
  auto with_size = made(2);
  with_size.details.delivery = {.size = "small", .from = "DE", .countries = {"AT"}};
  check_golden<event>(
      "listing", {made(2),
                  with_fields,
                  ad_marked{ad_mark::reserved, noon},
                  ad_renewed{noon},
                  ad_expired{noon},
                  ad_ended{},
                  corrected{},
                  refiled{},
                  extras_changed{{.permits = {{"flats", nth<extra_id>(1)}}}},
                  hidden_pictures_set{{nth<picture_id>(1)}},
                  e,
                  published{noon},
                  paused{noon},
                  resumed{noon},
                  closed{noon},
                  removed{noon},
                  adjusted(-1, "broken"),
                  stock_ran_out{},
                  restocked{},
                  watching_noted{{1, true}},
                  sale_undone{nth<order_id>(1), 1},
                  reserved(3, 2),
                  reservation_released{purchase},
                  reservation_converted{purchase},
                  offer_added{{nth<offer_id>(2), bob, noon}, nth<offer_id>(1)},
                  vacation_noted{1},
                  submitted{1, noon},
                  approved{noon},
                  changes_requested{noon},
                  rejected{noon},
                  edit_held{e.changes, 1},
                  held_edit_ended{},
                  with_size,
                  edition_kept{{1, noon, 2, true}},
                  edition_pinned{},
                  price_agreed{nth<offer_id>(1), nine},
                  sale_noted{ten, noon},
                  auctions::auction_planned{{{3600, nine, ten}}},
                  auctions::auction_started{nine, {}, noon, noon, 3},
                  auctions::bid_placed{bob, 1000, 900, noon, noon, ann, market::listing_fees{}},
                  auctions::bids_removed{bob, 900, true},
                  auctions::auction_extended{noon, noon},
                  auctions::bidders_reminded{},
                  auctions::maximum_lowered{900},
                  auctions::auction_won{{bob, nth<offer_id>(1)}, 900, noon, noon, {}},
                  auctions::auction_ended{auctions::stage::sold, auctions::stage::won},
                  auctions::auction_shown{nine, {}, noon},
                  adopted{.id = bike, .seller = ann, .details = red_bicycle},
                  pictures_adopted{{nth<picture_id>(1)}, 1}});
}

}  // namespace resalehub::listing
