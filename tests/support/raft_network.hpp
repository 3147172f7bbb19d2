#pragma once
/// The members of one Raft group and the messages between them, for tests of `raft_group` without
/// nodes, storage or time. The test decides when members tick and which messages are lost or
/// repeated. Use tests/simulation/kit/test_cluster.hpp to test a cluster of nodes instead. One
/// thread.

#include <catch2/catch.hpp>
#include <deque>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "tests/support/raft_member.hpp"

namespace resalehub::testing {

struct raft_network {
  std::map<member_number, member> members;
  std::deque<raft_message> wire;    ///< sent, but not delivered yet
  std::set<member_number> cut_off;  ///< their messages, in both directions, are lost
  /// How often a message is delivered: 0 loses it, 2 duplicates it.
  std::function<int(const raft_message&)> copies = [](const raft_message&) { return 1; };
  std::string transcript;  ///< the bytes of all messages sent, to compare two runs
  int delivered = 0;
  std::set<std::pair<member_number, raft_finding>> findings;  ///< with the member that made each
  std::function<void(int)> after_delivery = [](int) {};

  member& add(member_number number, const membership& of = {}) {
    auto& added = members[number];
    added.options = {.member = number, .members = of, .timing = {10, 2}};
    added.start();
    return added;
  }
  raft_group& group(member_number number) { return *members.at(number).group; }

  void collect_messages(member_number number) {
    auto& from = members.at(number);
    from.run();
    for (auto& message : from.outbox) {
      transcript += message.bytes;
      if (cut_off.contains(number) || cut_off.contains(message.to)) continue;
      for (int copy = copies(message); copy > 0; --copy) wire.push_back(message);
    }
    from.outbox.clear();
  }

  /// Delivers messages until there are none.
  void deliver_all() {
    for (const auto& [number, member] : members) collect_messages(number);
    for (int hops = 0; !wire.empty(); ++hops) {
      REQUIRE(hops < 10'000);
      const auto message = std::move(wire.front());
      wire.pop_front();
      if (!members.contains(message.to)) continue;
      findings.emplace(message.to, members.at(message.to).group->step(message.bytes));
      collect_messages(message.to);
      after_delivery(++delivered);
    }
  }

  void tick(int times) {
    for (int i = 0; i < times; ++i) {
      for (auto& [number, member] : members) member.group->tick();
      deliver_all();
    }
  }

  member& elect(member_number number) {
    members.at(number).group->campaign();
    deliver_all();
    REQUIRE(members.at(number).group->is_leader());
    return members.at(number);
  }

  /// Returns null if no other member leads.
  member* leader_other_than(member_number number) {
    for (auto& [other, member] : members)
      if (other != number && member.group->is_leader()) return &member;
    return nullptr;
  }

  /// Carries out all snapshot transfers that leaders have requested. Returns false if there were
  /// none.
  bool send_snapshots() {
    bool any = false;
    for (auto& [number, source] : members)
      for (const auto to : std::exchange(source.need_snapshot, {})) {
        any = true;
        auto& receiver = members.at(to);
        if (receiver.applied_index < source.applied_index) {
          receiver.install_snapshot(source);
          receiver.reset_log();
          receiver.start();
        }
        source.group->report_snapshot(to, snapshot_outcome::arrived);
      }
    return any;
  }

  /// Repeats the change until it is done.
  void change_members(const membership& wanted) {
    for (int round = 0; round < 200; ++round) {
      auto* leader = leader_other_than(0);
      if (leader && leader->group->members() == wanted && is_settled()) return;
      if (leader) leader->group->change_members(wanted);
      tick(1);
      send_snapshots();
    }
    FAIL("the members did not change");
  }

  /// Returns true if all members have applied the same entries as the leader.
  bool is_settled() {
    auto* leader = leader_other_than(0);
    if (leader == nullptr) return false;
    for (const auto& other : leader->group->progress()) {
      const auto& follower = members.at(other.member);
      if (follower.applied_index != leader->applied_index) return false;
      if (follower.group->members() != leader->group->members()) return false;
    }
    return true;
  }
};

/// Three voters; nobody leads yet.
struct trio : raft_network {
  trio() {
    for (member_number number = 1; number <= 3; ++number) add(number, {.voters = {1, 2, 3}});
  }
};

/// Three voters; member 1 leads.
struct led_trio : trio {
  led_trio() { elect(1); }
};

inline const member_progress& progress_of(const std::vector<member_progress>& all,
                                          member_number number) {
  for (const auto& one : all)
    if (one.member == number) return one;
  FAIL("no progress of this member");
  return all.front();
}

}  // namespace resalehub::testing
