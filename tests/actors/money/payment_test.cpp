#include "actors/money/payment.hpp"

#include "actors/money/payment_books.hpp"
#include "actors/money/payment_flow.hpp"
#include "actors/trade/order/order.hpp"
#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::payment {

DECLARE_RULES()

namespace {

using namespace given_words;
using given_payment = given<state, command, event, query>;
using outcome = command_outcome<state, event>;
using status = psp::payment_status;
using psp::chargeback_status;
using psp::refund_status;

const auto self = nth<payment_id>(1);
const auto bob = nth<user_id>(2);
const auto purchase = nth<checkout_id>(1);
const auto bike_order = nth<order_id>(1);
const auto lamp_order = nth<order_id>(2);

money cents(std::int64_t amount) { return {amount, *currency::from_text("EUR")}; }
const start begin{{bob, cents(3000), "pm_card_visa", {{bike_order, 2000}, {lamp_order, 1000}}}};

psp::report is(status now) { return {self, "pi_1", now, now == status::captured ? 3000 : 0}; }
psp::report with_refund(psp::refund_report one) {
  auto report = is(status::captured);
  report.refunds = {std::move(one)};
  return report;
}
psp::report outcome_of(const refund& one, refund_status now) {
  return with_refund(
      {"re_1", to_text(one.id) + '/' + std::to_string(one.attempt), one.amount, now});
}
psp::report with_chargeback(chargeback_status now, std::int64_t amount) {
  auto report = is(status::captured);
  report.chargebacks = {{"dp_1", amount, now}};
  return report;
}
receive_answer answer_to(step_kind kind, const psp::report& report) {
  return {.tag = packed(step{kind}), .value = packed(report)};
}
request_refund refund_of(std::int64_t amount, std::uint8_t n = 1) {
  return {nth<refund_id>(n), cents(amount), "cancelled"};
}

given_payment processing() { return given_payment{self}.after(purchase, begin); }
given_payment capturing() {
  return processing().after(nth<provider_event_id>(1), is(status::authorized));
}
given_payment paid() { return capturing().after(nth<provider_event_id>(1), is(status::captured)); }

/// The requests to the provider, with the amounts of refunds.
std::string calls_of(const outcome& d) {
  std::string calls;
  for (const auto& one : d.effects<call_port>()) {
    psp::request request;
    REQUIRE(unpack(one.request, request));
    calls += name_of_alternative(request);
    if (const auto* back = std::get_if<psp::refund>(&request))
      calls += ' ' + std::to_string(back->amount.amount);
  }
  return calls;
}

order::report_payment report_in(const outcome& d, std::size_t number = 0) {
  auto to_orders = d.effects<send>();
  std::erase_if(to_orders, [](const send& one) { return !order_id::has_same_kind(one.to); });
  std::variant<order::report_payment> sent;
  REQUIRE(unpack(to_orders.at(number).command, sent));
  return std::get<0>(sent);
}

const auto webhook = nth<provider_event_id>(1);
using amounts = std::vector<std::int64_t>;

/// What the bike's and the lamp's order bear of chargebacks.
amounts borne(const state& s) {
  const auto positions = positions_of(s);
  return {positions[0].charged_back, positions[1].charged_back};
}

/// What a decision posts to a ledger account, as a credit.
std::int64_t posted_to(const outcome& d, ledger::account_kind account) {
  std::int64_t sum = 0;
  for (const auto& row : d.effects<store_row>())
    for (const auto& entry : unpack_trusted<ledger::transaction>(row.value).entries)
      if (entry.account == account) sum += entry.amount;
  return sum;
}

psp::report withholding(chargeback_status now, std::int64_t amount, std::int64_t withheld) {
  auto report = with_chargeback(now, amount);
  report.chargebacks[0].withheld = withheld;
  return report;
}

psp::report fraud_report() {
  auto report = is(status::captured);
  report.has_fraud_warning = true;
  return report;
}

std::vector<attention_reason> attention_of(const state& s) {
  return view_of(s, operator_caller).attention;
}

}  // namespace

