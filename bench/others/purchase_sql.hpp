#pragma once
/// SQL that makes the same purchases as Resale Hub. Every statement takes three parameters: a new
/// number for the purchase, the buyer, and an array of listings.
///
/// Bare SQL writes cart, lines, checkout, reservation, payment, order, and the key of each request.
/// Our duties add the ledger, the responses, and an outbox of events that is drained.

#include <cstddef>
#include <string>
#include <vector>

namespace resalehub::bench {

enum class sql_shape {
  bare_call,         ///< a cart in one transaction and one round trip, without our duties
  bare_statements,   ///< the same with a round trip for each statement
  call_per_request,  ///< a cart with our duties: a transaction for each of our requests
  at_once            ///< one listing with our duties, in one transaction and one round trip
};

/// The average writes of a purchase in Resale Hub, which PostgreSQL must make, too.
struct purchase_duties {
  long response_bytes = 0;  ///< of each response
  long events = 0;
};

std::string purchase_tables();
/// Creates the stored functions that the statements of this shape call.
std::string purchase_functions(sql_shape shape, const purchase_duties& duties);
/// Returns the statements that a client sends for a purchase, one after the other.
std::vector<std::string> purchase_statements(sql_shape shape, std::size_t lines);

/// Moves the events from the outbox to the logs of their accounts.
inline constexpr const char* drain_outbox =
    "WITH moved AS (DELETE FROM outbox RETURNING account, id, body) "
    "INSERT INTO account_events SELECT * FROM moved";
/// Cleans the tables whose rows are all deleted again.
inline constexpr const char* vacuum_queues = "VACUUM holds, outbox";
/// Returns the number of orders, or -1 if the tables contradict each other.
inline constexpr const char* count_orders =
    "SELECT CASE WHEN (SELECT sum(sold) FROM listings) = (SELECT count(*) FROM order_lines) "
    "AND (SELECT sum(price) FROM order_lines) = (SELECT sum(amount) FROM payments) "
    "AND NOT EXISTS (SELECT FROM holds) AND NOT EXISTS (SELECT FROM outbox) "
    "THEN count(*) ELSE -1 END FROM orders";

}  // namespace resalehub::bench
