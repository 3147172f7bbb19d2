#include "actors/entity/refusals.hpp"
#include "actors/money/payment.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/order/order.hpp"
#include "gateway/api/money/declines.hpp"
#include "gateway/api/shared/parcel_checks.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

struct payment_body {
  id_text checkout_id;  //!< The checkout to pay.
  //! The provider's token of a card or another way to pay.
  text<1, 200, text_form::printable_ascii> payment_method;
  //! The total that the buyer has seen. Another total is refused with `price_changed`. Required if
  //! the total has changed since the reservation.
  since_format<10, price> expected_total = {};
};
RESALEHUB_DESCRIBE(payment_body, checkout_id, payment_method, expected_total)

/// Returns the payment that has completed the checkout, or that waits for a second step.
result<payment_id> payment_of_completion(const result<replied<checkout::view>>& completion) {
  if (completion && completion->reply.payment_id) return *completion->reply.payment_id;
  if (completion) return problem{code::internal, "The completed checkout has no payment."};
  if (completion.problem().code == code::payment_action_required)
    for (const auto& [name, value] : completion.problem().meta)
      if (name == "payment_id") return parse_id<payment_id>(std::get<std::string>(value));
  return completion.problem();
}

handler_result create_payment(request_context& context, const payment_body& body) {
  CO_TRY(paid, parse_id<checkout_id>(body.checkout_id));
  CO_TRY_VOID(co_await check_recent_declines(context));
  checkout::complete complete{
      .payment_method = body.payment_method.value,
      .reservation_ms = *context.services().options.set->checkout_reservation_ms,
      .needs_payment = true};
  if (body.expected_total) complete.expected_total = body.expected_total->value;
  const auto completion = co_await complete_if_sendable(context, paid, complete);
  CO_TRY(id, payment_of_completion(completion));
  auto show = context.request_to(id, payment::show{});
  show.id = derive_request_id("show", to_text(id));
  co_return co_await context.relay(std::move(show));
}

task<result<payment_id>> find_payment_of_refund(const request_context& context) {
  CO_TRY(id, context.path_id<refund_id>());
  const auto key = to_text(id);
  const scan wanted{.index = std::string{payment::refunds_index},
                    .from = key,
                    .to = key + '\0',
                    .slot = id.slot};
  CO_TRY(rows, co_await context.read_rows(wanted));
  if (rows.empty()) co_return entity_not_found();
  co_return parse_id<payment_id>(rows.front().value);
}

handler_result get_refund(request_context& context) {
  CO_TRY(owner, co_await find_payment_of_refund(context));
  const payment::read_refund wanted{*context.path_id<refund_id>()};
  CO_TRY(found, co_await context.send(context.gateway_request_to(owner, wanted)));
  // The caller must be able to see the refund's order, or its payment if it has no order.
  if (const auto sale = found.reply.order_id)
    CO_TRY_VOID(co_await context.call(*sale, order::read{}));
  else CO_TRY_VOID(co_await context.call(owner, wanted));
  co_return to_http_response(found, to_document(found.reply));
}

template <class Command>
handler_result settle_failed_refund(request_context& context) {
  CO_TRY(owner, co_await find_payment_of_refund(context));
  auto request = context.request_to(owner, Command{*context.path_id<refund_id>()});
  co_return co_await context.relay(std::move(request));
}

handler_result list_payments_needing_attention(request_context& context) {
  return respond_with_entity_list(context, {.index = std::string{payment::attention_index}},
                                  payment::read{});
}

}  // namespace

