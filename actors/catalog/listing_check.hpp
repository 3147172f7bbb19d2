#pragma once
/// Checks what a seller writes into a listing: by itself, and against the settings of the market.
/// A listing may keep whatever it has already, so a change of the settings never blocks an edit of
/// something else. Pure functions, any thread.

#include "actors/catalog/listing.hpp"

namespace resalehub::listing {

/// Returns the details to store. `before` is null for a new listing. The problem names every field
/// that does not fit the settings.
result<details> check_details(details wanted, const details* before, const context& ctx);

/// Refuses a draft whose currency or country the market no longer has.
std::optional<problem> check_publication(const details& draft, const context& ctx);

/// For the gateway during an upgrade. A node of data format 6 may decide the command: it accepts
/// any category, and would drop fields without notice. An empty category means that it stays.
std::optional<problem> check_for_older_nodes(const details& wanted,
                                             const market::active_settings& settings,
                                             std::uint32_t format);

}  // namespace resalehub::listing
