#include "actors/runtime/host/entity_cache.hpp"

#include <algorithm>
#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>
#include <utility>

#include "actors/runtime/host/entity_actor.hpp"
#include "actors/runtime/runtime_metrics.hpp"
#include "base/bug.hpp"
#include "storage/keys.hpp"

namespace resalehub {
namespace {

/// Memory of a loaded entity besides its state: the actor, its mailbox and its entries in this
/// cache (measured with the memory benchmark).
constexpr std::size_t entity_overhead_bytes = 2048;

/// `evict_over_budget` stops after it has met this many entities that cannot be evicted now.
constexpr int busy_skipped_max = 64;

}  // namespace

entity_cache::entity_cache(caf::event_based_actor& partition, keys::partition_number number,
                           const host_ports& ports, std::size_t memory_bytes,
                           background_reads& reads, loaded_callback on_loaded)
    : partition_(partition),
      number_(number),
      ports_(ports),
      memory_bytes_(memory_bytes),
      reads_(reads),
      on_loaded_(std::move(on_loaded)) {}

cached_entity& entity_cache::find_or_add(const entity_id& id) {
  auto [at, is_new] = slots_.try_emplace(id);
  auto& slot = at->second;
  if (is_new) {
    recent_.push_front(id);
    slot.lru_position = recent_.begin();
  } else {
    recent_.splice(recent_.begin(), recent_, slot.lru_position);
  }
  return slot;
}

bool entity_cache::load(const entity_id& id, cached_entity& slot, std::uint64_t applied_batch) {
  if (slot.is_locked) return false;
  if (slot.actor) return true;
  if (slot.is_loading || slot.last_batch > applied_batch) return false;
  if (!may_be_stored(reads_, number_, id)) {
    spawn(id, slot, {});
    return true;
  }
  slot.is_loading = true;
  reads_.start([partition = number_,
                id](const state_store& store) { return read_entity(store, partition, id); },
               [this, id](stored_entity stored) {
                 spawn(id, slots_.at(id), std::move(stored));
                 on_loaded_(id);
               });
  return false;
}

void entity_cache::spawn(const entity_id& id, cached_entity& slot, stored_entity stored) {
  std::shared_ptr<loaded_entity> entity = ports_.kinds(id.kind)->make_entity();
  slot.is_loading = false;
  slot.has_record = stored.record.has_value();
  slot.responses_received = 0;
  auto [version, timers, stored_size] = restore_entity(std::move(stored), *entity);
  slot.version = version;
  slot.timers = std::move(timers);
  auto actor = partition_.spawn<entity_actor>(
      entity_setup{.partition = caf::actor_cast<caf::actor>(&partition_),
                   .self = id,
                   .entity = std::move(entity),
                   .version = slot.version,
                   .stored_size = stored_size});
  partition_.monitor(actor);
  by_address_.emplace(actor.address(), id);
  slot.actor = std::move(actor);
  set_entity_bytes(slot, estimate_bytes(stored_size.record_bytes + stored_size.event_bytes));
  count(ports_.metrics, &runtime_metrics::entities_loaded);
  count(ports_.metrics, &runtime_metrics::entity_loads);
}

cached_entity* entity_cache::find(const entity_id& id) {
  auto found = slots_.find(id);
  return found == slots_.end() ? nullptr : &found->second;
}

std::size_t entity_cache::estimate_bytes(std::size_t stored_bytes) {
  return entity_overhead_bytes + 2 * stored_bytes;
}

void entity_cache::set_entity_bytes(cached_entity& slot, std::size_t bytes) {
  // If the entity shrinks, the unsigned difference wraps around, but the total is still right.
  const auto change = bytes - slot.bytes;
  bytes_ += change;
  count(ports_.metrics, &runtime_metrics::entities_loaded_bytes, change);
  slot.bytes = bytes;
}

std::optional<entity_id> entity_cache::on_actor_down(const caf::actor_addr& address) {
  auto found = by_address_.find(address);
  if (found == by_address_.end()) return std::nullopt;
  const auto id = found->second;
  by_address_.erase(found);
  auto& slot = slots_.at(id);
  slot.actor = nullptr;
  slot.outstanding = slot.outstanding_commands = 0;
  set_entity_bytes(slot, 0);
  failed_.push_back(id);
  count(ports_.metrics, &runtime_metrics::entities_loaded, -1ull);
  count(ports_.metrics, &runtime_metrics::actor_failures);
  return id;
}

void entity_cache::unlock(const entity_id& id, bool was_rewritten) {
  auto& slot = slots_.at(id);
  slot.is_locked = false;
  if (was_rewritten && !has_bug(bug::erased_entity_stays_loaded)) stop_actor(slot);
  if (!slot.actor) failed_.push_back(id);
}

std::vector<entity_id> entity_cache::take_reloadable_entities(std::uint64_t applied_batch) {
  std::vector<entity_id> ready;
  std::erase_if(failed_, [&](const entity_id& id) {
    auto found = slots_.find(id);
    if (found == slots_.end() || found->second.actor || found->second.is_locked) return true;
    if (found->second.last_batch > applied_batch) return false;
    if (found->second.queued_requests.empty()) evict(found);
    else ready.push_back(id);
    return true;
  });
  return ready;
}

bool entity_cache::can_evict(const cached_entity& slot, std::uint64_t applied_batch) const {
  return slot.actor && !slot.is_locked && slot.outstanding == 0 && slot.queued_requests.empty() &&
         (slot.last_batch <= applied_batch || has_bug(bug::evicted_early));
}

void entity_cache::evict_over_budget(std::uint64_t applied_batch) {
  auto candidate = recent_.end();
  int skipped = 0;
  while (bytes_ > memory_bytes_ && candidate != recent_.begin()) {
    --candidate;
    auto found = slots_.find(*candidate);
    if (!can_evict(found->second, applied_batch)) {
      if (++skipped == busy_skipped_max) break;
      continue;
    }
    auto next = std::next(candidate);
    evict(found);
    count(ports_.metrics, &runtime_metrics::entity_evictions);
    candidate = next;
  }
  stays_over_budget_ = bytes_ > memory_bytes_;
}

void entity_cache::evict_if_never_created(const entity_id& id, std::uint64_t applied_batch) {
  auto found = slots_.find(id);
  if (found != slots_.end() && found->second.version == 0 && !found->second.feeds_commands &&
      can_evict(found->second, applied_batch))
    evict(found);
}

void entity_cache::stop_actor(cached_entity& slot) {
  if (slot.actor) {
    partition_.demonitor(slot.actor);
    by_address_.erase(slot.actor.address());
    caf::anon_send_exit(slot.actor, caf::exit_reason::user_shutdown);
    count(ports_.metrics, &runtime_metrics::entities_loaded, -1ull);
  }
  set_entity_bytes(slot, 0);
  slot.actor = nullptr;
}

entity_cache::entity_map::iterator entity_cache::evict(entity_map::iterator which) {
  auto& slot = which->second;
  stop_actor(slot);
  recent_.erase(slot.lru_position);
  return slots_.erase(which);
}

bool entity_cache::try_evict_slots(slot_range slots) {
  bool is_complete = true;
  for (auto at = slots_.begin(); at != slots_.end();) {
    const bool is_leaving = slots.contains(at->first.slot);
    if (is_leaving && at->second.is_loading) is_complete = false;
    at = is_leaving && !at->second.is_loading ? evict(at) : std::next(at);
  }
  return is_complete;
}

void entity_cache::evict_all() {
  for (auto at = slots_.begin(); at != slots_.end();) at = evict(at);
  failed_.clear();
  stays_over_budget_ = false;
}

}  // namespace resalehub
