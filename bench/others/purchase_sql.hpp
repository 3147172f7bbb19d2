#pragma once
/// SQL scripts for pgbench that make the same purchase as Resale Hub, of 1 to 5 listings. They
/// write the same records: cart, lines, checkout, reservation, payment, order, and the response to
/// each idempotent request.

#include <cstddef>
#include <string>

namespace resalehub::bench {

std::string purchase_tables(std::size_t listings);
/// One transaction with one statement for each table: the cheapest way for this database.
std::string purchase_as_one_transaction();
/// One transaction for each request: cart, each line, checkout, reservation, payment.
std::string purchase_as_steps();

}  // namespace resalehub::bench
