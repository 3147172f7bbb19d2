#pragma once
/// Stores the Raft logs of all groups on this node: entries, hard state and the compaction index.
/// They have a RocksDB instance of their own, because RocksDB has one write queue per database and
/// an unsynced write to the state would wait for the log's sync. Any thread may call `load` before
/// the first `append`; after that only the log writer's thread calls `append`.
///
///   key   := group u16 'c'            -> compaction: index u64, term u64 of the last deleted entry
///          | group u16 'e' index u64  -> term u64, type u8, data
///          | group u16 'h'            -> hard state: term u64, vote u64, commit u64
///          | group u16 'm'            -> membership: member u64, retired_up_to u64

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "base/result.hpp"
#include "storage/state_store.hpp"

namespace resalehub {

using group_number = std::uint16_t;  ///< the number of the partition that the group replicates

struct log_entry {
  std::uint64_t index = 0;
  std::uint64_t term = 0;
  std::uint8_t type = 0;  ///< raft-rs' EntryType
  std::shared_ptr<const std::string> data;
};

struct hard_state {
  std::uint64_t term = 0;
  std::uint64_t vote = 0;
  std::uint64_t commit = 0;
  friend bool operator==(const hard_state&, const hard_state&) = default;
};

/// Replaces a group's log by an empty one whose first entry will be `compacted_index` + 1.
struct log_reset {
  std::uint64_t member = 0;  ///< this node's member id in the group; 0: it has no replica any more
  std::uint64_t retired_up_to = 0;  ///< highest member id of this node that was removed
  std::uint64_t compacted_index = 0;
  std::uint64_t compacted_term = 0;
  hard_state hard;
};

/// Changes to one group's log, made in the order reset, compaction, entries, hard state.
struct log_append {
  group_number group = 0;
  /// The log writer reports this number when the append is durable; 0 means that no report is
  /// wanted.
  std::uint64_t ready = 0;
  /// New entries, which replace all stored entries from the first one's index on.
  std::vector<log_entry> entries;
  std::optional<hard_state> hard;
  std::optional<log_entry> compact_until;  ///< delete entries up to this one (its data is not used)
  std::optional<log_reset> reset;
  bool is_probe = false;  ///< sync the disk although nothing changes, to measure it
};

/// The log of one group, as a node reads it from disk when it starts.
struct stored_log {
  std::uint64_t member = 0;  ///< this node's member id in the group; 0: it has no replica
  std::uint64_t retired_up_to = 0;
  hard_state hard;
  std::uint64_t compacted_index = 0;
  std::uint64_t compacted_term = 0;
  std::vector<log_entry> entries;  ///< consecutive, from compacted_index + 1 on
};

class log_store {
 public:
  /// Opens the store and checks every log. If a log is damaged, the store is in use or the disk is
  /// full, returns a problem with a sentence for the operator.
  static result<std::unique_ptr<log_store>> open(const store_options& options);
  virtual ~log_store() = default;

  virtual stored_log load(group_number group) const = 0;
  /// Writes all changes in one batch and syncs it, unless it contains only compactions and commit
  /// indexes, which can be recomputed after a crash. Entries that would leave a gap fail a check().
  /// A failed write or sync calls handle_storage_failure() instead of returning.
  virtual void append(std::span<const log_append> appends) = 0;

  // One further thread may call these three.
  virtual std::vector<table_file> table_files() const = 0;
  virtual bool has_entries_up_to(group_number group, std::uint64_t index) = 0;
  /// Opens the database again, which is the only way to delete the write-ahead files that RocksDB
  /// keeps for reuse; `append` waits meanwhile. Returns the rest of the purge.
  virtual file_purge start_purge() = 0;
};

}  // namespace resalehub
