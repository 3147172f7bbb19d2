#pragma once
/// A limit that holds for the whole cluster and across restarts, unlike the gateway's rate limits.
/// Each permit costs a log entry, so it suits rare and expensive actions such as sending an SMS.
/// A window starts with its first permit. A refusal stores nothing.

#include "actors/accounts/quota_purchases.hpp"
#include "actors/entity/entity.hpp"

namespace resalehub::quota {

using quota_id = id<kind_prefix{"quo"}.packed>;
inline quota_id derive_id(std::string_view name, market_parts parts) {
  return {parts.trade_slot(derive_slot("quota", name)), derive_ulid("quota", name)};
}

/// A buyer's quota is stored with the buyer's checkouts, so asking it needs no other node.
inline quota_id of_buyer(const user_id& buyer) { return {buyer.slot, buyer.unique}; }
/// `network` is the keyed hash of a network address.
inline quota_id of_network(std::uint64_t network, market_parts parts) {
  return derive_id("purchases/" + std::to_string(network), parts);
}
inline quota_id of_market(market_parts parts) { return derive_id("purchases", parts); }
/// Anybody can request membership, so the moderators' notices have the limit `one_an_hour`.
inline quota_id of_membership_notices(market_parts parts) {
  return derive_id("membership_requests", parts);
}

inline constexpr std::size_t subjects_max = 500;

BOOST_DEFINE_ENUM_CLASS(phase, active)

struct state {
  instant window_end;
  std::int64_t used = 0;
  std::uint64_t version = 0;
  since_format<8, std::vector<std::uint64_t>> subjects = {};  ///< the latest ones of this window
  since_format<8, std::vector<leased>> leases = {};
  since_format<8, purchase_counts> counts = {};
  since_format<8, standing_notice> standing = {};  ///< of the buyer
  since_format<9, std::vector<recallable_debit>> debits = {};
  since_format<9, chargeback_limits> chargebacks = {};
  since_format<10, std::vector<purchase_stop>> stops = {};  ///< one for each payment, also if ended
};
RESALEHUB_DESCRIBE(state, window_end, used, version, subjects, leases, counts, standing, debits,
                   chargebacks, stops)

/// Takes one permit. The gateway is refused with rate_limited. An entity is refused with
/// limit_exceeded, which its outbox does not retry.
struct take {
  std::int64_t permits;
  milliseconds window_ms;
  /// Hash of the thing that is counted. It needs only one permit in a window.
  since_format<8, std::uint64_t> subject = {};
};
RESALEHUB_DESCRIBE(take, permits, window_ms, subject)
inline constexpr take one_an_hour{.permits = 1, .window_ms = std::chrono::hours{1}};

struct taken {
  instant window_end;
  std::int64_t used;
  since_format<8, std::uint64_t> subject = {};
};
using event = std::variant<taken, leased, lease_ended, counted, standing_notice, recallable_debit,
                           chargeback_limits, purchase_stop>;
RESALEHUB_DESCRIBE(taken, window_end, used, subject)

RESALEHUB_PROTOCOL(quota_id, void,
                   command_list<internal_reply<lease_answer, take_lease>,
                                no_reply<take, end_lease, count_decline, standing_notice,
                                         chargeback_limits, purchase_stop, receive_answer>>,
                   query_list<internal_reply<expiring_count, read_declines>,
                              internal_reply<payment_limits, read_payment_limits>>)

}  // namespace resalehub::quota
