// The routes with which sellers buy extras from the market, and staff refund them.

#include "actors/accounts/quota_purchases.hpp"
#include "actors/catalog/listing/listing.hpp"
#include "actors/extras/allowance.hpp"
#include "actors/extras/extra.hpp"
#include "actors/extras/prices.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/money/balance.hpp"
#include "gateway/api/accounts/sign_in.hpp"
#include "gateway/api/money/declines.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

/// The period that the law gives a consumer for a service.
constexpr std::int64_t withdrawal_days = 14;

struct extra_body {
  extras::extra_kind kind;            //!< The extra to buy.
  std::optional<id_text> listing_id;  //!< The listing that gets it. A `pass` has none.
  //! For a `pass`: its category.
  std::optional<text<0, 64, text_form::printable_ascii>> category;
  //! The price that the seller has seen. If it has changed, nothing is bought.
  price expected_price;
  //! The duration that the seller has seen. If it has changed, nothing is bought.
  std::optional<bounded_integer<0, 366>> expected_days;
  //! The provider's token of a card or another way to pay.
  std::optional<text<1, 200, text_form::printable_ascii>> payment_method;
  //! If true, the seller's available earnings pay for it.
  std::optional<bool> from_earnings;
  //! The seller asks that it begins within the withdrawal period.
  bool starts_at_once;
};
//! An extra that the seller can buy.
struct extra_offer {
  extras::extra_kind kind;         //!< The kind of extra.
  std::string category;            //!< The category whose price applies.
  std::int64_t days;               //!< How long it lasts.
  money price;                     //!< Send it as `expected_price`.
  std::optional<instant> ends_at;  //!< When it would end, if it is bought now.
};
struct extra_offers {
  std::vector<extra_offer> items = {};  //!< The extras on offer.
  //! Your available earnings in each currency, which can pay for one.
  std::vector<money> earnings = {};
};
RESALEHUB_DESCRIBE(extra_body, kind, listing_id, category, expected_price, expected_days,
                   payment_method, from_earnings, starts_at_once)
RESALEHUB_DESCRIBE(extra_offer, kind, category, days, price, ends_at)
RESALEHUB_DESCRIBE(extra_offers, items, earnings)

/// Returns a benefit without its kind for one of the caller's listings.
task<result<extras::benefit>> benefit_of_listing(const request_context& context, id_text written) {
  CO_TRY(id, parse_id<listing_id>(written));
  if (id.is_none()) co_return no_resource_problem();
  CO_TRY(own, co_await context.call(id, listing::read{}));
  if (own.seller_id != context.user()) co_return no_resource_problem();
  co_return extras::benefit{.seller_id = context.user(),
                            .listing_id = id,
                            .category = own.details.category.value};
}

task<result<extras::benefit_period>> check_deliverable(const request_context& context,
                                                       const extras::benefit& wanted) {
  const extras::check_benefit query{wanted};
  auto request = wanted.listing_id ? context.request_to<extras::check_benefit, listing::protocol>(
                                         *wanted.listing_id, query)
                                   : context.request_to<extras::check_benefit, allowance::protocol>(
                                         allowance::derive_id(wanted.seller_id), query);
  co_return co_await context.call(std::move(request));
}

handler_result list_extra_offers(request_context& context) {
  using enum extras::extra_kind;
  const auto settings = context.services().settings();
  const auto* set = extras::settings_in(&*settings);
  if (set == nullptr) co_return no_resource_problem();
  std::vector<extras::benefit> wanted;
  if (const auto written = context.query_parameters.text_value("listing_id")) {
    const id_text named{std::string{*written}};
    CO_TRY(one, co_await benefit_of_listing(context, named));
    for (const auto kind : {listing_fee, bump, featured, pass})
      wanted.emplace_back(one).kind = kind;
  } else {
    for (const auto& one : set->prices)
      wanted.push_back(
          {.kind = pass, .seller_id = context.user(), .category = extras::category_of(one)});
  }
  extra_offers found;
  for (const auto& one : wanted) {
    const auto terms = extra::find_terms(&*settings, one);
    if (!terms) continue;
    const auto period = co_await check_deliverable(context, terms->benefit);
    if (!period && period.problem().retryable()) co_return period.problem();
    if (!period) continue;
    found.items.push_back({.kind = one.kind,
                           .category = terms->benefit.category,
                           .days = terms->benefit.days,
                           .price = terms->price,
                           .ends_at = period->ends_at});
  }
  CO_TRY(funds, co_await context.call(balance::derive_id(context.user()), balance::read{}));
  for (const auto& one : funds.balances)
    if (one.available.amount > 0 && !funds.waits_for_debt) found.earnings.push_back(one.available);
  co_return json_response(200, std::move(found));
}

