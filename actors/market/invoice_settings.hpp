#pragma once
/// The command by which the market passes its settings for invoices to the billing
/// (actors/accounting/billing.hpp). Values, any thread.

#include "actors/entity/entity.hpp"
#include "actors/market/duties.hpp"

namespace resalehub::billing {

using billing_id = id<kind_prefix{"bil"}.packed>;

inline billing_id derive_id(market_parts parts) {
  return {parts.trade_slot(derive_slot("billing", "fees")), derive_ulid("billing", "fees")};
}

/// Deliveries may overtake each other, so the highest revision counts.
struct follow_settings {
  std::uint64_t revision;
  market::invoice_duty duty;
};
RESALEHUB_DESCRIBE(follow_settings, revision, duty)

}  // namespace resalehub::billing
