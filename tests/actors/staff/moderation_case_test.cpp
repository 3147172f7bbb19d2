#include "actors/staff/moderation_case.hpp"

#include "actors/accounts/user/user_access.hpp"
#include "actors/market/presets.hpp"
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

const auto visitors_notice = nth<notice_id>(1);
const await_decision about_lamp{lamp_as(content_status::approved, 0)};

given_case with_duty() {
  auto document = market::default_settings();
  document.duties = market::legal_duties{.notices = {.on = true}};
  document.duties->notices.clauses.emplace()["fraud"] = "Section 4";
  return given_case{self}.in_market(document);
}
given_case noticed() {
  return with_duty().after(visitors_notice, about_lamp).after(staff_caller, claim_by(mo));
}

template <class Command>
std::vector<Command> sent_as(const command_outcome<state, event>& made) {
  std::vector<Command> found;
  for (const auto& one : made.effects<send>())
    if (std::variant<Command> held; unpack(one.command, held)) found.push_back(std::get<0>(held));
  return found;
}

}  // namespace

TEST_CASE("a decision that hides content has one statement of reasons", "[moderation]") {
  for (const auto chosen : {outcome::approve, outcome::warn})
    CHECK(sent_as<restriction::issue>(noticed().when(staff_caller, choice(mo, chosen))).empty());
  CHECK(sent_as<restriction::issue>(claimed().when(staff_caller, choice(mo, outcome::remove)))
            .empty());
  auto ruled = choice(mo, outcome::suspend);
  ruled.body.ground = restriction::ground::law;
  noticed().when(staff_caller, ruled).refused(code::validation_failed);
  ruled.body.reference = "Trade Marks Act, section 14";
  const auto made = noticed().when(staff_caller, ruled);
  const auto issued = sent_as<restriction::issue>(made);
  REQUIRE(issued.size() == 1);
  CHECK(issued[0].statement.source == restriction::source::notice);
  CHECK(issued[0].statement.reference == ruled.body.reference);
  CHECK(sent_as<user::set_standing>(made).at(0).statement.value().measure ==
        restriction::measure::account_suspended);
}

TEST_CASE("a rule's statement says that nobody decided, and quotes the start", "[moderation]") {
  std::string euros;
  for (int n = 0; n < 100; ++n) euros += "€";
  auto blocked = lamp_as(content_status::rejected, 1, euros.c_str());
  blocked.rules = {"Money", "Signs"};
  const auto reasons = sent_as<restriction::issue>(with_duty().when(lamp, blocked)).at(0).statement;
  CHECK(reasons.automation == restriction::automation::decision);
  CHECK(reasons.reference.value().value == "Money, Signs");
  CHECK(reasons.content.value().excerpt.unmarked() == euros.substr(0, 195) + "…");
  with_duty().after(lamp, blocked).when(lamp, blocked).then();
}

TEST_CASE("each reporter gets the next decision once", "[moderation]") {
  auto one = noticed().after(bob, report_by(bob));
  one.when(visitors_notice, about_lamp).then();
  const auto made = one.when(staff_caller, choice(mo, outcome::warn));
  CHECK(sent_as<notice_decision>(made) == std::vector{notice_decision{report_outcome::kept}});
  CHECK(std::get<reporters_answered>(made.made().events.back()).people == std::vector{bob});
  CHECK(made.state().waiting.empty());
  CHECK(sent_as<notice_decision>(one.when(self, erase_person{ann})).at(0).outcome ==
        report_outcome::gone);
  one.after(staff_caller, choice(mo, outcome::remove));
  CHECK(sent_as<notice_decision>(one.when(nth<notice_id>(2), about_lamp)).at(0).outcome ==
        report_outcome::removed);
}

TEST_CASE("a notice that a full case has refused opens it again later", "[moderation]") {
  auto one = noticed();
  for (std::uint8_t n = 2; one.state().waiting.size() < waiting_max; ++n)
    one.after(nth<notice_id>(n), about_lamp);
  one.when(nth<notice_id>(255), about_lamp).refused(code::limit_exceeded);
  one.after(staff_caller, choice(mo, outcome::approve))
      .when(nth<notice_id>(255), await_decision{})
      .then_a<queued, decision_awaited>();
}

