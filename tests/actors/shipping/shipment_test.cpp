#include "actors/shipping/shipment.hpp"

#include "actors/money/ledger.hpp"
#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::shipment {

using namespace given_words;
DECLARE_RULES()
void add_feed_events(const state&, const event&, feed_writer&);

namespace {

using given_shipment = given<state, command, event, query>;
using shipment_outcome = command_outcome<state, event>;
using carrier_port::label_status;
using carrier_port::scan;
using enum carrier_port::scan_kind;
using std::chrono::days;
using std::chrono::hours;

const auto self = nth<shipment_id>(1);
const auto sale = nth<order_id>(1);
const auto ann = nth<user_id>(1);  // sells
const auto bob = nth<user_id>(2);  // buys
const auto webhook = nth<provider_event_id>(1);
const auto euros = *currency::from_text("EUR");
const details lamp{.order = sale,
                   .buyer = bob,
                   .seller = ann,
                   .title = "Lamp",
                   .buyer_address = {"Bob", "Ringstraße 2", {}, "50667", "Köln", "DE"},
                   .seller_address = {{"Ann", "Hauptstraße 1", {}, "10115", "Berlin", "DE"}},
                   .terms = {"small", 500, 30, 20, 10},
                   .currency = euros,
                   .silence_ms = days{14}};
const carrier_port::rate cheapest{"dhl:small", "DHL", {400, euros}};
const carrier_port::refused no_contract{carrier_port::refusal_reason::other, "no contract"};

receive_answer answer_to(std::string step, const carrier_port::outcome& outcome) {
  return {.tag = std::move(step), .value = packed(outcome)};
}
carrier_port::label_report report(std::vector<scan> scans = {},
                                  label_status status = label_status::active) {
  return {"ref", status, "0034", "https://example.com/50667", std::move(scans)};
}
receive_answer news(std::vector<scan> scans, label_status status = label_status::active) {
  return answer_to("read", report(std::move(scans), status));
}

given_shipment asking_for_rate() { return given_shipment{self}.after(sale, buy{lamp}); }
given_shipment ordering() { return asking_for_rate().after(self, answer_to("rate/1", cheapest)); }
given_shipment ready() { return ordering().after(self, answer_to("label/1", report())); }
given_shipment on_its_way() { return ready().after(self, news({{accepted, noon}})); }

/// Returns the step of the call up to its slash.
std::string call_of(const shipment_outcome& outcome) {
  const auto calls = outcome.effects<call_port>();
  return calls.empty() ? "none" : calls.front().tag.substr(0, calls.front().tag.find('/'));
}
std::int64_t owed_to_carrier(const shipment_outcome& outcome) {
  const auto rows = outcome.effects<store_row>();
  if (rows.empty()) return 0;
  return unpack_trusted<ledger::transaction>(rows.at(0).value).entries.back().amount;
}
std::vector<std::string> announced_by(state s, const shipment_outcome& outcome) {
  std::vector<feed_event> events;
  feed_writer feed{self, 1, noon, events};
  for (const auto& e : outcome.made().events) {
    shipment::apply(s, e);
    add_feed_events(s, e, feed);
  }
  std::vector<std::string> types;
  for (const auto& one : events) types.push_back(one.type);
  return types;
}

}  // namespace

TEST_CASE("a shipment buys and posts one label, whatever is repeated", "[shipment]") {
  const auto bought_now = ordering().when(self, answer_to("label/1", report())).then_a<bought>();
  CHECK(owed_to_carrier(bought_now) == 400);
  for (const auto& one : {ordering(), ready(), on_its_way()}) {
    CHECK(call_of(one.when(sale, buy{lamp}).then()) == "none");
    CHECK(call_of(one.when(sale, buy{lamp, 2}).then()) == "none");
    CHECK(call_of(one.when(self, answer_to("rate/1", cheapest)).then()) == "none");
    CHECK(call_of(one.when(self, poll{})) != "label");
  }
  CHECK(owed_to_carrier(ready().when(self, answer_to("label/1", report())).then()) == 0);
}

