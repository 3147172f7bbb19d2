#pragma once
/// Applies the stored events of a chat room to its state. Pure functions for room.cpp, which has
/// the decisions.

#include "actors/community/room.hpp"

namespace resalehub::room {

const reading_position& reading_position_of(const state& s, const entity_id& member);
const user_id& partner_of(const state& s, const user_id& member);
void hide_content(message& hidden);

}  // namespace resalehub::room
