#include "actors/sandbox/sandbox_payment.hpp"

#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::sandbox_charge {

DECLARE_RULES()

namespace {

using namespace given_words;
using given_charge = given<state, command, event, query>;
using status = psp::payment_status;

const auto self = nth<charge_id>(1);
const money ten{1000, *currency::from_text("EUR")};

psp::authorize by(const std::string& method) { return {ten, method, nth<checkout_id>(1)}; }
given_charge absent() { return {self}; }
given_charge taken(const std::string& method = "pm_card_visa") {
  return absent().after(runtime_caller, by(method)).after(runtime_caller, psp::capture{});
}
psp::report came(const command_outcome<state, event>& d) { return d.reply_as<psp::report>(); }

}  // namespace

TEST_CASE("a malformed token is refused as payment method") {
  for (const auto* wrong :
       {"", "pm_", "4242424242424242", "pm_4242 4242", "card", "pm_card-visa", "PM_card_visa",
        "pm_\xC3\xA4", "pm_4242424242424242", "pm_x424242424242y"}) {
    INFO(wrong);
    const auto refusal = psp::check_payment_method(wrong);
    REQUIRE(refusal.has_value());
    CHECK(refusal->errors.at(0).pointer == "/payment_method");
  }
  CHECK(!psp::check_payment_method("pm_card_visa"));
  CHECK(!psp::check_payment_method("ctoken_1Nx9Yz"));
}

TEST_CASE("the payment method chooses the sandbox's answer") {
  const auto answer_to = [](const char* method) {
    return came(absent().when(runtime_caller, by(method)));
  };
  CHECK(answer_to("pm_card_visa").status == status::authorized);
  CHECK(answer_to("pm_card_visa_chargeDeclined").decline_code == "generic_decline");
  CHECK(answer_to("pm_card_authenticationRequired").status == status::requires_action);
  CHECK(answer_to("pm_sandbox_delayed").status == status::processing);
  CHECK(answer_to("pm_of_nobody").decline_code == "unknown_payment_method");
  absent().when(nth<user_id>(1), by("pm_card_visa")).refused(code::not_found);
}

TEST_CASE("the sandbox sends messages early, late and repeatedly") {
  const auto count = [](const auto& d) { return d.template effects<send>().size(); };
  CHECK(count(absent().when(runtime_caller, by("pm_sandbox_webhook_first")).is_deferred()) == 1);
  CHECK(count(absent().when(runtime_caller, by("pm_sandbox_answers_twice"))) == 1);
  CHECK(count(taken("pm_sandbox_webhooks_thrice").when(operator_caller, start_refund{})) == 3);
  CHECK(count(taken("pm_sandbox_failure_after_success").when(self, end_delay{})) == 2);
  CHECK(count(taken("pm_sandbox_webhooks_reversed").when(self, end_delay{})) == 2);
  CHECK(count(taken("pm_sandbox_lost_webhook").when(self, end_delay{}).then(authorized{})) == 0);
}

TEST_CASE("a repeated or late request to the sandbox moves no money") {
  const psp::refund all{.key = "a", .amount = ten};
  const auto g = taken().after(runtime_caller, all);
  for (const auto& c : std::vector<command>{by("pm_card_visa"), psp::capture{}, psp::cancel{}, all})
    CHECK(came(g.when(runtime_caller, c).then()).captured == 1000);
  CHECK(came(g.when(runtime_caller, psp::refund{.key = "b", .amount = ten})).refunds.at(1).status ==
        psp::refund_status::failed);
  CHECK(came(absent().after(runtime_caller, psp::cancel{}).when(runtime_caller, by("pm_card_visa")))
            .status == status::cancelled);
}

TEST_CASE("cancelling a silent charge answers its authorisation") {
  const auto g = absent().after(runtime_caller, by("pm_sandbox_timeout"));
  g.when(runtime_caller, by("pm_sandbox_timeout")).then().is_deferred();
  g.when(runtime_caller, psp::cancel{}).completes_deferred(nth_request(1));
}

TEST_CASE("the sandbox keeps a fee, delays the funds, and withholds a disputed amount") {
  auto g = taken("pm_sandbox_fees");
  const auto row = [&] { return unpack_trusted<capture_row>(g.rows().at(0).value); };
  CHECK((row().fee == 55 && row().is_pending));
  g.after(self, end_delay{});
  CHECK(!row().is_pending);
  g.after(operator_caller, set_chargeback{psp::chargeback_status::needs_response, 400});
  CHECK(line_of(self, row()).amount.amount == 600);
  g.after(operator_caller, set_chargeback{psp::chargeback_status::won});
  CHECK((line_of(self, row()).amount == ten && row().fee == 1555));
}

TEST_CASE("the row of a capture without fees has the bytes of the previous version") {
  const auto members = [](const std::string& row) { return row.at(0) & 0x0f; };  // a fixmap
  CHECK(members(taken().rows().at(0).value) == 3);
}

TEST_CASE("a bank's payment is captured without a capture, and a debit cannot be cancelled") {
  const auto after = [](const char* method, const command& c) {
    return came(absent().after(runtime_caller, by(method)).when(runtime_caller, c));
  };
  CHECK(after("pm_sandbox_bank", psp::confirm{}).captured == 1000);
  CHECK(after("pm_sandbox_bank", psp::cancel{}).status == status::cancelled);
  CHECK(after("pm_sandbox_bank_late", psp::cancel{}).captured == 1000);
  CHECK(after("pm_sandbox_debit", psp::cancel{}).is_clearing);
  CHECK(came(taken("pm_sandbox_debit").when(self, end_delay{})).captured == 1000);
  CHECK(came(taken("pm_sandbox_debit_fails").when(self, end_delay{})).status == status::failed);
}

TEST_CASE("a sandbox charge takes every transition of its table") {
  std::vector<given_charge> starts{absent()};
  starts.push_back(absent()
                       .after(runtime_caller, by("pm_sandbox_late_success"))
                       .after(runtime_caller, psp::cancel{}));
  check_transitions(starts, [](const state&) {
    std::vector<tried_command<command>> all;
    for (const auto& c : std::vector<command>{
             by("pm_card_visa"), by("pm_sandbox_declined"), by("pm_sandbox_second_step"),
             by("pm_sandbox_capture_declined"), by("pm_sandbox_timeout"), psp::confirm{},
             psp::capture{}, psp::cancel{}})
      all.push_back({role::saga, runtime_caller, c});
    all.push_back({role::saga, absent().context_of({}).self, end_delay{}});
    return all;
  });
}

TEST_CASE("golden bytes of sandbox_charge events decode") {
  check_golden<event>("sandbox_charge",
                      {requested{self, by("pm_card_visa")}, waiting_changed{nth_request(1)},
                       action_required{}, authorized{}, captured{}, declined{}, cancelled{},
                       refund_changed{{"refund_1", "a", 1, psp::refund_status::pending}},
                       chargeback_changed{{"chargeback_1", 1, psp::chargeback_status::won}},
                       funds_released{}, fraud_suspected{}});
}

}  // namespace resalehub::sandbox_charge
