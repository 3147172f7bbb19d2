#include <algorithm>

#include "actors/accounts/consents.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/market/active_settings.hpp"
#include "gateway/api/market/formatted_pages.hpp"
#include "gateway/api/shared/change_report.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

handler_result list_legal_pages(request_context& context) {
  return context.relay(legal_pages::market_pages_id(context.parts()), legal_pages::read{});
}

handler_result read_legal_page(request_context& context) {
  const auto page = enum_from_name<legal_pages::page>(context.path_parameters.at(0));
  const problem missing{code::not_found, "This page or revision is not published."};
  if (!page) co_return missing;
  const auto id = legal_pages::market_pages_id(context.parts());
  auto revision = context.query_parameters.integer_value("revision");
  if (!revision) {
    CO_TRY(pages, co_await context.call(id, legal_pages::read{}));
    revision = legal_pages::find_summary(pages.data, *page).revision;
  }
  const auto number = static_cast<std::uint64_t>(*revision);
  const scan wanted{.index = legal_pages::revisions_index(*page),
                    .from = row_key::ascending(number),
                    .to = row_key::ascending(number + 1),
                    .limit = 1,
                    .slot = id.slot};
  CO_TRY(rows, co_await context.read_rows(wanted));
  if (rows.empty()) co_return missing;
  CO_TRY(document, decode_any_format<legal_pages::document>(rows.front().value));
  co_return json_response(200, format_page(document));
}

struct legal_page_texts {
  std::optional<legal_pages::page_text> en;
  std::optional<legal_pages::page_text> de;
  std::optional<std::map<std::string, legal_pages::page_text>> others;
};
struct legal_page_body {
  legal_pages::page page;
  legal_page_texts text;
  bool requires_consent;
  since_format<8, bool> markdown;
  since_format<8, instant> starts_at;
};
RESALEHUB_DESCRIBE(legal_page_texts, en, de, others)
RESALEHUB_DESCRIBE(legal_page_body, page, text, requires_consent, markdown, starts_at)

result<legal_pages::translations> complete_translations(const legal_page_texts& sent,
                                                        const market::market_settings& settings) {
  auto all = sent.others.value_or(std::map<std::string, legal_pages::page_text>{});
  for (const auto& [language, page] : all) {
    const auto is_it = [&code = language](const auto& one) { return one.code.value == code; };
    if (language == "en" || language == "de" || std::ranges::none_of(settings.languages, is_it))
      return invalid_field("/text/others", code::validation_failed,
                           "may have only languages of the market, other than en and de");
  }
  if (sent.de) all.emplace("de", *sent.de);
  if (!sent.en && all.empty())
    return invalid_field("/text/en", code::validation_failed,
                         "is needed unless another language has a text");
  auto english = sent.en;
  for (const auto& language : settings.languages)
    if (!english && all.contains(language.code.value)) english = all.at(language.code.value);
  return legal_pages::translations{.en = english ? *english : all.begin()->second,
                                   .de = sent.de,
                                   .others = sent.others};
}

handler_result publish_legal_page(request_context& context, const legal_page_body& body) {
  CO_TRY(texts, complete_translations(body.text, context.services().settings()->document()));
  const legal_pages::publish command{.page = body.page,
                                     .text = std::move(texts),
                                     .requires_consent = body.requires_consent,
                                     .markdown = body.markdown,
                                     .starts_at = body.starts_at,
                                     .reported_by = reporter_of(context)};
  CO_TRY(response, co_await context.send(
                       context.request_to(legal_pages::market_pages_id(context.parts()), command)));
  co_return to_http_response(response, to_document(format_page(response.reply)));
}

handler_result give_consent(request_context& context, const consents::page_revision& subject) {
  const auto id = legal_pages::market_pages_id(context.parts());
  CO_TRY(pages, co_await context.call(id, legal_pages::read{}));
  const consents::accept command{subject,
                                 legal_pages::find_summary(pages.data, subject.page).revision};
  co_return co_await context.relay(consents::derive_id(context.user()), command);
}

}  // namespace

api_resource legal_page_routes() {
  using enum http_method;
  return {
      .name = "Legal pages",
      .description = "The terms, the privacy notice and the imprint, and people's consent to them.",
      .path_parameters = {{"name", "The page: `terms`, `privacy` or `imprint`."}},
      .example_values = R"({
        "en": "# Selling\n\nDescribe your items truthfully.", "de": null, "others": null,
        "markdown": false, "formatted": {}, "starts_at": null, "announced": null
      })",
      .open_to = circle::everybody,
      .routes = {
          {.at = {get, "/v1/legal"},
           .summary = "Lists the revision of each page that applies, and the announced ones.",
           .description = "Ask a person for consent if they have accepted neither "
                          "`required_revision` nor a later one. 0 means that none is needed.",
           .caller = access::anonymous,
           .handler = list_legal_pages,
           .responses = {json_response_spec<legal_pages::view>()}},
          {.at = {get, "/v1/legal/{name}"},
           .summary = "Returns the text of a page.",
           .caller = access::anonymous,
           .parameters = {{.name = "revision",
                           .kind = parameter_kind::integer,
                           .description = "Leave it out for the revision that applies.",
                           .low = 1,
                           .high = legal_pages::revisions_max}},
           .handler = read_legal_page,
           .responses = {json_response_spec<formatted_legal_page>()}},
          {.at = {post, "/v1/admin/legal"},
           .summary = "Publishes a new revision of a page.",
           .description =
               "With `requires_consent`, everybody is asked to accept it. Earlier "
               "revisions stay readable. `others` has texts by the code of a language "
               "of the market. Without `en`, the text in the first of the market's "
               "languages is stored as `en`, too. With `markdown`, responses have the "
               "elements of each text in `formatted`. With `starts_at`, it applies from then, and "
               "everybody is notified now. It replaces an announced revision that has not started.",
           .caller = access::administrator,
           .key = idempotency_key_rule::required,
           .handler = with_body<publish_legal_page>,
           .responses = {json_response_spec<formatted_legal_page>(201)},
           .problems = {code::limit_exceeded},
           .needs_proof_from_staff = true},
          {.at = {post, "/v1/me/consents"},
           .summary = "Records your consent to a revision of a page.",
           .description = "A repetition keeps the time of the first consent.",
           .handler = with_body<give_consent>,
           .responses = {json_response_spec<consents::view>()},
           .is_owner_only = true,
           .allows_suspended = true},
          entity_routes<consents::protocol, consents::derive_id>::query<consents::read>(
              {.at = {get, "/v1/me/consents"},
               .summary = "Lists all your consents, oldest first."}),
      }};
}

}  // namespace resalehub
