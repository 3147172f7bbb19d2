#include "actors/money/payout_account.hpp"

#include "actors/market/presets.hpp"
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
const payout_port::account_report turned_down{"acct", false, true};
const payout_port::account_report gone{.account_ref = "acct", .is_closed = true};

receive_answer answer_to(std::string step, const payout_port::outcome& outcome) {
  return {.tag = std::move(step), .value = packed(outcome)};
}
entity at_provider() {
  return entity{self}.after(ann, onboard{}).after(self, answer_to("create/0", incomplete));
}

const auto bank = bank_account::derive_id("hash", {});
const payout_port::account_report with_bank{"acct", true, false, {}, {"hash"}};
const standing_notice ban{.user = ann, .number = 7, .is_restricted = true};

receive_answer answer_of_bank(std::optional<problem> refusal = {}) {
  return {.tag = "bank/1/" + to_text(bank), .value = {}, .refused = std::move(refusal)};
}
entity checking_bank() {
  return at_provider().after(self, psp::refresh{}).after(self, answer_to("read/1", with_bank));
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
  const auto asked = at_provider().after(self, psp::refresh{}).after(self, psp::refresh{});
  asked.when(self, answer_to("read/1", enabled)).then();
  asked.when(self, answer_to("read/2", enabled)).then_a<requirements_changed, activated>();
}

TEST_CASE("a payout account becomes active only after the check of its bank account", "[ledger]") {
  CHECK(checking_bank().state().phase == phase::pending);
  checking_bank()
      .after(self, answer_of_bank())
      .when(self, answer_to("read/2", with_bank))
      .then_a<requirements_changed, activated>();
  checking_bank()
      .when(self, answer_of_bank(account_suspended_problem()))
      .then(requirements_changed{{"other_bank_account"}, false});
  checking_bank().after(self, psp::refresh{}).when(self, answer_of_bank()).then();
}

TEST_CASE("a refused bank account has a statement of reasons, whose appeal admits it", "[ledger]") {
  auto document = market::default_settings();
  document.duties = market::legal_duties{.notices = {.on = true}};
  auto refused = checking_bank().in_market(document);
  const auto no = answer_of_bank(account_suspended_problem());
  const auto statement = refused.when(self, no).effects<send>().at(0).to;
  refused.after(self, no).when(self, no).then();
  refused.when(nth<restriction::restriction_id>(9), restriction::lift{}).then();
  refused.when(statement, restriction::lift{})
      .then(refusal_ended{}, bank_added{bank}, read_requested{});
}

TEST_CASE("a ban reaches a bank account that is added before or after it", "[ledger]") {
  const auto before = checking_bank().after(self, answer_of_bank()).when(ann, ban).effects<send>();
  const auto after = checking_bank().after(ann, ban).when(self, answer_of_bank()).effects<send>();
  for (const auto& sent : {before, after}) {
    REQUIRE(sent.size() == 1);
    CHECK(sent[0].to == bank);
    CHECK(sent[0].command == packed_as<bank_account::command>(ban));
  }
  checking_bank().when(nth<user_id>(2), ban).refused(code::not_found);
}

TEST_CASE("details from before a password reset wait for their owner", "[ledger]") {
  entity{self}.when(ann, request_confirmation{}).then();
  auto account =
      at_provider().after(self, psp::refresh{}).after(self, answer_to("read/1", enabled));
  account.when(ann, discard_details{}).refused(code::invalid_transition);
  account.when(nth<user_id>(2), request_confirmation{}).refused(code::not_found);

  account.after(ann, request_confirmation{});
  CHECK(view_of(account.state(), ann).status == phase::restricted);
  account.when(ann, request_confirmation{}).then();
  account.when(nth<user_id>(2), confirm_details{}).refused(code::not_found);
  account.when(nth<user_id>(2), discard_details{}).refused(code::not_found);
  account.when(ann, confirm_details{}).then(details_confirmed{});
  CHECK(account.after(ann, discard_details{}).state().account_ref.empty());
  CHECK(!account.state().awaits_confirmation);
}

