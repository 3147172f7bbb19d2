#include "actors/trade/order/order_table.hpp"

#include <algorithm>

#include "actors/trade/order/cancellation.hpp"
#include "actors/trade/order/order_address.hpp"
#include "actors/trade/order/order_amounts.hpp"
#include "actors/trade/order/order_credit.hpp"
#include "actors/trade/order/order_labels.hpp"
#include "actors/trade/order/withdrawal.hpp"

namespace resalehub::order {

std::optional<role> role_of(const state& s, const entity_id& caller) {
  if (s.phase == phase::absent) return std::nullopt;
  if (caller == s.details.buyer) return role::buyer;
  if (caller == s.details.seller) return role::seller;
  if ((sent_by::staff_or_operator | sent_by::entity<approval_id>).includes(caller))
    return role::staff;
  return std::nullopt;
}

std::optional<instant> first_time_of(const state& s, milestone type) {
  for (const auto& entry : s.history)
    if (entry.type == type) return entry.occurred_at;
  return std::nullopt;
}

std::int64_t count_of(const state& s, milestone type) {
  return std::ranges::count(s.history, type, &history_entry::type);
}

bool awaits_seller(const state& s) { return s.phase == phase::paid || s.phase == phase::accepted; }
bool awaits_replacement(const state& s) { return awaits_seller(s) && !s.disputes.empty(); }
bool was_sent(const state& s) { return s.shipment || first_time_of(s, milestone::received); }
bool is_return_unsent(const state& s) {
  return s.phase == phase::return_requested || s.phase == phase::return_rejected ||
         s.phase == phase::returning;
}
bool is_return_open(const state& s) {
  return is_return_unsent(s) || s.phase == phase::return_shipped;
}
bool has_ended_unsent(const state& s) {
  return (s.phase == phase::cancelled || s.phase == phase::refunded) && !was_sent(s);
}
std::int64_t disputed_amount(const state& s) { return refundable(s) - s.undisputed_amount; }

bool lacks_return_address(const state& s) {
  if (is_return_address_refused(s)) return true;
  return s.phase == phase::returning && s.latest_return->postage_paid_by && !s.return_address &&
         s.details.delivery != shipping_method::pickup;
}

bool may_dispute_return_terms(const state& s) {
  if (s.phase != phase::returning || has_return_label(s)) return false;
  const auto& approved = s.latest_return.value();
  if (!approved.reason) return false;  // a dispute or the law has set the terms
  return approved.kind ? *approved.kind == return_kind::faulty
                       : s.details.terms.safeguards.has_value();
}

quantities items_of_step(const state& s, milestone type) {
  switch (type) {
    case milestone::disputed:
    case milestone::dispute_ended: return s.disputed_items;
    case milestone::return_requested:
    case milestone::return_rejected:
    case milestone::return_approved:
    case milestone::return_shipped:
    case milestone::return_cancelled:
    case milestone::return_incomplete:
    case milestone::return_undelivered:
    case milestone::returned: return s.latest_return.value().items;
    default: return {};
  }
}

std::vector<picture_id> return_photos(const state& s) {
  if (!s.latest_return || !s.latest_return->photos) return {};
  return s.latest_return->photos->unmarked();
}

std::optional<instant> late_at(const state& s) {
  const auto latest_parcel =
      std::find_if(s.history.rbegin(), s.history.rend(),
                   [](const history_entry& one) { return one.type == milestone::shipped; });
  if (s.phase != phase::shipped || latest_parcel == s.history.rend()) return std::nullopt;
  return latest_parcel->occurred_at + s.details.terms.receive_ms / 2;
}

earning::order_stage stage_of(const state& s) {
  using enum earning::order_stage;
  if (s.reported.is_chargeback_open || s.reported.is_under_inquiry || pending_refunds(s) > 0)
    return contested;
  if (s.phase == phase::received && s.details.terms.holds_until_completed) return open;
  if (awaits_seller(s) || s.phase == phase::shipped || s.phase == phase::delivered) return open;
  const bool is_kept =
      s.phase == phase::received || s.phase == phase::completed || s.phase == phase::closed;
  return is_kept ? received : contested;
}

std::vector<std::string> allowed_actions(const state& s, role who) {
  if (s.imported) return {};
  auto names = table.allowed_actions(s.phase, who);
  if (follows_label(s)) std::erase(names, action<correct_tracking>);
  if (s.details.delivery == shipping_method::pickup) std::erase(names, action<ship>);
  else if (awaits_seller(s)) std::erase(names, action<confirm_receipt>);
  if (s.pickup_code.empty() || s.wrong_codes.size() == pickup_tries_max)
    std::erase(names, action<hand_over>);
  // A further return must not undo the outcome of a dispute.
  if (s.latest_return &&
      (!s.disputes.empty() || count_of(s, milestone::return_requested) == returns_max))
    std::erase(names, action<request_return>);
  // Otherwise a seller could let an approved return lapse by naming no address.
  if (s.phase == phase::returning && !lacks_return_address(s) && !may_dispute_return_terms(s))
    std::erase(names, action<open_dispute>);
  if (s.latest_return && !s.latest_return->postage_paid_by)
    std::erase(names, action<set_return_address>);
  if (s.disputes.size() == disputes_max) std::erase(names, action<open_dispute>);
  if (s.reported.is_chargeback_open || is_fully_refunded(s)) std::erase(names, action<refund>);
  if (!may_change_address(s)) std::erase(names, action<change_address>);
  restrict_label_actions(s, who, names);
  restrict_by_seller_kind(s, names);
  restrict_cancellation_actions(s, names);
  std::erase_if(names,
                [&](const auto& name) { return safeguard_against(s, who, name) != nullptr; });
  return names;
}

milestone milestone_at_deadline(phase now) {
  switch (now) {
    case phase::paid:
    case phase::accepted: return milestone::cancelled;
    case phase::received: return milestone::completed;
    case phase::completed: return milestone::closed;
    case phase::return_requested: return milestone::return_approved;
    case phase::return_rejected:
    case phase::returning: return milestone::return_cancelled;
    case phase::return_shipped: return milestone::returned;
    default: return milestone::received;
  }
}

}  // namespace resalehub::order