result<done> check_extra_body(const extra_body& body) {
  if ((body.kind == extras::extra_kind::pass) == body.listing_id.has_value())
    return invalid_field("/listing_id", code::validation_failed,
                         "must be left out for a pass, and is needed for all other extras");
  if (body.payment_method.has_value() == body.from_earnings.value_or(false))
    return invalid_field("/payment_method", code::validation_failed,
                         "must be left out with from_earnings, and is needed otherwise");
  if (!body.starts_at_once)
    return invalid_field("/starts_at_once", code::validation_failed, "must be true");
  return done{};
}

task<result<extra::buy>> make_extra_purchase(const request_context& context,
                                             const extra_body& body) {
  const auto settings = context.services().settings();
  if (extras::settings_in(&*settings) == nullptr) co_return no_resource_problem();
  CO_TRY_VOID(check_extra_body(body));
  extras::benefit wanted{.seller_id = context.user()};
  if (body.category) wanted.category = body.category->value;
  if (body.listing_id) {
    CO_TRY(of_listing, co_await benefit_of_listing(context, *body.listing_id));
    wanted = std::move(of_listing);
  }
  wanted.kind = body.kind;
  CO_TRY(terms, extra::find_terms(&*settings, wanted));
  CO_TRY_VOID(co_await check_deliverable(context, terms.benefit));
  extra::buy command{.expected = {.benefit = terms.benefit, .price = body.expected_price.value}};
  if (body.expected_days) command.expected.benefit.days = body.expected_days->value;
  if (const auto duty = settings->duties().seller_kinds; duty.on) {
    CO_TRY(profile, co_await context.call(context.user(), user::read_public_profile{}));
    const auto& declaration = profile.seller_declaration;
    if (!declaration || declaration->declared.kind != seller_kind::business)
      command.withdrawal_days = withdrawal_days;
  }
  if (!body.payment_method) co_return std::move(command);
  CO_TRY_VOID(co_await check_recent_declines(context));
  command.payment_method = body.payment_method->value;
  command.limits = extra::decline_limits{.network = client_info_of_request(context).device,
                                         .per_day = daily_declines_max(context)};
  command.limits->debits_max = scale_limit(quota::newcomer_debits_max, context.rights.trust);
  co_return std::move(command);
}

handler_result buy_extra(request_context& context, const extra_body& body) {
  const extra_id id{context.user().slot, context.ulid_from_idempotency_key("extra")};
  auto command = co_await make_extra_purchase(context, body);
  if (!command) {
    // A retry gets the first response, although the benefit may be in place by now.
    const auto first = co_await context.call(id, extra::read{});
    if (!first && first.problem().retryable()) co_return first.problem();
    if (!first) co_return command.problem();
    command = extra::buy{.expected = {.benefit = first->benefit, .price = first->price}};
  }
  auto request = context.request_to(id, *command);
  co_return co_await context.relay(std::move(request));
}

/// A listing fee has bought its whole service once the listing is published. If that happens just
/// after this check, the withdrawal pauses the listing.
task<result<extra::withdrawal_view>> read_withdrawal(const request_context& context) {
  CO_TRY(id, context.path_id<extra_id>());
  CO_TRY(terms, co_await context.call(id, extra::read_withdrawal{}));
  CO_TRY(bought, co_await context.call(id, extra::read{}));
  if (!terms.is_possible || bought.benefit.kind != extras::extra_kind::listing_fee) co_return terms;
  CO_TRY(own, co_await context.call(bought.benefit.listing_id.value(), listing::read{}));
  terms.is_possible = own.extras && own.extras->has_unused_fee;
  if (!terms.is_possible) terms.refund.amount = 0;
  co_return terms;
}

handler_result show_withdrawal(request_context& context) {
  CO_TRY(terms, co_await read_withdrawal(context));
  co_return json_response(200, terms);
}

handler_result withdraw_from_extra(request_context& context) {
  CO_TRY(terms, co_await read_withdrawal(context));
  if (!terms.is_possible && !terms.withdrawn_at)
    co_return problem{code::invalid_transition,
                      "The service is complete or has ended, or the period is over."};
  co_return co_await context.relay_to_path(extra::withdraw{});
}

/// Purchases stay listed after the owner has turned the module off.
handler_result respond_with_extras(request_context& context, list_query wanted) {
  if (!context.services().settings()->document().extras) co_return no_resource_problem();
  co_return co_await respond_with_entity_list(context, std::move(wanted), extra::read{});
}

