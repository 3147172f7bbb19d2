// The port "payout" (actors/ports/payout.hpp), with Stripe Connect's separate charges and
// transfers.

#include "actors/ports/payout.hpp"
#include "gateway/providers/stripe.hpp"

namespace resalehub::stripe {
namespace {

// -- outcomes -------------------------------------------------------------------------------------

payout_port::outcome outcome_of_account(const secret_key& bank_key, const api_object& account) {
  payout_port::account_report report{
      .account_ref = account.text("id"),
      .is_enabled =
          account.is_true("payouts_enabled") && account.text("capabilities/transfers") == "active",
      .is_rejected = account.text("requirements/disabled_reason").starts_with("rejected.")};
  for (const auto& one : account.items("requirements/currently_due"))
    report.requirements.push_back(one.text());
  for (const auto& bank : account.items("external_accounts/data"))
    if (const auto fingerprint = bank.text("fingerprint"); !fingerprint.empty())
      report.bank_hashes.push_back(mac_of(bank_key, fingerprint));
  return report;
}

payout_port::outcome outcome_of_link(const api_object& link) {
  return payout_port::onboarding_link{.url = link.text("url"),
                                      .expires_at = {link.number("expires_at") * 1000}};
}

payout_port::outcome outcome_of_transfer(const api_object& transfer) {
  return payout_port::transfer_report{transfer.text("id")};
}

payout_port::outcome outcome_of_payout(const api_object& payout) {
  payout_port::payout_report report{.payout_ref = payout.text("id"),
                                    .arrival_date = instant{payout.number("arrival_date") * 1000},
                                    .failure_code = payout.text("failure_code")};
  const auto status = payout.text("status");
  if (status == "paid") report.status = payout_port::bank_status::paid;
  if (status == "failed" || status == "canceled") report.status = payout_port::bank_status::failed;
  if (status == "canceled") report.failure_code = "cancelled";
  return report;
}

/// Returns the callback that ends a call with a refusal, or with the outcome that an object means.
port_call::on_object finish_with(
    const port_call& call,
    const std::function<payout_port::outcome(const api_object&)>& outcome_of) {
  return [=](const api_object& response) {
    call.finish(packed(response.is_refusal() ? payout_port::refused{response.error_code()}
                                             : outcome_of(response)));
  };
}

// -- requests -------------------------------------------------------------------------------------

void perform(const port_call& call, const payout_port::create_account& c) {
  form account{owner_parameter(c.id),
               {"controller[stripe_dashboard][type]", "express"},
               {"controller[fees][payer]", "application"},
               {"controller[losses][payments]", "application"},
               {"capabilities[transfers][requested]", "true"},
               {"settings[payouts][schedule][interval]", "manual"}};
  if (!c.country.empty()) account["country"] = c.country;
  call.post({.path = "/v1/accounts", .parameters = account, .idempotency_key = call.key()},
            finish_with(call, std::bind_front(outcome_of_account, call.bank_key())));
}

/// Has no idempotency key, because a repeated link could have expired.
void perform(const port_call& call, const payout_port::create_link& c) {
  const auto page = call.site_url() + "/sell/payouts";
  call.post({.path = "/v1/account_links",
             .parameters = {{"account", c.account_ref},
                            {"type", "account_onboarding"},
                            {"refresh_url", page},
                            {"return_url", page}}},
            finish_with(call, outcome_of_link));
}

void perform(const port_call& call, const payout_port::read_account& c) {
  call.get({.path = "/v1/accounts/" + c.account_ref},
           finish_with(call, std::bind_front(outcome_of_account, call.bank_key())));
}

void perform(const port_call& call, const payout_port::create_transfer& c) {
  const form::value_type group{"transfer_group", to_text(c.id)};
  call.create_once({.path = "/v1/transfers",
                    .parameters = with_amount(c.amount, {group, {"destination", c.account_ref}}),
                    .idempotency_key = call.key()},
                   {group}, finish_with(call, outcome_of_transfer));
}

/// Stripe refuses to reverse a whole transfer twice, so a refusal may mean that it is reversed.
void perform(const port_call& call, const payout_port::reverse_transfer& c) {
  const auto path = "/v1/transfers/" + c.transfer_ref;
  call.post({.path = path + "/reversals"}, [=](const api_object& reversal) {
    call.get({.path = path}, [=](const api_object& transfer) {
      call.finish(packed(transfer.is_true("reversed")
                             ? outcome_of_transfer(transfer)
                             : payout_port::refused{reversal.error_code()}));
    });
  });
}

void perform(const port_call& call, const payout_port::create_payout& c) {
  call.create_once({.path = "/v1/payouts",
                    .parameters = with_amount(c.amount, {owner_parameter(c.id)}),
                    .idempotency_key = call.key(),
                    .connected_account = c.account_ref},
                   {}, finish_with(call, outcome_of_payout));
}

void perform(const port_call& call, const payout_port::read_payout& c) {
  call.get({.path = "/v1/payouts/" + c.payout_ref, .connected_account = c.account_ref},
           finish_with(call, outcome_of_payout));
}

void perform_payout_request(const port_call& call, const std::string& bytes) {
  payout_port::request request;
  if (!unpack(bytes, request))
    return call.finish(problem{code::internal, "the request cannot be read"});
  std::visit([&](const auto& one) { perform(call, one); }, request);
}

}  // namespace

std::unique_ptr<external_port> make_payout_port(const account_settings& settings,
                                                async_client& client, const clock_port& clock) {
  return std::make_unique<api_port>(perform_payout_request, settings, client, clock);
}

}  // namespace resalehub::stripe
