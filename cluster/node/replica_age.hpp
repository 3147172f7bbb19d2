#pragma once
/// Proves how old the rows of a replica are, so that followers can answer reads that accept stale
/// data. A replica notes the time and asks its group for a Raft ReadIndex. Once it has applied that
/// index, it has every write that was acknowledged before the noted time. Only this node's
/// monotonic clock is used, and a replica without a majority, even a leader, gets no proofs.

#include <atomic>
#include <deque>
#include <optional>
#include <vector>

#include "base/ports.hpp"
#include "storage/keys.hpp"

namespace resalehub {

/// The proved ages of all replicas of a node. Any thread may read them.
class replica_ages {
 public:
  /// With an `age_max` of 0, no ages are proved.
  replica_ages(std::size_t partitions, milliseconds age_max, const clock_port& clock)
      : age_max_(age_max), clock_(clock), intact_(partitions), complete_as_of_ms_(partitions) {}

  bool is_enabled() const { return age_max_.count() > 0; }
  /// Returns nothing if the age of the partition's rows is unknown or above the limit.
  std::optional<milliseconds> age_of(keys::partition_number partition) const;
  /// For each partition: false if its rows may be overwritten or deleted. Check it after a read.
  const std::vector<std::atomic<bool>>& intact() const { return intact_; }

 private:
  friend class replica_age_prover;
  std::int64_t now_ms() const { return clock_.monotonic_us() / 1000; }

  const milliseconds age_max_;
  const clock_port& clock_;
  std::vector<std::atomic<bool>> intact_;
  std::vector<std::atomic<std::int64_t>> complete_as_of_ms_;
};

/// Keeps the age of one replica up to date. Only its partition's actor calls it.
class replica_age_prover {
 public:
  replica_age_prover(keys::partition_number partition, replica_ages& ages)
      : partition_(partition), ages_(ages) {}

  bool needs_proof() const { return ages_.is_enabled() && ages_.now_ms() >= next_proof_ms_; }
  /// Call before the ReadIndex request leaves this node.
  void on_proof_requested(std::uint64_t context);
  void on_read_confirmed(std::uint64_t context, std::uint64_t index);
  void publish(std::uint64_t applied);
  /// Requests to the old leader may be lost, so the next one is due at once.
  void on_leader_changed() { next_proof_ms_ = 0; }
  /// Call before a snapshot overwrites rows, or the replica is deleted. The index of a later proof
  /// is at least that of the snapshot, so the rows are consistent again when it is applied.
  void invalidate();

 private:
  struct proof {
    std::uint64_t context;
    std::int64_t requested_ms;
    std::uint64_t index = UINT64_MAX;  ///< until the group has answered
  };

  const keys::partition_number partition_;
  replica_ages& ages_;
  std::deque<proof> pending_;  ///< the oldest first
  std::int64_t next_proof_ms_ = 0;
};

}  // namespace resalehub
