#include "actors/trade/checkout/checkout_adoption.hpp"

#include "actors/entity/row_key.hpp"
#include "actors/trade/past_lines.hpp"

namespace resalehub::checkout {
namespace {

/// The saga relies on what `start` ensures.
std::optional<problem> check_can_go_on(const purchase& contents) {
  std::set<listing_id> listings;
  for (const auto& line : contents.lines)
    if (!listings.insert(line.item.listing_id).second || line.number != listings.size() ||
        line.item.seller_id == contents.buyer)
      return invalid_field("/lines", code::validation_failed,
                           "must be numbered from 1, each with another listing of another person");
  if (contents.total.amount > money_amount_max)
    return invalid_field("/total", code::out_of_range, "is too high for an open checkout");
  return std::nullopt;
}

}  // namespace

std::optional<problem> check_past_checkout(const checkout_id& id, const past_checkout& past) {
  const auto& contents = past.purchase;
  if (id.slot != contents.buyer.slot)
    return invalid_field("/id", code::validation_failed, "must have the slot of the buyer");
  if (contents.started_at < instant{})
    return invalid_field("/created_at", code::out_of_range, "must not be before 1970");
  TRY_VOID(check_past_lines(contents.lines, contents.total.currency));
  if (sum_line_totals(contents.lines) != contents.total)
    return invalid_field("/total", code::validation_failed, "must be the sum of the lines");
  const bool is_completed = past.status == phase::completed;
  if (past.group.has_value() != is_completed || past.orders.empty() == is_completed)
    return invalid_field("/orders", code::validation_failed,
                         "and order_group_id belong to a completed checkout, and only to that");
  if (past.status == phase::open) return check_can_go_on(contents);
  if (is_completed || past.status == phase::expired || past.status == phase::cancelled)
    return std::nullopt;
  return invalid_field("/status", code::validation_failed, "is not possible for a past checkout");
}

result<decision<event>> handle(const state& s, const adopt& c, const context& ctx) {
  decision<event> d{.reply = empty_reply()};
  if (s.phase != phase::absent) return d;
  const checkout_id id{ctx.self};
  const auto& contents = c.past.purchase;
  TRY_VOID(check_past_checkout(id, c.past));
  if (c.past.status == phase::open)
    d.events.emplace_back(
        adopted_open{.id = id, .purchase = contents, .first_version = c.first_version});
  else d.events.emplace_back(adopted{.id = id, .past = c.past, .first_version = c.first_version});
  d.effects.emplace_back(store_row{.index = buyer_checkouts_index(contents.buyer),
                                   .key = row_key::newest_first(contents.started_at, id),
                                   .value = {}});
  d.reply.created = true;
  return d;
}

void apply_event(state& s, const adopted& e) {
  s.id = e.id;
  s.purchase = e.past.purchase;
  s.phase = e.past.status;
  s.expires_at = e.past.expires_at;
  s.group = e.past.group;
  s.orders = e.past.orders;
  s.is_imported = true;
}

void apply_event(state& s, const adopted_open& e) {
  s.id = e.id;
  s.purchase = e.purchase;
  s.phase = phase::open;
}

}  // namespace resalehub::checkout
