#include "actors/catalog/listing/listing_batch.hpp"
#include "actors/extras/allowance.hpp"
#include "tests/actors/catalog/sample_market.hpp"
#include "tests/support/every_entity.hpp"

namespace resalehub::allowance {
DECLARE_RULES()
}

namespace resalehub::listing::sample_market::benefits {
namespace {

using extras::extra_kind;
using std::chrono::days;
using allowance_case =
    given<allowance::state, allowance::command, allowance::event, allowance::query>;

const auto purchase = nth<extra_id>(1);
const auto second_purchase = nth<extra_id>(2);

/// Flats need a fee, and bicycles are free.
template <class Case>
Case with_prices(Case one) {
  auto document = settings();
  document.extras =
      market::extras_settings{.on = true,
                              .prices = {{.category = "flats", .listing_fee = price{hundred}}}};
  return one.in_market(document);
}

extras::grant_benefit grant(extra_kind kind) {
  return {{.kind = kind, .seller_id = seller, .category = "flats", .days = 7}};
}

listing_case paid_flat() {
  return with_prices(draft_of(details_in("flats")))
      .after(purchase, grant(extra_kind::listing_fee))
      .after(seller, publish{});
}

/// Sends a command that needs a permit, and returns the allowance's answer.
receive_answer wait_for_permit(listing_case& one, const command& c, bool is_granted) {
  const auto sent = one.when(seller, c).is_deferred().effects<send>();
  REQUIRE(sent.size() == 1);
  one.after(seller, c);
  const auto request = unpack_trusted<allowance::command>(sent.front().command);
  const auto& carried = std::get<allowance::take_permit>(request).carried;
  return {.tag = sent.front().tag, .value = packed(allowance::permit_answer{is_granted, carried})};
}

}  // namespace

TEST_CASE("a publication waits for its permit, and its retry sends no second request", "[extras]") {
  auto flat = with_prices(draft_of(details_in("flats"))).with_request_id(nth_request(7));
  const auto answered = wait_for_permit(flat, publish{}, true);
  CHECK(flat.when(seller, publish{}).is_deferred().then().made().effects.empty());
  flat.with_request_id(nth_request(8)).when(seller, publish{}).refused(code::version_conflict);
  CHECK(flat.when(item, answered).completes_deferred(nth_request(7)).state().phase ==
        phase::published);
  flat.after(seller, remove{})
      .when(item, answered)
      .completes_deferred(nth_request(7), code::invalid_transition);
}

TEST_CASE("an expired ad needs a permit on every way back onto sale", "[extras]") {
  const auto late = noon + days{60};
  for (const auto& c : std::vector<command>{renew{}, resume{}, mark{{ad_mark::available}}}) {
    auto flat = paid_flat().after(seller, mark{{ad_mark::sold}}).at(late);
    const auto refused = wait_for_permit(flat, c, false);
    CHECK(flat.after(item, refused).state().phase == phase::paused);
    flat.after(second_purchase, grant(extra_kind::listing_fee)).after(seller, c);
    CHECK(flat.state().ad.expires_at == late + days{60});
  }
  const auto batch = nth<listing_batch::listing_batch_id>(1);
  auto away = paid_flat().after(batch, vacation::notice{.number = 1, .is_away = true});
  CHECK(away.when(batch, vacation::notice{.number = 2}).state().phase == phase::published);
  CHECK(away.at(late).when(batch, vacation::notice{.number = 2}).state().phase == phase::paused);
}

TEST_CASE("a fee that goes back is due again", "[extras]") {
  const auto moderator = moderation::case_of(item);
  auto flat = paid_flat();
  const auto revision = flat.state().review.standing.revision;
  const moderation::verdict rejection{{}, {moderation::content_status::rejected, revision}};
  CHECK(flat.when(moderator, rejection).effects<send>().at(0).to == purchase);
  flat.after(moderator, rejection)
      .after(moderator, moderation::verdict{{}, {moderation::content_status::approved, revision}});
  CHECK(flat.state().phase == phase::paused);
  flat.when(seller, resume{}).is_deferred();
  paid_flat().when(second_purchase, extras::revoke_benefit{}).then();
  paid_flat().after(purchase, extras::revoke_benefit{}).when(seller, resume{}).is_deferred();
}

TEST_CASE("a listing takes no benefit twice, and featured days end by their timer", "[extras]") {
  auto flat = paid_flat();
  flat.after(nth<extra_id>(3), grant(extra_kind::bump));
  CHECK(flat.when(second_purchase, grant(extra_kind::featured)).effects<set_timer>().at(0).at ==
        noon + days{7});
  flat.after(second_purchase, grant(extra_kind::featured));
  for (const auto kind : {extra_kind::listing_fee, extra_kind::bump, extra_kind::featured})
    flat.when(nth<extra_id>(4), grant(kind)).refused(code::invalid_transition);
  flat.when(seller, edit_of(R"({"category":"bikes"})")).refused(code::invalid_transition);
  flat.at(noon + days{7} - milliseconds{1}).when(item, end_featuring{}).then();
  CHECK_FALSE(flat.at(noon + days{7}).after(item, end_featuring{}).state().extras->featured_until);
}

TEST_CASE("a free listing counts for 30 days, and a pass lifts the limit", "[extras]") {
  const allowance::take_permit take{.category = "flats", .free_listings = 1};
  auto own = allowance_case{allowance::derive_id(seller)}.after(item, take);
  const auto permits_another = [&](days later) {
    const auto outcome = own.at(noon + later).when(nth<listing_id>(2), take);
    return outcome.reply_as<allowance::permit_answer>().is_granted;
  };
  CHECK(own.when(item, take).then().reply_as<allowance::permit_answer>().is_granted);
  CHECK_FALSE(permits_another(days{29}));
  CHECK(permits_another(days{30}));
  const auto pass = grant(extra_kind::pass);
  own.at(noon).after(purchase, pass).when(second_purchase, pass).refused(code::invalid_transition);
  own.when(second_purchase, extras::revoke_benefit{pass.benefit}).then();
  CHECK(permits_another(days{6}));
  CHECK_FALSE(permits_another(days{7}));
  own.after(purchase, extras::revoke_benefit{pass.benefit});
  CHECK_FALSE(permits_another(days{6}));
}

TEST_CASE("a withdrawal reaches every listing of a pass, page by page", "[extras]") {
  const auto self = allowance::derive_id(seller);
  const allowance::take_permit take{.category = "flats"};
  allowance::pass_started pass{.category = "flats",
                               .purchase = purchase,
                               .ends_at = noon + days{7}};
  pass.listings.emplace(allowance::pass_listings_max - 1, item);
  auto own = allowance_case{self}.after_event(pass).after(nth<listing_id>(2), take);
  CHECK(own.when(item, take).reply_as<allowance::permit_answer>().is_granted);
  CHECK_FALSE(own.when(nth<listing_id>(3), take).reply_as<allowance::permit_answer>().is_granted);

  extras::revoke_benefit withdrawal{grant(extra_kind::pass).benefit};
  withdrawal.is_withdrawal = true;
  const auto first = own.when(purchase, withdrawal);
  auto sends = first.effects<send>();
  CHECK(sends.size() == allowance::withdrawal_page_size);
  own.after(purchase, withdrawal);
  for (const auto& timer : first.effects<set_timer>()) {
    const auto page = unpack_trusted<allowance::command>(timer.command, "a timer has a command");
    for (const auto& one : own.when(self, page).effects<send>()) sends.push_back(one);
  }
  REQUIRE(sends.size() == allowance::pass_listings_max);
  CHECK(sends.back().to == nth<listing_id>(2));
}

TEST_CASE("a pass without a right of withdrawal remembers no listings", "[extras]") {
  auto pass = grant(extra_kind::pass);
  pass.is_final = true;
  const auto own = with_prices(allowance_case{allowance::derive_id(seller)}).after(purchase, pass);
  const auto outcome = own.when(item, allowance::take_permit{.category = "flats"});
  CHECK(outcome.then().reply_as<allowance::permit_answer>().is_granted);
}

TEST_CASE("golden bytes of allowance events decode", "[extras]") {
  check_golden<allowance::event>(
      "allowance", {allowance::free_permit_taken{"flats", item, noon},
                    allowance::pass_started{"flats", purchase, noon},
                    allowance::pass_revoked{"flats"}, allowance::pass_used{"flats", item}});
}

}  // namespace resalehub::listing::sample_market::benefits
