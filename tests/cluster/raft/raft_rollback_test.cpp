// A member of a group of three gets an earlier state of its disk back.

#include <catch2/catch.hpp>

#include "tests/support/raft_network.hpp"

namespace resalehub {
namespace {

/// Member 1 has committed "kept" with member 2 alone, which has then lost it.
struct rolled_back_trio : testing::led_trio {
  rolled_back_trio() {
    tick(2);
    auto& second = members.at(2);
    const auto earlier = std::tuple{second.disk, second.applied_index, second.applied_data};
    cut_off = {3};
    testing::propose_all(members.at(1), {"kept"});
    tick(2);
    std::tie(second.disk, second.applied_index, second.applied_data) = earlier;
    second.start();
  }
};

}  // namespace

TEST_CASE("a rolled-back follower gets its entries again") {
  rolled_back_trio three;
  three.tick(2);
  CHECK(three.findings.contains({2, raft_finding::own_entries_lost}));
  REQUIRE(three.findings.contains({1, raft_finding::sender_entries_lost}));
  three.group(1).forget_progress(2);
  three.tick(4);
  CHECK(three.members.at(2).applied_data == std::vector<std::string>{"kept"});
}

TEST_CASE("a member that knows of its loss elects nobody who lacks the entry") {
  rolled_back_trio three;
  three.tick(2);
  three.cut_off = {1};
  three.tick(100);
  CHECK(three.leader_other_than(1) == nullptr);
}

TEST_CASE("a member notices that the others have gone on without an entry that it has committed") {
  const bool is_compacted = GENERATE(false, true);
  rolled_back_trio three;
  three.cut_off = {1};
  three.tick(60);
  auto* leader = three.leader_other_than(1);
  REQUIRE(leader != nullptr);
  testing::propose_all(*leader, {"a", "b", "c"});
  three.tick(2);
  if (is_compacted) REQUIRE(leader->compact_log(leader->applied_index));
  three.cut_off.clear();
  three.tick(4);
  CHECK(three.findings.contains({1, raft_finding::conflict}));
  CHECK_FALSE(three.findings.contains({2, raft_finding::conflict}));
  CHECK_FALSE(three.findings.contains({3, raft_finding::conflict}));
  CHECK(three.members.at(1).applied_data == std::vector<std::string>{"kept"});
}

}  // namespace resalehub
