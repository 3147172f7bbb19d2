#pragma once
/// The rules for a listing that comes from another market (docs/reference/market-file.md). It keeps
/// its dates and its status, and causes no public event, no moderation case and no alert of a saved
/// search. A later run of the import adds only pictures that have never arrived. Pure functions,
/// any thread.

#include "actors/catalog/listing/listing.hpp"

namespace resalehub::listing {

/// Returns the first event of the listing. A problem points to the members of the market file.
/// `ctx` needs only the time, the format and the settings.
result<adopted> check_adoption(const adopt& c, const context& ctx);

result<decision<event>> handle(const state& s, const adopt& c, const context& ctx);
result<reply_value> answer_query(const state& s, const read_done_pictures& q, const context& ctx);

}  // namespace resalehub::listing
