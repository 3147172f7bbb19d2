#include "actors/community/dispute_evidence.hpp"

#include <algorithm>

namespace resalehub::dispute {

std::vector<room_id> evidence_rooms(const order::view& sold, market_parts parts) {
  std::vector rooms{room::derive_id(sold.buyer_id, sold.id, parts)};
  for (const auto& line : sold.lines)
    if (rooms.size() < evidence_rooms_max)
      rooms.push_back(room::derive_id(sold.buyer_id, line.item.listing_id, parts));
  return rooms;
}

chat_evidence evidence_of(const order::view& sold, std::vector<room::message> messages) {
  std::ranges::stable_sort(messages, std::greater{}, &room::message::created_at);
  chat_evidence out;
  auto& copies = out.conversation;
  std::size_t bytes = 0;
  for (auto& one : messages) {
    if (copies.size() == evidence_messages_max || bytes >= evidence_bytes_max) break;
    if (one.image && out.photos.size() < evidence_photos_max)
      out.photos.push_back({.picture = *one.image, .statement = copies.size()});
    else if (one.text.empty()) continue;
    bytes += one.text.size();
    copies.push_back({.by = one.sender_id == sold.buyer_id ? role::buyer : role::seller,
                      .text = std::move(one.text),
                      .created_at = one.created_at,
                      .from_chat = true});
  }
  std::ranges::reverse(copies);
  for (auto& one : out.photos) one.statement = copies.size() - 1 - *one.statement;
  return out;
}

}  // namespace resalehub::dispute
