#include "actors/market/gazetteer.hpp"

#include "actors/ports/index_rows.hpp"
#include "tests/support/every_entity.hpp"

namespace resalehub::gazetteer {

using namespace given_words;
DECLARE_RULES()

namespace {

using given_gazetteer = given<state, command, event, query>;

const auto self = derive_id({});
const country_summary germany{.country = "DE", .towns = 2, .postal_codes = 3};
const std::vector<event> germany_loaded{load_started{germany}, load_finished{{germany, 1, noon}}};

/// Returns the indexes whose rows the decision begins or continues to erase.
std::vector<std::string> erased_indexes(const command_outcome<state, event>& outcome) {
  std::vector<std::string> indexes;
  for (const auto& call : outcome.effects<call_port>())
    indexes.push_back(decode_packed<index_rows_request>(call.request).value().index);
  return indexes;
}

}  // namespace

TEST_CASE("the earlier places of a country stay in use until the new load is finished") {
  given_gazetteer places{self, germany_loaded};
  places.after(staff_caller, start_load{germany});
  const auto adding = places.when(staff_caller, add_rows{2, {{"k", "places"}}});
  CHECK(adding.effects<store_row>().at(0).index == rows_index(self, 2));
  CHECK(adding.state().countries.at(0).load == 1);

  const auto finishing = places.when(staff_caller, finish_load{2});
  finishing.then(load_finished{{germany, 2, noon}});
  CHECK(finishing.state().countries.size() == 1);
  CHECK(erased_indexes(finishing) == std::vector{rows_index(self, 1)});
}

TEST_CASE("the rows of an unfinished load are erased after its time, or when another one starts") {
  given_gazetteer places{self, {load_started{germany}}};
  CHECK(erased_indexes(places.when(self, abandon_load{1})) == std::vector{rows_index(self, 1)});
  const auto starting = places.when(operator_caller, start_load{germany});
  CHECK(erased_indexes(starting) == std::vector{rows_index(self, 1)});
  CHECK(starting.effects<set_timer>().at(0).at == noon + load_time_max);
  places.after(operator_caller, start_load{germany});
  places.when(staff_caller, add_rows{1, {}}).refused(code::invalid_transition);
  places.when(self, abandon_load{1}).then();
}

TEST_CASE("rows of places are erased page by page") {
  const given_gazetteer places{self};
  index_rows_page page(erased_page_rows, {"k", "places"});
  const auto full = places.when(self, receive_answer{"7", packed(page)});
  CHECK(full.effects<erase_row>().size() == erased_page_rows);
  CHECK(erased_indexes(full) == std::vector{rows_index(self, 7)});
  page.pop_back();
  CHECK(erased_indexes(places.when(self, receive_answer{"7", packed(page)})).empty());
}

TEST_CASE("a gazetteer with all its countries still replaces one") {
  auto full = germany_loaded;
  for (std::uint64_t n = 2; n <= countries_max; ++n)
    full.emplace_back(load_finished{{{.country = std::to_string(n)}, n, noon}});
  const given_gazetteer places{self, full};
  places.when(staff_caller, start_load{{.country = "FR"}}).refused(code::limit_exceeded);
  places.when(staff_caller, start_load{germany}).then(load_started{germany});
}

TEST_CASE("all commands of the gazetteer in all phases") {
  CHECK(matrix<given_gazetteer, command>({{"new", {self}},
                                          {"loading", {self, {load_started{germany}}}},
                                          {"loaded", {self, germany_loaded}}},
                                         {{staff_caller, start_load{germany}},
                                          {nth<user_id>(1), start_load{germany}},
                                          {staff_caller, add_rows{1, {}}},
                                          {staff_caller, finish_load{1}},
                                          {staff_caller, remove_country{"DE"}},
                                          {self, abandon_load{1}}}) ==
        "start_load: ok ok ok\n"
        "start_load: not_found not_found not_found\n"
        "add_rows: invalid_transition - invalid_transition\n"
        "finish_load: invalid_transition ok -\n"
        "remove_country: not_found not_found ok\n"
        "abandon_load: - ok -\n");
}

TEST_CASE("random commands leave each country of the gazetteer with one load") {
  const auto draw = [](auto& random, const state& s) {
    const std::string country = random() % 2 == 0 ? "DE" : "AT";
    const std::vector<std::pair<entity_id, command>> commands{
        {staff_caller, start_load{{.country = country}}},
        {staff_caller, finish_load{s.last_load - random() % 2}},
        {staff_caller, remove_country{country}},
        {self, abandon_load{s.last_load}}};
    return commands[random() % commands.size()];
  };
  const auto accepted = walk(given_gazetteer{self}, 1, draw, [](const state& s) {
    REQUIRE(s.countries.size() <= 2);
    if (s.countries.size() < 2) return;
    CHECK(s.countries[0].summary.country < s.countries[1].summary.country);
    CHECK(s.countries[0].load != s.countries[1].load);
  });
  CHECK(accepted > 100);
}

TEST_CASE("golden bytes of gazetteer events decode") {
  check_golden<event>("gazetteer", {load_started{germany}, load_abandoned{},
                                    load_finished{{germany, 1, noon}}, country_removed{"DE"}});
}

}  // namespace resalehub::gazetteer
