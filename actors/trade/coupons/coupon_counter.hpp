#pragma once
/// Counts the uses of a coupon against a limit. A checkout reserves a use before the payment, and
/// converts or releases it exactly like the stock of a listing, so reserved and paid uses together
/// never exceed the limit. The coupon contains the counter for all buyers. The counter of one buyer
/// is an entity in that buyer's slot, so that the coupon does not grow with the number of buyers.
/// A further one counts the uses by an e-mail address (coupon_uses.hpp).

#include <map>
#include <variant>

#include "actors/catalog/listing/listing.hpp"

namespace resalehub {

BOOST_DEFINE_ENUM_CLASS(coupon_refusal, ended, used_up, used_by_you, not_applicable)

/// Returns the problem coupon_unavailable with this `reason` in its meta.
problem coupon_problem(coupon_refusal reason);

}  // namespace resalehub

namespace resalehub::coupon_counter {

using coupon_counter_id = id<kind_prefix{"cpc"}.packed>;
coupon_counter_id derive_id(std::string_view coupon_code, const user_id& buyer);

/// Limit of the checkouts that reserve one coupon at the same time.
inline constexpr std::size_t holds_max = 10'000;

BOOST_DEFINE_ENUM_CLASS(phase, active)

struct use_reservation {
  std::uint32_t round;
  user_id buyer;
  since_format<8, std::int64_t> discount = {};  ///< set if it counts against a budget
};
struct state {
  std::int64_t used = 0;
  std::map<checkout_id, use_reservation> holds;
  std::uint64_t version = 0;
  since_format<8, std::int64_t> spent = {};  ///< the sum of `discount` of the paid uses
};
RESALEHUB_DESCRIBE(use_reservation, round, buyer, discount)
RESALEHUB_DESCRIBE(state, used, holds, version, spent)

// -- commands of a checkout: the reply is empty ---------------------------------------------------

/// The discount of one use of a market's coupon, and the budget for all its uses.
struct budget_claim {
  std::int64_t discount;
  std::int64_t budget;
};
/// Reserves one use. Refused with coupon_unavailable (meta: reason; your_checkout_id, if another
/// checkout of the same buyer has reserved a use).
struct hold {
  std::uint32_t round;
  user_id buyer;
  std::int64_t limit;  ///< from the terms of the coupon, which never change
  since_format<8, budget_claim> claim = {};
};
using listing::convert;
using listing::release;
/// Sent once, when all orders that a paid use has discounted are cancelled. If it overtakes the
/// `convert`, `used` is too low by one until that arrives, and the reservation makes up for it.
struct give_back {
  since_format<8, std::int64_t> discount = {};
};
RESALEHUB_DESCRIBE(budget_claim, discount, budget)
RESALEHUB_DESCRIBE(hold, round, buyer, limit, claim)
RESALEHUB_DESCRIBE(give_back, discount)

// -- events ---------------------------------------------------------------------------------------

struct use_reserved {
  checkout_id checkout;
  use_reservation reservation;
};
struct use_ended {
  checkout_id checkout;
  bool is_paid;
};
struct use_given_back {
  since_format<8, std::int64_t> discount = {};
};
using event = std::variant<use_reserved, use_ended, use_given_back>;
RESALEHUB_DESCRIBE(use_reserved, checkout, reservation)
RESALEHUB_DESCRIBE(use_ended, checkout, is_paid)
RESALEHUB_DESCRIBE(use_given_back, discount)

/// Sent by the gateway. The reply is the number of paid uses, as an encoded std::int64_t.
struct read_used {};

// The coupon calls these rules for its own counter.

RESALEHUB_PROTOCOL(coupon_counter_id, void,
                   command_list<no_reply<hold, release, convert, give_back>>,
                   query_list<internal_reply<std::int64_t, read_used>>)

}  // namespace resalehub::coupon_counter
