#include "gateway/api/money/payouts.hpp"

#include <algorithm>

#include "actors/accounts/user/user.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/money/earning.hpp"
#include "actors/money/payout.hpp"
#include "actors/money/payout_account.hpp"
#include "actors/sandbox/sandbox_payout.hpp"
#include "gateway/api/catalog/listing_quotes.hpp"
#include "gateway/api/shared/option_amounts.hpp"
#include "gateway/api/shared/terms_in_force.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

// -- balance and earnings -------------------------------------------------------------------------

handler_result list_earnings(request_context& context) {
  list_query sales{.index = earning::sales_index(context.user()), .slot = context.user().slot};
  sales.matches_row = [](std::string_view value) { return value != earning::past_sale_mark; };
  CO_TRY(page, co_await read_index_page(context, sales));
  std::vector<earning_id> ids;
  for (const auto& row : page.rows)
    ids.push_back(earning::derive_id(context.user(), *row_key::id_at_end<order_id>(row.key)));
  auto earnings = co_await context.call_each(ids, earning::read{});
  payouts_by_id payouts;
  std::vector<document_ptr> items;
  for (auto& one : earnings) {
    CO_TRY(shown, std::move(one));
    CO_TRY_VOID(co_await add_payout_status(context, shown, payouts));
    items.push_back(to_document(shown));
  }
  co_return list_response(context, std::move(items), page.last_key);
}

// -- payout account -------------------------------------------------------------------------------

struct onboarding_body {
  //! The seller's country (ISO 3166-1 alpha-2). It counts only when the account is created.
  std::optional<text<2, 2, text_form::printable_ascii>> country;
};
RESALEHUB_DESCRIBE(onboarding_body, country)

std::int64_t default_payout_minimum(const request_context& context) {
  const auto& services = context.services();
  return amount_of_option(services.options.set->payouts_amount_min,
                          services.settings()->document().currency);
}

handler_result start_onboarding(request_context& context, const onboarding_body& body) {
  CO_TRY_VOID(co_await check_seller(context));
  const auto& options = context.services().options;
  payout_account::onboard command{.country = {},
                                  .schedule = {.interval_ms = *options.set->payouts_interval_ms,
                                               .amount_min = default_payout_minimum(context)}};
  if (const auto& country = body.country) command.country = country->value;
  const auto& allowed = *context.services().current().payouts_countries;
  if (body.country && !allowed.empty() && std::ranges::count(allowed, command.country) == 0)
    co_return invalid_field("/country", code::validation_failed,
                            "is not a country in which this market pays sellers");
  CO_TRY(seller, co_await context.call(context.user(), user::read{}));
  if (options.needs_verified_sellers && !seller.verification.email_verified)
    co_return problem{code::not_verified, "Verify your e-mail address before you set up payouts."};
  command.email = seller.profile.email.value;
  CO_TRY(profile, co_await context.call(context.user(), user::read_public_profile{}));
  const auto& declaration = profile.seller_declaration;
  const bool is_business = declaration && declaration->declared.kind == seller_kind::business;
  if (!is_business) command.is_private = true;
  co_return co_await context.relay(payout_account::derive_id(context.user()), command);
}

handler_result refresh_payout_account(request_context& context) {
  const payout_account::read_again command;
  co_return co_await context.relay(payout_account::derive_id(context.user()), command);
}

struct payout_terms {
  //! Sellers in these countries can be paid. An empty list stands for all.
  std::vector<std::string> countries;
  //! A payout account needs a verified e-mail address.
  bool needs_verified_email;
  //! An earning waits until the order's return period has ended.
  bool holds_until_completed;
  //! Set if the earnings of a seller's first sales wait longer.
  std::optional<balance::first_sales_hold> first_sales;
  //! Every earning waits this much longer, in milliseconds.
  milliseconds hold_ms;
};
RESALEHUB_DESCRIBE(payout_terms, countries, needs_verified_email, holds_until_completed,
                   first_sales, hold_ms)

handler_result read_payout_terms(request_context& context) {
  const auto& options = context.services().options;
  const auto holds = order_terms_in_force(context.services());
  payout_terms shown{.countries = *context.services().current().payouts_countries,
                     .needs_verified_email = options.needs_verified_sellers,
                     .holds_until_completed = holds.holds_until_completed,
                     .first_sales = holds.first_sales,
                     .hold_ms = holds.hold_ms};
  const auto settings = context.services().settings();
  shown.holds_until_completed |= settings->safeguards().payout_checks;
  if (shown.countries.empty())
    for (const auto& one : settings->document().countries) shown.countries.push_back(one.value);
  co_return json_response(200, std::move(shown));
}

