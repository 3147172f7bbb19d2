#include "actors/trade/offer.hpp"

#include "tests/actors/market/fee_samples.hpp"
#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::offer {

using namespace given_words;
using namespace std::chrono_literals;
DECLARE_RULES()

namespace {

using given_offer = given<state, command, event, query>;

const auto self = nth<offer_id>(1);
const auto ann = nth<user_id>(1);  // sells
const auto bob = nth<user_id>(2);
const auto purchase = nth<checkout_id>(1);

money cents(std::int64_t amount) { return {amount, *currency::from_text("EUR")}; }
const listing::quote bike{
    nth<listing_id>(1), ann, "A bicycle", cents(1000), 1, listing::sale_status::on_sale, 2};

make offer_of(const money& amount) { return {{.amount = amount}, bike, {48h, 24h}}; }
hold hold_in(std::uint32_t round) { return {round, bob, 1, cents(800)}; }
receive_answer held(std::uint32_t round) { return {packed(round), {}}; }
receive_answer not_held(std::uint32_t round) {
  return {packed(round), {}, problem{code::insufficient_stock, "no"}};
}
given_offer absent() { return {self}; }
given_offer pending() { return absent().after(bob, offer_of(cents(800))); }
given_offer agreed() { return pending().after(ann, accept{}).after(self, held(1)); }

bool releases_stock(const command_outcome<state, event>& d) {
  const auto sent = d.effects<send>();
  return sent.size() == 1 && sent[0].command == packed_as<listing::command>(release{1});
}

}  // namespace

TEST_CASE("an invalid offer is refused", "[offer]") {
  absent().when(ann, offer_of(cents(800))).refused(code::forbidden);
  absent().when(bob, offer_of(cents(0))).refused(code::validation_failed);
  absent().when(bob, offer_of(cents(1001))).refused(code::validation_failed);
  absent().when(bob, offer_of({800, *currency::from_text("USD")})).refused(code::currency_mismatch);
  auto other = offer_of(cents(800));
  other.body.quantity = 2;
  absent().when(bob, other).refused(code::insufficient_stock);
  other.listing.allows_offers = false;
  absent().when(bob, other).refused(code::forbidden);
  pending().when(nth<user_id>(3), accept{}).refused(code::not_found);
}

TEST_CASE("an offer has five rounds, each with its own deadline", "[offer]") {
  auto talk = pending().at(noon + 47h);
  for (const auto& who : {ann, bob, ann, bob}) talk.after(who, counter{{cents(900)}});
  talk.when(ann, counter{{cents(950)}}).refused(code::limit_exceeded);
  talk.at(noon + 48h).when(self, expire{noon + 48h}).then();
  talk.when(ann, accept{}).is_deferred();
  talk.at(noon + 95h).when(ann, accept{}).refused(code::invalid_transition);
}

TEST_CASE("an offer releases stock that a late retry has reserved", "[offer]") {
  auto refused = pending().after(ann, accept{}).after(self, not_held(1));
  CHECK(releases_stock(refused.when(self, held(1))));
  CHECK(releases_stock(refused.after(ann, accept{}).after(self, held(2)).when(self, held(1))));
  CHECK(!releases_stock(agreed().when(self, held(1))));
  CHECK(!releases_stock(
      agreed().after(purchase, hold_in(1)).after(purchase, convert{1}).when(self, held(1))));
}

TEST_CASE("an offer is withdrawn for a side that can no longer trade", "[offer]") {
  agreed().when(nth<departure::departure_id>(3), end_trade{}).refused(code::not_found);
  const auto d = agreed().when(nth<departure::departure_id>(1), end_trade{});
  CHECK(releases_stock(d.then(ended{phase::withdrawn, role::seller})));
}

TEST_CASE("an offer does not expire while a checkout holds it", "[offer]") {
  const expire due{noon + 24h};
  auto paying = agreed().after(purchase, hold_in(2));
  paying.when(nth<checkout_id>(2), hold_in(1)).refused(code::insufficient_stock);
  paying.when(purchase, release{1}).then();
  paying.at(due.at).when(self, due).then();
  paying.when(purchase, convert{2}).then(ended{phase::ordered, role::buyer});
  CHECK(paying.when(purchase, release{2}).effects<set_timer>().at(0).at == due.at);
  paying.after(purchase, release{2}).when(purchase, hold_in(3)).refused(code::reservation_expired);
  CHECK(releases_stock(paying.when(self, due)));
}

TEST_CASE("an offer keeps the fee rules from when it was made", "[offer][fees]") {
  auto first = offer_of(cents(800));
  first.listing.category = "bikes";
  auto talk = absent().in_market(market::settings_with_fees()).after(bob, first);
  talk.in_market(market::settings_with_fees(30)).after(ann, counter{{cents(900)}});
  const auto for_seller = view_of(talk.state(), ann);
  CHECK(for_seller.buyer_price == cents(1040));
  CHECK(for_seller.seller_gets == cents(855));
  CHECK(!view_of(talk.state(), bob).seller_gets);
  talk.after(bob, accept{}).after(self, held(1));
  CHECK(unpack_trusted<kept_fees>(talk.ask(bob, read_fees{})->bytes).fees == market::bike_fees);
  CHECK(view_of(pending().state(), bob).buyer_price == cents(800));
}

TEST_CASE("an offer for a classified ad is neither made nor continued", "[offer][fees]") {
  auto first = offer_of(cents(800));
  first.listing.category = "books";
  absent().in_market(market::settings_with_fees()).when(bob, first).refused(code::forbidden);
  const auto earlier = absent().after(bob, first).in_market(market::settings_with_fees());
  earlier.when(ann, accept{}).refused(code::forbidden);
  earlier.when(ann, counter{{cents(900)}}).refused(code::forbidden);
  earlier.when(ann, reject{}).then_a<ended>();
}

TEST_CASE("an offer takes every transition and no other", "[offer]") {
  check_transitions<given_offer>(
      {absent()},
      [](const state& s) {
        std::vector<tried_command<command>> all{
            {role::buyer, bob, offer_of(cents(800))},
            {role::system, self, expire{s.expires_at}},
            {role::system, self, held(s.attempt)},
            {role::system, self, not_held(s.attempt)},
            {role::saga, bike.listing_id, supersede{}},
            {role::saga, nth<departure::departure_id>(2), end_trade{}},
            {role::saga, purchase, hold_in(s.checkout_round + 1)},
            {role::saga, purchase, release{s.checkout_round}},
            {role::saga, purchase, convert{s.checkout_round}}};
        const counter other{{cents(800 + std::ssize(s.proposals))}};
        for (const auto& c : std::vector<command>{other, accept{}, reject{}, withdraw{}}) {
          all.push_back({role::buyer, bob, c});
          all.push_back({role::seller, ann, c});
        }
        return all;
      },
      {"accepting accept", "accepted accept"});  // repetitions
}

TEST_CASE("golden bytes of offer events decode", "[offer]") {
  const proposal first{role::buyer, cents(800), noon};
  check_golden<event>(
      "offer",
      {made{{self, bob, bike, 1, {48h, 24h}, market::bike_fees}, first}, countered{first},
       accepting_started{nth_request(1)}, accepted{noon}, returned_to_seller{}, returned_to_buyer{},
       checkout_attached{purchase, 1}, checkout_detached{}, ended{phase::rejected, role::seller}});
}

}  // namespace resalehub::offer