handler_result list_own_extras(request_context& context) {
  return respond_with_extras(
      context, {.index = extra::seller_index(context.user()), .slot = context.user().slot});
}

handler_result list_paid_extras(request_context& context) {
  return respond_with_extras(context, {.index = std::string{extra::paid_index}});
}

}  // namespace

api_resource extra_routes() {
  using enum http_method;
  using api = entity_routes<extra::protocol>;
  return {
      .name = "Extras",
      .description =
          "Things that a seller buys from the market: the fee of a listing, a move to the top "
          "(`bump`), days in a featured place, or a pass. Nothing renews by itself. The routes "
          "answer 404 until the owner has turned extras on.",
      .path_parameters = {{"id", "The id of the extra."}},
      .example_values = R"({
        "kind": "featured", "category": "bikes", "days": 7, "expected_days": 7,
        "listing_id": "lst_VF413HFM8DKN4HV8VW6KXXS31Z5N3", "payment_method": "pm_card_visa",
        "from_earnings": false, "starts_at_once": true, "status": "granted",
        "is_payment_clearing": false, "decline_code": null, "end_reason": null,
        "returned": {"amount": 0, "currency": "EUR"}
      })",
      .open_to = circle::everybody,
      .routes = {
          {.at = {get, "/v1/extras/offers"},
           .open_to = circle::sellers,
           .summary = "Returns the extras that you can buy now, and your available earnings.",
           .parameters = {{.name = "listing_id",
                           .description = "One of your listings. Without it, you get all passes."}},
           .handler = list_extra_offers,
           .responses = {json_response_spec<extra_offers>()},
           .problems = {code::not_found}},
          {.at = {post, "/v1/extras"},
           .waits_for = side_queue::payment_provider,
           .open_to = circle::sellers,
           .summary = "Buys an extra with a payment method or from your earnings.",
           .description =
               "A pass names its `category`, the others their listing. `starts_at_once` is the "
               "seller's request to begin within the withdrawal period. Read the extra until it is "
               "`granted`, `failed` or `revoked`. With `action_required`, confirm its payment "
               "within 30 minutes. An extra that cannot be delivered is refunded.",
           .key = idempotency_key_rule::required,
           .handler = with_body<buy_extra>,
           .responses = {json_response_spec<extra::view>(201)},
           .problems = {code::not_found, code::price_changed, code::invalid_transition,
                        code::limit_exceeded, code::amount_too_small, code::currency_mismatch},
           .example_values = R"({"status": "paying"})",
           .checks_standing = true,
           .since_format = 8},
          list_route<extra::view>({.at = {get, "/v1/extras"},
                                   .summary = "Lists your extras, newest first.",
                                   .handler = list_own_extras,
                                   .problems = {code::not_found}}),
          api::query<extra::read>({.at = {get, "/v1/extras/{id}"},
                                   .summary = "Returns one of your extras.",
                                   .since_format = 8}),
          {.at = {get, "/v1/extras/{id}/withdrawal"},
           .summary = "Says whether you can withdraw from an extra, and for which refund.",
           .description = "It answers 404 for a business, and in a market that does not ask for "
                          "the kind of seller.",
           .handler = show_withdrawal,
           .responses = {json_response_spec<extra::withdrawal_view>()},
           .example_values = R"({"days": 14, "is_possible": true, "withdrawn_at": null})",
           .since_format = 9},
          {.at = {post, "/v1/extras/{id}/withdrawal"},
           .summary = "Withdraws from an extra.",
           .description = "The extra ends, and the price of its remaining time goes back.",
           .handler = withdraw_from_extra,
           .responses = {json_response_spec<extra::view>()},
           .problems = {code::invalid_transition},
           .example_values = R"({"status": "revoked", "end_reason": "withdrawn"})",
           .allows_suspended = true,
           .since_format = 9},
          list_route<extra::view>({.at = {get, "/v1/admin/extras"},
                                   .summary = "Lists all extras that were paid, newest first.",
                                   .caller = access::support,
                                   .handler = list_paid_extras,
                                   .problems = {code::not_found}}),
          api::command<extra::refund>(
              {.at = {post, "/v1/admin/extras/{id}/refund"},
               .summary = "Ends an extra, and gives its whole price back.",
               .description = "Refused if the option `admin.moves_money` is off.",
               .caller = access::administrator,
               .problems = {code::invalid_transition},
               .example_values = R"({"status": "revoked", "end_reason": "staff"})",
               .needs_proof_from_staff = true,
               .moves_money = true,
               .since_format = 8}),
      }};
}

}  // namespace resalehub
