#pragma once
/// Keeps what buyers have bought when the seller edits or removes a listing (edition.hpp). The
/// stored editions and their pictures stay until the seller's account is erased. Pure functions for
/// listing.cpp.

#include "actors/catalog/listing/listing.hpp"

namespace resalehub::listing {

/// Returns the number of the current edition, or nothing for 0, which then takes no bytes.
std::optional<std::uint32_t> quoted_edition(const state& s);

/// Completes a decision that changes or removes an edition which was sold, is reserved or has an
/// offer.
void keep_sold_edition(const state& s, const context& ctx, decision<event>& d);

result<reply_value> answer_query(const state& s, const read_edition& q, const context& ctx);
std::vector<personal_rows> personal_rows_of(const state& s);

}  // namespace resalehub::listing
