
#include "actors/community/dispute_evidence.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/trade/dispute.hpp"
#include "actors/trade/order.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

handler_result open_order_dispute(request_context& context, const dispute::claim& claim) {
  CO_TRY(id, context.path_id<order_id>());
  CO_TRY(sold, co_await context.call(id, order::read{}));
  std::vector<room::message> messages;
  for (const auto& room : dispute::evidence_rooms(sold, context.parts())) {
    const scan latest{.index = room::messages_index(room),
                      .to = row_key::ascending(UINT64_MAX),
                      .descending = true,
                      .limit = dispute::evidence_messages_max,
                      .slot = room.slot};
    CO_TRY(rows, co_await context.read_rows(latest));
    for (const auto& row : rows) {
      CO_TRY(message, decode_any_format<room::message>(row.value));
      messages.push_back(std::move(message));
    }
  }
  const order::open_dispute command{
      .claim = claim,
      .terms = context.services().options.dispute_terms,
      .conversation = dispute::evidence_of(sold, std::move(messages))};
  co_return co_await context.relay(id, command);
}

handler_result list_dispute_statements(request_context& context) {
  const bool is_evidence = context.row.at.pattern.ends_with("/evidence");
  return respond_with_rows_of_entity<dispute::statement>(
      context, dispute::read{}, is_evidence ? dispute::evidence_index : dispute::messages_index);
}

handler_result list_disputes_under_review(request_context& context) {
  list_query disputes{.index = std::string{dispute::review_index}};
  return respond_with_entity_list(context, std::move(disputes), dispute::read{});
}

}  // namespace

api_resource dispute_routes() {
  using enum http_method;
  using api = entity_routes<dispute::protocol>;
  const auto opening = [](std::string_view pattern) {
    return route{
        .at = {post, pattern},
        .summary = "Opens a dispute about an order.",
        .description = "The chat about the order and its listings is copied into the evidence.",
        .key = idempotency_key_rule::required,
        .handler = with_body<open_order_dispute>,
        .responses = {json_response_spec<dispute::view>(201)},
        .problems = {code::invalid_transition}};
  };
  const auto list = [](std::string_view pattern, std::string_view summary) {
    return list_route<dispute::statement>(
        {.at = {get, pattern}, .summary = summary, .handler = list_dispute_statements});
  };
  const auto step = [](std::string_view pattern, std::string_view summary) {
    return route{.at = {post, pattern},
                 .summary = summary,
                 .problems = {code::invalid_transition, code::limit_exceeded}};
  };
  return {
      .name = "Disputes",
      .description =
          "In a dispute, the buyer and the seller of an order agree on an outcome, or an operator "
          "decides. The outcome is carried out when the dispute is closed.",
      .scope = "orders",
      .path_parameters = {{"id", "The id of the dispute, or of the order."}},
      .example_values = R"({
        "status": "negotiating",
        "title": "City bicycle, 28 inches",
        "display_name": "Mara",
        "reason": "damaged",
        "description": "The front wheel is bent.",
        "text": "The box had a hole when it arrived.",
        "by": "buyer",
        "opened_by": "buyer",
        "allowed_actions": []
      })",
      .routes = {
          opening("/v1/orders/{id}/disputes"),
          api::query<dispute::read>(
              {.at = {get, "/v1/disputes/{id}"}, .summary = "Returns a dispute."}),
          list("/v1/disputes/{id}/messages", "Lists the messages of a dispute, oldest first."),
          list("/v1/disputes/{id}/evidence", "Lists the evidence of a dispute, oldest first."),
          api::command<dispute::post_message, dispute::text_body>(step(
              "/v1/disputes/{id}/messages", "Posts a message, unless it repeats your last one.")),
          api::command<dispute::add_evidence, dispute::text_body>(step(
              "/v1/disputes/{id}/evidence", "Adds evidence, which nobody can change afterwards.")),
          api::command<dispute::propose, dispute::remedy>(
              step("/v1/disputes/{id}/propose", "Proposes an outcome to the other side.")),
          api::command<dispute::accept_proposal, dispute::acceptance_body>(
              step("/v1/disputes/{id}/accept-proposal",
                   "Accepts the latest proposal of the other side.")),
          api::command<dispute::escalate>(
              step("/v1/disputes/{id}/escalate", "Asks an operator to decide.")),
          api::command<dispute::withdraw>(step(
              "/v1/disputes/{id}/withdraw", "Withdraws a dispute. The order counts as received.")),
          api::command<dispute::appeal>(
              step("/v1/disputes/{id}/appeal", "Asks for a second, final decision.")),
          api::command<dispute::accept_decision>(
              step("/v1/disputes/{id}/accept-decision", "Gives up the right to appeal.")),

          api::query<dispute::read>({.at = {get, "/v1/admin/disputes/{id}"},
                                     .summary = "Returns any dispute.",
                                     .caller = access::support}),
          admin_route(opening("/admin/orders/{id}/disputes")),
          admin_route(list_route<dispute::view>(
              {.at = {get, "/admin/disputes"},
               .summary = "Lists the disputes under review, the most urgent first.",
               .handler = list_disputes_under_review})),
          admin_route(api::query<dispute::read>(
              {.at = {get, "/admin/disputes/{id}"}, .summary = "Returns any dispute."})),
          admin_route(list("/admin/disputes/{id}/messages", "Lists the messages of a dispute.")),
          admin_route(list("/admin/disputes/{id}/evidence", "Lists the evidence of a dispute.")),
          admin_route(api::command<dispute::post_message, dispute::text_body>(
              step("/admin/disputes/{id}/messages", "Posts a message to both sides."))),
          admin_route(api::command<dispute::resolve, dispute::resolve_body>(
              {.at = {post, "/admin/disputes/{id}/resolve"},
               .summary = "Decides a dispute that is under review.",
               .description = "The losing side can appeal once, unless `final` is true.",
               .key = idempotency_key_rule::required,
               .problems = {code::invalid_transition},
               .moves_money = true})),
      }};
}

}  // namespace resalehub
