#include "actors/trade/order/withdrawal.hpp"

#include <algorithm>
#include <utility>

#include "actors/entity/refusals.hpp"
#include "actors/trade/order/bundle_recount.hpp"
#include "actors/trade/order/order_amounts.hpp"
#include "actors/trade/order/order_labels.hpp"
#include "actors/trade/order/order_restore.hpp"
#include "base/encoding/json.hpp"

namespace resalehub::order {
namespace {

/// Returns nothing before the receipt. An order that is received through a return or a dispute has
/// no such milestone; its period ends when it is completed.
std::optional<instant> end_of_withdrawal_period(const state& s) {
  if (const auto received_at = first_time_of(s, milestone::received))
    return *received_at + return_period(s) + s.lost_since_receipt.value_or(milliseconds{0});
  return s.phase == phase::received ? s.deadline : std::nullopt;
}

quantities limited_to_unrefunded(const state& s, quantities items) {
  const auto kept = unrefunded_items(s);
  for (auto& [number, quantity] : items) quantity = std::min(quantity, quantity_of(kept, number));
  std::erase_if(items, [](const auto& one) { return one.second <= 0; });
  return items;
}

/// The buyer can withdraw from each piece once.
quantities withdrawable_items(const state& s) {
  quantities items;
  for (const auto& line : s.details.lines) items[line.number] = line.item.quantity;
  for (const auto& one : s.withdrawals)
    for (const auto& [number, quantity] : one.items) items[number] -= quantity;
  return limited_to_unrefunded(s, std::move(items));
}

quantities items_of_waiting_withdrawals(const state& s) {
  quantities items;
  for (const auto& one : s.withdrawals) {
    if (!one.is_waiting) continue;
    for (const auto& [number, quantity] : one.items) items[number] += quantity;
  }
  return limited_to_unrefunded(s, std::move(items));
}

/// A parcel with a label may be waiting for its first scan, and the buyer may have the items that
/// the seller has to replace.
bool may_be_on_its_way(const state& s) {
  return awaits_replacement(s) || may_have_lost_shipment(s) ||
         (awaits_seller(s) && has_unscanned_label(s));
}

void take_withdrawal_row(draft& d, milestone type) {
  const auto to = table.next_phase(d.s.phase, action<withdrawal_carried_out>, role::system);
  d.add(withdrawal_carried_out{
      {.action = std::string{d.action}, .to = to.value(), .entry = d.entry(type)}});
}

/// A withdrawal that has waited could not be refused, so its refund may be too small for `recount`.
void refund_withdrawn_items(draft& d, const quantities& items, const bundle_recount& recount) {
  if (items == unrefunded_items(d.s)) take_withdrawal_row(d, milestone::cancelled);
  auto amount = refund_for_items(d.s, items);
  if (recount.cost > 0 && recount.cost <= amount) {
    amount -= recount.cost;
    d.add(bundle_recounted{recount.surcharges});
  }
  refund_items(d, items, amount, true, refund_cause::cancelled);
}

/// A request for a return keeps its items, its reason and its photos. The buyer pays even if it
/// claims a fault, because the seller has had no chance to deny that.
void approve_withdrawn_items(draft& d, const quantities& items, instant declared_at) {
  return_changed e{};
  if (d.s.phase == phase::return_requested) e.latest = d.s.latest_return.value();
  for (const auto& [number, quantity] : items)
    e.latest.items[number] = std::max(e.latest.items[number], quantity);
  e.latest.postage_paid_by = postage_payer::buyer;
  e.latest.is_withdrawal = true;
  const auto due = declared_at + withdrawal_refund_time;
  e.latest.refund_due_at = std::min(due, e.latest.refund_due_at.value_or(due));
  fit_return_label(d, e.latest);
  d.add(std::move(e));
  take_withdrawal_row(d, milestone::return_approved);
}

}  // namespace

bool is_sold_by_business(const state& s) {
  const auto& lines = s.details.lines;
  if (lines.empty()) return false;
  const auto& sold_as = lines.front().seller_terms;
  return sold_as && sold_as->kind == seller_kind::business;
}

milliseconds return_period(const state& s) {
  const auto& sold_as = s.details.lines.front().seller_terms;
  return sold_as ? sold_as->return_ms : s.details.terms.return_ms;
}

void restrict_by_seller_kind(const state& s, std::vector<std::string>& names) {
  if (!is_sold_by_business(s)) {
    std::erase(names, action<withdraw>);
    return;
  }
  if (withdrawable_items(s).empty()) std::erase(names, action<withdraw>);
  // A return that is asked for in time is a withdrawal in all but name, and the right is not the
  // buyer's to give up.
  std::erase(names, action<reject_return>);
  std::erase(names, action<waive_return>);
  // The end of a return has started the next one, which a retry of that command must not end.
  if (s.phase == phase::returning &&
      (s.last_action == action<receive_return> || s.last_action == action<cancel_return>))
    std::erase(names, s.last_action);
}

refusal handle(draft& d, const withdraw& c) {
  if (const auto end = end_of_withdrawal_period(d.s); end && d.ctx.now >= *end)
    return problem{code::invalid_transition, "the time for a withdrawal has ended"}
        .with("from", std::string{name_of(d.s.phase)})
        .with("ended_at", to_rfc3339(*end));
  const auto left = withdrawable_items(d.s);
  TRY(items, choose_items(left, c.body.lines));
  if (d.s.withdrawals.size() >= partial_withdrawals_max && items != left)
    return problem{code::limit_exceeded, "you can now only withdraw from all that is left"}.with(
        "max", std::int64_t{partial_withdrawals_max});
  if (!may_be_on_its_way(d.s) && recount_without(d.s, items).cost > refund_for_items(d.s, items))
    return problem{code::invalid_transition,
                   "without the bundle's discount, the other items would cost more than you have "
                   "paid: keep these pieces, or withdraw from all"}
        .with("from", std::string{name_of(d.s.phase)})
        .with("reason", "bundle_discount");
  auto entry = d.entry(milestone::withdrawn);
  entry.lines = d.named_lines(items);
  d.add(withdrawn{.entry = std::move(entry), .items = std::move(items)});
  if (!awaits_seller(d.s) || may_be_on_its_way(d.s)) offer_return_address(d, c.saved_address);
  return {};
}

void carry_out_withdrawals(draft& d) {
  if (d.s.withdrawals.empty() || !d.s.withdrawals.back().is_waiting) return;
  const auto items = items_of_waiting_withdrawals(d.s);
  if (items.empty() || is_fully_refunded(d.s)) return d.add(withdrawals_taken_up{});
  if (!table.next(d.s.phase, withdrawal_carried_out{}, role::system) || may_be_on_its_way(d.s))
    return;
  // A reported delivery may be wrong, and during a return the buyer could not dispute it.
  if (d.s.phase == phase::delivered && d.action != action<withdraw>) return;
  const auto recount = recount_without(d.s, items);
  const auto declared_at = std::ranges::find_if(d.s.withdrawals, &withdrawal::is_waiting)->at;
  d.add(withdrawals_taken_up{});
  // The history and the notices name the order as the cause, not the sender of this command.
  const auto sender = std::exchange(d.who, role::system);
  if (awaits_seller(d.s)) refund_withdrawn_items(d, items, recount);
  else approve_withdrawn_items(d, items, declared_at);
  d.who = sender;
}

instant deadline_of_sent_return(const state& s, const history_entry& sent) {
  const auto& back = s.latest_return.value();
  const auto travel_time = s.details.terms.receive_ms;
  const auto latest = sent.occurred_at + travel_time;
  const bool is_scanned = sent.by == role::system;
  if (!back.refund_due_at || (!is_scanned && !back.shipment.value().tracking_number)) return latest;
  const auto proved_at = is_scanned ? sent.occurred_at : sent.occurred_at + travel_time / 7;
  return std::clamp(*back.refund_due_at, proved_at, latest);
}

void apply_event(state& s, const withdrawn& e) {
  s.history.push_back(e.entry);
  s.withdrawals.push_back({.at = e.entry.occurred_at, .items = e.items});
}
void apply_event(state& s, const withdrawals_taken_up&) {
  for (auto& one : s.withdrawals) one.is_waiting = false;
}

std::optional<withdrawal_view> withdrawal_view_of(const state& s) {
  if (!is_sold_by_business(s)) return std::nullopt;
  withdrawal_view out{.ends_at = end_of_withdrawal_period(s),
                      .left = as_line_quantities(withdrawable_items(s)),
                      .declared = {},
                      .recounts_bundle = recounts_bundle(s)};
  for (const auto& one : s.withdrawals)
    out.declared.push_back({.declared_at = one.at,
                            .lines = as_line_quantities(one.items),
                            .is_waiting = one.is_waiting});
  return out;
}

withdrawal_data data_of_withdrawal(const state& s, const withdrawn& e, const event_data& order) {
  constexpr std::size_t named_lines_max = 20;
  withdrawal_data out{.order = order,
                      .order_number = order_number_of(s.id),
                      .withdrawn_items = {},
                      .withdrawn_at = e.entry.occurred_at};
  std::size_t named = 0;
  for (const auto& line : s.details.lines) {
    const auto quantity = quantity_of(e.items, line.number);
    if (quantity == 0 || ++named > named_lines_max) continue;
    if (named > 1) out.withdrawn_items += ", ";
    out.withdrawn_items += std::to_string(quantity) + " × " + line.item.title;
  }
  if (named > named_lines_max) out.withdrawn_items += ", …";
  return out;
}

}  // namespace resalehub::order
