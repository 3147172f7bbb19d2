#include "actors/trade/order/sending_stop.hpp"

namespace resalehub::order {

void update_sending_stop(draft& d, const report_payment& latest) {
  if (!awaits_seller(d.s)) return;
  const bool is_doubted = latest.is_under_inquiry || latest.is_chargeback_open;
  if (is_doubted && !d.s.stopped_at) d.add(sending_stopped{d.ctx.now});
  // A lost chargeback that has returned all the money ends the order instead.
  const auto returned = latest.refunded + latest.refunding + latest.charged_back;
  if (!is_doubted && d.s.stopped_at && returned < d.s.details.total.amount)
    d.add(sending_resumed{d.ctx.now});
}

void apply_event(state& s, const sending_stopped& e) { s.stopped_at = e.at; }

/// The seller gets the whole time again, because they may have had only a minute left.
void apply_event(state& s, const sending_resumed& e) {
  s.stopped_at.reset();
  s.deadline = std::max(s.deadline.value_or(e.at), e.at + s.details.terms.ship_ms);
  s.reminder.reset();
}

}  // namespace resalehub::order
