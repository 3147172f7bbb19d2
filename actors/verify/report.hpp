#pragma once
/// The result of `resalehub verify` and GET /admin/verify (docs/operate/verify.md). Values, any
/// thread.

#include <string>
#include <vector>

#include "actors/runtime/waiting_delivery.hpp"
#include "base/id.hpp"
#include "base/money.hpp"

namespace resalehub::verify {

BOOST_DEFINE_ENUM_CLASS(invariant, ledger_balanced, money_accounted, stock_accounted, orders_paid,
                        earnings_claimed_once, messages_dense, ratings_counted, projections_current,
                        events_delivered, timers_punctual, refunds_attributed, labels_matched,
                        totals_counted, invoices_recounted, statements_complete, sellers_reported,
                        invitations_counted)

struct mismatch {
  verify::invariant invariant;
  std::vector<entity_id> entities;
  std::string detail;
};
RESALEHUB_DESCRIBE(mismatch, invariant, entities, detail)

/// The ledger accounts of one currency by their kind, in minor units. The first is the sum of the
/// others.
struct trial_balance {
  resalehub::currency currency;
  std::int64_t provider = 0;
  std::int64_t payments = 0;
  std::int64_t sellers = 0;
  std::int64_t payouts = 0;
  std::int64_t commission = 0;
  std::int64_t provider_fees = 0;
  std::int64_t owner = 0;
  std::int64_t postage_held = 0;
  std::int64_t postage = 0;
  std::int64_t carrier = 0;
};
RESALEHUB_DESCRIBE(trial_balance, currency, provider, payments, sellers, payouts, commission,
                   provider_fees, owner, postage_held, postage, carrier)

inline constexpr std::size_t reported_mismatches_max = 1000;

struct verification {
  std::uint64_t entities_checked = 0;
  std::uint64_t transactions_checked = 0;
  std::vector<trial_balance> ledger;
  std::vector<mismatch> violations;  ///< at most `reported_mismatches_max`, like `in_flight`
  /// Mismatches that prove nothing, because one of the entities involved was at work.
  std::vector<mismatch> in_flight;
  std::uint64_t totals_checked = 0;  ///< sums of the overview; 0 while they are being filled in
  /// The oldest ones of each partition that have waited for over a minute, if there are any.
  since_format<9, std::vector<waiting_delivery>> stuck_deliveries = {};
};
RESALEHUB_DESCRIBE(verification, entities_checked, transactions_checked, ledger, violations,
                   in_flight, totals_checked, stuck_deliveries)

}  // namespace resalehub::verify
