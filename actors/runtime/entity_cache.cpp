#include "actors/runtime/entity_cache.hpp"

#include <algorithm>
#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>
#include <utility>

#include "actors/runtime/entity_actor.hpp"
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

void replay_timer_changes(std::vector<stored_timer>& timers, const stored_commit& commit) {
  auto erase = [&](const std::string& name) {
    std::erase_if(timers, [&](const stored_timer& timer) { return timer.name == name; });
  };
  for (const auto& name : commit.disarmed) erase(name);
  for (const auto& timer : commit.armed) {
    erase(timer.name);
    timers.push_back(timer);
  }
}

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
  if (slot.actor) return true;
  if (slot.is_loading || slot.last_batch > applied_batch) return false;
  if (!reads_.may_contain(family::records, keys::entity_record_key(number_, id))) {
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

entity_cache::stored_entity entity_cache::read_entity(const state_store& store,
                                                      keys::partition_number partition,
                                                      const entity_id& id) {
  const auto bytes = store.get(family::records, keys::entity_record_key(partition, id));
  if (!bytes) return {};
  stored_entity stored{.record = decode_entity_record(*bytes), .commits = {}};
  const auto next = stored.record->version + (has_bug(bug::event_applied_twice) ? 0 : 1);
  store.scan({family::events, keys::event_key(partition, id, next),
              keys::event_key(partition, id, UINT64_MAX)},
             [&](std::string_view, std::string_view row) {
               stored.commits.push_back(decode_commit(row));
               return true;
             });
  return stored;
}

void entity_cache::spawn(const entity_id& id, cached_entity& slot, stored_entity stored) {
  std::shared_ptr<loaded_entity> entity = ports_.kinds(id.kind)->make_entity();
  slot.is_loading = false;
  slot.has_record = stored.record.has_value();
  slot.responses_received = 0;
  auto record = std::move(stored.record).value_or(stored_entity_record{});
  if (!record.state.empty()) entity->restore(record.state);
  slot.version = record.version;
  slot.timers = std::move(record.timers);
  stored_entity_size stored_size{.record_bytes = record.state.size(), .event_bytes = 0};
  for (const auto& commit : stored.commits) {
    for (const auto& event : commit.events) {
      entity->apply_event(event);
      stored_size.event_bytes += event.size();
      ++slot.version;
    }
    replay_timer_changes(slot.timers, commit);
  }
  auto actor = partition_.spawn<entity_actor>(
      entity_setup{.partition = caf::actor_cast<caf::actor>(&partition_),
                   .self = id,
                   .entity = std::move(entity),
                   .version = slot.version,
                   .stored_size = stored_size});
  partition_.monitor(actor);
  by_address_.emplace(actor.address(), id);
  slot.actor = std::move(actor);
  set_entity_bytes(
      slot, entity_overhead_bytes + 2 * (stored_size.record_bytes + stored_size.event_bytes));
  count(ports_.metrics, &runtime_metrics::entities_loaded);
  count(ports_.metrics, &runtime_metrics::entity_loads);
}

cached_entity* entity_cache::find(const entity_id& id) {
  auto found = slots_.find(id);
  return found == slots_.end() ? nullptr : &found->second;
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

std::vector<entity_id> entity_cache::take_reloadable_entities(std::uint64_t applied_batch) {
  std::vector<entity_id> ready;
  std::erase_if(failed_, [&](const entity_id& id) {
    auto found = slots_.find(id);
    if (found == slots_.end() || found->second.actor) return true;
    if (found->second.last_batch > applied_batch) return false;
    if (found->second.queued_requests.empty()) evict(found);
    else ready.push_back(id);
    return true;
  });
  return ready;
}

bool entity_cache::can_evict(const cached_entity& slot, std::uint64_t applied_batch) const {
  return slot.actor && slot.outstanding == 0 && slot.queued_requests.empty() &&
         (slot.last_batch <= applied_batch || has_bug(bug::evicted_early));
}

void entity_cache::evict_over_budget(std::uint64_t applied_batch) {
  auto candidate = recent_.end();
  int skipped = 0;
  while (bytes_ > memory_bytes_ && candidate != recent_.begin()) {
    --candidate;
    auto found = slots_.find(*candidate);
    if (!can_evict(found->second, applied_batch)) {
      if (++skipped == busy_skipped_max) return;
      continue;
    }
    auto next = std::next(candidate);
    evict(found);
    count(ports_.metrics, &runtime_metrics::entity_evictions);
    candidate = next;
  }
}

void entity_cache::evict_if_never_created(const entity_id& id, std::uint64_t applied_batch) {
  auto found = slots_.find(id);
  if (found != slots_.end() && found->second.version == 0 &&
      can_evict(found->second, applied_batch))
    evict(found);
}

entity_cache::entity_map::iterator entity_cache::evict(entity_map::iterator which) {
  auto& slot = which->second;
  if (slot.actor) {
    partition_.demonitor(slot.actor);
    by_address_.erase(slot.actor.address());
    caf::anon_send_exit(slot.actor, caf::exit_reason::user_shutdown);
    count(ports_.metrics, &runtime_metrics::entities_loaded, -1ull);
  }
  set_entity_bytes(slot, 0);
  recent_.erase(slot.lru_position);
  return slots_.erase(which);
}

void entity_cache::evict_all() {
  for (auto at = slots_.begin(); at != slots_.end();) at = evict(at);
  failed_.clear();
}

}  // namespace resalehub
