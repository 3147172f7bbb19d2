// The calls of the port "payout" (actors/ports/payout.hpp) that move money, with Stripe Connect's
// separate charges and transfers. Stripe's code for missing funds is `lacks_funds_code`.

#include "gateway/providers/stripe/drivers.hpp"

namespace resalehub::stripe {
namespace {

/// The transfer has become a payment of the connected account, perhaps in another currency.
void finish_with_arrival(const port_call& call, const api_object& transfer) {
  const payout_port::transfer_report made{.transfer_ref = transfer.text("id")};
  const auto payment = transfer.text("destination_payment");
  if (payment.empty()) return finish_with_outcome(call, made);
  call.get({.path = "/v1/charges/" + payment,
            .parameters = {{"expand[0]", "balance_transaction"}},
            .connected_account = transfer.text("destination"),
            .tolerated_statuses = {403}},
           [call, report = made](const api_object& charge) mutable {
             // The money has moved, so this refusal must not become that of the transfer.
             if (charge.is_refusal()) return finish_with_outcome(call, report);
             const auto credit = charge.member("balance_transaction");
             const auto unit = credit.unit();
             if (!unit) return call.fail("the transfer has not been credited yet");
             report.arrival = payout_port::arrival{
                 .amount = {credit.number("net"), *unit},
                 .available_at =
                     credit.text("status") == "available" ? instant{} : credit.time("available_on"),
                 .limit = payout_limit_of(*unit)};
             finish_with_outcome(call, report);
           });
}

/// Stripe refuses a transfer to a closed account like one to a restricted or unknown account.
void finish_with_refused_transfer(const port_call& call, const std::string& account,
                                  const api_object& refusal) {
  if (refusal.error_code() == payout_port::lacks_funds_code) return finish_refused(call, refusal);
  call.get({.path = "/v1/accounts/" + account}, [call, refusal](const api_object& found) {
    finish_refused(call, found.is_closed_account() ? found : refusal);
  });
}

void finish_with_payout(const port_call& call, const api_object& payout) {
  if (payout.is_refusal()) return finish_refused(call, payout);
  payout_port::payout_report report{.payout_ref = payout.text("id"),
                                    .arrival_date = payout.time("arrival_date"),
                                    .failure_code = payout.text("failure_code")};
  const auto status = payout.text("status");
  if (status == "paid") report.status = payout_port::bank_status::paid;
  if (status == "failed" || status == "canceled") report.status = payout_port::bank_status::failed;
  if (status == "canceled") report.failure_code = "cancelled";
  finish_with_outcome(call, report);
}

}  // namespace

void finish_with_outcome(const port_call& call, const payout_port::outcome& outcome) {
  call.finish(packed(outcome));
}

void finish_refused(const port_call& call, const api_object& refusal) {
  finish_with_outcome(call, payout_port::refused{refusal.is_closed_account()
                                                     ? std::string{payout_port::closed_account_code}
                                                     : refusal.error_code()});
}

void perform(const port_call& call, const payout_port::create_transfer& c) {
  const form::value_type group{"transfer_group", to_text(c.id)};
  call.create_once(
      {.path = "/v1/transfers",
       .parameters = with_amount(c.amount, call.marked({group, {"destination", c.account_ref}})),
       .idempotency_key = call.key()},
      {group}, [call, c](const api_object& transfer) {
        if (transfer.is_refusal()) finish_with_refused_transfer(call, c.account_ref, transfer);
        else finish_with_arrival(call, transfer);
      });
}

/// Stripe refuses to reverse a whole transfer twice, so a refusal may mean that it is reversed.
void perform(const port_call& call, const payout_port::reverse_transfer& c) {
  const auto path = "/v1/transfers/" + c.transfer_ref;
  // The statement finds the payout by this. A key starts with its id (`make_call`).
  const form payout{{"metadata[resalehub_id]", call.key().substr(0, call.key().find('/'))}};
  call.post({.path = path + "/reversals", .parameters = call.marked(payout)},
            [call, c, path](const api_object& reversal) {
              call.get_existing({.path = path}, [call, c, reversal](const api_object& transfer) {
                if (transfer.is_true("reversed"))
                  finish_with_outcome(call, payout_port::transfer_report{c.transfer_ref});
                else finish_with_refused_transfer(call, c.account_ref, reversal);
              });
            });
}

void perform(const port_call& call, const payout_port::create_payout& c) {
  call.create_once({.path = "/v1/payouts",
                    .parameters = with_amount(c.amount, {owner_parameter(c.id)}),
                    .idempotency_key = call.key(),
                    .connected_account = c.account_ref},
                   {}, std::bind_front(finish_with_payout, call));
}

void perform(const port_call& call, const payout_port::read_payout& c) {
  call.get({.path = "/v1/payouts/" + c.payout_ref, .connected_account = c.account_ref},
           std::bind_front(finish_with_payout, call));
}

}  // namespace resalehub::stripe
