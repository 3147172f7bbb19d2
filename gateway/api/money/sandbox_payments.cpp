#include "actors/entity/row_key.hpp"
#include "actors/sandbox/sandbox_payment.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

struct capture_view {
  charge_id id;
  sandbox_charge::capture_row captured;
};
RESALEHUB_DESCRIBE(capture_view, id, captured)

result<document_ptr> capture_document(listed_row& row) {
  sandbox_charge::capture_row captured;
  const auto id = row_key::id_at_end<charge_id>(row.key);
  if (!id || !unpack(row.value, captured))
    return problem{code::internal, "The server could not read a stored payment."};
  return to_document(capture_view{.id = *id, .captured = captured});
}

handler_result list_captures(request_context& context) {
  list_query captures{.index = std::string{sandbox_charge::captures_index}};
  co_return co_await respond_with_index_rows(context, std::move(captures), capture_document);
}

}  // namespace

api_resource sandbox_payment_routes() {
  using api = entity_routes<sandbox_charge::protocol>;
  return {
      .name = "Sandbox payments",
      .description = "The payment provider of the sandbox, which moves no money.",
      .path_parameters = {{"id", "The `provider_ref` of the payment."}},
      .example_values = R"({
        "reference": "sch_VF413HFM8DKN4HV8VW6KXXS31Z5N3",
        "decline_code": "",
        "action_url": "",
        "refunds": [],
        "chargebacks": []
      })",
      .routes = {
          admin_route(list_route<capture_view>(
              {.at = {http_method::get, "/sandbox/payments"},
               .summary = "Lists the payments that the sandbox has captured.",
               .handler = list_captures})),
          api::query<sandbox_charge::read>(
              admin_route({.at = {http_method::get, "/sandbox/payments/{id}"},
                           .summary = "Returns what the sandbox knows about a payment."})),
          api::command<sandbox_charge::start_refund, sandbox_charge::start_refund>(admin_route(
              {.at = {http_method::post, "/sandbox/payments/{id}/refunds"},
               .summary = "Starts a refund at the provider.",
               .description =
                   "`amount` is in minor units. Without it, all that is left is refunded.",
               .problems = {code::refund_exceeds_captured}})),
          api::command<sandbox_charge::set_chargeback, sandbox_charge::set_chargeback>(admin_route(
              {.at = {http_method::post, "/sandbox/payments/{id}/chargeback"},
               .summary = "Opens a chargeback, or changes its status.",
               .description =
                   "`amount` is in minor units. Without it, all that is left is disputed.",
               .problems = {code::refund_exceeds_captured, code::invalid_transition}})),
          api::command<sandbox_charge::warn_of_fraud>(
              admin_route({.at = {http_method::post, "/sandbox/payments/{id}/fraud-warning"},
                           .summary = "Lets the buyer's bank warn that the card may be stolen.",
                           .problems = {code::invalid_transition}})),
      }};
}

}  // namespace resalehub
