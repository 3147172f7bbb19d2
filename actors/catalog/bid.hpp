#pragma once
/// A bid for a sponsored place, as a campaign stores it and a search returns it. Values, any
/// thread.

#include <string_view>

#include "actors/entity/ids.hpp"

namespace resalehub::auction {

/// Each listing of an active campaign has a row in this index. Its value is a `bid`, and its key
/// is row_key::of_id of the campaign and of the listing.
inline constexpr std::string_view bids_index = "ad_bids";
struct bid {
  campaign_id campaign;
  user_id seller;
  listing_id listing;
  std::int64_t amount;  ///< for a click, in minor units of the market's main currency
};
RESALEHUB_DESCRIBE(bid, campaign, seller, listing, amount)

}  // namespace resalehub::auction
