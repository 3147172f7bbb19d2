#pragma once
/// The source's side of one split or merge, during one leadership; only the partition's actor calls
/// it. It scans the moving rows while they are in use, and sends them to the target together with
/// all later writes to them. Then it stops serving the slots, sends the last writes, commits their
/// release, and lets the target adopt them.
///
/// The release is the point of no return: before it, the next leader copies again; after it, the
/// next leader only repeats `adopt`. One step is in flight at a time, and it is sent only when all
/// earlier decisions are applied, so the scan never reads an older value than the target has.

#include <deque>
#include <functional>
#include <optional>

#include "actors/runtime/host/entity_host.hpp"
#include "cluster/node/moves/move_step.hpp"
#include "cluster/node/node_context.hpp"

namespace resalehub {

class slot_sender {
 public:
  slot_sender(const slot_move& move, std::uint64_t term, entity_host& host, node_context& node,
              read_ports reader);

  /// Does the next piece of work unless it has to wait. Call this before the host's batch is taken.
  void advance();
  /// Call this with every batch that is taken from the host.
  void on_batch_closed(std::string_view entry);
  void tick() { waits_for_tick_ = false; }

  std::uint64_t move_version() const { return move_.version; }
  std::uint64_t copied_bytes() const { return copied_bytes_; }

 private:
  enum class stage { starting, copying, draining, flushing, adopting, clearing, ended };

  /// Returns false if the current stage has to wait.
  bool run_stage();
  void begin_copy();
  void read_rows();
  void queue_writes(write_list rows);
  void release_slots();
  void queue_adoption();
  void queue_step(move_step step);
  void send_step();
  bool publish_map(std::uint64_t version);

  const slot_move move_;
  entity_host& host_;
  node_context& node_;
  background_reads reads_;
  move_fence fence_;
  stage stage_ = stage::starting;
  partition_cursor cursor_;
  std::deque<write_list> backlog_;  ///< the unsent writes to the moving rows, in log order
  std::size_t backlog_bytes_ = 0;
  std::uint64_t copied_bytes_ = 0;
  std::string step_;               ///< the packed step that the target has not acknowledged
  std::uint64_t after_batch_ = 0;  ///< the work continues when this batch is applied
  bool is_waiting_ = false;        ///< for a read or a response
  bool waits_for_tick_ = false;    ///< before a failed step is repeated
};

}  // namespace resalehub
