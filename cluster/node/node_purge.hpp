#pragma once
/// Removes erased data from the files of this node (docs/rules/privacy.md): it compacts the logs
/// of all replicas up to their applied entries, then purges the files of both stores. It starts
/// when an operator asks, or at an interval if an erasure has ended since the last purge. A purge
/// rewrites every file, so it also completes a change of the encryption key. One thread that may
/// wait for the disk calls `step`.

#include "cluster/node/node_context.hpp"
#include "storage/data_directory.hpp"

namespace resalehub {

/// The data directory keeps this, so that restarts do not put a purge off.
struct purge_record {
  instant checked_at;
  request_id purged_markers;  ///< the hash of the partitions' erasure markers at the last purge
};
RESALEHUB_DESCRIBE(purge_record, checked_at, purged_markers)

class node_purge {
 public:
  node_purge(node_context& node, data_directory& directory, milliseconds interval);

  /// Returns true if it can continue at once, false if it is idle or waits.
  bool step();
  /// Returns the last count of the files that lack the current key. Any thread may call this.
  std::uint64_t outdated_files() const { return outdated_files_; }

 private:
  enum class phase { idle, compacting_logs, purging_log, purging_state };

  void count_outdated_files();
  bool start_if_due();
  request_id hash_erasure_markers() const;
  bool compact_logs();
  bool purge_files();
  void save_record();

  node_context& node_;
  data_directory& directory_;
  milliseconds interval_;
  purge_record record_;
  phase phase_ = phase::idle;
  std::uint64_t served_requests_ = 0;   ///< `node_context::purges_requested` at the start
  std::vector<std::uint64_t> applied_;  ///< each partition's applied entry at the start
  std::optional<file_purge> files_;
  std::atomic<std::uint64_t> outdated_files_{0};
};

}  // namespace resalehub
