#include "actors/runtime/host/served_slots.hpp"

#include <utility>

namespace resalehub {

void served_slots::start_with(const slot_ownership& stored) {
  ownership_ = stored;
  served_ = stored.slots;
}

void served_slots::write_ownership(const slot_ownership& ownership, const write_list& rows) {
  auto& batch = host_.batches.open;
  ownership_ = ownership;
  ownership_batch_ = batch.number;
  batch.rows.append(rows);
  write_slot_ownership(partition_, ownership_, batch.rows);
}

void served_slots::stop_serving(slot_range slots) {
  served_ = served_.without(slots);
  host_.deliveries.remove_slots(slots);
  host_.on_stopped();
}

bool served_slots::try_unload(slot_range slots) {
  if (host_.has_work(slots)) return false;
  const auto numbers = host_.requests.request_numbers_in(slots);
  for (const auto number : numbers)
    if (host_.requests.find(number)->phase != request_phase::deferred) return false;
  if (!host_.entities.try_evict_slots(slots)) return false;
  for (const auto number : numbers) resend_deferred_request(number);
  return true;
}

/// The entity recognises the request by its id, like a retry after a change of leader.
void served_slots::resend_deferred_request(std::uint64_t number) {
  const auto& entry = *host_.requests.find(number);
  for (const auto& one : entry.waiters) {
    auto retry = entry.envelope;
    retry.mode = request_mode::keyed;
    retry.expected_version.reset();
    retry.staff_request.clear();
    retry.from_node = 0;
    retry.deadline = one.deadline;
    retry.ticket = one.ticket;
    retry.sink = one.sink;
    host_.ports.entities->send(std::move(retry));
  }
  host_.requests.erase(number);
}

void served_slots::serve_adopted_slots(std::function<void()> then) {
  host_.reads.start(
      [partition = partition_](const state_store& store) {
        return std::pair{idempotency_days::read(store, partition), read_outbox(store, partition)};
      },
      [this, then = std::move(then)](auto stored) {
        auto& [days, deliveries] = stored;
        const auto before = std::exchange(served_, ownership_.slots);
        // A delivery of the other slots may have finished since the read.
        for (auto& [key, effect] : deliveries)
          if (is_sent_from(served_, key) && !is_sent_from(before, key))
            host_.deliveries.enqueue(std::move(key), std::move(effect), true);
        host_.on_adopted(days);
        then();
      });
}

}  // namespace resalehub
