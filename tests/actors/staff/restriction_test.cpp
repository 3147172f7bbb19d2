#include "actors/staff/restriction.hpp"

#include "tests/support/every_entity.hpp"

namespace resalehub::restriction {

using namespace given_words;
DECLARE_RULES()

namespace {

using given_restriction = given<state, command, event, query>;
const auto self = nth<restriction_id>(1);
const auto eve = nth<user_id>(1);
const auto mo = nth<user_id>(2);  // has banned Eve
const auto mia = nth<user_id>(3);
const auto its_case = nth<moderation::case_id>(1);
const appeal objection{{"It was my brother."}};

const issue ban{
    eve, {.measure = measure::account_banned, .category = category::spam, .moderator_id = mo}};
issue about_content(measure taken) {
  return {eve,
          {.measure = taken,
           .category = category::fraud,
           .content = restricted_content{moderation::content_kind::listing, "A lamp", its_case}}};
}
answer_appeal reversal_by(const user_id& by, bool is_administrator = false) {
  return {{by, is_administrator}, {appeal_decision::reverse, "We believe you."}};
}
given_restriction banned() { return given_restriction{self}.after(eve, ban); }

}  // namespace

TEST_CASE("a statement is issued and notified once, in any order", "[moderation]") {
  CHECK(given_restriction{self}.when(eve, ban).effects<send>().size() == 1);
  CHECK(banned().when(eve, ban).then().made().effects.empty());
  auto early = given_restriction{self}.after(eve, advance{eve, phase::ended});
  CHECK_FALSE(early.ask(eve, read{}).ok());
  CHECK(early.when(eve, ban).effects<send>().size() == 1);
  CHECK(early.after(eve, ban).state().status == phase::ended);
  banned().when(its_case, advance{eve, phase::ended}).refused(code::not_found);
}

TEST_CASE("only the person and staff read a statement, and only staff its moderator",
          "[moderation]") {
  for (const auto& other : std::vector<entity_id>{mia, {}})
    CHECK_FALSE(banned().ask(other, read{}).ok());
  for (const auto& own : std::vector<entity_id>{eve, gateway_caller})
    CHECK(banned().view_for(own).find(to_text(mo)) == std::string::npos);
  CHECK(banned().view_for(staff_caller).find(to_text(mo)) != std::string::npos);
}

TEST_CASE("a restriction can be appealed once within six months", "[moderation]") {
  auto one = banned();
  one.when(mia, objection).refused(code::not_found);
  one.at(noon + complaint_period + milliseconds{1})
      .when(eve, objection)
      .refused(code::invalid_transition);
  one.at(noon + complaint_period).after(gateway_caller, objection).when(eve, objection).then();
  one.when(eve, appeal{{"Again"}}).refused(code::invalid_transition);
  CHECK(one.rows().at(1).index == appeals_index);
  CHECK(one.after(self, erase_person{eve}).rows().size() == 1);
}

TEST_CASE("another moderator or an administrator lifts a restriction", "[moderation]") {
  banned().when(staff_caller, reversal_by(mia)).refused(code::invalid_transition);
  auto one = banned().after(eve, objection);
  one.when(staff_caller, reversal_by(mo)).refused(code::forbidden);
  CHECK(one.when(staff_caller, reversal_by(mo, true)).effects<send>().at(1).to == eve);
  const answer_appeal refusal{{mia}, {appeal_decision::uphold, "No."}};
  CHECK(one.when(staff_caller, refusal).effects<send>().size() == 1);
  one.after(staff_caller, reversal_by(mia)).when(eve, advance{eve, phase::ended}).then();
}

TEST_CASE("an appeal about content goes to its case", "[moderation]") {
  auto one = given_restriction{self}.after(its_case, about_content(measure::content_removed));
  CHECK(one.when(eve, objection).effects<send>().at(0).to == its_case);
  one.after(eve, objection).when(staff_caller, reversal_by(mia)).refused(code::invalid_transition);
  CHECK(one.rows().size() == 1);
  given_restriction{self}
      .after(its_case, about_content(measure::changes_requested))
      .when(eve, objection)
      .refused(code::invalid_transition);
}

TEST_CASE("golden bytes of restriction events decode", "[moderation]") {
  check_golden<event>(
      "restriction",
      {issued{self, eve, its_case, about_content(measure::content_removed).statement, noon},
       advanced{eve, phase::appealed, "Why?", noon}});
}

}  // namespace resalehub::restriction
