#pragma once
/// Checks the invariants of replication in a simulated cluster. It observes each entry that a node
/// stores or applies, and reports at once when two nodes disagree.
///
///   R1  After a start, a node has all entries, the term and the vote that it reported as synced.
///   R2  A member's term never decreases, and it votes for one candidate only in a term.
///   R3  Entries with the same term and index are equal on all nodes.
///   R4  All nodes apply the same entry at an index.
///   R5  A node applies the entries one after another and skips none.
///   R6  As long as a node runs, it never applies an older entry or snapshot than before.
///   R7  An entry is applied only after a majority of the voters has synced it.
///   R8  The log never starts after the last applied entry. The log is deleted before the state.
///   R9  A retired member never returns.
///
/// It also counts the committed events of each entity, with which simulated_cluster.cpp checks the
/// invariant A2, and keeps the committed rows for D1 and for backups. One thread.

#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "cluster/network/membership.hpp"
#include "storage/applier.hpp"
#include "storage/log_writer.hpp"
#include "tests/simulation/delivery_checker.hpp"
#include "tests/simulation/machine.hpp"

namespace resalehub::simulation {

using write_lists = std::vector<std::shared_ptr<const std::string>>;

class log_checker {
 public:
  using violation_callback = std::function<void(std::string invariant, std::string sentence)>;
  log_checker(std::uint32_t partitions, violation_callback report)
      : report_(std::move(report)), deliveries_(partitions) {}

  /// Wrap the log writer and the applier of a node. The wrappers call the functions below.
  std::unique_ptr<inline_log_writer> watched(machine_number machine,
                                             std::unique_ptr<inline_log_writer> inner);
  std::unique_ptr<inline_applier> watched(machine_number machine,
                                          std::unique_ptr<inline_applier> inner);

  /// A node has started and read this log; its state contains the entries up to `applied`.
  void opened(machine_number machine, group_number group, const stored_log& stored,
              std::uint64_t applied);
  /// The machine has a new, empty disk.
  void replaced(machine_number machine);
  /// A node is about to write to its log; then it has synced what it wrote.
  void appending(machine_number machine, const log_append& append);
  void synced(machine_number machine, const log_append& append);
  /// A node is about to apply entries, to store a part of a snapshot, or to delete a partition's
  /// state.
  void applying(machine_number machine, const committed_entries& entries);
  void installing(machine_number machine, const snapshot_chunk& chunk);
  void dropping(machine_number machine, group_number group);

  /// How many entries were applied, on all nodes together.
  std::uint64_t entries_applied() const { return entries_applied_; }
  /// How many events of an entity are committed, according to the entries applied so far on any
  /// node.
  std::uint64_t committed_version(const entity_id& of) const;
  /// The committed writes of all partitions. Each comes after those that have caused it.
  const write_lists& history() const { return history_; }
  /// Frees the memory of `history` and of D1, in a run that measures it and takes no backups.
  void drop_history() {
    history_.clear();
    deliveries_.clear();
  }
  /// Call this when a new cluster starts with these rows.
  void start_again(const write_lists& restored);

 private:
  struct entry {
    std::uint64_t term = 0;
    std::uint64_t hash = 0;
    bool writes = false;  ///< it changes the state
    friend bool operator==(const entry&, const entry&) = default;
  };
  /// What is known about one replica.
  struct replica {
    std::map<std::uint64_t, entry> entries;
    std::uint64_t applied = 0;
    std::uint64_t member = 0;
    std::uint64_t retired_up_to = 0;
    hard_state hard;
    /// What it has reported as synced: the terms of its entries by index, its hard state and its
    /// member.
    std::map<std::uint64_t, std::uint64_t> synced_terms;
    hard_state synced_hard;
    std::uint64_t synced_member = 0;
  };
  class event_counter;
  using version_table = std::map<std::string, std::uint64_t, std::less<>>;
  using position = std::pair<group_number, std::uint64_t>;

  void store(group_number group, replica& of, const log_entry& one);
  void check_nothing_lost(const std::string& where, const replica& before,
                          const stored_log& stored);
  void check_vote(const std::string& where, replica& of, const hard_state& hard);
  void add_holder(machine_number machine, group_number group, const log_entry& one);
  void count_events(const write_lists& lists);
  void add_to_history(std::span<const write_lists::value_type> lists);
  bool is_on_majority(group_number group, std::uint64_t index, std::uint64_t term);

  violation_callback report_;
  delivery_checker deliveries_;
  write_lists history_;
  std::map<std::pair<machine_number, group_number>, replica> replicas_;
  /// The entries that were applied somewhere.
  std::map<position, entry> applied_entries_;
  /// Of the other entries: the machines that have synced them, by term.
  std::map<position, std::map<std::uint64_t, machine_set>> holders_;
  /// The memberships of a group by the index of the entry that set them.
  std::map<group_number, std::map<std::uint64_t, membership>> members_;
  /// The hash of each entry by group, index and term.
  std::map<std::tuple<group_number, std::uint64_t, std::uint64_t>, std::uint64_t> hashes_;
  std::uint64_t entries_applied_ = 0;
  /// The newest version of each entity. The key is that of its events without the version at the
  /// end.
  version_table versions_;
};

}  // namespace resalehub::simulation
