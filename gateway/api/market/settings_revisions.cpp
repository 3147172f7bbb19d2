// Routes with which administrators and operators change the settings, and go back to earlier ones.

#include "actors/entity/row_key.hpp"
#include "actors/market/legal_pages.hpp"
#include "actors/market/market.hpp"
#include "actors/market/presets.hpp"
#include "actors/market/settings_check.hpp"
#include "actors/market/settings_copy.hpp"
#include "actors/market/vat_number.hpp"
#include "base/text.hpp"
#include "gateway/api/market/market_examples.hpp"
#include "gateway/api/market/storefront.hpp"
#include "gateway/api/shared/change_report.hpp"
#include "gateway/messages/message_checks.hpp"
#include "gateway/routing/authorization.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

struct revision_view {
  std::uint64_t revision;
  instant at;
  std::optional<person> author;
  std::vector<std::string> changed;
  std::optional<std::uint64_t> restored;
};
struct preset_list {
  std::vector<market::preset> data;
  market::synonyms_by_language synonyms;
};
struct markdown_source {
  legal_pages::page_text source;
};
struct markdown_preview {
  std::vector<markdown::element> elements;
};
RESALEHUB_DESCRIBE(markdown_source, source)
RESALEHUB_DESCRIBE(markdown_preview, elements)
RESALEHUB_DESCRIBE(revision_view, revision, at, author, changed, restored)
RESALEHUB_DESCRIBE(preset_list, data, synonyms)

struct numbered_settings {
  std::uint64_t revision;
  market::market_settings document;
};

http_response settings_response(numbered_settings shown) {
  auto out = json_response(200, std::move(shown.document));
  out.fields.emplace_back("ETag", "\"v" + std::to_string(shown.revision) + '"');
  return out;
}

/// Reads a stored revision, or the newest one. Unlike the node's copy, this is never out of date.
task<result<numbered_settings>> read_revision(const request_context& context,
                                              std::optional<std::uint64_t> revision) {
  scan wanted{.index = std::string{market::documents_index},
              .descending = true,
              .limit = 1,
              .slot = market::derive_id(context.parts()).slot};
  if (revision) {
    wanted.from = row_key::ascending(*revision);
    wanted.to = row_key::ascending(*revision + 1);
  }
  CO_TRY(rows, co_await context.read_rows(std::move(wanted)));
  if (rows.empty() && revision.value_or(0) > 0)
    co_return problem{code::not_found, "This revision does not exist, or is no longer kept."};
  if (rows.empty())
    co_return numbered_settings{0, context.services().ports.settings.defaults()->document()};
  CO_TRY(document, decode_packed<market::market_settings>(rows.front().value));
  co_return numbered_settings{row_key::leading_number(rows.front().key).value_or(0),
                              std::move(document)};
}

task<result<numbered_settings>> read_revision_in_path(const request_context& context) {
  const auto revision = parse_number<std::uint32_t>(context.path_parameters.at(0));
  if (!revision) co_return no_resource_problem();
  co_return co_await read_revision(context, *revision);
}

std::optional<problem> check_whole_document(const market::market_settings& document) {
  auto errors = market::check_settings(document);
  for (auto& one : check_texts_and_zone(document)) errors.push_back(std::move(one));
  return market::refuse_settings(std::move(errors));
}

/// A number that is stored already does not stop other changes; the checklist reports it.
std::optional<problem> check_new_vat_number(const market::market_settings& document,
                                            const market::market_settings& stored) {
  const auto number = document.duties.value_or(market::legal_duties{}).invoices.vat_number;
  if (!number || (stored.duties && number == stored.duties->invoices.vat_number) ||
      !market::is_malformed_vat_number(number->value))
    return std::nullopt;
  return market::refuse_settings({{"/duties/invoices/vat_number", code::validation_failed,
                                   "does not have the form of its country's VAT numbers"}});
}

/// Returns the prices of extras that the currencies or the payment provider rule out.
std::vector<field_problem> find_unpayable_extras(const market::market_settings& document,
                                                 const market::active_settings& current) {
  std::vector<field_problem> errors;
  if (!document.extras || !document.extras->on) return errors;
  const market::active_settings draft{document, current.revision(), current.has_payments(),
                                      current.limits()};
  for (std::size_t i = 0; const auto& list : document.extras->prices) {
    const auto at = "/extras/prices/" + std::to_string(i++);
    for (const auto& [name, cost] : {std::pair{"/listing_fee", list.listing_fee},
                                     {"/bump", list.bump},
                                     {"/featured", list.featured},
                                     {"/pass", list.pass}}) {
      if (!cost) continue;
      if (!draft.allows_currency(cost->value.currency))
        errors.push_back(
            {at + name, code::currency_mismatch,
             "is in " + cost->value.currency.text() + ", in which the market takes no payments"});
      else if (const auto least = draft.limits().minimum_above(cost->value))
        errors.push_back(
            {at + name, code::amount_too_small,
             "must be at least the payment provider's minimum of " + to_text(*least, ".")});
    }
  }
  return errors;
}

