#include "actors/staff/support_ticket.hpp"
#include "gateway/api/staff/visitors.hpp"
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

//! A request for support from somebody who is not signed in.
struct visitor_ticket_body {
  //! The answer goes to this address.
  resalehub::text<1, 254, text_form::secret> email;
  std::optional<user::language_tag> locale;   //!< The language of the mails.
  personal<resalehub::text<1, 120>> subject;  //!< One line about the request.
  support_ticket::message_text text;          //!< The first message.
  //! The resource that the request is about.
  std::optional<support_ticket::ticket_context> context;
};
RESALEHUB_DESCRIBE(visitor_ticket_body, email, locale, subject, text, context)

/// The response has no secret: only the owner of the mailbox may read the answer.
handler_result open_visitor_ticket(request_context& context, const visitor_ticket_body& body) {
  const visitor_address address{.email = body.email, .locale = body.locale};
  CO_TRY(contact, co_await admit_visitor(context, address));
  const auto slot = context.home_slot(derive_slot("visitor", context.key));
  const support_ticket_id id{slot, ulid_of_visitor_request(context)};
  const support_ticket::open_for_visitor command{
      .body = {.subject = body.subject, .text = body.text, .context = body.context},
      .visitor = contact.value_or(visitor_mail::contact{})};
  co_return co_await context.relay(context.gateway_request_to(id, command));
}

handler_result read_visitor_ticket(request_context& context) {
  return relay_for_link(context, support_ticket::read{});
}

handler_result post_to_visitor_ticket(request_context& context,
                                      const support_ticket::post_body& body) {
  return relay_for_link(context, support_ticket::post{body});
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
      .description =
          "A ticket is a conversation between support and a user, or a visitor who cannot sign in.",
      .path_parameters = {{"id", "The id of the ticket."}},
      .example_values = R"({
        "subject": "My coupon is refused", "text": "It should be valid until Sunday.",
        "email": "mara@example.com", "locale": "en", "visitor": null,
        "display_name": "Mara", "status": "open", "context": {
          "page": "/cart", "user_agent": "Firefox", "last_error": "coupon_unavailable"}
      })",
      .open_to = circle::everybody,
      .routes = {
          {.at = {post, "/v1/support-tickets"},
           .summary = "Contacts support.",
           .key = idempotency_key_rule::required,
           .rate = rate_class::ticket_opening,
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
          {.at = {post, "/v1/visitor/tickets"},
           .summary = "Contacts support without signing in.",
           .description = "The receipt and each answer go to `email`, with a secret link.",
           .caller = access::anonymous,
           .key = idempotency_key_rule::required,
           .handler = with_body<open_visitor_ticket>,
           .problems = {code::invalid_transition, code::work_required}},
          {.at = {get, "/v1/visitor/tickets/{id}"},
           .summary = "Returns the ticket of a secret link.",
           .caller = access::anonymous,
           .takes_link_secret = true,
           .handler = read_visitor_ticket,
           .responses = {json_response_spec<view>()},
           .problems = {code::gone}},
          {.at = {post, "/v1/visitor/tickets/{id}/messages"},
           .summary = "Writes to support in the ticket of a secret link.",
           .caller = access::anonymous,
           .key = idempotency_key_rule::required,
           .takes_link_secret = true,
           .handler = with_body<post_to_visitor_ticket>,
           .responses = {json_response_spec<view>()},
           .problems = {code::gone, code::limit_exceeded}},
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
          api::query<support_ticket::read>({.at = {get, "/v1/admin/support-tickets/{id}"},
                                            .summary = "Returns any ticket.",
                                            .caller = access::support}),
          api::command<support_ticket::close>({.at = {post, "/v1/admin/support-tickets/{id}/close"},
                                               .summary = "Closes a user's ticket.",
                                               .caller = access::support}),
      }};
}

}  // namespace resalehub