TEST_CASE("only the owners of a payment can use it", "[payment]") {
  const auto eve = nth<user_id>(3);
  CHECK(paid().ask(eve, read{}).problem().code == code::not_found);
  for (const auto& c : std::vector<command>{cancel{}, confirm{}, show{}})
    processing().when(eve, c).refused(code::not_found);
  for (const auto& c : std::vector<command>{capture{}, refund_of(1), is(status::captured)})
    paid().when(bob, c).refused(code::not_found);
  paid().when(nth<order_id>(9), refund_of(1)).refused(code::not_found);
}

TEST_CASE("an unknown outcome is asked about again and never fails a payment", "[payment]") {
  const auto tag = packed(step{step_kind::capture});
  for (const auto& unknown :
       {receive_answer{tag, "unreadable"}, receive_answer{tag, {}, problem{code::forbidden, "no"}},
        answer_to(step_kind::capture, is(status::processing))}) {
    command again;
    REQUIRE(
        unpack(capturing().when(self, unknown).then().effects<set_timer>().at(0).command, again));
    CHECK(calls_of(capturing().when(self, again)) == "capture");
  }
  capturing().when(purchase, cancel{}).refused(code::invalid_transition);
  capturing().when(nth<provider_event_id>(1), is(status::failed)).then();
}

TEST_CASE("a cancelled payment is never captured", "[payment]") {
  const auto g = processing().after(purchase, cancel{});
  CHECK(calls_of(g.when(nth<provider_event_id>(1), is(status::authorized))) == "cancel");
  g.when(purchase, capture{}).then();
  given_payment{self}.after(purchase, cancel{}).when(purchase, begin).then();
}

TEST_CASE("money captured during a second step counts only if the checkout agrees", "[payment]") {
  auto g = processing().after(nth<provider_event_id>(1), is(status::requires_action));
  g.when(nth<provider_event_id>(1), is(status::captured)).then(authorized{});
  g.after(nth<provider_event_id>(1), is(status::captured));
  CHECK(calls_of(g.when(purchase, capture{})) == "capture");
  g.after(purchase, cancel{});
  CHECK(calls_of(g.when(self, answer_to(step_kind::cancel, is(status::captured)))) ==
        "refund 3000");
}

TEST_CASE("a capture of another amount buys nothing and is refunded", "[payment]") {
  auto less = is(status::captured);
  less.captured = 2999;
  const auto d = capturing().when(nth<provider_event_id>(1), less);
  CHECK(d.state().phase == phase::auto_refund);
  CHECK(calls_of(d) == "refund 2999");
}

TEST_CASE("refunds never exceed the share of their order", "[payment]") {
  auto g = paid().after(lamp_order, refund_of(700));
  g.when(lamp_order, refund_of(700)).then();
  CHECK(calls_of(g.when(lamp_order, refund_of(700, 2))) == "refund 300");
  const auto d = g.after(lamp_order, refund_of(700, 2)).when(lamp_order, refund_of(1, 3));
  CHECK(calls_of(d).empty());
  CHECK(report_in(d).refunds.size() == 3);
  CHECK(report_in(d).refunding == 1000);
}

TEST_CASE("a refund of the provider is divided among the orders, once", "[payment]") {
  const auto report = with_refund({"re_9", "", 1001, refund_status::succeeded});
  const auto d = paid().when(nth<provider_event_id>(1), report);
  CHECK(report_in(d, 0).refunded == 667);
  CHECK(report_in(d, 1).refunded == 334);
  CHECK(calls_of(d).empty());
  paid().after(nth<provider_event_id>(1), report).when(nth<provider_event_id>(1), report).then();
  paid()
      .after(nth<provider_event_id>(1), with_refund({"re_9", "", 1000, refund_status::failed}))
      .when(nth<provider_event_id>(1), report)
      .then();
}

