// Routes with which visitors report content, and moderators read their notices.

#include "actors/market/active_settings.hpp"
#include "actors/staff/content_notice.hpp"
#include "gateway/api/shared/secret_link.hpp"
#include "gateway/api/staff/moderation_cases.hpp"
#include "gateway/api/staff/visitors.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

//! A notice of illegal content.
struct notice_body {
  id_text target_id;               //!< The resource that holds the content.
  content_item item;               //!< The part of it that is meant.
  moderation_case::policy reason;  //!< The kind of violation.
  //! Why the content is illegal.
  text<1, 2000, text_form::paragraph> explanation;
  std::optional<text<1, 120>> name;  //!< The name of the sender.
  //! Gets the receipt and the decision.
  std::optional<text<1, 254, text_form::secret>> email;
  std::optional<user::language_tag> locale;  //!< The language of those mails.
  //! The notice is about the sexual abuse of children, so it needs no name or address.
  std::optional<bool> is_child_abuse;
  //! Confirms that the notice is accurate and complete.
  bool good_faith;
};
struct notice_receipt {
  content_notice::view notice;  //!< The notice as it was stored.
  //! Opens the notice later. Keep it if `is_mailed` is false.
  std::string secret;
};
RESALEHUB_DESCRIBE(notice_body, target_id, item, reason, explanation, name, email, locale,
                   is_child_abuse, good_faith)
RESALEHUB_DESCRIBE(notice_receipt, notice, secret)

std::optional<problem> check_notice(const notice_body& body) {
  if (!body.good_faith)
    return invalid_field("/good_faith", code::validation_failed,
                         "must be true: confirm that the notice is accurate and complete");
  if (body.is_child_abuse.value_or(false) || (body.name && body.email)) return std::nullopt;
  return invalid_field(body.name ? "/email" : "/name", code::validation_failed,
                       "is required unless `is_child_abuse` is true");
}

handler_result send_content_notice(request_context& context, const notice_body& body) {
  if (!context.services().settings()->duties().notices.on)
    co_return problem{code::forbidden, "This market takes reports only from its members: sign in."};
  CO_TRY_VOID(check_notice(body));
  CO_TRY(seen, co_await read_reported_content(context, body.target_id, body.item));
  const visitor_address address{.email = body.email, .locale = body.locale};
  CO_TRY(contact, co_await admit_visitor(context, address));
  const content_notice::notice_id id{seen.content.entity.slot, ulid_of_visitor_request(context)};
  content_notice::submit command{
      .seen = seen,
      .allegation = {.reason = body.reason,
                     .explanation = body.explanation,
                     .is_child_abuse = body.is_child_abuse.value_or(false)},
      .contact = contact};
  if (body.name) command.allegation.name.emplace(*body.name);
  CO_TRY(sent, co_await context.send(context.gateway_request_to(id, command)));
  auto secret = link_secret_of(context.services().keys, id, sent.reply.received_at);
  notice_receipt receipt{.notice = std::move(sent.reply), .secret = std::move(secret)};
  co_return to_http_response(sent, to_document(std::move(receipt)));
}

handler_result read_own_notice(request_context& context) {
  return relay_for_link(context, content_notice::read{});
}

handler_result list_notices_of_case(request_context& context) {
  CO_TRY_VOID(page_request_of(context));
  CO_TRY(id, context.path_id<moderation::case_id>());
  // The case refuses a moderator who is the author.
  const moderation_case::read permission{context.user()};
  CO_TRY_VOID(co_await context.call(id, permission));
  list_query notices{.index = content_notice::case_notices_index(id), .slot = id.slot};
  co_return co_await respond_with_entity_list(context, std::move(notices), content_notice::read{});
}

}  // namespace

api_resource content_notice_routes() {
  using enum http_method;
  using content_notice::view;
  return {
      .name = "Notices",
      .description =
          "If the market has turned notices on, anybody can report content without an "
          "account, and gets a receipt and the decision.",
      .path_parameters = {{"id", "The id of the notice, or of the case."}},
      .example_values = R"({
        "target_id": "lst_VF413HFM8DKN4HV8VW6KXXS31Z5N3", "item": 0, "status": "received",
        "link": "/listings/lst_VF413HFM8DKN4HV8VW6KXXS31Z5N3", "name": "Ida Berg",
        "email": "ida@example.com", "locale": "en", "good_faith": true, "is_child_abuse": false,
        "explanation": "We never made this bag in green.", "secret": "q0lQ3T8rZk1mW5xYb7NcVg",
        "outcome": null, "decided_at": null
      })",
      .open_to = circle::everybody,
      .routes = {
          {.at = {post, "/v1/notices"},
           .summary = "Reports content without an account.",
           .description = "The target is as for a report, except for chat messages. `good_faith` "
                          "confirms that the notice is accurate and complete. A mailbox gets only "
                          "a few receipts a day: if `is_mailed` is false, keep the `secret`.",
           .caller = access::anonymous,
           .key = idempotency_key_rule::required,
           .handler = with_body<send_content_notice>,
           .responses = {json_response_spec<notice_receipt>(201)},
           .problems = {code::not_found, code::forbidden, code::invalid_transition,
                        code::work_required}},
          {.at = {get, "/v1/notices/{id}"},
           .summary = "Returns your notice, with the decision if there is one.",
           .caller = access::anonymous,
           .takes_link_secret = true,
           .handler = read_own_notice,
           .responses = {json_response_spec<view>()},
           .problems = {code::gone}},
          list_route<view>({.at = {get, "/v1/admin/cases/{id}/notices"},
                            .summary = "Lists the notices about a case, latest first.",
                            .caller = access::moderator,
                            .handler = list_notices_of_case}),
      }};
}

}  // namespace resalehub
