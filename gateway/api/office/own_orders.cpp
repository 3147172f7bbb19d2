#include "gateway/api/trade/own_orders.hpp"

#include <algorithm>

#include "gateway/api/office/own_order_reader.hpp"
#include "gateway/api/office/sales_export.hpp"
#include "gateway/api/shared/download.hpp"
#include "gateway/api/shared/partition_scans.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

handler_result list_own_orders(request_context& context) {
  const auto side = enum_from_name<role>(context.query_parameters.text_value("role").value_or(""));
  CO_TRY(orders, co_await staff_list::open_own_orders(context, side.value_or(role::buyer)));
  list_query query{.index = {}};
  query.matches_row = [](std::string_view value) { return !value.empty(); };
  query.read_rows = [source = &orders, of = &context](const std::string& after, std::size_t limit) {
    return source->read(of->loop, after, limit, of->deadline);
  };
  query.matches_entity = [source = &orders](const json_document& reply) {
    return source->matches(dynamic_cast<const typed_document<order::view>&>(reply).value);
  };
  co_return co_await respond_with_entity_list(context, std::move(query), order::read{});
}

constexpr std::size_t latest_orders_max = 50;
constexpr std::size_t due_orders_max = 10'000;

struct order_counts {
  std::int64_t orders = 0;       //!< The number of your orders in this role.
  std::int64_t need_action = 0;  //!< Those that wait for you.
};
struct order_summary {
  order_counts buyer;   //!< Your purchases.
  order_counts seller;  //!< Your sales.
};
RESALEHUB_DESCRIBE(order_counts, orders, need_action)
RESALEHUB_DESCRIBE(order_summary, buyer, seller)

task<result<order_counts>> count_own_orders(const request_context& context, role side) {
  staff_list::own_order_filter wanted{.person = context.user(), .side = side};
  staff_list::own_order_reader all{wanted};
  CO_TRY(latest, co_await all.read(context.loop, "", latest_orders_max, context.deadline));
  order_counts counts{.orders = std::ssize(latest)};
  // Most people sell nothing, and their badge must not cost a scan of each partition.
  if (latest.empty()) co_return counts;
  wanted.only_due = true;
  wanted.reads_due_index = co_await has_newest_indexes(context);
  if (wanted.reads_due_index) {
    staff_list::own_order_reader due{wanted};
    CO_TRY(rows, co_await due.read(context.loop, "", due_orders_max, context.deadline));
    counts.need_action = std::ssize(rows);
  } else {
    CO_TRY(views, co_await all.load(context.loop, std::move(latest), context.deadline));
    counts.need_action = std::ranges::count(views, true, &order::view::needs_action);
  }
  co_return counts;
}

handler_result summarise_own_orders(request_context& context) {
  CO_TRY(bought, co_await count_own_orders(context, role::buyer));
  CO_TRY(sold, co_await count_own_orders(context, role::seller));
  co_return json_response(200, order_summary{.buyer = bought, .seller = sold});
}

route with_order_filters(route row) {
  row.parameters.push_back({.name = "status",
                            .kind = parameter_kind::choice,
                            .description = "Lists only orders with one of these statuses.",
                            .choices = "paid|accepted|shipped|delivered|received|completed|"
                                       "closed|cancelled|refunded|disputed|return_requested|"
                                       "return_rejected|returning|return_shipped",
                            .times_max = 14});
  row.parameters.push_back({.name = "needs_action",
                            .kind = parameter_kind::choice,
                            .description = "Lists only orders that wait for you.",
                            .choices = "true"});
  row.parameters.push_back(
      {.name = "q",
       .description = "The order's id or its last eight characters, or parts of its titles and of "
                      "the other side's name. A seller also finds it by a `sku`, and by the name "
                      "in the address. Case and accents are ignored.",
       .starts_scan = true});
  for (const auto& one : staff_list::day_parameters) row.parameters.push_back(one);
  return row;
}

}  // namespace

std::vector<route> own_order_routes() {
  using enum http_method;
  return {
      list_route<order::view>(with_order_filters(
          {.at = {get, "/v1/orders"},
           .summary = "Lists your orders, newest first.",
           .description = "A new sale appears in the seller's list within a second. If few "
                          "orders match a filter, a page can be short and still have a next one.",
           .parameters = {{.name = "role",
                           .kind = parameter_kind::choice,
                           .description =
                               "Whether to list what you have bought or what you have sold.",
                           .choices = "buyer|seller",
                           .default_value = "buyer"}},
           .handler = list_own_orders})),
      {.at = {get, "/v1/me/order-summary"},
       .summary = "Counts your latest orders, and all orders that wait for you.",
       .description = "`orders` stops at 50, and `need_action` at 10,000.",
       .handler = summarise_own_orders,
       .responses = {json_response_spec<order_summary>()}},
      with_order_filters(
          {.at = {get, "/v1/me/seller/sales.csv"},
           .urgency = urgency::background,
           .summary = "Returns your sales as CSV, newest first.",
           .description = "Each line of an order is a record. Only the first one has the amounts "
                          "of the whole order, from `shipping` to `earning`.",
           .parameters = {separator_parameter},
           .handler = staff_list::respond_with_sales_export,
           .responses = {text_response_spec("text/csv", "order_id,...")}})};
}

}  // namespace resalehub