/// The values of the options, which apply while the settings have none.
struct default_terms {
  milliseconds ship_ms;
  milliseconds hold_ms;
  std::int64_t first_sales;
  milliseconds first_sales_hold_ms;
  milliseconds payout_interval_ms;
  std::int64_t payout_minimum;
};
RESALEHUB_DESCRIBE(default_terms, ship_ms, hold_ms, first_sales, first_sales_hold_ms,
                   payout_interval_ms, payout_minimum)

handler_result read_default_terms(request_context& context) {
  const auto& set = *context.services().options.set;
  const default_terms shown{.ship_ms = *set.orders_ship_ms,
                            .hold_ms = *set.orders_hold_ms,
                            .first_sales = *set.payouts_first_sales,
                            .first_sales_hold_ms = *set.payouts_first_sales_hold_ms,
                            .payout_interval_ms = *set.payouts_interval_ms,
                            .payout_minimum = default_payout_minimum(context)};
  co_return json_response(200, shown);
}

// -- debts ----------------------------------------------------------------------------------------

struct seller_debt {
  user_id seller_id;
  money amount;
};
RESALEHUB_DESCRIBE(seller_debt, seller_id, amount)

result<document_ptr> debt_document(listed_row& row) {
  TRY(amount, decode_packed<money>(row.value));
  return to_document(seller_debt{.seller_id = balance::debtor_of(row.key), .amount = amount});
}

handler_result list_debts(request_context& context) {
  return respond_with_index_rows(context, {.index = std::string{balance::debts_index}},
                                 debt_document);
}

struct write_off_body {
  id_text seller_id;
  price amount;
};
RESALEHUB_DESCRIBE(write_off_body, seller_id, amount)

handler_result write_off_debt(request_context& context, const write_off_body& body) {
  CO_TRY(seller, parse_id<user_id>(body.seller_id));
  const balance::write_off command{body.amount.value};
  co_return co_await context.relay(balance::derive_id(seller), command);
}

// -- payouts --------------------------------------------------------------------------------------

handler_result list_payouts(request_context& context) {
  return respond_with_entity_list(
      context, {.index = payout::seller_payouts_index(context.user()), .slot = context.user().slot},
      payout::read{});
}

handler_result list_stuck_payouts(request_context& context) {
  return respond_with_entity_list(context, {.index = std::string{payout::stuck_index}},
                                  payout::read{});
}

list_query items_of_payout(const payout_id& id) {
  return {.index = std::string{balance::items_index},
          .from = to_text(id),
          .to = keys::prefix_end_key(to_text(id)),
          .slot = id.slot};
}

struct itemized_payout {
  payout::view summary;
  //! The earnings and deductions that make up the payout.
  std::vector<balance::payout_item> items;
};
RESALEHUB_DESCRIBE(itemized_payout, summary, items)

handler_result read_itemized_payout(request_context& context) {
  CO_TRY(id, context.path_id<payout_id>());
  CO_TRY(found, co_await context.send(context.request_to(id, payout::read{})));
  auto wanted = make_scan_after_key(context, items_of_payout(id), std::nullopt, 100);
  CO_TRY(rows, co_await context.read_rows(std::move(wanted)));
  itemized_payout shown{.summary = std::move(found.reply), .items = {}};
  for (const auto& row : rows) {
    CO_TRY(item, decode_packed<balance::payout_item>(row.value));
    shown.items.push_back(item);
  }
  co_return to_http_response(found, to_document(std::move(shown)));
}

handler_result list_payout_items(request_context& context) {
  const payout_id id{context.addressed_entity(payout_id::kind)};
  return respond_with_index_rows(context, items_of_payout(id), stored_row<balance::payout_item>,
                                 context.request_to(id, payout::read{}));
}

handler_result run_payouts(request_context& context) {
  const list_query payable{.index = std::string{balance::payable_index}};
  for (std::optional<std::string> after;;) {
    auto wanted = make_scan_after_key(context, payable, after, 100);
    CO_TRY(rows, co_await context.loop.entities->scan_index(std::move(wanted)));
    if (rows.empty()) co_return json_response(202, empty_body{});
    after = rows.back().key;
    std::vector<request_envelope> commands;
    for (const auto& row : rows) {
      auto& command = commands.emplace_back(
          context.request_to(*id_from_text<balance_id>(row.key), balance::pay_out{}));
      command.id = derive_request_id("payout run", context.key, row.key);
    }
    const auto answers = co_await context.loop.entities->send_all(std::move(commands));
    for (const auto& one : answers)
      if (!one) co_return problem{code::deadline_exceeded, "The run is not complete: repeat it."};
  }
}

}  // namespace

