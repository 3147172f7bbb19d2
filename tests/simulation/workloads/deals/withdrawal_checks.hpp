#pragma once
/// The invariant that a business never rejects a withdrawal in time, for history_workload.cpp. Each
/// function returns the violation, or an empty text.

#include <algorithm>
#include <string>

#include "actors/trade/order/order.hpp"
#include "base/encoding/json.hpp"

namespace resalehub::simulation {

/// `later` was read after the refusal. The clocks of the nodes differ, so only the end of the
/// period is checked here, not the time of the refusal.
inline std::string judge_refused_withdrawal(const problem& why, const order::view& later) {
  using enum order::phase;
  const auto status = later.status;
  if (why.retryable() || later.withdrawal.value().left.empty()) return {};
  if (status == completed || status == closed || status == cancelled || status == refunded)
    return {};
  const bool is_called_late = std::ranges::count(why.meta, "ended_at", &meta_entry::name) > 0;
  if (is_called_late && status != paid && (later.withdrawal->ends_at || status != shipped))
    return {};
  return to_text(later.id) + " has refused a withdrawal in time: " + why.detail;
}

/// For an order that has come to rest.
inline std::string judge_withdrawals(const order::state& s) {
  using enum order::milestone;
  const auto& terms = s.details.lines.front().seller_terms;
  const auto failure = [&](const std::string& what) {
    return to_text(s.id) + what + to_json(s.history);
  };
  if (!terms || terms->kind != seller_kind::business)
    return s.withdrawals.empty() ? "" : failure(" has a withdrawal from a private sale: ");
  std::optional<instant> received_at;
  bool is_unanswered = false;
  for (const auto& entry : s.history) {
    if (entry.type == received && !received_at) received_at = entry.occurred_at;
    if (entry.type == return_rejected) return failure(" has a rejected return: ");
    if (entry.type == completed && received_at &&
        entry.occurred_at < *received_at + terms->return_ms)
      return failure(" was completed within the period: ");
    if (entry.type == withdrawn) is_unanswered = true;
    if (entry.type == return_approved || entry.type == cancelled || entry.type == refunded)
      is_unanswered = false;
  }
  if (!is_unanswered) return {};
  // Without a return or an end, the items of the latest withdrawal must have been refunded.
  for (const auto& [line, quantity] : s.withdrawals.back().items)
    if (!s.refunded_items.contains(line)) return failure(" has not carried out a withdrawal: ");
  return {};
}

}  // namespace resalehub::simulation
