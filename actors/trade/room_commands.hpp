#pragma once
/// The command through which a chat room (actors/community/room.hpp) learns of an offer or an order
/// of its two members. The room keeps only the id, and readers merge the histories. Values and pure
/// functions, any thread.

#include <optional>
#include <variant>

#include "actors/entity/entity.hpp"
#include "actors/entity/ids.hpp"

namespace resalehub::room {

/// Returns the id of the room for this buyer and this listing or order. There is one room for each
/// pair; it is stored in the slot of the buyer, unless chat has slots of its own.
inline room_id derive_id(const user_id& buyer, const entity_id& about, market_parts parts) {
  return {parts.chat_slot(buyer.slot), derive_ulid("room", to_text(buyer), to_text(about))};
}

/// Opens the room of `buyer` and `listing` unless it exists. An offer sends it for itself, and the
/// gateway for an order. An order sends it if one side is restricted for fraud. A repeated or late
/// one changes nothing.
struct link_deal {
  listing_id listing;
  user_id buyer;
  user_id seller;
  std::optional<order_id> order = {};
  instant at = {};  ///< time of the offer's step
};
RESALEHUB_DESCRIBE(link_deal, listing, buyer, seller, order, at)

/// Shows the deciding offer in the conversation, and moves that to the top of both members' lists.
void announce_offer(const context& ctx, const listing_id& listing, const user_id& buyer,
                    const user_id& seller, std::vector<effect>& effects);

}  // namespace resalehub::room
