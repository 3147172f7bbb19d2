#pragma once
/// All kinds of entities of the market, as its modules list them. The runtime finds the kind
/// of an entity by the prefix of its id. Any thread.

#include <span>

#include "actors/entity/entity_kind.hpp"

namespace resalehub {

std::span<const entity_kind> entity_kinds();

/// Returns the kind whose ids have this prefix, or null if there is none.
const entity_kind* find_entity_kind(kind_prefix prefix);
/// The `index_rule_lookup` for the indexes of all kinds.
row_slot_rule find_index_rule(std::string_view name);
/// Returns `host_limits::filled_formats` for the indexes and figures of all kinds.
std::vector<std::uint32_t> list_filled_formats();

}  // namespace resalehub
