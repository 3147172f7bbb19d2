// Routes with which people read the settings. They answer from the node's copy.

#include "actors/market/settings_copy.hpp"
#include "gateway/api/market/formatted_pages.hpp"
#include "gateway/api/market/market_examples.hpp"
#include "gateway/api/market/storefront.hpp"
#include "gateway/routing/market_gate.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

/// The defaults of a node that has just started must not pass for the market's settings.
result<settings_pointer> loaded_settings(const request_context& context) {
  if (!context.services().ports.settings.is_loaded())
    return problem{code::shard_unavailable, "This node has not read the market's settings yet."};
  return context.services().settings();
}

template <class Shown>
http_response revision_response(const request_context& context,
                                const market::active_settings& settings, Shown shown) {
  auto out = json_response(200, std::move(shown));
  out.fields.emplace_back("ETag", "\"v" + std::to_string(settings.revision()) + '"');
  out.fields.emplace_back("Cache-Control", "public, no-cache");
  // Revision 0 changes with the options and with the version of the program.
  context.is_version_exact = settings.revision() > 0;
  return out;
}

handler_result read_market(request_context& context) {
  CO_TRY(settings, loaded_settings(context));
  co_return revision_response(context, *settings, settings->document());
}

handler_result read_storefront(request_context& context) {
  CO_TRY(settings, loaded_settings(context));
  if (!settings->hides_listings()) co_return json_response(200, market::storefront_of(*settings));
  const auto refusal = co_await check_market_gate(context, circle::viewers);
  if (refusal && refusal->status() >= 500) co_return *refusal;
  auto out = json_response(
      200, refusal ? market::visitor_storefront_of(*settings) : market::storefront_of(*settings));
  out.fields.emplace_back("Cache-Control", "no-store");
  co_return out;
}

handler_result read_own_texts(request_context& context) {
  CO_TRY(settings, loaded_settings(context));
  const auto* language = settings->find_language(context.path_parameters.at(0));
  if (language == nullptr) co_return problem{code::not_found, "The market lacks this language."};
  co_return revision_response(context, *settings,
                              market::own_texts{language->code.value, language->texts});
}

handler_result read_own_page(request_context& context) {
  CO_TRY(settings, loaded_settings(context));
  const auto& id = context.path_parameters.at(0);
  const bool is_private = market::is_private_page(*settings, id);
  if (is_private) CO_TRY_VOID(co_await check_market_gate(context, circle::viewers));
  for (const auto& page : settings->document().pages) {
    if (page.id.value != id) continue;
    auto out = revision_response(context, *settings, format_page(page));
    if (is_private) forbid_shared_caching(out);
    co_return out;
  }
  co_return problem{code::not_found, "The market has no such page."};
}

}  // namespace

api_resource public_settings_routes() {
  using enum http_method;
  return {.name = "Market",
          .description =
              "The name, look, languages, categories and fees of the market. A change "
              "reaches all nodes within a second.",
          .path_parameters = {{"language", "The code of one of the market's languages."},
                              {"name", "The id of the page."}},
          .example_values = market_example_values,
          .open_to = circle::everybody,
          .routes = {
              {.at = {get, "/v1/market"},
               .open_to = circle::viewers,
               .summary = "Returns the settings of the market.",
               .description = "The ETag is their revision. It is 0 until they are first saved.",
               .caller = access::anonymous,
               .handler = read_market,
               .responses = {json_response_spec<market::market_settings>()},
               .supports_if_none_match = true},
              {.at = {get, "/v1/market/storefront"},
               .urgency = urgency::exempt,
               .summary = "Returns the settings without long texts, and with all colours.",
               .description = "Every page of the shop contains this. For people who may not look "
                              "at a closed market, it lacks the front page and the pages that "
                              "are not public.",
               .caller = access::anonymous,
               .handler = read_storefront,
               .responses = {json_response_spec<market::storefront>()}},
              {.at = {get, "/v1/market/texts/{language}"},
               .urgency = urgency::exempt,
               .summary = "Returns the texts that the owner has changed or added in a language.",
               .caller = access::anonymous,
               .handler = read_own_texts,
               .responses = {json_response_spec<market::own_texts>()},
               .supports_if_none_match = true},
              {.at = {get, "/v1/market/pages/{name}"},
               .summary = "Returns one of the market's own pages.",
               .description = "While only members may look at the market, other people can read "
                              "only the pages with `is_public`.",
               .caller = access::anonymous,
               .handler = read_own_page,
               .responses = {json_response_spec<formatted_own_page>()},
               .problems = {code::unauthenticated, code::token_expired, code::session_revoked,
                            code::members_only},
               .supports_if_none_match = true},
          }};
}

}  // namespace resalehub
