#pragma once
/// The listing's rule for a line of an imported file. Only the listing's sources include this.

#include "actors/catalog/listing/listing.hpp"

namespace resalehub::listing {

/// Decides the seller's commands that the line stands for, all or none of them.
result<decision<event>> handle(const state& s, const import_line& line, const context& ctx);

}  // namespace resalehub::listing
