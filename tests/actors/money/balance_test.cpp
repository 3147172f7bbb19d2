#include "actors/money/balance.hpp"

#include "actors/market/presets.hpp"
#include "actors/money/months.hpp"
#include "actors/money/payout.hpp"
#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::balance {

using namespace given_words;

DECLARE_RULES()

namespace {

using entity = given<state, command, event, query>;
const auto ann = nth<user_id>(1);
const auto self = derive_id(ann);
const auto earned = nth<earning_id>(1);
const auto account = nth<payout_account_id>(1);
const auto eur = *currency::from_text("EUR");
const payout_schedule daily{.interval_ms = std::chrono::days{1}, .amount_min = 100};

book available(std::int64_t amount, currency unit = eur) {
  return {.order = nth<order_id>(1), .currency = unit, .change = {.available = amount}};
}
entity onboarded() { return entity{self}.after(account, set_destination{{2, "acct", daily}}); }

}  // namespace

TEST_CASE("lost payouts are adopted in any order, and their ids are not used again", "[ledger]") {
  const auto restore = nth<reconciliation_id>(1);
  const auto numbered = [](std::uint64_t n) {
    return next_payout_id(self, {.currency = eur, .payouts = n});
  };
  const auto lost = [&](std::uint64_t n, std::int64_t amount) {
    return adopt_payout{numbered(n), {amount, eur}, "acct", noon};
  };
  auto restored = onboarded().after(earned, available(900)).after(restore, lost(1, 300));
  restored.when(restore, lost(1, 300)).then();
  CHECK(restored.when(restore, lost(0, 700)).reply_as<std::int64_t>() == 100);
  restored.after(restore, lost(0, 700)).when(restore, lost(0, 700)).then();
  CHECK(restored.state().currencies.at(0).sums.available == -100);
  CHECK(restored.when(earned, available(1)).reply_as<payout_id>() == numbered(2));
  restored.when(restore, adopt_payout{nth<payout_id>(7), {1, eur}, "acct", noon})
      .refused(code::not_found);
}

TEST_CASE("one decision claims all available earnings, once", "[ledger]") {
  auto full = onboarded().after(earned, available(500));
  const auto payout = full.when(earned, available(400)).reply_as<payout_id>();
  full.after(earned, available(400));
  full.when(ann, pay_out{}).refused(code::not_found);
  full.when(self, pay_out{}).then(claimed{payout, {900, eur}}, unscheduled{});
  full.after(self, pay_out{}).when(operator_caller, pay_out{}).then();
  CHECK(full.when(earned, available(1)).reply_as<payout_id>() != payout);
}

TEST_CASE("advances and costs each have the whole credit", "[ledger]") {
  using enum credit_purpose;
  auto settings = market::default_settings();
  settings.safeguards = market::safeguard_settings{.credit = 1000};
  const auto order = nth<order_id>(1);
  auto seller = onboarded().in_market(settings);
  seller.when(order, use_credit{label, 0, 1490}).then();
  seller.when(order, use_credit{refund, 1491, 1490}).refused(code::credit_exhausted);
  seller.after(order, use_credit{refund, 490, 490});
  seller.when(order, use_credit{label, 0, 510}).then();
  seller.when(order, use_credit{label, 0, 511}).refused(code::credit_exhausted);

  // The debt replaces its reservation, and a pending earning does not make up for it.
  seller.after(order, charge_postage{nth<shipment_id>(1), {490, eur}, 490});
  seller.after(earned, book{.order = order, .currency = eur, .change = {.pending = 9000}});
  seller.when(order, use_credit{refund, 510, 490}).then(credit_use{.reserved = 510});
  seller.when(order, use_credit{refund, 511, 490}).refused(code::credit_exhausted);

  seller.after(order, use_credit{cancellation, 6000});
  seller.when(order, use_credit{cancellation, 1}).refused(code::credit_exhausted);
  seller.when(order, use_credit{label, 0, 510}).then();
  seller.after(order, use_credit{refund, 510, 490});
  const charge_advertising click{{1, eur}};
  CHECK(seller.when(nth<campaign_id>(1), click).reply_as<std::int64_t>() == no_funds);
  seller.at(noon + cost_memory)
      .when(order, use_credit{cancellation, 1})
      .then(counted_cost{order, cancellation, 1, noon + 2 * cost_memory});
}

