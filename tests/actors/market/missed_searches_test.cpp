#include "actors/market/missed_searches.hpp"

#include "actors/entity/row_key.hpp"
#include "tests/support/every_entity.hpp"

namespace resalehub::missed_searches {

using namespace given_words;
DECLARE_RULES()

namespace {

using given_tallies = given<state, command, event, query>;

const auto self = derive_id({});
const instant first_expiry = noon + tally_lifetime;

}  // namespace

TEST_CASE("a tally is one row, which higher counts replace without an event") {
  given_tallies tallies{self};
  const auto first = tallies.when(gateway_caller, store_tally{5, {{"pram", 1}}});
  first.then(tally_added{{5, first_expiry}});
  CHECK(first.effects<set_timer>().at(0).at == first_expiry);

  const store_tally higher{5, {{"pram", 3}}};
  const auto again = tallies.after(gateway_caller, higher).when(gateway_caller, higher);
  again.then();
  CHECK(again.effects<store_row>().at(0).key == first.effects<store_row>().at(0).key);
  CHECK(again.effects<store_row>().at(0).value == packed(higher.counts));
}

TEST_CASE("old tallies are erased, and the timer waits for the next one") {
  const auto later = first_expiry + milliseconds{1};
  given_tallies tallies{self, {tally_added{{5, first_expiry}}, tally_added{{6, later}}}};
  const auto expiring = tallies.at(first_expiry).when(self, expire_tallies{});
  expiring.then(oldest_tally_erased{});
  CHECK(row_key::leading_number(expiring.effects<erase_row>().at(0).key) == 5);
  CHECK(expiring.effects<set_timer>().at(0).at == later);
}

TEST_CASE("the number and the size of tallies are limited") {
  std::vector<event> full;
  for (std::uint64_t n = 1; n <= tallies_max; ++n)
    full.emplace_back(tally_added{{n, first_expiry}});
  const given_tallies tallies{self, full};
  const auto adding = tallies.when(gateway_caller, store_tally{0, {{"pram", 1}}});
  CHECK(adding.state().tallies.size() == tallies_max);
  CHECK(row_key::leading_number(adding.effects<erase_row>().at(0).key) == 1);

  store_tally large{1, {{std::string(search_bytes_max + 1, 'a'), 1}}};
  tallies.when(gateway_caller, large).refused(code::limit_exceeded);
  large.counts.clear();
  for (std::size_t n = 0; n <= searches_max; ++n) large.counts[std::to_string(n)] = 1;
  tallies.when(gateway_caller, large).refused(code::limit_exceeded);
}

TEST_CASE("golden bytes of the events of missed searches decode") {
  check_golden<event>("missed_searches", {tally_added{{5, noon}}, oldest_tally_erased{}});
}

}  // namespace resalehub::missed_searches
