#pragma once
/// Takes over a checkout of an earlier version. An ended one is history, like its orders. An open
/// one has reserved nothing, so the buyer can go on with it. Pure functions for the rules of the
/// checkout and for the import.

#include "actors/trade/checkout/checkout.hpp"

namespace resalehub::checkout {

/// Returns a problem if the checkout contradicts itself. Its pointer is one of the record
/// `checkout`.
std::optional<problem> check_past_checkout(const checkout_id& id, const past_checkout& past);

result<decision<event>> handle(const state& s, const adopt& c, const context& ctx);
void apply_event(state& s, const adopted& e);
void apply_event(state& s, const adopted_open& e);

}  // namespace resalehub::checkout
