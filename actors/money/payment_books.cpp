#include "actors/money/payment_books.hpp"

#include <algorithm>
#include <numeric>

namespace resalehub::payment {

bool is_waiting(const refund& one) {
  return one.phase == refund_phase::requested || one.phase == refund_phase::failed ||
         one.phase == refund_phase::reversed;
}

bool has_open_chargeback(const state& s) {
  return std::any_of(s.chargebacks.begin(), s.chargebacks.end(),
                     [](const chargeback& one) { return is_open(one.reported); });
}

std::uint32_t share_number(const state& s, const std::optional<order_id>& order) {
  std::uint32_t number = 0;
  while (number < s.details.shares.size() && s.details.shares[number].order != order) ++number;
  return number;
}

ledger::payment_totals totals_of(const state& s) {
  ledger::payment_totals totals{.captured = s.captured};
  for (const auto& one : s.refunds)
    if (one.phase == refund_phase::succeeded) totals.refunded += one.amount;
  for (const auto& one : s.chargebacks)
    for (const auto& part : one.shares) totals.charged_back += part.amount;
  return totals;
}

namespace {

using amounts = std::vector<std::int64_t>;

/// Takes as much of `left` as the limits allow, and returns it in proportion to them.
amounts take_up_to(const amounts& limits, std::int64_t& left) {
  const auto taken = std::min(left, std::accumulate(limits.begin(), limits.end(), std::int64_t{0}));
  left -= taken;
  return ledger::split(taken, limits);
}

/// Sets one member of all positions. A refund that was under way may have used up a share since the
/// parts were divided; the other shares then bear the rest.
void fit_into_shares(std::vector<share_position>& positions, std::int64_t share_position::*member,
                     const amounts& parts) {
  std::int64_t left = 0;
  amounts limits;
  for (std::size_t n = 0; n < positions.size(); ++n) {
    positions[n].*member = std::min(parts[n], positions[n].kept());
    left += parts[n] - positions[n].*member;
    limits.push_back(positions[n].kept());
  }
  const auto rest = take_up_to(limits, left);
  for (std::size_t n = 0; n < positions.size(); ++n) positions[n].*member += rest[n];
}

}  // namespace

std::vector<share_position> positions_of(const state& s) {
  std::vector<share_position> positions;
  for (const auto& one : s.details.shares) positions.push_back({.paid = one.amount});
  amounts by_provider(positions.size());
  amounts charged_back(positions.size());
  for (const auto& one : s.refunds) {
    const auto n = share_number(s, one.order);
    if (is_waiting(one)) positions[n].waiting += one.amount;
    if (one.phase == refund_phase::submitted) positions[n].submitted += one.amount;
    if (one.phase != refund_phase::succeeded) continue;
    if (one.provider_reference.empty()) positions[n].refunded += one.amount;
    else by_provider[n] += one.amount;
  }
  for (const auto& one : s.chargebacks)
    for (const auto& part : one.shares) charged_back[share_number(s, part.order)] += part.amount;
  fit_into_shares(positions, &share_position::refunded_by_provider, by_provider);
  fit_into_shares(positions, &share_position::charged_back, charged_back);
  return positions;
}

std::vector<share> divide_among_orders(const state& s, std::int64_t amount) {
  amounts waiting;
  amounts unclaimed;
  amounts paid;
  for (const auto& one : positions_of(s)) {
    waiting.push_back(one.waiting);
    unclaimed.push_back(std::max<std::int64_t>(one.kept() - one.submitted - one.waiting, 0));
    paid.push_back(one.paid);
  }
  const auto first = take_up_to(waiting, amount);
  const auto second = take_up_to(unclaimed, amount);
  const auto rest = ledger::split(amount, paid);
  std::vector<share> parts;
  for (std::size_t n = 0; n < paid.size(); ++n)
    if (const auto sum = first[n] + second[n] + rest[n]; sum > 0)
      parts.push_back({.order = s.details.shares[n].order, .amount = sum});
  return parts;
}

phase status_of(const state& s) {
  if (s.captured == 0) return s.phase;
  const auto totals = totals_of(s);
  if (has_open_chargeback(s)) return phase::charged_back;
  if (totals.charged_back > 0) return phase::charge_lost;
  if (totals.refunded >= s.captured) return phase::refunded;
  if (totals.refunded > 0) return phase::partially_refunded;
  for (const auto& one : s.chargebacks)
    if (one.reported.status == psp::chargeback_status::won) return phase::charge_won;
  return s.phase;
}

}  // namespace resalehub::payment