/// Refuses what would lock the author out, or leave real money without the safeguards.
std::optional<problem> check_safeguards(const request_context& context,
                                        const market::market_settings& document,
                                        const market::market_settings& stored) {
  const auto& shared = context.services();
  const auto current = shared.settings();
  const auto is_lifted = [](const auto& one) { return one.safeguards && !one.safeguards->on; };
  // A stored choice does not count with real money, and does not stop other changes.
  if (current->has_real_money() && is_lifted(document) && !is_lifted(stored))
    return market::refuse_settings(
        {{"/safeguards/on", code::validation_failed, "must be true in a market with real money"}});
  const auto after = market::safeguards_in_force(
      document.safeguards, current->policy_of_safeguards(), document.currency);
  if (document.safeguards && after.staff_second_factor && context.row.is_for_staff() &&
      !has_proved_factor(shared, context.rights))
    return second_factor_problem();
  return std::nullopt;
}

std::optional<problem> check_changes(const request_context& context,
                                     const market::market_settings& document,
                                     const market::market_settings& stored) {
  const auto& shared = context.services();
  TRY_VOID(check_safeguards(context, document, stored));
  TRY_VOID(check_new_vat_number(document, stored));
  // Prices that are stored already do not stop other changes.
  if (document.extras != stored.extras || document.currencies != stored.currencies ||
      document.currency != stored.currency)
    TRY_VOID(market::refuse_settings(find_unpayable_extras(document, *shared.settings())));
  return market::refuse_settings(check_security_texts(document, stored));
}

/// An operator may leave out If-Match, because `market apply` replaces whatever there is.
handler_result save_settings(request_context& context, const market::market_settings& sent,
                             std::optional<std::uint64_t> restored) {
  auto& ports = context.services().ports;
  const bool is_operator = context.row.served_on == listener::admin;
  if (!is_operator && !context.request.field("if-match"))
    co_return problem{code::version_required, "Send the ETag of GET /v1/market as If-Match."};
  if (auto refusal = check_whole_document(sent)) co_return *std::move(refusal);
  if (!context.optional_key_id.is_none()) {
    auto lookup = context.lookup_of<market::save>(market::derive_id(context.parts()));
    auto stored = co_await context.send(std::move(lookup));
    if (stored) {
      CO_TRY(first, take_reply<reply_type_of<market::save>>(stored));
      CO_TRY(shown, co_await read_revision(context, first.revision));
      co_return settings_response(std::move(shown));
    }
    if (stored.problem().retryable()) co_return stored.problem();
  }
  CO_TRY(latest, co_await read_revision(context, std::nullopt));
  if (context.expected_version.value_or(latest.revision) != latest.revision)
    co_return version_conflict(latest.revision);
  if (restored.value_or(0) > latest.revision)
    co_return problem{code::validation_failed, "`restored` names a revision that does not exist."};
  // A document that leaves out the safeguards must not change them.
  auto document = sent;
  if (!document.safeguards) document.safeguards = latest.document.safeguards;
  // Nor must it open a closed market.
  if (!document.membership) document.membership = latest.document.membership;
  if (!document.terms) document.terms = latest.document.terms;
  if (!document.paid_clicks) document.paid_clicks = latest.document.paid_clicks;
  // Going back neither repeats nor withdraws an announcement.
  if (restored) document.next_fees = latest.document.next_fees;
  if (auto& guards = document.safeguards;
      guards && guards->currency.value_or(currency{}) == document.currency &&
      !has_format<10>(ports.entities.cluster_format()))
    guards->currency.reset();
  CO_TRY_VOID(check_changes(context, document, latest.document));
  market::save command{.document = document,
                       .changed = market::changed_members(latest.document, document),
                       .restored = restored};
  if (command.changed.empty() && latest.revision > 0)
    co_return settings_response(std::move(latest));
  if (!is_operator) command.author = context.user();
  if (!market::is_cosmetic(command)) command.reported_by = reporter_of(context);
  context.expected_version = latest.revision;
  CO_TRY(saved, co_await context.call(market::derive_id(context.parts()), command));
  ports.settings.install(document, saved.revision);
  co_return settings_response({saved.revision, document});
}

handler_result replace_settings(request_context& context, const market::market_settings& document) {
  std::optional<std::uint64_t> restored;
  if (const auto named = context.query_parameters.integer_value("restored"))
    restored = static_cast<std::uint64_t>(*named);
  return save_settings(context, document, restored);
}

handler_result restore_settings(request_context& context) {
  CO_TRY(earlier, co_await read_revision_in_path(context));
  co_return co_await save_settings(context, earlier.document, earlier.revision);
}

handler_result preview_settings(request_context& context, const market::market_settings& document) {
  if (auto refusal = check_whole_document(document)) co_return *std::move(refusal);
  const auto current = context.services().settings();
  auto shown = document;
  if (!shown.safeguards) shown.safeguards = current->document().safeguards;
  const market::active_settings draft{std::move(shown),
                                      current->revision(),
                                      current->has_payments(),
                                      {},
                                      current->policy_of_safeguards()};
  co_return json_response(200, market::storefront_of(draft));
}