TEST_CASE("a closed payout account is replaced at the next onboarding", "[ledger]") {
  auto account = at_provider().after(self, psp::refresh{});
  const auto closure = account.when(self, answer_to("read/1", gone));
  closure.completes_deferred(nth_request(1), code::provider_error);
  CHECK(closure.effects<erase_row>().at(0).index == provider_index("acct"));
  account.after(self, answer_to("read/1", gone)).when(self, answer_to("read/1", enabled)).then();

  const onboard again{.country = "PL", .email = "ann@example.org"};
  CHECK(account.when(ann, again).effects<call_port>().at(0).request ==
        packed(payout_port::request{payout_port::create_account{self, "PL", again.email}}));
  const auto created = answer_to("create/1", payout_port::account_report{"other"});
  CHECK(account.after(ann, again).when(self, created).effects<store_row>().at(0).index ==
        provider_index("other"));
}

TEST_CASE("only the provider can undo a rejection", "[ledger]") {
  auto account = at_provider().after(self, psp::refresh{});
  account.after(self, answer_to("read/1", turned_down));
  account.when(self, answer_to("read/1", gone)).then();
  account.when(self, answer_to("read/1", enabled)).then(activated{});
}

TEST_CASE("a seller can have their payout account read again", "[ledger]") {
  CHECK(at_provider().when(ann, read_again{}).effects<call_port>().at(0).tag == "read/1");
  at_provider().when(nth<user_id>(2), read_again{}).refused(code::not_found);
  entity{self}.when(ann, read_again{}).refused(code::not_found);
}

TEST_CASE("a payout account takes every transition of its table", "[ledger]") {
  check_transitions<entity>({entity{self}, at_provider()}, [](const state& s) {
    const auto step = "read/" + std::to_string(s.reads);
    return std::vector<tried_command<command>>{{role::seller, ann, onboard{}},
                                               {role::system, self, answer_to(step, enabled)},
                                               {role::system, self, answer_to(step, incomplete)},
                                               {role::system, self, answer_to(step, turned_down)},
                                               {role::system, self, answer_to(step, gone)}};
  });
}

TEST_CASE("golden bytes of payout account events decode", "[ledger]") {
  check_golden<event>(
      "payout_account",
      {link_requested{ann, nth_request(1), {milliseconds{1000}, 100}}, link_answered{},
       connected{"acct"}, read_requested{}, requirements_changed{{"external_account"}, true},
       activated{}, restricted{}, rejected{}, bank_added{bank}, ban, closed{}, link_answered{true},
       minimum_changed{money{500, *currency::from_text("PLN")}},
       bank_refused{bank, nth<restriction::restriction_id>(1)}, refusal_ended{},
       confirmation_requested{}, details_confirmed{}});
}

}  // namespace resalehub::payout_account

namespace resalehub::bank_account {

using namespace given_words;

DECLARE_RULES()

TEST_CASE("a bank account refuses others until its banned user is reinstated", "[ledger]") {
  const auto ann = nth<user_id>(1);
  const auto of_ann = payout_account::derive_id(ann);
  const auto of_bob = payout_account::derive_id(nth<user_id>(2));
  const standing_notice ban{.user = ann, .number = 7, .is_restricted = true};
  const auto unused = [] { return given<state, command, event, query>{derive_id("hash", {})}; };
  unused().when(of_bob, check_seller{}).then();
  unused().when(ann, ban).refused(code::not_found);
  unused().after(of_ann, ban).when(of_bob, check_seller{}).refused(code::account_suspended);
  unused().after(of_ann, ban).when(of_ann, check_seller{}).then();
  const auto reinstated =
      unused().after(of_ann, ban).after(of_ann, standing_notice{.user = ann, .number = 8});
  reinstated.when(of_ann, ban).then();
  reinstated.when(of_bob, check_seller{}).then();
  check_golden<event>("bank_account", {ban});
}

}  // namespace resalehub::bank_account
