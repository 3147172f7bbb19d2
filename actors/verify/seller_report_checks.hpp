#pragma once
/// The checks of the yearly report on sellers. The ledger's entries of each order must equal what
/// its earning has counted, the earnings must add up to the balance's quarters, the balance's
/// rating must follow from those, and the tax record must have that rating. The checker
/// (invariants.hpp) calls these functions, from one thread at a time.

#include "actors/verify/comparisons.hpp"

namespace resalehub::verify {

/// For the second pass.
void add_seller_report_entity(comparisons& sums, const audited_entity& entity);
void add_seller_report_transaction(comparisons& sums, const ledger::transaction& posted);

}  // namespace resalehub::verify
