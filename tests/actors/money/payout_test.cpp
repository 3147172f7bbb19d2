#include "actors/money/payout.hpp"

#include "actors/money/ledger.hpp"
#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::payout {

using namespace given_words;

DECLARE_RULES()

namespace {

using entity = given<state, command, event, query>;
const auto ann = nth<user_id>(1);
const auto self = nth<payout_id>(1);
const details nine_euros{self, ann, {900, *currency::from_text("EUR")}, noon};
const payout_port::refused no{"no"};
const payout_port::transfer_report transfer{"tr"};
const payout_port::payout_report in_transit{"po"};
const payout_port::payout_report arrived{"po", payout_port::bank_status::paid};
const payout_port::payout_report bounced{"po", payout_port::bank_status::failed, {}, "closed"};

receive_answer answer_to(std::string step, const payout_port::outcome& outcome) {
  return {.tag = std::move(step), .value = packed(outcome)};
}
std::string step_of(const command_outcome<state, event>& outcome) {
  const auto calls = outcome.effects<call_port>();
  return calls.empty() ? "none" : calls.front().tag;
}
entity pending() { return {self, {created{nine_euros, "acct"}}}; }
entity on_its_way() {
  return pending()
      .after(self, answer_to("transfer/0", transfer))
      .after(self, answer_to("payout/0", in_transit));
}

const payout_port::refused not_yet{std::string{payout_port::lacks_funds_code}};
const payout_port::refused account_closed{std::string{payout_port::closed_account_code}};
const auto huf = *currency::from_text("HUF");

payout_port::transfer_report arriving_as(std::int64_t amount, instant available_at = noon) {
  return {"tr", payout_port::arrival{{amount, huf},
                                     available_at,
                                     payout_port::payout_limit{{36'000, huf}, 100}}};
}
entity with_leftover(std::int64_t amount) {
  return {self, {created{nine_euros, "acct", {}, balance::leftovers{"acct", {{amount, huf}}}}}};
}
money amount_sent_by(const command_outcome<state, event>& outcome) {
  const auto sent =
      unpack_trusted<payout_port::request>(outcome.effects<call_port>().at(0).request);
  return std::get<payout_port::create_payout>(sent).amount;
}
std::int64_t forints_left_by(const command_outcome<state, event>& outcome) {
  for (const auto& one : outcome.effects<send>())
    if (std::variant<balance::add_leftovers> sent; unpack(one.command, sent))
      return std::get<0>(sent).change.in(huf);
  return 0;
}
std::string posted_by(const command_outcome<state, event>& outcome) {
  const auto rows = outcome.effects<store_row>();
  if (rows.empty()) return "nothing";
  return std::string{name_of(unpack_trusted<ledger::transaction>(rows.at(0).value).reason)};
}
/// Returns the balance's answer to the question that the payout asks after a wait.
receive_answer confirmation_for(const entity& one, std::optional<problem> refused = {}) {
  const auto asked = one.when(self, resume{}).effects<send>().at(0);
  return {.tag = asked.tag, .refused = std::move(refused)};
}
std::string step_after_retry(entity one) {
  one.after(operator_caller, retry{});
  return step_of(one.when(self, confirmation_for(one)));
}
bool is_stuck(const entity& one) { return one.rows().back().index == stuck_index; }

}  // namespace

TEST_CASE("a payout waits for funds, and asks again with a new key", "[ledger]") {
  using std::chrono::minutes;
  entity waiting{self, {created{nine_euros, "acct", minutes{1}}}};
  const auto first = waiting.when(self, answer_to("transfer/0", not_yet));
  first.then(postponed{noon, noon + minutes{1}});
  CHECK(step_of(first) == "none");
  CHECK(first.effects<set_timer>().at(0).at == noon + minutes{1});
  waiting.after(self, answer_to("transfer/0", not_yet));
  CHECK(step_of(waiting.when(self, psp::refresh{})) == "none");
  const receive_answer confirmed{.tag = waiting.when(self, resume{}).effects<send>().at(0).tag};
  CHECK(step_of(waiting.when(self, confirmed)) == "transfer/1");
  waiting.after(self, confirmed).when(self, resume{}).then();
  waiting.when(self, confirmed).then();
  waiting.at(noon + minutes{40})
      .when(self, answer_to("transfer/1", not_yet))
      .then(postponed{noon, noon + minutes{50}});
  CHECK(step_of(waiting.when(self, answer_to("transfer/1", transfer))) == "payout/1");
}

TEST_CASE("a payout that waits for funds goes back to the balance after a ban", "[ledger]") {
  const auto waiting = pending().after(self, answer_to("transfer/0", not_yet));
  const receive_answer stopped{.tag = waiting.when(self, resume{}).effects<send>().at(0).tag,
                               .refused = problem{code::invalid_transition, "stopped"}};
  const auto outcome = waiting.when(self, stopped).then(cancelled{});
  CHECK(step_of(outcome) == "none");
  CHECK(outcome.effects<send>().back().command ==
        packed_as<balance::command>(balance::reopen{nine_euros.amount}));
}

TEST_CASE("a long lack of funds reaches an operator, and then fails the payout", "[ledger]") {
  using std::chrono::days;
  const auto confirmed = [](int failures) {
    return receive_answer{.tag = "confirm/" + std::to_string(failures)};
  };
  auto waiting = pending().after(self, answer_to("transfer/0", not_yet)).after(self, confirmed(1));
  waiting.at(noon + days{9})
      .after(self, answer_to("transfer/1", not_yet))
      .after(self, confirmed(2));
  CHECK_FALSE(is_stuck(waiting));
  waiting.at(noon + days{10}).after(self, answer_to("transfer/2", not_yet));
  CHECK(is_stuck(waiting));
  CHECK(waiting.state().waits_until == noon + days{10} + std::chrono::hours{6});
  waiting.after(self, confirmed(3)).at(noon + days{30});
  waiting.when(self, answer_to("transfer/3", not_yet)).then(failed{not_yet.failure_code});
  // The second step has a time of its own.
  CHECK_FALSE(is_stuck(waiting.after(self, answer_to("transfer/3", transfer))));
  waiting.after(self, answer_to("payout/3", not_yet));
  waiting.after(self, confirmation_for(waiting));
  waiting.at(noon + days{35}).when(self, answer_to("payout/4", not_yet)).then_a<failed>();
}

TEST_CASE("a payout sends what has arrived, when it is available", "[ledger]") {
  const auto tomorrow = noon + std::chrono::days{1};
  const auto converted = answer_to("transfer/0", arriving_as(352'233, tomorrow));
  CHECK(step_of(pending().when(self, converted)) == "none");
  CHECK(pending().when(self, converted).effects<set_timer>().at(0).at == tomorrow);
  auto sent = with_leftover(80).after(self, converted).at(tomorrow);
  // A ban cannot take the money back any more, but a new password delays it.
  const problem stopped{code::invalid_transition, "stopped"};
  sent.when(self, confirmation_for(sent, stopped)).then(resumed{});
  const auto later = tomorrow + std::chrono::hours{5};
  const auto held = confirmation_for(sent, problem{stopped}.with("held_until", later.unix_ms));
  CHECK(sent.when(self, held).then().effects<set_timer>().at(0).at == later);
  CHECK(amount_sent_by(sent.when(self, confirmation_for(sent))) == money{352'300, huf});
  sent.after(self, confirmation_for(sent)).after(self, answer_to("payout/0", in_transit));
  CHECK(forints_left_by(sent.when(self, answer_to("read/0", arrived))) == 13);
  // The reversal takes the whole transfer back, so the earlier leftover is there again.
  sent.after(self, answer_to("read/0", arrived));
  CHECK(forints_left_by(sent.when(self, answer_to("read/0", bounced))) == 80 - 13);
}

TEST_CASE("money below the provider's minimum is kept for the next payout", "[ledger]") {
  const auto small = answer_to("transfer/0", arriving_as(30'000));
  const auto too_little = with_leftover(5999).when(self, small).then_a<transferred, kept>();
  CHECK(step_of(too_little) == "none");
  CHECK(forints_left_by(too_little) == 35'999);
  CHECK(amount_sent_by(with_leftover(6000).when(self, small)) == money{36'000, huf});
}

TEST_CASE("a payout to a closed account goes back to the balance if it still can", "[ledger]") {
  const auto undone = pending().when(self, answer_to("transfer/0", account_closed));
  undone.then(cancelled{});
  CHECK(undone.effects<send>().at(0).to == nth<payout_account_id>(1));
  CHECK(undone.effects<send>().at(1).to == nth<balance_id>(1));
  const auto unreadable = answer_to("read/0", account_closed);
  on_its_way().when(self, unreadable).then(failed{account_closed.failure_code});
  const auto done = on_its_way().after(self, answer_to("read/0", arrived));
  CHECK(done.when(self, unreadable).then().made().effects.empty());
}

TEST_CASE("the ledger follows the provider's balance, once for each payout", "[ledger]") {
  CHECK(posted_by(pending().when(self, answer_to("transfer/0", transfer))) == "transfer");
  auto sent = on_its_way();
  for (const auto& status : {arrived, bounced}) {
    CHECK(posted_by(sent.when(self, answer_to("read/0", status))) == "nothing");
    sent.after(self, answer_to("read/0", status));
  }
  CHECK(posted_by(sent.when(self, answer_to("reverse/1", transfer))) == "transfer_reversal");

  entity older{self, {created{nine_euros, "acct"}, transferred{"tr"}, submitted{"po", {}}}};
  CHECK(posted_by(older.when(self, answer_to("read/0", arrived))) == "payout");
  older.after(self, answer_to("read/0", arrived));
  CHECK(posted_by(older.when(self, answer_to("read/0", bounced))) == "bank_return");
  older.after(self, answer_to("read/0", bounced));
  CHECK(posted_by(older.when(self, answer_to("reverse/1", transfer))) == "nothing");
}

TEST_CASE("a retried payout repeats only the step that has failed", "[ledger]") {
  CHECK(step_after_retry(pending().after(self, answer_to("transfer/0", no))) == "transfer/2");
  auto stuck = on_its_way().after(self, answer_to("read/0", bounced));
  stuck.when(ann, retry{}).refused(code::not_found);
  CHECK(step_after_retry(stuck) == "payout/2");
  stuck.after(operator_caller, retry{});
  for (const auto& late : {answer_to("read/0", bounced), answer_to("read/0", arrived),
                           answer_to("payout/0", in_transit), answer_to("transfer/0", transfer)})
    CHECK(step_of(stuck.when(self, late).then()) == "none");
}

TEST_CASE("a payout asks again while its outcome is unknown", "[ledger]") {
  for (const auto& unknown : {answer_to("read/0", no), answer_to("read/0", in_transit)})
    CHECK(on_its_way().when(self, unknown).then().effects<set_timer>().size() == 1);
  CHECK(step_of(on_its_way().when(self, psp::refresh{})) == "read/0");
}

TEST_CASE("a returned payout reopens the balance after its transfer is reversed", "[ledger]") {
  auto sent = on_its_way().after(self, answer_to("read/0", arrived));
  sent.when(self, answer_to("read/0", in_transit)).then();
  CHECK(step_of(sent.when(self, answer_to("read/0", bounced)).then(returned{"closed"})) ==
        "reverse/1");
  sent.after(self, answer_to("read/0", bounced));
  CHECK(sent.when(self, answer_to("reverse/1", no)).effects<send>().empty());
  CHECK(sent.after(self, answer_to("reverse/1", no)).rows().back().index == stuck_index);
  CHECK(step_of(sent.when(self, psp::refresh{})) == "reverse/2");
  const auto reversed = answer_to("reverse/2", transfer);
  CHECK(sent.when(self, reversed).effects<send>().at(0).to == nth<balance_id>(1));
  CHECK(sent.after(self, reversed).when(self, reversed).made().effects.empty());
}

TEST_CASE("a payout that was made by hand ignores its failure at the provider", "[ledger]") {
  const auto by_hand =
      on_its_way().after(self, answer_to("read/0", bounced)).after(operator_caller, mark_paid{});
  by_hand.when(self, answer_to("read/0", bounced)).then();
  CHECK(step_of(by_hand.when(self, psp::refresh{})) == "none");
}

TEST_CASE("a payout takes every transition of its table", "[ledger]") {
  check_transitions<entity>({entity{self}, on_its_way(),
                             entity{self, {created{nine_euros, "acct"}, failed{"no"}, retried{}}}},
                            [](const state&) {
                              return std::vector<tried_command<command>>{
                                  {role::saga, nth<balance_id>(1), create{nine_euros, "acct"}},
                                  {role::system, self, answer_to("transfer/0", transfer)},
                                  {role::system, self, answer_to("transfer/0", no)},
                                  {role::system, self, answer_to("transfer/0", arriving_as(1))},
                                  {role::system, self, answer_to("transfer/0", account_closed)},
                                  {role::system, self, answer_to("transfer/1", account_closed)},
                                  {role::system, self, answer_to("read/0", arrived)},
                                  {role::system, self, answer_to("read/0", bounced)},
                                  {role::system, nth<reconciliation_id>(1), reconcile{transfer}},
                                  {role::staff, operator_caller, retry{}},
                                  {role::staff, operator_caller, mark_paid{}},
                                  {role::staff, operator_caller, cancel{}}};
                            });
}

TEST_CASE("golden bytes of payout events decode", "[ledger]") {
  check_golden<event>(
      "payout",
      {created{nine_euros, "acct"}, transferred{"tr"}, submitted{"po", noon}, paid{}, failed{"no"},
       retried{}, cancelled{}, returned{"no"}, reversal_refused{"no"}, transfer_reversed{},
       carried{nth<payout_id>(2)},
       created{nine_euros, "acct", milliseconds{100}, balance::leftovers{"acct", {{80, huf}}}},
       transferred{"tr", true, arriving_as(352'233).arrival, noon}, postponed{noon, noon, true},
       resumed{}, kept{}, amount_corrected{400}, submitted{"po", noon, 380}});
}

TEST_CASE("a payout takes the amount of a transfer that exists already", "[ledger]") {
  const auto smaller = answer_to("transfer/0", payout_port::transfer_report{"tr", {}, 400});
  const auto outcome = pending().when(self, smaller);
  CHECK(amount_sent_by(outcome).amount == 400);
  const auto rest = outcome.effects<send>().at(0).command;
  CHECK(std::get<0>(unpack_trusted<std::variant<balance::correct_claim>>(rest)).excess.amount ==
        500);
  CHECK(pending().after(self, smaller).state().details.amount.amount == 400);
}

TEST_CASE("a payout whose transfer is reversed gives its amount back", "[ledger]") {
  const payout_port::transfer_report reversed{"tr", {}, 0};
  const auto restore = nth<reconciliation_id>(1);
  pending().when(self, answer_to("transfer/0", reversed)).then(cancelled{});
  on_its_way().when(restore, reconcile{reversed}).then(cancelled{});
  on_its_way()
      .after(self, answer_to("read/0", arrived))
      .when(restore, reconcile{reversed})
      .then(returned{"transfer_reversed"});
  on_its_way().when(restore, reconcile{{"tr", {}, 900}}).then();
  on_its_way().when(restore, reconcile{{"tr", {}, 400}}).refused(code::invalid_transition);
}

}  // namespace resalehub::payout
