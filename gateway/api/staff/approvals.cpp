#include "actors/staff/approval.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

handler_result request_approval(request_context& context, const approval::details& body) {
  const approval::submit command{.details = body, .by = context.user()};
  const approval_id id{context.user().slot, context.ulid_from_idempotency_key("approval")};
  co_return co_await context.relay(id, command);
}

handler_result list_approvals(request_context& context) {
  const bool is_pending = context.query_parameters.text_value("status") == "pending";
  return respond_with_entity_list(
      context,
      {.index = std::string{is_pending ? approval::pending_index : approval::decided_index}},
      approval::read{});
}

template <class Command>
route approval_decision_route(std::string_view pattern, std::string_view summary) {
  return {
      .at = {http_method::post, pattern},
      .summary = summary,
      .caller = access::support,
      .handler =
          [](request_context& context) { return context.relay_to_path(Command{context.user()}); },
      .responses = {json_response_spec<approval::view>()},
      .problems = {code::invalid_transition}};
}

}  // namespace

api_resource approval_routes() {
  using enum http_method;
  using api = entity_routes<approval::protocol>;
  return {.name = "Approvals",
          .description =
              "Staff move money by hand only in pairs: one person requests it, and another one "
              "approves within three days. The status then becomes `done` or `failed`.",
          .path_parameters = {{"id", "The id of the approval."}},
          .example_values = R"({
        "status": "pending", "subject_id": "ord_VF413HFM8DKN4HV8VW6KXXS31Z5N3",
        "reason": "The parcel was lost.", "display_name": "Mara", "outcome": null, "failure": null
      })",
          .routes = {
              {.at = {post, "/v1/admin/approvals"},
               .summary = "Requests an operation on an order, a dispute or a payout.",
               .description = "`refund_order` without `amount` refunds all that is left.",
               .caller = access::support,
               .key = idempotency_key_rule::required,
               .handler = with_body<request_approval>,
               .responses = {json_response_spec<approval::view>(201)}},
              list_route<approval::view>(
                  {.at = {get, "/v1/admin/approvals"},
                   .summary = "Lists requests, newest first.",
                   .caller = access::support,
                   .parameters = {{.name = "status",
                                   .kind = parameter_kind::choice,
                                   .description = "The waiting requests, or all others.",
                                   .choices = "pending|decided",
                                   .default_value = "pending"}},
                   .handler = list_approvals}),
              api::query<approval::read>({.at = {get, "/v1/admin/approvals/{id}"},
                                          .summary = "Returns a request.",
                                          .caller = access::support}),
              with_fresh_proof(approval_decision_route<approval::approve>(
                  "/v1/admin/approvals/{id}/approve", "Approves the request of another person.")),
              approval_decision_route<approval::reject>("/v1/admin/approvals/{id}/reject",
                                                        "Rejects or withdraws a request."),
          }};
}

}  // namespace resalehub
