#pragma once
/// Up to `vacation::listings_per_batch` listings of one seller. The batch passes the notices of the
/// seller's vacation switch on to them. It keeps the latest notice, because a new listing may
/// arrive after a notice that was sent later.

#include <optional>
#include <variant>
#include <vector>

#include "actors/catalog/vacation.hpp"

namespace resalehub::listing_batch {

using listing_batch_id = id<kind_prefix{"lbt"}.packed>;

BOOST_DEFINE_ENUM_CLASS(phase, active)

struct state {
  vacation::notice notice;
  std::vector<listing_id> listings;
  std::uint64_t version = 0;
};
RESALEHUB_DESCRIBE(state, notice, listings, version)

struct update {  ///< Sent by the vacation switch.
  vacation::notice notice;
  std::optional<listing_id> new_listing = {};
};
RESALEHUB_DESCRIBE(update, notice, new_listing)

struct updated {
  vacation::notice notice;
  std::optional<listing_id> new_listing;
};
using event = std::variant<updated>;
RESALEHUB_DESCRIBE(updated, notice, new_listing)

RESALEHUB_PROTOCOL(listing_batch_id, void, command_list<no_reply<update>>)

}  // namespace resalehub::listing_batch