TEST_CASE("a buyer is not paid by both a chargeback and a refund", "[payment]") {
  auto g = paid().after(nth<provider_event_id>(1),
                        with_chargeback(chargeback_status::needs_response, 1000));
  CHECK(calls_of(g.when(lamp_order, refund_of(1000))).empty());
  g.after(lamp_order, refund_of(1000));
  CHECK(calls_of(g.when(nth<provider_event_id>(1),
                        with_chargeback(chargeback_status::won, 1000))) == "refund 1000");
  CHECK(calls_of(g.when(nth<provider_event_id>(1),
                        with_chargeback(chargeback_status::lost, 400))) == "refund 600");
  const auto lost = with_chargeback(chargeback_status::lost, 1000);
  const auto d = g.when(nth<provider_event_id>(1), lost);
  CHECK(calls_of(d).empty());
  CHECK(report_in(d, 0).charged_back == 0);
  CHECK(report_in(d, 1).charged_back == 1000);
  g.after(nth<provider_event_id>(1), lost)
      .when(nth<provider_event_id>(1), with_chargeback(chargeback_status::under_review, 1000))
      .then();
}

TEST_CASE("a chargeback is polled until it ends", "[payment]") {
  const auto open = with_chargeback(chargeback_status::needs_response, 1000);
  command poll;
  REQUIRE(unpack(paid().when(nth<provider_event_id>(1), open).effects<set_timer>().at(0).command,
                 poll));
  const auto g = paid().after(nth<provider_event_id>(1), open).after(lamp_order, refund_of(1000));
  CHECK(calls_of(g.when(self, poll)) == "look_up");
  const receive_answer still_open{packed(std::get<step>(poll)), packed(open)};
  CHECK(g.when(self, still_open).effects<set_timer>().at(0).at == noon + psp::backoff(1));
  const auto won = with_chargeback(chargeback_status::won, 1000);
  const auto d = g.when(self, answer_to(step_kind::look_up, won));
  CHECK(calls_of(d) == "refund 1000");
  CHECK(d.effects<set_timer>().empty());
}

TEST_CASE("a lost chargeback falls on the order that it concerns", "[payment]") {
  const auto lose = [](const given_payment& g, std::int64_t amount) {
    return borne(g.when(webhook, with_chargeback(chargeback_status::lost, amount)).state());
  };
  CHECK(lose(paid(), 600) == amounts{400, 200});
  CHECK(lose(paid(), 1000) == amounts{0, 1000});
  auto g = paid().after(lamp_order, note_claim{2, 700, true});
  g.when(lamp_order, note_claim{1, 5, true}).then();
  CHECK(lose(g, 600) == amounts{0, 600});
  CHECK(lose(g, 3000) == amounts{2000, 1000});
  g.after(bike_order, note_claim{2, 2000, false});
  CHECK(lose(g, 900) == amounts{200, 700});
  paid().when(nth<order_id>(9), note_claim{1, 5, true}).refused(code::not_found);
}

TEST_CASE("the marketplace bears a chargeback of an order that was refunded", "[payment]") {
  auto g = paid().after(lamp_order, refund_of(1000));
  g.after(webhook, outcome_of(g.state().refunds[0], refund_status::succeeded));
  const auto d = g.when(webhook, with_chargeback(chargeback_status::lost, 1000));
  CHECK(borne(d.state()) == amounts{0, 0});
  CHECK(posted_to(d, ledger::account_kind::commission) == -1000);
}

TEST_CASE("an operator names the order of a chargeback before or after its loss", "[payment]") {
  const assign_chargeback to_lamp{"dp_1", to_text(lamp_order)};
  const auto lost = with_chargeback(chargeback_status::lost, 1200);
  auto early = paid().after(webhook, with_chargeback(chargeback_status::needs_response, 1200));
  CHECK(borne(early.after(operator_caller, to_lamp).when(webhook, lost).state()) ==
        amounts{0, 1000});
  const auto late = paid().after(webhook, lost);
  const auto d = late.when(operator_caller, to_lamp);
  CHECK(report_in(d, 0).charged_back == 0);
  CHECK(report_in(d, 1).charged_back == 1000);
  CHECK(posted_to(d, ledger::account_kind::commission) == -200);
  CHECK(posted_to(d, ledger::account_kind::provider) == 0);
  paid().when(operator_caller, to_lamp).refused(code::validation_failed);
  late.when(operator_caller, assign_chargeback{"dp_1", to_text(nth<order_id>(9))})
      .refused(code::validation_failed);
}