api_resource payment_routes() {
  using enum http_method;
  using api = entity_routes<payment::protocol>;
  return {
      .name = "Payments",
      .description =
          "A payment is one attempt to pay a checkout. Only its buyer can see it. "
          "With `extra_id` it pays for that extra, and `checkout_id` names nothing.",
      .scope = "purchases",
      .path_parameters = {{"id", "The id of the payment or refund."}},
      .example_values = R"({
        "status": "captured",
        "checkout_id": "chk_VF413HFM8DKN4HV8VW6KXXS31Z5N3",
        "payment_method": "pm_card_visa",
        "reason": "cancelled",
        "waits_for_funds": false, "paid_by_hand": false, "orders": [], "attention": [],
        "provider_ref": "sch_VF413HFM8DKN4HV8VW6KXXS31Z5N3",
        "order_id": "ord_VF413HFM8DKN4HV8VW6KXXS31Z5N3",
        "refunds": [], "extra_id": null,
        "chargebacks": [],
        "allowed_actions": []
      })",
      .open_to = circle::everybody,
      .routes = {
          {.at = {post, "/v1/payments"},
           .waits_for = side_queue::payment_provider,
           .summary = "Pays a checkout.",
           .description =
               "Works like completing the checkout, but returns the payment. Its status is "
               "`captured`, or `requires_action` with the second step in `next_action`.",
           .key = idempotency_key_rule::required,
           .handler = with_body<create_payment>,
           .responses = {json_response_spec<payment::view>(201)},
           .problems = {code::not_found, code::payment_declined, code::limit_exceeded,
                        code::insufficient_stock, code::price_changed, code::reservation_expired,
                        code::checkout_completed, code::invalid_transition, code::forbidden,
                        code::payment_refused, code::payment_pending, code::amount_too_small,
                        code::too_much_reserved, code::delivery_unavailable}},
          api::query<payment::read>(
              {.at = {get, "/v1/payments/{id}"},
               .urgency = urgency::finishing,
               .summary = "Returns a payment with its refunds and chargebacks."}),
          api::command<payment::confirm>(
              {.at = {post, "/v1/payments/{id}/confirm"},
               .urgency = urgency::finishing,
               .waits_for = side_queue::payment_provider,
               .summary = "Continues a payment after its second step.",
               .description =
                   "`status` has the outcome. After `captured` the checkout completes by itself.",
               .key = idempotency_key_rule::required,
               .problems = {code::invalid_transition}}),
          api::command<payment::cancel>(
              {.at = {post, "/v1/payments/{id}/cancel"},
               .urgency = urgency::finishing,
               .summary = "Cancels a payment before its capture.",
               .description = "The checkout stays reserved for another payment method.",
               .problems = {code::invalid_transition},
               .example_values = R"({"status": "voided"})"}),
          {.at = {get, "/v1/refunds/{id}"},
           .summary = "Returns a refund.",
           .description = "The buyer and the seller of its order can see it.",
           .handler = get_refund,
           .responses = {json_response_spec<payment::refund_view>()},
           .example_values = R"({"status": "succeeded"})"},
          admin_route(list_route<payment::view>(
              {.at = {get, "/admin/payments"},
               .summary = "Lists the payments that need attention.",
               .description = "`attention` has the reasons, and `chargebacks` the deadlines.",
               .handler = list_payments_needing_attention})),
          list_route<payment::view>({.at = {get, "/v1/admin/payments"},
                                     .summary = "Lists these payments to staff.",
                                     .caller = access::support,
                                     .handler = list_payments_needing_attention}),
          {.at = {get, "/v1/admin/payments/{id}"},
           .summary = "Returns any payment with its buyer.",
           .description = "`lost_sales` has the orders that a restore has lost.",
           .caller = access::support,
           .handler =
               [](request_context& context) {
                 return context.relay_to_path(payment::read_for_staff{});
               },
           .responses = {json_response_spec<payment::staff_view>()},
           .example_values =
               R"({"display_name": "Mara", "lost_sales": [], "stops_buyer_until": null})",
           .since_format = 9},
          api::command<payment::dismiss_warning>(
              admin_route({.at = {post, "/admin/payments/{id}/dismiss-warning"},
                           .summary = "Ends a fraud warning, which releases the sellers' earnings.",
                           .description = "The buyer can buy again. That needs this request also "
                                          "after a refund or a chargeback.",
                           .problems = {code::invalid_transition}})),
          api::command<payment::dismiss_warning>(
              {.at = {post, "/v1/admin/payments/{id}/dismiss-warning"},
               .summary = "Lets an administrator of the market end a fraud warning.",
               .caller = access::administrator,
               .problems = {code::invalid_transition}}),
          api::command<payment::refund_lost_orders>(
              admin_route({.at = {post, "/admin/payments/{id}/refund-lost-order"},
                           .summary = "Refunds a charge whose order a restore has lost.",
                           .problems = {code::invalid_transition},
                           .moves_money = true})),
          api::command<payment::keep_lost_orders>(
              admin_route({.at = {post, "/admin/payments/{id}/keep-lost-order"},
                           .summary = "Keeps such a charge, and credits its sellers.",
                           .problems = {code::invalid_transition},
                           .moves_money = true})),
          api::command<payment::assign_chargeback, payment::assign_chargeback>(
              admin_route({.at = {post, "/admin/payments/{id}/assign-chargeback"},
                           .summary = "Names the order that a chargeback concerns.",
                           .description = "That order alone bears it, also if it is lost already.",
                           .problems = {code::invalid_transition},
                           .moves_money = true})),
          api::command<psp::refresh>(admin_route(
              {.at = {post, "/admin/payments/{id}/refresh"},
               .summary = "Reads a payment from the provider again, as a webhook would.",
               .responses = {json_response_spec<payment::view>(200, "The payment before that.")}})),
          admin_route({.at = {post, "/admin/refunds/{id}/retry"},
                       .summary = "Submits a failed or reversed refund again.",
                       .handler = settle_failed_refund<payment::retry_refund>,
                       .responses = {json_response_spec<payment::refund_view>()},
                       .problems = {code::invalid_transition},
                       .example_values = R"({"status": "submitted"})"}),
          admin_route({.at = {post, "/admin/refunds/{id}/mark-paid"},
                       .summary = "Records that you have paid a failed refund in another way.",
                       .handler = settle_failed_refund<payment::mark_refund_paid>,
                       .responses = {json_response_spec<payment::refund_view>()},
                       .problems = {code::invalid_transition},
                       .example_values = R"({"status": "succeeded", "paid_by_hand": true})",
                       .moves_money = true}),
      }};
}

}  // namespace resalehub
