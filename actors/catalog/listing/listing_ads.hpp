#pragma once
/// The rules of a listing while it is a classified ad (docs/rules/fields.md). The present settings
/// decide that: the owner can change a category's way to sell, which sends no command. Sold and
/// expired ads are paused, so they stay off sale under either way. Pure functions for listing.cpp.

#include "actors/catalog/listing/listing.hpp"
#include "actors/entity/state_machine.hpp"

namespace resalehub::listing {

bool is_ad(const details& of, const context& ctx);
/// Returns true if the seller marked an ad as reserved, and its category has got a checkout since.
/// The item is promised to somebody, so nobody can buy it until the seller edits or resumes it.
bool is_reserved_former_ad(const state& s, const context& ctx);
/// Returns the seller's actions that only an ad has.
std::vector<std::string> ad_actions(phase in);
transition_descriptions ad_transitions();
/// Gives the ad its full time from now on. `ctx` must have settings.
void start_ad_period(const context& ctx, decision<event>& d);

result<decision<event>> handle(const state& s, const mark& c, const context& ctx);
result<decision<event>> handle(const state& s, const renew& c, const context& ctx);
result<decision<event>> handle(const state& s, const expire& c, const context& ctx);

/// Completes any decision. Afterwards an ad that is on sale is not marked as sold and has time
/// left, and an edited listing that is no ad has no mark and no timer.
void keep_ad_consistent(const state& s, const context& ctx, decision<event>& d);

}  // namespace resalehub::listing