TEST_CASE("the ledger follows the money of a chargeback up to a late win", "[payment]") {
  auto g = paid();
  const auto take = [&](const psp::report& report) {
    const auto taken = posted_to(g.when(webhook, report), ledger::account_kind::provider);
    g.after(webhook, report);
    return taken;
  };
  CHECK(take(withholding(chargeback_status::needs_response, 900, 900)) == 900);
  CHECK(take(withholding(chargeback_status::needs_response, 900, 0)) == 0);
  CHECK(take(withholding(chargeback_status::lost, 900, 900)) == 0);
  CHECK(borne(g.state()) == amounts{600, 300});
  CHECK(take(withholding(chargeback_status::won, 900, 900)) == 0);
  CHECK(borne(g.state()) == amounts{0, 0});
  CHECK(take(withholding(chargeback_status::won, 900, 0)) == -900);
  CHECK(take(withholding(chargeback_status::won, 900, 900)) == 0);
  CHECK(take(withholding(chargeback_status::lost, 900, 900)) == 0);
  CHECK(g.state().divisions.empty());
}

TEST_CASE("a prevented chargeback counts only if it has taken money", "[payment]") {
  for (const std::int64_t taken : {0, 3000})
    CHECK(totals_of(
              paid().when(webhook, withholding(chargeback_status::prevented, 3000, taken)).state())
              .charged_back == taken);
}

TEST_CASE("a late payment is refunded again after a late win", "[payment]") {
  auto report = with_chargeback(chargeback_status::lost, 3000);
  auto g = processing().after(purchase, cancel{}).after(webhook, report);
  CHECK(g.state().refunds.at(0).phase == refund_phase::superseded);
  report.chargebacks[0].status = chargeback_status::won;
  CHECK(calls_of(g.when(webhook, report)) == "refund 3000");
  CHECK(calls_of(g.after(webhook, report).when(webhook, report)).empty());
}

TEST_CASE("an inquiry is listed and polled, and freezes orders but no refund", "[payment]") {
  auto inquiry = with_chargeback(chargeback_status::warning_needs_response, 3000);
  inquiry.chargebacks[0].respond_by = noon;
  const auto d = paid().when(webhook, inquiry);
  CHECK(report_in(d).is_under_inquiry);
  CHECK(d.effects<set_timer>().size() == 1);
  CHECK(attention_of(d.state()) == std::vector{attention_reason::inquiry});
  CHECK(view_of(d.state(), operator_caller).chargebacks.at(0).respond_by == noon);
  auto g = paid().after(webhook, inquiry);
  CHECK(g.rows().at(0).index == attention_index);
  CHECK(calls_of(g.when(lamp_order, refund_of(500))) == "refund 500");
  const auto closed = with_chargeback(chargeback_status::warning_closed, 3000);
  CHECK(!report_in(g.when(webhook, closed)).is_under_inquiry);
  CHECK(g.after(webhook, closed).rows().empty());
}

TEST_CASE("a fraud warning freezes the orders until it is settled", "[payment]") {
  const auto d = paid().when(webhook, fraud_report());
  CHECK(report_in(d).is_under_inquiry);
  CHECK(attention_of(d.state()) == std::vector{attention_reason::fraud_warning});
  CHECK(view_of(d.state(), bob).attention.empty());
  CHECK(d.effects<set_timer>().at(0).at == noon + fraud_warning_duration);
  auto g = paid().after(webhook, fraud_report());
  g.when(webhook, is(status::captured)).then();
  g.when(bob, dismiss_warning{}).refused(code::not_found);
  CHECK(!report_in(g.when(self, dismiss_warning{})).is_under_inquiry);
  CHECK(!report_in(g.when(webhook, with_refund({"re_9", "", 3000, refund_status::succeeded})))
             .is_under_inquiry);
  CHECK(attention_of(
            g.when(webhook, with_chargeback(chargeback_status::needs_response, 3000)).state()) ==
        std::vector{attention_reason::chargeback});
  g.after(staff_caller, dismiss_warning{}).when(webhook, fraud_report()).then();
}

