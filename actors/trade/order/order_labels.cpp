#include "actors/trade/order/order_labels.hpp"

#include <algorithm>

#include "actors/catalog/delivery_ways.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/shipping/shipment.hpp"
#include "actors/trade/order/order_address.hpp"
#include "actors/trade/order/order_amounts.hpp"
#include "actors/trade/order/order_credit.hpp"
#include "actors/trade/order/order_shares.hpp"
#include "base/utf8.hpp"
#include "base/variant.hpp"

namespace resalehub::order {
namespace {

constexpr std::uint32_t label_attempts_max = 10;
/// Each change of the address allows one more.
constexpr std::uint32_t label_replacements_max = 2;
/// In multiples of `receive_ms` from the shipping. The shipment asks the carrier for no longer.
constexpr int delivery_wait_max = 8;
constexpr std::uint32_t outbound_label = 0;
constexpr std::size_t parcel_text_max = 60;

const label_link* find_label(const state& s, std::uint32_t number) {
  if (!s.labels) return nullptr;
  const auto found = s.labels->links.find(number);
  return found == s.labels->links.end() ? nullptr : &found->second;
}

/// Returns the number of the label of the latest return, if that return was approved.
std::optional<std::uint32_t> return_label_number(const state& s) {
  if (!s.latest_return || !s.latest_return->postage_paid_by) return std::nullopt;
  return static_cast<std::uint32_t>(count_of(s, milestone::return_approved));
}

const label_link* find_return_label(const state& s) {
  const auto number = return_label_number(s);
  return number ? find_label(s, *number) : nullptr;
}

bool may_buy_label(const label_link* link) {
  if (link == nullptr) return true;
  const auto& reported = link->reported;
  // A carrier may take two weeks to confirm a cancellation that it has accepted.
  if (link->is_replaced)
    return reported.phase == shipment::phase::voided || reported.is_void_accepted.has_value();
  return reported.phase == shipment::phase::failed && !link->is_given_up &&
         link->attempts < label_attempts_max;
}

std::uint32_t count_replaced_labels(const state& s) {
  std::uint32_t count = 0;
  while (find_label(s, first_replaced_label + count) != nullptr) ++count;
  return count;
}

bool is_label_waiting(const label_link* link) {
  return link != nullptr && !link->is_given_up &&
         (link->reported.phase == shipment::phase::buying ||
          link->reported.phase == shipment::phase::ready);
}

/// Returns the label whose scans move the order. After a dispute, another parcel may be on its way.
const label_link* followed_label(const state& s) {
  const auto* link = find_label(s, outbound_label);
  return link != nullptr && link->is_followed && s.disputes.empty() ? link : nullptr;
}

bool ends_if_parcel_comes_back(const state& s) {
  return followed_label(s) != nullptr && (s.phase == phase::shipped || s.phase == phase::delivered);
}

bool is_label_needed(const state& s, std::uint32_t number) {
  if (number == outbound_label) return awaits_seller(s) && !was_sent(s);
  return s.phase == phase::returning && number == return_label_number(s);
}

bool may_replace_label(const state& s) {
  const auto* link = find_label(s, outbound_label);
  return link != nullptr && is_label_needed(s, outbound_label) && !link->is_replaced &&
         link->reported.phase != shipment::phase::failed &&
         count_replaced_labels(s) < label_replacements_max + count_address_changes(s);
}

/// Returns true if the obstacle to a label that the seller has asked for is gone.
bool is_new_label_due(const state& s) {
  const auto* link = find_label(s, outbound_label);
  return link != nullptr && is_label_needed(s, outbound_label) && may_buy_label(link) &&
         (link->is_replaced || is_outdated(s, *link));
}

void store_label(draft& d, std::uint32_t number, const label_link& link) {
  labels_changed e{d.s.labels.value_or(label_state{})};
  if (!d.s.labels) e.labels.pays_outbound_last = true;
  e.labels.links[number] = link;
  if (d.s.labels != e.labels) d.add(std::move(e));
}

/// Makes the label with this number, or a new one, the label for the way to the buyer.
void swap_outbound_label(draft& d, std::uint32_t number) {
  labels_changed e{d.s.labels.value()};
  auto& links = e.labels.links;
  links.try_emplace(number, label_link{.id = shipment::derive_id(d.s.id, number)});
  std::swap(links.at(outbound_label), links.at(number));
  d.add(std::move(e));
}

void buy_label(draft& d, std::uint32_t number, bool is_paid_by_buyer) {
  const auto* earlier = find_label(d.s, number);
  auto link = earlier != nullptr ? *earlier : label_link{.id = shipment::derive_id(d.s.id, number)};
  link.reported.phase = shipment::phase::buying;
  link.reported.fault.reset();
  if (d.s.address_changes) link.address_changes = count_address_changes(d.s);
  link.is_paid_by_buyer = is_paid_by_buyer;
  ++link.attempts;
  const auto& sold = d.s.details;
  shipment::buy wanted{.details = {.order = d.s.id,
                                   .buyer = sold.buyer,
                                   .seller = sold.seller,
                                   .title = sold.lines.front().item.title,
                                   .is_return = number != outbound_label,
                                   .buyer_address = sold.address.value(),
                                   .seller_address = {d.s.return_address.value().address},
                                   .terms = sold.label.value(),
                                   .currency = sold.total.currency,
                                   .silence_ms = sold.terms.receive_ms,
                                   .emails = d.s.emails},
                       .attempt = link.attempts};
  if (wanted.details.is_return) {
    wanted.details.title = title_of(d.s, as_line_quantities(d.s.latest_return.value().items));
    wanted.details.terms.pickup_point.reset();
    if (const auto& smaller = d.s.latest_return.value().label) {
      wanted.details.terms = smaller->parcel;
      link.price = smaller->price;
    }
  }
  d.add_effect(send_to(link.id, wanted));
  store_label(d, number, link);
}

void give_up_label(draft& d, std::uint32_t number, label_link link) {
  link.is_given_up = true;
  d.add_effect(send_to(link.id, shipment::void_label{}));
  store_label(d, number, link);
}

parcel parcel_with(const label_link& link) {
  const auto& reported = link.reported;
  parcel sent{.carrier = std::string{utf8_prefix(reported.carrier, parcel_text_max)}};
  if (!reported.tracking_number.empty() && reported.tracking_number.size() <= parcel_text_max)
    sent.tracking_number = reported.tracking_number;
  return sent;
}

/// Takes one of the table's rows for `advanced`.
void take_parcel_step(draft& d, phase to, milestone type) {
  d.add(advanced{.action = std::string{d.action}, .to = to, .entry = d.entry(type)});
}

/// The sender has reported a parcel with `ship` or `ship_return`. Returns true if it has the label,
/// which must then not be voided.
bool adopt_label(draft& d, std::uint32_t number, const parcel& sent) {
  const auto* found = find_label(d.s, number);
  if (found == nullptr) return false;
  auto link = *found;
  if (is_label_waiting(&link) && sent.tracking_number &&
      sent.tracking_number->value == link.reported.tracking_number)
    link.is_followed = true;
  store_label(d, number, link);
  return link.is_followed;
}

/// Ends the tracking of a label whose recipient has confirmed the receipt with this decision.
void report_receipt(const state& before, draft& d) {
  const label_link* link = nullptr;
  if (d.action == action<confirm_receipt> && d.s.phase != before.phase) link = followed_label(d.s);
  if (d.action == action<receive_return> && before.phase == phase::return_shipped)
    link = find_return_label(before);
  if (link == nullptr || !link->is_followed || link->reported.phase == shipment::phase::delivered)
    return;
  d.add_effect(send_to(link->id, shipment::note_receipt{}));
}

}  // namespace

const label_link* find_outbound_label(const state& s) { return find_label(s, outbound_label); }

bool follows_label(const state& s) { return followed_label(s) != nullptr; }

void restrict_label_actions(const state& s, role who, std::vector<std::string>& names) {
  const bool offers_labels = s.details.label && s.details.address;
  const auto* outbound = find_label(s, outbound_label);
  if (!offers_labels || !is_label_needed(s, outbound_label) || !may_buy_label(outbound))
    std::erase(names, action<request_label>);
  if (!is_label_waiting(outbound) || !is_label_needed(s, outbound_label))
    std::erase(names, action<cancel_label>);
  if (!may_replace_label(s)) std::erase(names, action<replace_label>);
  if (!offers_labels || !s.return_address || !return_label_number(s) ||
      !may_buy_label(find_return_label(s)))
    std::erase(names, action<request_return_label>);
  if (!offers_labels) return;
  if (is_label_waiting(find_return_label(s))) std::erase(names, action<set_return_address>);
  if (const auto* link = followed_label(s);
      who == role::seller && link != nullptr && shipment::is_scanned(link->reported.phase))
    std::erase(names, action<mark_delivered>);
}

bool is_label_retry(const state& s, const command& c) {
  if (is_one_of<request_return_label>(c))
    return s.phase == phase::returning && is_label_waiting(find_return_label(s));
  const auto* link = find_label(s, outbound_label);
  if (link == nullptr || s.phase != phase::accepted) return false;
  if (const auto* one = std::get_if<replace_label>(&c))
    return std::ranges::any_of(s.labels.value().links, [&](const auto& known) {
      return known.second.id == one->body.shipment_id && known.second.is_replaced;
    });
  return is_one_of<cancel_label>(c) ? link->is_given_up : is_label_waiting(link);
}

bool has_unscanned_label(const state& s) { return is_label_waiting(find_label(s, outbound_label)); }

bool has_return_label(const state& s) { return !may_buy_label(find_return_label(s)); }

bool awaits_label_payer(const state& s) {
  const auto* link = find_label(s, outbound_label);
  return link != nullptr && link->awaits_payer.has_value();
}

bool is_return_address_refused(const state& s) {
  const auto* link = s.phase == phase::returning ? find_return_label(s) : nullptr;
  return link != nullptr && link->reported.fault &&
         link->reported.fault->side == carrier_port::parcel_side::recipient;
}

bool is_return_undelivered(const state& s) {
  if (is_return_address_refused(s)) return true;
  const auto* link = s.phase == phase::return_shipped ? find_return_label(s) : nullptr;
  if (link == nullptr || !link->is_followed) return false;
  const auto status = link->reported.phase;
  // After a withdrawal, the business bears the risk of the way back (§ 355(3) BGB).
  if (s.latest_return.value().refund_due_at && shipment::is_scanned(status))
    return status == shipment::phase::returned;
  return status == shipment::phase::returned ||
         (s.details.terms.safeguards && status != shipment::phase::delivered);
}

std::int64_t price_of_label(const state& s, const label_link& link) {
  return link.price.value_or(s.details.delivery_fee);
}

std::int64_t price_of_return_label(const state& s) {
  const bool is_smaller = s.latest_return && s.latest_return->label;
  return is_smaller ? s.latest_return->label->price : s.details.delivery_fee;
}

/// The table may have changed since the purchase, so the label never costs more than that one.
void fit_return_label(const draft& d, return_case& approved) {
  const auto& sold = d.s.details;
  // A client that names no kind may count on the price of the first label.
  if ((!sold.terms.safeguards && !approved.kind) || !sold.label || !sold.address) return;
  std::vector<delivery_item> items;
  for (const auto& line : sold.lines)
    if (const auto quantity = quantity_of(approved.items, line.number); quantity > 0)
      items.push_back(
          {.terms = line.delivery, .quantity = quantity, .category = line.category.value_or("")});
  const auto ways = find_delivery_ways(d.ctx.settings.get(), items, sold.total.currency,
                                       sold.address->country.value);
  approved.label.reset();
  // All pieces need the first parcel again, whose size the seller may have chosen.
  if (d.s.refunded_items.empty() && approved.items == unrefunded_items(d.s)) return;
  if (!ways.parcel || ways.options.empty()) return;
  const auto price = ways.options.front().price.value.amount;
  if (price < sold.delivery_fee && ways.parcel->weight_g < sold.label->weight_grams)
    approved.label = smaller_label{.parcel = label_terms_of(*ways.parcel), .price = price};
}

bool is_parcel_lost(const state& s) {
  const auto* link = followed_label(s);
  return s.phase == phase::shipped && link != nullptr &&
         link->reported.phase == shipment::phase::lost;
}

bool postpone_receipt(draft& d) {
  const auto* link = followed_label(d.s);
  if (d.s.phase != phase::shipped || link == nullptr || !has_format<10>(d.ctx.format)) return false;
  if (link->reported.phase != shipment::phase::in_transit || !link->reported.has_failed_delivery)
    return false;
  const auto wait = d.s.details.terms.receive_ms;
  const auto deadline = d.s.deadline.value();
  const auto shipped_at = first_time_of(d.s, milestone::shipped);
  if (!shipped_at || deadline >= *shipped_at + wait * delivery_wait_max) return false;
  d.add(receipt_postponed{deadline + wait});
  return true;
}

void apply_event(state& s, const labels_changed& e) {
  s.labels = e.labels;
  // The reminder says that the order will count as received.
  if (is_parcel_lost(s)) s.reminder.reset();
}

void note_label_emails(draft& d, const command& c) {
  since_format<8, label_emails> emails;
  if (const auto* one = std::get_if<request_label>(&c)) emails = one->emails;
  if (const auto* one = std::get_if<request_return_label>(&c)) emails = one->emails;
  if (emails && emails != d.s.emails) d.add(emails_noted{*emails});
}

/// It also accepts the order, so that the buyer cannot cancel while the parcel waits for a scan.
refusal handle(draft& d, const request_label& c) {
  TRY_VOID(user::check_address(c.body.from, ""));
  if (const seller_address from{c.body.from}; d.s.return_address != from)
    d.add(return_address_set{from});
  if (d.s.phase == phase::paid) d.advance(milestone::accepted);
  if (const auto* old = find_outbound_label(d.s); old != nullptr && old->is_replaced)
    swap_outbound_label(d, first_replaced_label + count_replaced_labels(d.s));
  buy_label(d, outbound_label, false);
  return {};
}

refusal handle(draft& d, const cancel_label&) {
  give_up_label(d, outbound_label, d.s.labels.value().links.at(outbound_label));
  return {};
}

refusal handle(draft& d, const replace_label& c) {
  if (is_label_retry(d.s, c)) return {};
  auto link = d.s.labels.value().links.at(outbound_label);
  if (link.id != c.body.shipment_id)
    return invalid_field("/shipment_id", code::out_of_range, "is not the label of this order");
  if (const auto& from = c.body.from) {
    TRY_VOID(user::check_address(*from, "/from"));
    d.add(return_address_set{{*from}});
  }
  link.is_replaced = true;
  give_up_label(d, outbound_label, link);
  return {};
}

refusal handle(draft& d, const request_return_label&) {
  buy_label(d, return_label_number(d.s).value(),
            d.s.latest_return.value().postage_paid_by == postage_payer::buyer);
  return {};
}

bool follow_shipment(draft& d, const report_shipment& report) {
  if (!d.s.labels) return false;
  const auto& links = d.s.labels->links;
  const auto found =
      std::ranges::find_if(links, [&](const auto& one) { return d.ctx.caller == one.second.id; });
  if (found == links.end() || report.version <= found->second.reported.version) return false;
  auto number = found->first;
  auto link = found->second;
  // The parcel has left with a replaced label after all, so `update_labels` voids the newer one.
  if (number >= first_replaced_label && shipment::is_scanned(report.phase) &&
      is_label_needed(d.s, outbound_label))
    swap_outbound_label(d, std::exchange(number, outbound_label));
  const bool was_used = link.is_used();
  link.reported = report;
  const bool has_come_back = report.phase == shipment::phase::returned;
  // The sender chooses the address to which a parcel comes back, so that way is carriage, too.
  const bool is_way_back_free = !d.s.details.terms.safeguards;
  link.was_undelivered |= has_come_back ? is_way_back_free : report.phase == shipment::phase::lost;
  if (report.phase == shipment::phase::delivered && d.s.phase != phase::cancelled)
    link.was_undelivered = false;
  const bool has_left = shipment::is_scanned(report.phase) && is_label_needed(d.s, number);
  link.is_followed |= has_left;
  if (has_come_back && number == outbound_label && link.is_followed && !link.was_undelivered)
    link.awaits_payer = true;
  store_label(d, number, link);
  const bool is_excused = number == outbound_label && link.was_undelivered;
  if (!was_used && link.is_used() && !link.is_followed && !link.is_paid_by_buyer && !is_excused)
    d.add(cancelled_label_used{price_of_label(d.s, link)});

  if (number != outbound_label) {
    if (has_left) {
      return_changed e{d.s.latest_return.value()};
      e.latest.shipment = parcel_with(link);
      d.add(std::move(e));
      take_parcel_step(d, phase::return_shipped, milestone::return_shipped);
    }
    if (has_come_back && number == return_label_number(d.s)) end_undelivered_return(d);
    return false;
  }
  if (has_left) {
    d.add(shipment_recorded{parcel_with(link)});
    take_parcel_step(d, phase::shipped, milestone::shipped);
  }
  if (followed_label(d.s) == nullptr) return false;
  if (report.phase == shipment::phase::delivered && d.s.phase == phase::shipped)
    take_parcel_step(d, phase::delivered, milestone::delivered);
  if (!has_come_back || link.awaits_payer || !ends_if_parcel_comes_back(d.s)) return false;
  end_undelivered(d);
  return true;
}

bool assign_unaccepted_parcel(draft& d, bool has_credit) {
  auto link = d.s.labels.value().links.at(outbound_label);
  const bool ends = ends_if_parcel_comes_back(d.s);
  link.awaits_payer.reset();
  link.is_paid_by_buyer = !has_credit && ends && refundable(d.s) >= price_of_label(d.s, link);
  link.was_undelivered = has_credit || link.is_paid_by_buyer;
  store_label(d, outbound_label, link);
  d.who = role::saga;
  if (ends) end_undelivered(d);
  return ends;
}

void end_undelivered(draft& d) { take_parcel_step(d, phase::cancelled, milestone::cancelled); }

/// The buyer may have the items, or the seller may have refused the parcel. So the return counts as
/// rejected, and the buyer can dispute that.
bool end_undelivered_return(draft& d) {
  if (!is_return_undelivered(d.s)) return false;
  d.follow(milestone::return_undelivered);
  return true;
}

std::int64_t withholdable_part(const state& s, std::int64_t amount) {
  if (!s.details.terms.safeguards || !s.labels) return amount;
  auto left = refundable(s);
  for (const auto& [number, link] : s.labels->links)
    if (!link.is_paid_by_buyer && link.may_cost()) left -= price_of_label(s, link);
  return std::min(std::max<std::int64_t>(left, 0), amount);
}

std::int64_t withhold_return_postage(draft& d, std::int64_t amount, refund_cause cause) {
  const auto* outbound = find_label(d.s, outbound_label);
  const bool pays_for_labels = cause == refund_cause::returned || cause == refund_cause::dispute ||
                               (outbound != nullptr && outbound->is_paid_by_buyer);
  if (!d.s.labels || !pays_for_labels) return amount;
  labels_changed e{*d.s.labels};
  auto owed = -e.labels.withheld;
  for (const auto& [number, link] : e.labels.links)
    if (link.is_paid_by_buyer && link.is_used()) owed += price_of_label(d.s, link);
  const auto kept = std::min(owed, withholdable_part(d.s, amount));
  if (kept <= 0) return amount;
  e.labels.withheld += kept;
  d.add(std::move(e));
  return amount - kept;
}

void update_labels(const state& before, draft& d) {
  if (!d.s.details.label) return;
  if (!before.shipment && d.s.shipment && !adopt_label(d, outbound_label, *d.s.shipment)) {
    labels_changed e{d.s.labels.value_or(label_state{})};
    e.labels.is_sent_without_label = true;
    d.add(std::move(e));
  }
  if (!d.s.labels) return;
  if (const auto number = return_label_number(d.s);
      number && before.phase == phase::returning && d.s.phase == phase::return_shipped)
    adopt_label(d, *number, d.s.latest_return.value().shipment.value());

  const auto links = d.s.labels->links;
  for (const auto& [number, link] : links)
    if (!link.is_given_up && !link.is_used() && !is_label_needed(d.s, number))
      give_up_label(d, number, link);
  report_receipt(before, d);
  follow_label_address(d);
  if (is_new_label_due(d.s) && !is_new_label_due(before)) buy_due_label(d);
}

std::optional<labels_view> labels_view_of(const state& s, role who) {
  if (!s.details.label) return std::nullopt;
  const auto unit = s.details.total.currency;
  const auto shown = [](const label_link* link) -> std::optional<label_view> {
    if (link == nullptr) return std::nullopt;
    // The shipment has not answered yet, but the label must not be printed any more.
    auto status = link->reported.phase;
    if (link->is_given_up &&
        (status == shipment::phase::buying || status == shipment::phase::ready))
      status = shipment::phase::voiding;
    return label_view{.shipment_id = link->id, .status = status, .fault = link->reported.fault};
  };
  labels_view out{.parcel = *s.details.label,
                  .price = {s.details.delivery_fee, unit},
                  .outbound = shown(find_label(s, outbound_label)),
                  .return_ = shown(find_return_label(s)),
                  .withheld = {withheld_postage(s), unit}};
  if (return_label_number(s) || s.phase == phase::return_requested)
    out.return_price = money{price_of_return_label(s), unit};
  if (out.outbound && is_label_needed(s, outbound_label)) {
    const auto& link = s.labels.value().links.at(outbound_label);
    out.outbound->is_outdated = is_outdated(s, link);
    out.outbound->is_being_replaced =
        is_new_label_due(s) ? s.credit && s.credit->asked : link.is_replaced.has_value();
  }
  if (const auto waiting = refunds_without_credit(s)) out.waiting_refund = money{waiting, unit};
  if (who == role::buyer) return out;
  const auto shares = ledger::shares_of(sale_of(s));
  const auto withheld = posted_withheld_postage(s);
  out.postage = money{shares.postage_held + shares.postage - shares.postage_debt - withheld, unit};
  out.from_balance = money{shares.postage_debt, unit};
  return out;
}

}  // namespace resalehub::order
