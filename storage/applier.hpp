#pragma once
/// Applies committed log entries to the state store. Replicas submit entries from their actors'
/// threads; the applier writes them in rounds, one batch for all partitions, and reports how far
/// each partition is applied. It syncs the store after every `sync_every_bytes` and then reports up
/// to which entry each log may be compacted.
///
/// Large rounds are cheaper, so entries wait until `round_interval` has passed since the previous
/// round, or until `round_bytes` wait. A reader that needs their rows sooner calls `hurry`
/// (docs/internals/decisions/0030-rows-are-applied-in-large-rounds.md).
///
/// All functions of `applier` may be called from any thread and never wait for the disk. The
/// submissions of one partition are applied in their order.

#include <chrono>
#include <functional>
#include <memory>
#include <vector>

#include "storage/state_store.hpp"

namespace resalehub {

struct applied_notice {
  keys::partition_number partition = 0;
  std::uint64_t index = 0;  ///< index of the last applied entry
  std::uint64_t term = 0;   ///< Raft term of the last applied entry
  /// True if the state is synced to disk up to `index`, so the log may be compacted.
  bool state_synced = false;
  std::uint32_t chunks = 0;  ///< number of snapshot chunks installed in this round
  /// If not 0, a snapshot is partly installed: the partition must not be read until this log index
  /// is applied.
  std::uint64_t inconsistent_until = 0;
};

/// Called on the applier's thread: after each round with every partition that the round applied,
/// and after each sync with every partition that was applied since the previous sync.
using applied_callback = std::function<void(std::vector<applied_notice>)>;

class applier {
 public:
  static constexpr std::chrono::milliseconds round_interval{100};
  static constexpr std::size_t round_bytes = 1u << 20;  ///< as they are in the log

  virtual ~applier() = default;
  virtual void submit(committed_entries entries) = 0;
  /// Installs one chunk of a snapshot, in order with the other submissions. The last chunk is
  /// synced and reported before anything submitted later is applied. The other chunks are reported
  /// with their round; their `index` is that of the entry that was applied before the snapshot.
  virtual void submit(snapshot_chunk chunk) = 0;
  /// Deletes a partition's rows, in order with the other submissions. The deletion is synced and
  /// reported with index 0 before anything submitted later is applied.
  virtual void drop_partition(keys::partition_number partition) = 0;
  /// Starts a round now. `then`, if set, is called when the entries submitted so far are applied:
  /// on the applier's thread, or at once if none is waiting.
  virtual void hurry(std::function<void()> then) = 0;
  /// Syncs everything submitted before this call, without waiting for `sync_every_bytes`.
  virtual void sync_now() = 0;
};

/// An applier with a thread for each of `store.writers()`. Its destructor applies and syncs
/// everything submitted, reports it, and stops the threads.
std::unique_ptr<applier> make_applier(state_store& store, std::size_t sync_every_bytes,
                                      const applied_callback& applied);

/// An applier without a thread, for tests and the simulator, which decide when a round runs. All
/// calls come from one thread. Its destructor drops what is queued and syncs nothing, as a crash
/// would.
class inline_applier : public applier {
 public:
  /// Applies everything queued, syncs if that is due, and calls the callback before it returns.
  /// Returns false if nothing was queued.
  virtual bool run_once() = 0;
  virtual bool idle() const = 0;
  /// Returns true if an applier with a thread would not wait for the end of `round_interval`.
  virtual bool has_urgent_work() const = 0;
};
std::unique_ptr<inline_applier> make_inline_applier(state_store& store,
                                                    std::size_t sync_every_bytes,
                                                    applied_callback applied);

}  // namespace resalehub
