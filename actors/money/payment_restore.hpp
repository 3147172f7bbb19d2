#pragma once
/// The amounts of a payment after a restore: those that the provider has moved since the backup,
/// and those of lost orders (docs/operate/backup.md). Pure functions, any thread.

#include <map>

#include "actors/money/payment.hpp"

namespace resalehub::payment {

/// Returns the first event of a lost payment. Its sales are lowered by the refunds that name them.
adopted make_adoption(const payment_id& id, const reconcile& c);
reconciled sum_up_changes(const state& before, const state& s, const reconcile& c);

/// Returns the money of lost orders about which nobody has decided yet.
std::int64_t undecided_amount(const state& s);
/// Returns what each seller gets of a kept payment whose orders are lost. Money that the buyer has
/// got back lowers all earnings in proportion, and an open chargeback withholds them.
std::map<user_id, std::int64_t> earnings_of_lost_sales(const state& s);

}  // namespace resalehub::payment
