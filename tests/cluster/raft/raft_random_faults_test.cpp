// Random faults, repeatable from a seed: messages are lost, duplicated and reordered, members
// restart without unsynced writes, snapshots fail, logs are compacted, members change.

#include <algorithm>
#include <catch2/catch.hpp>
#include <deque>
#include <map>
#include <tuple>

#include "tests/support/raft_member.hpp"

namespace resalehub {
namespace {

using testing::member;

/// The state that survives a restart.
struct synced_state {
  std::uint64_t index = 0;
  std::uint64_t term = 0;
  std::vector<std::string> written;
  membership members;
};

/// A member whose log and state are written later than the group returns them.
struct slow_member {
  member core;  ///< its `disk` has only what is synced
  std::deque<raft_ready> unsynced;
  std::deque<raft_ready> unapplied;
  synced_state synced;
  std::uint64_t term = 0;  ///< for which it has set its election timeout
  std::map<std::uint64_t, std::uint64_t>
      reads;  ///< read context -> the lowest index that it may see
};

struct faulty_group {
  std::map<member_number, slow_member> members;
  std::vector<raft_message> wire;
  std::map<std::uint64_t, std::tuple<std::uint64_t, std::uint8_t, std::string>> agreed;
  std::map<std::uint64_t, membership> agreed_members;
  std::uint64_t committed = 0;  ///< the highest index that any member returned as committed
  std::uint64_t state;
  std::uint64_t proposed = 0;
  std::uint64_t contexts = 0;
  std::uint64_t reads = 0;
  std::uint64_t changes = 0;
  std::uint64_t snapshots = 0;
  std::string transcript;
  bool without_faults = false;

  explicit faulty_group(std::uint64_t seed) : state(seed) {
    for (member_number number = 1; number <= 5; ++number) {
      auto& core = members[number].core;
      core.options.member = number;
      core.options.timing.election_ticks = 6;
      if (number <= 3) core.options.members = {.voters = {1, 2, 3}};
      members[number].synced.members = core.options.members;
      core.start();
    }
  }

  std::uint64_t draw(std::uint64_t below) {
    state = state * 6364136223846793005u + 1442695040888963407u;
    return (state >> 33) % below;
  }
  slow_member& any() { return members.at(1 + draw(members.size())); }

  // -- one member --------------------------------------------------------------------------------

  void take_effects(slow_member& one, raft_ready ready) {
    INFO("member " << one.core.options.member << ": " << one.core.group->failure());
    REQUIRE(one.core.group->failure().empty());
    for (auto& message : ready.messages) {
      transcript += message.bytes;
      wire.push_back(std::move(message));
    }
    for (const auto& entry : ready.committed) agree(entry);
    if (!ready.committed.empty()) {
      const auto last = ready.committed.back().index;
      committed = std::max(committed, last);
      if (ready.members) CHECK(*ready.members == one.core.group->members());
      const auto [place, fresh] = agreed_members.emplace(last, one.core.group->members());
      CHECK(place->second == one.core.group->members());
    }
    for (const auto& read : ready.reads) {
      CHECK(read.index >= one.reads.at(read.context));
      ++reads;
    }
    auto& need_snapshot = one.core.need_snapshot;
    need_snapshot.insert(need_snapshot.end(), ready.need_snapshot.begin(),
                         ready.need_snapshot.end());
    if (!ready.committed.empty()) one.unapplied.push_back(ready);
    if (ready.must_persist) one.unsynced.push_back(std::move(ready));
  }

  void agree(const log_entry& entry) {
    const auto [place, fresh] =
        agreed.emplace(entry.index, std::tuple(entry.term, entry.type, *entry.data));
    CHECK(place->second == std::tuple(entry.term, entry.type, *entry.data));
  }

  void drain(slow_member& one) {
    while (one.core.group->has_ready()) take_effects(one, one.core.group->take_ready());
  }

