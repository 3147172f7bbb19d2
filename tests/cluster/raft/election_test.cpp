// When the followers of a silent leader start an election.

#include "cluster/raft/election.hpp"

#include <catch2/catch.hpp>
#include <set>

namespace resalehub {
namespace {

const membership three{{1, 2, 3}, {}, {}};
const membership five{{1, 2, 3, 4, 5}, {}, {}};

std::set<int> waits(const election_timeout_inputs& at, const membership& members) {
  std::set<int> all;
  for (std::uint64_t random = 0; random < 1000; ++random)
    all.insert(election_timeout_ticks(at, members, random));
  return all;
}

}  // namespace

TEST_CASE("without a leader the election timeout is random within the bounds") {
  std::set<int> all;
  for (int ticks = 6; ticks < 12; ++ticks) all.insert(ticks);
  CHECK(waits({1, 2, 0, 6}, three) == all);
  CHECK(waits({1, 2, 2, 6}, three) == all);              // this member was the leader
  CHECK(waits({1, 2, 9, 6}, three) == all);              // the leader is not a voter any more
  CHECK(waits({1, 2, 1, 6}, {{1, 3}, {2}, {}}) == all);  // this member is not a voter
}

TEST_CASE("two followers' election timeouts differ by more than a tick") {
  for (std::uint64_t group = 0; group < 4; ++group)
    for (member_number leader = 1; leader <= 3; ++leader) {
      const auto one = waits({group, leader % 3 + 1, leader, 6}, three);
      const auto other = waits({group, (leader + 1) % 3 + 1, leader, 6}, three);
      const auto& first = group % 2 == 0 ? one : other;
      const auto& second = group % 2 == 0 ? other : one;
      CHECK(*first.begin() > 6);
      CHECK(*first.rbegin() + 1 < *second.begin());
      CHECK(*second.rbegin() < 12);
    }
}

TEST_CASE("four followers have four different election timeouts") {
  std::set<int> times;
  for (member_number self = 2; self <= 5; ++self) {
    const auto its = waits({7, self, 1, 6}, five);
    CHECK(its.size() == 1);
    times.insert(its.begin(), its.end());
  }
  CHECK(times.size() == 4);
  CHECK(*times.begin() > 6);
  CHECK(*times.rbegin() < 12);
}

TEST_CASE("the election timeout is between one and two times the configured value") {
  for (const int ticks : {3, 4, 5, 7, 10, 1000})
    for (const auto* members : {&three, &five})
      for (member_number self = 2; self <= 3; ++self)
        for (const auto wait : waits({0, self, 1, ticks}, *members)) {
          CHECK(wait >= ticks);
          CHECK(wait < 2 * ticks);
        }
}

}  // namespace resalehub