TEST_CASE("two currencies share one credit by their worth", "[ledger]") {
  using enum credit_purpose;
  const auto huf = *currency::from_text("HUF");
  const auto order = nth<order_id>(1);
  const auto use = [](credit_purpose purpose, std::int64_t amount, std::optional<currency> unit) {
    use_credit command{.purpose = purpose, .amount = amount};
    if (unit) command.currency = *unit;
    return command;
  };
  auto seller = onboarded().after(order, use(refund, 1'600'000, huf));  // 40 euros
  SECTION("advances") {
    seller.when(order, use(refund, 1001, eur)).refused(code::credit_exhausted);
    seller.when(order, use(refund, 400'400, huf)).refused(code::credit_exhausted);
    seller.after(order, use(refund, 1000, eur)).after(order, use(refund, -1'600'000, huf));
    CHECK(reserved_worth(*seller.state().credit, eur) == 1000);
    seller.when(order, use(refund, -1000, eur)).then(credit_use{});
  }
  SECTION("a debt that replaces its reservation") {
    seller.after(order, charge_postage{nth<shipment_id>(1), {1'600'000, huf}, 1'600'000});
    CHECK((*seller.state().credit == credit_use{}));
    seller.when(order, use(refund, 1000, eur)).then_a<credit_use>();
    seller.when(order, use(refund, 1001, eur)).refused(code::credit_exhausted);
  }
  SECTION("a reservation without a currency that is released with one") {
    const auto unit = GENERATE_COPY(eur, huf);
    seller.after(order, use(refund, 490, {})).after(order, use(refund, -490, unit));
    CHECK(reserved_worth(*seller.state().credit, eur) >= 4000);
    seller.when(order, use(refund, -1'600'000, huf)).then(credit_use{});
  }
  SECTION("costs") {
    seller.after(order, use(cancellation, 1'999'600, huf));
    seller.after(nth<order_id>(2), use(cancellation, 1, eur));
    seller.when(nth<order_id>(3), use(cancellation, 1, eur)).refused(code::credit_exhausted);
  }
}

TEST_CASE("the clicks until a payout are one of its items", "[ledger]") {
  const auto campaign = nth<campaign_id>(1);
  const charge_advertising click{{20, eur}};
  auto held = onboarded().after(earned, available(500)).after(campaign, click);
  const auto next_item = [&] {
    payout_item item{};
    REQUIRE(unpack(held.when(campaign, click).effects<store_row>().at(0).value, item));
    return item.amount.amount;
  };
  CHECK(next_item() == -40);
  held.after(self, pay_out{});
  CHECK(next_item() == -20);
}

TEST_CASE("postage is an item of the next payout, and can be undone", "[ledger]") {
  const auto sale = nth<order_id>(1);
  const auto label = nth<shipment_id>(1);
  const auto rows = onboarded()
                        .when(sale, charge_postage{label, {490, eur}})
                        .then(booked{eur, {.available = -490}})
                        .effects<store_row>();
  CHECK(unpack_trusted<payout_item>(rows.at(0).value).source_id == label);
  CHECK(rows.at(1).index == debts_index);
  const auto owing = onboarded().after(sale, charge_postage{label, {490, eur}});
  CHECK(owing.when(sale, charge_postage{label, {-490, eur}}).effects<erase_row>().size() == 1);
}

TEST_CASE("a hold delays payouts, also those of an operator", "[ledger]") {
  const auto end = noon + std::chrono::days{2};
  auto waiting = onboarded().after(earned, available(500)).after(ann, hold{end});
  waiting.after(ann, hold{noon})
      .when(operator_caller, pay_out{})
      .then(unscheduled{}, scheduled{end});
  waiting.at(end).when(self, pay_out{}).then_a<claimed, unscheduled>();
}

bool has_open_money(const state& s);

TEST_CASE("a debt for clicks alone does not prevent a deletion", "[ledger]") {
  auto owing = entity{self}.after(nth<campaign_id>(1), charge_advertising{{20, eur}});
  CHECK_FALSE(has_open_money(owing.state()));
  CHECK(has_open_money(owing.after(earned, available(-1)).state()));
}

TEST_CASE("negative and small balances are carried and netted", "[ledger]") {
  auto owing = onboarded().after(earned, available(-500));
  owing.when(operator_caller, pay_out{}).then();
  owing.after(earned, available(599)).when(operator_caller, pay_out{}).then();
  const auto enough = owing.when(earned, available(1)).then_a<booked, scheduled>();
  const auto wait = enough.effects<set_timer>().at(0).at - noon;
  CHECK((wait.count() > 0 && wait <= daily.interval_ms));
  owing.after(earned, available(1))
      .when(self, pay_out{})
      .then(claimed{enough.reply_as<payout_id>(), {100, eur}}, unscheduled{});
}

TEST_CASE("a debt is listed until it is written off, and then allows a deletion", "[ledger]") {
  const book pending_sale{.order = nth<order_id>(2), .currency = eur, .change = {.pending = 200}};
  auto owing = entity{self}.after(earned, available(-500));
  const auto row = owing.when(earned, pending_sale).effects<store_row>().at(0);
  CHECK(row.index == debts_index);
  CHECK(debtor_of(row.key) == ann);
  CHECK(row.value == packed(money{300, eur}));
  CHECK(owing.when(earned, available(500)).effects<erase_row>().at(0).key == row.key);

  owing.when(ann, write_off{{500, eur}}).refused(code::not_found);
  owing.when(operator_caller, write_off{{0, eur}}).refused(code::validation_failed);
  owing.when(operator_caller, write_off{{501, eur}}).refused(code::invalid_transition);
  owing.when(operator_caller, write_off{{1, *currency::from_text("JPY")}})
      .refused(code::invalid_transition);
  CHECK(has_open_money(owing.after(operator_caller, write_off{{499, eur}}).state()));
  const auto cleared = owing.when(nth<approval_id>(1), write_off{{1, eur}});
  CHECK(cleared.effects<erase_row>().at(0).key == row.key);
  CHECK_FALSE(has_open_money(cleared.state()));
}

TEST_CASE("later sales do not overtake a new seller's first ones", "[ledger]") {
  using std::chrono::days;
  const auto sale = [](std::uint8_t n) { return count_sale{nth<order_id>(n), {2, days{7}}}; };
  auto fresh = entity{self}.after(earned, sale(1)).at(noon + days{1});
  CHECK(fresh.when(earned, sale(1)).then().reply_as<instant>() == noon + days{7});
  fresh.after(earned, sale(2)).at(noon + days{2});
  CHECK(fresh.when(earned, sale(3)).then().reply_as<instant>() == noon + days{8});
  const auto paid = onboarded().after(earned, available(500)).after(self, pay_out{});
  CHECK(paid.when(earned, sale(1)).then().reply_as<instant>() == noon);
}

TEST_CASE("no payout starts below the provider's minimum", "[ledger]") {
  auto small = entity{self}.after(account, set_destination{{2, "acct", daily, money{500, eur}}});
  small.after(earned, available(499)).when(operator_caller, pay_out{}).then();
  small.when(earned, available(1)).then_a<booked, scheduled>();
  small.when(earned, available(100, *currency::from_text("JPY"))).then_a<booked, scheduled>();
}

TEST_CASE("one payout takes the leftovers of the current account along", "[ledger]") {
  const auto ended = nth<payout_id>(1);
  auto full = onboarded().after(earned, available(100));
  full.when(ended, add_leftovers{{"old", {{7, eur}}}}).then();
  full.after(ended, add_leftovers{{"acct", {{30, eur}}}})
      .after(ended, add_leftovers{{"acct", {{-10, eur}}}})
      .after(earned, available(200, *currency::from_text("JPY")));
  const auto taken_by = [](const send& one) {
    return std::get<payout::create>(unpack_trusted<payout::command>(one.command)).leftovers;
  };
  const auto paid = full.when(self, pay_out{});
  CHECK(taken_by(paid.effects<send>().at(0)).value().in(eur) == 20);
  CHECK_FALSE(taken_by(paid.effects<send>().at(1)));
  CHECK_FALSE(paid.state().leftovers);
  full.after(account, set_destination{{3, "new", daily}});
  CHECK_FALSE(taken_by(full.when(self, pay_out{}).effects<send>().at(0)));
}

TEST_CASE("each currency has its own payout and transaction", "[ledger]") {
  const auto paid = onboarded()
                        .after(earned, available(100))
                        .after(earned, available(200, *currency::from_text("JPY")))
                        .when(self, pay_out{});
  CHECK(paid.effects<send>().at(0).to != paid.effects<send>().at(1).to);
  CHECK(paid.effects<store_row>().at(0).key != paid.effects<store_row>().at(1).key);
}

TEST_CASE("nothing is paid out without an active payout account", "[ledger]") {
  entity{self}.after(earned, available(900)).when(operator_caller, pay_out{}).then();
  onboarded()
      .after(earned, available(900))
      .after(account, set_destination{{4, "", daily}})
      .after(account, set_destination{{3, "acct", daily}})  // overtaken
      .when(operator_caller, pay_out{})
      .then();
}

TEST_CASE("a balance takes every transition of its table", "[ledger]") {
  check_transitions<entity>({onboarded()}, [](const state&) {
    return std::vector<tried_command<command>>{{role::saga, earned, available(100)},
                                               {role::system, self, pay_out{}}};
  });
}

TEST_CASE("a late sale drops the later openings, also one that is being made", "[ledger]") {
  const keep_opening february{0, "2026-02", {{"2026-01", {{eur, 900}}}}, {}};
  const keep_opening march{0, "2026-03", {{"2026-02", {{eur, 50}}}}, {}};
  auto kept = given<state, command, event, query>{self};
  kept.at(accounting::start_of("2026-04"));
  kept.after(gateway_caller, february).after(gateway_caller, march);
  kept.after(nth<earning_id>(1), drop_openings{"2026-02"});
  CHECK(kept.state().openings.value() == statement_openings{{"2026-02"}, february.changes, 1});
  kept.when(gateway_caller, march).then();

  kept.at(accounting::start_of("2026-01"));  // the clock was ahead
  kept.after(nth<earning_id>(1), book{nth<order_id>(1), eur, {.pending = 5}});
  CHECK(kept.state().openings.value() == statement_openings{.round = 2});
}

TEST_CASE("golden bytes of balance events and payout items decode", "[ledger]") {
  check_golden<event>(
      "balance",
      {standing_notice{nth<user_id>(1), 4, true}, booked{eur, {1, 2, -3}},
       advertising_charged{{5, eur}}, claimed{nth<payout_id>(1), {900, eur}},
       destination_set{self, {2, "acct", daily}}, scheduled{noon}, held{noon}, unscheduled{},
       first_sale_counted{nth<order_id>(1), noon}, leftovers_added{{"acct", {{7, eur}}}},
       written_off{ann, {900, eur}}, counted{{8104, eur, 1, 900, 100}},
       rated{{true, 5, {{2026, true, {money{900, eur}}}}}}, tax_hold{3, true},
       credit_use{490, 55, noon}, counted_cost{nth<order_id>(1), credit_purpose::extra, 40, noon},
       costs_forgiven{}, opening_kept{"2026-02", {{"2026-01", {{eur, 900}}}}},
       drop_openings{"2026-01"}});
  check_golden<std::variant<payout_item>>(
      "payout_item", {payout_item{nth<payout_id>(1), nth<order_id>(1), {900, eur}, noon}});
}

}  // namespace resalehub::balance
