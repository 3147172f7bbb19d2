
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/integration/event_view.hpp"
#include "actors/integration/webhook_endpoint.hpp"
#include "base/text.hpp"
#include "gateway/auth/webhook_secret.hpp"
#include "gateway/routing/authentication.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/fresh_proof.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace webhook_endpoint {

/// Keeps the fields of the event, which are a group, in an object of their own.
struct delivered_event {
  event_view fields;
};
struct delivery_view {
  std::uint64_t id;  //!< The `seq` of the event.
  //! `waiting` for the next attempt after a failure; `exhausted` after the last one.
  delivery_status status;
  delivered_event event;  //!< The event that is delivered.
  //! The time of the next attempt, if one is planned.
  std::optional<instant> next_attempt_at;
  std::vector<webhook::attempt> attempts;  //!< The attempts so far.
};
RESALEHUB_DESCRIBE(delivered_event, fields)
RESALEHUB_DESCRIBE(delivery_view, id, status, event, next_attempt_at, attempts)

namespace {

/// Sends a command that makes a new secret, and adds this secret to the endpoint's reply.
handler_result respond_with_secret(request_context& context, request_for<create> request) {
  const endpoint_id id{request.to};
  CO_TRY(response, co_await context.send(std::move(request)));
  auto& shown = response.reply;
  shown.secret = webhook_secret(context.services().keys, id, shown.details.secret_version).text();
  response.version = shown.version;
  co_return to_http_response(response, to_document(std::move(shown)));
}

bool can_store_epoch(const request_context& context) {
  return has_format<10>(context.services().ports.entities.cluster_format());
}

/// Returns the epoch of the caller's credentials. The session is checked afterwards, so a caller
/// whom a new password has signed out cannot get the new epoch.
task<result<std::uint64_t>> read_caller_epoch(const request_context& context) {
  CO_TRY(account, co_await fetch_credentials(context, context.user()));
  CO_TRY_VOID(co_await check_session(context.loop, *context.caller, context.deadline));
  co_return account.sign_in.epoch;
}

/// Runs a handler that activates an endpoint without an epoch. A new password during the request
/// may have missed the endpoint, so it is disabled if the caller's session has ended by now.
handler_result activate_within_session(request_context& context, result<endpoint_id> id,
                                       handler_result activation) {
  auto response = co_await std::move(activation);
  if (!response) co_return response;
  const auto session = co_await check_session(context.loop, *context.caller, context.deadline);
  if (session) co_return response;
  if (session.problem().code == code::session_revoked) {
    context.expected_version.reset();
    context.idempotent_request = {};  // the key belongs to the activation
    CO_TRY_VOID(co_await context.call(*id, disable{}));
  }
  co_return session.problem();
}

handler_result enable_endpoint(request_context& context) {
  enable command;
  if (!can_store_epoch(context))
    co_return co_await activate_within_session(context, context.path_id<endpoint_id>(),
                                               context.relay_to_path(command));
  CO_TRY(epoch, co_await read_caller_epoch(context));
  command.epoch = epoch;
  co_return co_await context.relay_to_path(command);
}

handler_result create_endpoint(request_context& context, const settings& body) {
  const endpoint_id id{context.user().slot, context.ulid_from_idempotency_key("webhook_endpoint")};
  create command{.settings = body};
  if (!can_store_epoch(context))
    co_return co_await activate_within_session(
        context, id, respond_with_secret(context, context.request_to(id, command)));
  CO_TRY(epoch, co_await read_caller_epoch(context));
  command.epoch = epoch;
  co_return co_await respond_with_secret(context, context.request_to(id, command));
}

handler_result rotate_endpoint_secret(request_context& context, const rotate_secret& command) {
  CO_TRY(id, context.path_id<endpoint_id>());
  co_return co_await respond_with_secret(context, context.request_to(id, command));
}

handler_result list_endpoints(request_context& context) {
  list_query endpoints{.index = owner_index(context.user()), .slot = context.user().slot};
  return respond_with_entity_list(context, std::move(endpoints), read{});
}

delivery delivery_in_row(std::string_view value) {
  return unpack_trusted<delivery>(value, "a stored webhook delivery can be read");
}

result<document_ptr> delivery_document(listed_row& row) {
  auto stored = delivery_in_row(row.value);
  return to_document(delivery_view{.id = stored.event.seq,
                                   .status = stored.status,
                                   .event = {view_of_event(stored.event)},
                                   .next_attempt_at = stored.next_attempt_at,
                                   .attempts = std::move(stored.attempts)});
}

handler_result list_deliveries(request_context& context) {
  CO_TRY(id, context.path_id<endpoint_id>());
  list_query deliveries{.index = deliveries_index(id), .descending = true, .slot = id.slot};
  if (const auto status = context.query_parameters.text_value("status"))
    deliveries.matches_row = [status](std::string_view value) {
      return name_of(delivery_in_row(value).status) == *status;
    };
  std::optional<request_envelope> ownership = context.request_to(id, read{});
  co_return co_await respond_with_index_rows(context, std::move(deliveries), delivery_document,
                                             std::move(ownership));
}

handler_result redeliver_event(request_context& context) {
  CO_TRY(id, context.path_id<endpoint_id>());
  const auto& digits = context.path_parameters.at(1);
  const auto seq = parse_number<std::uint64_t>(digits).value_or(0);
  if (std::to_string(seq) != digits) co_return entity_not_found();
  const auto key = row_key::ascending(seq);
  const scan one_row{.index = deliveries_index(id), .from = key, .to = key + '\0', .slot = id.slot};
  CO_TRY(rows, co_await context.read_rows(one_row));
  // The endpoint gives the same refusal to anybody but its owner.
  if (rows.empty()) co_return entity_not_found();
  const redeliver again{delivery_in_row(rows.front().value)};
  co_return co_await context.relay_to_path(again);
}

std::vector<route> endpoint_routes() {
  using enum http_method;
  using api = entity_routes<protocol>;
  constexpr std::string_view with_secret = R"({"secret": "whsec_ZXhhbXBsZQ=="})";
  return {
      {.at = {post, "/v1/webhook-endpoints"},
       .open_to = circle::viewers,
       .summary = "Creates an endpoint that receives your events from now on.",
       .description = "Only this response contains the `secret`. `types` has names of events and "
                      "patterns such as `order.*` or `*`.",
       .key = idempotency_key_rule::required,
       .handler = with_body<create_endpoint>,
       .responses = {json_response_spec<view>(201)},
       .problems = {code::limit_exceeded, code::already_exists},
       .example_values = with_secret},
      list_route<view>({.at = {get, "/v1/webhook-endpoints"},
                        .summary = "Lists your webhook endpoints, newest first.",
                        .handler = list_endpoints}),
      api::query<read>(
          {.at = {get, "/v1/webhook-endpoints/{id}"}, .summary = "Returns a webhook endpoint."}),
      api::command<update, partial<settings>>(
          {.at = {patch, "/v1/webhook-endpoints/{id}"},
           .summary = "Changes a webhook endpoint.",
           .description = "With a new URL, the waiting deliveries are retried at once."}),
      api::command<delete_>({.at = {del, "/v1/webhook-endpoints/{id}"},
                             .summary = "Deletes a webhook endpoint and ends its deliveries.",
                             .example_values = R"({"status": "deleted", "allowed_actions": []})"}),
      {.at = {post, "/v1/webhook-endpoints/{id}/rotate-secret"},
       .summary = "Replaces the secret of an endpoint, and returns the new one.",
       .description = "For `overlap_s` seconds, one day by default, deliveries are also signed "
                      "with the previous secret.",
       .key = idempotency_key_rule::required,
       .handler = with_optional_body<rotate_endpoint_secret>,
       .responses = {json_response_spec<view>()},
       .example_values = with_secret},
      api::command<ping>({.at = {post, "/v1/webhook-endpoints/{id}/ping"},
                          .summary = "Sends a test event to an endpoint.",
                          .description = "The result appears among the deliveries. A ping is not "
                                         "retried.",
                          .problems = {code::invalid_transition}}),
      api::command<disable>(
          {.at = {post, "/v1/webhook-endpoints/{id}/disable"},
           .summary = "Stops sending to an endpoint. Its events wait until it is enabled.",
           .example_values = R"({"status": "disabled", "disabled_reason": "by_owner"})"}),
      {.at = {post, "/v1/webhook-endpoints/{id}/enable"},
       .summary = "Enables an endpoint, and retries its waiting deliveries at once.",
       .handler = enable_endpoint,
       .responses = {json_response_spec<view>()}},
      list_route<delivery_view>(
          {.at = {get, "/v1/webhook-endpoints/{id}/deliveries"},
           .summary =
               "Lists the deliveries of an endpoint with their attempts, newest event first.",
           .parameters = {{.name = "status",
                           .kind = parameter_kind::choice,
                           .description = "Lists only the deliveries with this status.",
                           .choices = "pending|in_flight|waiting|succeeded|exhausted"}},
           .handler = list_deliveries,
           .example_values = R"({
         "status": "succeeded", "type": "order.placed", "next_attempt_at": null,
         "duration_ms": 84, "response_status": 200, "response_body": "ok", "error": null
       })"}),
      {.at = {post, "/v1/webhook-endpoints/{id}/deliveries/{number}/redeliver"},
       .summary = "Sends the event of a delivery again, with the same `webhook-id`.",
       .handler = redeliver_event,
       .responses = {json_response_spec<view>()},
       .problems = {code::invalid_transition, code::limit_exceeded}},
      api::command<replay, replay>(
          {.at = {post, "/v1/webhook-endpoints/{id}/replay"},
           .summary = "Sends the events with a `seq` from `from` to `to` again.",
           .description = "The range may start before the endpoint was created. Only events that "
                          "match its `types` are sent.",
           .problems = {code::invalid_transition, code::limit_exceeded},
           .example_values = R"({"from": 1, "to": 250, "is_replaying": true})"}),
  };
}

}  // namespace
}  // namespace webhook_endpoint

api_resource webhook_endpoint_routes() {
  return {.name = "Webhooks",
          .description =
              "An endpoint is a URL to which your events are posted, signed as the "
              "Standard Webhooks specification describes.",
          .scope = "webhooks",
          .path_parameters = {{"id", "The id of the endpoint."},
                              {"number", "The id of the delivery: the `seq` of its event."}},
          .example_values = R"({
            "url": "https://shop.example.com/hooks/resale", "types": ["order.*"],
            "description": "Warehouse", "status": "active", "secret": null, "overlap_s": 86400,
            "previous_secret_expires_at": null, "disabled_reason": null, "is_replaying": false,
            "allowed_actions": ["update", "rotate_secret", "delete"]
          })",
          .open_to = circle::everybody,
          .routes = webhook_endpoint::endpoint_routes()};
}

}  // namespace resalehub
