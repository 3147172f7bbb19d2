#include "gateway/api/staff/restrictions.hpp"

#include "actors/market/active_settings.hpp"
#include "actors/staff/restriction.hpp"
#include "gateway/api/staff/moderation_cases.hpp"
#include "gateway/api/staff/visitors.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

handler_result list_restrictions_of(const request_context& context, const user_id& person) {
  return respond_with_entity_list(
      context, {.index = restriction::person_restrictions_index(person), .slot = person.slot},
      restriction::read{});
}

handler_result list_own_restrictions(request_context& context) {
  return list_restrictions_of(context, context.user());
}

handler_result list_restrictions_of_person(request_context& context) {
  CO_TRY_VOID(page_request_of(context));
  CO_TRY(person, context.path_id<user_id>());
  CO_TRY_VOID(co_await context.call(person, user::read_as_staff{}));
  co_return co_await list_restrictions_of(context, person);
}

handler_result list_waiting_appeals(request_context& context) {
  return respond_with_entity_list(
      context, {.index = std::string{restriction::appeals_index}, .descending = true},
      restriction::read{});
}

handler_result read_restriction_by_link(request_context& context) {
  return relay_for_link(context, restriction::read{});
}

handler_result appeal_by_link(request_context& context, const moderation_case::appeal_body& body) {
  return relay_for_link(context, restriction::appeal{body});
}

handler_result answer_restriction_appeal(request_context& context,
                                         const restriction::answer_body& body) {
  return context.relay_to_path(
      restriction::answer_appeal{.by = calling_moderator(context), .body = body});
}

}  // namespace

handler_result restrict_account_to(account_standing to, request_context& context,
                                   const restriction_body& body) {
  using namespace restriction;
  CO_TRY_VOID(check_ground(body.ground, body.reference));
  user::set_standing command{.standing = to, .reason = body.reason};
  if (context.services().settings()->duties().notices.on)
    command.statement = statement{
        .measure =
            to == account_standing::banned ? measure::account_banned : measure::account_suspended,
        .category = enum_from_name<category>(name_of(body.reason)).value_or(category::other),
        .ground = body.ground.value_or(ground::terms),
        .reference = body.reference,
        .facts = body.facts,
        .source = body.source.value_or(source::own_initiative),
        .moderator_id = context.user()};
  if (command.statement)
    CO_TRY_VOID(check_clause(*command.statement, *context.services().settings()));
  co_return co_await context.relay_to_path(command);
}

api_resource restriction_routes() {
  using enum http_method;
  using restriction::view;
  using api = entity_routes<restriction::protocol>;
  return {
      .name = "Restrictions",
      .description =
          "A removal, a suspension, a ban or a stop of payouts, with its statement of reasons and "
          "the appeal. The e-mail about it has a secret link, which works without a session.",
      .path_parameters = {{"id", "The id of the restriction, or of the user."}},
      .example_values = R"({
        "display_name": "Mara", "status": "in_force", "reference": "Terms, section 4",
        "facts": "The maker has never made this bag in green.", "excerpt": "Leather bag",
        "text": "I have the receipt of the maker's own shop.", "note": "The receipt is genuine.",
        "appeal_text": null, "appeal_answer": null
      })",
      .open_to = circle::everybody,
      .routes = {
          list_route<view>({.at = {get, "/v1/restrictions"},
                            .summary = "Lists the restrictions that concern you, latest first.",
                            .handler = list_own_restrictions}),
          api::query<restriction::read>({.at = {get, "/v1/restrictions/{id}"},
                                         .summary = "Returns a restriction that concerns you."}),
          api::command<restriction::appeal, moderation_case::appeal_body>(
              {.at = {post, "/v1/restrictions/{id}/appeal"},
               .summary = "Asks another moderator to check a restriction.",
               .description = "This is possible once, until `appeal_until`.",
               .problems = {code::invalid_transition},
               .allows_suspended = true}),
          {.at = {get, "/v1/visitor/restrictions/{id}"},
           .summary = "Returns the restriction of a secret link.",
           .caller = access::anonymous,
           .takes_link_secret = true,
           .handler = read_restriction_by_link,
           .responses = {json_response_spec<view>()},
           .problems = {code::gone}},
          {.at = {post, "/v1/visitor/restrictions/{id}/appeal"},
           .summary = "Appeals against the restriction of a secret link.",
           .caller = access::anonymous,
           .takes_link_secret = true,
           .handler = with_body<appeal_by_link>,
           .responses = {json_response_spec<view>()},
           .problems = {code::gone, code::invalid_transition}},
          list_route<view>(
              {.at = {get, "/v1/admin/restrictions"},
               .summary = "Lists the appeals about accounts and payouts, oldest first.",
               .description = "An appeal about content is in the queue of cases.",
               .caller = access::moderator,
               .handler = list_waiting_appeals}),
          api::query<restriction::read>({.at = {get, "/v1/admin/restrictions/{id}"},
                                         .summary = "Returns any restriction.",
                                         .caller = access::moderator}),
          {.at = {post, "/v1/admin/restrictions/{id}/decide"},
           .summary = "Decides an appeal about an account or its payouts.",
           .description = "`reverse` lifts the restriction. Only an administrator may decide on "
                          "their own restriction.",
           .caller = access::moderator,
           .key = idempotency_key_rule::required,
           .handler = with_body<answer_restriction_appeal>,
           .responses = {json_response_spec<view>()},
           .problems = {code::invalid_transition}},
          list_route<view>({.at = {get, "/v1/admin/users/{id}/restrictions"},
                            .summary = "Lists the restrictions of a person, latest first.",
                            .caller = access::moderator,
                            .handler = list_restrictions_of_person}),
      }};
}

}  // namespace resalehub
