// This file is not beside its header, because it needs the list of all entity kinds.
#include "actors/integration/event_view.hpp"

#include "actors/entity_kinds.hpp"
#include "base/encoding/message_pack_json.hpp"

namespace resalehub {

namespace {

raw_json data_as_json(const entity_kind* kind, const feed_event& event) {
  if (is_json_object(event.data)) return {event.data};
  if (const auto* type = kind != nullptr ? kind->find_event_type(event.type) : nullptr)
    return type->data_as_json(event.data);
  return {message_pack_as_json(event.data).value_or("{}")};
}

}  // namespace

event_view view_of_event(const feed_event& event) {
  // During an upgrade, a newer node may have written events of a kind that this one does not know.
  const auto* kind = find_entity_kind(event.entity.kind);
  return {.id = event_id_of(event),
          .type = event.type,
          .occurred_at = event.at,
          .seq = event.seq,
          .entity = {.type = kind != nullptr ? std::string{kind->name} : event.entity.kind.text(),
                     .id = event.entity,
                     .version = event.version},
          .data = data_as_json(kind, event)};
}

std::string event_json(const feed_event& event) { return to_json(view_of_event(event)); }

bool is_known_event_pattern(const std::string& pattern) {
  for (const auto& kind : entity_kinds())
    for (const auto& type : kind.event_types)
      if (matches_event_type({&pattern, 1}, type.name)) return true;
  return false;
}

}  // namespace resalehub
