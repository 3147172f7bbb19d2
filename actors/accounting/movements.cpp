#include "actors/accounting/movements.hpp"

#include <algorithm>
#include <utility>

#include "actors/entity/figures.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/extras/extra.hpp"
#include "actors/money/earning.hpp"
#include "actors/promotion/campaign.hpp"

namespace resalehub::accounting {
namespace {

constexpr std::uint32_t sources_at_once = 50;
constexpr std::uint32_t source_page_rows = 200;

movement_kind kind_of_adjustment(const ledger::sale_change& change) {
  const auto price = change.paid + change.marketplace_discount;
  // A refund that pays only for the buyer's return label moves no money of the payment.
  if (price == 0)
    return change.fees < 0 && change.seller_balance < 0 ? movement_kind::refund
                                                        : movement_kind::postage;
  return price < 0 ? movement_kind::refund : movement_kind::refund_reversed;
}

movement movement_of(const ledger::transaction& posted, bool names_buyer_fee) {
  movement one{.at = posted.at,
               .kind = movement_kind::write_off,
               .subject = posted.source,
               .currency = posted.currency};
  for (const auto& entry : posted.entries) {
    if (entry.account == ledger::account_kind::seller) one.amount += entry.amount;
    if (entry.account == ledger::account_kind::payout) one.subject = entry.owner;
  }
  using enum ledger::reason;
  if (posted.reason == advertising) one.kind = movement_kind::advertising;
  if (posted.reason == lost_sale) one.kind = movement_kind::lost_sale;
  if (posted.reason == claim) one.kind = movement_kind::payout;
  if (posted.reason == release) one.kind = movement_kind::payout_returned;
  if (extra_id::has_same_kind(posted.source)) {
    one.kind = movement_kind::extra;
    if (one.amount == 0) one.paid_directly = posted.entries.back().amount;
  }
  if (!order_id::has_same_kind(posted.source)) return one;

  const auto change = ledger::change_of_sale(posted);
  const bool is_sale = posted.reason == ledger::reason::sale;
  one.kind = is_sale ? movement_kind::sale : kind_of_adjustment(change);
  one.names_buyer_fee = names_buyer_fee;
  one.commission = change.fees;
  if (one.names_buyer_fee && posted.buyer_fee) one.commission -= posted.buyer_fee->amount;
  return one;
}

}  // namespace

movement_reader::movement_reader(const user_id& seller, instant from, instant to)
    : from_(from), to_(to) {
  const auto add_list = [&](std::string index, kind_prefix kind) {
    const scan first{.index = std::move(index), .limit = sources_at_once, .slot = seller.slot};
    lists_.push_back({.next = first, .kind = kind});
  };
  add_list(earning::sales_index(seller), order_id::kind);
  add_list(campaign::seller_campaigns_index(seller), campaign_id::kind);
  add_list(extra::seller_index(seller), extra_id::kind);
  open(balance::derive_id(seller));
}

void movement_reader::open(const entity_id& source) {
  const auto prefix = ledger::key_prefix(source);
  const scan first{.index = std::string{ledger::transactions_index},
                   .from = prefix,
                   .to = prefix + '\xff',  // no version starts with this byte
                   .limit = source_page_rows,
                   .slot = source.slot};
  sources_.push_back({.next = first});
}

std::vector<scan> movement_reader::next_scans() const {
  std::vector<scan> scans;
  scans.reserve(sources_.size());
  for (const auto& source : sources_) scans.push_back(source.next);
  if (scans.empty() && !lists_.empty()) scans.push_back(lists_.back().next);
  return scans;
}

std::vector<movement> movement_reader::add_pages(
    const std::vector<std::vector<listed_row>>& pages) {
  std::vector<movement> found;
  if (sources_.empty()) {
    add_list_page(pages.at(0));
    return found;
  }
  auto read = std::exchange(sources_, {});
  for (std::size_t n = 0; n < read.size(); ++n) {
    auto& source = read[n];
    const auto& rows = pages.at(n);
    for (const auto& row : rows)
      add_transaction(
          source,
          unpack_trusted<ledger::transaction>(row.value, "a stored transaction can be read"),
          found);
    if (rows.size() == source_page_rows) {
      source.next.from = rows.back().key + '\0';
      sources_.push_back(std::move(source));
    } else if (source.clicks) {
      found.push_back(*source.clicks);
    }
  }
  return found;
}

void movement_reader::add_list_page(const std::vector<listed_row>& rows) {
  auto& list = lists_.back();
  for (const auto& row : rows)
    if (row.value != earning::past_sale_mark) open(row_key::id_at_end(row.key, list.kind).value());
  if (rows.size() < sources_at_once) lists_.pop_back();
  else list.next.from = rows.back().key + '\0';
}

void movement_reader::add_transaction(open_source& source, const ledger::transaction& posted,
                                      std::vector<movement>& found) {
  if (posted.reason == ledger::reason::sale) source.names_buyer_fee = posted.buyer_fee.has_value();
  auto one = movement_of(posted, source.names_buyer_fee);
  if (!order_id::has_same_kind(posted.source)) return add_movement(source, one, found);
  // An order takes more than its earning only for a label, so that part of a refund is postage.
  const auto debt = [&] { return std::min<std::int64_t>(source.earned, 0); };
  auto postage = one;
  postage.kind = movement_kind::postage;
  postage.commission = 0;
  postage.amount = -debt();
  source.earned += one.amount;
  postage.amount += debt();
  if (one.kind == movement_kind::postage) return add_movement(source, one, found);
  one.amount -= postage.amount;
  add_movement(source, one, found);
  add_movement(source, postage, found);
}

void movement_reader::add_movement(open_source& source, const movement& one,
                                   std::vector<movement>& found) {
  if (one.at >= to_ || (one.amount == 0 && one.commission == 0 && one.paid_directly == 0)) return;
  if (one.at < from_) {
    opening_[one.currency] += one.amount;
  } else if (one.kind != movement_kind::advertising) {
    found.push_back(one);
  } else if (source.clicks && day_number_of(source.clicks->at) == day_number_of(one.at)) {
    source.clicks->at = one.at;
    source.clicks->amount += one.amount;
  } else {
    if (source.clicks) found.push_back(*source.clicks);
    source.clicks = one;
  }
}

}  // namespace resalehub::accounting
