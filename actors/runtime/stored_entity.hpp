#pragma once
/// Reads an entity from the state store: its snapshot and the events since then. The functions that
/// take the store wait for the disk; any other thread than an actor's may call them.

#include "actors/entity/entity_kind.hpp"
#include "actors/runtime/stored_rows.hpp"
#include "storage/background_reads.hpp"
#include "storage/state_store.hpp"

namespace resalehub {

struct stored_entity {
  std::optional<stored_entity_record> record;
  std::vector<stored_commit> commits;  ///< the decisions after the record
};

/// The encoded size of an entity, for the memory budget and for `snapshot_is_due`.
struct stored_entity_size {
  std::size_t record_bytes = 0;  ///< size of the stored snapshot
  std::size_t event_bytes = 0;   ///< size of the events after the stored snapshot
};

struct restored_entity {
  std::uint64_t version;
  std::vector<stored_timer> timers;
  stored_entity_size size;
};

/// Returns false if the entity certainly has no rows. Never waits for the disk.
bool may_be_stored(const background_reads& reads, keys::partition_number partition,
                   const entity_id& id);
stored_entity read_entity(const state_store& store, keys::partition_number partition,
                          const entity_id& id);
/// Gives a new `entity` the stored state.
restored_entity restore_entity(stored_entity stored, loaded_entity& entity);

/// Returns a base with version 0 if the history is complete.
stored_history_base read_history_base(const state_store& store, keys::partition_number partition,
                                      const entity_id& id);
/// Gives a new `entity` its state after the event `version`, from its history. Returns the version
/// of the last decision that it has used, which may end after that event or, if events are missing,
/// before it. Returns nothing if the base of the history is later than `version`.
std::optional<std::uint64_t> replay_history(const state_store& store,
                                            keys::partition_number partition, const entity_id& id,
                                            std::uint64_t version, loaded_entity& entity);

std::optional<std::string> first_key_in(const state_store& store, const state_store::range& range);
bool has_outbox_rows(const state_store& store, keys::partition_number partition,
                     const entity_id& id);

}  // namespace resalehub
