#include "actors/staff/rule_matcher.hpp"
#include "tests/support/every_entity.hpp"

namespace resalehub::rule_book {

using namespace given_words;
DECLARE_RULES()

namespace {

using moderation::content_kind;

rule rule_of(rule_type type, const std::vector<text<1, 60>>& values = {}) {
  return {nth<rule_id>(1),
          {"A rule",
           type,
           {content_kind::question, content_kind::picture},
           moderation::rule_action::hold,
           values}};
}
bool holds(const rule& one, const moderation::sample& sample) {
  return moderation::rule_matcher{{one}}.screen(sample, {}).hides();
}

}  // namespace

TEST_CASE("a word rule matches whole words in any spelling", "[moderation]") {
  const auto words = rule_of(rule_type::words, {"red", "Bank transfer", "!"});
  for (const auto* text : {"RED", "Bored? No, red.", "\u201Cr\u00E9d\u201D", "r\u200Bed",
                           "\uFF52ed", "by bank -\ntransfer"})
    CHECK(holds(words, {content_kind::question, text}));
  for (const auto* text : {"", "bored, redder!", "transfer to the bank"})
    CHECK_FALSE(holds(words, {content_kind::question, text}));
  CHECK_FALSE(holds(words, {content_kind::listing, "red"}));
}

TEST_CASE("a rule for newcomers spares everybody else", "[moderation]") {
  auto contact = rule_of(rule_type::contact_details);
  moderation::sample text{.kind = content_kind::question, .has_contact_details = true};
  CHECK(holds(contact, text));
  contact.details.newcomers_only = true;
  CHECK_FALSE(holds(contact, text));
  text.is_by_newcomer = true;
  CHECK(holds(contact, text));
}

TEST_CASE("a known picture matches although a few bits differ", "[moderation]") {
  const auto known = rule_of(rule_type::known_pictures, {moderation::picture_hash_text(~0ULL)});
  CHECK(holds(known, {content_kind::picture, "", ~0ULL << 6}));
  CHECK_FALSE(holds(known, {content_kind::picture, "", ~0ULL << 7}));
}

TEST_CASE("incomplete and oversized rules are refused", "[moderation]") {
  const given<state, command, event, query> book{derive_id()};
  book.when(staff_caller, add{rule_of(rule_type::speed).details}).refused(code::validation_failed);
  book.when(staff_caller, add{rule_of(rule_type::known_pictures, {"xyz"}).details})
      .refused(code::validation_failed);
  const std::vector<text<1, 60>> many(values_max + 1, "red");
  book.when(staff_caller, add{rule_of(rule_type::words, many).details})
      .refused(code::limit_exceeded);
}

TEST_CASE("golden bytes of rule_book events decode", "[moderation]") {
  check_golden<event>(
      "rule_book", {rule_saved{rule_of(rule_type::words, {"red"})}, rule_removed{nth<rule_id>(1)}});
}

}  // namespace resalehub::rule_book
