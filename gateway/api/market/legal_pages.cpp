#include "actors/accounts/consents.hpp"
#include "actors/entity/row_key.hpp"
#include "gateway/routing/entity_lists.hpp"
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
  list_query revisions{.index = legal_pages::revisions_index(*page),
                       .descending = true,
                       .slot = legal_pages::market_pages_id(context.parts()).slot};
  if (const auto revision = context.query_parameters.integer_value("revision")) {
    revisions.from = row_key::ascending(static_cast<std::uint64_t>(*revision));
    revisions.to = row_key::ascending(static_cast<std::uint64_t>(*revision) + 1);
  }
  auto request = make_scan_after_key(context, revisions, std::nullopt, 1);
  CO_TRY(rows, co_await context.loop.entities->scan_index(std::move(request)));
  if (rows.empty()) co_return missing;
  co_return json_response(200, json_of_any_format<legal_pages::document>(rows.front().value));
}

handler_result publish_legal_page(request_context& context, const legal_pages::publish& command) {
  return context.relay(legal_pages::market_pages_id(context.parts()), command);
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
      .example_values = R"({"en": "# Selling\n\nDescribe your items truthfully.", "de": null})",
      .routes = {
          {.at = {get, "/v1/legal"},
           .summary = "Lists the latest revision of each published page.",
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
                           .description = "Leave it out for the latest revision.",
                           .low = 1,
                           .high = legal_pages::revisions_max}},
           .handler = read_legal_page,
           .responses = {json_response_spec<legal_pages::document>()}},
          {.at = {post, "/v1/admin/legal"},
           .summary = "Publishes a new revision of a page.",
           .description = "With `requires_consent`, everybody is asked to accept it. Earlier "
                          "revisions stay readable.",
           .caller = access::administrator,
           .key = idempotency_key_rule::required,
           .handler = with_body<publish_legal_page>,
           .responses = {json_response_spec<legal_pages::document>(201)},
           .problems = {code::limit_exceeded}},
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
