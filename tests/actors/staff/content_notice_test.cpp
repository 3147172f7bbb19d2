#include "actors/staff/content_notice.hpp"

#include "tests/support/every_entity.hpp"

namespace resalehub::content_notice {

using namespace given_words;
DECLARE_RULES()

namespace {

using given_notice = given<state, command, event, query>;
const auto self = nth<notice_id>(1);
const auto lamp = nth<listing_id>(1);
const auto its_case = moderation::case_of(lamp);
const moderation_case::notice_decision removal{report_outcome::removed};

submit sent_by_vera(bool gets_receipt = true) {
  return {{{moderation::content_kind::listing, lamp, 0, nth<user_id>(1), "A lamp"}, {}},
          {moderation_case::policy::fraud, "It is a copy.", "Vera"},
          visitor_mail::contact{"vera@example.org", "de", gets_receipt}};
}
given_notice waiting() { return given_notice{self}.after(gateway_caller, sent_by_vera()); }

}  // namespace

TEST_CASE("a notice gets one receipt and one decision", "[moderation]") {
  CHECK(given_notice{self}.when(gateway_caller, sent_by_vera()).effects<call_port>().size() == 1);
  auto one = waiting();
  CHECK(one.when(gateway_caller, sent_by_vera()).made().effects.empty());
  one.when(nth<moderation::case_id>(9), removal).refused(code::not_found);
  CHECK(one.when(its_case, removal).then_a<decided>().effects<call_port>().size() == 1);
  CHECK(one.after(its_case, removal).when(its_case, removal).made().effects.empty());
  CHECK_FALSE(one.ask({}, read{}).ok());
}

TEST_CASE("a mailbox that got no receipt gets no decision", "[moderation]") {
  auto one = given_notice{self};
  CHECK(one.when(gateway_caller, sent_by_vera(false)).effects<call_port>().empty());
  one.after(gateway_caller, sent_by_vera(false));
  CHECK(one.when(its_case, removal).then_a<decided>().effects<call_port>().empty());
}

TEST_CASE("a notice asks a full case again", "[moderation]") {
  const receive_answer full{"case", {}, problem{code::limit_exceeded, "full"}};
  CHECK(waiting().when(self, full).effects<set_timer>().at(0).at == noon + full_case_pause);
  CHECK(waiting().when(self, ask_again{}).effects<send>().at(0).to == its_case);
}

TEST_CASE("a failed mail to a visitor is sent again, but not without end", "[moderation]") {
  const auto first = waiting().when(its_case, removal).effects<call_port>().at(0);
  auto message = std::get<0>(unpack_trusted<messaging::request>(first.request));
  std::uint32_t attempts = 1;
  for (;; ++attempts) {
    const receive_answer failure{first.tag,
                                 packed(messaging::receipt{messaging::outcome::failed, message})};
    const auto timers = waiting().when(self, failure).effects<set_timer>();
    if (timers.empty()) break;
    const auto due = unpack_trusted<command>(timers[0].command);
    CHECK(waiting().when(self, due).effects<call_port>().at(0).key == first.key);
    message = std::get<visitor_mail::resend>(due).message;
  }
  CHECK(attempts == messaging::attempts_max);
}

TEST_CASE("golden bytes of content_notice events decode", "[moderation]") {
  const auto sent = sent_by_vera();
  check_golden<event>("content_notice", {received{self, its_case, moderation::content_kind::listing,
                                                  "/", sent.allegation, sent.contact, noon},
                                         decided{report_outcome::kept, noon}});
}

}  // namespace resalehub::content_notice
