#pragma once
/// Chooses the chat messages that a new dispute gets as evidence. The copy must fit into one log
/// entry. The gateway reads the rooms. Pure functions, any thread.

#include "actors/community/room.hpp"
#include "actors/trade/order/order.hpp"

namespace resalehub::dispute {

inline constexpr std::size_t evidence_rooms_max = 10;
inline constexpr std::uint32_t evidence_messages_max = 200;
inline constexpr std::size_t evidence_bytes_max = 128 * 1024;
inline constexpr std::size_t evidence_photos_max = 20;

struct chat_evidence {
  std::vector<statement> conversation;  ///< oldest first
  std::vector<attachment> photos;
};

/// Returns the rooms about the order and about its listings.
std::vector<room_id> evidence_rooms(const order::view& sold, market_parts parts);
/// Returns the latest messages that have a text or a picture.
chat_evidence evidence_of(const order::view& sold, std::vector<room::message> messages);

}  // namespace resalehub::dispute
