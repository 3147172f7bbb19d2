// The yearly report on sellers: the thresholds in the balance, the tax record, and the passes.

#include "actors/accounting/seller_report.hpp"

#include "actors/accounting/tax_record.hpp"
#include "actors/accounts/deletion.hpp"
#include "actors/market/market.hpp"
#include "actors/market/presets.hpp"
#include "actors/money/earning.hpp"
#include "actors/ports/index_rows.hpp"
#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::balance {
DECLARE_RULES()
}
namespace resalehub::seller_report {
DECLARE_RULES()
}

namespace resalehub::tax_record {

DECLARE_RULES()
using namespace given_words;
using std::chrono::days;

namespace {

using given_record = given<state, command, event, query>;
using given_balance = given<balance::state, balance::command, balance::event, balance::query>;
const auto ann = nth<user_id>(1);
const auto self = derive_id(ann);
const auto her_balance = balance::derive_id(ann);
const auto sweep = seller_report::derive_id({});
const auto euro = *currency::from_text("EUR");
const auto zloty = *currency::from_text("PLN");
const market::seller_report_duty duty_on{.on = true, .limits = {money{850'000, zloty}}};

// -- thresholds -----------------------------------------------------------------------------------

balance::book sales_in(std::int64_t year, std::int64_t count, money earned) {
  return {.order = nth<order_id>(1),
          .currency = earned.currency,
          .change = {.pending = earned.amount},
          .sold = yearly_sales::quarter_sales{year * 4, earned.currency, count, earned.amount, 0}};
}

given_balance balance_with(const std::vector<balance::book>& sales, bool is_on = true) {
  auto document = market::default_settings();
  if (is_on) document.duties = market::legal_duties{.seller_report = duty_on};
  auto g = given_balance{her_balance}.in_market(document);
  for (const auto& one : sales) g.after(nth<earning_id>(1), one);
  return g;
}

std::string rating_of(const given_balance& g) {
  std::string rated;
  if (!g.state().rating) return rated;
  for (const auto& one : g.state().rating->years)
    rated += std::to_string(one.year) + (one.is_reportable ? " reportable" : " near");
  return rated;
}

// -- the record -----------------------------------------------------------------------------------

note_rating rating(std::uint64_t number, bool is_reportable, bool is_on = true,
                   std::int64_t year = 2026) {
  return {number, {is_on, 5, {{year, is_reportable, {}}}}};
}

tax_identity individual() {
  return {.name = "Berg",
          .first_name = "Ann",
          .birth_date = "1960-02-29",
          .street = "Quay 5",
          .postal_code = "24103",
          .city = "Kiel",
          .country = "DE",
          .tax_numbers = {{"DE", "86 095 742 719"}}};
}

given_record after_two_reminders(bool is_reportable) {
  auto g = given_record{self}.after(her_balance, rating(1, is_reportable));
  return g.at(noon + days{20}).after(self, proceed{}).at(noon + days{40}).after(self, proceed{});
}
given_record outdated_record() {
  auto g = given_record{self}.after(ann, provide{individual()});
  return g.at(noon + days{1100}).after(her_balance, rating(1, true, true, 2029));
}
given_record held_record() {
  return after_two_reminders(true).at(noon + days{60}).after(self, proceed{});
}

std::optional<bool> hold_sent_by(const command_outcome<state, event>& outcome) {
  for (const auto& one : outcome.effects<send>())
    if (one.to == her_balance)
      return std::get<balance::tax_hold>(unpack_trusted<balance::command>(one.command)).is_held;
  return std::nullopt;
}

}  // namespace

TEST_CASE("a year is reportable from 30 sales or above 2,000 euros", "[seller_report]") {
  const auto rated = [](std::int64_t count, money earned) {
    return rating_of(balance_with({sales_in(2026, count, earned)}));
  };
  CHECK(rated(24, {159'999, euro}).empty());
  CHECK(rated(25, {100, euro}) == "2026 near");
  CHECK(rated(29, {200'000, euro}) == "2026 near");
  CHECK(rated(30, {100, euro}) == "2026 reportable");
  CHECK(rated(1, {200'001, euro}) == "2026 reportable");
  CHECK(rated(1, {850'000, zloty}) == "2026 near");
  CHECK(rated(1, {850'001, zloty}) == "2026 reportable");
  CHECK(rated(1, {99'000'000, *currency::from_text("CHF")}).empty());
  CHECK(rating_of(balance_with({sales_in(2026, 1, {100'001, euro}),
                                sales_in(2026, 1, {425'000, zloty})})) == "2026 reportable");
  CHECK(rating_of(balance_with({sales_in(2025, 15, {100, euro}), sales_in(2026, 15, {100, euro})}))
            .empty());
}

TEST_CASE("a duty can include exactly 2,000 euros", "[seller_report]") {
  auto german = duty_on;
  german.includes_limit = true;
  const auto rated = [&](money earned) {
    return rating_of(
        balance_with({sales_in(2026, 1, earned)}).after(sweep, balance::rate_years{german}));
  };
  CHECK(rated({199'999, euro}) == "2026 near");
  CHECK(rated({200'000, euro}) == "2026 reportable");
  CHECK(rated({849'999, zloty}) == "2026 near");
  CHECK(rated({850'000, zloty}) == "2026 reportable");
}

TEST_CASE("a refund after New Year can take a seller out of the report", "[seller_report]") {
  auto g = balance_with({sales_in(2026, 30, {3000, euro})}).at(noon + days{370});
  CHECK(rating_of(g.after(nth<earning_id>(1), sales_in(2026, -1, {-100, euro}))) == "2026 near");
}

TEST_CASE("a duty that is turned on later rates this year and the previous one",
          "[seller_report]") {
  auto g = balance_with({sales_in(2024, 30, {100, euro}), sales_in(2025, 30, {100, euro})}, false);
  CHECK(rating_of(g).empty());
  CHECK(g.when(sweep, balance::rate_years{duty_on}).effects<send>().at(0).to == self);
  CHECK(rating_of(g.after(sweep, balance::rate_years{duty_on})) == "2025 reportable");
  g.when(sweep, balance::rate_years{duty_on}).then();
}

TEST_CASE("a hold or a ban stops payouts, and the money stays", "[seller_report]") {
  const auto waiting = nth<payout_id>(1);
  given_balance g{her_balance,
                  {balance::destination_set{her_balance, {1, "acct", {days{1}, 1}}},
                   balance::booked{euro, {.available = 900}}, balance::scheduled{noon}}};
  g.when(waiting, balance::confirm_payout{}).then();
  given_balance{g}
      .after(ann, standing_notice{ann, 1, true})
      .when(waiting, balance::confirm_payout{})
      .refused(code::invalid_transition);
  g.after(self, balance::tax_hold{2, true}).when(operator_caller, balance::pay_out{}).then();
  g.when(waiting, balance::confirm_payout{}).refused(code::invalid_transition);
  g.when(self, balance::tax_hold{1, false}).then();
  g.after(self, balance::tax_hold{3, false});
  CHECK(
      g.when(her_balance, balance::pay_out{}).made().events.at(0) ==
      balance::event{balance::claimed{balance::next_payout_id(her_balance, {euro}), {900, euro}}});
}

TEST_CASE("payouts are held after a request, two reminders and 60 days", "[seller_report]") {
  auto g = after_two_reminders(true);
  CHECK(view_of(g.state(), ann).deadline_at == noon + days{60});
  g.at(noon + days{60} - milliseconds{1}).when(self, proceed{}).then();
  const auto due = g.at(noon + days{60}).when(self, proceed{}).then_a<payouts_held>();
  CHECK(hold_sent_by(due) == true);
  CHECK(due.effects<send>().at(0).to == due.state().statement);
}

TEST_CASE("a late timer takes one step, and leaves the whole time for the next",
          "[seller_report]") {
  auto g = given_record{self}.after(her_balance, rating(1, true)).at(noon + days{90});
  g.when(self, proceed{}).then(reminded{noon + days{110}});
}

TEST_CASE("a seller below the thresholds is asked, but not held", "[seller_report]") {
  auto g = after_two_reminders(false).at(noon + days{60});
  const auto new_year = g.when(self, proceed{}).then().effects<set_timer>().at(0).at;
  CHECK(to_rfc3339(new_year) == "2027-01-01T00:00:00.000Z");
  CHECK(hold_sent_by(g.when(her_balance, rating(2, true))) == true);
  g.at(new_year).when(self, proceed{}).then(request_withdrawn{});
}

TEST_CASE("a hold ends with the data, the duty, an appeal or the account", "[seller_report]") {
  const auto g = held_record();
  CHECK(hold_sent_by(g.when(ann, provide{individual()})) == false);
  CHECK(hold_sent_by(g.when(her_balance, rating(2, true, false))) == false);
  CHECK(hold_sent_by(g.when(her_balance, rating(2, false))) == false);
  CHECK(hold_sent_by(g.when(self, erase_person{ann})) == false);
  g.when(nth<restriction::restriction_id>(9), restriction::lift{}).then();
  g.when(g.state().statement, restriction::lift{})
      .then(payouts_released{}, requested{noon + days{80}});
}

TEST_CASE("old data must be confirmed, or else the payouts are held", "[seller_report]") {
  auto recent = given_record{self}.after(ann, provide{individual()});
  CHECK(recent.after(her_balance, rating(1, true, true, 2028)).state().phase == phase::provided);
  auto g = outdated_record();
  for (const auto day : {1120, 1140}) g.at(noon + days{day}).after(self, proceed{});
  CHECK(g.state().phase == phase::requested);
  CHECK(g.at(noon + days{1160}).after(self, proceed{}).state().phase == phase::held);
  CHECK(hold_sent_by(g.when(ann, provide{individual()})) == false);
  g.after(ann, provide{individual()}).after(her_balance, rating(2, true, true, 2031));
  CHECK(g.state().phase == phase::provided);
}

TEST_CASE("the first supplier with an address stays for its period", "[seller_report]") {
  const note_sale sale{{2026, 1}};
  const auto named = [&](const char* address) {
    return receive_answer{sale.period.key(), packed(user::supplier{{"Ann", address}})};
  };
  auto g = given_record{self}.after(nth<order_id>(1), sale).after(self, named(""));
  CHECK(g.when(nth<order_id>(2), sale).effects<send>().at(0).to == ann);
  g.after(self, named("Quay 5")).when(self, named("Elsewhere")).then();
  CHECK(g.when(nth<order_id>(3), sale).then().effects<send>().empty());
  CHECK(to_rfc3339(kept_until(g.state())) == "2037-01-01T00:00:00.000Z");
  CHECK_FALSE(g.ask(nth<user_id>(2), read_supplier{sale.period}));
}

TEST_CASE("tax data is checked, and the refusal names the field and the cause", "[seller_report]") {
  const auto refusal = [](const std::function<void(tax_identity&)>& change) {
    auto data = individual();
    change(data);
    const auto found = check_identity(data, noon);
    return found ? found->errors.at(0).pointer + ' ' + found->errors.at(0).detail : "";
  };
  const auto with_number = [&](const char* country, const char* number) {
    return refusal([&](tax_identity& data) { data.tax_numbers = {{country, number}}; });
  };
  CHECK(with_number("DE", "86095742719").empty());
  CHECK(with_number("FR", "30 23 217 600 053").empty());
  CHECK(with_number("NL", "111222333").empty());
  CHECK(with_number("ES", "x-2482300w").empty());
  CHECK(with_number("DE", "8609574271") ==
        "/tax_numbers/0/number must have 11 digits in this country");
  CHECK(with_number("DE", "86095742718").ends_with("a wrong check digit: look for a typo"));
  CHECK(with_number("ES", "12345678A").ends_with("a wrong check digit: look for a typo"));
  CHECK(with_number("US", "=1+1+1+1").starts_with("/tax_numbers/0/number must be"));
  CHECK(refusal([](auto& data) { data.birth_date = "1961-02-29"; }).starts_with("/birth_date"));
  CHECK(refusal([](auto& data) { data.birth_date = "2026-01-02"; }).starts_with("/birth_date"));
  CHECK(refusal([](auto& data) { data.tax_numbers.clear(); }).starts_with("/birth_place"));
  CHECK(refusal([](auto& data) { data.postal_code = "241"; }).starts_with("/postal_code"));
  CHECK(refusal([](auto& data) { data.iban = "DE89 3704 0044 0532 0130 00"; }).empty());
  CHECK(refusal([](auto& data) { data.iban = "DE89370400440532013001"; }).starts_with("/iban has"));
  CHECK(refusal([](auto& data) {
          data.type = taxpayer_type::entity;
          data.first_name.reset();
          data.birth_date.reset();
        }) == "/registration_number is needed for an entity");
}

TEST_CASE("only the data of a reported seller outlasts a deletion", "[seller_report]") {
  const auto with = [](const tax_identity& data, bool is_reportable) {
    return given_record{self}
        .after(ann, provide{data})
        .after(her_balance, rating(1, is_reportable));
  };
  auto abroad = individual();
  abroad.country = "US";
  abroad.tax_numbers = {{"US", "123-45-6789"}};
  CHECK(kept_until(with(individual(), false).state()) == instant{});
  CHECK(kept_until(with(abroad, true).state()) == instant{});
  auto reported = with(individual(), true).after(self, erase_person{ann});
  CHECK(to_rfc3339(kept_until(reported.state())) == "2032-01-01T00:00:00.000Z");
  CHECK(reported.when(her_balance, rating(2, false)).effects<send>().at(0).to ==
        deletion::derive_id(ann));
}

TEST_CASE("only the seller and the file of the report get the tax data", "[seller_report]") {
  const auto g = given_record{self}.after(ann, provide{individual()});
  const auto sees = [&](const entity_id& caller, const query& asked) {
    const auto found = g.ask(caller, asked);
    return found && found->bytes.find("Berg") != std::string::npos;
  };
  CHECK(sees(ann, read{}));
  CHECK(sees(staff_caller, read_for_report{}));
  CHECK_FALSE(sees(staff_caller, read{}));
  CHECK_FALSE(sees(operator_caller, read_for_report{}));
  CHECK_FALSE(sees(nth<user_id>(2), read_for_report{}));
  g.when(nth<user_id>(2), provide{individual()}).refused(code::not_found);
}

TEST_CASE("a tax record takes every transition of its table", "[seller_report]") {
  const auto commands = [](const state& s) -> std::vector<tried_command<command>> {
    return {{role::saga, her_balance, rating(s.latest.number + 1, true)},
            {role::saga, her_balance, rating(s.latest.number + 1, true, false)},
            {role::saga, her_balance, rating(s.latest.number + 1, true, true, 2040)},
            {role::system, self, proceed{}, days{100}},
            {role::saga, s.statement, restriction::lift{}},
            {role::seller, ann, provide{individual()}},
            {role::saga, self, erase_person{ann}}};
  };
  check_transitions<given_record>(
      {given_record{self}, after_two_reminders(true), outdated_record()}, commands);
}

TEST_CASE("the report has the earnings of each page counted, and checks twice", "[seller_report]") {
  namespace report = seller_report;
  using given_report = given<report::state, report::command, report::event, report::query>;
  const auto owner = market::derive_id({});
  const auto sale = nth<order_id>(2);
  const ledger::transaction posted{sale,
                                   ledger::reason::sale,
                                   noon,
                                   euro,
                                   {{ledger::account_kind::seller, ann, 900}}};
  const auto page = [](const report::state& s, const index_rows_page& rows) {
    return receive_answer{packed(report::read_page{s.version, {}, true}), packed(rows)};
  };
  const index_rows_page sales{{to_text(sale), packed(posted)}, {"pay_", packed(posted)}};
  auto g = given_report{sweep}.after(owner, report::set_duty{2, duty_on});
  g.when(owner, report::set_duty{1, {}}).then();
  const auto sent = g.when(sweep, page(g.state(), sales)).effects<send>();
  REQUIRE(sent.size() == 2);
  CHECK(sent[0].to == earning::derive_id(ann, sale));
  CHECK(sent[1].to == her_balance);
  g.after(sweep, page(g.state(), {}));
  CHECK(g.when(sweep, page(g.state(), sales)).effects<send>().size() == 1);
  check_transitions<given_report>({given_report{sweep}}, [&](const report::state& s) {
    std::vector<tried_command<report::command>> tried{
        {role::saga, owner, report::set_duty{s.latest.revision + 1, duty_on}}};
    if (s.phase != report::phase::idle) tried.push_back({role::system, sweep, page(s, {})});
    return tried;
  });
}

TEST_CASE("golden bytes of tax record and seller report events decode", "[seller_report]") {
  check_golden<event>("tax_record",
                      {rating_noted{ann, rating(1, true)}, requested{noon}, reminded{noon},
                       payouts_held{nth<restriction::restriction_id>(1)}, payouts_released{},
                       request_withdrawn{}, provided{ann, individual(), false}, closed{},
                       supplier_noted{{2026, 1}, user::supplier{{"Ann"}}}, renewal_withdrawn{}});
  check_golden<seller_report::event>(
      "seller_report", {seller_report::duty_set{{2, duty_on}, noon}, seller_report::counted{},
                        seller_report::checked{}});
}

}  // namespace resalehub::tax_record
