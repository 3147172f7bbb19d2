#include "actors/money/reconciliation.hpp"

#include "actors/entity/row_key.hpp"
#include "actors/ports/index_rows.hpp"
#include "actors/ports/psp.hpp"
#include "tests/support/every_entity.hpp"

namespace resalehub::reconciliation {

using namespace given_words;

DECLARE_RULES()

TEST_CASE(
    "a reconciliation releases the money after its last item, and lists what it could not read") {
  const auto self = derive_id(noon);
  const entity_id controller{"ctl", 0, ulid{1}};
  const start begin{.moment = noon, .restored_at = noon, .providers = {.has_payments = true}};
  given<state, command, event, query> one{self};
  auto list = one.when(controller, begin).effects<call_port>().at(0);
  one.after(controller, begin).when(controller, begin).then();
  while (list.port == index_rows_port_name) {
    const receive_answer no_orders{list.tag, packed(index_rows_page{})};
    list = one.when(self, no_orders).effects<call_port>().at(0);
    one.after(self, no_orders);
  }

  const auto lost = nth<payout_id>(1);
  const receive_answer page{list.tag, packed(psp::change_page{.payouts = {lost, lost}})};
  const auto calls = one.when(self, page).effects<call_port>();
  REQUIRE(calls.size() == 1);
  CHECK(one.when(self, page).effects<send>().empty());

  const receive_answer refusal{calls[0].tag, {}, problem{code::not_found, "unknown"}};
  const auto end = one.after(self, page).when(self, refusal);
  const auto found = unpack_trusted<finding>(end.effects<store_row>().at(0).value);
  CHECK(found.kind == finding_kind::not_compared);
  CHECK(found.subject_id == entity_id(lost));
  CHECK(end.effects<send>().at(0).command == pack_command(release_money{noon}));
}

TEST_CASE("a reconciliation reads further orders when those of a full page have answered") {
  const auto self = derive_id(noon);
  const entity_id controller{"ctl", 0, ulid{1}};
  const start begin{.moment = noon, .restored_at = noon, .providers = {}};
  given<state, command, event, query> one{self};
  const auto call = one.when(controller, begin).effects<call_port>().at(0);
  const auto first = unpack_trusted<index_rows_request>(call.request);
  index_rows_page rows;
  for (std::uint8_t n = 1; n <= first.limit; ++n)
    rows.emplace_back(row_key::newest_first(noon, nth<order_id>(n)), "");
  const receive_answer page{call.tag, packed(rows)};
  const auto notes = one.after(controller, begin).when(self, page).effects<send>();
  REQUIRE(notes.size() == rows.size());

  one.after(self, page);
  const receive_answer noted{notes[0].tag, {}};
  for (std::size_t n = 1; n < notes.size(); ++n) one.after(self, noted);
  const auto next =
      unpack_trusted<index_rows_request>(one.when(self, noted).effects<call_port>().at(0).request);
  CHECK(next.index == first.index);
  CHECK(next.after == rows.back().first);
}

TEST_CASE("golden events of a reconciliation") {
  check_golden<event>("reconciliation", {started{{noon, noon, {true, true}}, {"ctl", 0, ulid{1}}},
                                         page_read{"1", 3}, item_ended{}, phase_ended{}});
}

}  // namespace resalehub::reconciliation
