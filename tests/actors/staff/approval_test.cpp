#include "actors/staff/approval.hpp"

#include "actors/entity/row_key.hpp"
#include "actors/ports/index_rows.hpp"
#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::approval {

using namespace given_words;
DECLARE_RULES()

namespace {

using given_approval = given<state, command, event, query>;
const auto self = nth<approval_id>(1);
const auto ann = nth<user_id>(1);
const auto bob = nth<user_id>(2);
const details refund{operation::refund_order, to_text(nth<order_id>(1)), text<1, 500>{"Lost"}};
const submitted by_ann{self, refund, ann, noon};

}  // namespace

TEST_CASE("only a second person releases money, and only once", "[approval]") {
  CHECK(given_approval{self}.when(staff_caller, submit{refund, ann}).effects<send>().empty());
  given_approval request{self, {by_ann}};
  request.when(staff_caller, approve{ann}).refused(code::forbidden);
  request.when(bob, approve{bob}).refused(code::not_found);
  CHECK(request.when(staff_caller, approve{bob}).effects<send>().at(0).to == nth<order_id>(1));
  request.after(staff_caller, approve{bob});
  CHECK(request.when(staff_caller, approve{bob}).then().effects<send>().empty());
  request.when(staff_caller, approve{nth<user_id>(3)}).refused(code::invalid_transition);
}

TEST_CASE("a person who acts alone releases money once, and alerts nobody", "[approval]") {
  const auto d = given_approval{self}.when(staff_caller, submit{refund, ann, true});
  d.then(by_ann, decided{phase::approved, ann});
  CHECK((d.made().effects.size() == 1 && d.effects<send>().at(0).to == nth<order_id>(1)));
  given_approval request{self, {by_ann}};
  CHECK(request.when(staff_caller, approve{ann, true}).effects<send>().size() == 1);
  request.after(staff_caller, approve{ann, true});
  CHECK(request.when(staff_caller, approve{ann, true}).then().effects<send>().empty());
}

TEST_CASE("a waiting request alerts the other staff", "[approval]") {
  const auto asked = given_approval{self}.when(staff_caller, submit{refund, ann});
  const index_rows_page page{{row_key::of_id(ann), ""}, {row_key::of_id(bob), ""}};
  const receive_answer found{asked.effects<call_port>().at(0).tag, packed(page)};
  given_approval request{self, {by_ann}};
  const auto alerts = request.when(self, found).then().effects<send>();
  CHECK((alerts.size() == 1 && alerts[0].to == bob));
  // The late list of staff is not the answer of the order.
  request.after(staff_caller, approve{bob});
  CHECK(request.when(self, found).then().effects<send>().empty());
}

TEST_CASE("a request whose fields do not fit its operation is refused", "[approval]") {
  auto wrong = refund;
  SECTION("subject") { wrong.operation = operation::retry_payout; }
  SECTION("outcome") { wrong.outcome = dispute::outcome::release; }
  SECTION("final") { wrong.final = true; }
  SECTION("amount") {
    wrong.operation = operation::cancel_order;
    wrong.amount = money{1, *currency::from_text("EUR")};
  }
  given_approval{self}.when(staff_caller, submit{wrong, ann}).refused(code::validation_failed);
}

TEST_CASE("an approval takes every transition and no other", "[approval]") {
  check_transitions<given_approval>({given_approval{self}}, [](const state& s) {
    if (s.phase == phase::absent)
      return std::vector<tried_command<command>>{{role::staff, staff_caller, submit{refund, ann}}};
    return std::vector<tried_command<command>>{
        {role::staff, staff_caller, approve{s.decided_by ? nth<user_id>(3) : bob}},
        {role::staff, staff_caller, reject{bob}},
        {role::system, self, expire{}},
        {role::system, self, receive_answer{}},
        {role::system, self, receive_answer{.refused = problem{code::not_found, ""}}}};
  });
}

TEST_CASE("golden bytes of approval events decode", "[approval]") {
  check_golden<event>(
      "approval", {by_ann, decided{phase::approved, bob}, carried_out{}, refused{code::not_found}});
}

}  // namespace resalehub::approval
