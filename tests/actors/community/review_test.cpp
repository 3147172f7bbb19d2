#include "actors/accounts/user/user.hpp"
#include "tests/support/entity_simulator.hpp"
#include "tests/support/every_entity.hpp"
#include "tests/support/sample_review.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::review {

using namespace given_words;
using moderation::content_status;
using testing::sample_review;
DECLARE_RULES()

namespace {

using given_review = given<state, command, event, query>;

const auto ann = nth<user_id>(1);  // sells
const auto bob = nth<user_id>(2);  // buys
const auto of_ann = sample_review(nth<order_id>(1), bob, ann, trade_side::seller);
const auto self = of_ann.details.id;
const auto counterpart = derive_id(nth<order_id>(1), bob);
const moderation::screening held{moderation::rule_action::hold};

moderation::verdict verdict_on(std::uint64_t item, moderation::standing standing) {
  return {{.kind = moderation::content_kind::review, .item = item}, standing};
}

void check_blindness(entity_simulator& market, const entity_id& id) {
  if (!review_id::has_same_kind(id)) return;
  const auto s = market.state_of<state>(id);
  if (!ask(s, read{}, {.caller = s.details.subject.id})) return;
  const auto& of = s.details;
  const auto own = sample_review(of.order_id, of.subject.id, of.author.id, trade_side::buyer);
  REQUIRE_FALSE(
      decide(market.state_of<state>(own.details.id), own, {.caller = of.subject.id}).ok());
}

/// Both sides may write, also twice, and moderators hide and restore, all at random moments.
void start_random_life(entity_simulator& market, const order_id& order) {
  for (auto actions = 1 + market.draw(6); actions > 0; --actions) {
    const auto stars = static_cast<std::int64_t>(1 + market.draw(5));
    const auto one = market.draw(2) == 0 ? sample_review(order, bob, ann, trade_side::seller, stars)
                                         : sample_review(order, ann, bob, trade_side::buyer, stars);
    const auto& id = one.details.id;
    const auto status = market.draw(2) == 0 ? content_status::rejected : content_status::approved;
    if (market.draw(2) == 0) market.ask(id, one.details.author.id, packed_as<command>(one));
    else market.ask(id, moderation::case_of(id), packed_as<command>(verdict_on(0, {status})));
    for (auto steps = market.draw(5); steps > 0; --steps) market.step();
  }
}

}  // namespace

TEST_CASE("a review takes every transition of its table and no other", "[reviews]") {
  const auto commands = [](const state&) -> std::vector<tried_command<command>> {
    return {{role::owner, bob, of_ann},
            {role::saga, counterpart, report_final{noon}},
            {role::system, self, expire{counterpart}},
            {role::member, ann, reply_{{"Thanks"}}}};
  };
  check_transitions<given_review>({given_review{self}}, commands,
                                  {"awaited reply", "expired reply", "submitted_hidden reply"});
}

TEST_CASE("the second review is accepted whatever the order has become", "[reviews]") {
  auto late = of_ann;
  late.is_order_reviewable = false;
  given_review entity{self};
  entity.when(bob, late).refused(code::invalid_transition);
  entity.after(counterpart, report_final{noon}).when(bob, late).then_a<submitted, published>();
}

TEST_CASE("an imported review is public with its date, and counts once", "[reviews]") {
  const auto written_at = noon - milliseconds{std::chrono::days{900}};
  adopt past{.details = of_ann.details, .listings = {}, .created_at = written_at};
  past.details.order_id = {};
  given_review entity{self};
  entity.when(bob, past).refused(code::not_found);
  const auto first = entity.when(operator_caller, past);
  first.then_a<adopted>();
  CHECK(first.made().reply.created);
  REQUIRE(first.made().effects.size() == 1);
  CHECK(first.effects<send>().at(0).command ==
        packed_as<user::command>(count_review{trade_side::seller, 5, 1}));

  const auto shown = view_of(entity.after(operator_caller, past).state(), ann);
  CHECK(shown.visibility == visibility::public_);
  CHECK(shown.published_at == written_at);
  CHECK_FALSE(shown.order_id.has_value());
  entity.when(ann, reply_{{"Thanks"}}).then_a<replied>();

  entity.after(moderation::case_of(self), verdict_on(review_item, {content_status::rejected}));
  const auto second = entity.when(operator_caller, past);
  CHECK(second.then().made().effects.empty());
  CHECK_FALSE(second.state().is_public());
}

