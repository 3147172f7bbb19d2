#pragma once
/// The target's side of a split or merge: writes the steps of a slot_sender to the partition's log,
/// each at most once, and acknowledges them when they are applied. On both sides it also erases the
/// rows of slots that the partition does not own. Only the partition's actor calls it, while it
/// leads. The next leader continues from the stored slot_ownership.

#include <optional>

#include "actors/runtime/host/entity_host.hpp"
#include "cluster/node/moves/move_step.hpp"
#include "cluster/node/node_context.hpp"

namespace resalehub {

class slot_receiver {
 public:
  slot_receiver(keys::partition_number partition, entity_host& host, const node_context& node,
                read_ports reader)
      : partition_(partition), host_(host), node_(node), reads_(std::move(reader)) {}

  void accept(request_envelope request, move_step step);
  /// Does the next piece of work unless it has to wait. Call this before the host's batch is taken.
  void advance();
  void on_stopped_leading(const problem& why);

 private:
  bool is_step_obsolete() const;
  void store_step();
  void erase_foreign_rows();
  void respond(result<answer> outcome);

  const keys::partition_number partition_;
  entity_host& host_;
  const node_context& node_;
  background_reads reads_;
  std::optional<request_envelope> request_;
  move_step step_;  ///< the body of `request_`
  partition_cursor cleared_until_;
  bool has_adopted_ = false;  ///< the host does not serve the new slots yet
  bool is_reading_ = false;
};

}  // namespace resalehub
