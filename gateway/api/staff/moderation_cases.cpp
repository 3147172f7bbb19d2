#include "gateway/api/staff/moderation_cases.hpp"

#include "actors/accounts/picture_use.hpp"
#include "actors/accounts/user/user.hpp"
#include "actors/catalog/listing/listing.hpp"
#include "actors/community/room.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/staff/restriction.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

using moderation::case_id;

constexpr std::uint32_t counted_cases_max = 1'000;

struct case_target_body {
  id_text target_id;
  content_item item;
};
struct case_counts {
  std::uint64_t cases;
  std::uint64_t appeals;
};
struct case_listing {
  money price;
  std::string category;
  picture::id_list images;
  instant created_at;
};
RESALEHUB_DESCRIBE(case_listing, price, category, images, created_at)
RESALEHUB_DESCRIBE(case_target_body, target_id, item)
RESALEHUB_DESCRIBE(case_counts, cases, appeals)

std::uint64_t number_of_item(const content_item& item) {
  return static_cast<std::uint64_t>(item.value_or(0).value);
}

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

handler_result report_content(request_context& context, const moderation_case::report_body& body) {
  if (const auto target = entity_id_from_text(body.target_id.value))
    context.replay_if_refused<moderation_case::report>(
        moderation::case_of(*target, number_of_item(body.item)));
  const auto seen = co_await read_reported_content(context, body.target_id, body.item);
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
  if (const auto author = context.query_parameters.text_value("author_id"))
    cases.matches_entity = [id = std::string{*author}](const json_document& reply) {
      const auto& one = dynamic_cast<const typed_document<moderation_case::view>&>(reply).value;
      return to_text(one.author.id) == id;
    };
  return respond_with_entity_list(context, std::move(cases), moderation_case::read{context.user()});
}

handler_result list_earlier_contents(request_context& context) {
  return respond_with_rows_of_entity<moderation_case::earlier_content>(
      context, moderation_case::read{context.user()}, moderation_case::earlier_contents_index);
}

handler_result count_open_cases(request_context& context) {
  scan rows{.index = std::string{moderation_case::queue_index}, .limit = counted_cases_max};
  CO_TRY(cases, co_await context.read_rows(rows));
  rows.index = restriction::appeals_index;
  CO_TRY(appeals, co_await context.read_rows(rows));
  co_return json_response(200, case_counts{.cases = cases.size(), .appeals = appeals.size()});
}

handler_result list_cases_of_person(request_context& context) {
  CO_TRY_VOID(page_request_of(context));
  CO_TRY(author, context.path_id<user_id>());
  CO_TRY_VOID(co_await context.call(author, user::read_as_staff{}));
  list_query cases{moderation_case::author_cases_index(author)};
  const moderation_case::read query{context.user()};
  co_return co_await respond_with_entity_list(context, std::move(cases), query);
}

handler_result list_copies(request_context& context) {
  CO_TRY_VOID(page_request_of(context));
  CO_TRY(id, context.path_id<case_id>());
  const moderation_case::read query{context.user()};
  CO_TRY(common, co_await context.call(id, query));
  if (common.copies == 0) co_return list_response(context, {}, {});
  list_query copies{moderation_case::copies_index(common.author.id)};
  co_return co_await respond_with_entity_list(context, std::move(copies), query);
}

handler_result read_case_as_moderator(request_context& context) {
  return context.relay_to_path(moderation_case::read{context.user()});
}

/// The request is the seller's, because the listing may be hidden from everybody else.
handler_result read_listing_of_case(request_context& context) {
  CO_TRY(id, context.path_id<case_id>());
  const moderation_case::read query{context.user()};
  CO_TRY(found, co_await context.call(id, query));
  if (!listing_id::has_same_kind(found.target.id)) co_return entity_not_found();
  auto request = context.request_to(listing_id{found.target.id}, listing::read{});
  request.by = found.author.id;
  CO_TRY(thing, co_await context.call(std::move(request)));
  case_listing shown{.price = thing.details.price.value,
                     .category = thing.details.category.value,
                     .images = thing.details.images.value_or(picture::id_list{}),
                     .created_at = thing.created_at};
  co_return json_response(200, std::move(shown));
}

moderation_case::claim claim_of_caller(const request_context& context) {
  return {.by = calling_moderator(context),
          .lease_ms = *context.services().options.set->moderation_lease_ms};
}

handler_result claim_case(request_context& context) {
  return context.relay_to_path(claim_of_caller(context));
}