handler_result preview_markdown(request_context&, const markdown_source& body) {
  co_return json_response(200, markdown_preview{markdown::parse(body.source.value)});
}

handler_result read_newest_settings(request_context& context) {
  CO_TRY(latest, co_await read_revision(context, std::nullopt));
  co_return settings_response(std::move(latest));
}

handler_result read_earlier_settings(request_context& context) {
  CO_TRY(earlier, co_await read_revision_in_path(context));
  co_return settings_response(std::move(earlier));
}

result<document_ptr> revision_of_row(listed_row& row) {
  TRY(summary, decode_packed<market::revision_summary>(row.value));
  revision_view shown{.revision = summary.revision,
                      .at = summary.at,
                      .author = {},
                      .changed = std::move(summary.changed),
                      .restored = summary.restored};
  if (summary.author) shown.author = person{.id = *summary.author};
  return to_document(std::move(shown));
}

handler_result list_revisions(request_context& context) {
  return respond_with_index_rows(context,
                                 {.index = std::string{market::history_index},
                                  .descending = true,
                                  .slot = market::derive_id(context.parts()).slot},
                                 revision_of_row);
}

handler_result list_presets(request_context&) {
  co_return json_response(200, preset_list{market::presets(), market::built_in_synonyms()});
}

route replace_route(std::string_view pattern, std::vector<code> problems) {
  return {.at = {http_method::put, pattern},
          .summary = "Saves the settings as a new revision.",
          .description =
              "A wrong document changes nothing, and `errors` names each wrong field. "
              "An unchanged one makes no new revision. Without `safeguards`, the stored ones stay. "
              "The same holds for `membership`, `terms` and `paid_clicks`. "
              "Each change of `next_fees` notifies all sellers.",
          .caller = access::administrator,
          .parameters = {{.name = "restored",
                          .kind = parameter_kind::integer,
                          .description =
                              "For the history: the revision that the document is made from.",
                          .low = 0,
                          .high = 1'000'000'000}},
          .handler = with_body<replace_settings>,
          .responses = {json_response_spec<market::market_settings>()},
          .problems = std::move(problems),
          .has_version = true,
          .needs_proof_from_staff = true};
}

route preview_route(std::string_view pattern) {
  return {.at = {http_method::post, pattern},
          .summary = "Checks settings, and returns their storefront without saving them.",
          .caller = access::administrator,
          .handler = with_body<preview_settings>,
          .responses = {json_response_spec<market::storefront>()}};
}

}  // namespace

api_resource market_routes() {
  using enum http_method;
  return {.name = "Market settings",
          .description =
              "Changes of the settings, and their history. A change on the public listener "
              "needs the ETag of `GET /v1/market` as If-Match.",
          .path_parameters = {{"revision", "The number of a revision. 0 stands for the defaults."}},
          .example_values = market_example_values,
          .routes = {
              replace_route("/v1/admin/market", {code::version_required, code::invalid_transition}),
              preview_route("/v1/admin/market/preview"),
              {.at = {post, "/v1/admin/market/text-preview"},
               .summary = "Returns the elements of a text in Markdown, without saving it.",
               .caller = access::administrator,
               .handler = with_body<preview_markdown>,
               .responses = {json_response_spec<markdown_preview>()}},
              list_route<revision_view>({.at = {get, "/v1/admin/market/revisions"},
                                         .summary = "Lists who has changed what, newest first.",
                                         .description = "`author` is null for an operator.",
                                         .caller = access::administrator,
                                         .handler = list_revisions}),
              {.at = {get, "/v1/admin/market/revisions/{revision}"},
               .summary = "Returns the settings of a revision.",
               .caller = access::administrator,
               .handler = read_earlier_settings,
               .responses = {json_response_spec<market::market_settings>()}},
              {.at = {post, "/v1/admin/market/revisions/{revision}/restore"},
               .summary = "Saves the settings of an earlier revision as a new one.",
               .caller = access::administrator,
               .handler = restore_settings,
               .responses = {json_response_spec<market::market_settings>()},
               .problems = {code::version_required, code::invalid_transition},
               .needs_proof_from_staff = true},
              {.at = {get, "/v1/admin/market/presets"},
               .summary = "Lists the built-in trees of categories, and the built-in synonyms.",
               .caller = access::administrator,
               .handler = list_presets,
               .responses = {json_response_spec<preset_list>()},
               .example_values = R"({"synonyms": {"en": [["sofa", "couch"]]}})"},
              admin_route({.at = {get, "/admin/market"},
                           .summary = "Returns the newest settings of the market.",
                           .handler = read_newest_settings,
                           .responses = {json_response_spec<market::market_settings>()}}),
              admin_route(replace_route("/admin/market", {code::invalid_transition})),
              admin_route(preview_route("/admin/market/preview")),
          }};
}

}  // namespace resalehub