TEST_CASE("a refused label can be tried again with a new key", "[shipment]") {
  auto one = ordering().after(self, answer_to("label/1", no_contract));
  CHECK((one.state().phase == phase::failed && one.state().trouble == trouble::refused));
  CHECK(one.view_for(operator_caller).find("no contract") != std::string::npos);
  CHECK(one.view_for(ann).find("no contract") == std::string::npos);
  one.after(sale, buy{lamp, 2});
  CHECK(one.rows().empty());
  one.when(self, answer_to("label/1", no_contract)).then();
  CHECK(one.when(self, answer_to("rate/2", cheapest)).effects<call_port>().at(0).tag == "label/2");

  const carrier_port::refused typo{carrier_port::refusal_reason::invalid_address, "Hauptstraße?"};
  ordering().when(self, answer_to("label/1", typo)).then(refused{{typo.reason, ""}});
}

TEST_CASE("a label is voided at whichever step the request arrives", "[shipment]") {
  auto overtaken = given_shipment{self}.after(sale, void_label{});
  CHECK(call_of(overtaken.when(sale, buy{lamp})) == "none");
  CHECK(overtaken.after(sale, buy{lamp}).state().phase == phase::voided);

  const auto early = asking_for_rate().after(sale, void_label{});
  CHECK(call_of(early.when(self, answer_to("rate/1", cheapest)).then()) == "none");

  auto racing = ordering().after(sale, void_label{});
  const auto late_label = racing.when(self, answer_to("label/1", report()));
  CHECK((call_of(late_label) == "cancel" && owed_to_carrier(late_label) == 400));
  CHECK(announced_by(racing.state(), late_label).empty());
  racing.after(self, answer_to("label/1", report()));

  // The cost stays until the carrier has confirmed the cancellation.
  racing.after(self, answer_to("cancel/1", report({}, label_status::cancelling)));
  CHECK((cost_of(racing.state()) == 400 && call_of(racing.when(self, poll{})) == "read"));
  CHECK(owed_to_carrier(racing.when(self, news({}, label_status::cancelled))) == -400);
  racing.after(self, news({}, label_status::cancelled));
  CHECK(owed_to_carrier(racing.when(self, news({}, label_status::cancelled)).then()) == 0);
}

TEST_CASE("a label that cannot be voided stays booked and needs an operator", "[shipment]") {
  auto one = ready().after(sale, void_label{});
  CHECK(call_of(one.when(self, answer_to("cancel/1", no_contract))) == "read");
  one.after(self, answer_to("cancel/1", no_contract));
  CHECK(one.state().trouble == trouble::not_voided);
  CHECK(call_of(one.when(self, poll{})) == "cancel");
  one.after(self, news({{accepted, noon}}));
  CHECK((one.state().trouble == trouble::scanned_after_void && cost_of(one.state()) == 400));
  CHECK(one.rows().at(0).index == stuck_index);
  one.when(ann, dismiss{}).refused(code::not_found);
  CHECK(
      one.after(operator_caller, dismiss{}).after(self, news({{in_transit, noon}})).rows().empty());
}

TEST_CASE("scans give the same state in any order, and each is announced once", "[shipment]") {
  const std::vector<scan> all{{accepted, noon},
                              {in_transit, noon + hours{1}},
                              {ready_for_pickup, noon + hours{2}},
                              {delivered, noon + hours{3}}};
  std::vector<std::size_t> order{0, 1, 2, 3};
  do {
    auto one = ready();
    std::vector<std::string> announced;
    for (int round = 0; round < 3; ++round)
      for (const auto n : order) {
        for (const auto& type : announced_by(one.state(), one.when(self, news({all[n]}))))
          announced.push_back(type);
        one.after(self, news({all[n]}));
      }
    CHECK((one.state().phase == phase::delivered && one.state().scans == all));
    CHECK(std::set(announced.begin(), announced.end()).size() == announced.size());
    CHECK(announced.back() == "shipment.delivered");
  } while (std::next_permutation(order.begin(), order.end()));

  auto back = on_its_way().after(self, news({{returned_to_sender, noon + days{1}}}));
  CHECK(back.after(self, news({{delivered, noon + days{2}}})).state().phase == phase::returned);
}

