#include "actors/catalog/question.hpp"

#include "actors/catalog/question_check.hpp"
#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::question_check {

DECLARE_RULES()

namespace {

bool accepts(const std::string& text, const std::vector<std::string>& blocked_words) {
  const given_words::given<state, command, event, query> entity{derive_id(7)};
  return entity.when(given_words::nth<question::question_id>(1), check{text, blocked_words})
      .reply_as<verdict>()
      .accepted;
}

}  // namespace

TEST_CASE("a question with a blocked word is rejected") {
  CHECK(accepts("Is it red?", {}));
  CHECK(accepts("Is it red?", {"blue", ""}));
  CHECK_FALSE(accepts("Is it red?", {"blue", "red"}));
  CHECK_FALSE(accepts("RED", {"red"}));
  CHECK_FALSE(accepts("Bored? No, red.", {"red"}));
  CHECK(
      accepts("bored, redder, r\xC3\xA9"
              "d",
              {"red"}));
  CHECK_FALSE(accepts("pay by bank transfer", {"bank transfer"}));
}

TEST_CASE("only a question asks question_check") {
  const given_words::given<state, command, event, query> entity{derive_id(7)};
  entity.when(given_words::nth<user_id>(1), check{"Is it red?", {}}).refused(code::not_found);
}

TEST_CASE("golden bytes of question_check events decode") {
  given_words::check_golden<event>("question_check", {checked{true}});
}

}  // namespace resalehub::question_check

namespace resalehub::question {

using namespace given_words;
DECLARE_RULES()

namespace {

using given_question = given<state, command, event, query>;

const auto self = nth<question_id>(1);
const auto ann = nth<user_id>(1);  // sells
const auto bob = nth<user_id>(2);  // asks
const auto eve = nth<user_id>(3);

details by(const user_id& author, const user_id& seller = ann) {
  return {.id = self,
          .listing_id = nth<listing_id>(1),
          .seller_id = seller,
          .author = {.id = author},
          .text = "Is it red?",
          .created_at = noon};
}
submit question_of(const user_id& author, const user_id& seller = ann) {
  return {.details = by(author, seller), .blocked_words = {"blue"}};
}
receive_answer verdict_of(bool accepted) {
  return {.tag = "check", .value = packed(question_check::verdict{accepted})};
}
answer_ yes() { return {.body = {.text = "Yes"}}; }

given_question with(std::vector<event> history) { return {self, history}; }
given_question absent() { return with({}); }
given_question pending() { return with({submitted{by(bob)}}); }
given_question approved_one() { return with({submitted{by(bob)}, approved{}}); }
given_question answered_one() { return with({submitted{by(bob)}, approved{}, answered{"Yes"}}); }
given_question rejected_one() { return with({submitted{by(bob)}, rejected{}}); }

bool is_visible(const given_question& entity, const entity_id& viewer) {
  return entity.ask(viewer, read{}).ok();
}

}  // namespace

TEST_CASE("an invalid question is refused") {
  SECTION("by the seller") { absent().when(ann, question_of(ann)).refused(code::forbidden); }
  SECTION("about a listing that could not be read") {
    absent().when(bob, question_of(bob, user_id{})).refused(code::not_found);
  }
}

TEST_CASE("a new question is pending and is sent to question_check") {
  const auto d = absent().when(bob, question_of(bob)).then(submitted{by(bob)});
  CHECK(d.made().reply.created);
  const auto sent = d.effects<send>().at(0);
  CHECK(sent.to == question_check::derive_id(self.slot));
  CHECK(sent.tag == "check");
  pending().when(bob, question_of(bob)).then();  // a retry
}

TEST_CASE("the first verdict counts, however late and however often it arrives") {
  pending().when(self, verdict_of(true)).then(approved{});
  pending().when(self, verdict_of(false)).then(rejected{});
  for (const bool accepted : {true, false}) {
    approved_one().when(self, verdict_of(accepted)).then();
    answered_one().when(self, verdict_of(accepted)).then();
    rejected_one().when(self, verdict_of(accepted)).then();
  }
  pending().when(eve, verdict_of(true)).refused(code::not_found);
}

TEST_CASE("only its author sees a question that is not approved") {
  for (const auto& hidden : {pending(), rejected_one()}) {
    CHECK(is_visible(hidden, bob));
    CHECK_FALSE(is_visible(hidden, ann));
    CHECK_FALSE(is_visible(hidden, {}));
  }
  for (const auto& open : {approved_one(), answered_one()}) {
    CHECK(is_visible(open, eve));
    CHECK(is_visible(open, {}));
  }
  CHECK_FALSE(is_visible(absent(), bob));
}

TEST_CASE("the seller answers an approved question once") {
  approved_one().when(ann, yes()).then(answered{"Yes"});
  approved_one().when(bob, yes()).refused(code::forbidden);
  pending().when(ann, yes()).refused(code::not_found);
  answered_one().when(ann, yes()).refused(code::invalid_transition);
  CHECK(answered_one().view_for(eve).find(R"("status":"answered","answer":"Yes")") !=
        std::string::npos);
  CHECK(approved_one().view_for(ann).find(R"("allowed_actions":["answer"])") != std::string::npos);
}

TEST_CASE("a question takes every transition of its table and no other") {
  const auto commands = [](const state&) -> std::vector<tried_command<command>> {
    return {{role::anyone, bob, question_of(bob)},
            {role::system, self, verdict_of(true)},
            {role::system, self, verdict_of(false)},
            {role::seller, ann, yes()}};
  };
  // The exceptions get not_found, because the caller cannot see the entity then.
  check_transitions<given_question>({absent()}, commands, {"pending answer", "rejected answer"});
}

TEST_CASE("every command in every phase of a question is accepted or refused by name") {
  CHECK(matrix<given_question, command>(
            {{"absent", absent()},
             {"pending", pending()},
             {"approved", approved_one()},
             {"answered", answered_one()},
             {"rejected", rejected_one()}},
            {{bob, question_of(bob)}, {self, verdict_of(true)}, {ann, yes()}}) ==
        "submit: ok - - - -\n"
        "receive_answer: - ok - - -\n"
        "answer: not_found not_found ok invalid_transition not_found\n");
}

TEST_CASE("golden bytes of question events decode") {
  check_golden<event>("question", {submitted{by(bob)}, approved{}, rejected{}, answered{"Yes"}});
}

}  // namespace resalehub::question
