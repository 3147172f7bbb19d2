// The final checks of `shopping`: phases, charges, orders and stock agree when all faults have
// ended.

#include <algorithm>

#include "actors/accounts/user/user.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity_kinds.hpp"
#include "actors/money/earning.hpp"
#include "base/encoding/json.hpp"
#include "tests/simulation/workloads/shopping.hpp"

namespace resalehub::simulation {
namespace {

constexpr virtual_ns list_lag_ns = 30 * second_ns;
/// For purchases that the check itself cancels.
constexpr virtual_ns cancel_limit_ns = 20 * second_ns;
/// A cancellation and a refund, each of which may wait behind calls that are never answered.
constexpr virtual_ns late_refund_limit_ns = 180 * second_ns;

bool has_ended(checkout::phase now) {
  switch (now) {
    case checkout::phase::absent:
    case checkout::phase::open:
    case checkout::phase::completed:
    case checkout::phase::expired:
    case checkout::phase::cancelled: return true;
    case checkout::phase::reserving:
    case checkout::phase::reserved:
    case checkout::phase::awaiting_payment:
    case checkout::phase::voiding:
    case checkout::phase::releasing:
    case checkout::phase::completing: return false;
  }
  fail("a checkout is in a phase");
}

std::string name(checkout::phase which) { return std::string(resalehub::name_of(which)); }

/// For each phase of a checkout, the phases that its transition table can reach in any number of
/// steps.
const std::map<std::string, std::set<std::string>>& reachable_phases() {
  static const auto made = [] {
    std::map<std::string, std::set<std::string>> reachable;
    for (const auto& row : find_entity_kind(checkout_id::kind)->transitions)
      reachable[std::string(row.from)].insert(std::string(row.to));
    for (bool more = true; more;) {
      more = false;
      for (auto& [from, to] : reachable)
        for (const auto& step : std::set<std::string>(to))
          for (const auto& further : reachable[step]) more |= to.insert(further).second;
    }
    return reachable;
  }();
  return made;
}

}  // namespace

machine_number shopping::any_machine() {
  return static_cast<machine_number>(1 + random_.below(cluster_.machines()));
}

void shopping::check() {
  if (setups_left_ > 0) return report_violation("L2", "the sellers and buyers could not be set up");
  const auto end = stopped_at() + plan_.reservation_ms_max * millisecond_ns + list_lag_ns;
  auto left = std::max(end - cluster_.time().now(), cancel_limit_ns);
  // With small limits, a partition makes four calls at a time. A capture then waits behind calls
  // that the provider answers late or never, each for up to ten seconds.
  if (cluster_.options().limits != size_limits::ordinary) left += 120 * second_ns;
  check_eventually("L4", left, [this] { return describe_unfinished(); });
  if (cluster_.first_violation()) return;
  cluster_.run_for(2 * second_ns);  // until lists show the last changes
  if (plan_.bank_percent == 0) read_captures();
  else check_eventually("P4", late_refund_limit_ns, [this] { return describe_kept_money(); });
  for (const auto& one : purchases_) {
    if (cluster_.first_violation()) return;
    check_phases(one);
    check_complete(one);
  }
  for (const auto& one : items_)
    if (!cluster_.first_violation()) check_stock(one);
  if (!cluster_.first_violation())
    check_eventually("O10", list_lag_ns, [this] { return describe_missing_sales(); });
}

// -- phases ---------------------------------------------------------------------------------------

/// Reads the purchase into `last`. Returns false if that fails.
bool shopping::read_purchase(purchase& one) {
  const auto response =
      response_of(any_machine(), query_of<checkout::query>(one.id, one.buyer, checkout::read{}));
  if (refused_with(response, code::not_found)) {
    const bool may_be_deleted = !one.complete && cluster_.skipped_time() > milliseconds{0};
    if (one.started && !may_be_deleted)
      report_violation("O10", to_text(one.id) + " was started, but does not exist");
    one.last.emplace().status = checkout::phase::absent;
    return true;
  }
  if (!response || !*response) return false;
  const auto view = decode_any_format<checkout::view>((*response)->bytes);
  if (!view) return false;
  if (one.refused) report_violation("O10", to_text(one.id) + " exists, but no refusal names it");
  one.last = *view;
  one.seen.emplace(view->version, view->status);
  return true;
}

std::string shopping::describe_unfinished() {
  const bool clocks_fail = cluster_.options().has(fault_class::clocks);
  const auto now = cluster_.true_time();
  std::string found;
  for (auto& one : purchases_) {
    if (cluster_.first_violation()) return found;
    if (one.last && has_ended(one.last->status)) continue;
    if (!read_purchase(one)) return to_text(one.id) + " cannot be read";
    if (has_ended(one.last->status)) continue;
    found = to_text(one.id) + " is still " + name(one.last->status);
    // The reservation was made while a clock was far ahead and would end too late, so cancel it.
    const auto& ends = one.last->reservation_expires_at;
    if (!clocks_fail || one.cancelled || !ends || *ends < now + milliseconds{20'000}) continue;
    one.cancelled = true;
    send(command_of<checkout::command>(one.id, one.buyer, checkout::cancel{}, fresh_key()),
         [](const client_response&) {});
  }
  return found;
}

void shopping::check_phases(const purchase& one) {
  const auto& reachable = reachable_phases();
  auto before = checkout::phase::absent;
  for (const auto& [version, now] : one.seen) {
    const auto from = reachable.find(name(before));
    const bool allowed =
        now == before || (from != reachable.end() && from->second.contains(name(now)));
    if (!allowed)
      report_violation("O3", to_text(one.id) + " was " + name(before) + ", at version " +
                                 std::to_string(version) + " it is " + name(now));
    before = now;
  }
}

// -- money and orders -----------------------------------------------------------------------------

void shopping::read_captures() {
  captures_.clear();
  scan request;
  request.index = sandbox_charge::captures_index;
  request.limit = all_rows;
  for (const auto& row : rows_of(any_machine(), request)) {
    sandbox_charge::capture_row capture;
    if (!unpack(row.value, capture)) return report_violation("P4", "a capture cannot be read");
    // Only a method that captures at once may take money that has to be refunded.
    const bool is_refunded = capture.fee > 0 && capture.returned == capture.amount.amount;
    if (!is_refunded) captures_[capture.checkout_id].push_back(capture.amount);
    else if (plan_.bank_percent > 0) ++refunded_captures_;
  }
}

std::string shopping::describe_kept_money() {
  refunded_captures_ = 0;
  read_captures();
  for (const auto& one : purchases_)
    if (captures_[one.id].size() > (one.last->status == checkout::phase::completed ? 1U : 0U))
      return "money for " + to_text(one.id) + " has neither paid for orders nor been refunded";
  cluster_.counts()["captures at once refunded"] += refunded_captures_;
  return {};
}

void shopping::check_complete(const purchase& one) {
  const auto& captures = captures_[one.id];
  const auto what = to_text(one.id) + ", " + name(one.last->status) + ",";
  if (one.last->status != checkout::phase::completed) {
    if (one.complete) report_violation("O10", what + " was reported as completed");
    if (!captures.empty()) report_violation("P4", what + " was charged");
    return;
  }
  if (captures.size() != 1)
    return report_violation("P4",
                            what + " was charged " + std::to_string(captures.size()) + " times");
  if (one.complete && one.complete->order_ids != one.last->order_ids)
    return report_violation("O10", what + " has other orders than in the response to its buyer");
  std::int64_t total = 0;
  std::set<user_id> sellers;
  for (const auto& shown : one.last->lines) {
    const auto& line = shown.item;
    auto* sold = item_of(line.listing_id);
    if (!sold || !sold->prices.contains(line.unit_price.amount))
      return report_violation("O4", what + " has a price that its seller never set");
    sold_[line.listing_id] += line.quantity;
    sellers.insert(sold->seller);
  }
  if (one.last->order_ids.size() != sellers.size())
    report_violation("O10", what + " does not have one order for each seller");
  for (const auto& id : one.last->order_ids)
    if (!cluster_.first_violation()) check_order(one, id, total);
  if (total != captures[0].amount || total != one.last->totals.total.amount)
    report_violation("P3", what + " has orders with a sum of " + std::to_string(total) +
                               ", but the charge was " + std::to_string(captures[0].amount));
}

void shopping::check_order(const purchase& one, const order_id& id, std::int64_t& total) {
  const auto response =
      response_of(any_machine(), query_of<order::query>(id, one.buyer, order::read{}));
  if (!response || !*response)
    return report_violation(
        "O10", to_text(id) + " of " + to_text(one.id) + ": " + describe_outcome(response));
  const auto there = decode_any_format<order::view>((*response)->bytes);
  if (!there || there->checkout_id != one.id || there->buyer_id != one.buyer)
    return report_violation("O10", to_text(id) + " is not an order of " + to_text(one.id));
  std::int64_t sum = 0;
  for (const auto& shown : there->lines) {
    const auto& line = shown.item;
    sum += line.quantity * line.unit_price.amount;
    const bool bought =
        std::any_of(one.last->lines.begin(), one.last->lines.end(), [&](const line_view& wanted) {
          return wanted.item == line && line.seller_id == there->seller_id;
        });
    if (!bought) report_violation("O4", to_text(id) + " has a line that is not in its checkout");
  }
  if (sum != there->totals.total.amount) report_violation("P3", to_text(id) + " does not add up");
  if (!sales_[there->seller_id].insert(id).second)
    report_violation("P4", to_text(id) + " belongs to two purchases");
  total += sum;
}

// -- stock and sales ------------------------------------------------------------------------------

void shopping::check_stock(const item& one) {
  const auto response =
      response_of(any_machine(), query_of<listing::query>(one.id, one.seller, listing::read{}));
  const auto there = response && *response ? decode_any_format<listing::view>((*response)->bytes)
                                           : result<listing::view>{problem{}};
  if (!there)
    return report_violation("O10", "a listing cannot be read: " + describe_outcome(response));
  const auto sold = sold_[one.id];
  const auto what = to_text(one.id) + ", " + std::to_string(one.stock) + " in stock,";
  if (sold > one.stock)
    report_violation(one.stock == 1 ? "O1" : "O2",
                     what + " was sold " + std::to_string(sold) + " times");
  if (there->quantity != one.stock || there->available != one.stock - sold)
    report_violation("O2", what + " of which " + std::to_string(sold) + " are sold, has " +
                               std::to_string(there->available) + " available");
  const bool sold_out = there->status == listing::phase::sold_out;
  if (sold_out != (sold == one.stock))
    report_violation("O3", what + " of which " + std::to_string(sold) + " are sold, is " +
                               std::string(resalehub::name_of(there->status)));
}

/// Compares the orders with the lists of sales of the sellers and the lists of orders of the
/// buyers.
std::string shopping::describe_missing_sales() {
  std::set<order_id> all;
  scan request;
  request.limit = all_rows;
  for (const auto& seller : sellers_) {
    request.index = earning::sales_index(seller);
    request.slot = seller.slot;
    std::set<order_id> there;
    for (const auto& row : rows_of(any_machine(), request))
      if (const auto id = row_key::id_at_end<order_id>(row.key)) there.insert(*id);
    if (there != sales_[seller])
      return to_text(seller) + " has " + std::to_string(there.size()) + " sales, not " +
             std::to_string(sales_[seller].size());
    all.insert(there.begin(), there.end());
  }
  std::size_t bought = 0;
  for (const auto& buyer : buyers_) {
    request.index = order::buyer_orders_index(buyer);
    request.slot = buyer.slot;
    for (const auto& row : rows_of(any_machine(), request))
      if (const auto id = row_key::id_at_end<order_id>(row.key)) bought += all.contains(*id);
  }
  if (bought != all.size())
    return "buyers list " + std::to_string(bought) + " of " + std::to_string(all.size()) +
           " orders";
  return {};
}

}  // namespace resalehub::simulation
