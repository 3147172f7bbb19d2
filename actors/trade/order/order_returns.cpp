// The return of items, from the request to the refund.

#include <algorithm>

#include "actors/entity/refusals.hpp"
#include "actors/trade/order/order_amounts.hpp"
#include "actors/trade/order/order_draft.hpp"
#include "actors/trade/order/order_labels.hpp"
#include "actors/trade/order/withdrawal.hpp"

namespace resalehub::order {
namespace {

refusal choose_return_address(draft& d, const user::address& to, const std::string& pointer) {
  TRY_VOID(user::check_address(to, pointer));
  const seller_address chosen{to};
  if (d.s.return_address != chosen) d.add(return_address_set{chosen});
  return {};
}

}  // namespace

void offer_return_address(draft& d, const std::optional<user::address>& saved) {
  if (saved && !d.s.return_address && d.s.details.delivery != shipping_method::pickup)
    d.add(return_address_set{{*saved}});
}

refusal start_return(draft& d, postage_payer payer) {
  return_changed e{*d.s.latest_return};
  e.latest.postage_paid_by = payer;
  fit_return_label(d, e.latest);
  d.add(std::move(e));
  return d.advance(milestone::return_approved);
}

refusal handle(draft& d, const request_return& c) {
  const auto photos = c.body.photos.value_or(std::vector<picture_id>{});
  TRY_VOID(dispute::check_photos(photos));
  TRY(items, choose_items(unrefunded_items(d.s), c.body.lines));
  return_changed e{{.items = std::move(items), .reason = c.body.reason.value}};
  if (!photos.empty()) e.latest.photos = photos;
  d.add(std::move(e));
  offer_return_address(d, c.saved_address);
  return d.advance(milestone::return_requested);
}

refusal handle(draft& d, const approve_return& c) {
  const auto asked = *d.s.latest_return;
  TRY(items, choose_items(asked.items, c.body.lines));
  if (items != asked.items && is_sold_by_business(d.s))
    return invalid_field("/lines", code::validation_failed,
                         "a business must take back all items that the buyer returns in time");
  if (c.body.address) TRY_VOID(choose_return_address(d, *c.body.address, "/address"));
  offer_return_address(d, c.saved_address);
  if (items != asked.items) {
    return_changed e{asked};
    e.latest.declined = without(asked.items, items);
    e.latest.items = std::move(items);
    if (c.body.reason) e.latest.rejection = c.body.reason->value;
    d.add(std::move(e));
  }
  return start_return(d, c.body.postage_paid_by.value_or(postage_payer::buyer));
}

/// The buyer's time to send the items starts again with the first address.
refusal handle(draft& d, const set_return_address& c) {
  const bool was_missing = lacks_return_address(d.s);
  TRY_VOID(choose_return_address(d, c.body.address, ""));
  if (was_missing) d.advance(milestone::return_approved);
  return {};
}

refusal handle(draft& d, const cancel_return&) { return d.advance(milestone::return_cancelled); }

refusal handle(draft& d, const reject_return& c) {
  return_changed e{*d.s.latest_return};
  e.latest.rejection = c.body.reason.value;
  d.add(std::move(e));
  return d.advance(milestone::return_rejected);
}

refusal handle(draft& d, const ship_return& c) {
  return_changed e{*d.s.latest_return};
  e.latest.shipment = c.body;
  d.add(std::move(e));
  return d.advance(milestone::return_shipped);
}

/// Items that have not arrived or were declined stay in the return, which counts as rejected for
/// them. So the buyer can dispute the seller's count and the seller's answer.
refusal handle(draft& d, const receive_return& c) {
  auto rest = *d.s.latest_return;
  TRY(arrived, choose_items(rest.items, c.body.lines));
  d.advance(milestone::returned);
  refund_items(d, arrived, refund_for_items(d.s, arrived), c.body.restock, refund_cause::returned);
  rest.items = without(rest.items, arrived);
  const bool is_incomplete = !rest.items.empty();
  for (const auto& [number, quantity] : rest.declined) rest.items[number] += quantity;
  rest.declined.clear();
  if (rest.items.empty() || is_fully_refunded(d.s)) return {};
  d.add(return_changed{std::move(rest)});
  d.follow(is_incomplete ? milestone::return_incomplete : milestone::return_rejected);
  return {};
}

void add_return_to_evidence(const state& s, dispute::open& opening) {
  const auto photos = return_photos(s);
  if (photos.empty() || !is_return_open(s)) return;
  for (const auto& one : photos)
    opening.photos.push_back({.picture = one, .statement = opening.conversation.size()});
  const auto request = std::find_if(
      s.history.rbegin(), s.history.rend(),
      [](const history_entry& one) { return one.type == milestone::return_requested; });
  opening.conversation.push_back({.by = role::buyer,
                                  .text = s.latest_return->reason.value_or(""),
                                  .created_at = request->occurred_at});
}

}  // namespace resalehub::order
