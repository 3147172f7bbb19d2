#include "actors/staff/moderation_case.hpp"

#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::moderation_case {

using namespace given_words;
DECLARE_RULES()

namespace {

using given_case = given<state, command, event, query>;
using moderation::content_status;

const auto lamp = nth<listing_id>(1);
const auto self = moderation::case_of(lamp);
const auto ann = nth<user_id>(1);  // the author
const auto bob = nth<user_id>(2);  // reports
const auto mo = nth<user_id>(3);   // moderates
const auto mia = nth<user_id>(4);  // moderates
constexpr milliseconds lease_time{1000};
const appeal objection{{"It is genuine."}};

moderation::submission lamp_as(content_status status, std::uint32_t revision,
                               const char* text = "A lamp") {
  return {{moderation::content_kind::listing, lamp, 0, ann, text}, {status, revision}};
}
report report_by(const user_id& reporter, const char* text = "A lamp") {
  return {lamp_as(content_status::approved, 0, text), {{reporter}, policy::fraud}};
}
claim claim_by(const user_id& by) { return {{by}, lease_time}; }
decide_ choice(const user_id& by, outcome chosen) { return {by, {chosen, policy::fraud}}; }

given_case claimed() {
  return given_case{self}.after(bob, report_by(bob)).after(staff_caller, claim_by(mo));
}
given_case decided_as(outcome chosen) { return claimed().after(staff_caller, choice(mo, chosen)); }

}  // namespace

TEST_CASE("a lease keeps other moderators away until it expires", "[moderation]") {
  auto one = claimed();
  one.when(staff_caller, claim_by(mia)).refused(code::lease_lost);
  one.when(staff_caller, choice(mia, outcome::remove)).refused(code::lease_lost);
  one.when(staff_caller, release{mia}).then();
  one.at(noon + lease_time).when(staff_caller, claim_by(ann)).refused(code::forbidden);
  one.after(staff_caller, claim_by(mia))
      .when(staff_caller, choice(mo, outcome::remove))
      .refused(code::lease_lost);
  one.when(staff_caller, decide_{mia, {outcome::remove}}).refused(code::validation_failed);
  one.after(staff_caller, release{mia}).when(staff_caller, claim_by(mo)).then_a<lease_changed>();
}

TEST_CASE("a changed text ends the lease and keeps the earlier evidence", "[moderation]") {
  const auto one = claimed().after(bob, report_by(bob, "Another"));
  one.when(staff_caller, choice(mo, outcome::approve)).refused(code::lease_lost);
  CHECK(one.state().earlier_text.value().unmarked() == "A lamp");
}

TEST_CASE("reports share a case, count once and move it forward", "[moderation]") {
  claimed().when(bob, report_by(bob)).then();
  claimed().when(ann, report_by(ann)).refused(code::forbidden);
  CHECK(claimed().after(mia, report_by(mia)).rows().at(0).key < claimed().rows().at(0).key);
  decided_as(outcome::approve).when(bob, report_by(bob)).then();
  decided_as(outcome::approve).when(mia, report_by(mia)).then_a<queued, reported>();
}

TEST_CASE("a case with the most reports still takes a new one", "[moderation]") {
  auto one = claimed();
  for (std::uint8_t n = 10; one.state().reports.size() < reports_max; ++n)
    one.after(nth<user_id>(n), report_by(nth<user_id>(n)));
  one.after(staff_caller, choice(mo, outcome::approve));
  auto late = report_by(mia);
  late.complaint.note = "Look again.";
  one.when(mia, late).then_a<queued, reported>();
  one.after(mia, late).when(mia, late).then();
  CHECK(one.state().reports.size() == reports_max);
  CHECK(one.state().reports.front().reporter.id == bob);
  CHECK_FALSE(one.state().reports.back().note);
}

TEST_CASE("late submissions and reports do not undo a decision", "[moderation]") {
  auto one = decided_as(outcome::remove);
  one.when(mia, report_by(mia)).then();
  one.when(lamp, lamp_as(content_status::approved, 0)).then();
  one.after(lamp, lamp_as(content_status::pending, 2))
      .when(lamp, lamp_as(content_status::pending, 1))
      .then();
}

TEST_CASE("the author learns of objections, but not who made them", "[moderation]") {
  CHECK_FALSE(decided_as(outcome::approve).ask(ann, read{}).ok());
  CHECK_FALSE(decided_as(outcome::warn).ask(bob, read{}).ok());
  const auto shown =
      json_of_any_format<view>(decided_as(outcome::warn).ask(ann, read{}).value().bytes).text;
  for (const auto& other : {bob, mo}) CHECK(shown.find(to_text(other)) == std::string::npos);
}

TEST_CASE("an appeal needs an objection of the last 14 days", "[moderation]") {
  decided_as(outcome::request_changes).when(ann, objection).refused(code::invalid_transition);
  auto one = decided_as(outcome::remove);
  one.at(noon + appeal_period).when(ann, objection).then_a<appealed>();
  one.at(noon + appeal_period + lease_time).when(ann, objection).refused(code::invalid_transition);
}

TEST_CASE("the verdict of an appeal waits until the first verdict has arrived", "[moderation]") {
  auto one = decided_as(outcome::remove).after(ann, objection);
  one.when(staff_caller, claim_by(mo)).refused(code::forbidden);
  one.after(staff_caller, claim_by(mia))
      .when(staff_caller, choice(mia, outcome::approve))
      .then_a<overturned>();
  one.after(staff_caller, choice(mia, outcome::approve))
      .when(self, receive_answer{})
      .then_a<verdict_arrived, verdict_sent>();
  one.after(self, receive_answer{}).when(self, receive_answer{}).then_a<verdict_arrived>();
}

TEST_CASE("a case takes every transition of its table and no other", "[moderation]") {
  const auto commands = [](const state& s) -> std::vector<tried_command<command>> {
    return {{role::saga, lamp, lamp_as(content_status::pending, s.standing.revision + 1)},
            {role::saga, lamp, lamp_as(content_status::rejected, s.standing.revision + 1)},
            {role::staff, staff_caller, claim{{mo, true}, lease_time}},
            {role::staff, staff_caller, choice(mo, outcome::approve)},
            {role::staff, staff_caller, choice(mo, outcome::reject)},
            {role::owner, ann, objection},
            {role::system, self, erase_person{ann}}};
  };
  check_transitions<given_case>({given_case{self}}, commands);
}

TEST_CASE("golden bytes of moderation_case events decode", "[moderation]") {
  const ruling made{choice(mo, outcome::reject).body, mo, noon};
  check_golden<event>("moderation_case",
                      {queued{lamp_as(content_status::pending, 1), noon}, auto_blocked{noon},
                       reported{report_by(bob).complaint}, lease_changed{case_lease{mo, noon}},
                       decided{made}, appealed{"Why?", noon}, upheld{made}, overturned{made},
                       verdict_sent{}, verdict_arrived{}, closed{}});
}

}  // namespace resalehub::moderation_case