TEST_CASE("a refund that waits for funds is listed, and a failed one can be paid by hand",
          "[payment]") {
  auto g = paid().after(lamp_order, refund_of(700));
  const auto one = g.state().refunds[0];
  auto pending = outcome_of(one, refund_status::pending);
  pending.refunds[0].waits_for_funds = true;
  CHECK(attention_of(g.after(webhook, pending).state()) ==
        std::vector{attention_reason::refund_waits_for_funds});
  g.when(operator_caller, mark_refund_paid{one.id}).refused(code::invalid_transition);
  const auto failure = outcome_of(one, refund_status::failed);
  const auto d = g.after(webhook, failure).when(operator_caller, mark_refund_paid{one.id});
  CHECK(report_in(d).refunded == 700);
  CHECK(posted_to(d, ledger::account_kind::owner) == 700);
  CHECK(posted_to(d, ledger::account_kind::provider) == 0);
  g.after(operator_caller, mark_refund_paid{one.id});
  CHECK(attention_of(g.state()).empty());
  g.when(webhook, failure).then();
  g.when(operator_caller, mark_refund_paid{one.id}).then();
  g.when(operator_caller, retry_refund{one.id}).refused(code::invalid_transition);
}

TEST_CASE("a debit that is first reported as captured still counts as one", "[payment]") {
  auto debit = is(status::captured);
  debit.is_clearing = true;
  std::variant<checkout::report_payment> sent;
  REQUIRE(unpack(processing().when(webhook, debit).effects<send>().back().command, sent));
  CHECK(std::get<0>(sent).outcome == checkout::payment_outcome::captured);
  CHECK(std::get<0>(sent).is_debit.has_value());
}

TEST_CASE("a debit that takes days is announced to the checkout once", "[payment]") {
  auto debit = is(status::authorized);
  debit.is_clearing = true;
  CHECK(processing().when(webhook, debit).effects<send>().size() == 1);
  const auto g = processing().after(webhook, debit);
  g.when(webhook, debit).then();
  CHECK(g.rows().at(0).index == clearing_index);
  CHECK(calls_of(g.when(webhook, is(status::failed)).then()) == "capture");
  CHECK(g.when(webhook, is(status::captured)).state().phase == phase::captured);
}