TEST_CASE("a restriction follows the appeal of its case for six months", "[moderation]") {
  auto one = noticed().after(staff_caller, choice(mo, outcome::remove));
  const auto id = one.state().restriction_id.value();
  one.at(noon + restriction::complaint_period);
  CHECK(sent_as<restriction::advance>(one.when(ann, objection)).at(0).to ==
        restriction::phase::appealed);
  CHECK(
      sent_as<restriction::advance>(one.when(lamp, lamp_as(content_status::pending, 1))).at(0).to ==
      restriction::phase::ended);
  one.when(nth<restriction::restriction_id>(9), objection).refused(code::not_found);
  one.after(id, objection).after(staff_caller, claim_by(mia));
  CHECK(sent_as<restriction::advance>(one.when(staff_caller, choice(mia, outcome::approve)))
            .at(0)
            .to == restriction::phase::reversed);
}

TEST_CASE("a moderator takes up public content of others", "[moderation]") {
  const auto by = [](const user_id& who) { return take_up{*about_lamp.seen, claim_by(who)}; };
  given_case{self}.when(staff_caller, by(mo)).then_a<queued, lease_changed>();
  given_case{self}.when(staff_caller, by(ann)).refused(code::forbidden);
  claimed().when(staff_caller, by(mia)).refused(code::lease_lost);
  decided_as(outcome::remove).when(staff_caller, by(mia)).refused(code::invalid_transition);
}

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
      .when(self, receive_answer{"verdict"})
      .then_a<verdict_arrived, verdict_sent>();
  one.after(self, receive_answer{"verdict"})
      .when(self, receive_answer{"verdict"})
      .then_a<verdict_arrived>();
}

TEST_CASE("a case takes every transition of its table and no other", "[moderation]") {
  const auto commands = [](const state& s) -> std::vector<tried_command<command>> {
    const bool is_correctable = s.phase == phase::absent || s.phase == phase::queued;
    return {{role::saga, lamp, lamp_as(content_status::pending, s.standing.revision + 1)},
            {role::saga, lamp, lamp_as(content_status::rejected, s.standing.revision + 1)},
            {role::saga, lamp,
             lamp_as(is_correctable ? content_status::approved : content_status::pending,
                     s.standing.revision + 1)},
            {role::staff, staff_caller, claim{{mo, true}, lease_time}},
            {role::staff, staff_caller, choice(mo, outcome::approve)},
            {role::staff, staff_caller, choice(mo, outcome::reject)},
            {role::owner, ann, objection},
            {role::saga, departure::departure_id{ann.slot, ann.unique}, departure::end_trade{}},
            {role::system, self, erase_person{ann}}};
  };
  check_transitions<given_case>({given_case{self}}, commands);
}

TEST_CASE("the common decision does not publish a copy that has changed since", "[moderation]") {
  const auto common = moderation::case_of(ann, 1);
  const auto spam = [](std::uint32_t revision, const char* text) {
    auto held = lamp_as(content_status::pending, revision, text);
    held.rules.emplace_back(moderation::repeated_listing_rule);
    return held;
  };
  const auto first = sent_as<update_copy>(given_case{self}.when(lamp, spam(1, "A lamp"))).at(0);
  auto copy = given_case{self}.after(lamp, spam(1, "A lamp"));
  const decide_copy approval{first.copy.number, choice(mo, outcome::approve)};
  CHECK(sent_as<moderation::verdict>(copy.when(common, approval)).size() == 1);
  CHECK(sent_as<moderation::verdict>(copy.after(lamp, spam(2, "A gun")).when(common, approval))
            .empty());
}

TEST_CASE("golden bytes of moderation_case events decode", "[moderation]") {
  const ruling made{choice(mo, outcome::reject).body, mo, noon};
  check_golden<event>(
      "moderation_case",
      {queued{lamp_as(content_status::pending, 1), noon}, auto_blocked{noon},
       reported{report_by(bob).complaint}, lease_changed{case_lease{mo, noon}}, decided{made},
       appealed{"Why?", noon}, upheld{made}, overturned{made}, verdict_sent{}, verdict_arrived{},
       closed{}, decision_awaited{bob}, reporters_answered{{bob}, report_outcome::kept},
       restriction_imposed{nth<restriction::restriction_id>(1)},
       update_copy{{self, 2}, lamp_as(content_status::pending, 1), noon},
       corrected{lamp_as(content_status::approved, 2), noon}});
}

}  // namespace resalehub::moderation_case
