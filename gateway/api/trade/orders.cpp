#include "actors/entity/refusals.hpp"
#include "actors/money/payment.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/order/order.hpp"
#include "gateway/api/shared/strangers.hpp"
#include "gateway/api/trade/order_parcels.hpp"
#include "gateway/api/trade/order_records.hpp"
#include "gateway/api/trade/own_orders.hpp"
#include "gateway/api/trade/seller_kinds.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

handler_result list_order_events(request_context& context) {
  CO_TRY(id, context.path_id<order_id>());
  CO_TRY(history, co_await context.call(id, order::read_history{}));
  std::vector<document_ptr> items;
  for (const auto& entry : history) items.push_back(to_document(entry));
  co_return list_response(context, items, {});
}

//! The orders that one checkout has made.
struct order_group_view {
  order_group_id id;                   //!< Names the group.
  resalehub::checkout_id checkout_id;  //!< The checkout that made it.
  std::vector<order::view> orders;     //!< One order for each seller.
  money total;                         //!< The sum of the orders.
};
RESALEHUB_DESCRIBE(order_group_view, id, checkout_id, orders, total)

handler_result read_order_group(request_context& context) {
  CO_TRY(id, context.path_id<order_group_id>());
  CO_TRY(bought, co_await context.call(order::checkout_of(id), checkout::read{}));
  if (!bought.order_group_id) co_return entity_not_found();
  auto orders = co_await context.call_each(bought.order_ids, order::read{});
  order_group_view group{.id = id,
                         .checkout_id = bought.id,
                         .orders = {},
                         .total = bought.totals.total};
  for (auto& one : orders) {
    CO_TRY(sold, std::move(one));
    group.orders.push_back(std::move(sold));
  }
  co_return json_response(200, std::move(group));
}

handler_result hand_over_order(request_context& context, const order::hand_over_body& body) {
  CO_TRY(id, context.path_id<order_id>());
  const order::hand_over command{body};
  auto response = co_await context.send(context.request_to(id, command));
  const auto tries_left = response ? response->reply.fulfilment.pickup_tries_left : std::nullopt;
  if (!tries_left) co_return to_http_response(std::move(response));
  co_return problem{code::wrong_pickup_code, "This is not the buyer's code."}.with(
      "tries_left", static_cast<std::int64_t>(*tries_left));
}

handler_result cancel_order_as_party(request_context& context, const order::cancel& body) {
  co_return co_await context.relay_to_path(body);
}

handler_result waive_order_return(request_context& context) {
  const order::waive_return command;
  co_return co_await context.relay_to_path(command);
}

handler_result request_order_return(request_context& context, const order::return_body& body) {
  context.replay_if_refused<order::request_return>();
  CO_TRY(id, context.path_id<order_id>());
  CO_TRY(sold, co_await context.call(id, order::read{}));
  CO_TRY_VOID(co_await check_evidence_photos(context, body.photos));
  CO_TRY(saved, co_await read_saved_return_address(context, sold));
  const order::request_return command{.body = body, .saved_address = std::move(saved)};
  co_return co_await context.relay(id, command);
}

handler_result approve_order_return(request_context& context, const order::approval_body& body) {
  CO_TRY(id, context.path_id<order_id>());
  CO_TRY(sold, co_await context.call(id, order::read{}));
  CO_TRY(saved, co_await read_saved_return_address(context, sold));
  const order::approve_return command{.body = body, .saved_address = std::move(saved)};
  co_return co_await context.relay(id, command);
}

handler_result set_order_return_address(request_context& context,
                                        const order::return_address_body& body) {
  const order::set_return_address command{body};
  co_return co_await context.relay_to_path(command);
}

handler_result receive_order_return(request_context& context,
                                    const order::receive_return_body& body) {
  const order::receive_return command{body};
  co_return co_await context.relay_to_path(command);
}

handler_result refund_order(request_context& context, const order::refund_body& body) {
  CO_TRY(id, parse_id<order_id>(body.order_id));
  auto request = context.request_to(id, order::refund{body});
  auto response = co_await context.send(std::move(request));
  if (response && response->reply.id.is_none()) co_return no_content();
  if (response) response->version = 0;  // no ETag: the version is that of the order
  co_return to_http_response(std::move(response));
}

