// The return of items, from the request to the refund.

#include <algorithm>
#include <set>

#include "actors/entity/refusals.hpp"
#include "actors/trade/order/order_amounts.hpp"
#include "actors/trade/order/order_draft.hpp"
#include "actors/trade/order/order_labels.hpp"
#include "actors/trade/order/order_restore.hpp"
#include "actors/trade/order/withdrawal.hpp"

namespace resalehub::order {
namespace {

/// From this many approvals on, a corrected address does not start the return again.
constexpr std::int64_t return_approvals_max = 10;

/// The postage of a return is priced for the countries between which the items have travelled.
bool is_in_third_country(const state& s, const user::address& to) {
  const auto& sold = s.details;
  if (!sold.terms.safeguards || !sold.address || sold.address->country == to.country) return false;
  std::set<std::string> origins;
  if (s.return_address && find_outbound_label(s) != nullptr)
    origins.insert(s.return_address->address.country.value);
  for (const auto& line : sold.lines)
    if (line.delivery && line.delivery->from) origins.insert(line.delivery->from->value);
  return !origins.empty() && !origins.contains(to.country.value);
}

refusal choose_return_address(draft& d, const user::address& to, const std::string& pointer) {
  TRY_VOID(user::check_address(to, pointer));
  if (is_in_third_country(d.s, to))
    return problem{code::validation_failed,
                   "a return must go to the country of the sender or of the buyer"}
        .with("reason", "return_country");
  const seller_address chosen{to};
  if (d.s.return_address != chosen) d.add(return_address_set{chosen});
  return {};
}

}  // namespace

void offer_return_address(draft& d, const std::optional<user::address>& saved) {
  if (saved && !d.s.return_address && d.s.details.delivery != shipping_method::pickup &&
      !is_in_third_country(d.s, *saved))
    d.add(return_address_set{{*saved}});
}

postage_payer payer_of_return(const state& s, const approval_body& approval) {
  if (s.latest_return.value().kind.value_or(return_kind::unwanted) == return_kind::unwanted)
    return approval.postage_paid_by.value_or(postage_payer::buyer);
  const bool is_denied = approval.postage_paid_by == postage_payer::buyer && approval.reason;
  return is_denied ? postage_payer::buyer : postage_payer::seller;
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
  return_changed e{{.items = std::move(items), .reason = c.body.reason.value, .kind = c.body.kind}};
  if (!photos.empty()) e.latest.photos = photos;
  // Returning unwanted items to a business is a withdrawal in all but name.
  if (c.body.kind && *c.body.kind == return_kind::unwanted && is_sold_by_business(d.s))
    e.latest.refund_due_at = d.ctx.now + withdrawal_refund_time;
  fit_return_label(d, e.latest);  // the seller sees its price before answering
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
  if (items != asked.items || (asked.kind && c.body.reason)) {
    return_changed e{asked};
    e.latest.declined = without(asked.items, items);
    e.latest.items = std::move(items);
    if (c.body.reason) e.latest.rejection = c.body.reason->value;
    d.add(std::move(e));
  }
  return start_return(d, payer_of_return(d.s, c.body));
}

/// The buyer's time to send the items starts again with the first address, or a corrected one.
refusal handle(draft& d, const set_return_address& c) {
  const auto earlier = d.s.return_address;
  const bool may_restart =
      lacks_return_address(d.s) &&
      (!earlier || count_of(d.s, milestone::return_approved) < return_approvals_max);
  TRY_VOID(choose_return_address(d, c.body.address, ""));
  if (may_restart && d.s.return_address != earlier) d.advance(milestone::return_approved);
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
  if (arrived != rest.items) {  // the receipt and the refund name only the arrived items
    return_changed e{rest};
    e.latest.items = arrived;
    d.add(std::move(e));
  }
  auto amount = refund_for_items(d.s, arrived);
  // The refund for the last items is all that is left, so it has counted a lost one already.
  if (arrived != unrefunded_items(d.s)) amount -= std::min(amount, lost_refund_of_return(d.s));
  d.advance(milestone::returned);
  refund_items(d, arrived, amount, c.body.restock, refund_cause::returned);
  rest.items = without(rest.items, arrived);
  const bool is_incomplete = !rest.items.empty();
  rest.items = together(rest.items, rest.declined);
  rest.declined.clear();
  if (rest.items.empty() || is_fully_refunded(d.s)) return {};
  d.add(return_changed{std::move(rest)});
  d.follow(is_incomplete ? milestone::return_incomplete : milestone::return_rejected);
  return {};
}

/// The outcome replaces an open return, so the dispute must not leave out any of its items.
refusal link_dispute(draft& d, const open_dispute& c) {
  dispute_linked e{.dispute = d.ctx.make_id<dispute_id>(d.s.id.slot)};
  if (c.lines && is_return_open(d.s))
    return invalid_field("/lines", code::validation_failed,
                         "a dispute during a return is about all items of that return");
  if (c.lines) {
    TRY(items, choose_items(unrefunded_items(d.s), c.lines));
    e.items = std::move(items);
  } else if (may_dispute_return_terms(d.s)) {
    e.items = together(d.s.latest_return.value().items, d.s.latest_return.value().declined);
  }
  d.add(std::move(e));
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
