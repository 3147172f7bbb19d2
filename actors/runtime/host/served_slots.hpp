#pragma once
/// The slots that a partition owns and serves, and the host's side of their moves in a split or
/// merge (cluster/node/moves/slot_sender.hpp and slot_receiver.hpp). Part of the entity host.

#include <functional>

#include "actors/runtime/host/decision_batches.hpp"
#include "actors/runtime/host/entity_cache.hpp"
#include "actors/runtime/host/idempotency_days.hpp"
#include "actors/runtime/host/outbox.hpp"
#include "actors/runtime/host/request_table.hpp"
#include "actors/runtime/host/slot_ownership.hpp"

namespace resalehub {

class served_slots {
 public:
  struct host_parts {
    const host_ports& ports;
    background_reads& reads;
    decision_batches& batches;
    entity_cache& entities;
    request_table& requests;
    outbox& deliveries;
    /// Returns true while an erasure, a sweep, a scan or a chain keeps these slots busy.
    std::function<bool(slot_range)> has_work;
    std::function<void()> on_stopped;
    std::function<void(const idempotency_days&)> on_adopted;
  };

  served_slots(keys::partition_number partition, host_parts host)
      : partition_(partition), host_(std::move(host)) {}

  /// Call this when this node starts to lead.
  void start_with(const slot_ownership& stored);
  /// Returns the owned slots, except those that are switching partitions.
  slot_range served() const { return served_; }
  bool serves(slot_number slot) const { return served_.contains(slot); }
  /// Returns the ownership as it was last written, which may not be committed yet.
  const slot_ownership& ownership() const { return ownership_; }
  /// Adds the ownership and the rows to the open batch.
  void write_ownership(const slot_ownership& ownership, const write_list& rows);
  bool serves_all_owned_slots() const { return served_ == ownership_.slots; }
  bool is_ownership_applied() const { return host_.batches.is_applied(ownership_batch_); }
  bool is_moving_slots() const {
    return ownership_.phase != move_phase::none || !is_ownership_applied();
  }
  /// Starts no further timers, deliveries or chain steps of these slots.
  void stop_serving(slot_range slots);
  /// Returns false while work for these slots is running. Otherwise evicts their entities and sends
  /// their deferred requests to the router again; no later batch changes their rows.
  bool try_unload(slot_range slots);
  /// Call this when an ownership with more slots is applied. Calls `then` once they are served.
  void serve_adopted_slots(std::function<void()> then);

 private:
  void resend_deferred_request(std::uint64_t number);

  keys::partition_number partition_;
  host_parts host_;
  slot_ownership ownership_;
  std::uint64_t ownership_batch_ = 0;  ///< the batch that has written `ownership_`
  slot_range served_;
};

}  // namespace resalehub
