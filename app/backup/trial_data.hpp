#pragma once
/// Finds and removes what a market has bought, sold and paid, so that the money of a trial never
/// meets a real provider. It works on stopped nodes, on the main thread.

#include "actors/entity/market_parts.hpp"
#include "app/backup/stopped_market.hpp"

namespace resalehub {

struct payment_traces {
  bool has_sandbox = false;   ///< the sandbox has made a payment or holds a seller's account
  bool has_provider = false;  ///< there are payments that the sandbox did not make
};

/// Reads the key of every entity of the node. It is for data whose mode is not recorded.
payment_traces find_payment_traces(const stopped_node& stopped);

/// Returns true for a row of carts, offers, coupons, purchases, reviews, advertising or money, and
/// for the totals and lists that count them.
bool is_trade_row(family column_family, std::string_view key, std::string_view value);

/// Call this when `state` has all other rows. Adds deliveries that give listings their stock back,
/// and make accounts forget their carts and ratings. They commute with new purchases.
void undo_traces_of_trade(state_store& state, const partition_map& map, market_parts parts,
                          entropy_port& entropy);

}  // namespace resalehub
