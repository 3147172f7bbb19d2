#include "actors/entity/row_key.hpp"
#include "actors/ports/sandbox_payment.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

struct capture_view {
  charge_id id;
  money amount;
  resalehub::checkout_id checkout_id;
};
BOOST_DESCRIBE_STRUCT(capture_view, (), (id, amount, checkout_id))

result<std::string> captured_payment_to_json(listed_row& row) {
  sandbox_charge::capture_row captured;
  const auto id = row_key::id_at_end<charge_id>(row.key);
  if (!id || !unpack(row.value, captured))
    return problem{code::internal, "The server could not read a stored payment."};
  return to_json(
      capture_view{.id = *id, .amount = captured.amount, .checkout_id = captured.checkout_id});
}

handler_result list_captures(request_context& context) {
  list_query captures{.index = std::string{sandbox_charge::captures_index}};
  co_return co_await respond_with_index_rows(context, std::move(captures),
                                             captured_payment_to_json);
}

}  // namespace

api_resource sandbox_payment_routes() {
  return {.name = "Sandbox payments",
          .description = "The payment provider of the sandbox, which moves no money.",
          .routes = {{.method = http_method::get,
                      .pattern = "/sandbox/payments",
                      .summary = "Lists the payments that the sandbox has captured.",
                      .caller = access::anonymous,
                      .served_on = listener::admin,
                      .rate = rate_class::none,
                      .parameters = {limit_parameter, cursor_parameter},
                      .handler = list_captures,
                      .responses = {page_response_spec<capture_view>()}}}};
}

}  // namespace resalehub
