#include "actors/accounts/deletion.hpp"

#include "actors/ports/erasure.hpp"
#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::deletion {

DECLARE_RULES()
using namespace given_words;

namespace {

using given_deletion = given<state, command, event, query>;
const auto ann = nth<user_id>(1);
const auto self = derive_id(ann);
constexpr milliseconds grace{1'000'000};
constexpr milliseconds quiet{5'000};

receive_answer last_step(const state& s, bool has_found_work) {
  const erasure::step step{.person = ann,
                           .stage = erasure::stage::ended,
                           .has_found_work = has_found_work};
  return {.tag = std::to_string(s.version), .value = packed(step)};
}

}  // namespace

TEST_CASE("only the owner schedules a deletion, and a repetition keeps its time", "[erasure]") {
  given_deletion g{self};
  g.when(nth<user_id>(2), request{grace, quiet}).refused(code::not_found);
  g.when(ann, erase_now{quiet}).refused(code::not_found);
  CHECK(g.when(ann, request{grace, quiet}).effects<set_timer>().at(0).at == noon + grace);
  g.after(ann, request{grace, quiet}).at(noon + quiet).when(ann, request{grace, quiet}).then();
}

TEST_CASE("the late check of a cancelled deletion does not start the next one", "[erasure]") {
  given_deletion g{self, {requested{ann, noon, quiet}}};
  const auto late = last_step(g.state(), false);
  g.when(self, late).then_a<started>();
  g.after(ann, cancel{}).after(ann, request{grace, quiet}).when(self, late).then();
}

TEST_CASE("an erasure ends after two clean rounds in a row after the quiet time", "[erasure]") {
  given_deletion g{self, {started{ann, noon, quiet}}};
  CHECK(g.when(self, last_step(g.state(), false)).effects<set_timer>().at(0).at == noon + quiet);
  for (const bool has_found_work : {false, false, true, false, false}) {
    g.when(self, last_step(g.state(), has_found_work)).then_a<round_ended>();
    g.after(self, last_step(g.state(), has_found_work));
  }
  g.when(self, last_step(g.state(), false)).then(finished{});
}

TEST_CASE("an erasure is repeated when the law no longer requires what it has left", "[erasure]") {
  const auto later = noon + std::chrono::days{2000};
  given_deletion g{self};
  g.when(nth<balance_id>(1), erase_again{}).then();
  g.after(operator_caller, erase_now{quiet});
  for (int round = 0; round < 3; ++round) {
    const erasure::step kept{.person = ann, .stage = erasure::stage::ended, .kept_until = later};
    g.after(self, receive_answer{.tag = std::to_string(g.state().version), .value = packed(kept)});
  }
  const auto end = last_step(g.state(), false);
  CHECK(g.when(self, end).then(finished{}).effects<set_timer>().at(0).at == later);
  g.after(self, end).at(later);
  CHECK_FALSE(g.when(self, proceed{}).then_a<started>().state().kept_until);
}

TEST_CASE("a deletion takes every transition of its table and no other", "[erasure]") {
  const auto commands = [](const state& s) -> std::vector<tried_command<command>> {
    return {{role::owner, ann, request{grace, quiet}},
            {role::owner, ann, cancel{}},
            {role::staff, operator_caller, erase_now{quiet}},
            {role::saga, nth<balance_id>(1), erase_again{}},
            {role::system, self, last_step(s, false)},
            {role::system, self, last_step(s, true)}};
  };
  const given_deletion clean{self,
                             {started{ann, noon, quiet}, round_ended{true}, round_ended{true}}};
  check_transitions<given_deletion>({given_deletion{self}, clean}, commands);
}

TEST_CASE("golden bytes of deletion events decode", "[erasure]") {
  check_golden<event>("deletion",
                      {requested{ann, noon, quiet}, cancelled{}, postponed{noon},
                       started{ann, noon, quiet}, round_ended{true}, finished{}, data_kept{noon}});
}

}  // namespace resalehub::deletion
