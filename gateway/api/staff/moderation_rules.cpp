#include "gateway/api/shared/screening.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

handler_result then_forget_rules(request_context& context, handler_result responding) {
  auto response = co_await std::move(responding);
  forget_moderation_rules(context.services());
  co_return response;
}

template <class Message>
handler_result send_to_rule_book(request_context& context, const Message& message) {
  return then_forget_rules(context, context.relay(rule_book::derive_id(), message));
}

/// Returns an empty id, which no rule has, if the path is malformed.
rule_book::rule_id rule_in_path(const request_context& context) {
  const auto id = context.path_id<rule_book::rule_id>();
  return id ? *id : rule_book::rule_id{};
}

handler_result list_moderation_rules(request_context& context) {
  return send_to_rule_book(context, rule_book::read{});
}

handler_result add_moderation_rule(request_context& context, const rule_book::rule_details& body) {
  return send_to_rule_book(context, rule_book::add{body});
}

handler_result edit_moderation_rule(request_context& context, const rule_book::edit_body& body) {
  return send_to_rule_book(context, rule_book::edit{.id = rule_in_path(context), .body = body});
}

handler_result remove_moderation_rule(request_context& context) {
  return send_to_rule_book(context, rule_book::remove{rule_in_path(context)});
}

}  // namespace

api_resource moderation_rule_routes() {
  using enum http_method;
  return {.name = "Moderation rules",
          .description =
              "Rules flag, hold or block new content. A change reaches all nodes within two "
              "seconds. ETag and If-Match are the version of all rules together.",
          .path_parameters = {{"id", "The id of the rule."}},
          .example_values = R"({"name": "Counterfeits", "action": "hold", "values": ["replica"]})",
          .routes = {
              {.at = {get, "/v1/admin/rules"},
               .summary = "Lists the moderation rules.",
               .caller = access::moderator,
               .handler = list_moderation_rules,
               .responses = {json_response_spec<rule_book::view>()}},
              {.at = {post, "/v1/admin/rules"},
               .summary = "Adds a moderation rule.",
               .caller = access::moderator,
               .key = idempotency_key_rule::required,
               .handler = with_body<add_moderation_rule>,
               .responses = {json_response_spec<rule_book::rule>(201)},
               .problems = {code::limit_exceeded}},
              {.at = {patch, "/v1/admin/rules/{id}"},
               .summary = "Changes a moderation rule. The action `allow` turns it off.",
               .caller = access::moderator,
               .handler = with_body<edit_moderation_rule>,
               .responses = {json_response_spec<rule_book::rule>()},
               .problems = {code::limit_exceeded}},
              {.at = {del, "/v1/admin/rules/{id}"},
               .summary = "Removes a moderation rule.",
               .caller = access::moderator,
               .handler = remove_moderation_rule,
               .responses = {json_response_spec<rule_book::rule>()}},
          }};
}

}  // namespace resalehub
