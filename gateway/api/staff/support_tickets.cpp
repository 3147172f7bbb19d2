#include "actors/staff/support_ticket.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

using support_ticket::support_ticket_id;

handler_result open_support_ticket(request_context& context,
                                   const support_ticket::open_body& body) {
  const support_ticket_id id{context.user().slot, context.ulid_from_idempotency_key("support")};
  const support_ticket::open command{body};
  co_return co_await context.relay(id, command);
}

handler_result list_support_tickets(request_context& context) {
  list_query tickets{.index = support_ticket::user_tickets_index(context.user()),
                     .slot = context.user().slot};
  if (context.row.is_for_staff()) {
    using support_ticket::phase;
    const auto name = context.query_parameters.text_value("status").value_or("");
    const auto status = enum_from_name<phase>(name).value_or(phase::open);
    tickets.index = support_ticket::desk_index(status);
    tickets.descending = status == phase::open;
    tickets.slot.reset();
  }
  return respond_with_entity_list(context, std::move(tickets), support_ticket::read{});
}

}  // namespace

api_resource support_ticket_routes() {
  using enum http_method;
  using view = support_ticket::state;
  using api = entity_routes<support_ticket::protocol>;
  return {
      .name = "Support",
      .description = "A ticket is a conversation between a user and support.",
      .path_parameters = {{"id", "The id of the ticket."}},
      .example_values = R"({
        "subject": "My coupon is refused", "text": "It should be valid until Sunday.",
        "display_name": "Mara", "status": "open", "context": {
          "page": "/cart", "user_agent": "Firefox", "last_error": "coupon_unavailable"}
      })",
      .routes = {
          {.at = {post, "/v1/support-tickets"},
           .summary = "Contacts support.",
           .key = idempotency_key_rule::required,
           .rate = rate_class::room_opening,
           .handler = with_body<open_support_ticket>,
           .responses = {json_response_spec<view>(201)},
           .allows_suspended = true},
          list_route<view>({.at = {get, "/v1/support-tickets"},
                            .summary = "Lists your tickets, latest first.",
                            .handler = list_support_tickets}),
          api::query<support_ticket::read>(
              {.at = {get, "/v1/support-tickets/{id}"}, .summary = "Returns one of your tickets."}),
          api::command<support_ticket::post, support_ticket::post_body>(
              {.at = {post, "/v1/support-tickets/{id}/messages"},
               .summary = "Writes to support. This opens a closed ticket again.",
               .key = idempotency_key_rule::required,
               .problems = {code::limit_exceeded},
               .allows_suspended = true}),
          api::command<support_ticket::close>({.at = {post, "/v1/support-tickets/{id}/close"},
                                               .summary = "Closes one of your tickets.",
                                               .allows_suspended = true}),
          list_route<view>(
              {.at = {get, "/v1/admin/support-tickets"},
               .summary = "Lists the tickets of all users.",
               .description = "Open tickets are listed oldest first, others latest first.",
               .caller = access::support,
               .parameters = {{.name = "status",
                               .kind = parameter_kind::choice,
                               .description = "The status of the tickets.",
                               .choices = "open|answered|closed",
                               .default_value = "open"}},
               .handler = list_support_tickets}),
          api::command<support_ticket::post, support_ticket::post_body>(
              {.at = {post, "/v1/admin/support-tickets/{id}/messages"},
               .summary = "Answers a ticket.",
               .description = "Send If-Match to notice that a colleague has answered first.",
               .caller = access::support,
               .key = idempotency_key_rule::required,
               .problems = {code::invalid_transition, code::limit_exceeded}}),
          api::command<support_ticket::close>({.at = {post, "/v1/admin/support-tickets/{id}/close"},
                                               .summary = "Closes a user's ticket.",
                                               .caller = access::support}),
      }};
}

}  // namespace resalehub