task<result<done>> add_payout_status(const request_context& context, earning::view& shown,
                                     payouts_by_id& payouts) {
  auto next = std::exchange(shown.payout_id, std::nullopt);
  while (next) {
    if (!payouts.contains(*next)) {
      auto read = co_await context.call(*next, payout::read{});
      payouts.emplace(*next, std::move(read));
    }
    const auto& found = payouts.at(*next);
    if (!found && found.problem().code == code::not_found) break;  // the next payout
    if (!found) co_return found.problem();
    next = found->carried_to;
    if (!next) earning::note_payout(shown, *found);
  }
  co_return done{};
}

api_resource payout_routes() {
  using enum http_method;
  using balances = entity_routes<balance::protocol, balance::derive_id>;
  using accounts = entity_routes<payout_account::protocol, payout_account::derive_id>;
  using banks = entity_routes<sandbox_bank::protocol, sandbox_bank::derive_id>;
  using api = entity_routes<payout::protocol>;
  const auto for_failed_payout = [](std::string_view pattern, std::string_view summary) {
    return admin_route({.at = {http_method::post, pattern},
                        .summary = summary,
                        .problems = {code::invalid_transition},
                        .moves_money = true});
  };
  auto retry = for_failed_payout("/admin/payouts/{id}/retry", "Sends a failed payout again.");
  retry.key = idempotency_key_rule::required;
  return {
      .name = "Payouts",
      .description =
          "Each order gives its seller an earning. Payouts send the available earnings to the "
          "seller's bank.",
      .scope = "payouts",
      .path_parameters = {{"id", "The id of the payout."}},
      .example_values = R"({
        "status": "pending", "currency": "EUR", "failure": null, "carried_to": null,
        "country": "DE", "requirements": ["external_account"], "allowed_actions": [],
        "url": "https://provider.example/onboarding/7Fq2", "movements": [],
        "sent": null, "waits_until": null,
        "seller_id": "usr_VF413HFM8DKN4HV8VW6KXXS31Z5N3",
        "source_id": "ord_VF413HFM8DKN4HV8VW6KXXS31Z5N3"
      })",
      .open_to = circle::everybody,
      .routes = {
          balances::query<balance::read>(
              {.at = {get, "/v1/me/seller/balance"},
               .summary = "Returns your balance in each currency.",
               .description =
                   "`available` is negative if an earning was refunded or frozen after its "
                   "payout. Later earnings make up for it."}),
          list_route<earning::view>({.at = {get, "/v1/me/seller/earnings"},
                                     .summary = "Lists your earnings, newest first.",
                                     .description = "An earning follows its order within a second.",
                                     .handler = list_earnings}),
          {.at = {post, "/v1/me/seller/payout-account"},
           .summary = "Starts or continues the onboarding of your payout account.",
           .description = "Open `onboarding.url` to enter your details at the provider. `country` "
                          "counts only when the account is created, also after `closed`.",
           .handler = with_optional_body<start_onboarding>,
           .responses = {json_response_spec<payout_account::view>()},
           .problems = {code::seller_not_ready, code::not_verified, code::invalid_transition,
                        code::provider_error},
           .needs_fresh_proof = true},
          accounts::query<payout_account::read>(
              {.at = {get, "/v1/me/seller/payout-account"},
               .summary = "Returns your payout account.",
               .description = "Its status is `absent` before the first onboarding.",
               .example_values = R"({"onboarding": null})",
               .is_owner_only = true}),
          {.at = {post, "/v1/me/seller/payout-account/refresh"},
           .summary = "Asks the provider for the status of your payout account.",
           .description = "Send it after the onboarding form. The response does not wait for "
                          "the provider; a change arrives as `payout_account.updated`.",
           .handler = refresh_payout_account,
           .responses = {json_response_spec<payout_account::view>()},
           .problems = {code::not_found, code::invalid_transition},
           .example_values = R"({"onboarding": null})",
           .is_owner_only = true},
          accounts::command<payout_account::confirm_details>(
              {.at = {post, "/v1/me/seller/payout-account/confirm"},
               .summary = "Confirms that the details from before a password reset are yours.",
               .description = "Until then, the account has the requirement `owner_confirmation` "
                              "and gets no payout. An onboarding link shows the details.",
               .example_values = R"({"onboarding": null})",
               .is_owner_only = true,
               .needs_fresh_proof = true,
               .since_format = 10}),
          accounts::command<payout_account::discard_details>(
              {.at = {post, "/v1/me/seller/payout-account/discard"},
               .summary = "Discards the details from before a password reset.",
               .description = "The status becomes `closed`, and the next onboarding creates a new "
                              "account at the provider. Your balance stays.",
               .problems = {code::invalid_transition},
               .example_values = R"({"status": "closed", "onboarding": null})",
               .is_owner_only = true,
               .needs_fresh_proof = true,
               .since_format = 10}),
          {.at = {get, "/v1/me/seller/payout-terms"},
           .summary = "Returns where this market pays sellers, and how long it holds earnings.",
           .description = "An empty list of `countries` stands for all.",
           .handler = read_payout_terms,
           .responses = {json_response_spec<payout_terms>()},
           .example_values = R"({"countries": ["DE", "PL"], "first_sales": null})"},
          {.at = {get, "/v1/admin/market/default-terms"},
           .summary = "Returns the terms that apply where the setting `terms` has none.",
           .caller = access::administrator,
           .handler = read_default_terms,
           .responses = {json_response_spec<default_terms>()},
           .example_values = R"({"first_sales": 3})"},
          banks::command<sandbox_bank::choose, sandbox_bank::choose>(
              {.at = {put, "/v1/sandbox/bank"},
               .summary = "Chooses how the sandbox treats your payouts.",
               .description = "This is the sandbox's onboarding form. It is not found before the "
                              "onboarding has started, or with a real provider.",
               .problems = {code::not_found},
               .needs_fresh_proof = true}),
          banks::query<sandbox_bank::read>(
              {.at = {get, "/v1/sandbox/bank"},
               .summary = "Returns the transfers and payouts that the sandbox has made for you.",
               .problems = {code::not_found}}),
          list_route<payout::view>({.at = {get, "/v1/me/seller/payouts"},
                                    .summary = "Lists your payouts, newest first.",
                                    .handler = list_payouts}),
          {.at = {get, "/v1/payouts/{id}"},
           .summary = "Returns one of your payouts with its first 100 items.",
           .handler = read_itemized_payout,
           .responses = {json_response_spec<itemized_payout>()},
           .supports_if_none_match = true},
          list_route<balance::payout_item>(
              {.at = {get, "/v1/payouts/{id}/items"},
               .summary = "Lists the items of a payout, which add up to its amount.",
               .description =
                   "`source_id` is an order, a shipment whose postage you pay, an earlier payout "
                   "whose money came back, or your balance: negative for advertising, positive for "
                   "a debt that was written off. A payment stands for an order that a restore has "
                   "lost.",
               .handler = list_payout_items}),
          api::query<payout::read>({.at = {get, "/v1/admin/payouts/{id}"},
                                    .summary = "Returns any payout.",
                                    .caller = access::support}),
          admin_route({.at = {post, "/admin/payouts/run"},
                       .summary = "Pays out all payable balances without waiting for the schedule.",
                       .description = "A repetition with the same key continues the run, and "
                                      "leaves out the sellers that it has paid.",
                       .key = idempotency_key_rule::required,
                       .handler = run_payouts,
                       .responses = {json_response_spec<empty_body>(202)}}),
          admin_route(list_route<payout::view>(
              {.at = {get, "/admin/payouts/stuck"},
               .summary = "Lists the payouts that need an operator, newest first.",
               .handler = list_stuck_payouts,
               .example_values = R"({"status": "failed", "failure": "account_closed"})"})),
          admin_route(list_route<seller_debt>(
              {.at = {get, "/admin/debts"},
               .summary = "Lists the sellers who owe more than all their earnings.",
               .handler = list_debts})),
          list_route<seller_debt>({.at = {get, "/v1/admin/debts"},
                                   .summary = "Lists those sellers for staff.",
                                   .description = "A write-off takes an approval.",
                                   .caller = access::support,
                                   .handler = list_debts}),
          admin_route(
              {.at = {post, "/admin/debts/write-off"},
               .summary = "Books a seller's debt, or a part of it, as the marketplace's loss.",
               .key = idempotency_key_rule::required,
               .handler = with_body<write_off_debt>,
               .responses = {json_response_spec<balance::view>()},
               .problems = {code::not_found, code::invalid_transition},
               .moves_money = true}),
          api::command<payout::retry>(retry),
          api::command<payout::mark_paid>(
              for_failed_payout("/admin/payouts/{id}/mark-paid",
                                "Records that you have made a failed payout by hand.")),
          api::command<payout::cancel>(
              for_failed_payout("/admin/payouts/{id}/cancel",
                                "Puts the amount of a failed payout back into the balance.")),
      }};
}

}  // namespace resalehub
