#include "actors/catalog/question.hpp"
#include "gateway/api/catalog/listing_quotes.hpp"
#include "gateway/api/shared/screening.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

using question::question_id;

handler_result ask_question(request_context& context, const question::text_body& body) {
  CO_TRY(listing, context.path_id<listing_id>());
  const auto quote = co_await fetch_quote_to_contact_seller(context, listing);
  CO_TRY(screened,
         co_await screen_text(context, moderation::content_kind::question, body.text.value));
  if (quote)
    CO_TRY_VOID(co_await screen_copies(context.loop, author_of(context), body.text.value, *quote,
                                       screened));
  const question_id id{listing.slot, context.ulid_from_idempotency_key("question")};
  question::submit command{.details = {.id = id,
                                       .listing_id = listing,
                                       .seller_id = quote ? quote->seller_id : user_id{},
                                       .author = {.id = context.user()},
                                       .text = body.text,
                                       .created_at = {}},
                           .screening = screened};
  // Send the command even if the listing could not be read: if this is a retry, the question
  // returns its first response.
  auto response = co_await context.send(context.request_to(id, command));
  co_return replayed_response_or_problem(std::move(response), quote);
}

handler_result answer_question(request_context& context, const question::text_body& body) {
  context.replay_if_refused<question::answer_>();
  CO_TRY(screened,
         co_await screen_text(context, moderation::content_kind::question, body.text.value));
  const question::answer_ command{.body = body, .screening = screened};
  co_return co_await context.relay_to_path(command);
}

handler_result list_questions(request_context& context) {
  CO_TRY(listing, context.path_id<listing_id>());
  // Refuse an invalid cursor before reading the listing, as for any other invalid parameter.
  CO_TRY_VOID(page_request_of(context));
  CO_TRY_VOID(co_await context.call(listing, listing::read_quote{}));
  // The list leaves out questions that the caller may not see: they answer with not_found.
  list_query questions{.index = question::listing_questions_index(listing), .slot = listing.slot};
  co_return co_await respond_with_entity_list(context, std::move(questions), question::read{});
}

}  // namespace

api_resource question_routes() {
  using enum http_method;
  return {.name = "Questions",
          .description =
              "Only its author sees a question or an answer that moderation holds or has rejected.",
          .scope = "messages",
          .path_parameters = {{"id", "The id of the listing, or of the question."}},
          .example_values = R"({
        "text": "Does it have a dynamo?",
        "display_name": "Mara",
        "status": "approved",
        "answer": null,
        "allowed_actions": []
      })",
          .open_to = circle::viewers,
          .routes = {
              {.at = {post, "/v1/listings/{id}/questions"},
               .open_to = circle::traders,
               .summary = "Asks a public question about a listing.",
               .key = idempotency_key_rule::required,
               .handler = with_body<ask_question>,
               .responses = {json_response_spec<question::view>(201)},
               .problems = {code::forbidden, code::user_blocked},
               .checks_standing = true},
              list_route<question::view>(
                  {.at = {get, "/v1/listings/{id}/questions"},
                   .summary = "Lists the questions about a listing, newest first.",
                   .caller = access::optional_sign_in,
                   .handler = list_questions}),

              {.at = {post, "/v1/questions/{id}/answer"},
               .summary = "Answers a question about one of your listings.",
               .handler = with_body<answer_question>,
               .responses = {json_response_spec<question::view>()},
               .problems = {code::forbidden, code::invalid_transition, code::content_blocked},
               .example_values = R"({
                 "text": "Yes, and it works.", "status": "answered", "answer": "Yes, and it works."
               })",
               .checks_standing = true},
          }};
}

}  // namespace resalehub
