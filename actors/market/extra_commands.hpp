#pragma once
/// The messages between a purchased extra (actors/extras/extra.hpp) and the entity that delivers
/// its benefit. They are declared here, so that the catalog does not include the module.

#include <optional>
#include <string>

#include "actors/entity/ids.hpp"
#include "base/described.hpp"
#include "base/time.hpp"
#include "base/type_traits.hpp"

namespace resalehub::allowance {
using allowance_id = id<kind_prefix{"alw"}.packed>;
}  // namespace resalehub::allowance

namespace resalehub::extras {

BOOST_DEFINE_ENUM_CLASS(extra_kind, listing_fee, bump, featured, pass)

struct benefit {
  //! A `listing_fee` lets a listing go on sale, a `bump` moves it to the top, `featured` gives it a
  //! paid place, and a `pass` covers listing fees for a time.
  extra_kind kind = extra_kind::listing_fee;
  user_id seller_id;  //!< The seller who has bought it.
  //! The listing that gets it. Null for a pass.
  std::optional<resalehub::listing_id> listing_id = {};
  //! The category whose prices apply. It may be empty.
  std::string category = {};
  std::int64_t days = 0;  //!< How long a featured place or a pass lasts.
};
RESALEHUB_DESCRIBE_GROUP(benefit, kind, seller_id, listing_id, category, days)

/// Sent by an extra that is paid, and again if its chargeback is won. After a refusal, the seller
/// gets the money back.
struct grant_benefit {
  extras::benefit benefit;
  resalehub::since_format<10, bool> is_final = {};  ///< the seller has no right of withdrawal
  static constexpr std::uint32_t since_format = 8;
};
/// The seller's query before paying. It is answered like `grant_benefit`, but changes nothing.
struct check_benefit {
  extras::benefit benefit;
  static constexpr std::uint32_t since_format = 8;
};
struct benefit_period {
  std::optional<instant> ends_at = {};
};
/// Sent by an extra whose money goes back, and only after the answer to its grant.
struct revoke_benefit {
  extras::benefit benefit;
  /// The allowance then passes this command on to the listings that the pass has published.
  resalehub::since_format<9, bool> is_withdrawal = {};
  /// Set only in a timer of the allowance: a further page of those listings.
  resalehub::since_format<10, std::vector<listing_id>> listings = {};
  static constexpr std::uint32_t since_format = 8;
};
/// Sent to an extra by its listing, which moderation has rejected. A repetition changes nothing.
struct refund_rejected {
  /// Instead, the listing can no longer use the fee.
  resalehub::since_format<9, bool> is_unusable = {};
  static constexpr std::uint32_t since_format = 8;
};
RESALEHUB_DESCRIBE(grant_benefit, benefit, is_final)
RESALEHUB_DESCRIBE(check_benefit, benefit)
RESALEHUB_DESCRIBE(benefit_period, ends_at)
RESALEHUB_DESCRIBE(revoke_benefit, benefit, is_withdrawal, listings)
RESALEHUB_DESCRIBE(refund_rejected, is_unusable)

}  // namespace resalehub::extras
