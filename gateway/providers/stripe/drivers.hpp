#pragma once
/// The parts from which provider.cpp makes the provider. Only this folder includes it.

#include <span>

#include "actors/ports/payout.hpp"
#include "actors/ports/psp.hpp"
#include "gateway/providers/stripe/api.hpp"

namespace resalehub::stripe {

// -- payments.cpp and statement.cpp ---------------------------------------------------------------

struct payment_method {
  std::string_view type;
  std::string_view currencies;  ///< empty: all
};
inline constexpr payment_method payment_methods[] = {
    {"card", ""},
    {"ideal", "EUR"},
    {"bancontact", "EUR"},
    {"sepa_debit", "EUR"},
    {"paypal", "AUD CAD CHF CZK DKK EUR GBP HKD NOK NZD PLN SEK SGD USD"}};

void perform(const port_call& call, const psp::authorize& c);
void perform(const port_call& call, const psp::confirm& c);
void perform(const port_call& call, const psp::capture& c);
void perform(const port_call& call, const psp::cancel& c);
void perform(const port_call& call, const psp::look_up& c);
void perform(const port_call& call, const psp::refund& c);
void perform(const port_call& call, const psp::read_statement& c);
void perform(const port_call& call, const psp::read_balance& c);

// -- accounts.cpp and payouts.cpp -----------------------------------------------------------------

void perform(const port_call& call, const payout_port::create_account& c);
void perform(const port_call& call, const payout_port::create_link& c);
void perform(const port_call& call, const payout_port::read_account& c);
void perform(const port_call& call, const payout_port::create_transfer& c);
void perform(const port_call& call, const payout_port::reverse_transfer& c);
void perform(const port_call& call, const payout_port::create_payout& c);
void perform(const port_call& call, const payout_port::read_payout& c);

void finish_with_outcome(const port_call& call, const payout_port::outcome& outcome);
void finish_refused(const port_call& call, const api_object& refusal);

// -- limits.cpp -----------------------------------------------------------------------------------

std::vector<money> smallest_charges();
payout_port::payout_limit payout_limit_of(const currency& unit);

// -- webhooks.cpp ---------------------------------------------------------------------------------

/// A webhook endpoint that the operator creates at Stripe.
struct endpoint {
  std::string_view secret_option;
  std::string_view subject;
  bool is_thin;  ///< it is an event destination of the API v2
  std::span<const std::string_view> events;
};
std::span<const endpoint> endpoints();
psp::webhook_reader make_webhook_reader(const account_settings& settings);

// -- trial.cpp ------------------------------------------------------------------------------------

void run_trial(account_settings settings, const provider_parts& parts, check_report& out);

}  // namespace resalehub::stripe
