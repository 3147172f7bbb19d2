#include "actors/money/payout_account.hpp"

#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::payout_account {

using namespace given_words;

DECLARE_RULES()

namespace {

using entity = given<state, command, event, query>;
const auto ann = nth<user_id>(1);
const auto self = derive_id(ann);
const payout_port::account_report incomplete{"acct", false, false, {"external_account"}};
const payout_port::account_report enabled{"acct", true};
const payout_port::account_report closed{"acct", false, true};

receive_answer answer_to(std::string step, const payout_port::outcome& outcome) {
  return {.tag = std::move(step), .value = packed(outcome)};
}
entity at_provider() {
  return entity{self}.after(ann, onboard{}).after(self, answer_to("create/0", incomplete));
}

}  // namespace

TEST_CASE("simultaneous onboardings create one account and all get the link", "[ledger]") {
  entity{self}.when(nth<user_id>(2), onboard{}).refused(code::not_found);
  auto waiting = entity{self}.after(ann, onboard{});
  waiting.when(ann, onboard{}).is_deferred().then();
  CHECK(waiting.with_request_id(nth_request(2)).when(ann, onboard{}).made().effects.empty());
  waiting.after(ann, onboard{})
      .after(self, answer_to("create/0", incomplete))
      .when(self, answer_to("link/0", payout_port::onboarding_link{"/form", noon}))
      .completes_deferred(nth_request(1))
      .completes_deferred(nth_request(2));
}

TEST_CASE("a refused onboarding can be started again with a new key", "[ledger]") {
  auto waiting = entity{self}.after(ann, onboard{});
  const auto refusal = answer_to("create/0", payout_port::refused{"country_unsupported"});
  waiting.when(self, refusal).completes_deferred(nth_request(1), code::provider_error);
  CHECK(waiting.after(self, refusal).when(ann, onboard{}).effects<call_port>().at(0).tag ==
        "create/1");
}

TEST_CASE("a payout account takes only the answer to its latest read", "[ledger]") {
  const auto asked = at_provider().after({}, psp::refresh{}).after({}, psp::refresh{});
  asked.when(self, answer_to("read/1", enabled)).then();
  asked.when(self, answer_to("read/2", enabled)).then_a<requirements_changed, activated>();
}

TEST_CASE("a payout account takes every transition of its table", "[ledger]") {
  check_transitions<entity>({entity{self}, at_provider()}, [](const state& s) {
    const auto step = "read/" + std::to_string(s.reads);
    return std::vector<tried_command<command>>{{role::seller, ann, onboard{}},
                                               {role::system, self, answer_to(step, enabled)},
                                               {role::system, self, answer_to(step, incomplete)},
                                               {role::system, self, answer_to(step, closed)}};
  });
}

TEST_CASE("golden bytes of payout account events decode", "[ledger]") {
  check_golden<event>(
      "payout_account",
      {link_requested{ann, nth_request(1), {milliseconds{1000}, 100}}, link_answered{},
       connected{"acct"}, read_requested{}, requirements_changed{{"external_account"}, true},
       activated{}, restricted{}, rejected{}});
}

}  // namespace resalehub::payout_account
