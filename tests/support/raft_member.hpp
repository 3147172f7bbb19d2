#pragma once
/// One member of a Raft group with an in-memory log and state, for tests of `raft_group`. `run`
/// stores and applies everything at once; a test of a slow disk calls `take_ready` itself.
/// raft_network.hpp connects several members. One thread.

#include <catch2/catch.hpp>
#include <memory>
#include <string>
#include <vector>

#include "cluster/raft/raft_group.hpp"
#include "config/options.hpp"

namespace resalehub::testing {

/// Adds the timing of a node with default options.
inline raft_group_options timed(raft_group_options group) {
  static const options set;
  group.timing = {.election_ticks = set.cluster_election_ticks,
                  .heartbeat_ticks = set.cluster_heartbeat_ticks};
  return group;
}

struct member {
  raft_group_options options = timed({});
  stored_log disk;
  std::uint64_t applied_index = 0;  ///< the last entry that is applied to the state
  std::vector<std::string> applied_data;
  std::vector<raft_message> outbox;
  std::vector<read_confirmation> reads;
  std::vector<member_number> need_snapshot;
  std::unique_ptr<raft_group> group;

  void start() {
    auto started = raft_group::start(options, disk, applied_index);
    REQUIRE(started.ok());
    group = std::move(started).value();
  }

  void store(const raft_ready& ready) {
    if (ready.hard) disk.hard = *ready.hard;
    for (const auto& entry : ready.entries) {
      while (!disk.entries.empty() && disk.entries.back().index >= entry.index)
        disk.entries.pop_back();
      disk.entries.push_back(entry);
    }
  }

  void take_effects(raft_ready& ready) {
    for (auto& message : ready.messages) outbox.push_back(std::move(message));
    for (const auto& entry : ready.committed) {
      REQUIRE(entry.index == applied_index + 1);
      applied_index = entry.index;
      options.applied_term = entry.term;
      if (carries_writes(entry)) applied_data.push_back(*entry.data);
    }
    if (ready.members) options.members = *ready.members;
    need_snapshot.insert(need_snapshot.end(), ready.need_snapshot.begin(),
                         ready.need_snapshot.end());
    reads.insert(reads.end(), ready.reads.begin(), ready.reads.end());
    group->confirm_applied(applied_index);
  }

  /// Takes over the state of another member, as a snapshot does. Call `reset_log` afterwards.
  void install_snapshot(const member& source) {
    applied_index = source.applied_index;
    applied_data = source.applied_data;
    options.members = source.options.members;
    options.applied_term = source.options.applied_term;
  }

  /// Starts the log anew after a snapshot. Keeps entries that follow the new state, because the
  /// leader may have counted them as stored.
  void reset_log() {
    if (!log_needs_reset(options, disk, applied_index)) return;
    disk.compacted_index = applied_index;
    disk.compacted_term = options.applied_term;
    disk.entries.clear();
    disk.hard = hard_state_after_snapshot(disk.hard,
                                          {.index = applied_index, .term = options.applied_term});
  }

  bool compact_log(std::uint64_t index) {
    const auto term = group->term_of(index);
    if (!group->compact(index)) return false;
    while (!disk.entries.empty() && disk.entries.front().index <= index)
      disk.entries.erase(disk.entries.begin());
    disk.compacted_index = index;
    disk.compacted_term = term;
    return true;
  }

  /// Stores and applies everything that is ready.
  void run() {
    while (group->has_ready()) {
      auto ready = group->take_ready();
      while (true) {
        store(ready);
        take_effects(ready);
        if (!ready.must_persist) break;
        ready = group->confirm_persisted(ready.number);
      }
    }
  }
};

inline std::vector<std::string> propose_all(member& leader, const std::vector<std::string>& all) {
  for (const auto& data : all) REQUIRE(leader.group->propose(data));
  return all;
}

/// A protobuf field with a small number, to build messages that no correct member sends.
inline std::string field(int tag, std::uint8_t value) {
  return {static_cast<char>(tag << 3), static_cast<char>(value)};
}

}  // namespace resalehub::testing
