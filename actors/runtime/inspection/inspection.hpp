#pragma once
/// An operator's view of one entity of any kind: its state, its timers and, on request, its events.
/// The admin API sends it as a request with `request_mode::inspect`. The entity returns its state,
/// the entity host adds the timers, and once everything decided by then is applied, `inspect` reads
/// the events from the state store. It runs on a thread of the state_reader.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/entity/entity_kind.hpp"
#include "actors/runtime/stored_rows.hpp"
#include "base/encoding/json.hpp"
#include "storage/state_store.hpp"

namespace resalehub {

struct decision_reference {
  entity_id entity;
  std::uint64_t version = 0;  ///< of the entity after the decision
  friend auto operator<=>(const decision_reference&, const decision_reference&) = default;
};
RESALEHUB_DESCRIBE(decision_reference, entity, version)

/// The entities in the slot of the inspected one on which some decisions had an effect.
struct slot_receivers {
  std::vector<entity_id> entities;
  bool is_complete = false;  ///< false if the slot has too many decisions to read them all
};
RESALEHUB_DESCRIBE(slot_receivers, entities, is_complete)

/// The body of an inspection request, encoded with `packed`.
struct inspection_request {
  std::uint64_t after = 0;       ///< return the events after this version
  std::uint32_t events_max = 0;  ///< limit on the events to return; 0 returns none
  std::uint64_t as_of = 0;       ///< show the entity after this event; 0 shows the present
  /// If not empty, the response is the packed `slot_receivers` of these decisions instead.
  std::vector<decision_reference> effects_of = {};
  std::vector<std::string> looked_up = {};  ///< packed people with their names, for the view
};
RESALEHUB_DESCRIBE(inspection_request, after, events_max, as_of, effects_of, looked_up)

inline constexpr std::uint32_t inspected_events_max = 1000;
/// Limit on the total size of the events in one inspection response.
inline constexpr std::size_t inspected_bytes_max = 256 * 1024;

struct inspected_event {
  std::uint64_t version = 0;
  instant at;
  std::optional<entity_id> by;  ///< the user or entity that caused the event; empty for the system
  std::string type;
  raw_json fields;
  std::uint64_t decision = 0;  ///< the version of the last event of the same decision
  std::uint32_t cause = 0;     ///< the `decision` of `by` that caused this one; 0 if none is known
};
RESALEHUB_DESCRIBE(inspected_event, version, at, by, type, fields, decision, cause)

/// The response to an inspection (base/encoding/format_codec.hpp).
struct inspected {
  entity_id id;
  std::string kind;
  std::uint64_t version = 0;
  std::uint32_t partition = 0;
  raw_json shown;  ///< the entity as JSON, in the form that the API returns to clients
  raw_json state;  ///< the entity's stored state, as JSON
  std::vector<stored_timer> timers;
  std::vector<inspected_event> events;
  bool more = false;  ///< the entity has later events than those in this response
  std::vector<entity_id> named_ids = {};  ///< the ids in `shown`
};
RESALEHUB_DESCRIBE(inspected, id, kind, version, partition, shown, state, timers, events, more,
                   named_ids)

// -- steps of an inspection -----------------------------------------------------------------------

/// The part of the response that the entity actor returns. The entity host adds the timers with
/// `add_timers_to_inspection`.
struct partial_inspection {
  inspected_view shown;
  std::string state;
  std::vector<stored_timer> timers = {};
};
/// Returns the encoded `partial_inspection` for the request in `body`.
std::string inspect_loaded(const loaded_entity& entity, std::string_view body);
std::string add_timers_to_inspection(std::string_view parts,
                                     const std::vector<stored_timer>& timers);

struct inspection_target {
  keys::partition_number partition = 0;
  entity_id entity;
  const entity_kind* kind = nullptr;
  std::uint64_t version = 0;
};
/// Builds the response from the encoded `partial_inspection`. Reads from the state store the events
/// that the request asks for in its `body`.
result<answer> inspect(const inspection_target& target, std::string_view parts,
                       std::string_view body, const state_store& store);

}  // namespace resalehub
