#include "actors/money/payment_books.hpp"

#include <algorithm>
#include <numeric>

#include "base/bug.hpp"

namespace resalehub::payment {

bool is_waiting(const refund& one) {
  return one.phase == refund_phase::requested || one.phase == refund_phase::failed ||
         one.phase == refund_phase::reversed;
}

bool has_open_chargeback(const state& s) {
  return std::any_of(s.chargebacks.begin(), s.chargebacks.end(),
                     [](const chargeback& one) { return is_open(one.reported); });
}

const chargeback* find_chargeback(const state& s, std::string_view reference) {
  for (const auto& one : s.chargebacks)
    if (one.reported.reference == reference) return &one;
  return nullptr;
}

std::int64_t lost_amount(const psp::chargeback_report& one) {
  if (one.status == psp::chargeback_status::lost) return one.amount;
  return one.status == psp::chargeback_status::prevented ? one.withheld.value_or(0) : 0;
}

std::uint32_t share_number(const state& s, const std::optional<order_id>& order) {
  std::uint32_t number = 0;
  while (number < s.details.shares.size() && s.details.shares[number].order != order) ++number;
  return number;
}

ledger::payment_totals totals_of(const state& s) {
  ledger::payment_totals totals{.captured = s.captured};
  for (const auto& one : s.refunds) {
    if (one.phase == refund_phase::succeeded) totals.refunded += one.amount;
    if (one.is_paid_by_hand) totals.refunded_by_hand += one.amount;
    if (one.is_withheld) totals.withheld += one.amount;
  }
  for (const auto& one : s.chargebacks) {
    for (const auto& part : one.shares) totals.charged_back += part.amount;
    if (one.shares.empty()) totals.withheld += one.reported.withheld.value_or(0);
  }
  totals.loss = totals.refunded + totals.charged_back;
  if (totals.loss > 0)
    for (const auto& one : positions_of(s)) totals.loss -= one.paid - one.kept();
  if (has_lost_orders(s, lost_order_choice::keep) && s.captured > 0)
    totals.loss -= positions_of(s).front().kept();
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

/// Adds to one member of all positions. A refund that was under way may have used up a share since
/// the parts were divided; the other shares then bear the rest.
void fit_into_shares(std::vector<share_position>& positions, std::int64_t share_position::*member,
                     const amounts& parts) {
  std::int64_t left = 0;
  amounts limits;
  for (std::size_t n = 0; n < positions.size(); ++n) {
    const auto fitting = std::min(parts[n], positions[n].kept());
    positions[n].*member += fitting;
    left += parts[n] - fitting;
    limits.push_back(positions[n].kept());
  }
  const auto rest = take_up_to(limits, left);
  for (std::size_t n = 0; n < positions.size(); ++n) positions[n].*member += rest[n];
}

std::int64_t unclaimed_amount(const share_position& one) {
  return std::max<std::int64_t>(one.kept() - one.submitted - one.waiting, 0);
}

note_claim claim_of_share(const state& s, std::size_t number) {
  const auto found = s.claims.find(s.details.shares[number].order.value_or(order_id{}));
  return found == s.claims.end() ? note_claim{} : found->second;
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
  fit_into_shares(positions, &share_position::refunded_by_provider, by_provider);
  for (const auto& one : s.chargebacks) {
    for (const auto& part : one.shares) {
      const auto n = share_number(s, part.order);
      if (one.order) positions[n].charged_back += std::min(part.amount, positions[n].kept());
      else charged_back[n] += part.amount;
    }
  }
  fit_into_shares(positions, &share_position::charged_back, charged_back);
  return positions;
}

division divide_among_orders(const state& s, std::string reference, std::int64_t amount) {
  const auto positions = positions_of(s);
  division made{.reference = std::move(reference), .concerned = {}, .parts = {}};
  amounts waiting;
  amounts unclaimed;
  amounts open_claims;
  amounts ended_claims;
  amounts paid;
  for (std::size_t n = 0; n < positions.size(); ++n) {
    const auto claim = claim_of_share(s, n);
    waiting.push_back(positions[n].waiting);
    unclaimed.push_back(unclaimed_amount(positions[n]));
    const auto claimed = std::min(claim.amount, unclaimed[n]);
    open_claims.push_back(claim.is_open ? claimed : 0);
    ended_claims.push_back(claim.is_open ? 0 : claimed);
    paid.push_back(positions[n].paid);
    made.concerned.push_back(waiting[n] + claimed);
  }
  made.parts = take_up_to(waiting, amount);
  const auto add = [&](const amounts& taken) {
    for (std::size_t n = 0; n < taken.size(); ++n) {
      made.parts[n] += taken[n];
      unclaimed[n] -= taken[n];
    }
  };
  if (!has_bug(bug::claims_ignored)) {
    add(take_up_to(open_claims, amount));
    add(take_up_to(ended_claims, amount));
    if (std::ranges::count(unclaimed, amount) == 1)
      for (auto& left : unclaimed) left = left == amount ? amount : 0;
  }
  add(take_up_to(unclaimed, amount));
  add(ledger::split(amount, paid));
  return made;
}

std::optional<std::uint32_t> find_share_charged_twice(const state& s, std::int64_t amount) {
  const auto positions = positions_of(s);
  std::optional<std::uint32_t> found;
  for (std::uint32_t n = 0; n < positions.size(); ++n) {
    const auto& one = positions[n];
    const auto left = unclaimed_amount(one);
    if (one.paid == amount && left + one.waiting < amount && !found) found = n;
    else if (one.paid == amount || left == amount || one.waiting > 0 ||
             std::min(claim_of_share(s, n).amount, left) > 0)
      return std::nullopt;
  }
  return found;
}

std::vector<share> shares_of(const state& s, const division& divided) {
  std::vector<share> parts;
  for (std::size_t n = 0; n < divided.parts.size(); ++n)
    if (divided.parts[n] > 0)
      parts.push_back({.order = s.details.shares[n].order, .amount = divided.parts[n]});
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
