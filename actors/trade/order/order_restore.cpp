#include "actors/trade/order/order_restore.hpp"

#include <algorithm>

namespace resalehub::order {

bool may_have_lost_shipment(const state& s) {
  return s.restored_at && s.details.terms.safeguards && awaits_seller(s);
}

refusal check_restore_is_noted(const draft& d) {
  const bool ends_unsent_order = d.who == role::buyer && awaits_seller(d.s) &&
                                 (d.action == action<cancel> || d.action == action<withdraw>);
  if (!ends_unsent_order || !d.s.details.terms.safeguards || d.s.restored_at || !d.ctx.operations ||
      !d.ctx.operations->awaits_reconciliation())
    return {};
  return problem{code::invalid_transition,
                 "the market is being restored, and this order may have been sent: ask the seller, "
                 "or try again later"}
      .with("from", std::string{name_of(d.s.phase)});
}

std::int64_t lost_refund_of_return(const state& s) {
  if (!s.restored_at) return 0;
  std::int64_t sum = 0;
  for (const auto& entry : s.history) {
    if (entry.occurred_at < *s.restored_at) continue;
    using enum milestone;
    if (entry.type == refunded_by_provider) sum += entry.amount.value().amount;
    else if (entry.type == shipped || entry.type == received || entry.type == returned ||
             entry.type == return_cancelled)
      return 0;
  }
  return sum;
}

refusal handle(draft& d, const note_restore& c) {
  const bool awaits_parcel = awaits_seller(d.s) || is_return_open(d.s);
  if (awaits_parcel && d.s.restored_at.value_or(instant{}) < c.restored_at)
    d.add(restore_noted{.restored_at = c.restored_at, .at = d.ctx.now});
  return {};
}

void apply_event(state& s, const restore_noted& e) {
  // A return must still count the refund that an earlier restore has found.
  if (!is_return_open(s) || lost_refund_of_return(s) == 0) s.restored_at = e.restored_at;
  if (!s.details.terms.safeguards) return;
  if (s.phase == phase::paid) s.phase = phase::accepted;
  if (s.deadline) s.deadline = std::max(*s.deadline, e.at + time_to_report_parcel_again);
}

}  // namespace resalehub::order