  void sync_log(slow_member& one, std::size_t readies) {
    std::uint64_t number = 0;
    for (; readies > 0 && !one.unsynced.empty(); --readies) {
      one.core.store(one.unsynced.front());
      number = one.unsynced.front().number;
      one.unsynced.pop_front();
    }
    if (number != 0) take_effects(one, one.core.group->confirm_persisted(number));
  }

  void apply(slow_member& one, std::size_t readies) {
    auto& core = one.core;
    for (; readies > 0 && !one.unapplied.empty(); --readies) {
      const auto& ready = one.unapplied.front();
      for (const auto& entry : ready.committed) {
        REQUIRE(entry.index == core.applied_index + 1);
        core.applied_index = entry.index;
        core.options.applied_term = entry.term;
        if (carries_writes(entry)) core.applied_data.push_back(*entry.data);
      }
      if (ready.members) core.options.members = *ready.members;
      core.group->confirm_applied(core.applied_index);
      one.unapplied.pop_front();
    }
  }

  static void sync_state(slow_member& one) {
    const auto& core = one.core;
    one.synced = {core.applied_index, core.options.applied_term, core.applied_data,
                  core.options.members};
  }

  void restart(slow_member& one) {
    auto& core = one.core;
    one.unsynced.clear();
    one.unapplied.clear();
    core.need_snapshot.clear();
    core.applied_index = one.synced.index;
    core.applied_data = one.synced.written;
    core.options.members = one.synced.members;
    core.options.applied_term = one.synced.term;
    core.reset_log();
    core.start();
  }

  // -- faults ------------------------------------------------------------------------------------

  void deliver() {
    if (wire.empty()) return;
    const auto place = draw(3) == 0 ? draw(wire.size()) : 0;
    const auto message = wire[place];
    const auto fate = without_faults ? 2 : draw(12);
    if (fate != 0)
      wire.erase(wire.begin() + static_cast<std::ptrdiff_t>(place));  // 0: delivered twice
    if (fate == 1) return;
    auto& receiver = members.at(message.to);
    receiver.core.group->step(message.bytes);
    drain(receiver);
  }

  void send_snapshots(slow_member& source) {
    for (const auto to : std::exchange(source.core.need_snapshot, {})) {
      auto& receiver = members.at(to);
      const bool newer = source.core.applied_index > receiver.core.applied_index;
      if (!without_faults && draw(3) == 0) {
        source.core.group->report_snapshot(to, snapshot_outcome::failed);
        continue;
      }
      if (newer) {
        ++snapshots;
        receiver.core.install_snapshot(source.core);
        sync_state(receiver);
        if (draw(2) == 0) receiver.core.start();  // as if a crash had lost the reset of the log
        restart(receiver);
      }
      source.core.group->report_snapshot(to, snapshot_outcome::arrived);
    }
    drain(source);
  }

  void propose_random_members(slow_member& one) {
    membership wanted;
    for (const auto& [number, other] : members) {
      const auto part = draw(4);
      if (part < 2) wanted.voters.push_back(number);
      if (part == 2) wanted.learners.push_back(number);
    }
    if (one.core.group->change_members(wanted)) ++changes;
  }

  void compact_log(slow_member& one) {
    if (one.synced.index <= one.core.disk.compacted_index + 2) return;
    const auto last = one.core.disk.compacted_index + one.core.disk.entries.size();
    if (last >= one.synced.index) one.core.compact_log(one.synced.index - draw(2));
  }

  void read(slow_member& one) {
    const auto context = ++contexts;
    one.reads[context] = committed;
    if (!one.core.group->is_leader()) return;
    one.core.group->read_index(context);
  }

  void step() {
    for (auto times = draw(4); times > 0; --times) deliver();
    auto& one = any();
    auto& group = *one.core.group;
    switch (draw(12)) {
      case 0:
      case 1: group.tick(); break;
      case 2:
        if (group.propose("p" + std::to_string(proposed))) ++proposed;
        break;
      case 3: sync_log(one, 1 + draw(3)); break;
      case 4: sync_log(one, 99); break;
      case 5: apply(one, 1 + draw(3)); break;
      case 6: sync_state(one); break;
      case 7: send_snapshots(one); break;
      case 8: read(one); break;
      case 9:
        if (draw(6) == 0) propose_random_members(one);
        break;
      case 10:
        if (draw(8) == 0) compact_log(one);
        break;
      default: do_rare_step(one);
    }
    drain(one);
  }

