#include "cluster/node/idle_partitions.hpp"

#include <catch2/catch.hpp>

using namespace resalehub;

namespace {

constexpr int heartbeat_ticks = 2;
constexpr instant never{INT64_MAX};

/// Partition 0 of a node, idle in term 7.
struct one_idle_partition {
  explicit one_idle_partition(const std::vector<node_number>& peers, instant until = never) {
    idle.update(0, idle_state{.term = 7, .peers = peers, .until = until});
  }
  void exchange_announcements(node_number peer, std::uint64_t term_of_peer = 7) {
    REQUIRE(idle.take_announcement_for(peer));
    idle.receive(peer, {{{.partition = 0, .term = term_of_peer}}});
  }
  bool gets_tick(instant now = {}) {
    changes = idle.update_sleep();
    return !idle.tick(1, now).empty();
  }

  idle_partitions idle{heartbeat_ticks};
  std::vector<leader_silence> changes;
};

}  // namespace

TEST_CASE("an idle partition sleeps only while all its peers list it in the same term") {
  one_idle_partition leader({2, 3});
  leader.exchange_announcements(2);
  CHECK(leader.gets_tick());
  leader.exchange_announcements(3, 6);
  CHECK(leader.gets_tick());
  leader.exchange_announcements(3);
  CHECK_FALSE(leader.gets_tick());
  leader.idle.receive(2, {});
  CHECK(leader.gets_tick());
}

TEST_CASE("an idle leader keeps its ticks until it has sent its own announcement") {
  one_idle_partition leader({2});
  leader.idle.receive(2, {{{.partition = 0, .term = 7}}});
  CHECK(leader.gets_tick());
  REQUIRE(leader.idle.take_announcement_for(2));
  CHECK_FALSE(leader.gets_tick());
}

TEST_CASE("a sleeping follower wakes when an announcement is overdue, and learns of the silence") {
  one_idle_partition follower({2});
  follower.exchange_announcements(2);
  for (int tick = 0; tick <= follower.idle.interval_ticks(); ++tick)
    CHECK_FALSE(follower.gets_tick());
  CHECK(follower.gets_tick());
  REQUIRE(follower.changes.size() == 1);
  CHECK(follower.changes[0].ticks == heartbeat_ticks + 1);
}

TEST_CASE("a sleeping follower wakes at once when the connection to its leader closes") {
  one_idle_partition follower({2});
  follower.exchange_announcements(2);
  REQUIRE_FALSE(follower.gets_tick());
  follower.idle.on_peer_disconnected(2);
  CHECK(follower.gets_tick());
}

TEST_CASE("a partition without peers sleeps until its next timer or its next work") {
  one_idle_partition alone({}, instant{1000});
  CHECK_FALSE(alone.gets_tick(instant{999}));
  CHECK(alone.gets_tick(instant{1000}));
  alone.idle.update(0, std::nullopt);
  CHECK(alone.gets_tick(instant{0}));
}

TEST_CASE("a peer gets one empty announcement when the last shared partition has work again") {
  one_idle_partition leader({2});
  CHECK_FALSE(leader.idle.take_announcement_for(3));
  leader.exchange_announcements(2);
  leader.idle.update(0, std::nullopt);
  const auto last = leader.idle.take_announcement_for(2);
  REQUIRE(last);
  CHECK(last->groups.empty());
  CHECK_FALSE(leader.idle.take_announcement_for(2));
}
