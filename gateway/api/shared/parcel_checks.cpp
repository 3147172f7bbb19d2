#include "gateway/api/shared/parcel_checks.hpp"

#include <algorithm>

#include "actors/entity/refusals.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/trade/order/order_label_state.hpp"
#include "gateway/api/shared/carrier_calls.hpp"

namespace resalehub {
namespace {

constexpr milliseconds parcel_check_time_max{4000};

/// Returns a context with an earlier deadline, so that a silent carrier leaves time to pay.
request_context with_parcel_check_deadline(request_context context) {
  const auto now = context.services().ports.clock.steady_now();
  context.deadline = std::min(now + parcel_check_time_max, now + (context.deadline - now) / 2);
  return context;
}

/// The seller chooses the sender's address only with the label, so this one is a guess.
task<carrier_port::party> guess_parcel_sender(const request_context& context,
                                              const buyer_parcel& parcel) {
  const auto query =
      request_to(parcel.seller, user::list_addresses{}, parcel.seller, context.deadline);
  const auto saved = co_await context.call(query);
  if (saved)
    for (const auto& one : saved->data)
      if (parcel.from_country.empty() || one.address.country.value == parcel.from_country)
        co_return carrier_port::party_of(one.address);
  carrier_port::party unknown;
  unknown.country = parcel.from_country.empty() ? parcel.to.country.value : parcel.from_country;
  co_return unknown;
}

/// A fault of the seller's address or of the market's contract can be mended after the sale.
parcel_verdict parcel_verdict_of(const carrier_port::outcome& outcome) {
  using carrier_port::refusal_reason;
  const auto* refusal = std::get_if<carrier_port::refused>(&outcome);
  if (refusal == nullptr) return {.status = parcel_check_status::accepted};
  if (refusal->reason == refusal_reason::no_service)
    return {.status = parcel_check_status::refused};
  if (!refusal->fault || refusal->fault->side != carrier_port::parcel_side::recipient) return {};
  return {.status = parcel_check_status::refused, .field = refusal->fault->field};
}

task<parcel_verdict> ask_for_parcel_verdict(request_context& context, const buyer_parcel& parcel) {
  const auto email = co_await read_carrier_email(context, parcel.buyer);
  if (!email) co_return parcel_verdict{};
  const auto sender = co_await guess_parcel_sender(context, parcel);
  const auto& terms = parcel.terms;
  const carrier_port::request check =
      carrier_port::check_parcel{.parcel = {.id = {},
                                            .from = sender,
                                            .to = carrier_port::party_of(parcel.to, *email),
                                            .pickup_point = terms.pickup_point,
                                            .weight_grams = terms.weight_grams,
                                            .length_cm = terms.length_cm,
                                            .width_cm = terms.width_cm,
                                            .height_cm = terms.height_cm},
                                 .currency = parcel.currency};
  const auto outcome = co_await ask_carrier(context, check);
  co_return outcome ? parcel_verdict_of(*outcome) : parcel_verdict{};
}

}  // namespace

task<result<std::string>> read_carrier_email(const request_context& context, user_id person) {
  const auto query = request_to(person, user::read{}, person, context.deadline);
  auto account = co_await context.call(query);
  if (account) co_return std::move(account->profile.email.value);
  if (account.problem().retryable()) co_return std::move(account).problem();
  co_return std::string{};
}

task<parcel_verdict> check_buyer_parcel(const request_context& context,
                                        const buyer_parcel& parcel) {
  auto hurried = with_parcel_check_deadline(context);
  co_return co_await ask_for_parcel_verdict(hurried, parcel);
}

problem refused_parcel_problem(const parcel_verdict& verdict, const user_id& seller) {
  auto out = problem{code::delivery_unavailable, "No carrier takes this parcel to this place."}
                 .with("reason", "parcel_refused")
                 .with("seller_id", to_text(seller));
  if (!verdict.field) return out;
  const std::string field{name_of(*verdict.field)};
  out.detail = "The carrier lacks or does not accept the recipient's `" + field + "`.";
  return std::move(out).with("field", field);
}

std::vector<buyer_parcel> labelled_parcels(const request_context& context,
                                           const std::vector<pricing::shipment>& shipments,
                                           const std::optional<user::address>& to, currency unit) {
  std::vector<buyer_parcel> out;
  if (!to) return out;
  for (const auto& one : shipments) {
    if (!checkout::has_label(one)) continue;
    const auto& size = one.parcel.value();
    out.push_back({.buyer = context.user(),
                   .seller = one.seller_id,
                   .to = *to,
                   .from_country = size.from,
                   .terms = order::label_terms_of(size),
                   .currency = unit});
    out.back().terms.pickup_point = one.pickup_point;
  }
  return out;
}

task<result<done>> check_buyer_parcels(const request_context& context,
                                       const std::vector<buyer_parcel>& parcels) {
  auto hurried = with_parcel_check_deadline(context);
  for (const auto& parcel : parcels) {
    const auto verdict = co_await ask_for_parcel_verdict(hurried, parcel);
    if (verdict.status == parcel_check_status::refused)
      co_return refused_parcel_problem(verdict, parcel.seller);
  }
  co_return done{};
}

task<result<replied<checkout::view>>> complete_if_sendable(const request_context& context,
                                                           checkout_id id,
                                                           checkout::complete& command) {
  if (command.expected_total &&
      !has_format<10>(context.services().ports.entities.cluster_format())) {
    // The command cannot carry the total while the gate is shut, so the gateway compares it.
    CO_TRY(current, co_await context.call(id, checkout::read{}));
    if (current.totals.total != *command.expected_total)
      co_return price_changed_problem(*command.expected_total, current.totals.total);
    command.expected_total.reset();
  }
  command.lacks_parcel_check = true;
  auto response = co_await context.send(context.request_to(id, command));
  if (response || response.problem().meta != checkout::unchecked_parcels_problem().meta)
    co_return response;
  CO_TRY(shown, co_await context.call(id, checkout::read{}));
  const auto parcels =
      labelled_parcels(context, shown.shipments, shown.address, shown.totals.total.currency);
  CO_TRY_VOID(co_await check_buyer_parcels(context, parcels));
  command.lacks_parcel_check.reset();
  co_return co_await context.send(context.request_to(id, command));
}

}  // namespace resalehub