TEST_CASE("a held review or reply is seen by its author alone", "[reviews]") {
  auto suspicious = of_ann;
  suspicious.screening = held;
  given_review entity{self};
  CHECK(entity.when(bob, suspicious).effects<send>().at(1).to == moderation::case_of(self));
  entity.after(bob, suspicious);
  CHECK(entity.when(counterpart, report_final{noon}).effects<send>().empty());
  entity.after(counterpart, report_final{noon});
  CHECK(entity.ask(bob, read{}).ok());
  CHECK_FALSE(entity.ask(ann, read{}).ok());
  CHECK(entity.rows().empty());

  const moderation::standing approval{content_status::approved, 1};
  entity.when(bob, verdict_on(review_item, approval)).refused(code::not_found);
  entity.when(moderation::case_of(counterpart), verdict_on(review_item, approval)).then();
  entity.after(moderation::case_of(self), verdict_on(review_item, approval));
  entity.after(ann, reply_{{"Thanks"}, held});
  CHECK_THAT(entity.view_for(ann), Catch::Contains("Thanks"));
  CHECK_THAT(entity.view_for(bob), !Catch::Contains("Thanks"));
  entity.after(moderation::case_of(self, reply_item), verdict_on(reply_item, approval));
  CHECK_THAT(entity.view_for({}), Catch::Contains("Thanks"));
}

TEST_CASE("only the two sides see the order of a review", "[reviews]") {
  const auto entity = given_review{self}.after(bob, of_ann).after(counterpart, report_final{noon});
  const auto names_order = Catch::Contains(to_text(of_ann.details.order_id));
  for (const auto& side : {ann, bob}) CHECK_THAT(entity.view_for(side), names_order);
  CHECK_THAT(entity.view_for(nth<user_id>(3)), !names_order);
  CHECK_THAT(entity.view_for({}), !names_order);
}

TEST_CASE("a rating is rounded, and ignores a removal that overtook its review", "[reviews]") {
  CHECK(to_json(rating_of({{4, 1}, {5, 2}, {1, -1}})) == R"({"count":3,"avg":4.67})");
  CHECK(decode_any_format<rating>(R"({"count":3,"avg":4.67})")->avg.value == 467);
  CHECK_FALSE(rating_of({{1, -1}}));
}

TEST_CASE("10,000 random lives stay blind, and the rating equals the recount", "[reviews]") {
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    CAPTURE(seed);
    entity_simulator market{seed, {.early_timer = 0.1}};
    for (const auto& who : {ann, bob})
      market.ask(who, gateway_caller,
                 packed_as<user::command>(user::sign_up{
                     .profile = {.email = to_text(who) + "@example.org", .display_name = "A"},
                     .password_hash = "hash"}));
    market.run();
    market.watch = check_blindness;
    for (std::uint8_t life = 0; life < 100; ++life) start_random_life(market, nth<order_id>(life));
    market.run();
    std::map<user_id, review_counts::by_stars> recount;
    for (const auto& id : market.all_of(review_id::kind)) {
      const auto s = market.state_of<state>(id);
      REQUIRE(s.phase != phase::submitted_hidden);
      if (ask(s, read{}, {})) ++recount[s.details.subject.id][s.details.rating];
    }
    REQUIRE(recount.size() == 2);
    REQUIRE((market.state_of<user::state>(ann).reviews == review_counts{recount[ann], {}}));
    REQUIRE((market.state_of<user::state>(bob).reviews == review_counts{{}, recount[bob]}));
  }
}

TEST_CASE("golden bytes of review events decode", "[reviews]") {
  check_golden<event>(
      "review",
      {submitted{of_ann.details, {nth<listing_id>(1)}, {}, noon}, requested{noon}, published{noon},
       expired{}, replied{{"Thanks", noon}}, moderated{reply_item, {}},
       adopted{of_ann.details, {nth<listing_id>(1)}, noon, written_reply{"Thanks", noon}}});
}

}  // namespace resalehub::review