TEST_CASE("a shipment asks the carrier by itself, and notices a lost parcel", "[shipment]") {
  CHECK(ordering().when(self, poll{}).state().trouble == trouble::no_answer);
  CHECK(call_of(ready().when(webhook, psp::refresh{})) == "read");
  CHECK(call_of(ready().when(self, poll{})) == "read");
  const auto late_label = answer_to("label/1", report({{delivered, noon}}));
  CHECK(call_of(ordering().after(webhook, psp::refresh{}).when(self, late_label)) == "read");
  CHECK(ready().when(self, news({})).effects<set_timer>().at(0).at == noon + hours{6});
  CHECK(ready().when(self, news({{delivered, noon}})).effects<set_timer>().empty());
  CHECK(ready().at(noon + days{112}).when(self, news({})).effects<set_timer>().empty());

  auto one = on_its_way();
  one.at(noon + days{13}).when(self, news({{accepted, noon}})).then();
  one.at(noon + days{14}).after(self, news({{accepted, noon}}));
  CHECK((one.state().phase == phase::lost && one.state().trouble == trouble::lost));
  CHECK(one.after(self, news({{in_transit, noon + days{14}}})).state().phase == phase::in_transit);

  auto waiting = on_its_way().after(self, news({{ready_for_pickup, noon}}));
  waiting.at(noon + days{30}).when(self, news({})).then();
}

TEST_CASE("a parcel whose receipt is confirmed is never lost", "[shipment]") {
  auto lost = on_its_way().at(noon + days{14}).after(self, news({{accepted, noon}}));
  for (auto one : {ready(), on_its_way(), lost}) {
    one.after(sale, note_receipt{}).at(noon + days{28}).after(self, news({{accepted, noon}}));
    CHECK((one.state().phase == phase::delivered && !one.state().trouble));
  }
}

TEST_CASE("only the sender gets the label, and only while it is ready", "[shipment]") {
  CHECK(ready().ask(ann, read_label{}).ok());
  for (const auto& other : std::vector<entity_id>{bob, nth<user_id>(3), staff_caller})
    CHECK(ready().ask(other, read_label{}).problem().code == code::not_found);
  CHECK(on_its_way().ask(ann, read_label{}).problem().code == code::invalid_transition);
  CHECK(ready().ask(bob, read{}).ok());
  CHECK(!ready().ask(nth<user_id>(3), read{}).ok());

  auto back = lamp;
  back.is_return = true;
  const auto one = given_shipment{self}
                       .after(sale, buy{back})
                       .after(self, answer_to("rate/1", cheapest))
                       .after(self, answer_to("label/1", report()));
  CHECK(!one.ask(ann, read_label{}).ok());
  const auto wanted =
      unpack_trusted<carrier_port::read_document>(one.ask(bob, read_label{})->bytes);
  CHECK((wanted.parcel.from.name == "Bob" && wanted.parcel.to.name == "Ann"));
}

TEST_CASE("a shipment follows its transition table", "[shipment]") {
  const auto commands = [](const state&) {
    std::vector<tried_command<command>> all{{role::saga, sale, buy{lamp}},
                                            {role::saga, sale, buy{lamp, 2}},
                                            {role::saga, sale, void_label{}},
                                            {role::saga, sale, note_receipt{}},
                                            {role::system, self, answer_to("rate/1", cheapest)},
                                            {role::system, self, answer_to("label/1", report())},
                                            {role::system, self, answer_to("label/1", no_contract)},
                                            {role::system, self, news({}, label_status::cancelled)},
                                            {role::system, self, news({}), days{14}}};
    for (const auto kind : {accepted, in_transit, delivered, returned_to_sender})
      all.push_back({role::system, self, news({{kind, noon}})});
    return all;
  };
  check_transitions<given_shipment>({given_shipment{self}}, commands);
}

TEST_CASE("golden bytes of shipment events decode", "[shipment]") {
  check_golden<event>(
      "shipment",
      {requested{self, lamp, 1, noon}, rated{cheapest},
       bought{{"ref", "0034", "https://example.com", noon}},
       refused{{no_contract.reason, "no contract"}}, scanned{{delivered, noon}, noon, true},
       went_silent{}, void_requested{noon}, void_accepted{}, voided{},
       trouble_raised{trouble::lost}, trouble_dismissed{}, arrived{}, sent_back{}, note_receipt{}});
}

}  // namespace resalehub::shipment
