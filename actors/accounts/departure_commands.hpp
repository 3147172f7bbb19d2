#pragma once
/// The command with which an account, or its deletion, reports to the person's departure
/// (actors/trade/departure.hpp). It is declared here, so that accounts do not include trade.

#include <cstdint>

#include "actors/accounts/access_rights.hpp"
#include "actors/entity/entity.hpp"
#include "actors/entity/ids.hpp"

namespace resalehub::departure {

/// A departure has the slot and the ULID of its account.
using departure_id = id<kind_prefix{"dpt"}.packed>;

/// Deliveries are not ordered, so the report with the highest number counts.
struct report_standing {
  std::uint64_t number = 0;
  account_standing standing = account_standing::good;
  since_format<10, bool> is_fraud = {};  ///< the reason of the suspension or the ban
};
RESALEHUB_DESCRIBE(report_standing, number, standing, is_fraud)

/// A deleted account counts as banned, and no later report replaces this one.
inline constexpr report_standing account_closed{.number = INT64_MAX,
                                                .standing = account_standing::banned};

send report(const user_id& person, const report_standing& latest);

/// Sent by a departure to an offer, an order or a moderation case of its person.
struct end_trade {
  since_format<10, bool> warns_partner = {};  ///< an open order warns its other side of fraud
  since_format<10, bool> keeps_order = {};    ///< the person is only suspended
};
RESALEHUB_DESCRIBE(end_trade, warns_partner, keeps_order)

inline user_id person_of(const entity_id& departed) { return {departed.slot, departed.unique}; }

}  // namespace resalehub::departure
