#include "actors/runtime/host/slot_ownership.hpp"

#include "base/encoding/message_pack.hpp"

namespace resalehub {

slot_ownership read_slot_ownership(const state_store& store, keys::partition_number partition,
                                   std::uint32_t initial_partitions) {
  const auto row =
      store.get(family::rows, keys::index_row_key(partition, slot_ownership_index, {}));
  if (!row) return {.slots = initial_slots_of(partition, initial_partitions)};
  return unpack_trusted<slot_ownership>(*row, "the slots of a partition can be read");
}

void write_slot_ownership(keys::partition_number partition, const slot_ownership& ownership,
                          write_list& rows) {
  rows.put(family::rows, keys::index_row_key(partition, slot_ownership_index, {}),
           packed(ownership));
}

}  // namespace resalehub
