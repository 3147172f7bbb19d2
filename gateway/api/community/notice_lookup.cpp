#include "gateway/api/community/notice_lookup.hpp"

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>

#include "actors/catalog/listing/listing.hpp"
#include "actors/community/notification_rules.hpp"
#include "actors/community/room.hpp"
#include "actors/extras/extra.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/order/order.hpp"
#include "base/encoding/format_codec.hpp"
#include "gateway/api/trade/contracts.hpp"

namespace resalehub {
namespace {

constexpr milliseconds lookup_time_max{2'000};

/// The entities to read for one notice. Each reply can name entities of a later member.
struct notice_lookup {
  const addressed_notice* of = nullptr;
  room_id room = {};
  dispute_id dispute = {};
  checkout_id checkout = {};
  order_id order_of_return = {};  ///< set if the notice may be about a return
  order_id order = {};
  listing_id listing = {};
  listing_id auction = {};
  user_id person = {};
  bool is_about_return = false;
  bool is_about_latest_return = false;
  bool has_title = false;
  bool has_later_parts = false;
  bool is_partial_withdrawal = false;
  std::optional<std::vector<order::line_quantity>> lines = {};  ///< if its step has named them
  notice_facts facts = {};
};

bool is_parcel_notice(const messaging::notice& one) { return one.name.starts_with("shipment."); }
bool is_refund_notice(const messaging::notice& one) {
  return one.name == "order.refund_requested" || one.name == "refund.succeeded";
}
bool is_withdrawal_receipt(const messaging::notice& one) {
  return one.name == "order.withdrawal_confirmed";
}
bool is_about_step(const messaging::notice& one, order::milestone step) {
  if (is_refund_notice(one)) return step == order::milestone::refund_requested;
  if (is_withdrawal_receipt(one)) return step == order::milestone::withdrawn;
  if (is_parcel_notice(one)) return step == order::milestone::return_approved;
  return one.name == "order." + std::string{name_of(step)};
}

notice_lookup start_lookup(const addressed_notice& one) {
  notice_lookup lookup{.of = &one};
  const auto& notice = one.notice;
  // An upgrade alone does not reword the notices of the data formats 5 and 6.
  if (is_json_object(notice.values)) return lookup;
  const auto fields = decode_any_format<messaging::notice_fields>(notice.values);
  if (!fields) return lookup;
  lookup.has_title = fields->title.has_value();
  lookup.has_later_parts = fields->has_later_parts.has_value();
  lookup.is_partial_withdrawal = fields->is_partial_withdrawal.has_value();
  lookup.listing = fields->listing_id.value_or(listing_id{});
  lookup.person = fields->person_id.value_or(user_id{});
  if (notice.name == "auction.ending") lookup.auction = lookup.listing;
  // The receipt of a withdrawal has the name of its reader.
  if (fields->variant.value_or("") == "withdrawn") lookup.person = one.reader;
  if (!lookup.listing.is_none()) return lookup;
  const auto linked = std::string_view{notice.link}.substr(notice.link.rfind('/') + 1);
  lookup.room = id_from_text<room_id>(linked).value_or(room_id{});
  lookup.dispute = id_from_text<dispute_id>(linked).value_or(dispute_id{});
  lookup.checkout = id_from_text<checkout_id>(linked).value_or(checkout_id{});
  lookup.order = id_from_text<order_id>(linked).value_or(order_id{});
  lookup.listing = id_from_text<listing_id>(linked).value_or(listing_id{});
  lookup.is_about_return = notice.name.starts_with("order.return");
  if (lookup.is_about_return || is_parcel_notice(notice) || is_refund_notice(notice) ||
      notice.name.starts_with("order.withdraw"))
    lookup.order_of_return = lookup.order;
  return lookup;
}

void add_notice_item(notice_lookup& to, const line_item& item, std::int64_t quantity) {
  if (to.facts.items.empty()) to.listing = item.listing_id;
  to.facts.items.push_back({.title = item.title, .quantity = quantity});
}

void take_facts(notice_lookup& to, const room::view& room) {
  for (const auto& member : room.participants)
    if (member != to.of->reader) to.person = member;
  to.listing = room.context.listing_id.value_or(listing_id{});
  to.order = room.context.order_id.value_or(order_id{});
}
void take_facts(notice_lookup& to, const dispute::view& dispute) {
  to.order = dispute.details.order_id;
  to.lines = dispute.details.lines;
}
void take_facts(notice_lookup& to, const checkout::view& purchase) {
  for (const auto& line : purchase.lines) add_notice_item(to, line.item, line.item.quantity);
  if (purchase.order_ids.size() == 1) to.person = purchase.lines.front().item.seller_id;
  auto& numbers = to.facts.order_numbers;
  for (const auto& id : purchase.order_ids)
    numbers += (numbers.empty() ? "" : ", ") + order_number_of(id);
}
/// The view of an order has only the items of its latest return, and after a partial arrival only
/// the rest of them.
void take_facts(notice_lookup& to, const std::vector<order::history_entry>& history) {
  using enum order::milestone;
  for (const auto& one : history) {
    if (one.occurred_at > to.of->at) break;
    if (is_about_step(to.of->notice, one.type)) to.lines = one.lines;
    if (is_refund_notice(to.of->notice) && one.type == refund_requested)
      to.is_about_return = one.cause == order::refund_cause::returned;
    if (is_parcel_notice(to.of->notice) &&
        (one.type == return_approved || one.type == dispute_ended))
      to.is_about_return = one.type == return_approved;
  }
  to.is_about_latest_return = to.is_about_return;
  for (std::size_t i = 1; i < history.size(); ++i) {
    const auto type = history[i].type;
    const bool is_rest = type == return_incomplete ||
                         (type == return_rejected && history[i - 1].type != return_requested);
    if (is_rest || (type == return_requested && history[i].occurred_at > to.of->at))
      to.is_about_latest_return = false;
  }
}
void take_label_facts(notice_lookup& to, const order::view& sold) {
  if (!to.has_later_parts || !sold.labels) return;
  if (sold.labels->withheld.amount > 0) to.facts.withheld = sold.labels->withheld;
  if (!is_parcel_notice(to.of->notice)) return;
  if (!to.is_about_return) {
    to.facts.label_price = sold.labels->price;
    to.facts.postage_paid_by = "order";
  } else if (to.is_about_latest_return && sold.return_ && sold.return_->postage_paid_by) {
    to.facts.label_price = sold.labels->return_price;
    to.facts.postage_paid_by = name_of(*sold.return_->postage_paid_by);
  }
}
void take_unsent_items(notice_lookup& to, const order::view& sold) {
  if (sold.status != order::phase::paid && sold.status != order::phase::accepted) return;
  for (const auto& line : sold.lines)
    if (const auto left = line.item.quantity - line.refunded_quantity; left > 0)
      to.facts.unsent_items.push_back({.title = line.item.title, .quantity = left});
}
void take_return_facts(notice_lookup& to, const order::view& sold) {
  if (const auto& back = sold.return_;
      to.is_about_latest_return && back && back->kind && back->reason) {
    to.facts.return_kind = name_of(*back->kind);
    if (to.of->notice.name == "order.return_approved" &&
        *back->kind == order::return_kind::faulty && back->rejection &&
        back->postage_paid_by == order::postage_payer::buyer)
      to.facts.return_kind = "denied";
  }
  if (!to.has_later_parts || !is_withdrawal_receipt(to.of->notice)) return;
  // The receipt has the name that the buyer has confirmed on the order's page.
  if (sold.fulfilment.address) to.facts.buyer_name = sold.fulfilment.address->name.value;
  else to.person = sold.buyer_id;
}
void take_named_lines(notice_lookup& to, const order::view& sold) {
  for (const auto& [id, quantity] : to.lines.value())
    if (const auto line = std::ranges::find(sold.lines, id, &order::sold_line::id);
        line != sold.lines.end())
      add_notice_item(to, line->item, quantity);
}
void take_facts(notice_lookup& to, const order::view& sold) {
  to.facts.order_numbers = order_number_of(sold.id);
  take_label_facts(to, sold);
  if (to.is_partial_withdrawal) take_unsent_items(to, sold);
  const bool is_seller = to.of->reader == sold.seller_id;
  to.person = is_seller ? sold.buyer_id : sold.seller_id;
  if (const auto& address = sold.fulfilment.address; address && is_seller) {
    to.facts.town = address->city.value;
    to.facts.country = address->country.value;
  }
  if (sold.labels && sold.labels->price.amount > 0) to.facts.postage = sold.labels->price;
  to.listing = sold.lines.front().item.listing_id;
  take_return_facts(to, sold);
  if (to.lines) return take_named_lines(to, sold);
  if (to.is_about_return && !to.is_about_latest_return) return;
  for (const auto& line : sold.lines) {
    auto quantity = to.is_about_latest_return ? line.return_quantity : line.item.quantity;
    if (to.of->notice.name == "order.return_requested") quantity += line.declined_quantity;
    if (quantity > 0) add_notice_item(to, line.item, quantity);
  }
}
void take_facts(notice_lookup& to, const listing::view& thing) {
  if (thing.details.images && !thing.details.images->empty())
    to.facts.picture = thing.details.images->front();
  if (!to.has_title && to.facts.items.empty())
    to.facts.items.push_back({.title = thing.details.title.value});
}
void take_facts(notice_lookup& to, const auctions::view& auction) {
  if (auction.status == auctions::stage::running && auction.my_bid)
    to.facts.is_leading = auction.my_bid->is_leading;
}
void take_facts(notice_lookup& to, const user::public_profile& person) {
  to.facts.name = person.display_name;
  if (to.person == to.of->reader) to.facts.buyer_name = person.display_name;
}

/// The e-mail that confirms an extra has the instructions on withdrawal, if there is such a right.
task<void> read_service_contract(loop_state& loop, notice_lookup& to) {
  const auto& link = to.of->notice.link;
  const auto id = id_from_text<extra_id>(link.substr(link.rfind('/') + 1));
  if (!id) co_return;
  auto query = request_to(*id, extra::read_withdrawal{}, to.of->reader, loop.shared.deadline());
  const auto terms = co_await loop.entities->call(std::move(query));
  if (terms) to.facts.service = service_contract{.extra = *id, .withdrawal_days = terms->days};
  else to.facts.lacks_contracts = terms.problem().retryable();
}

/// Asks each entity that a lookup has in `Member`, once for each reader.
template <class Query, auto Member, class Protocol = protocol_of<Query>>
task<void> read_for_lookups(loop_state& loop, std::vector<notice_lookup>& lookups,
                            steady_instant deadline) {
  std::vector<request_envelope> requests;
  std::vector<std::pair<notice_lookup*, std::size_t>> waiting;
  for (auto& one : lookups) {
    const entity_id target = one.*Member;
    if (target.is_none()) continue;
    std::size_t at = 0;
    while (at < requests.size() && (requests[at].to != target || requests[at].by != one.of->reader))
      ++at;
    if (at == requests.size())
      requests.push_back(
          request_to<Query, Protocol>(one.*Member, Query{}, one.of->reader, deadline));
    waiting.emplace_back(&one, at);
  }
  using reply = typename Protocol::template reply_to<Query>;
  const auto replies = co_await await_replies<reply>(loop.entities->send_all(std::move(requests)));
  for (const auto& [one, at] : waiting)
    if (replies[at]) take_facts(*one, *replies[at]);
}

task<void> look_up_facts_then(loop_state& loop, std::vector<addressed_notice> notices,
                              std::function<void(std::vector<notice_facts>)> done) {
  auto facts = co_await look_up_facts(loop, std::move(notices));
  done(std::move(facts));
}

}  // namespace

std::vector<addressed_notice> notices_of(const messaging::outgoing_message& message) {
  std::vector<addressed_notice> notices;
  for (const auto& one : message.notices)
    notices.push_back({.reader = message.recipient,
                       .notice = one,
                       .at = message.at,
                       .is_mail = message.channel == messaging::channel::email});
  return notices;
}

task<std::vector<notice_facts>> look_up_facts(loop_state& loop,
                                              std::vector<addressed_notice> notices) {
  std::vector<notice_lookup> all;
  for (const auto& one : notices) all.push_back(start_lookup(one));
  const auto until = loop.shared.ports.clock.steady_now() + lookup_time_max;
  co_await read_for_lookups<room::read, &notice_lookup::room>(loop, all, until);
  co_await read_for_lookups<dispute::read, &notice_lookup::dispute>(loop, all, until);
  co_await read_for_lookups<checkout::read, &notice_lookup::checkout>(loop, all, until);
  co_await read_for_lookups<order::read_history, &notice_lookup::order_of_return>(loop, all, until);
  co_await read_for_lookups<order::read, &notice_lookup::order>(loop, all, until);
  co_await read_for_lookups<listing::read, &notice_lookup::listing>(loop, all, until);
  co_await read_for_lookups<auctions::read_auction, &notice_lookup::auction, listing::protocol>(
      loop, all, until);
  co_await read_for_lookups<user::read_public_profile, &notice_lookup::person>(loop, all, until);
  for (auto& one : all) {
    if (one.of->is_mail && one.has_later_parts && one.of->notice.name == "extra.granted")
      co_await read_service_contract(loop, one);
    if (!one.of->is_mail || !confirms_contract(one.of->notice)) continue;
    auto contracts = co_await read_contracts(loop, one.of->reader, one.checkout);
    if (contracts) one.facts.contracts = *std::move(contracts);
    else one.facts.lacks_contracts = true;
  }
  std::vector<notice_facts> facts;
  for (auto& one : all) facts.push_back(std::move(one.facts));
  co_return facts;
}

fact_finder make_fact_finder(loop_state& loop) {
  return [&loop](const messaging::outgoing_message& message,
                 std::function<void(std::vector<notice_facts>)> done) {
    boost::asio::co_spawn(loop.executor,
                          look_up_facts_then(loop, notices_of(message), std::move(done)),
                          boost::asio::detached);
  };
}

}  // namespace resalehub
