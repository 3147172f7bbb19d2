#pragma once
/// The receiving end of a snapshot: passes its chunks to the applier in order and acknowledges each
/// one when it is written. `replica` owns one and calls it on its partition's actor; the sending
/// end is snapshot_sender, on the leader's node.
///
/// A snapshot is aborted as soon as the log makes progress by itself. The state is then a mixture
/// of the chunks written so far and older rows; the state store records that
/// (applied_position::inconsistent_until).

#include <cstdint>
#include <optional>

#include "cluster/network/message_sender.hpp"
#include "cluster/raft/raft_group.hpp"
#include "storage/applier.hpp"

namespace resalehub {

class snapshot_receiver {
 public:
  snapshot_receiver(const message_sender& sender, applier& applier)
      : sender_(sender), applier_(applier) {}

  /// Submits a chunk to the applier. `reached` is the index of the last committed entry: a snapshot
  /// that is not newer is not needed, and the sender is told that it has arrived.
  void receive(snapshot_part part, std::uint64_t reached);
  /// Call when the applier has written `chunks` more chunks. Returns true if the snapshot is
  /// complete now: the caller then restarts its log and calls `finish`.
  bool on_chunks_written(std::uint32_t chunks);
  /// Call this instead of `on_chunks_written` while this node has no Raft group that could use the
  /// written chunks.
  void ignore_written_chunks(std::uint32_t chunks) { (void)deduct_aborted_chunks(chunks); }
  /// Completes the snapshot and notifies the sender, which continues with log entries.
  void finish();
  /// Aborts the snapshot and notifies the sender, which has to start again.
  void abort();

  /// Answers a part that this node does not need or cannot use. The sender then ends the snapshot
  /// with this outcome.
  static void send_outcome(const message_sender& sender, const snapshot_part& part,
                           snapshot_outcome outcome);

  /// Returns true if the last chunk has been submitted to the applier. From then on the snapshot
  /// must not be aborted: the applier is about to replace the state by it.
  bool is_complete() const { return current_ && current_->newest.chunk.last != 0; }
  /// The newest chunk of the current snapshot, without its rows.
  const snapshot_chunk& newest_chunk() const { return current_->newest.chunk; }

 private:
  struct session {
    snapshot_part newest;
    std::uint64_t written = 0;  ///< number of chunks that the applier has written
  };
  std::uint32_t deduct_aborted_chunks(std::uint32_t chunks);
  void acknowledge(std::optional<snapshot_outcome> end) const;

  const message_sender& sender_;
  applier& applier_;
  std::optional<session> current_;
  std::uint64_t aborted_chunks_ = 0;  ///< chunks of aborted snapshots that are not written yet
};

}  // namespace resalehub
