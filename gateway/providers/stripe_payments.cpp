// The port "payment" (actors/ports/psp.hpp). A payment is a payment intent with manual capture.

#include <algorithm>

#include "gateway/providers/stripe.hpp"

namespace resalehub::stripe {
namespace {

// -- reports --------------------------------------------------------------------------------------

psp::payment_status payment_status_of(const std::string& status) {
  using enum psp::payment_status;
  if (status == "requires_action") return requires_action;
  if (status == "requires_capture") return authorized;
  if (status == "succeeded") return captured;
  if (status == "canceled") return cancelled;
  // An intent is confirmed when it is created, so it needs a method only after a decline.
  return status == "requires_payment_method" ? failed : processing;
}

psp::report report_of_intent(const api_object& intent) {
  psp::report report{.payment_id = payment_id{intent.owner()},
                     .reference = intent.text("id"),
                     .status = payment_status_of(intent.text("status")),
                     .captured = intent.number("amount_received"),
                     .action_url = intent.text("next_action/redirect_to_url/url")};
  if (report.status == psp::payment_status::failed)
    report.decline_code = intent.error_code("last_payment_error");
  return report;
}

psp::refund_report report_of_refund(const api_object& refund) {
  using enum psp::refund_status;
  const auto status = refund.text("status");
  return {.reference = refund.text("id"),
          .key = refund.key(),
          .amount = refund.number("amount"),
          .status = status == "canceled"
                        ? failed
                        : enum_from_name<psp::refund_status>(status).value_or(pending)};
}

psp::chargeback_report report_of_dispute(const api_object& dispute) {
  // An unknown status counts as open, which holds refunds back and shows it to the operator.
  return {.reference = dispute.text("id"),
          .amount = dispute.number("amount"),
          .status = enum_from_name<psp::chargeback_status>(dispute.text("status"))
                        .value_or(psp::chargeback_status::needs_response)};
}

void finish_unpaid(const port_call& call, psp::payment_status status, std::string decline_code,
                   std::string reference = {}) {
  call.finish(
      packed(psp::report{.payment_id = id_from_text<payment_id>(call.key()).value_or(payment_id{}),
                         .reference = std::move(reference),
                         .status = status,
                         .decline_code = std::move(decline_code)}));
}

/// Adds the refunds and disputes that Stripe lists. They replace a refund with the same key.
void finish_with_refunds_and_disputes(const port_call& call, psp::report report) {
  const form filter{{"payment_intent", report.reference}};
  call.list({.path = "/v1/refunds", .parameters = filter}, [=](const auto& refunds) mutable {
    for (const api_object& one : refunds) {
      if (!one.key().empty())
        std::erase_if(report.refunds, [&](const auto& known) { return known.key == one.key(); });
      report.refunds.push_back(report_of_refund(one));
    }
    call.list({.path = "/v1/disputes", .parameters = filter}, [=](const auto& disputes) mutable {
      for (const auto& one : disputes) report.chargebacks.push_back(report_of_dispute(one));
      call.finish(packed(report));
    });
  });
}

void finish_with_current_state(const port_call& call, const std::string& reference,
                               const std::vector<psp::refund_report>& refunds = {}) {
  call.get({.path = "/v1/payment_intents/" + reference}, [=](const api_object& intent) {
    if (!payment_id::has_same_kind(intent.owner()))
      return call.finish(problem{code::not_found, "Stripe has no such payment of the marketplace"});
    auto report = report_of_intent(intent);
    report.refunds = refunds;
    if (report.captured == 0) call.finish(packed(report));
    else finish_with_refunds_and_disputes(call, std::move(report));
  });
}

// -- requests -------------------------------------------------------------------------------------

/// Stripe counts these currencies in other units than ISO 4217.
bool has_other_minor_unit(const currency& which) {
  const auto name = which.text();
  return name == "ISK" || name == "MGA" || name == "UGX";
}

void perform(const port_call& call, const psp::authorize& c) {
  if (has_other_minor_unit(c.amount.currency))
    return finish_unpaid(call, psp::payment_status::failed, "currency_not_supported");
  const form intent{owner_parameter(entity_id_from_text(call.key()).value_or(entity_id{})),
                    {"payment_method", c.method},
                    {"payment_method_types[0]", "card"},
                    {"capture_method", "manual"},
                    {"confirm", "true"},
                    {"return_url", call.site_url() + "/checkouts/" + to_text(c.checkout_id)}};
  call.post({.path = "/v1/payment_intents",
             .parameters = with_amount(c.amount, intent),
             .idempotency_key = call.key()},
            [call](const api_object& response) {
              if (!response.is_refusal()) return call.finish(packed(report_of_intent(response)));
              finish_unpaid(call, psp::payment_status::failed, response.error_code(),
                            response.text("error/payment_intent/id"));
            });
}

/// Stripe captures or cancels an intent only once, and refuses a repetition. An idempotency key
/// would add nothing, but would make Stripe repeat a temporary error for a day.
void change_intent(const port_call& call, const std::string& reference, const char* action) {
  call.post({.path = "/v1/payment_intents/" + reference + action}, [=](const api_object& intent) {
    if (intent.is_refusal()) finish_with_current_state(call, reference);
    else call.finish(packed(report_of_intent(intent)));
  });
}

void perform(const port_call& call, const psp::capture& c) {
  change_intent(call, c.reference, "/capture");
}

void perform(const port_call& call, const psp::cancel& c) {
  if (c.reference.empty()) finish_unpaid(call, psp::payment_status::cancelled, {});
  else change_intent(call, c.reference, "/cancel");
}

/// Stripe continues by itself after the second step.
void perform(const port_call& call, const psp::confirm& c) {
  finish_with_current_state(call, c.reference);
}

void perform(const port_call& call, const psp::look_up& c) {
  finish_with_current_state(call, c.reference);
}

/// Reports the whole payment, because a dispute or another refund may be the reason for a refusal.
void perform(const port_call& call, const psp::refund& c) {
  const form::value_type intent{"payment_intent", c.reference};
  call.create_once({.path = "/v1/refunds",
                    .parameters = {intent, {"amount", std::to_string(c.amount.amount)}},
                    .idempotency_key = c.key},
                   {intent}, [=](const api_object& refund) {
                     const psp::refund_report refused{.reference = {},
                                                      .key = c.key,
                                                      .amount = c.amount.amount,
                                                      .status = psp::refund_status::failed};
                     finish_with_current_state(
                         call, c.reference,
                         {refund.is_refusal() ? refused : report_of_refund(refund)});
                   });
}

void perform_payment_request(const port_call& call, const std::string& bytes) {
  psp::request request;
  if (!unpack(bytes, request))
    return call.finish(problem{code::internal, "the request cannot be read"});
  std::visit([&](const auto& one) { perform(call, one); }, request);
}

}  // namespace

std::unique_ptr<external_port> make_payment_port(const account_settings& settings,
                                                 async_client& client, const clock_port& clock) {
  return std::make_unique<api_port>(perform_payment_request, settings, client, clock);
}

}  // namespace resalehub::stripe