/// A moderator reads a chat only where a member has reported it.
handler_result take_up_content(request_context& context, const case_target_body& body) {
  const auto target = entity_id_from_text(body.target_id.value);
  if (!target || room_id::has_same_kind(*target)) co_return entity_not_found();
  const auto id = moderation::case_of(*target, number_of_item(body.item));
  const moderation_case::read query{context.user()};
  const auto seen = co_await read_reported_content(context, body.target_id, body.item);
  if (!seen && seen.problem().code == code::not_found) co_return co_await context.relay(id, query);
  if (!seen) co_return seen.problem();
  const moderation_case::take_up command{.seen = *seen, .claim = claim_of_caller(context)};
  const auto own_case = moderation::case_of(seen->content.entity, seen->content.item);
  co_return co_await context.relay(own_case, command);
}

handler_result release_case(request_context& context) {
  return context.relay_to_path(moderation_case::release{context.user()});
}

handler_result decide_case(request_context& context, const moderation_case::decide_body& body) {
  return context.relay_to_path(moderation_case::decide_{.by = context.user(), .body = body});
}

}  // namespace

task<result<moderation::submission>> read_reported_content(const request_context& context,
                                                           const id_text& target_id,
                                                           const content_item& item) {
  const auto target = entity_id_from_text(target_id.value);
  if (!target) co_return entity_not_found();
  const moderation::read_reported query{number_of_item(item)};
  if (room_id::has_same_kind(*target))
    co_return co_await read_reported_message(context, room_id{*target}, query.item);
  auto seen = co_await context.call(*target, query);
  // An entity without content does not know the query.
  if (!seen && seen.problem().code == code::malformed_request) co_return entity_not_found();
  co_return seen;
}

moderation_case::moderator calling_moderator(const request_context& context) {
  return {.id = context.user(),
          .is_administrator = context.rights.has_role(staff_role::administrator)};
}

api_resource moderation_case_routes() {
  using enum http_method;
  using moderation_case::view;
  using api = entity_routes<moderation_case::protocol>;
  return {
      .name = "Moderation",
      .description =
          "Content that matches a rule or is reported gets a case, which a moderator decides. Its "
          "author sees the case if the content was hidden or objected to, but never the reports.",
      .path_parameters = {{"id", "The id of the case, or of the user."}},
      .example_values = R"({
        "target_id": "lst_VF413HFM8DKN4HV8VW6KXXS31Z5N3", "item": 0, "status": "queued",
        "link": "/listings/lst_VF413HFM8DKN4HV8VW6KXXS31Z5N3", "display_name": "Mara",
        "text": "This replica is licensed.", "reasons": ["Counterfeits"],
        "reference": "Terms, section 4", "category": "clothing.bags"
      })",
      .open_to = circle::everybody,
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
               .description = "This is possible once, until `appeal_until`.",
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
                               .default_value = "open"},
                              {.name = "author_id",
                               .description = "Only the cases about this person's content."}},
               .handler = list_cases}),
          {.at = {post, "/v1/admin/cases"},
           .summary = "Opens the case of any public content, and reserves it for you.",
           .description = "The target is as for a report, except for chat messages. Of hidden "
                          "content, it only returns the case.",
           .caller = access::moderator,
           .handler = with_body<take_up_content>,
           .responses = {json_response_spec<view>()},
           .problems = {code::not_found, code::invalid_transition, code::lease_lost}},
          {.at = {get, "/v1/admin/case-counts"},
           .summary = "Counts the open cases, and the appeals about accounts and payouts.",
           .description = "Each count ends at 1,000.",
           .caller = access::moderator,
           .handler = count_open_cases,
           .responses = {json_response_spec<case_counts>()}},
          {.at = {get, "/v1/admin/cases/{id}"},
           .summary = "Returns a case with its reports.",
           .caller = access::moderator,
           .handler = read_case_as_moderator,
           .responses = {json_response_spec<view>()}},
          list_route<view>(
              {.at = {get, "/v1/admin/users/{id}/cases"},
               .summary = "Lists the cases in which a person's content was hidden or objected to.",
               .caller = access::moderator,
               .handler = list_cases_of_person}),
          list_route<view>(
              {.at = {get, "/v1/admin/cases/{id}/copies"},
               .summary = "Lists the cases that wait behind a common case, latest first.",
               .description = "The decision of a case with `copies` applies to all of them.",
               .caller = access::moderator,
               .handler = list_copies}),
          {.at = {get, "/v1/admin/cases/{id}/listing"},
           .summary = "Returns the price and the pictures of the listing that a case is about.",
           .caller = access::moderator,
           .handler = read_listing_of_case,
           .responses = {json_response_spec<case_listing>()}},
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
