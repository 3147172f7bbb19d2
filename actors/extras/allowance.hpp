#pragma once
/// Counts the free listings of one seller, and keeps the seller's passes. Listings take their
/// permits here one after the other, so concurrent publications cannot exceed the free number.
/// Each category with prices of its own has its own count and its own pass.

#include <map>

#include "actors/entity/entity.hpp"
#include "actors/market/extra_commands.hpp"

namespace resalehub::allowance {

inline allowance_id derive_id(const user_id& seller) { return {seller.slot, seller.unique}; }

/// A free listing counts for this long.
inline constexpr std::chrono::days counted_period{30};
/// A pass with a right of withdrawal covers this many listings, because it must remember them all:
/// a withdrawal takes them off sale.
inline constexpr std::size_t pass_listings_max = 20'000;
/// One commit sends a withdrawal to this many listings, so that its log entry stays small.
inline constexpr std::size_t withdrawal_page_size = 1000;

struct free_permit_taken {
  std::string category;
  listing_id listing;
  instant at;
};
struct pass_started {
  std::string category;
  extra_id purchase;
  instant ends_at;
  /// The categories that had other prices then. A later price list takes nothing from the pass.
  since_format<9, std::vector<std::string>> exceptions = {};
  since_format<9, std::vector<listing_id>> listings = {};  ///< unset without a right of withdrawal
};
struct pass_used {
  std::string category;
  listing_id listing;
};
struct pass_revoked {
  std::string category;
};
using event = std::variant<free_permit_taken, pass_started, pass_revoked, pass_used>;
RESALEHUB_DESCRIBE(free_permit_taken, category, listing, at)
RESALEHUB_DESCRIBE(pass_started, category, purchase, ends_at, exceptions, listings)
RESALEHUB_DESCRIBE(pass_used, category, listing)
RESALEHUB_DESCRIBE(pass_revoked, category)

struct state {
  std::vector<free_permit_taken> taken;        ///< each new one drops those that no longer count
  std::map<std::string, pass_started> passes;  ///< the latest of each category
  std::uint64_t version = 0;
};
RESALEHUB_DESCRIBE(state, taken, passes, version)

/// Sent by a listing. One that counts already gets a permit without counting twice.
struct take_permit {
  std::string category;
  std::int64_t free_listings = 0;
  std::string carried = {};                                   ///< returns in the answer
  resalehub::since_format<9, std::string> own_category = {};  ///< of the listing, within `category`
  static constexpr std::uint32_t since_format = 8;
};
struct permit_answer {
  bool is_granted = false;
  std::string carried = {};
};
RESALEHUB_DESCRIBE(take_permit, category, free_listings, carried, own_category)
RESALEHUB_DESCRIBE(permit_answer, is_granted, carried)

RESALEHUB_PROTOCOL(allowance_id, void,
                   command_list<internal_reply<permit_answer, take_permit>,
                                internal_reply<extras::benefit_period, extras::grant_benefit>,
                                no_reply<extras::revoke_benefit>>,
                   query_list<internal_reply<extras::benefit_period, extras::check_benefit>>)

}  // namespace resalehub::allowance
