#pragma once
/// A counter with a name. Each passes its counts on to the counter "total", which may live on
/// another node. Values and pure functions, any thread.

#include "actors/entity/entity_kind.hpp"

namespace resalehub::counting {

using counter_id = id<kind_prefix{"cnt"}.packed>;
inline counter_id derive_id(std::string_view name) {
  return {derive_slot(name), derive_ulid(name)};
}

struct state {
  std::uint64_t version = 0;  ///< each event is one count
};
RESALEHUB_DESCRIBE(state, version)

struct increment {};
struct read {};

struct incremented {};
using event = std::variant<incremented>;

struct view {
  std::uint64_t count = 0;
};
RESALEHUB_DESCRIBE(view, count)

RESALEHUB_PROTOCOL(counter_id, view, command_list<client_reply<view, increment>>,
                   query_list<client_reply<view, read>>)

const entity_kind& kind();

}  // namespace resalehub::counting
