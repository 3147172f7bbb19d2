#include "actors/catalog/auctions/bidding.hpp"

#include <algorithm>

#include "base/variant.hpp"

namespace resalehub::auctions {

std::int64_t step_above(std::int64_t amount) {
  constexpr std::pair<std::int64_t, std::int64_t> steps[] = {
      {100, 5},      {500, 25},       {2500, 50},      {10'000, 100},  {25'000, 250},
      {50'000, 500}, {100'000, 1000}, {250'000, 2500}, {500'000, 5000}};
  for (const auto& [below, step] : steps)
    if (amount < below) return step;
  return 10'000;
}

static std::int64_t starting_amount(const state& a) {
  return a.starting_price ? a.starting_price->amount : 0;
}

static std::int64_t reserve_amount(const state& a) {
  return a.terms.reserve ? a.terms.reserve->value.amount : 0;
}

std::int64_t price_of_maxima(const state& a, std::int64_t first,
                             std::optional<std::int64_t> second) {
  const auto needed = second ? std::min(first, *second + step_above(*second)) : starting_amount(a);
  return first >= reserve_amount(a) ? std::max(needed, reserve_amount(a)) : needed;
}

std::int64_t price_without(const state& a, const user_id& bidder) {
  std::vector<std::int64_t> maxima;
  for (const auto& one : a.bids)
    if (one.bidder != bidder && maxima.size() < 2) maxima.push_back(one.maximum);
  if (maxima.empty()) return starting_amount(a);
  const auto second = maxima.size() > 1 ? std::optional{maxima[1]} : std::nullopt;
  return std::min(a.price, price_of_maxima(a, maxima[0], second));
}

std::int64_t minimum_bid(const state& a, const entity_id& bidder) {
  if (a.bids.empty()) return starting_amount(a);
  return is_leading(a, bidder) ? a.bids.front().maximum + 1 : a.price + step_above(a.price);
}

const standing_bid* find_bid(const state& a, const entity_id& bidder) {
  if (!user_id::has_same_kind(bidder)) return nullptr;
  const auto found = std::ranges::find(a.bids, user_id{bidder}, &standing_bid::bidder);
  return found == a.bids.end() ? nullptr : &*found;
}

bool is_leading(const state& a, const entity_id& bidder) {
  return !a.bids.empty() && a.bids.front().bidder == bidder;
}

reserve_state reserve_state_of(const state& a) {
  if (!a.terms.reserve) return reserve_state::none;
  return a.price >= reserve_amount(a) ? reserve_state::met : reserve_state::not_met;
}

bool is_binding(const state& a) {
  return a.status == stage::won || (a.status == stage::running && !a.bids.empty());
}

bool is_closing(const state& a, instant now) {
  const milliseconds duration = std::chrono::seconds{a.terms.duration_s.value};
  return now >= a.ends_at - std::min<milliseconds>(std::chrono::hours{12}, duration / 10);
}

money as_money(const state& a, std::int64_t amount) {
  return {amount, a.starting_price.value_or(money{}).currency};
}

money with_buyer_fee(const money& amount, const market::listing_fees& fees) {
  return {amount.amount + market::buyer_fee(fees, amount.amount), amount.currency};
}

summary summary_of(const state& a) {
  summary out{.status = a.status,
              .bids = a.last_number - a.removed_bids,
              .reserve_status = reserve_state_of(a)};
  if (a.status != stage::planned) out.ends_at = a.ends_at;
  if (a.status == stage::running) out.minimum_bid = as_money(a, minimum_bid(a, {}));
  if (!a.bids.empty()) out.leader = a.bids.front().alias;
  if (a.fees && (a.status == stage::running || a.status == stage::won))
    out.buyer_price = with_buyer_fee(as_money(a, a.price), *a.fees);
  return out;
}

// -- apply ----------------------------------------------------------------------------------------

namespace {

void erase_bid(state& a, const user_id& bidder) {
  std::erase_if(a.bids, [&](const standing_bid& one) { return one.bidder == bidder; });
}

void change(state& a, const auction_planned& e) { a = {.terms = e.terms.value_or(terms_body{})}; }
void change(state& a, const auction_started& e) {
  a = {.terms = a.terms,
       .status = stage::running,
       .rules = e.rules,
       .starting_price = e.starting_price,
       .terms_version = e.terms_version,
       .ends_at = e.ends_at,
       .outages_until = e.at,
       .fees = static_cast<const std::optional<market::listing_fees>&>(e.fees),
       .price = e.starting_price.amount};
}
void change(state& a, const bid_placed& e) {
  if (e.outbid && !a.bids.empty()) a.bids.front().told_at = e.at;
  const auto* earlier = find_bid(a, e.bidder);
  auto bid =
      earlier != nullptr ? *earlier : standing_bid{.bidder = e.bidder, .alias = ++a.last_alias};
  bid.maximum = e.maximum;
  bid.number = ++a.last_number;
  ++bid.count;
  erase_bid(a, e.bidder);
  a.bids.insert(
      std::ranges::upper_bound(a.bids, e.maximum, std::ranges::greater{}, &standing_bid::maximum),
      bid);
  if (a.bids.size() > bidders_max) a.bids.pop_back();
  if (a.history.size() == history_max) a.history.erase(a.history.begin());
  a.history.push_back(
      {.number = bid.number, .bidder = bid.alias, .price = as_money(a, e.price), .at = e.at});
  if (e.fees) a.fees = e.fees;
  a.price = e.price;
  a.ends_at = e.ends_at;
  a.has_unshown_bids = true;
}
void change(state& a, const bids_removed& e) {
  if (const auto* bid = find_bid(a, e.bidder)) {
    a.removed_bids += bid->count;
    std::erase_if(a.history, [&](const past_bid& one) { return one.bidder == bid->alias; });
  }
  erase_bid(a, e.bidder);
  a.price = e.price;
}
void change(state& a, const auction_extended& e) {
  a.ends_at = e.ends_at;
  a.outages_until = e.outages_until;
}
void change(state& a, const bidders_reminded&) { a.is_reminded = true; }
void change(state& a, const auction_won& e) {
  a.status = stage::won;
  a.winner = e.winner;
  a.fees = e.fees;
  a.price = e.price;
  a.ends_at = std::min(a.ends_at, e.at);
}
void change(state& a, const maximum_lowered& e) {
  if (!a.bids.empty()) a.bids.front().maximum = e.maximum;
}
void change(state& a, const auction_ended& e) {
  a.status = e.status;
  a.end_reason = e.reason;
}
void change(state& a, const auction_shown& e) {
  a.shown = e.shown;
  a.shown_at = e.at;
  a.has_unshown_bids = false;
}

}  // namespace

void apply_to_auction(state& a, const event& e) {
  visit_one([&](const auto& one) { change(a, one); }, e);
}

}  // namespace resalehub::auctions
