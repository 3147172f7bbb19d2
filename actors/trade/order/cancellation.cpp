#include "actors/trade/order/cancellation.hpp"

#include <algorithm>

#include "actors/trade/order/order_address.hpp"
#include "actors/trade/order/order_amounts.hpp"
#include "base/variant.hpp"

namespace resalehub::order {
namespace {

bool is_cancellation_requested(const state& s) {
  return s.cancellation_request && !s.cancellation_request->is_declined && !was_sent(s);
}

std::string_view cause_of_automatic_cancellation(const state& s) {
  if (s.last_action == action<end_trade>) return "account_closed";
  if (was_sent(s) && s.disputes.empty()) return "not_delivered";
  return s.last_action == action<expire> ? "not_sent" : "withdrawn";
}

}  // namespace

void restrict_cancellation_actions(const state& s, std::vector<std::string>& names) {
  if (s.cancellation_request || was_sent(s)) std::erase(names, action<request_cancellation>);
  if (!is_cancellation_requested(s)) std::erase(names, action<decline_cancellation>);
}

bool is_cancellation_request_retry(const state& s, const command& c) {
  if (s.phase != phase::accepted || !s.cancellation_request) return false;
  return s.cancellation_request->is_declined ? is_one_of<decline_cancellation>(c)
                                             : is_one_of<request_cancellation>(c);
}

refusal handle(draft& d, const request_cancellation& c) {
  d.add(cancellation_request_changed{{.reason = c.body.reason, .requested_at = d.ctx.now}});
  return {};
}

refusal handle(draft& d, const decline_cancellation&) {
  cancellation_request_changed e{d.s.cancellation_request.value()};
  e.request.is_declined = true;
  d.add(e);
  return {};
}

refusal handle(draft& d, const cancel& c) {
  const bool claims_request = c.reason && *c.reason == cancel_reason::agreed;
  if (claims_request && d.who == role::seller && !d.s.cancellation_request)
    return invalid_field("/reason", code::out_of_range, "the buyer has not asked to cancel");
  if (awaits_replacement(d.s) && d.s.disputed_items != unrefunded_items(d.s)) {
    d.follow(milestone::dispute_ended);
    refund_disputed_items(d);
    return {};
  }
  if (c.reason) d.add(cancel_cause_noted{std::string{name_of(*c.reason)}});
  if (d.action == action<expire> && awaits_address(d.s))
    d.add(cancel_cause_noted{"address_not_corrected"});
  d.advance(milestone::cancelled);
  // Otherwise a buyer could take any item off sale for free.
  const bool restock = d.who == role::buyer || c.restock.value_or(true);
  refund_items(d, unrefunded_items(d.s), refundable(d.s), restock && !was_sent(d.s),
               refund_cause::cancelled);
  return {};
}

void apply_event(state& s, const cancellation_request_changed& e) {
  s.cancellation_request = e.request;
}
void apply_event(state& s, const cancel_cause_noted& e) { s.cancel_cause = e.cause; }

std::optional<cancellation_view> cancellation_view_of(const state& s) {
  const auto entry = std::ranges::find(s.history, milestone::cancelled, &history_entry::type);
  if (entry == s.history.end() || s.imported) return std::nullopt;
  cancellation_view out{.by = entry->by, .cause = "unstated"};
  if (s.cancel_cause) out.cause = *s.cancel_cause;
  else if (entry->by == role::system) out.cause = cause_of_automatic_cancellation(s);
  return out;
}

}  // namespace resalehub::order
