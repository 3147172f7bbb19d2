#include "actors/staff/support_ticket.hpp"

#include "tests/support/every_entity.hpp"

namespace resalehub::support_ticket {

using namespace given_words;
DECLARE_RULES()

namespace {

using given_ticket = given<state, command, event, query>;
const auto self = nth<support_ticket_id>(1);
const auto ann = nth<user_id>(1);
const post hello{{"Hello"}};

open about(const char* page) { return {{"Help", "It fails.", ticket_context{page}}}; }
given_ticket waiting() { return given_ticket{self}.after(ann, about("/cart")); }

}  // namespace

TEST_CASE("the page of a ticket cannot lead to another site", "[support]") {
  for (const auto* page : {"https://shop.example", "//shop.example", "/\\shop.example"})
    given_ticket{self}.when(ann, about(page)).refused(code::validation_failed);
}

TEST_CASE("a ticket is on the desk while its user has the last word", "[support]") {
  auto one = waiting();
  one.when(nth<user_id>(2), hello).refused(code::not_found);
  CHECK(one.after(staff_caller, hello).rows().at(1).index == desk_index(phase::answered));
  one.after(staff_caller, close{}).when(staff_caller, hello).refused(code::invalid_transition);
  CHECK(one.after(ann, hello).rows().at(1).index == desk_index(phase::open));
  one.when(self, erase_person{ann}).then_a<closed>();
}

TEST_CASE("support can answer a full ticket once", "[support]") {
  auto one = waiting();
  while (one.state().messages.size() < messages_max - 1) one.after(ann, hello);
  one.when(ann, hello).refused(code::limit_exceeded);
  one.after(staff_caller, hello).when(staff_caller, hello).refused(code::limit_exceeded);
}

TEST_CASE("a visitor's ticket belongs to its link, and its answers are mailed", "[support]") {
  const open_for_visitor request{about("/sign-in").body, {"vera@example.org", "de", false}};
  CHECK(given_ticket{self}.when(gateway_caller, request).effects<call_port>().empty());
  auto one = given_ticket{self}.after(gateway_caller, request);
  CHECK(one.rows().size() == 1);
  CHECK(one.when(staff_caller, hello).effects<call_port>().size() == 1);
  CHECK(one.when(gateway_caller, hello).then_a<posted>().effects<call_port>().empty());
  CHECK_FALSE(one.ask({}, read{}).ok());
  CHECK_FALSE(one.ask(one.state().user.id, read{}).ok());
  CHECK_FALSE(waiting().ask(gateway_caller, read{}).ok());
}

TEST_CASE("golden bytes of support_ticket events decode", "[support]") {
  check_golden<event>("support_ticket",
                      {opened{self, ann, about("/cart").body, noon}, posted{{true, "Hello", noon}},
                       closed{noon}, visitor_named{{"vera@example.org", "de", true}}});
}

}  // namespace resalehub::support_ticket
