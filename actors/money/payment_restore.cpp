#include "actors/money/payment_restore.hpp"

#include <algorithm>

#include "actors/money/payment_books.hpp"

namespace resalehub::payment {
namespace {

std::int64_t lower_in_proportion(std::int64_t earning, std::int64_t paid, std::int64_t left) {
  return left >= paid ? earning : ledger::split(earning, {left, paid - left}).front();
}

std::int64_t unreturned_amount(const state& s) {
  if (s.captured == 0) return 0;
  const auto whole = positions_of(s).front();
  return std::max<std::int64_t>(whole.kept() - whole.submitted, 0);
}

/// Returns true if the order asked for a partial refund between the restore and the booking of
/// `lost`. The payment has counted that request as a repetition, which a person must check.
bool may_have_replaced_new_refund(const state& s, const refund& lost, instant restored_at) {
  const auto share = positions_of(s).at(share_number(s, lost.order));
  return share.kept() > share.submitted + share.waiting &&
         std::ranges::any_of(s.refunds, [&](const refund& one) {
           return one.order == lost.order && one.provider_reference.empty() &&
                  restored_at <= one.created_at && one.created_at <= lost.created_at;
         });
}

}  // namespace

adopted make_adoption(const payment_id& id, const reconcile& c) {
  auto sales = c.listed.sales;
  for (auto& sale : sales) {
    auto left = sale.amount;
    for (const auto& one : c.report.refunds)
      if (one.order && *one.order == sale.order && one.status != psp::refund_status::failed)
        left -= std::min(left, one.amount);
    sale.earning = lower_in_proportion(sale.earning, sale.amount, left);
    sale.amount = left;
  }
  return {{.id = id,
           .checkout = c.listed.checkout_id,
           .details = {.buyer = c.listed.buyer,
                       .amount = c.listed.amount,
                       .method = {},
                       .shares = {},
                       .sales = std::move(sales)},
           .at = c.listed.created_at}};
}

reconciled sum_up_changes(const state& before, const state& s, const reconcile& c) {
  reconciled sums{.buyer = s.details.buyer, .without_order = undecided_amount(s)};
  if (!s.lost_orders && before.captured == 0) sums.captured = c.report.captured;
  if (s.lost_orders && s.captured == 0 && c.report.is_clearing)
    sums.without_order = s.details.amount.amount;
  if (s.lost_orders && s.details.sales) sums.lost_sales = *s.details.sales;
  // A webhook may have brought a refund before this command.
  for (const auto& one : s.refunds) {
    const auto earlier = find_refund(before, one.id);
    const bool is_adopted = !one.provider_reference.empty() && one.created_at >= c.restored_at;
    if ((is_adopted || (earlier && before.refunds[*earlier].phase != one.phase)) &&
        (one.phase == refund_phase::succeeded || one.phase == refund_phase::submitted))
      sums.refunded += one.amount;
    if (is_adopted && may_have_replaced_new_refund(s, one, c.restored_at))
      sums.merged += one.amount;
  }
  for (const auto& one : s.chargebacks)
    if (std::ranges::count(before.chargebacks, one) == 0) sums.contested += one.reported.amount;
  return sums;
}

std::int64_t undecided_amount(const state& s) {
  return has_lost_orders(s, lost_order_choice::undecided) ? unreturned_amount(s) : 0;
}

std::map<user_id, std::int64_t> earnings_of_lost_sales(const state& s) {
  if (!has_lost_orders(s, lost_order_choice::keep) || !s.details.sales || has_open_chargeback(s))
    return {};
  std::int64_t paid = 0;
  for (const auto& one : *s.details.sales) paid += one.amount;
  std::map<user_id, std::int64_t> earnings;
  for (const auto& one : *s.details.sales)
    earnings[one.seller] += lower_in_proportion(one.earning, paid, unreturned_amount(s));
  return earnings;
}

}  // namespace resalehub::payment
