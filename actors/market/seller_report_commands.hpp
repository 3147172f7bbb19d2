#pragma once
/// The command with which the market reports a change of the duty `seller_report`
/// (actors/accounting/seller_report.hpp). It is declared here, so that the market does not include
/// accounting.

#include "actors/entity/entity.hpp"
#include "actors/market/duties.hpp"

namespace resalehub::seller_report {

using seller_report_id = id<kind_prefix{"srp"}.packed>;
inline seller_report_id derive_id(market_parts parts) {
  return {parts.trade_slot(derive_slot("market")), derive_ulid("seller report")};
}

/// Deliveries are not ordered, so the command with the highest revision counts.
struct set_duty {
  std::uint64_t revision = 0;
  market::seller_report_duty duty = {};
};
RESALEHUB_DESCRIBE(set_duty, revision, duty)

send announce(const market::seller_report_duty& duty, std::uint64_t revision, market_parts parts);

}  // namespace resalehub::seller_report
