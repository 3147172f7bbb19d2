#include "gateway/api/catalog/questions.hpp"

#include <algorithm>

#include "actors/accounts/user/user.hpp"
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

/// Returns those of `people` who are restricted for fraud, but never the caller.
task<result<std::vector<user_id>>> find_fraudsters(const request_context& context,
                                                   std::vector<user_id> people) {
  std::vector<user_id> others;
  std::vector<request_envelope> queries;
  for (const auto& one : people) {
    if (context.caller_id() == one || std::ranges::count(others, one) > 0) continue;
    others.push_back(one);
    queries.push_back(context.gateway_request_to(one, user::read_fraud_status{}));
  }
  std::vector<user_id> found;
  if (queries.empty()) co_return found;
  auto replies = co_await await_replies<reply_type_of<user::read_fraud_status>>(
      query_nearest(context.loop, std::move(queries), nullptr));
  for (std::size_t i = 0; i < others.size(); ++i) {
    if (!replies[i].ok() && replies[i].problem().code != code::not_found)
      co_return replies[i].problem();
    if (replies[i].ok() && *replies[i]) found.push_back(others[i]);
  }
  co_return found;
}

task<result<done>> revise_questions(const request_context& context,
                                    std::vector<document_ptr>& replies) {
  std::vector<question::view> questions;
  for (const auto& one : replies)
    questions.push_back(dynamic_cast<const typed_document<question::view>&>(*one).value);
  CO_TRY(shown, co_await hide_questions_of_fraud(context, std::move(questions)));
  replies.clear();
  for (auto& one : shown) replies.push_back(to_document(std::move(one)));
  co_return done{};
}

handler_result list_questions(request_context& context) {
  CO_TRY(listing, context.path_id<listing_id>());
  // Refuse an invalid cursor before reading the listing, as for any other invalid parameter.
  CO_TRY_VOID(page_request_of(context));
  CO_TRY_VOID(co_await context.call(listing, listing::read_quote{}));
  // The list leaves out questions that the caller may not see: they answer with not_found.
  list_query questions{.index = question::listing_questions_index(listing), .slot = listing.slot};
  questions.revise_replies = [&context](std::vector<document_ptr>& replies) {
    return revise_questions(context, replies);
  };
  co_return co_await respond_with_entity_list(context, std::move(questions), question::read{});
}

}  // namespace

task<result<std::vector<question::view>>> hide_questions_of_fraud(
    const request_context& context, std::vector<question::view> questions) {
  if (!has_format<10>(context.services().ports.entities.cluster_format())) co_return questions;
  std::vector<user_id> writers;
  for (const auto& one : questions) {
    writers.push_back(one.details.author.id);
    if (one.answer) writers.push_back(one.details.seller_id);
  }
  CO_TRY(hidden, co_await find_fraudsters(context, std::move(writers)));
  std::vector<question::view> shown;
  for (auto& one : questions) {
    if (std::ranges::count(hidden, one.details.author.id) > 0) continue;
    if (std::ranges::count(hidden, one.details.seller_id) > 0) {
      one.answer.reset();
      one.answer_warnings.clear();
      if (one.status == question::phase::answered) one.status = question::phase::approved;
    }
    shown.push_back(std::move(one));
  }
  co_return shown;
}

api_resource question_routes() {
  using enum http_method;
  return {.name = "Questions",
          .description =
              "Only its author sees a question or an answer that moderation holds or has rejected, "
              "or whose author is suspended or banned for fraud.",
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
