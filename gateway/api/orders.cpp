#include "actors/accounts/user.hpp"
#include "actors/trade/order.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

handler_result list_orders(request_context& context) {
  const auto& user = context.user();
  const bool as_seller = context.query_parameters.text_value("role") == "seller";
  list_query orders{.index = as_seller ? user::sales_index(user) : order::buyer_orders_index(user),
                    .slot = user.slot,
                    .kind = order_id::kind,
                    .query = packed(order::query{order::read{}})};
  co_return co_await respond_with_entity_list(context, std::move(orders));
}

}  // namespace

api_resource order_routes() {
  using enum http_method;
  using api = entity_routes<order_id, order::command, order::query, order::view>;
  return {.name = "Orders",
          .description = "An order has the items that one seller has sold in one checkout.",
          .path_parameters = {{"id", "The id of the order."}},
          .example_values = R"({
        "status": "paid",
        "payment_status": "captured",
        "id": "1",
        "title": "City bicycle, 28 inches",
        "display_name": "Mara",
        "allowed_actions": []
      })",
          .routes = {
              {.method = get,
               .pattern = "/v1/orders",
               .summary = "Lists your orders, newest first.",
               .description = "A new sale appears in the seller's list within a second.",
               .parameters = {{.name = "role",
                               .kind = parameter_kind::choice,
                               .description =
                                   "Whether to list what you have bought or what you have sold.",
                               .choices = "buyer|seller",
                               .default_value = "buyer"},
                              limit_parameter,
                              cursor_parameter},
               .handler = list_orders,
               .responses = {page_response_spec<order::view>()}},
              api::query<order::read>({.method = get,
                                       .pattern = "/v1/orders/{id}",
                                       .summary = "Returns an order.",
                                       .description = "Only its buyer and its seller can see it."}),
          }};
}

}  // namespace resalehub
