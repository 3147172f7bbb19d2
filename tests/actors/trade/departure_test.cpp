#include "actors/trade/departure.hpp"
#include "actors/staff/moderation_case.hpp"

#include "actors/entity/row_key.hpp"
#include "actors/money/earning.hpp"
#include "actors/ports/index_rows.hpp"
#include "tests/support/every_entity.hpp"

namespace resalehub::departure {

using namespace given_words;
DECLARE_RULES()

namespace {

using given_departure = given<state, command, event, query>;
using departure_outcome = command_outcome<state, event>;

const auto self = nth<departure_id>(1);
const auto eve = nth<user_id>(1);
const report_standing ban{.number = 5, .standing = account_standing::banned};

index_rows_request page_read_by(const departure_outcome& d) {
  return unpack_trusted<index_rows_request>(d.effects<call_port>().at(0).request);
}

/// Answers the scan of a decision with this many rows.
receive_answer page_for(const departure_outcome& d, std::uint8_t count) {
  index_rows_page rows;
  for (std::uint8_t n = 1; n <= count; ++n)
    rows.emplace_back(row_key::newest_first(noon, nth<order_id>(n)), "");
  return {.tag = d.effects<call_port>().at(0).tag, .value = packed(rows)};
}

}  // namespace

TEST_CASE("a suspension for fraud reaches the orders, and ends no order or case", "[departure]") {
  const report_standing fraud{.number = 5,
                              .standing = account_standing::suspended,
                              .is_fraud = true};
  given_departure one{self};
  const auto started = one.when(eve, fraud);
  one.after(eve, fraud);
  const auto offers = one.when(self, page_for(started, 0));
  const auto sales = one.when(self, page_for(offers, 1));
  const auto purchases = one.when(self, page_for(sales, 1));
  const auto warning = pack_command(end_trade{.warns_partner = true, .keeps_order = true});
  CHECK(sales.effects<send>().at(0).command == warning);
  CHECK(purchases.effects<send>().at(0).command == warning);
  CHECK(purchases.effects<call_port>().empty());
}

TEST_CASE("a ban sweeps the offers, orders and cases page by page, three times", "[departure]") {
  given_departure one{self};
  one.when(nth<user_id>(2), ban).refused(code::not_found);
  const auto started = one.when(eve, ban);
  CHECK(page_read_by(started).reads_all_slots);
  one.after(eve, ban);

  const auto offers = one.when(self, page_for(started, 1));
  CHECK(offers.effects<send>().at(0).to == nth<offer_id>(1));
  CHECK(page_read_by(offers).index == earning::sales_index(eve));

  const auto full = one.when(self, page_for(offers, page_rows_max));
  CHECK(full.effects<call_port>().empty());
  const auto next = one.when(self, receive_answer{full.effects<send>().back().tag, {}});
  CHECK(page_read_by(next).after == row_key::newest_first(noon, nth<order_id>(page_rows_max)));

  const auto purchases = one.when(self, page_for(next, 0));
  const auto cases = one.when(self, page_for(purchases, 0));
  CHECK(page_read_by(cases).index == moderation_case::queue_index);
  const auto copies = one.when(self, page_for(cases, 0));
  CHECK(one.when(self, page_for(copies, 0)).effects<set_timer>().at(0).at ==
        noon + sweep_pauses[0]);
  const auto last =
      one.when(self, sweep{.number = 5, .round = 2, .list = trade_list::waiting_copies});
  CHECK(one.when(self, page_for(last, 0)).made().effects.empty());
}

TEST_CASE("a suspension sweeps only the offers, and its end stops the sweep", "[departure]") {
  const report_standing suspension{.number = 5, .standing = account_standing::suspended};
  given_departure one{self};
  const auto started = one.when(eve, suspension);
  CHECK(one.after(eve, suspension).when(self, page_for(started, 1)).effects<call_port>().empty());
  one.after(eve, report_standing{.number = 6}).when(eve, ban).then();
  CHECK(one.when(self, page_for(started, 1)).made().effects.empty());
}

TEST_CASE("a refused scan of a departure is repeated", "[departure]") {
  given_departure one{self};
  auto refused = page_for(one.when(nth<deletion_id>(1), account_closed), 0);
  refused.refused = problem{code::internal, "no"};
  const auto d = one.after(nth<deletion_id>(1), account_closed).when(self, refused);
  const auto again = unpack_trusted<command>(d.effects<set_timer>().at(0).command);
  CHECK(page_read_by(one.when(self, again)).reads_all_slots);
}

TEST_CASE("golden bytes of departure events decode", "[departure]") {
  check_golden<event>("departure", {ban});
}

}  // namespace resalehub::departure