  void do_rare_step(slow_member& one) {
    switch (draw(12)) {
      case 0: restart(one); break;
      case 1: one.core.group->transfer_leadership(1 + draw(members.size())); break;
      case 2: one.core.group->report_unreachable(1 + draw(members.size())); break;
      case 3: one.core.group->set_election_ticks(static_cast<int>(6 + draw(6))); break;
      case 4: wire.clear(); break;
      case 5:
        sync_log(one, 99);
        apply(one, 99);
        break;
      default: break;
    }
  }

  // -- after the faults --------------------------------------------------------------------------

  slow_member* leader() {
    slow_member* found = nullptr;
    for (auto& [number, one] : members) {
      const bool leads = one.core.group->is_leader();
      if (leads && (!found || one.core.group->term() > found->core.group->term())) found = &one;
    }
    return found;
  }

  void run_without_faults() {
    without_faults = true;
    for (int round = 0; round < 300; ++round) {
      for (auto& [number, one] : members) {
        // With equal timeouts the votes would be split every time.
        if (one.core.group->term() != one.term) {
          one.term = one.core.group->term();
          one.core.group->set_election_ticks(static_cast<int>(6 + draw(6)));
        }
        one.core.group->tick();
        drain(one);
        sync_log(one, 99);
        drain(one);
        apply(one, 99);
        send_snapshots(one);
      }
      for (int hops = 0; !wire.empty() && hops < 5000; ++hops) deliver();
      auto* first = leader();
      if (round == 200 && first) first->core.group->propose("the last");
    }
  }

  void check_agreement() {
    auto* first = leader();
    REQUIRE(first != nullptr);
    const auto& group = *first->core.group;
    CHECK_FALSE(group.members().is_joint_consensus());
    CHECK(first->core.applied_data.back() == "the last");
    for (const auto& other : group.progress()) {
      const auto& follower = members.at(other.member).core;
      CHECK(follower.applied_data == first->core.applied_data);
      CHECK(follower.group->members() == group.members());
    }
    check_logs();
  }

  /// Two logs that have the same term at an index must be the same up to it.
  void check_logs() {
    for (auto& [number, one] : members)
      for (auto& [other_number, other] : members) {
        const auto& left = *one.core.group;
        const auto& right = *other.core.group;
        bool match = false;
        for (auto index = std::min(left.last_index(), right.last_index()); index > 0; --index) {
          const auto terms = std::pair(left.term_of(index), right.term_of(index));
          if (terms.first == 0 || terms.second == 0) break;
          if (match) CHECK(terms.first == terms.second);
          match = match || terms.first == terms.second;
        }
      }
  }
};

std::string run_with_faults(std::uint64_t seed, faulty_group& one) {
  INFO("seed " << seed);
  for (int i = 0; i < 6000; ++i) {
    one.step();
    if (i % 500 == 0) one.check_logs();
  }
  one.run_without_faults();
  one.check_agreement();
  return one.transcript;
}

}  // namespace

TEST_CASE("members apply the same entries despite message faults, and converge") {
  std::uint64_t snapshots = 0;
  std::uint64_t changes = 0;
  std::uint64_t reads = 0;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    faulty_group one(seed);
    run_with_faults(seed, one);
    snapshots += one.snapshots;
    changes += one.changes;
    reads += one.reads;
  }
  CHECK(snapshots > 40);
  CHECK(changes > 100);
  CHECK(reads > 200);
}

TEST_CASE("the same faults produce the same bytes") {
  faulty_group first(77);
  faulty_group second(77);
  faulty_group other(78);
  const auto sent = run_with_faults(77, first);
  CHECK(sent == run_with_faults(77, second));
  CHECK(sent != run_with_faults(78, other));
}

}  // namespace resalehub