TEST_CASE("any reports keep the books of a payment right, and take every refund transition",
          "[payment]") {
  std::set<std::pair<refund_phase, refund_phase>> moves;
  std::mt19937_64 random{1};
  const auto draw = [&](const state& s, std::uint8_t n) -> command {
    const auto amount = static_cast<std::int64_t>(1 + random() % 1500);
    const auto result = static_cast<refund_status>(random() % 3);
    const auto dice = random() % 10;
    if (dice == 0) return with_refund({std::to_string(random() % 3), "", amount, result});
    if (dice == 1) return with_chargeback(static_cast<chargeback_status>(random() % 8), 2 * amount);
    if (dice < 4 || s.refunds.empty()) return refund_of(amount, n);
    const auto& one = s.refunds[random() % s.refunds.size()];
    if (dice < 6 && (one.phase == refund_phase::failed || one.phase == refund_phase::reversed))
      return retry_refund{one.id};
    return outcome_of(one, result);
  };
  for (int run = 0; run < 200; ++run) {
    auto g = paid();
    std::int64_t posted = 0;
    for (std::uint8_t n = 1; n <= 25; ++n) {
      auto s = g.state();
      const auto c = draw(s, n);
      entity_id caller = random() % 2 == 0 ? bike_order : lamp_order;
      if (is_one_of<psp::report>(c)) caller = nth<provider_event_id>(1);
      if (is_one_of<retry_refund>(c)) caller = operator_caller;
      if (is_one_of<receive_answer>(c)) caller = self;
      const auto d = g.when(caller, c);
      g.after(caller, c);
      for (const auto& e : d.made().events) {
        if (const auto* moved = std::get_if<refund_moved>(&e))
          moves.emplace(s.refunds[moved->number].phase, moved->to);
        payment::apply(s, e);
      }
      for (const auto& row : d.effects<store_row>()) {
        ledger::transaction one{};
        REQUIRE(unpack(row.value, one));
        for (const auto& entry : one.entries)
          if (entry.account == ledger::account_kind::provider) posted += entry.amount;
      }
      REQUIRE(posted == totals_of(s).refunded + totals_of(s).charged_back);
      std::int64_t kept = 0;
      std::int64_t submitted = 0;
      for (const auto& one : positions_of(s)) {
        REQUIRE(one.kept() >= one.waiting);
        kept += one.kept();
        submitted += one.submitted;
      }
      REQUIRE(kept == 3000 - posted + totals_of(s).loss);
      if (s.chargebacks.empty() || !s.chargebacks[0].order)
        REQUIRE(kept == std::max<std::int64_t>(3000 - posted, 0));
      if (!calls_of(d).empty()) REQUIRE((submitted <= kept && !has_open_chargeback(s)));
    }
  }
  CHECK(moves.size() == refund_moves.size());
}

TEST_CASE("a payment takes every transition of its table", "[payment]") {
  check_transitions<given_payment>(
      {given_payment{self}},
      [](const state&) -> std::vector<tried_command<command>> {
        return {{role::saga, purchase, begin},
                {role::saga, purchase, capture{}},
                {role::saga, purchase, cancel{}},
                {role::buyer, bob, cancel{}},
                {role::buyer, bob, confirm{}},
                {role::system, nth<reconciliation_id>(1),
                 reconcile{{self, "pi_1", begin.details.amount, noon, bob, purchase},
                           is(status::authorized),
                           noon}},
                {role::system, nth<provider_event_id>(1), is(status::requires_action)},
                {role::system, nth<provider_event_id>(1), is(status::authorized)},
                {role::system, nth<provider_event_id>(1), is(status::captured)},
                {role::system, self, answer_to(step_kind::capture, is(status::failed))}};
      },
      // A payment that was voided before its start has no buyer.
      {"authorized confirm", "capture_pending confirm", "captured confirm", "voided confirm",
       "voided cancel"});
  processing().after(bob, cancel{}).when(bob, confirm{}).refused(code::invalid_transition);
}

TEST_CASE("golden bytes of payment events decode", "[payment]") {
  check_golden<event>(
      "payment", {started{self, purchase, begin.details, noon},
                  adopted{{self, purchase, begin.details, noon}},
                  lost_orders_decided{lost_order_choice::keep},
                  identified{"pi_1"},
                  action_required{"https://example.org"},
                  confirming_changed{nth_request(1)},
                  authorized{},
                  capture_requested{},
                  captured{},
                  failed{"generic_decline"},
                  voided{},
                  captured_late{3000},
                  refund_created{{nth<refund_id>(1), bike_order, 5, "cancelled", noon}},
                  refund_lowered{0, 4},
                  refund_moved{0, refund_phase::submitted},
                  provider_refund_noted{"re_1"},
                  chargeback_changed{{{"dp_1", 5, chargeback_status::lost}, {{bike_order, 5}}}},
                  chargeback_amended{
                      {{"dp_1", 5, chargeback_status::needs_response, 5, noon}, {}, bike_order}},
                  claim_noted{bike_order, {2, 5, true}},
                  divided{{"dp_1", {5, 0}, {5, 0}}},
                  clearing_started{},
                  refund_pending{0, true, false},
                  refund_paid_by_hand{0},
                  fraud_warning_changed{warning_phase::open},
                  buyer_stop_changed{noon},
                  inquiry_changed{true}});
}

}  // namespace resalehub::payment
