#include "actors/ports/sandbox_payment.hpp"

#include "tests/support/every_entity.hpp"

namespace resalehub::sandbox_charge {

using namespace given_words;
DECLARE_RULES()

namespace {

using given_charge = given<state, command, event, query>;

const auto self = derive_id("chk/1");
const auto purchase = nth<checkout_id>(1);
const money ten{1000, *currency::from_text("EUR")};

payment::charge by(const std::string& method) {
  return {.amount = ten, .method = method, .checkout_id = purchase};
}
charge_requested asked(const std::string& method, phase outcome) {
  return {.id = self, .charge = by(method), .request = nth_request(1), .outcome = outcome};
}
given_charge with(std::vector<event> history) { return {self, history}; }
given_charge absent() { return with({}); }
given_charge taken() { return with({asked("pm_card_visa", phase::captured)}); }
given_charge silent_one() { return with({asked("pm_sandbox_timeout", phase::unanswered)}); }
given_charge declined_one() {
  return with({asked("pm_card_visa_chargeDeclined", phase::declined)});
}
given_charge cancelled_one() { return with({cancelled{self}}); }

payment::outcome came(const command_outcome<state, event>& d) {
  return d.reply_as<payment::outcome>();
}

}  // namespace

TEST_CASE("a malformed token is refused as payment method") {
  for (const auto* wrong :
       {"", "pm_", "4242424242424242", "pm_4242 4242", "card", "pm_card-visa", "PM_card_visa",
        "pm_\xC3\xA4", "pm_4242424242424242", "pm_x424242424242y"}) {
    INFO(wrong);
    const auto refusal = payment::check_payment_method(wrong);
    REQUIRE(refusal.has_value());
    CHECK(refusal->errors.at(0).pointer == "/payment_method");
  }
  CHECK(!payment::check_payment_method("pm_card_visa"));
}

TEST_CASE("users cannot send commands to the sandbox") {
  absent().when(nth<user_id>(1), by("pm_card_visa")).refused(code::not_found);
}

TEST_CASE("each sandbox payment method has its documented outcome") {
  const auto visa =
      absent().when({}, by("pm_card_visa")).then(asked("pm_card_visa", phase::captured));
  CHECK(came(visa) == payment::outcome{payment::captured{self}});
  CHECK(came(absent().when({}, by("pm_card_visa_chargeDeclined"))) ==
        payment::outcome{payment::declined{"generic_decline"}});
  CHECK(came(absent().when({}, by("pm_card_authenticationRequired"))) ==
        payment::outcome{payment::action_required{}});
  CHECK(came(absent().when({}, by("pm_of_nobody"))) ==
        payment::outcome{payment::declined{"unknown_payment_method"}});
  absent().when({}, by("pm_sandbox_timeout")).is_deferred();
}

TEST_CASE("repeating a charge gives the same outcome and captures nothing more") {
  CHECK(came(taken().when({}, by("pm_card_visa")).then()) ==
        payment::outcome{payment::captured{self}});
  CHECK(came(declined_one().when({}, by("pm_card_visa_chargeDeclined")).then()) ==
        payment::outcome{payment::declined{"generic_decline"}});
  silent_one().when({}, by("pm_sandbox_timeout")).then().is_deferred();
}

TEST_CASE("a cancelled charge is never captured, and a captured one never cancelled") {
  CHECK(came(absent().when({}, payment::cancel{}).then(cancelled{self})) ==
        payment::outcome{payment::cancelled{}});
  CHECK(came(cancelled_one().when({}, by("pm_card_visa")).then()) ==
        payment::outcome{payment::cancelled{}});
  CHECK(came(taken().when({}, payment::cancel{}).then()) ==
        payment::outcome{payment::captured{self}});
  CHECK(came(declined_one().when({}, payment::cancel{}).then()) ==
        payment::outcome{payment::cancelled{}});
}

TEST_CASE("cancelling a charge without a response completes it") {
  const auto d = silent_one().when({}, payment::cancel{}).then(cancelled{self});
  REQUIRE(d.made().deferred_replies.size() == 1);
  CHECK(d.made().deferred_replies[0].request == nth_request(1));
}

TEST_CASE("each capture creates one row") {
  CHECK(taken().rows().size() == 1);
  CHECK(taken().rows()[0].index == captures_index);
  CHECK(declined_one().rows().empty());
  CHECK(silent_one().rows().empty());
}

TEST_CASE("every command in every phase of a sandbox charge is accepted") {
  CHECK(matrix<given_charge, command>({{"absent", absent()},
                                       {"silent", silent_one()},
                                       {"captured", taken()},
                                       {"declined", declined_one()},
                                       {"cancelled", cancelled_one()}},
                                      {{{}, by("pm_card_visa")}, {{}, payment::cancel{}}}) ==
        "charge: ok - - - -\n"
        "cancel: ok ok - - -\n");
}

TEST_CASE("any accepted sequence captures a charge at most once") {
  const auto draw = [](std::mt19937_64& random, const state&) -> std::pair<entity_id, command> {
    if (random() % 4 == 0) return {{}, payment::cancel{}};
    return {{}, by(random() % 2 == 0 ? "pm_card_visa" : "pm_sandbox_timeout")};
  };
  for (std::uint64_t seed = 1; seed <= 20; ++seed)
    CHECK(walk(absent(), seed, draw, [](const state& s) { REQUIRE(s.version <= 2); }) == 200);
}

TEST_CASE("golden bytes of sandbox_charge events decode") {
  check_golden<event>("sandbox_charge", {asked("pm_card_visa", phase::captured), cancelled{self}});
}

}  // namespace resalehub::sandbox_charge
