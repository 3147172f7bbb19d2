#pragma once
/// Runs the comparison of the books with the payment provider (actors/money/books.hpp), and keeps
/// the node's metrics of what needs an operator. Call the functions on an event loop.

#include "actors/money/books.hpp"
#include "config/metric.hpp"
#include "gateway/routing/loop_state.hpp"

namespace resalehub {

/// Every node shows the numbers of the whole market.
struct books_metrics {
  metric_list all;
  gauge differences{all, "resalehub_books_differences",
                    "Differences between the ledger and the payment provider in the latest "
                    "comparison."};
  gauge compared_at{all, "resalehub_books_compared_timestamp_seconds",
                    "Unix time of that comparison; until the first one, of this node's first "
                    "look at the books. 0 without a payment provider."};
  gauge payments{all, "resalehub_payments_needing_attention",
                 "Payments that GET /admin/payments lists, up to 1,000."};
  gauge payouts{all, "resalehub_payouts_stuck",
                "Payouts that GET /admin/payouts/stuck lists, up to 1,000."};
  gauge shipments{all, "resalehub_shipments_stuck",
                  "Shipments that GET /admin/shipments/stuck lists, up to 1,000."};
};

/// Reads the provider's statement, compares it with the ledger, and returns the result. Fails with
/// deadline_exceeded if the reading takes more than two minutes; the reading then goes on.
task<result<books::view>> compare_books(loop_state& loop, books::start start);

/// The time between two calls of `watch_books`, unless comparisons are more frequent.
inline constexpr milliseconds books_watch_interval = std::chrono::minutes{5};
/// Compares the books if that is due and no other node does it, and updates the metrics.
task<void> watch_books(loop_state& loop);

/// Makes the fraud warnings that were opened before the gate stop their buyers. Returns false if it
/// has to be called again, because the gate is shut or a request has failed.
task<bool> enforce_open_warnings(loop_state& loop);

}  // namespace resalehub
