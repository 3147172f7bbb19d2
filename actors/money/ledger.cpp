#include "actors/money/ledger.hpp"

#include <algorithm>
#include <numeric>

#include "actors/entity/row_key.hpp"
#include "actors/money/months.hpp"
#include "base/encoding/format_codec.hpp"

namespace resalehub::ledger {

std::string key_prefix(const entity_id& source) { return to_text(source); }

std::string postings_index(const user_id& seller) { return "postings/" + to_text(seller); }

// -- shares ---------------------------------------------------------------------------------------

std::vector<std::int64_t> split(std::int64_t amount, const std::vector<std::int64_t>& weights) {
  __extension__ using wide = __int128;
  if (weights.empty()) return {};
  const wide total = std::accumulate(weights.begin(), weights.end(), wide{0});
  if (total == 0) return split(amount, std::vector<std::int64_t>(weights.size(), 1));
  std::vector<std::int64_t> parts;
  for (const auto weight : weights)
    parts.push_back(static_cast<std::int64_t>(wide{amount} * weight / total));
  std::vector<std::size_t> by_remainder(weights.size());
  std::iota(by_remainder.begin(), by_remainder.end(), 0);
  std::stable_sort(by_remainder.begin(), by_remainder.end(), [&](std::size_t a, std::size_t b) {
    return wide{amount} * weights[a] % total > wide{amount} * weights[b] % total;
  });
  auto left = amount - std::accumulate(parts.begin(), parts.end(), std::int64_t{0});
  for (const auto index : by_remainder)
    if (left-- > 0) ++parts[index];
  return parts;
}

namespace {

sale_shares shares_without_buyer_fee(const sale& sold) {
  const auto paid = sold.paid.amount - sold.buyer_fee;
  const auto earning = paid + sold.marketplace_discount - sold.commission;
  const auto returned = std::min(sold.returned - sold.returned_buyer_fee, paid);
  const bool is_fee_returned = sold.buyer_fee > 0 && sold.returned_buyer_fee == sold.buyer_fee;
  if (paid == 0 && (sold.is_undone || is_fee_returned)) return {};
  if (returned == 0)
    return {.paid = paid,
            .marketplace_discount = sold.marketplace_discount,
            .earning = earning,
            .commission = sold.commission};
  // The shares follow from the total of all refunds, so rounding errors do not add up.
  const auto kept = paid - returned;
  const auto discount = split(sold.marketplace_discount, {kept, returned})[0];
  const auto parts = split(kept + discount, {earning, sold.commission});
  return {.paid = kept,
          .marketplace_discount = discount,
          .earning = parts[0],
          .commission = parts[1]};
}

}  // namespace

sale_shares shares_of(const sale& sold) {
  if (sold.remaining) return *sold.remaining;
  auto shares = shares_without_buyer_fee(sold);
  shares.buyer_fee = sold.buyer_fee - sold.returned_buyer_fee;
  shares.paid += shares.buyer_fee;
  return shares;
}

// -- posting --------------------------------------------------------------------------------------

namespace {

transaction make_transaction(const context& ctx, reason why, currency unit,
                             std::vector<ledger_entry> entries) {
  std::erase_if(entries, [](const ledger_entry& entry) { return entry.amount == 0; });
  return {.source = ctx.self,
          .reason = why,
          .at = ctx.now,
          .currency = unit,
          .entries = std::move(entries)};
}

void store_transaction(std::vector<effect>& effects, const context& ctx, const transaction& posted,
                       const user_id& seller = {}) {
  if (posted.entries.empty()) return;
  // The currency is part of the key because a balance claims all its currencies in one decision.
  auto key = key_prefix(ctx.self) + row_key::ascending(ctx.version);
  key.append(name_of(posted.reason)).append(posted.currency.text());
  effects.emplace_back(store_row{.index = std::string{transactions_index},
                                 .key = std::move(key),
                                 .value = to_compact_form(packed(posted))});
  if (seller.is_none() || posted.reason == reason::sale) return;
  effects.emplace_back(store_row{.index = postings_index(seller),
                                 .key = accounting::month_of(ctx.now) + row_key::of_id(ctx.self),
                                 .value = packed(ctx.self)});
}

void post(std::vector<effect>& effects, const context& ctx, reason why, currency unit,
          std::vector<ledger_entry> entries) {
  const auto posted = make_transaction(ctx, why, unit, std::move(entries));
  // A statement always reads the seller's balance.
  const bool is_of_balance = balance_id::has_same_kind(ctx.self);
  store_transaction(effects, ctx, posted, is_of_balance ? user_id{} : seller_of(posted));
}

}  // namespace

void post_payment(std::vector<effect>& effects, const context& ctx, currency unit,
                  const payment_totals& before, const payment_totals& after) {
  const auto credit_payment = [&](reason why, account_kind from, std::int64_t amount) {
    post(effects, ctx, why, unit, {{from, {}, -amount}, {account_kind::payment, ctx.self, amount}});
  };
  credit_payment(reason::capture, account_kind::provider, after.captured - before.captured);
  const auto by_hand = before.refunded_by_hand - after.refunded_by_hand;
  credit_payment(reason::refund, account_kind::provider,
                 before.refunded - after.refunded - by_hand);
  credit_payment(reason::refund_by_hand, account_kind::owner, by_hand);
  credit_payment(reason::withholding, account_kind::provider, before.withheld - after.withheld);
  credit_payment(reason::chargeback, account_kind::provider,
                 before.charged_back - after.charged_back);
  credit_payment(reason::loss, account_kind::commission, after.loss - before.loss);
}

void post_sale(std::vector<effect>& effects, const context& ctx, const sale& before,
               const sale& after, const user_id& buyer) {
  const auto from = shares_of(before);
  const auto to = shares_of(after);
  const bool is_new = before == sale{};
  // `change_of_sale` relies on the order of the entries.
  const std::initializer_list<ledger_entry> entries{
      {account_kind::payment, after.payment, from.paid - to.paid},
      {account_kind::commission, {}, from.marketplace_discount - to.marketplace_discount},
      {account_kind::seller, after.seller, to.earning - from.earning},
      {account_kind::commission, {}, to.fees() - from.fees()},
      {account_kind::seller, after.seller, from.postage_debt - to.postage_debt},
      {account_kind::postage_held, {}, to.postage_held - from.postage_held},
      {account_kind::postage, {}, to.postage - from.postage}};
  auto posted = make_transaction(ctx, is_new ? reason::sale : reason::sale_adjustment,
                                 after.paid.currency, entries);
  // In rare cases, only an entry of 0 tells the coupon from the fees, or keeps a transaction that
  // moves a fee between the seller and the buyer.
  if (change_of_sale(posted).fees != to.fees() - from.fees() ||
      (posted.entries.empty() && to.buyer_fee != from.buyer_fee)) {
    posted.entries = entries;
    std::erase_if(posted.entries, [](const ledger_entry& entry) {
      return entry.amount == 0 && entry.account != account_kind::commission;
    });
  }
  if (to.buyer_fee != from.buyer_fee) posted.buyer_fee = {buyer, to.buyer_fee - from.buyer_fee};
  if (is_new && to.earning == 0 && to.commission > 0) posted.seller = after.seller;
  store_transaction(effects, ctx, posted, after.seller);
}

user_id seller_of(const transaction& posted) {
  for (const auto& entry : posted.entries)
    if (entry.account == account_kind::seller) return user_id{entry.owner};
  return posted.seller.value_or(user_id{});
}

sale_change change_of_sale(const transaction& posted) {
  const bool has_both =
      std::ranges::count(posted.entries, account_kind::commission, &ledger_entry::account) == 2;
  sale_change change;
  bool is_behind_discount = false;
  for (const auto& [account, owner, amount] : posted.entries) {
    if (account == account_kind::payment) change.paid = -amount;
    if (account == account_kind::seller) change.seller_balance += amount;
    if (account == account_kind::commission) {
      // Entries of 0 are left out. If the position does not tell, the sign does: a coupon grows and
      // shrinks with the payment.
      const bool is_discount = !is_behind_discount &&
                               (has_both || change.paid == 0 || (change.paid > 0) == (amount < 0));
      if (is_discount) change.marketplace_discount = -amount;
      else change.fees = amount;
    }
    is_behind_discount |= account != account_kind::payment;
  }
  return change;
}

void post_label(std::vector<effect>& effects, const context& ctx, const money& cost) {
  post(effects, ctx, cost.amount > 0 ? reason::label : reason::label_void, cost.currency,
       {{account_kind::postage, {}, -cost.amount}, {account_kind::carrier, {}, cost.amount}});
}

void post_payout(std::vector<effect>& effects, const context& ctx, reason step,
                 const entity_id& payout, const user_id& seller, const money& amount) {
  const bool is_credit =
      step == reason::claim || step == reason::bank_return || step == reason::transfer_reversal;
  const auto credit = is_credit ? amount.amount : -amount.amount;
  const auto other = step == reason::claim || step == reason::release
                         ? ledger_entry{account_kind::seller, seller, -credit}
                         : ledger_entry{account_kind::provider, {}, -credit};
  post(effects, ctx, step, amount.currency, {other, {account_kind::payout, payout, credit}});
}

void post_seller_credit(std::vector<effect>& effects, const context& ctx, reason why,
                        const user_id& seller, const money& amount) {
  post(effects, ctx, why, amount.currency,
       {{account_kind::commission, {}, -amount.amount},
        {account_kind::seller, seller, amount.amount}});
}

void post_balance_change(std::vector<effect>& effects, const context& ctx, reason why,
                         const money& change) {
  auto other = account_kind::commission;
  if (why == reason::provider_fee) other = account_kind::provider_fees;
  if (why == reason::withdrawal) other = account_kind::owner;
  post(effects, ctx, why, change.currency,
       {{account_kind::provider, {}, -change.amount}, {other, {}, change.amount}});
}

void post_advertising(std::vector<effect>& effects, const context& ctx, const user_id& seller,
                      const money& cost) {
  post(effects, ctx, reason::advertising, cost.currency,
       {{account_kind::seller, seller, -cost.amount}, {account_kind::commission, {}, cost.amount}});
}

void post_extra(std::vector<effect>& effects, const context& ctx, reason why, const user_id& seller,
                const payment_id& payment, const money& income) {
  const auto payer = payment.is_none()
                         ? ledger_entry{account_kind::seller, seller, -income.amount}
                         : ledger_entry{account_kind::payment, payment, -income.amount};
  auto posted = make_transaction(ctx, why, income.currency,
                                 {payer, {account_kind::commission, {}, income.amount}});
  if (!payment.is_none()) posted.seller = seller;
  store_transaction(effects, ctx, posted, seller);
}

}  // namespace resalehub::ledger
