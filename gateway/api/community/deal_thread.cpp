#include "gateway/api/community/deal_thread.hpp"

#include <algorithm>

#include "actors/community/dispute_evidence.hpp"
#include "actors/community/room.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/trade/order/order.hpp"
#include "gateway/api/catalog/questions.hpp"
#include "gateway/api/shared/screening.hpp"

namespace resalehub {
namespace {

constexpr std::uint32_t searched_orders_max = 20;  ///< for each of the two scans
constexpr std::uint32_t searched_questions_max = 50;

/// Adds the ids of the rows that `ids` does not have yet.
template <class Id>
void add_ids_of_rows(const std::vector<listed_row>& rows, std::vector<Id>& ids) {
  for (const auto& row : rows)
    if (const auto id = row_key::id_at_end<Id>(row.key); id && std::ranges::count(ids, *id) == 0)
      ids.push_back(*id);
}

/// Leaves out the entities that the caller may not see.
template <class View>
result<std::vector<View>> visible_views(std::vector<result<View>> replies) {
  std::vector<View> views;
  for (auto& one : replies) {
    if (one) views.push_back(*std::move(one));
    else if (one.problem().code != code::not_found) return std::move(one).problem();
  }
  return views;
}

/// An order does not report to a room, so that a purchase without a conversation costs no message.
/// So the orders are searched where they most likely are: among the buyer's latest ones, and among
/// the first ones since the room was opened.
task<result<std::vector<order_id>>> find_orders_of_room(const request_context& context,
                                                        const room::deals_response& room) {
  const scan latest{.index = order::buyer_orders_index(room.subject.buyer),
                    .limit = searched_orders_max,
                    .slot = room.subject.buyer.slot};
  auto ids = room.deals.orders;
  CO_TRY(rows, co_await context.read_rows(latest));
  add_ids_of_rows(rows, ids);
  if (rows.size() == searched_orders_max) {
    auto first = latest;
    first.to = row_key::newest_first(room.opened_at - milliseconds{1});
    first.descending = true;
    CO_TRY(earlier_rows, co_await context.read_rows(first));
    add_ids_of_rows(earlier_rows, ids);
  }
  auto replies = co_await context.call_each(ids, order::read{});
  CO_TRY(orders, visible_views(std::move(replies)));
  std::ranges::stable_sort(orders, {}, &order::view::placed_at);
  std::vector<order_id> found;
  for (const auto& one : orders)
    if (std::ranges::any_of(one.lines, [&](const order::sold_line& line) {
          return line.item.listing_id == *room.subject.listing;
        }))
      found.push_back(one.id);
  co_return found;
}

task<result<std::vector<question::view>>> find_questions_of_room(const request_context& context,
                                                                 const room::subject& about) {
  const scan latest{.index = question::listing_questions_index(*about.listing),
                    .limit = searched_questions_max,
                    .slot = about.listing->slot};
  CO_TRY(rows, co_await context.read_rows(latest));
  std::vector<question::question_id> ids;
  add_ids_of_rows(rows, ids);
  std::ranges::reverse(ids);
  auto replies = co_await context.call_each(ids, question::read{});
  CO_TRY(asked, visible_views(std::move(replies)));
  std::erase_if(asked,
                [&](const question::view& one) { return one.details.author.id != about.buyer; });
  co_return co_await hide_questions_of_fraud(context, std::move(asked));
}

/// Prefers a room in which somebody has written, and then the one that was active last.
bool is_less_used(const room::view& one, const room::view& other) {
  return std::pair{one.last_seq > 0, one.updated_at} <
         std::pair{other.last_seq > 0, other.updated_at};
}

}  // namespace

handler_result read_room_deal(request_context& context) {
  CO_TRY(id, context.path_id<room_id>());
  CO_TRY(linked, co_await context.call(id, room::read_deals{}));
  room_deal deal{.offer_ids = linked.deals.offers};
  if (linked.subject.order) {
    deal.order_ids.push_back(*linked.subject.order);
    co_return json_response(200, std::move(deal));
  }
  CO_TRY(orders, co_await find_orders_of_room(context, linked));
  CO_TRY(questions, co_await find_questions_of_room(context, linked.subject));
  deal.order_ids = std::move(orders);
  deal.questions = std::move(questions);
  co_return json_response(200, std::move(deal));
}

handler_result open_order_conversation(request_context& context) {
  CO_TRY(id, context.path_id<order_id>());
  CO_TRY(sold, co_await context.call(id, order::read{}));
  // Choosing among these rooms ensures that a dispute gets the conversation as its evidence.
  const auto candidates = dispute::evidence_rooms(sold, context.parts());
  auto replies = co_await context.call_each(candidates, room::read{});
  CO_TRY(rooms, visible_views(std::move(replies)));
  room::link_deal link{.listing = sold.lines.front().item.listing_id,
                       .buyer = sold.buyer_id,
                       .seller = sold.seller_id,
                       .order = id};
  if (rooms.empty()) {
    const auto partner = context.user() == sold.buyer_id ? sold.seller_id : sold.buyer_id;
    CO_TRY_VOID(co_await check_not_blocked(context, partner));
  } else {
    const auto chosen = *std::ranges::max_element(rooms, is_less_used);
    if (!chosen.context.listing_id) co_return json_response(200, chosen);
    link.listing = *chosen.context.listing_id;
  }
  const auto shared = room::derive_id(sold.buyer_id, link.listing, context.parts());
  auto request = context.gateway_request_to(shared, link);
  CO_TRY_VOID(co_await context.call(std::move(request)));
  CO_TRY(linked, co_await context.call(shared, room::read{}));
  co_return json_response(200, std::move(linked));
}

}  // namespace resalehub
