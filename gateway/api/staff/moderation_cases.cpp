#include "actors/community/room.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/staff/moderation_case.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

using moderation::case_id;

/// Answers `moderation::read_reported` for a room, whose messages are rows and not in its state.
task<result<moderation::submission>> read_reported_message(const request_context& context,
                                                           room_id id, std::uint64_t seq) {
  CO_TRY_VOID(co_await context.call(id, room::read_membership{}));
  const auto key = row_key::ascending(seq);
  const scan one{.index = room::messages_index(id), .from = key, .to = key + '\0', .slot = id.slot};
  CO_TRY(rows, co_await context.read_rows(one));
  if (rows.empty()) co_return entity_not_found();
  CO_TRY(message, decode_any_format<room::message>(rows.front().value));
  if (message.deleted || message.case_id) co_return entity_not_found();
  co_return moderation::submission{room::content_of(message), room::public_message};
}

task<result<moderation::submission>> read_reported_content(const request_context& context,
                                                           const entity_id& target,
                                                           std::uint64_t item) {
  if (room_id::has_same_kind(target)) return read_reported_message(context, room_id{target}, item);
  return context.call(target, moderation::read_reported{item});
}

/// The evidence comes from the entity, so a person can only report content that they can see.
handler_result report_content(request_context& context, const moderation_case::report_body& body) {
  const auto target = entity_id_from_text(body.target_id.value);
  if (!target) co_return entity_not_found();
  const auto item = static_cast<std::uint64_t>(body.item.value_or(0).value);
  const auto seen = co_await read_reported_content(context, *target, item);
  // An entity without content does not know the query.
  if (!seen && seen.problem().code == code::malformed_request) co_return entity_not_found();
  if (!seen) co_return seen.problem();
  const moderation_case::report command{
      .seen = *seen,
      .complaint = {.reporter = {.id = context.user()}, .reason = body.reason, .note = body.note}};
  co_return co_await context.relay(moderation::case_of(seen->content.entity, seen->content.item),
                                   command);
}

handler_result list_own_cases(request_context& context) {
  return respond_with_entity_list(context, {moderation_case::author_cases_index(context.user())},
                                  moderation_case::read{});
}

// -- moderators -----------------------------------------------------------------------------------

moderation_case::moderator calling_moderator(const request_context& context) {
  return {.id = context.user(),
          .is_administrator = context.rights.has_role(staff_role::administrator)};
}

handler_result list_cases(request_context& context) {
  const auto status = context.query_parameters.text_value("status");
  list_query cases{std::string{status == "decided" ? moderation_case::decided_index
                                                   : moderation_case::queue_index}};
  if (status == "available")
    cases.matches_row = [by = calling_moderator(context),
                         now = context.services().now()](std::string_view value) {
      moderation_case::assignment row{};
      return unpack(value, row) && !moderation_case::check_claim(row, by, now);
    };
  return respond_with_entity_list(context, std::move(cases), moderation_case::read{context.user()});
}

handler_result list_earlier_contents(request_context& context) {
  return respond_with_rows_of_entity<moderation_case::earlier_content>(
      context, moderation_case::read{context.user()}, moderation_case::earlier_contents_index);
}

handler_result claim_case(request_context& context) {
  return context.relay_to_path(
      moderation_case::claim{.by = calling_moderator(context),
                             .lease_ms = *context.services().options.set->moderation_lease_ms});
}

handler_result release_case(request_context& context) {
  return context.relay_to_path(moderation_case::release{context.user()});
}

handler_result decide_case(request_context& context, const moderation_case::decide_body& body) {
  return context.relay_to_path(moderation_case::decide_{.by = context.user(), .body = body});
}

}  // namespace

api_resource moderation_case_routes() {
  using enum http_method;
  using moderation_case::view;
  using api = entity_routes<moderation_case::protocol>;
  return {
      .name = "Moderation",
      .description =
          "Content that matches a rule or is reported gets a case, which a moderator decides. Its "
          "author sees the case if the content was hidden or objected to, but never the reports.",
      .path_parameters = {{"id", "The id of the case."}},
      .example_values = R"({
        "target_id": "lst_VF413HFM8DKN4HV8VW6KXXS31Z5N3", "item": 0, "status": "queued",
        "link": "/listings/lst_VF413HFM8DKN4HV8VW6KXXS31Z5N3", "display_name": "Mara",
        "text": "This replica is licensed.", "reasons": ["Counterfeits"]
      })",
      .routes = {
          {.at = {post, "/v1/reports"},
           .summary = "Reports content to the moderators.",
           .description = "The target is a listing, a question, a review, a picture, a user or a "
                          "chat room. `item` is the `seq` of a chat message, or 1 for the answer "
                          "to a question or the reply to a review. A repeated report counts once.",
           .rate = rate_class::chat,
           .handler = with_body<report_content>,
           .problems = {code::not_found, code::forbidden}},
          list_route<view>({.at = {get, "/v1/cases"},
                            .summary = "Lists the cases about your content, latest first.",
                            .handler = list_own_cases}),
          api::query<moderation_case::read>(
              {.at = {get, "/v1/cases/{id}"}, .summary = "Returns a case about your content."}),
          api::command<moderation_case::appeal, moderation_case::appeal_body>(
              {.at = {post, "/v1/cases/{id}/appeal"},
               .summary = "Asks another moderator to check a decision.",
               .description = "This is possible once, within 14 days.",
               .problems = {code::invalid_transition},
               .allows_suspended = true}),
          list_route<view>(
              {.at = {get, "/v1/admin/cases"},
               .summary = "Lists open cases, most urgent first, or decided ones, latest first.",
               .caller = access::moderator,
               .parameters = {{.name = "status",
                               .kind = parameter_kind::choice,
                               .description =
                                   "`available` lists the open cases that you can claim.",
                               .choices = "open|available|decided",
                               .default_value = "open"}},
               .handler = list_cases}),
          list_route<moderation_case::earlier_content>(
              {.at = {get, "/v1/admin/cases/{id}/evidence"},
               .summary = "Lists the texts that were replaced while a case waited, oldest first.",
               .caller = access::moderator,
               .handler = list_earlier_contents}),
          {.at = {post, "/v1/admin/cases/{id}/claim"},
           .summary = "Reserves a case for you, or extends your lease.",
           .caller = access::moderator,
           .handler = claim_case,
           .responses = {json_response_spec<view>()},
           .problems = {code::invalid_transition, code::lease_lost}},
          {.at = {del, "/v1/admin/cases/{id}/claim"},
           .summary = "Leaves a case to other moderators.",
           .caller = access::moderator,
           .handler = release_case,
           .responses = {json_response_spec<view>()}},
          {.at = {post, "/v1/admin/cases/{id}/decide"},
           .summary = "Decides a case that you have claimed.",
           .description = "Every decision but `approve` needs a `policy_ref`. On an appeal, "
                          "`approve` overturns the first decision and `reject` upholds it.",
           .caller = access::moderator,
           .key = idempotency_key_rule::required,
           .handler = with_body<decide_case>,
           .responses = {json_response_spec<view>()},
           .problems = {code::invalid_transition, code::lease_lost}},
      }};
}

}  // namespace resalehub
