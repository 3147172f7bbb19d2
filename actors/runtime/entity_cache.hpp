#pragma once
/// The loaded entities of one partition. An entity is loaded from its stored snapshot and the
/// events since then, which reads the disk on the partition's actor; the least recently used ones
/// are evicted when they exceed a memory budget. Part of the entity host. Invariant: an entity is
/// loaded only after everything that it decided before is applied to the state store; otherwise it
/// would miss its own latest decisions.

#include <caf/actor.hpp>
#include <caf/actor_addr.hpp>
#include <caf/fwd.hpp>
#include <cstdint>
#include <list>
#include <optional>
#include <unordered_map>
#include <vector>

#include "actors/runtime/host_ports.hpp"
#include "actors/runtime/stored_rows.hpp"

namespace resalehub {

struct cached_entity {
  /// The entity's actor; null after it has failed, until the entity can be loaded again.
  caf::actor actor;
  std::uint64_t version = 0;      ///< version of the entity after its latest decision
  std::uint64_t last_batch = 0;   ///< number of the latest batch with a decision of this entity
  std::uint32_t outstanding = 0;  ///< requests that the actor has not answered yet
  std::uint64_t responses_received = 0;  ///< number of responses that the host got from this actor
  std::size_t bytes = 0;                 ///< estimated memory of the entity
  std::vector<stored_timer> timers;      ///< the entity's timers that have not fired yet
  /// Numbers of requests to send when the entity is loaded again.
  std::vector<std::uint64_t> queued_requests;
  std::list<entity_id>::iterator lru_position;
};

class entity_cache {
 public:
  entity_cache(caf::event_based_actor& partition, keys::partition_number number,
               const host_ports& ports, std::size_t memory_bytes);

  /// Returns the entity, which is loaded if it is not in memory. Returns null if its actor has
  /// failed and some of its decisions are not applied yet; the caller then adds the request to
  /// `queued_requests` of the entry that `find` returns.
  cached_entity* find_or_load(const entity_id& id, std::uint64_t applied_batch);
  cached_entity* find(const entity_id& id);
  void set_entity_bytes(cached_entity& slot, std::size_t bytes);

  /// Call this when an actor has terminated. Returns its entity if the actor has failed, or nothing
  /// if it was evicted.
  std::optional<entity_id> on_actor_down(const caf::actor_addr& address);
  /// Returns the failed entities that can be loaded again, each with the numbers of its queued
  /// requests.
  std::vector<std::pair<entity_id, std::vector<std::uint64_t>>> take_reloadable_entities(
      std::uint64_t applied_batch);

  /// Evicts idle entities, least recently used first, until the memory budget is met.
  void evict_over_budget(std::uint64_t applied_batch);
  /// Evicts an idle entity that has no events. Otherwise requests for unknown ids would fill the
  /// memory.
  void evict_if_never_created(const entity_id& id, std::uint64_t applied_batch);
  void evict_all();

 private:
  using entity_map = std::unordered_map<entity_id, cached_entity>;
  void spawn_from_store(const entity_id& id, cached_entity& slot);
  bool can_evict(const cached_entity& slot, std::uint64_t applied_batch) const;
  entity_map::iterator evict(entity_map::iterator which);

  caf::event_based_actor& partition_;
  keys::partition_number number_;
  const host_ports& ports_;
  std::size_t memory_bytes_;
  std::size_t bytes_ = 0;
  entity_map slots_;
  std::list<entity_id> recent_;  ///< the loaded entities, most recently used first
  std::vector<entity_id> failed_;
  std::unordered_map<caf::actor_addr, entity_id> by_address_;
};

}  // namespace resalehub
