// The routes that show a person's credit to them and to staff.

#include "actors/accounts/quota.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/money/balance.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

//! How much the market advances to a person, and their limits as a payer.
struct credit_view {
  //! The most that the market advances, in minor units. Null if the limit is lifted.
  std::optional<std::int64_t> limit;
  balance::used_credit used;
  quota::payment_limits payments;
  //! The market's main currency, which `limit`, `advances` and `costs` have. Amounts in other
  //! currencies count with their rough worth in it.
  resalehub::currency currency;
  //! The currency of `debits`, which is always the euro.
  resalehub::currency debit_currency = resalehub::currency::euro();
};
RESALEHUB_DESCRIBE(credit_view, limit, used, payments, currency, debit_currency)

handler_result respond_with_credit(request_context& context, result<user_id> person) {
  if (!person) co_return person.problem();
  auto both = co_await context.call_both(
      context.request_to(balance::derive_id(*person), balance::read_credit{}),
      context.gateway_request_to(quota::of_buyer(*person), quota::read_payment_limits{}));
  CO_TRY(used, std::move(both.first));
  CO_TRY(payments, std::move(both.second));
  if (!context.row.is_for_staff()) payments.warned_payment_ids.reset();
  const auto guards = context.services().settings()->safeguards();
  credit_view shown{.limit = {},
                    .used = std::move(used),
                    .payments = std::move(payments),
                    .currency = guards.currency.value()};
  if (guards.credit.value < money_amount_max) shown.limit = guards.credit.value;
  co_return json_response(200, std::move(shown));
}

handler_result forgive_costs(request_context& context) {
  CO_TRY(person, context.path_id<user_id>());
  co_return co_await context.relay(balance::derive_id(person), balance::forgive_costs{});
}

}  // namespace

api_resource credit_routes() {
  using enum http_method;
  return {.name = "Credit",
          .description =
              "The market advances a person at most `limit` for labels and "
              "advertising, and bears at most `limit` of the costs that they cause. Amounts are "
              "minor units.",
          .path_parameters = {{"id", "The id of the person."}},
          .example_values = R"({
        "limit": 5000, "advances": 490, "costs": 325, "amount": 325, "purpose": "cancellation",
        "source_id": "ord_VF413HFM8DKN4HV8VW6KXXS31Z5N3", "debits": [],
        "currency": "EUR", "debit_currency": "EUR",
        "no_debit_until": null, "no_purchase_until": null, "warned_payment_ids": null
      })",
          .open_to = circle::everybody,
          .routes = {
              {.at = {get, "/v1/me/credit"},
               .summary = "Returns how much of your credit is used, and until when.",
               .description = "`debits` are the direct debits that you can still recall. The two "
                              "times are set after chargebacks.",
               .handler =
                   [](request_context& context) {
                     return respond_with_credit(context, context.user());
                   },
               .responses = {json_response_spec<credit_view>()},
               .scope = "payouts",
               .since_format = 9},
              {.at = {get, "/v1/admin/users/{id}/credit"},
               .summary = "Returns the credit of any person.",
               .caller = access::support,
               .handler =
                   [](request_context& context) {
                     return respond_with_credit(context, context.path_id<user_id>());
                   },
               .responses = {json_response_spec<credit_view>()},
               .since_format = 9},
              {.at = {del, "/v1/admin/users/{id}/credit/costs"},
               .summary = "Stops counting the costs that a person has caused so far.",
               .description = "This also ends the limits after chargebacks. A debt stays.",
               .caller = access::support,
               .handler = forgive_costs,
               .since_format = 9},
          }};
}

}  // namespace resalehub
