#include "gateway/api/trade/order_parcels.hpp"

#include <algorithm>

#include "actors/trade/order/order.hpp"
#include "gateway/api/shared/parcel_checks.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

template <class Command>
handler_result relay_with_label_emails(request_context& context, Command command) {
  context.replay_if_refused<Command>();
  CO_TRY(id, context.path_id<order_id>());
  CO_TRY(sold, co_await context.call(id, order::read{}));
  CO_TRY(buyer, co_await read_carrier_email(context, sold.buyer_id));
  CO_TRY(seller, co_await read_carrier_email(context, sold.seller_id));
  command.emails = label_emails{.buyer = std::move(buyer), .seller = std::move(seller)};
  co_return co_await context.relay(id, command);
}

handler_result get_order_label(request_context& context, const order::label_body& body) {
  return relay_with_label_emails(context, order::request_label{.body = body});
}

handler_result get_order_return_label(request_context& context) {
  return relay_with_label_emails(context, order::request_return_label{});
}

handler_result change_order_address(request_context& context, const order::destination& body) {
  context.replay_if_refused<order::change_address>();
  CO_TRY(id, context.path_id<order_id>());
  CO_TRY(sold, co_await context.call(id, order::read{}));
  if (sold.labels && std::ranges::count(sold.allowed_actions, action<order::change_address>) > 0) {
    buyer_parcel parcel{.buyer = sold.buyer_id,
                        .seller = sold.seller_id,
                        .to = body.address,
                        .terms = sold.labels->parcel,
                        .currency = sold.totals.total.currency};
    parcel.terms.pickup_point = body.pickup_point;
    const auto verdict = co_await check_buyer_parcel(context, parcel);
    if (verdict.status == parcel_check_status::refused)
      co_return refused_parcel_problem(verdict, sold.seller_id);
  }
  const order::change_address command{body};
  co_return co_await context.relay(id, command);
}

}  // namespace

void add_order_parcel_routes(api_resource& orders) {
  using enum http_method;
  using api = entity_routes<order::protocol>;
  const std::vector<route> rows{
      {.at = {post, "/v1/orders/{id}/label"},
       .summary = "Accepts a sale and gets its shipping label.",
       .description = "`labels.outbound` then names the shipment. An order has one valid label; "
                      "only after a failure does a repetition try again.",
       .handler = with_body<get_order_label>,
       .responses = {json_response_spec<order::view>()},
       .problems = {code::invalid_transition, code::credit_exhausted}},
      api::command<order::cancel_label>({.at = {post, "/v1/orders/{id}/cancel-label"},
                                         .summary = "Voids the label, to ship the order yourself.",
                                         .problems = {code::invalid_transition}}),
      api::command<order::replace_label, order::replacement_body>(
          {.at = {post, "/v1/orders/{id}/replace-label"},
           .summary = "Voids the label, and gets one for the order's present address.",
           .description = "Send it only while you have the parcel. The new label is bought when "
                          "the carrier has accepted the cancellation.",
           .problems = {code::invalid_transition}}),
      {.at = {post, "/v1/orders/{id}/return-label"},
       .summary = "Gets the label for an approved return.",
       .handler = get_order_return_label,
       .responses = {json_response_spec<order::view>()},
       .problems = {code::invalid_transition, code::credit_exhausted}},
      with_fresh_proof(
          {.at = {post, "/v1/orders/{id}/change-address"},
           .summary =
               "Corrects the address or the pick-up point of a purchase that is not sent yet.",
           .description = "It works three times, within the country. A label that exists stays "
                          "valid, with `is_outdated`, until the seller replaces it.",
           .handler = with_body<change_order_address>,
           .responses = {json_response_spec<order::view>()},
           .problems = {code::invalid_transition, code::delivery_unavailable}})};
  orders.routes.insert(orders.routes.end(), rows.begin(), rows.end());
}

}  // namespace resalehub
