#pragma once
/// The loaded entities of one partition. An entity is loaded from its stored snapshot and the
/// events since then, which are read in the background; the least recently used ones
/// are evicted when they exceed a memory budget. Part of the entity host. Invariant: an entity is
/// loaded only after everything that it decided before is applied to the state store; otherwise it
/// would miss its own latest decisions.

#include <caf/actor.hpp>
#include <caf/actor_addr.hpp>
#include <caf/fwd.hpp>
#include <cstdint>
#include <functional>
#include <list>
#include <optional>
#include <unordered_map>
#include <vector>

#include "actors/runtime/host_ports.hpp"
#include "actors/runtime/stored_entity.hpp"
#include "storage/background_reads.hpp"

namespace resalehub {

struct cached_entity {
  /// The entity's actor; null until the entity is loaded, and after the actor has failed.
  caf::actor actor;
  bool is_loading = false;
  bool is_locked = false;         ///< an erasure or a sweep rewrites it, so its requests wait
  bool has_record = false;        ///< the entity has a row in family::records
  bool feeds_commands = false;    ///< it is read for commands, so it stays even without events
  std::uint64_t version = 0;      ///< version of the entity after its latest decision
  std::uint64_t last_batch = 0;   ///< number of the latest batch with a decision of this entity
  std::uint32_t outstanding = 0;  ///< requests that the actor has not answered yet
  std::uint32_t outstanding_commands = 0;  ///< the commands among them
  std::uint64_t responses_received = 0;  ///< number of responses that the host got from this actor
  std::size_t bytes = 0;                 ///< estimated memory of the entity
  std::vector<stored_timer> timers;      ///< the entity's timers that have not fired yet
  /// Numbers of the requests that are not sent to the actor yet, in the order of their arrival.
  std::vector<std::uint64_t> queued_requests;
  std::list<entity_id>::iterator lru_position;
};

class entity_cache {
 public:
  using loaded_callback = std::function<void(const entity_id&)>;

  entity_cache(caf::event_based_actor& partition, keys::partition_number number,
               const host_ports& ports, std::size_t memory_bytes, background_reads& reads,
               loaded_callback on_loaded);

  /// Returns the entry of an entity, which may not be loaded yet, and marks it as recently used.
  cached_entity& find_or_add(const entity_id& id);
  /// Returns true if the entity has an actor now; a new entity usually gets one at once. Otherwise
  /// `on_loaded` or `take_reloadable_entities` reports the entity later.
  bool load(const entity_id& id, cached_entity& slot, std::uint64_t applied_batch);
  cached_entity* find(const entity_id& id);
  /// Returns the memory of an entity whose stored state and later events have this size.
  static std::size_t estimate_bytes(std::size_t stored_bytes);
  void set_entity_bytes(cached_entity& slot, std::size_t bytes);

  /// Call this when an actor has terminated. Returns its entity if the actor has failed, or nothing
  /// if it was evicted.
  std::optional<entity_id> on_actor_down(const caf::actor_addr& address);
  /// Ends a lock. An entity whose rows were rewritten is loaded again, like one that has failed.
  void unlock(const entity_id& id, bool was_rewritten);
  /// Returns the failed entities that can be loaded again and have queued requests.
  std::vector<entity_id> take_reloadable_entities(std::uint64_t applied_batch);

  /// Evicts idle entities, least recently used first, until the memory budget is met.
  void evict_over_budget(std::uint64_t applied_batch);
  /// Evicts an idle entity that has no events. Otherwise requests for unknown ids would fill the
  /// memory.
  void evict_if_never_created(const entity_id& id, std::uint64_t applied_batch);
  /// Call this when the reads are cancelled.
  void evict_all();
  /// Evicts the entities of slots that have no requests any more. Returns false if it has left one
  /// that is still being loaded.
  bool try_evict_slots(slot_range slots);
  void set_memory_budget(std::size_t bytes) { memory_bytes_ = bytes; }
  /// Returns true if entities may be loaded again, or evicted, only after the next apply.
  bool waits_for_applier() const { return !failed_.empty() || stays_over_budget_; }

 private:
  using entity_map = std::unordered_map<entity_id, cached_entity>;
  void spawn(const entity_id& id, cached_entity& slot, stored_entity stored);
  bool can_evict(const cached_entity& slot, std::uint64_t applied_batch) const;
  void stop_actor(cached_entity& slot);
  entity_map::iterator evict(entity_map::iterator which);

  caf::event_based_actor& partition_;
  keys::partition_number number_;
  const host_ports& ports_;
  std::size_t memory_bytes_;
  background_reads& reads_;
  loaded_callback on_loaded_;
  std::size_t bytes_ = 0;
  bool stays_over_budget_ = false;  ///< the last eviction did not free enough
  entity_map slots_;
  std::list<entity_id> recent_;  ///< the loaded entities, most recently used first
  std::vector<entity_id> failed_;
  std::unordered_map<caf::actor_addr, entity_id> by_address_;
};

}  // namespace resalehub
