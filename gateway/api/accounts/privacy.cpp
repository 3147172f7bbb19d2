#include "actors/accounting/tax_record.hpp"
#include "actors/accounts/deletion.hpp"
#include "actors/catalog/vacation.hpp"
#include "actors/market/active_settings.hpp"
#include "gateway/api/accounts/export_archive.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/market_gate.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

/// A refusal names at most this many entities with open money.
constexpr std::size_t open_ids_max = 20;

struct erasure_body {
  id_text user_id;
};
RESALEHUB_DESCRIBE(erasure_body, user_id)

milliseconds quiet_time_of(const gateway_options& options) {
  return *options.set->auth_write_recheck_ms + *options.set->limits_request_deadline_ms;
}

handler_result accept_deletion(request_context& context, request_for<deletion::request> request) {
  CO_TRY(response, co_await context.relay(std::move(request)));
  response.status = 202;
  co_return response;
}

handler_result request_deletion(request_context& context) {
  const auto person = context.user();
  personal_data_scan open_money{.index = std::string{erasure::open_money_prefix} + to_text(person),
                                .slot = person.slot};
  std::vector<std::string> ids;
  do {
    CO_TRY(page, co_await open_money.read_page(context.loop));
    for (const auto& one : page)
      if (ids.size() < open_ids_max) ids.push_back(to_text(one.holder));
  } while (!open_money.from.empty() && ids.size() < open_ids_max);
  if (!ids.empty())
    co_return problem{code::money_open, "You have open orders, reservations or money."}.with(
        "ids", std::move(ids));
  // Otherwise a seller could leave before the hold of the payouts, and sign up again.
  if (context.services().settings()->duties().seller_report.on) {
    CO_TRY(tax, co_await context.call(tax_record::derive_id(person), tax_record::read{}));
    if (!tax.has_data && !tax.reported_years.empty())
      co_return problem{code::invalid_transition,
                        "The market must report your sales. Give your tax data first."}
          .with("reason", std::string{"tax_data_missing"});
  }
  const auto& options = context.services().options;
  const deletion::request command{*options.set->accounts_deletion_grace_ms, quiet_time_of(options)};
  co_return co_await accept_deletion(context,
                                     context.request_to(deletion::derive_id(person), command));
}

handler_result export_account(request_context& context) {
  http_response response{.content_type = "application/zip",
                         .stream = make_export_archive(context.loop, context.user())};
  response.fields.emplace_back("Content-Disposition", R"(attachment; filename="my-data.zip")");
  co_return response;
}

handler_result start_erasure(request_context& context, const erasure_body& body) {
  CO_TRY(person, parse_id<user_id>(body.user_id));
  const deletion::erase_now command{quiet_time_of(context.services().options)};
  co_return co_await accept_deletion(context,
                                     context.request_to(deletion::derive_id(person), command));
}

handler_result list_erasures(request_context& context) {
  return respond_with_entity_list(context, {.index = std::string{deletion::erasures_index}},
                                  deletion::read{});
}

handler_result cancel_own_deletion(request_context& context) {
  const auto settings = context.services().settings();
  const bool may_list =
      settings->membership() != nullptr && is_admitted(*settings, circle::sellers, &context.rights);
  deletion::cancel command;
  if (may_list) command.may_list = true;
  CO_TRY(response, co_await context.relay(deletion::derive_id(context.user()), command));
  // The deletion delivers this reliably, but perhaps only after the response.
  if (may_list && !context.is_replay)
    CO_TRY_VOID(co_await context.call(vacation::derive_id(context.user()), vacation::end{}));
  co_return response;
}

}  // namespace

api_resource privacy_routes() {
  using enum http_method;
  using own = entity_routes<deletion::protocol, deletion::derive_id>;
  return {
      .name = "Privacy",
      .description = "The export of a person's data, and the deletion of an account.",
      .example_values = R"({"status": "scheduled", "allowed_actions": ["cancel"]})",
      .open_to = circle::everybody,
      .routes = {
          {.at = {get, "/v1/me/export"},
           .urgency = urgency::background,
           .summary = "Returns all your data as a ZIP archive.",
           .description = "It has a JSON file for each entity, and your pictures. If the archive "
                          "cannot be opened, the export was interrupted: repeat it.",
           .rate = rate_class::login,
           .handler = export_account,
           .responses = {text_response_spec("application/zip", "PK")},
           .is_owner_only = true,
           .needs_fresh_proof = true},
          {.at = {del, "/v1/me"},
           .summary = "Schedules the deletion of your account.",
           .description = "Until `due_at` you can use the account and cancel the deletion. Your "
                          "listings are paused as in a vacation. `money_open` names the entities "
                          "that are in the way in `meta.ids`.",
           .handler = request_deletion,
           .responses = {json_response_spec<deletion::view>(202, "The deletion is scheduled.")},
           .problems = {code::money_open, code::invalid_transition},
           .is_owner_only = true,
           .allows_suspended = true,
           .needs_fresh_proof = true},
          own::query<deletion::read>(
              {.at = {get, "/v1/me/deletion"},
               .summary = "Returns whether and when your account will be deleted."}),
          {.at = {post, "/v1/me/deletion/cancel"},
           .summary = "Cancels the deletion of your account, and ends your vacation.",
           .handler = cancel_own_deletion,
           .responses = {json_response_spec<deletion::view>()},
           .problems = {code::invalid_transition},
           .example_values =
               R"({"status": "none", "due_at": null, "allowed_actions": ["request"]})",
           .is_owner_only = true,
           .allows_suspended = true},
          admin_route(list_route<deletion::view>(
              {.at = {get, "/admin/erasures"},
               .summary = "Lists the accounts that are erased or being erased, newest first.",
               .handler = list_erasures,
               .example_values = R"({"status": "erased", "allowed_actions": ["erase_now"]})"})),
          admin_route({.at = {post, "/admin/erasures"},
                       .summary = "Erases an account at once. This cannot be undone.",
                       .description =
                           "After a restore, call it for each account that was erased since the "
                           "backup. Entities with open money are erased when that has ended.",
                       .handler = with_body<start_erasure>,
                       .responses = {json_response_spec<deletion::view>(202, "The erasure runs.")},
                       .problems = {code::not_found},
                       .example_values = R"({"user_id": "usr_VF413HFM8DKN4HV8VW6KXXS31Z5N3",
                                     "status": "erasing", "allowed_actions": []})"}),
      }};
}

}  // namespace resalehub