route order_refund_route(std::string_view pattern) {
  return {.at = {http_method::post, pattern},
          .summary = "Refunds an order or a part of it.",
          .description =
              "For the seller and operators. Send `lines` to refund what was paid for them, "
              "`shipping` to refund a part of the delivery fee, or both. `amount` instead lowers "
              "the price of the items. With none of them, all that is left is refunded.",
          .key = idempotency_key_rule::required,
          .handler = with_body<refund_order>,
          .responses = {json_response_spec<payment::refund_view>(201),
                        {.status = 204,
                         .description =
                             "The items count as refunded. The buyer had paid nothing for them."}},
          .problems = {code::not_found, code::invalid_transition, code::currency_mismatch,
                       code::refund_exceeds_captured, code::limit_exceeded, code::order_in_dispute},
          .example_values = R"({"status": "requested", "reason": "by_seller"})"};
}

}  // namespace

api_resource order_routes() {
  using enum http_method;
  using api = entity_routes<order::protocol>;
  const auto step = [](std::string_view pattern, std::string_view summary) {
    return route{.at = {post, pattern}, .summary = summary, .problems = {code::invalid_transition}};
  };
  const auto money_by_hand = [](route row) {
    row.moves_money = true;
    return admin_route(std::move(row));
  };
  api_resource orders{
      .name = "Orders",
      .description =
          "An order has the items that one seller has sold in one checkout. `allowed_actions` "
          "lists what you can do now, and `timers` what happens if nobody acts. Repeating the last "
          "action changes nothing. An order with `is_imported` is from an earlier market: it has "
          "no "
          "payment and no action.",
      .scope = "orders",
      .path_parameters = {{"id", "The id of the order, or of the order group."}},
      .example_values = R"({
        "status": "paid",
        "payment_status": "captured",
        "id": "1",
        "order_id": "ord_VF413HFM8DKN4HV8VW6KXXS31Z5N3",
        "carrier": "DHL",
        "tracking_number": "00340434161094042557",
        "code": "482913",
        "reason": "The frame is too small.",
        "by": "buyer",
        "title": "City bicycle, 28 inches",
        "display_name": "Mara",
        "photos": [],
        "name": "Mara Example", "line1": "Harbour Street 5", "line2": null, "post_number": null,
        "postal_code": "20095", "city": "Hamburg", "country": "DE", "phone": null, "region": null,
        "address_changes": null, "fault": null,
        "allowed_actions": []
      })",
      .open_to = circle::everybody,
      .routes = {
          api::query<order::read>({.at = {get, "/v1/orders/{id}"},
                                   .summary = "Returns an order.",
                                   .description = "Only its buyer and its seller can see it."}),
          {.at = {get, "/v1/orders/{id}/events"},
           .summary = "Lists the history of an order, oldest first, on one page.",
           .handler = list_order_events,
           .responses = {page_response_spec<order::history_entry>()}},
          {.at = {get, "/v1/order-groups/{id}"},
           .summary = "Returns the orders of one of your purchases.",
           .handler = read_order_group,
           .responses = {json_response_spec<order_group_view>()}},
          api::command<order::accept>(
              step("/v1/orders/{id}/accept",
                   "Accepts a sale, so that the buyer can no longer cancel it.")),
          api::command<order::ship, order::parcel>(
              step("/v1/orders/{id}/ship", "Reports that you have shipped an order.")),
          api::command<order::correct_tracking, order::parcel>(
              {.at = {post, "/v1/orders/{id}/correct-tracking"},
               .summary = "Corrects the carrier and the tracking number that you have entered.",
               .description = "It works five times, while the order is `shipped` without a label "
                              "of the market. The buyer is notified, and no deadline moves.",
               .problems = {code::invalid_transition, code::limit_exceeded},
               .example_values = R"({"status": "shipped"})",
               .since_format = 9}),
          {.at = {post, "/v1/orders/{id}/hand-over"},
           .summary = "Hands over an order that the buyer picks up.",
           .description = "The buyer gives the seller the code. After five wrong codes, only the "
                          "buyer can confirm the receipt.",
           .handler = with_body<hand_over_order>,
           .responses = {json_response_spec<order::view>()},
           .problems = {code::invalid_transition, code::wrong_pickup_code}},
          api::command<order::mark_delivered>(
              step("/v1/orders/{id}/mark-delivered", "Reports that your parcel was delivered.")),
          api::command<order::confirm_receipt>(
              step("/v1/orders/{id}/confirm-receipt", "Confirms that you have received an order.")),
          {.at = {post, "/v1/orders/{id}/cancel"},
           .summary = "Cancels an order, refunds it and restocks its items.",
           .description = "The other side reads the `reason`. With `restock: false`, the seller "
                          "keeps the items off sale; a buyer's `restock` has no effect.",
           .handler = with_optional_body<cancel_order_as_party>,
           .responses = {json_response_spec<order::view>()},
           .problems = {code::invalid_transition, code::credit_exhausted},
           .example_values = R"({"reason": "item_gone", "restock": false})"},
          api::command<order::request_cancellation, order::cancellation_request_body>(
              {.at = {post, "/v1/orders/{id}/request-cancellation"},
               .summary = "Asks the seller, once, to cancel an accepted order.",
               .problems = {code::invalid_transition},
               .example_values = R"({"reason": "changed_mind"})"}),
          api::command<order::decline_cancellation>(step(
              "/v1/orders/{id}/decline-cancellation", "Declines the buyer's request to cancel.")),
          {.at = {post, "/v1/orders/{id}/request-return"},
           .summary = "Asks the seller to take items back.",
           .description = "`photos` are up to 10 pictures that you have uploaded. Only both sides "
                          "and staff can read them afterwards. If the `kind` is `faulty`, the "
                          "seller pays the way back, and you can dispute the approval.",
           .handler = with_body<request_order_return>,
           .responses = {json_response_spec<order::view>()},
           .problems = {code::invalid_transition}},
          {.at = {post, "/v1/orders/{id}/approve-return"},
           .summary = "Lets the buyer send the items back.",
           .description = "Without `address`, the buyer gets the sender's address of the label, or "
                          "one of your saved addresses. Name `lines` to take back only some items. "
                          "For a `faulty` item you pay the postage, unless you deny the fault with "
                          "`postage_paid_by` `buyer` and a `reason`.",
           .handler = with_optional_body<approve_order_return>,
           .responses = {json_response_spec<order::view>()},
           .problems = {code::invalid_transition}},
          {.at = {post, "/v1/orders/{id}/set-return-address"},
           .summary = "Sets or corrects the address of an approved return.",
           .handler = with_body<set_order_return_address>,
           .responses = {json_response_spec<order::view>()},
           .problems = {code::invalid_transition}},
          api::command<order::reject_return, order::rejection_body>(
              step("/v1/orders/{id}/reject-return",
                   "Rejects a return. The buyer can then open a dispute.")),
          api::command<order::cancel_return>(
              step("/v1/orders/{id}/cancel-return", "Keeps the items that you wanted to return.")),
          api::command<order::ship_return, order::parcel>(
              step("/v1/orders/{id}/ship-return", "Reports that you have sent the items back.")),
          {.at = {post, "/v1/orders/{id}/receive-return"},
           .summary = "Confirms that you have the items back, and refunds them.",
           .description = "If only some have arrived, name these in `lines`. The buyer can then "
                          "open a dispute about the others.",
           .handler = with_body<receive_order_return>,
           .responses = {json_response_spec<order::view>()},
           .problems = {code::invalid_transition}},
          {.at = {post, "/v1/orders/{id}/waive-return"},
           .summary = "Confirms that everything is fine, and gives up the return period.",
           .description = "The order is completed. With `holds_until_completed`, the seller is not "
                          "paid before that.",
           .handler = waive_order_return,
           .responses = {json_response_spec<order::view>()},
           .problems = {code::invalid_transition}},
          order_refund_route("/v1/refunds"),
          api::query<order::read>({.at = {get, "/v1/admin/orders/{id}"},
                                   .summary = "Returns any order.",
                                   .caller = access::support}),
          {.at = {get, "/v1/admin/orders/{id}/events"},
           .summary = "Lists the history of any order, oldest first, on one page.",
           .caller = access::support,
           .handler = list_order_events,
           .responses = {page_response_spec<order::history_entry>()}},
          money_by_hand(order_refund_route("/admin/refunds")),
          admin_route(api::query<order::read>(
              {.at = {get, "/admin/orders/{id}"}, .summary = "Returns any order."})),
          money_by_hand(api::command<order::mark_delivered>(
              step("/admin/orders/{id}/mark-delivered", "Reports that a parcel was delivered."))),
          money_by_hand(api::command<order::cancel>(
              step("/admin/orders/{id}/cancel",
                   "Cancels an order, refunds it and restocks its items."))),
      }};
  const auto lists = own_order_routes();
  orders.routes.insert(orders.routes.begin(), lists.begin(), lists.end());
  add_order_parcel_routes(orders);
  for (auto& row : orders.routes)
    if (row.handler.body != nullptr && row.served_on != listener::admin) row = refusing_links(row);
  add_order_record_routes(orders);
  add_seller_kind_routes(orders);
  return orders;
}

}  // namespace resalehub
