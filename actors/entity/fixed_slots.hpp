#pragma once
/// The slots of entities whose rows contain no id. The runtime needs them to move these rows.

#include "base/id.hpp"

namespace resalehub {

inline constexpr slot_number consumers_slot = 0;
/// A cluster that has partitions for chat uses another slot.
inline slot_number usual_legal_pages_slot() { return derive_slot("legal"); }

}  // namespace resalehub
